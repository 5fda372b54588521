import { EXIT_SIGINT, EXIT_SSH_FAILED } from '../../../basics/exit-codes.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { needsTerminalLogin } from '../../../swarm/connection/engine-problem.ts'
import { withPolling } from '../../state/change-state.ts'
import { andThen, type Step } from '../../state/effect.ts'
import { isDiscoveredHost, listPreferredHosts } from '../../state/hosts.ts'
import type { State } from '../../state/state.ts'
import { abandonReading, readNow } from './polling.ts'

/**
 * Whether the key that refreshes gives ssh the terminal. A server can hold a login until the user opens a link, which
 * looks like a dead host from here. So this is true for each login that may be down while no manager serves.
 */
export function canLogIn({ past, settings, swarm: { polling } }: State): boolean {
  const { link, failedHost, inFlight } = polling
  if (past !== null) return false
  if (link.kind === 'live') return failedHost !== null && needsTerminalLogin(failedHost.problem)
  const hasSshHost = settings.hosts.some(url => url.startsWith('ssh:'))
  if (link.kind === 'connecting' || link.kind === 'late') return hasSshHost && inFlight?.hasData !== true
  if (link.kind === 'no-leader') return false
  const { problem } = link
  if (problem.kind === 'unreachable') return hasSshHost
  // Other exit codes come from the command on the host.
  return problem.kind === 'ssh' && (problem.exitCode === EXIT_SSH_FAILED || problem.exitCode === EXIT_SIGINT)
}

/** Whether the screen offers that key: at once if the login waits for the user, and otherwise after some failed tries. */
export function isLoginOffered(state: State): boolean {
  const { link } = state.swarm.polling
  if (!canLogIn(state)) return false
  if (link.kind === 'live' || (link.kind === 'failed' && needsTerminalLogin(link.problem))) return true
  const hasSshEnded = link.kind === 'failed' && link.problem.kind === 'ssh'
  return state.now - link.since >= (hasSshEnded ? OFFER_AFTER_END_MS : OFFER_AFTER_SILENCE_MS)
}

const OFFER_AFTER_END_MS = 10 * SECOND_MS
/** ssh keeps a silent login for this time, and the link may still come back. */
const OFFER_AFTER_SILENCE_MS = 45 * SECOND_MS

/** Tries the named host at once, also if another manager serves or is being tried. */
export function onLoginEnded(before: State): Step {
  const state = withPolling(before, { nextProbeAt: before.now })
  const { link, host } = state.swarm.polling
  if (link.kind !== 'failed' || !isDiscoveredHost(state.settings, host)) return readNow(state)
  const [named = 0] = listPreferredHosts(state.settings)
  return andThen(abandonReading(state), rest => readNow(withPolling(rest, { host: named, consecutiveFailures: 0 })))
}
