import { formatList } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter } from '../../basics/text.ts'
import { formatSequence } from '../../operations/sequence.ts'
import { changePresent } from '../features/history/present.ts'
import { trackedOperations } from '../screens/operations/tracked-operations.ts'
import { warn, withOperations, withUi } from '../state/change-state.ts'
import type { Step } from '../state/effect.ts'
import { explainUnfinishedWork } from '../state/maintenance.ts'
import type { RunningSequence } from '../state/operations.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'

/** After this time, quitting shows the warning again. */
const WARNING_VALID_MS = 10_000

/**
 * Quits. If operations are running, it first shows what will happen to them and quits on the second request. A terminal
 * that is too small for the warning quits at once.
 */
export function quit(state: State): Step {
  return changePresent(state, quitPresent)
}

function quitPresent(state: State): Step {
  const loss = explainUnfinished(state)
  if (loss === '' || isTerminalTooSmall(state.ui.size) || wasWarned(state)) {
    return { state: withUi(state, { isQuitting: true }), effects: [{ kind: 'quit' }] }
  }
  const warned = withOperations(state, { quitWarnedAt: state.now })
  return warn(warned, `${capitaliseFirstLetter(loss)}. Quit again to confirm.`)
}

function wasWarned({ swarm: { operations }, now }: State): boolean {
  return operations.quitWarnedAt !== null && now - operations.quitWarnedAt < WARNING_VALID_MS
}

/** Operations that were sent continue in the swarm. The remaining steps of a sequence are never sent. */
function explainUnfinished(state: State): string {
  const tracked = trackedOperations(state)
  const { pendingMembership: pending } = state.swarm.operations
  const operations = [
    ...tracked.flatMap(({ name, sequence }) => (sequence === null ? [name] : [])),
    ...(pending === null ? [] : [`the ${pending.action} of ${pending.name}`]),
  ]
  const sequences = tracked.flatMap(({ sequence }) => sequence ?? [])
  return [
    ...explainUnfinishedWork(state.swarm.maintenance),
    ...sequences.map(formatUnfinishedSequence),
    ...(operations.length === 0 ? [] : [`${formatList(operations)} will continue in the background`]),
  ].join('; ')
}

function formatUnfinishedSequence({ sequence, operationIndex, operationId }: RunningSequence): string {
  const { operations, undo } = sequence
  const name = formatSequence(sequence.title)
  const left = operations.length - operationIndex - (operationId === null ? 0 : 1)
  const undone = undo.length === 0 ? '' : ' and nothing would be undone'
  return left <= 0
    ? `${name} will finish in the background`
    : `the last ${left === 1 ? 'step' : `${left} steps`} of ${name} would not run${undone}`
}
