import { textWidth } from '../../../basics/cells.ts'
import { isRed } from '../../../operations/consequences/consequence.ts'
import { type Row, span, textOfRow } from '../../../text/row.ts'
import { DANGER, KEY, QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { drawRisk, levelSign } from '../level.ts'
import { listWidth } from '../table/list-size.ts'
import { type Fact, partsRow } from './fact.ts'

type WrapOptions = {
  /** This fact is not folded. */
  readonly selectedId?: string | null
  /** The bullet of a fact with an action stands out. */
  readonly canAct?: boolean
}

/** The rows of each fact in a panel of this width. Warnings stand above their command, which a low panel cuts first. */
export function wrapFacts(
  facts: readonly Fact[],
  panelWidth: number,
  { layOut, fit, measure, takeFitting, truncate, wrap, glyphs }: Typesetter,
  { selectedId = null, canAct = false }: WrapOptions = {},
): readonly (readonly Row[])[] {
  const labelWidth = Math.max(0, ...facts.map(({ label }) => textWidth(label))) + LABEL_GAP
  const width = Math.max(1, listWidth({ width: panelWidth }) - labelWidth)

  function wrapValue({ id, parts, command, warnings = [], maxRows, hasBullet, isFolded, action }: Fact) {
    const text = partsRow(parts, glyphs)
    const bullet = canAct && action ? { sign: `${glyphs.folded} `, signLook: KEY } : { sign: '· ', signLook: QUIET }
    if (isFolded && id !== selectedId) {
      const risk = warnings.some(isRed) ? [span(`  ${levelSign(DANGER)} risky`, DANGER)] : []
      const sign = span(hasBullet ? bullet.sign : '', bullet.signLook)
      const room = width - measure([sign, ...risk])
      const clauses = textOfRow(text)
        .split('; ')
        .map(clause => [span(clause)])
      return [[sign, ...truncate(takeFitting(clauses, span('; '), room), room), ...risk]]
    }
    // Wrapping would drop the indentation of a single row.
    if (maxRows !== undefined) return maxRows === 1 ? [truncate(text, width)] : wrap(text, width, { maxRows })
    const passages = [
      ...(parts.length === 0 ? [] : [{ text, ...(hasBullet && bullet) }]),
      ...warnings.map(warning => drawRisk(warning)),
      ...(command === undefined ? [] : [{ command }]),
    ]
    return layOut(passages, width)
  }

  return facts.map(fact => {
    if (fact.isHeading) return wrap(partsRow(fact.parts, glyphs), labelWidth + width)
    const rows = wrapValue(fact).map((row, index) => [
      ...fit([span(index === 0 ? fact.label : '', QUIET)], labelWidth),
      ...row,
    ])
    return fact.hasGap ? [...rows, [span(' ')]] : rows
  })
}

const LABEL_GAP = 2
