import { textWidth } from '../../../basics/cells.ts'
import { joinRows, mergeSpans, padRow, type Row, span, textOfRow } from '../../../text/row.ts'
import { FAINT } from '../../../text/theme/theme.ts'
import { wrapRow } from '../../../text/wrap.ts'

type Cells = readonly Row[]

const GAP = '  '
/** Text in a narrower column would have one word on each line. */
const MIN_WRAPPED_WIDTH = 12

/** Aligns a table, and wraps the text within its cells. If the columns don't fit, each row becomes a paragraph. */
export function layOutPageTable(titles: Cells, rows: readonly Cells[], width: number): readonly Row[] {
  const columns = titles.map((title, column) => [title, ...rows.map(cells => cells[column] ?? [])])
  const widths = fitColumns(columns, width - GAP.length * (columns.length - 1))
  if (widths === null) return separateBlocks(rows.map(cells => stackCells(titles, cells, width)))
  // Hyphens, because the less of BusyBox counts bytes and would wrap a long line of `─`.
  const rules = widths.map(cells => [span('-'.repeat(cells), FAINT)])
  const body = rows.map(cells => alignCells(cells, widths))
  // The first column shows where a row begins, unless it is wrapped too.
  const needsEmptyLines = measureLines(rows.map(([first = []]) => first)) > (widths[0] ?? 0)
  return [
    ...alignCells(titles, widths),
    ...alignCells(rules, widths),
    ...(needsEmptyLines ? separateBlocks(body) : body.flat()),
  ]
}

/** Narrows the widest columns until all fit, without breaking a word. Null if that is not possible. */
function fitColumns(columns: readonly Cells[], room: number): readonly number[] | null {
  const limits = columns.map(cells => ({
    min: Math.max(...cells.flatMap(cell => textOfRow(cell).split(' ')).map(textWidth)),
    max: measureLines(cells),
  }))
  for (let widest = room; widest >= MIN_WRAPPED_WIDTH; widest -= 1) {
    const widths = limits.map(({ min, max }) => Math.max(min, Math.min(max, widest)))
    if (widths.reduce((sum, width) => sum + width) <= room) return widths
  }
  return null
}

function alignCells(cells: Cells, widths: readonly number[]): readonly Row[] {
  const columns = widths.map((width, column) => ({ width, lines: wrapProse(cells[column] ?? [], width) }))
  const pad = (line: Row, width: number): Row => padRow(line, width - measureLines([line]))
  return Array.from({ length: Math.max(...columns.map(({ lines }) => lines.length)) }, (_, index) => {
    const parts = columns.map(({ width, lines }) => pad(lines[index] ?? [], width))
    return joinRows(parts, span(GAP))
  })
}

function stackCells(titles: Cells, cells: Cells, width: number): readonly Row[] {
  return cells.flatMap((cell, column) => {
    const title = titles[column] ?? []
    if (cell.length === 0) return []
    return wrapProse(title.length === 0 ? cell : [...title, span(': '), ...cell], width)
  })
}

/**
 * Wraps the text first and restores its looks afterwards. `wrapRow` alone also breaks where the look changes, as between
 * a key and its comma. An empty row gives no lines.
 */
export function wrapProse(row: Row, width: number): readonly Row[] {
  const whole = textOfRow(row)
  if (whole === '') return []
  const characters = row.flatMap(({ text, look }) => text.split('').map(character => span(character, look)))
  const lines = wrapRow([span(whole)], Math.max(1, width)).map(textOfRow)
  let end = 0
  return lines.map(line => {
    end = whole.indexOf(line, end) + line.length
    return mergeSpans(characters.slice(end - line.length, end))
  })
}

/** The width of the widest line. */
export const measureLines = (lines: readonly Row[]): number =>
  Math.max(0, ...lines.map(line => textWidth(textOfRow(line))))

/** Puts the marker before the first line, and aligns the other lines with its text. */
export const indentLines = (marker: string, lines: readonly Row[]): readonly Row[] =>
  lines.map((line, index) => [span(index === 0 ? marker : ' '.repeat(marker.length)), ...line])

/** Puts an empty line between blocks. */
export const separateBlocks = (blocks: readonly (readonly Row[])[]): readonly Row[] =>
  blocks.flatMap(lines => (lines.length === 0 ? [] : [[], ...lines])).slice(1)
