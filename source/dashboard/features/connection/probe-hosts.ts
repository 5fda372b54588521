import { type EngineProblem, needsTerminalLogin } from '../../../swarm/connection/engine-problem.ts'
import { withPolling } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { isOlderHost, isOtherSwarm, listPreferredHosts, listUsableHosts, sortNewestFirst } from '../../state/hosts.ts'
import { isHostAway } from '../../state/planned-outage.ts'
import type { State } from '../../state/state.ts'
import { abandonReading, noteHostProblem, PROBE_INTERVAL_MS, readIfDue, stopWatching } from './polling.ts'

/** Probes another host: whether the preferred one works again, or whether another one has a leader. */
export function probeIfDue(state: State): Step {
  const host = nextProbeTarget(state)
  if (host === null || state.now < probeDueAt(state)) return stay(state)
  const requestId = state.swarm.polling.lastRequestId + 1
  const probing = withPolling(state, { lastRequestId: requestId, probe: { requestId, host }, lastProbedHost: host })
  return { state: probing, effects: [{ kind: 'probe', requestId, host }] }
}

/** When the next probe is due, milliseconds since 1970. */
export function probeDueAt(state: State): number {
  const { probe, nextProbeAt } = state.swarm.polling
  return probe === null && nextProbeTarget(state) !== null ? nextProbeAt : Number.POSITIVE_INFINITY
}

/**
 * Switches to the probed host, unless it is no longer needed, belongs to another swarm, or is older than a named
 * host that works. The probe is a full reading: a host without a leader fails it.
 */
export function onProbeAnswered(state: State, requestId: number, clusterId: string): Step {
  const { probe } = state.swarm.polling
  if (probe?.requestId !== requestId) return stay(state)
  const ended = endProbe(state)
  if (!probeTargets(state).includes(probe.host) || isOtherSwarm(state, probe.host, clusterId)) return stay(ended)
  const { host, link } = state.swarm.polling
  const isNamedHostLive = link.kind === 'live' && listPreferredHosts(state.settings).includes(host)
  if (isNamedHostLive && isOlderHost(state, probe.host)) return stay(withPolling(ended, { failedHost: null }))
  return andThen(abandonReading(ended), rest => switchToHost(rest, probe.host))
}

export function onProbeFailed(state: State, requestId: number, problem: EngineProblem): Step {
  const { probe, failedHost } = state.swarm.polling
  if (probe?.requestId !== requestId) return stay(state)
  const ended = endProbe(noteHostProblem(state, probe.host, problem))
  // The banner offers the login for as long as the host needs one.
  const wasOffered = failedHost?.host === probe.host && needsTerminalLogin(failedHost.problem)
  return stay(
    wasOffered || needsTerminalLogin(problem)
      ? withPolling(ended, { failedHost: { host: probe.host, problem } })
      : ended,
  )
}

/** All targets are probed in turn. */
function nextProbeTarget(state: State): number | null {
  const targets = probeTargets(state)
  return targets[(targets.indexOf(state.swarm.polling.lastProbedHost) + 1) % targets.length] ?? null
}

/**
 * While a host serves, the preferred host is probed, or all named hosts if a discovered one serves. An older engine
 * is probed only while the banner says that it has failed, and a manager in maintenance only when it is back.
 * Without a leader all managers hang alike, unless only the current host is cut off from the others. So the preferred
 * hosts are probed too, and after a while all hosts.
 */
function probeTargets(state: State): readonly number[] {
  const { now, settings } = state
  const { polling } = state.swarm
  const { host, link } = polling
  const preferred = listPreferredHosts(settings)
  if (link.kind === 'live') {
    const targets = preferred.includes(host)
      ? preferred
          .slice(0, 1)
          .filter(first => first !== host && (polling.failedHost !== null || !isOlderHost(state, first)))
      : sortNewestFirst(state, preferred)
    return targets.filter(other => !isHostAway(state, other))
  }
  if (link.kind !== 'no-leader') return []
  const isLasting = now - link.since >= PROBE_INTERVAL_MS
  return sortNewestFirst(state, isLasting ? listUsableHosts(settings) : preferred).filter(other => other !== host)
}

function endProbe(state: State): State {
  return withPolling(state, { probe: null, nextProbeAt: state.now + PROBE_INTERVAL_MS })
}

function switchToHost(state: State, host: number): Step {
  return andThen(stopWatching(withPolling(state, { host, nextReadingAt: state.now })), readIfDue)
}
