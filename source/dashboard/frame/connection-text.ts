import { assertNever } from '../../basics/assert-never.ts'
import { formatShortDuration } from '../../basics/durations.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { explainEngineState } from '../../operations/remedies/remedies-for-nodes.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import type { QuorumMember } from '../../swarm/cluster/cluster.ts'
import { formatLocked, UNLOCK_COMMAND } from '../../swarm/cluster/managers/autolock.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { joinRows, type Row, type Span, span } from '../../text/row.ts'
import { DANGER, GOOD, QUIET, WARNING } from '../../text/theme/theme.ts'
import { formatMachineUrl } from '../features/connection/simulation.ts'
import { isLoginOffered } from '../features/connection/ssh-login.ts'
import { findRecoveryCard } from '../features/recovery/recovery.ts'
import { adviseWithoutLeader } from '../screens/problems/problem-list.ts'
import { formatTimeSince, measureDisplayMs } from '../state/clock.ts'
import {
  explainFailure,
  explainOtherManagers,
  formatLoginHint,
  formatRetry,
  RESTART_REQUEST,
  waitsForRetryKey,
} from '../state/explain-failure.ts'
import { hostUrl, isDiscoveredHost, nameHost } from '../state/hosts.ts'
import { keyHint } from '../state/key-hints.ts'
import { lacksTasks } from '../state/live-state.ts'
import { isElectionOverdue, listLockedManagers, measureLeaderlessMs } from '../state/lost-quorum.ts'
import { isMajorityMissing } from '../state/manager-states.ts'
import { findAwaitedManager, isHostAway } from '../state/planned-outage.ts'
import { isSimulated, isSimulationSilent } from '../state/simulation.ts'
import type { State } from '../state/state.ts'
import { typesetterOf } from '../state/typesetting.ts'

/** The connection status at the right end of the header: `● live`. */
export function linkRow(state: State): Row {
  const { dot, circle } = typesetterOf(state).glyphs
  const { link } = state.swarm.polling
  if (link.kind !== 'live' && findAwaitedManager(state) !== null)
    return [span(`${circle} waiting ${formatTimeSince(state, state.swarm.reading?.receivedAt ?? 0)}`, WARNING)]
  switch (link.kind) {
    case 'live': {
      const isPaused = state.swarm.simulation?.status?.isPaused === true
      return [span(`${dot} ${isPaused ? 'paused' : 'live'}`, GOOD), span(formatLive(state), QUIET)]
    }
    case 'connecting':
      return [
        span(
          `${circle} ${lacksTasks(state) ? 'reading tasks' : 'connecting'} ${formatTimeSince(state, link.since)}`,
          WARNING,
        ),
      ]
    case 'late':
      return [span(`${circle} no answer for ${formatTimeSince(state, link.since)}`, WARNING)]
    case 'no-leader': {
      const { text, look } = describeLeaderless(link, state)
      return [span(`${circle} ${text} ${formatShortDuration(measureLeaderlessMs(state))}`, look)]
    }
    case 'failed':
      return [
        span(
          `${circle} ${link.problem.kind === 'not-a-swarm' ? 'no swarm' : 'failed for'} ${formatTimeSince(state, link.since)}`,
          DANGER,
        ),
      ]
    default:
      return assertNever(link)
  }
}

/**
 * The banner below the header: why there is no new reading and how old the last one is, or why another host than the
 * preferred one is in use. `null` if there is nothing to report. A copy always says that it is one.
 */
export function bannerRow(state: State): Row | null {
  const { playedOutage } = state.settings
  if (playedOutage === undefined) return connectionRow(state)
  const silence = state.swarm.polling.link.kind === 'failed' ? ': no manager answers' : ''
  const exit = keyHint(state, 'back', key => `; ${key} returns to your swarm`)
  return [span('Simulated copy', WARNING), span(` without ${playedOutage}${silence}${exit}`)]
}

function connectionRow(state: State): Row | null {
  const { link } = state.swarm.polling
  if (link.kind === 'live')
    return recoveryStepsRow(state) ?? otherHostRow(state) ?? engineStateRow(state) ?? restartRow(state)
  if (lacksTasks(state)) return [span(TASKS_ARE_READ)]
  const age =
    state.swarm.reading === null
      ? []
      : [[span(`Data is ${formatTimeSince(state, state.swarm.reading.receivedAt)} old`, WARNING)]]
  const reason = plannedOutageSpans(state) ?? reasonSpans(link, state)
  if (age.length === 0 && reason.length === 0) return null
  return joinRows([...age, ...reason.map(part => [part])])
}

/** `null` unless a maintenance explains the missing readings. A locked manager does not return by itself. */
function plannedOutageSpans(state: State): readonly Span[] | null {
  const manager = findAwaitedManager(state)
  if (manager === null) return null
  const locked = listLockedManagers(state)
  return locked.length > 0
    ? [span(`${formatLocked(locked)}: run ${UNLOCK_COMMAND} there`, WARNING)]
    : [span(`waiting for ${manager.name}, which is in maintenance`)]
}

/** The running version still works, so the request takes no room from a question. */
const restartRow = ({ ui, swarm }: State): Row | null =>
  ui.isProgramReplaced && swarm.operations.question === null ? [span(RESTART_REQUEST)] : null

const TASKS_ARE_READ = 'Tasks are still being read. Problems appear after that.'

/** The offer to log in, or `R now` until the next attempt is due. */
function retryKeySpans(link: ConnectionStatus & { readonly kind: 'failed' }, state: State): readonly Span[] {
  if (waitsForRetryKey(link, state)) return []
  if (isLoginOffered(state)) return [span(formatLoginHint(state))]
  const key = state.past === null && link.retryAt > state.now ? keyHint(state, 'read-now', own => `${own} now`) : ''
  return key === '' ? [] : [span(key)]
}

/** The age of data that is older than users expect: with a long interval, and for tasks that are checked in turns. */
function formatLive(state: State): string {
  const { reading } = state.swarm
  if (reading === null) return ''
  const formatAge = (at: number) => `${String(Math.round(measureDisplayMs(state, at) / SECOND_MS)).padStart(2)} s old`
  if (reading.tasksAgeMs) return `, tasks ${formatAge(reading.receivedAt - reading.tasksAgeMs)}`
  const isOld = state.now - reading.receivedAt >= OLD_MS
  return isOld || state.settings.intervalMs > OLD_MS ? `, ${formatAge(reading.receivedAt)}` : ''
}

const OLD_MS = 3_000

function describeLeaderless({ phase }: ConnectionStatus & { readonly kind: 'no-leader' }, state: State): Span {
  if (phase === 'no-quorum') return span('no quorum', DANGER)
  if (isMajorityMissing(state)) return span('no majority', DANGER)
  return isElectionOverdue(state) ? span('no leader', DANGER) : span('electing a leader', WARNING)
}

/** Why no other manager takes over. With a single socket, it suggests the others: one of them may be reachable. */
function otherManagersSpans(state: State): readonly Span[] {
  const explanation = explainOtherManagers(state)
  if (explanation !== null) return [span(explanation)]
  const { hosts } = state.settings
  const { reading, simulation } = state.swarm
  if (reading === null || hosts.length > 1) return []
  if (simulation === null ? isSimulated(state) : isSimulationSilent(simulation)) return []
  const { quorum, snapshot } = reading.cluster
  const others = quorum.members.filter(({ nodeId, successor }) => successor === null && nodeId !== snapshot.self.nodeId)
  if (others.length === 0) return []
  // Simulated addresses are not reachable, but the sockets of all machines are in one folder.
  const hostOf = ({ name, address }: QuorumMember) =>
    simulation === null ? `${name} ${address.replace(/:\d+$/, '')}` : formatMachineUrl(simulation, name)
  const names = others.map(hostOf)
  return [span(`try --host with ${names.join(', ')}`)]
}

/** The next step after a new cluster was forced, while the recovery card is closed. */
function recoveryStepsRow(state: State): Row | null {
  const card = state.swarm.recovery.isCardClosed ? findRecoveryCard(state) : null
  if (card?.kind !== 'remaining') return null
  const open = card.steps.filter(({ isDone }) => !isDone)
  const text = `${formatCount(open.length, 'recovery step')} left (:recovery): ${open[0]?.text ?? ''}`
  return [span(text)]
}

/** Left out in a simulation: machines are stopped on purpose, and the header names the one in use. */
function otherHostRow(state: State): Row | null {
  const { host, failedHost } = state.swarm.polling
  if (host === 0 || failedHost === null || isSimulated(state)) return null
  const found = isDiscoveredHost(state.settings, host) ? ', another manager,' : ''
  // Two hosts can lead to the same manager.
  const describe = nameHost(state, host) === nameHost(state, failedHost.host) ? hostUrl : nameHost
  const instead = `${describe(state, host)}${found} instead of ${describe(state, failedHost.host)}`
  const reason = isHostAway(state, failedHost.host) ? 'it is in maintenance' : explainEngineProblem(failedHost.problem)
  const text = `connected to ${instead}: ${reason}`
  return isLoginOffered(state) ? joinRows([[span(formatLoginHint(state), WARNING)], [span(text)]]) : [span(text)]
}

/** The engine in use works, but reports a problem. */
function engineStateRow({ swarm: { reading } }: State): Row | null {
  const text = reading === null ? null : explainEngineState(reading.cluster)
  return text === null ? null : [span(text)]
}

function reasonSpans(link: Exclude<ConnectionStatus, { readonly kind: 'live' }>, state: State): readonly Span[] {
  const host = nameHost(state, state.swarm.polling.host)
  switch (link.kind) {
    case 'connecting':
      return [span(`connecting to ${host}`)]
    case 'late':
      return [
        span(
          state.swarm.polling.inFlight?.ping === 'answered'
            ? `${host} responds; waiting for the rest of the data`
            : `checking if ${host} is still up`,
        ),
      ]
    case 'no-leader':
      return [span(adviseWithoutLeader(state, link))]
    case 'failed':
      return [
        span(formatRetry(link, state)),
        ...retryKeySpans(link, state),
        span(explainFailure(state, link.problem), DANGER),
        ...otherManagersSpans(state),
      ]
    default:
      return assertNever(link)
  }
}
