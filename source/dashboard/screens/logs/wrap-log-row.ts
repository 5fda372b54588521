import { fitRow, type Row, rowWidth, type Span, splitGraphemes, textWidth } from '../../components/text/row.ts'
import { PRINTABLE, visibleText } from '../../components/text/visible-text.ts'
import type { Looks } from '../../components/theme/theme.ts'

/** Splits a row into rows of `width` cells. Breaks at any character. The last of `maxRows` rows is cut. */
export function wrapLogRow(row: Row, width: number, maxRows: number, looks: Looks): readonly Row[] {
  const rows: Span[][] = [[]]
  let left = width
  for (const { text, look } of row) {
    let rest = visibleText(text, looks.isAscii)
    while (rest !== '') {
      const part = takeFittingText(rest, left, left === width)
      if (part !== '') rows.at(-1)?.push({ text: part, look })
      rest = rest.slice(part.length)
      left -= textWidth(part)
      if (rest === '') break
      if (rows.length === maxRows) return [...rows.slice(0, -1), cutLastRow(rows.at(-1) ?? [], rest, width, looks)]
      rows.push([])
      left = width
    }
  }
  return rows
}

/** The start of a visible text that fits. An empty row takes at least one character, so that the loop ends. */
function takeFittingText(text: string, width: number, isRowEmpty: boolean): string {
  if (PRINTABLE.test(text)) return text.slice(0, Math.max(width, isRowEmpty ? 1 : 0))
  let part = ''
  let cells = 0
  for (const { segment } of splitGraphemes(text)) {
    cells += textWidth(segment)
    if (cells > width && !(isRowEmpty && part === '')) break
    part += segment
  }
  return part
}

/** Adds the text that follows, so that the row ends with the sign for cut text. */
function cutLastRow(row: Row, rest: string, width: number, looks: Looks): Row {
  const last = row.at(-1)
  return last === undefined || rowWidth(row, looks) > width
    ? row
    : fitRow([...row.slice(0, -1), { ...last, text: last.text + rest }], width, looks)
}
