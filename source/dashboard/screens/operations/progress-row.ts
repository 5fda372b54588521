import { splitOffCause } from '../../../operations/consequences/consequence.ts'
import type { ProgressWait } from '../../../operations/progress/progress.ts'
import { type Row, SEPARATOR, span } from '../../../text/row.ts'
import { GOOD, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { drawLevel } from '../../components/level.ts'
import { drawMeterBar } from '../../components/meter.ts'
import { formatTimeSince } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { formatTrackedProgress, type TrackedOperation } from './tracked-operations.ts'

/**
 * `drain w1 ■■■■■■···· 3 of 5 tasks moved · 12 s`, for a sequence `drain w1 and w2 · step 1/2 …`. A part that does not
 * fit is left out whole. The name and the most important part always stay.
 */
export function progressRow(state: State, tracked: TrackedOperation, width: number): Row {
  const { measure, fitDomain } = typesetterOf(state)
  const progress = tracked.running?.progress.kind === 'running' ? tracked.running.progress : undefined
  const parts = drawParts(state, tracked, progress?.text, progress?.wait)
  const join = (names: readonly PartName[]): Row =>
    fitDomain([span(tracked.name, STRONG), ...joinParts(parts, names)], width)
  const shown: PartName[] = []
  for (const name of PARTS_BY_IMPORTANCE[progress?.wait?.kind ?? 'usual']) {
    // The wait has its own time.
    if (parts[name].length === 0 || (name === 'time' && shown.includes('wait'))) continue
    if (shown.length === 0 || measure(join([...shown, name])) <= width) shown.push(name)
  }
  return join(shown)
}

type PartName = 'step' | 'meter' | 'count' | 'wait' | 'cause' | 'time'
type Parts = Readonly<Record<PartName, Row>>

const PARTS_BY_IMPORTANCE: Readonly<Record<ProgressWait['kind'], readonly PartName[]>> = {
  usual: ['count', 'step', 'meter', 'wait', 'time'],
  countdown: ['wait', 'step', 'meter', 'count'],
  trouble: ['wait', 'cause', 'count', 'step', 'meter'],
}

/** Only trouble has a colour. */
function drawParts(state: State, tracked: TrackedOperation, text?: string, wait?: ProgressWait): Parts {
  const toPart = (words = ''): Row => (words === '' ? [] : [span(words)])
  const [trouble, cause] = wait?.kind === 'trouble' ? splitOffCause(wait.text) : []
  return {
    step: toPart(formatStepNumber(tracked)),
    meter: drawProgressMeter(state, tracked),
    count: toPart(formatTrackedProgress(tracked, text)),
    wait: trouble === undefined ? toPart(wait?.text) : [drawLevel(WARNING, trouble)],
    cause: toPart(cause),
    time: [span(formatTimeSince(state, tracked.startedAt), QUIET)],
  }
}

/** The meter replaces a separator, which would look like one of its empty cells. */
function joinParts(parts: Parts, shown: readonly PartName[]): Row {
  const names = (Object.keys(parts) as readonly PartName[]).filter(name => shown.includes(name))
  return names.flatMap((name, index) => {
    if (name === 'cause') return parts.cause
    const isBesideMeter = name === 'meter' || names[index - 1] === 'meter'
    return [isBesideMeter ? span(' ') : SEPARATOR, ...parts[name]]
  })
}

/** `step 1/2`: the running operation of a sequence. `''` for a single operation. */
export function formatStepNumber({ sequence }: TrackedOperation): string {
  if (sequence === null) return ''
  const { operations } = sequence.sequence
  return `step ${Math.min(sequence.operationIndex + 1, operations.length)}/${operations.length}`
}

/** The progress of the running operation. Its text has the numbers. Empty for a single change. */
export function drawProgressMeter(state: State, { running }: TrackedOperation): Row {
  const progress = running?.progress
  if (progress?.kind !== 'running' || progress.total <= 1) return []
  return drawMeterBar(typesetterOf(state).glyphs, { share: progress.done / progress.total, look: GOOD }, METER_CELLS)
}

const METER_CELLS = 10
