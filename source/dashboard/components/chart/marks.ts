import { type Row, span } from '../../../text/row.ts'
import type { Look } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'

/** An event in a column of a chart. `labels`: the longest first. */
export type Mark = {
  readonly column: number
  readonly sign: string
  readonly labels: readonly string[]
  readonly look: Look
}

/**
 * The row above a chart: each sign in its column, with the longest label that fits after it, or else before it.
 * `marks`: from left to right, one for each column at most.
 */
export function drawMarks({ measure }: Typesetter, marks: readonly Mark[], columns: number): Row {
  let used = 0
  return marks.flatMap(({ column, sign, labels, look }, index) => {
    const next = marks[index + 1]
    const roomAfter = (next === undefined ? columns : next.column - 1) - column - 2
    const roomBefore = column - used - (used === 0 ? 1 : 3)
    const label = labels.find(text => measure(text) <= Math.max(roomAfter, roomBefore))
    const isBefore = label !== undefined && measure(label) > roomAfter
    const text = label === undefined ? sign : isBefore ? `${label} ${sign}` : `${sign} ${label}`
    const start = isBefore ? column + 1 - measure(text) : column
    const blanks = ' '.repeat(start - used)
    used = start + measure(text)
    return [span(blanks), span(text, look)]
  })
}
