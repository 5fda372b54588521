import { formatCount } from '../../basics/text.ts'
import type { Consequence } from '../../operations/consequences/consequence.ts'
import { paragraph } from '../drawing/card-text.ts'
import { cutText, type Row, span, textWidth, wrapText } from '../drawing/row.ts'
import { glyphsOf, type Looks, PLAIN, weightLook } from '../drawing/theme.ts'
import { visibleText } from '../drawing/visible-text.ts'

/** Effects start in the same column as the text of a warning. */
const INDENT = '  '
const MAX_EFFECT_ROWS = 2

/** The most rows for the risks. Dangers are shown in full, with a row that counts the warnings. */
export function countRiskRows(risks: readonly Consequence[], width: number, looks: Looks): number {
  const dangers = risks.filter(({ weight }) => weight === 'danger').slice(0, MAX_RISK_ROWS)
  const needed = dangers.flatMap(({ text }) => wrapText(text, width - INDENT.length, looks)).length + 1
  return Math.min(MAX_RISK_ROWS, Math.max(USUAL_RISK_ROWS, needed))
}

const USUAL_RISK_ROWS = 4
const MAX_RISK_ROWS = 9

/** The first effect, and as many of the others as fit beside it. */
export function effectRows(effects: readonly Consequence[], width: number, looks: Looks): readonly Row[] {
  const { separator, cut } = glyphsOf(looks)
  const [first, ...others] = effects
  if (first === undefined) return []
  const room = width - INDENT.length
  const countRows = (text: string) => wrapText(text, room, looks).length
  let text = first.text
  for (const effect of others) {
    const longer = `${text} ${separator} ${effect.text}`
    if (countRows(longer) > countRows(text)) {
      if (effect.isEffect) text = `${text} ${cut}`
      break
    }
    text = longer
  }
  return limitRows(text, MAX_EFFECT_ROWS, room, looks).map(line => [span(INDENT + line, PLAIN)])
}

/**
 * The dangers and warnings, the most serious first, in at most `height` rows. Warnings give way to dangers. Many
 * dangers are cut to one row each before any is left out. The last row counts the risks that are left out.
 */
export function riskRows(risks: readonly Consequence[], width: number, height: number, looks: Looks): readonly Row[] {
  const sign = `${glyphsOf(looks).warning} `
  const draw = ({ text, weight }: Consequence, maxRows: number): readonly Row[] =>
    limitRows(text, maxRows, width - sign.length, looks).map((line, index) => [
      span((index === 0 ? sign : INDENT) + line, weightLook(weight)),
    ])
  const whole = risks.slice(0, height + 1).flatMap(risk => draw(risk, height))
  if (whole.length <= height) return whole
  const dangerCount = risks.filter(({ weight }) => weight === 'danger').length
  const room = dangerCount === risks.length && dangerCount <= height ? height : height - 1
  const rows: Row[] = []
  let shown = 0
  for (const risk of risks) {
    const laterDangers = Math.max(0, dangerCount - shown - 1)
    const free = room - rows.length
    const drawn = draw(risk, risk.weight === 'danger' || shown === 0 ? Math.max(1, free - laterDangers) : height)
    if (drawn.length > free) break
    rows.push(...drawn)
    shown += 1
  }
  return [...rows, ...countRisks(risks.slice(shown), sign, width, looks)]
}

function countRisks(hidden: readonly Consequence[], sign: string, width: number, looks: Looks): readonly Row[] {
  const [worst] = hidden
  if (worst === undefined) return []
  const counts = [...Map.groupBy(hidden, ({ weight }) => weight)].map(([weight, alike]) =>
    formatCount(alike.length, `more ${weight}`),
  )
  return paragraph(`${counts.join(', ')}: press ?`, width, looks, weightLook(worst.weight), sign)
}

/** Wraps a text, and cuts it at the end of the last row. */
function limitRows(text: string, maxRows: number, width: number, looks: Looks): readonly string[] {
  const lines = wrapText(text, width, looks)
  if (lines.length <= maxRows) return lines
  const rest = visibleText(lines.slice(maxRows - 1).join(' '), looks.isAscii)
  return [...lines.slice(0, maxRows - 1), textWidth(rest) > width ? cutText(rest, width, looks) : rest]
}
