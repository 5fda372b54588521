import { memoize } from '../../../basics/memoize.ts'
import { definitionOf, formatOperation, type Operation } from '../../../operations/operation.ts'
import { formatProgress } from '../../../operations/progress/progress.ts'
import { formatSequence } from '../../../operations/sequence.ts'
import type { OperationsState, RunningOperation, RunningSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** An unfinished operation, or an unfinished sequence of operations. */
export type TrackedOperation = {
  readonly number: number
  readonly name: string
  readonly startedAt: number
  /** `null` between two operations of a sequence. */
  readonly running: RunningOperation | null
  /** `null` for a single operation. */
  readonly sequence: RunningSequence | null
}

/** Newest first. A sequence includes its running operation. */
export const trackedOperations = ({ swarm: { operations } }: State): readonly TrackedOperation[] => trackAll(operations)

const trackAll = memoize(({ running, sequences }: OperationsState): readonly TrackedOperation[] => {
  const singleOperations = running.filter(operation => operation.sequenceId === null).map(trackOperation)
  const wholeSequences = sequences.map(sequence => trackSequence(sequence, running))
  return [...singleOperations, ...wholeSequences].toSorted((one, other) => other.number - one.number)
})

const trackOperation = (running: RunningOperation): TrackedOperation => ({
  number: running.id,
  name: formatOperation(running.operation),
  startedAt: running.startedAt,
  running,
  sequence: null,
})

const trackSequence = (sequence: RunningSequence, running: readonly RunningOperation[]): TrackedOperation => ({
  number: sequence.id,
  name: formatSequence(sequence.sequence.title),
  startedAt: sequence.startedAt,
  running: running.find(({ id }) => id === sequence.operationId) ?? null,
  sequence,
})

/** The progress of the running operation, or a shorter text for it. Between two operations, why the next one waits. */
export function formatTrackedProgress({ running, sequence }: TrackedOperation, shortText?: string): string {
  const progress = shortText ?? (running === null ? '' : formatProgress(running.progress))
  if (sequence === null) return progress
  const step =
    running === null
      ? (sequence.waitReason ?? 'sending the next step')
      : [formatStep(running.operation, sequence), progress].filter(Boolean).join(': ')
  return sequence.phase === 'stopping' ? `stopping after this: ${step}` : step
}

/** Does not repeat the verb of the title. */
const formatStep = (operation: Operation, { sequence: { title } }: RunningSequence): string =>
  title.action === operation.kind && definitionOf(operation).format === undefined
    ? operation.name
    : formatOperation(operation)
