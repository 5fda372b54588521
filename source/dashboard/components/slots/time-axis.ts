import { formatShortDuration } from '../../../basics/durations.ts'
import { textWidth } from '../text/cells.ts'
import { type Row, span } from '../text/row.ts'
import type { Glyphs } from '../theme/glyphs.ts'
import { KEY, QUIET } from '../theme/theme.ts'
import { scaleStart, type TimeScale } from './time-line.ts'

/**
 * Two rows below a time line: ticks at round times, then the time of day and the age of each tick. `caret`: the
 * selected cell. `now`: by the swarm's clock.
 */
export function axisRows(
  scale: TimeScale,
  now: number,
  caret: number | null,
  formatTime: (at: number) => string,
  { tick, border, caretUp }: Glyphs,
): readonly [ticks: Row, times: Row] {
  const start = scaleStart(scale)
  const step = STEPS_MS.find(ms => ms / scale.cellMs >= MIN_CELLS_BETWEEN) ?? MAX_STEP_MS
  const ticks: string[] = Array.from({ length: scale.cells }, () => border.top)
  const times: string[] = Array.from({ length: scale.cells }, () => ' ')
  for (let at = Math.ceil(start / step) * step; at <= now; at += step) {
    const cell = Math.floor((at - start) / scale.cellMs)
    ticks[cell] = tick
    writeText(times, cell, `${formatTime(at)} ${formatShortDuration(now - at)}`)
  }
  for (const [index, sign] of Array.from(NOW).entries()) times[scale.cells - NOW.length + index] = sign
  const before = ticks.slice(0, caret ?? scale.cells).join('')
  const after = caret === null ? [] : [span(caretUp, KEY), span(ticks.slice(caret + 1).join(''), QUIET)]
  return [[span(before, QUIET), ...after], [span(times.join(''), QUIET)]]
}

const NOW = 'now'
const SECOND_MS = 1000
const MINUTE_MS = 60 * SECOND_MS
const HOUR_MS = 60 * MINUTE_MS
const MAX_STEP_MS = 7 * 24 * HOUR_MS

const STEPS_MS = [
  ...[5, 10, 15, 30].map(count => count * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map(count => count * MINUTE_MS),
  ...[1, 2, 3, 6, 12, 24].map(count => count * HOUR_MS),
  MAX_STEP_MS,
]

/** Fits `12:03:15 15 min` and two blanks. */
const MIN_CELLS_BETWEEN = 17

/** Leaves out a text that would be cut or overlap `now`. */
function writeText(cells: string[], at: number, text: string): void {
  if (at + textWidth(text) > cells.length - NOW.length - 1) return
  for (const [index, sign] of Array.from(text).entries()) cells[at + index] = sign
}
