import { formatOperation, type Operation } from '../../../operations/operation.ts'
import type { ResultDetail } from '../../../operations/progress/result-detail.ts'
import { type FailureReview, reviewFailure } from '../../../operations/progress/review-failure.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { withOperations, withSwarm } from '../../state/change-state.ts'
import { measureDisplayMs } from '../../state/clock.ts'
import type { ReviewedOperation, RunningOperation } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { watchOperation } from './send-operation.ts'

/** Withdraws the failures of operations that have succeeded after all. Runs after every reading. */
export const withdrawFailures = (state: State): State => state.swarm.operations.reviewed.reduce(reviewOperation, state)

function reviewOperation(state: State, entry: ReviewedOperation): State {
  const { reading, operations } = state.swarm
  if (reading === null) return state
  const { failed, review } = entry
  const result = reviewFailure(failed.operation, review, watchOperation(failed, reading.cluster, state.now))
  if (result.kind === 'open') {
    if (isSameReview(result.review, review)) return state
    const reviewed = operations.reviewed.map(other => (other === entry ? { failed, review: result.review } : other))
    return withOperations(state, { reviewed })
  }
  const closed = withOperations(state, { reviewed: operations.reviewed.filter(other => other !== entry) })
  return result.kind === 'final' ? closed : withdrawFailure(closed, failed, result.detail)
}

const isSameReview = (one: FailureReview, other: FailureReview): boolean =>
  one.specs === other.specs && one.monitorMs === other.monitorMs && one.steadySince === other.steadySince

function withdrawFailure(
  state: State,
  { operation, command, startedAt }: RunningOperation,
  detail: ResultDetail,
): State {
  const isRevertible = state.swarm.operations.failedCommand?.operation === operation
  const cleared = correctHold(isRevertible ? withOperations(state, { failedCommand: null }) : state, operation)
  const result = {
    kind: 'converged',
    detail,
    afterMs: measureDisplayMs(state, startedAt),
    isAfterFailure: true,
  } as const
  return addToJournal(cleared, [{ kind: 'operation', operation, command, result }])
}

/** A maintenance that the failure has put on hold does not continue by itself: the user may have left. */
function correctHold(state: State, operation: Operation): State {
  const { run } = state.swarm.maintenance
  const held = run?.maintenance.held
  if (run === null || held?.by !== 'failure' || held.cause?.name !== operation.name) return state
  const reason = `${formatOperation(operation)} succeeded after all`
  const maintenance = { ...run.maintenance, held: { by: 'person', reason, accepts: [] } } as const
  return withSwarm(state, { maintenance: { ...state.swarm.maintenance, run: { ...run, maintenance } } })
}
