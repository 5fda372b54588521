import { textWidth } from '../basics/cells.ts'

export type PrintedCells = readonly string[]

/** Aligns visible cells in columns, as the docker CLI does. `minWidth` includes the gap. */
export function alignColumns(rows: readonly PrintedCells[], { gap = 3, minWidth = 0 } = {}): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(minWidth, gap + Math.max(...rows.map(row => textWidth(row[column] ?? '')))),
  )
  const pad = (cell: string, column: number): string =>
    cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - textWidth(cell)))
  return rows.map(row => row.map(pad).join('').trimEnd())
}

/** Returns no lines if there are no rows. Cells are Markdown. `numericColumns`: their titles; they are right-aligned. */
export function formatMarkdownTable(
  titles: PrintedCells,
  rows: readonly PrintedCells[],
  numericColumns: ReadonlySet<string> = new Set(),
): readonly string[] {
  if (rows.length === 0) return []
  const rule = titles.map(title => (numericColumns.has(title) ? '---:' : '---'))
  return [titles, rule, ...rows].map(formatMarkdownRow)
}

export const formatMarkdownRow = (cells: PrintedCells): string => `| ${cells.join(' | ')} |`
