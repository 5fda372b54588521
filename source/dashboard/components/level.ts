import { type Consequence, colourOf, splitOffCause } from '../../operations/consequences/consequence.ts'
import { SWARM } from '../../operations/risks/risk.ts'
import type { RiskColour } from '../../operations/risks/risk-kinds.ts'
import type { Prose } from '../../text/passage.ts'
import { type Row, type Span, span } from '../../text/row.ts'
import { DANGER, type Look, PLAIN, WARNING } from '../../text/theme/theme.ts'

/** The symbol that shows the level of a trouble without its colour. */
export const levelSign = ({ role }: Look): string => (role === 'danger' ? '✗' : role === 'warning' ? '▲' : '·')

/** `✗ 0/2`, or only the symbol. */
export const drawLevel = (look: Look, text = ''): Span => span(`${levelSign(look)}${text && ` ${text}`}`, look)

export const RISK_LOOKS: Readonly<Record<RiskColour, Look>> = { red: DANGER, yellow: WARNING, plain: PLAIN }

/** The cause stays plain, so that several risks don't form a wall of colour. */
export function drawEffectAndCause(text: string, look: Look, name?: string): Row {
  const [effect, cause] = splitOffCause(text, name)
  return [span(effect, look), span(cause)]
}

/** A consequence with the symbol and the colour of its risk. */
export function drawRisk(risk: Consequence, text = risk.text): Prose & { readonly text: Row } {
  const look = RISK_LOOKS[colourOf(risk)]
  const [subject, ...others] = risk.subjects ?? []
  const name = others.length === 0 && subject?.id !== SWARM.id ? subject?.name : undefined
  const mark = risk.isNew ? [span('NEW', { ...look, inverse: true }), span(' ')] : []
  return {
    text: [...mark, ...drawEffectAndCause(text, look, name)],
    look,
    sign: look === PLAIN ? '  ' : `${levelSign(look)} `,
  }
}

/** The same in one row. */
export function drawRiskRow(risk: Consequence): Row {
  const look = RISK_LOOKS[colourOf(risk)]
  return [span(`${levelSign(look)} `, look), ...drawRisk(risk).text]
}
