import { isCheckSkippable } from '../../../operations/maintenance/apply-command.ts'
import { formatProgress } from '../../../operations/progress/progress.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'

/** The reason for waiting; `''` if the maintenance waits for the user. */
export function describeWait(state: State, run: MaintenanceRun): string {
  const running = state.swarm.operations.running.find(({ id }) => id === run.operation?.id)
  return running?.progress.kind === 'running' ? formatProgress(running.progress) : run.waitReason
}

/** Whether the engine has accepted the current operation, and its result is not known yet. */
export function isOperationWatched({ swarm: { operations } }: State, { operation }: MaintenanceRun): boolean {
  return operations.running.some(({ id, phase }) => id === operation?.id && phase === 'watched')
}

/** Whether the user may continue in spite of a failed or pending check. */
export function canSkipCheck(state: State, run: MaintenanceRun): boolean {
  if (run.phase !== 'going' || run.failedSave !== null || state.swarm.reading === null) return false
  const { held } = run.maintenance
  return (
    (held === null && isOperationWatched(state, run)) || isCheckSkippable(run.maintenance, state.swarm.reading.cluster)
  )
}
