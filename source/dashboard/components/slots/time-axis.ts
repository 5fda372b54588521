import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { scaleStart, type TimeScale } from './time-scale.ts'

type AxisOptions = {
  /** By the swarm's clock. */
  readonly now: number
  /** Omitted: `now`. */
  readonly nowLabel?: string
  /** Times without seconds may be closer to each other, for a short axis. */
  readonly isDense?: boolean
  /** `12:03:15`, and `2026-12-26`. */
  readonly formatTime: (at: number) => string
  readonly formatDay: (at: number) => string
  readonly glyphs: Glyphs
  /** The character and the look of the border that the axis lies on. */
  readonly line: Span
}

/** Round times below a time line: `┴12:03─────┴12:04────now`. Times of other days have their date. Dots before `now` stand for time that is left out. */
export function axisRow(
  scale: TimeScale,
  { now, nowLabel = 'now', isDense = false, formatTime, formatDay, glyphs, line }: AxisOptions,
): Row {
  const start = scaleStart(scale)
  const minCells = (ms: number) => (isDense && ms >= MINUTE_MS && ms < DAY_MS ? MIN_DENSE_CELLS : MIN_CELLS_BETWEEN)
  const stepMs = STEPS_MS.find(ms => ms / scale.cellMs >= minCells(ms)) ?? MAX_STEP_MS
  const end = scale.isPast ? ` ${glyphs.waiting.repeat(3)} ${nowLabel}` : ` ${nowLabel}`
  const today = formatDay(now)
  const row: Span[] = []
  let used = 0
  for (let at = Math.ceil(start / stepMs) * stepMs; at < scale.endsAt; at += stepMs) {
    const cell = Math.floor((at - start) / scale.cellMs)
    const day = formatDay(at)
    const clockTime = formatTime(at).slice(0, stepMs < MINUTE_MS ? undefined : -':00'.length)
    const time = stepMs >= DAY_MS ? day : day === today ? clockTime : `${day.slice('2026-'.length)} ${clockTime}`
    if (cell < used || cell + time.length + 2 > scale.cells - end.length) continue
    row.push(span(line.text.repeat(cell - used) + glyphs.tick, line.look), span(`${time} `, QUIET))
    used = cell + time.length + 2
  }
  return [
    ...row,
    span(line.text.repeat(Math.max(0, scale.cells - used - end.length)), line.look),
    span(`${end} `, QUIET),
  ]
}

const MAX_STEP_MS = 7 * DAY_MS

const STEPS_MS = [
  ...[5, 10, 15, 30].map(count => count * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map(count => count * MINUTE_MS),
  ...[1, 2, 3, 6, 12, 24].map(count => count * HOUR_MS),
  MAX_STEP_MS,
]

/** Fits a tick, `12:03:15` and a piece of the line. */
const MIN_CELLS_BETWEEN = 14
const MIN_DENSE_CELLS = 8
