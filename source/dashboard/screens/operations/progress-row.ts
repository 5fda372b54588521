import { formatShortDuration } from '../../../basics/durations.ts'
import { type Row, span } from '../../components/text/row.ts'
import { glyphsOf, type Looks, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import { formatTrackedProgress, type TrackedOperation } from './tracked-operations.ts'

/** `drain w1 [####......] 3/5 moving its tasks 12 s`, for a sequence `drain w1 and w2 1/2 [#.........] drain w2: …`. */
export function progressRow(tracked: TrackedOperation, now: number, looks: Looks): Row {
  return [
    span(`${tracked.name} `, STRONG),
    ...sequenceStepSpans(tracked),
    ...progressBar(tracked, looks),
    span(formatTrackedProgress(tracked), WARNING),
    span(` ${formatShortDuration(now - tracked.startedAt)}`, QUIET),
  ]
}

/** `1/2`: the running operation of a sequence. */
function sequenceStepSpans({ sequence }: TrackedOperation): Row {
  if (sequence === null) return []
  const { operations } = sequence.sequence
  return [span(`${Math.min(sequence.operationIndex + 1, operations.length)}/${operations.length} `, STRONG)]
}

/** The progress of the running operation. Empty if it has a single step. */
export function progressBar({ running }: TrackedOperation, looks: Looks): Row {
  const progress = running?.progress
  if (progress?.kind !== 'running' || progress.total <= 1) return []
  const { done, total } = progress
  const { barStart, barEnd, running: filled, waiting } = glyphsOf(looks)
  const cells = Math.round((Math.min(done, total) / total) * BAR_CELLS)
  return [span(`${barStart}${filled.repeat(cells)}${waiting.repeat(BAR_CELLS - cells)}${barEnd} ${done}/${total} `)]
}

const BAR_CELLS = 10
