import { textWidth } from '../../../basics/cells.ts'
import { type Row, span } from '../../../text/row.ts'
import { KEY, QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { listWidth } from '../table/list-size.ts'
import { type Fact, partsRow } from './fact.ts'

/** The rows of each fact in a panel of this width. `canAct`: the bullet of a fact with an action stands out. */
export function wrapFacts(
  facts: readonly Fact[],
  panelWidth: number,
  { layOut, fit, truncate, wrap, glyphs }: Typesetter,
  canAct = false,
): readonly (readonly Row[])[] {
  const labelWidth = Math.max(0, ...facts.map(({ label }) => textWidth(label))) + LABEL_GAP
  const width = Math.max(1, listWidth({ width: panelWidth }) - labelWidth)
  return facts.map(({ label, parts, command, maxRows, isHeading, hasBullet, action }) => {
    const text = partsRow(parts, glyphs)
    if (isHeading) return wrap(text, labelWidth + width)
    const bullet = canAct && action ? { sign: `${glyphs.folded} `, signLook: KEY } : { sign: '· ', signLook: QUIET }
    const passages = [
      ...(parts.length === 0 ? [] : [{ text, ...(hasBullet && bullet) }]),
      ...(command === undefined ? [] : [{ command }]),
    ]
    // Wrapping would drop the indentation of a single row.
    const cut = (count: number) => (count === 1 ? [truncate(text, width)] : wrap(text, width, { maxRows: count }))
    const rows = maxRows === undefined ? layOut(passages, width) : cut(maxRows)
    return rows.map((row, index) => [...fit([span(index === 0 ? label : '', QUIET)], labelWidth), ...row])
  })
}

const LABEL_GAP = 2
