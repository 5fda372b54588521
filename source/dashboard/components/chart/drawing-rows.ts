import { type Row, type Span, span } from '../text/row.ts'
import { isCoarse, type Look, type Looks, PLAIN } from '../theme/theme.ts'

/** The content of a chart cell: an axis or the empty part of a ring, one of two series, a label, or nothing. */
export type ChartInk = 'axis' | 'first' | 'second' | 'text' | null

export type DrawingCell = { readonly character: string; readonly ink: ChartInk }

/** The rows of a chart. */
export type Drawing = readonly (readonly DrawingCell[])[]

/** How cells with an ink are drawn. `sign`: replaces the character of the chart. */
export type Pen = { readonly look: Look; readonly sign?: string }

/** Converts a chart to rows with the looks of `penOf`. On terminals without Braille, ASCII replaces the dots. */
export function drawingRows(drawing: Drawing, penOf: (ink: ChartInk) => Pen, looks: Looks): readonly Row[] {
  return drawing.map(cells => {
    const spans: Span[] = []
    for (const cell of cells) {
      const { look, sign } = cell.character === ' ' ? { look: spans.at(-1)?.look ?? PLAIN } : penOf(cell.ink)
      const text = sign ?? (isCoarse(looks) ? asciiOf(cell.character) : cell.character)
      const last = spans.at(-1)
      if (last?.look === look) spans[spans.length - 1] = span(last.text + text, look)
      else spans.push(span(text, look))
    }
    return spans
  })
}

const BRAILLE = 0x2800

/** The bits of the left and the right dots of a Braille character, from top to bottom. */
const COLUMNS = [
  [0x01, 0x02, 0x04, 0x40],
  [0x08, 0x10, 0x20, 0x80],
] as const

const BARS = '▁▂▃▄▅▆▇█'
const ASCII_BARS = '_.-:=+*#'

/**
 * The ASCII character that looks most like a character of a chart: `#` if most of its dots are set, else a stroke of
 * similar height and slope.
 */
export function asciiOf(character: string): string {
  const bar = BARS.indexOf(character)
  if (bar >= 0 && character !== '') return ASCII_BARS.charAt(bar)
  const dots = character.charCodeAt(0) - BRAILLE
  if (!(dots >= 0 && dots <= 0xff)) return character
  const [left, right] = COLUMNS.map(column => column.flatMap((bit, row) => ((dots & bit) === 0 ? [] : [row])))
  return left === undefined || right === undefined ? ' ' : strokeOf(left, right)
}

/** `left`, `right`: the rows from 0 to 3 with dots. */
function strokeOf(left: readonly number[], right: readonly number[]): string {
  if (left.length + right.length === 0) return ' '
  if (left.length + right.length > 5) return '#'
  if (left.length === 0 || right.length === 0) {
    const rows = [...left, ...right]
    return rows.length > 2 ? '|' : (["'", '-', '-', '.'][Math.round(mean(rows))] ?? '-')
  }
  const rise = mean(left) - mean(right)
  if (rise >= 1.5) return '/'
  if (rise <= -1.5) return '\\'
  return ['"', '-', '-', '_'][Math.round(mean([...left, ...right]))] ?? '-'
}

const mean = (numbers: readonly number[]): number =>
  numbers.reduce((sum, number) => sum + number, 0) / Math.max(1, numbers.length)
