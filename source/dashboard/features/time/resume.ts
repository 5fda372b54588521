import { withOperations, withPolling } from '../../state/change-state.ts'
import { applyInOrder, type Step } from '../../state/effect.ts'
import { skipLeaderlessPause } from '../../state/lost-quorum.ts'
import type { State } from '../../state/state.ts'
import { abandonReading, readIfDue, stopWatching } from '../connection/polling.ts'
import { setMaintenanceRun } from '../maintenance/maintenance-run.ts'
import { moveOperationsBack } from './set-clock.ts'

/**
 * The process was stopped, or its machine suspended. Answers in flight are outdated and their connections may be dead,
 * so the swarm is read again as at the start.
 */
export function onResumed(state: State, pausedMs: number): Step {
  const { now } = state
  const { pause, leaderless } = state.swarm.polling
  const resumed = withPolling(restartSteadyTimes(resumeOperations(state, pausedMs)), {
    pause: { durationMs: (pause?.durationMs ?? 0) + pausedMs, endedAt: now },
    link: { kind: 'connecting', since: now },
    leaderless: leaderless && skipLeaderlessPause(leaderless, pausedMs),
    nextReadingAt: now,
    consecutiveFailures: 0,
    maybeSlowHosts: [],
    probe: null,
    lockedHosts: {},
    hostConditions: {},
  })
  return applyInOrder([abandonReading, stopWatching, readIfDue], resumed)
}

/** Time limits leave out the pause. A yes that still waits is withdrawn, because it may be hours old. */
function resumeOperations(state: State, pausedMs: number): State {
  const { question, running, sequences } = moveOperationsBack(state.swarm.operations, -pausedMs)
  return withOperations(state, { running, sequences, question: question && { ...question, isConfirmed: false } })
}

/** A node that is back from its maintenance may have been down again in the pause. */
function restartSteadyTimes(state: State): State {
  const { run } = state.swarm.maintenance
  if (run?.phase !== 'going') return state
  const nodes = run.maintenance.nodes.map(node => ({ ...node, steadySince: null }))
  return setMaintenanceRun(state, { ...run, maintenance: { ...run.maintenance, nodes } })
}
