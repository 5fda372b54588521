import { formatOperation } from '../../../operations/operation.ts'
import { type TrackedOperation, trackedOperations } from '../../screens/operations/tracked-operations.ts'
import { selectedRow } from '../../screens/registry.ts'
import type { Action } from '../../state/action.ts'
import { notify, notifyNoEffect } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { stopTrackingOperation } from './send-operation.ts'
import { requestSequenceStop } from './sequences.ts'

export const OPERATION_LIST_KEYS: readonly Action[] = [
  {
    name: 'stop',
    keys: ['x'],
    group: 'operation',
    description: 'stop after the current step, or stop tracking',
    barLabel: 'stop',
    run: stopSelected,
    isUseful: state => {
      const tracked = selectedRow(state, 'operations')?.tracked ?? null
      return tracked !== null && canStopTracking(tracked)
    },
    whyNot: explainNoChangeNow,
  },
]

function stopSelected(state: State): Step {
  const row = selectedRow(state, 'operations')
  if (row === null) return stay(notifyNoEffect(state, 'Nothing is selected here'))
  const { tracked } = row
  return tracked === null
    ? stay(notifyNoEffect(state, 'This operation has already finished'))
    : stopTracking(state, tracked)
}

/**
 * Stops tracking the last operation, which continues in the swarm, or stops the last sequence after its current step.
 */
export function stopTrackingLast(state: State): Step {
  const last = trackedOperations(state).find(canStopTracking)
  return last === undefined ? stay(state) : stopTracking(state, last)
}

function stopTracking(state: State, tracked: TrackedOperation): Step {
  const { sequence, running } = tracked
  if (sequence === null) {
    const stopped = stopTrackingOperation(state, tracked.number)
    if (stopped === state) return stay(state)
    return stay(notify(stopped, 'info', `No longer tracking: ${tracked.name}. It continues in the swarm.`))
  }
  if (!canStopTracking(tracked))
    return stay(notify(state, 'info', `${tracked.name} is already stopping, after the current step`))
  const remaining = sequence.sequence.operations.length - sequence.operationIndex - (running === null ? 0 : 1)
  if (remaining <= 0) return stay(notifyNoEffect(state, `${tracked.name} is at its last step and will finish`))
  const after = running === null ? '' : ` after ${formatOperation(running.operation)}`
  const undone = sequence.sequence.undo.length === 0 ? 'finished steps stay' : 'finished steps are undone'
  const notified = notify(state, 'info', `Stopping${after}: ${remaining} more cancelled, ${undone}`)
  return requestSequenceStop(notified, sequence.id)
}

/** An operation without an answer has to stay, and so does a sequence that is already stopping. */
const canStopTracking = ({ running, sequence }: TrackedOperation): boolean =>
  sequence === null ? running?.phase === 'watched' : sequence.phase === 'going-on'
