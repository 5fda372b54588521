import { type Row, span } from '../../../text/row.ts'
import { QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { formatTimeSince } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { formatTrackedProgress, type TrackedOperation } from './tracked-operations.ts'

/** `drain w1 [####......] 3 of 5 tasks moved 12 s`, for a sequence `drain w1 and w2 step 1/2 …`. */
export function progressRow(state: State, tracked: TrackedOperation): Row {
  return [
    span(`${tracked.name} `, STRONG),
    ...sequenceStepSpans(tracked),
    span(formatProgressBar(state, tracked)),
    span(formatTrackedProgress(tracked), WARNING),
    span(` ${formatTimeSince(state, tracked.startedAt)}`, QUIET),
  ]
}

/** `step 1/2`: the running operation of a sequence. */
function sequenceStepSpans({ sequence }: TrackedOperation): Row {
  if (sequence === null) return []
  const { operations } = sequence.sequence
  return [span(`step ${Math.min(sequence.operationIndex + 1, operations.length)}/${operations.length} `, STRONG)]
}

/** The progress of the running operation. Its text has the numbers. Empty for a single change. */
export function formatProgressBar(state: State, { running }: TrackedOperation): string {
  const progress = running?.progress
  if (progress?.kind !== 'running' || progress.total <= 1) return ''
  const { done, total } = progress
  const { barStart, barEnd, running: filled, waiting } = typesetterOf(state).glyphs
  const cells = Math.round((Math.min(done, total) / total) * BAR_CELLS)
  return `${barStart}${filled.repeat(cells)}${waiting.repeat(BAR_CELLS - cells)}${barEnd} `
}

const BAR_CELLS = 10
