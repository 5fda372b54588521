import { Box } from 'ink'
import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import { type Consequence, isNote, isRed } from '../../../operations/consequences/consequence.ts'
import type { Question } from '../../../operations/questions/question.ts'
import { summariseQuestion } from '../../../operations/questions/summary.ts'
import { canNodesSettle } from '../../../operations/risks/inventory-risks.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { span } from '../../../text/row.ts'
import { KEY, PLAIN, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { cardTextWidth } from '../../components/card-size.ts'
import { useDashboardState, useGlyphs, useWidth } from '../../components/contexts.ts'
import { drawRisk } from '../../components/level.ts'
import { Line } from '../../components/line.tsx'
import { Passages, ScrolledPassages, useCountRows } from '../../components/passages.tsx'
import { formatKey } from '../../state/key-groups.ts'
import type { OpenQuestion } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { revealQuestion } from './answer-question.ts'
import { isLookupAwaited, isPlanAwaited } from './plan-question.ts'
import { Answers, countAnswerRows } from './question-answers.tsx'
import { explainUnreadNodes } from './question-inventory.ts'
import { markNewRisks, questionRemarks } from './question-remarks.ts'
import { countRiskRows, fitEffects, fitNotes, fitRisks, fitSettings } from './question-summary.ts'
import { fitCommands, NO_PLAN_PREFIX } from './scroll-question.ts'

type Props = { readonly body: Area; readonly openQuestion: OpenQuestion }

/** Shows the risks of an operation, its effect and its docker command before it runs, or all its consequences. */
export function QuestionCard({ body, openQuestion }: Props): ReactNode {
  const state = useDashboardState()
  const { hasDetails, scrollOffset } = openQuestion
  const question = markNewRisks(revealQuestion(openQuestion))
  const { switches = [] } = question
  const width = cardTextWidth(body)
  const count = useCountRows(width)
  const planning = [...explainPlanning(openQuestion, isPlanAwaited(state)), ...explainInventory(state, openQuestion)]
  const remarks = questionRemarks(openQuestion).flatMap(toPassages)
  const lowerRows = Math.min(1, switches.length) + count(...remarks) + countAnswerRows(openQuestion, width)
  const height = body.height - BORDER_ROWS - lowerRows
  return (
    <Card body={body} title={question.title}>
      {hasDetails ? (
        <Details question={question} planning={planning} height={height} scrollOffset={scrollOffset} />
      ) : (
        <Summary question={question} planning={planning} height={height} />
      )}
      {switches.length > 0 && <Switches switches={switches} />}
      <Passages passages={remarks} />
      <Answers openQuestion={openQuestion} />
    </Card>
  )
}

/** `height`: the most rows that the text can have. */
type TextProps = { readonly question: Question; readonly planning: readonly Passage[]; readonly height: number }

/** If there are too few rows, the risks keep theirs longest. */
function Summary({ question, planning, height }: TextProps): ReactNode {
  const width = useWidth()
  const count = useCountRows(width)
  const { cut } = useGlyphs()
  const state = useDashboardState()
  const { effects, risks: all } = summariseQuestion(question)
  const risks = all.filter(risk => !isNote(risk) || risk.isNew)
  const effect = fitEffects(effects, count, cut)
  const riskRows = Math.max(2, Math.min(countRiskRows(risks, count), height - count(...effect, ...planning) - 2))
  const warnings = fitRisks(risks, riskRows, count)
  const [first = '', ...others] = question.commands
  const freeRows = height - count(...warnings, ...effect, ...planning) - 1
  const commandRows = count({ command: first })
  // One row replaces a command that can't fit.
  const fitsCommand = commandRows + count(...fitSettings(question.consequences, 0)) <= freeRows
  const settingRows = freeRows - (fitsCommand ? commandRows : 1)
  const notes = fitNotes(state, all, settingRows - count(...fitSettings(question.consequences, 0)), count)
  const settings = fitSettings(question.consequences, settingRows - count(...notes))
  const text = [...warnings, ...settings, ...effect, ...notes, ...planning]
  const maxCommandRows = others.length === 0 ? height : Math.max(MAX_COMMAND_ROWS, commandRows + 1)
  const commands = listCommands(question.commands, Math.min(maxCommandRows, height - count(...text) - 1), width)
  return (
    <Box flexDirection="column" maxHeight={Math.max(0, height)} overflowY="hidden">
      <Passages passages={[...text, ...commands, BLANK_LINE]} />
    </Box>
  )
}

const MAX_COMMAND_ROWS = 3

/** Only the consequences are cut if there are too few rows. They scroll then. */
function Details({
  question,
  planning,
  height,
  scrollOffset,
}: TextProps & { readonly scrollOffset: number }): ReactNode {
  const width = useWidth()
  const count = useCountRows(width)
  const commands = listCommands(question.commands, height - BLANK_ROWS - 1, width)
  const room = Math.max(1, height - BLANK_ROWS - count(...commands))
  const consequences = [...question.consequences.flatMap(toPassages), ...planning]
  const total = count(...consequences)
  const visible = total <= room ? total : Math.max(1, room - 1)
  const first = Math.min(scrollOffset, total - visible)
  const position = `  lines ${first + 1}-${first + visible} of ${total}: arrows, PgUp and PgDn scroll`
  return (
    <Box flexDirection="column" marginY={1} rowGap={1}>
      <Box flexDirection="column">
        <ScrolledPassages passages={consequences} firstRow={first} height={visible} />
        {total > room && room > 1 && <Line look={STRONG}>{position}</Line>}
      </Box>
      <Box flexDirection="column">
        <Passages passages={commands} />
      </Box>
    </Box>
  )
}

const BLANK_ROWS = 3

/** `[x] --prune Ctrl+P`. */
function Switches({ switches }: { readonly switches: NonNullable<Question['switches']> }): ReactNode {
  const spans = switches.flatMap(({ name, key, isOn }) => [
    span(`  [${isOn ? 'x' : ' '}] ${name} `, isOn ? STRONG : PLAIN),
    span(formatKey(key), KEY),
  ])
  return <Line>{spans}</Line>
}

/** The commands of many targets are alike, so the first ones are enough. */
function listCommands(commands: readonly string[], room: number, width: number): readonly Passage[] {
  const shown = fitCommands(commands, width, room)
  const left = commands.length - shown.length
  const others = left === 1 ? 'the command' : `all ${commands.length} commands`
  const more =
    shown.length === 0 ? `make the window taller to see ${others}` : `and ${formatCount(left, 'more command')}`
  return [...shown.map(command => ({ command })), ...(left === 0 ? [] : [{ text: more, look: QUIET, sign: INDENT }])]
}

const INDENT = '  '

/** Says that there is no plan yet, or none at all. Without this note, a missing plan would look like a harmless one. */
function explainPlanning(openQuestion: OpenQuestion, isAwaited: boolean): readonly Passage[] {
  if (isLookupAwaited(openQuestion)) return [{ text: 'Asking the registry…', look: QUIET, sign: INDENT }]
  const { planRequest } = openQuestion
  if (planRequest === null || planRequest.result?.kind === 'plan') return []
  if (planRequest.result?.kind === 'failed')
    return toPassages({ weight: 'warning', text: NO_PLAN_PREFIX + planRequest.result.text })
  return [{ text: isAwaited ? PLANNING : PLANNING_TAKES_LONG, look: QUIET, sign: INDENT }]
}

/** The summary stays short unless the nodes can settle one of its risks. */
function explainInventory(state: State, { question, hasDetails, mayLogIn }: OpenQuestion): readonly Passage[] {
  const isShown = hasDetails || mayLogIn || question.risks.some(canNodesSettle)
  const text = isShown ? explainUnreadNodes(state) : ''
  return text === '' ? [] : [{ text, look: QUIET, sign: INDENT }]
}

const PLANNING = 'Still calculating the effects…'
const PLANNING_TAKES_LONG = 'Calculating the effects is slow. You can answer without them.'

function toPassages(consequence: Consequence): readonly Passage[] {
  const { text, fullText = text, label, remedy } = consequence
  const passage = drawRisk(consequence, fullText)
  if (label !== undefined) return [{ ...passage, sign: label, ...(!isRed(consequence) && { signLook: STRONG }) }]
  return remedy === undefined ? [passage] : [passage, { text: remedy.text, sign: INDENT }, { command: remedy.command }]
}
