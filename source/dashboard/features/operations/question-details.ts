import { type Consequence, colourOf, isRed } from '../../../operations/consequences/consequence.ts'
import { canNodesSettle } from '../../../operations/risks/inventory-risks.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { QUIET, STRONG } from '../../../text/theme/theme.ts'
import { CARD_INDENT } from '../../components/card-size.ts'
import { drawRisk } from '../../components/level.ts'
import type { OpenQuestion } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { isLookupAwaited, isPlanAwaited } from './plan-question.ts'
import { explainUnreadNodes } from './question-inventory.ts'
import { markNewRisks } from './question-remarks.ts'
import { layOutTaskTable, type PlannedRow } from './task-table.ts'

/** All consequences of a question. The table of tasks has the place of its first row, but hides no risk below it. */
export function listDetails(state: State, openQuestion: OpenQuestion, width: number): readonly Passage[] {
  const { consequences } = markNewRisks(openQuestion)
  const lastRisk = consequences.findLastIndex(one => !isPlannedRow(one) && (one.isNew || colourOf(one) !== 'plain'))
  const tableAt = Math.max(lastRisk + 1, consequences.findIndex(isPlannedRow))
  const rows = consequences.filter(isPlannedRow)
  const table = rows.length === 0 ? [] : layOutTaskTable(typesetterOf(state), rows, width)
  const listSentences = (some: readonly Consequence[]): readonly Passage[] =>
    some.filter(one => !isPlannedRow(one)).flatMap(drawConsequence)
  const below = [...listSentences(consequences.slice(tableAt)), ...explainUnknowns(state, openQuestion)]
  const gap = table.length > 0 && below.length > 0 ? [BLANK_LINE] : []
  return [...listSentences(consequences.slice(0, tableAt)), ...table.map(line => ({ line })), ...gap, ...below]
}

const isPlannedRow = (consequence: Consequence): consequence is PlannedRow => consequence.cells !== undefined

export function drawConsequence(consequence: Consequence): readonly Passage[] {
  const { text, fullText = text, label, remedy } = consequence
  const passage = drawRisk(consequence, fullText)
  if (label !== undefined) return [{ ...passage, sign: label, ...(!isRed(consequence) && { signLook: STRONG }) }]
  return remedy === undefined
    ? [passage]
    : [passage, { text: remedy.text, sign: CARD_INDENT }, { command: remedy.command }]
}

/** The summary and the details both end with these notes. */
export const explainUnknowns = (state: State, openQuestion: OpenQuestion): readonly Passage[] => [
  ...explainPlanning(state, openQuestion),
  ...explainInventory(state, openQuestion),
]

/** Says that there is no plan yet, or none at all. Without this note, a missing plan would look like a harmless one. */
function explainPlanning(state: State, openQuestion: OpenQuestion): readonly Passage[] {
  if (isLookupAwaited(openQuestion)) return [toQuietNote('Asking the registry…')]
  const { planRequest } = openQuestion
  if (planRequest === null || planRequest.result?.kind === 'plan') return []
  if (planRequest.result?.kind === 'failed')
    return drawConsequence({ weight: 'warning', text: `no plan available: ${planRequest.result.text}` })
  return [toQuietNote(isPlanAwaited(state) ? PLANNING : PLANNING_TAKES_LONG)]
}

const PLANNING = 'Still calculating the effects…'
const PLANNING_TAKES_LONG = 'Calculating the effects is slow. You can answer without them.'

/** The summary stays short unless the nodes can settle one of its risks. */
function explainInventory(state: State, { question, hasDetails, mayLogIn }: OpenQuestion): readonly Passage[] {
  const isShown = hasDetails || mayLogIn || question.risks.some(canNodesSettle)
  const text = isShown ? explainUnreadNodes(state) : ''
  return text === '' ? [] : [toQuietNote(text)]
}

const toQuietNote = (text: string): Passage => ({ text, look: QUIET, sign: CARD_INDENT })
