import * as risks from '../../../source/operations/risks/risk.ts'

/** Risks with made-up data, for tests that need only a weight and a text. */
export const danger = (text: string, kind = 'command') => risks.danger(kind, { id: text, name: text }, text)
export const warning = (text: string, kind = 'advice') => risks.warning(kind, { id: text, name: text }, text)
