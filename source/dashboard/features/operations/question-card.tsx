import { Box } from 'ink'
import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import { type Consequence, isNote } from '../../../operations/consequences/consequence.ts'
import type { Question } from '../../../operations/questions/question.ts'
import { summariseQuestion } from '../../../operations/questions/summary.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { span } from '../../../text/row.ts'
import { KEY, PLAIN, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { CARD_INDENT, cardTextWidth } from '../../components/card-size.ts'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Passages, ScrolledPassages, useCountRows } from '../../components/passages.tsx'
import { formatKey } from '../../state/key-groups.ts'
import type { OpenQuestion } from '../../state/operations.ts'
import { revealQuestion } from './answer-question.ts'
import { Answers, countAnswerRows } from './question-answers.tsx'
import { drawConsequence, explainUnknowns, listDetails } from './question-details.ts'
import { markNewRisks, questionRemarks } from './question-remarks.ts'
import { countRiskRows, fitEffects, fitNotes, fitRisks, fitSettings } from './question-summary.ts'
import { fitCommands } from './scroll-question.ts'

type Props = { readonly body: Area; readonly openQuestion: OpenQuestion }

/** Shows the risks of an operation, its effect and its docker command before it runs, or all its consequences. */
export function QuestionCard({ body, openQuestion }: Props): ReactNode {
  const { measure } = useTypesetter()
  const shown = revealQuestion(openQuestion)
  const { title, switches = [] } = shown.question
  const width = cardTextWidth(body)
  const count = useCountRows(width)
  const remarks = questionRemarks(openQuestion).flatMap(drawConsequence)
  const lowerRows = Math.min(1, switches.length) + count(...remarks) + countAnswerRows(openQuestion, width)
  const height = body.height - BORDER_ROWS - lowerRows
  const { effects } = summariseQuestion(shown.question)
  const fitsBorder = ({ text }: Consequence): boolean => measure(` ${title}  ${text} `) < width
  const duration = shown.hasDetails ? undefined : effects.find(effect => effect.isDuration && fitsBorder(effect))
  return (
    <Card body={body} title={title} note={duration === undefined ? [] : [span(duration.text)]}>
      {shown.hasDetails ? (
        <Details openQuestion={shown} height={height} />
      ) : (
        <Summary openQuestion={shown} effects={effects.filter(effect => effect !== duration)} height={height} />
      )}
      {switches.length > 0 && <Switches switches={switches} />}
      <Passages passages={remarks} />
      <Answers openQuestion={openQuestion} />
    </Card>
  )
}

/** `height`: the most rows that the text can have. */
type TextProps = { readonly openQuestion: OpenQuestion; readonly height: number }

/** If there are too few rows, the risks keep theirs longest. Further effects, and then a blank row, get the rest. */
function Summary({
  openQuestion,
  effects,
  height,
}: TextProps & { readonly effects: readonly Consequence[] }): ReactNode {
  const width = useWidth()
  const count = useCountRows(width)
  const state = useDashboardState()
  const question = markNewRisks(openQuestion)
  const planning = explainUnknowns(state, openQuestion)
  const { risks: all } = summariseQuestion(question)
  const risks = all.filter(risk => !isNote(risk) || risk.isNew)
  const effectRows = count(...fitEffects(effects, MIN_EFFECT_ROWS, count))
  const riskRows = Math.max(2, Math.min(countRiskRows(risks, count), height - effectRows - count(...planning) - 2))
  const warnings = fitRisks(risks, riskRows, count)
  const [first = '', ...others] = question.commands
  const freeRows = height - count(...warnings, ...planning) - effectRows - 1
  const commandRows = count({ command: first })
  // One row replaces a command that can't fit.
  const fitsCommand = commandRows + count(...fitSettings(question.consequences, 0)) <= freeRows
  const settingRows = freeRows - (fitsCommand ? commandRows : 1)
  const notes = fitNotes(state, all, settingRows - count(...fitSettings(question.consequences, 0)), count)
  const settings = fitSettings(question.consequences, settingRows - count(...notes))
  const effect = fitEffects(effects, effectRows + Math.max(0, settingRows - count(...notes, ...settings)), count)
  const text = [...warnings, ...settings, ...effect, ...notes, ...planning]
  const maxCommandRows = others.length === 0 ? height : Math.max(MAX_COMMAND_ROWS, commandRows + 1)
  const commands = listCommands(question.commands, Math.min(maxCommandRows, height - count(...text) - 1), width)
  const hasGap = text.length > 0 && commands.length > 0 && count(...text, ...commands) + BLANK_ROWS <= height
  return (
    <Box flexDirection="column" maxHeight={Math.max(0, height)} overflowY="hidden">
      <Passages passages={[...text, ...(hasGap ? [BLANK_LINE] : []), ...commands, BLANK_LINE]} />
    </Box>
  )
}

const MIN_EFFECT_ROWS = 2
const MAX_COMMAND_ROWS = 3

/** Only the consequences are cut if there are too few rows. They scroll then. */
function Details({ openQuestion, height }: TextProps): ReactNode {
  const width = useWidth()
  const count = useCountRows(width)
  const commands = listCommands(openQuestion.question.commands, height - BLANK_ROWS - 1, width)
  const room = Math.max(1, height - BLANK_ROWS - count(...commands))
  const consequences = listDetails(useDashboardState(), openQuestion, width)
  const total = count(...consequences)
  const visible = total <= room ? total : Math.max(1, room - 1)
  const first = Math.min(openQuestion.scrollOffset, total - visible)
  const position = `  lines ${first + 1}-${first + visible} of ${total}: arrows, PgUp and PgDn scroll`
  return (
    <Box flexDirection="column" marginBottom={1} rowGap={1}>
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

/** Before and after the commands. */
const BLANK_ROWS = 2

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
  return [
    ...shown.map(command => ({ command })),
    ...(left === 0 ? [] : [{ text: more, look: QUIET, sign: CARD_INDENT }]),
  ]
}
