import { Box } from 'ink'
import type { ReactNode } from 'react'
import { formatVerb } from '../../../operations/questions/summary.ts'
import { span } from '../../../text/row.ts'
import { KEY, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { CARD_INDENT } from '../../components/card-size.ts'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { CardKeys, type KeyHint, keyHintsRow } from '../../components/key-hints.tsx'
import { Line } from '../../components/line.tsx'
import { REVEAL_KEY } from '../../state/form.ts'
import { formatKey } from '../../state/key-groups.ts'
import type { OpenQuestion } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { EditLine } from '../navigation/line-edit.ts'
import { canConfirmWithEnter, hasMaskedValues, hasStrayText, isReadyForAnswer, typedLineOf } from './answer-question.ts'
import { findOtherDrain } from './ask-question.ts'
import { findUnfocusedTarget } from './other-target.ts'
import { fitsNameInRow } from './scroll-question.ts'

type Props = { readonly openQuestion: OpenQuestion }

/** The last rows of a question: the name to type, if there is one, and one row of keys. */
export function Answers({ openQuestion }: Props): ReactNode {
  const state = useDashboardState()
  const width = useWidth()
  const { question, isConfirmed, hasDetails } = openQuestion
  const { confirmation, obstacle } = question
  const details: KeyHint = ['?', hasDetails ? 'summary' : 'details']
  const reveal: KeyHint = [formatKey(REVEAL_KEY), openQuestion.isRevealed ? 'mask' : 'reveal']
  if (isConfirmed) {
    const awaited = state.swarm.polling.link.kind === 'live' ? 'the effects are known' : 'the swarm responds'
    return <Line>{[span(`${CARD_INDENT}Yes, once ${awaited}  `, STRONG), ...keyHintsRow([CANCEL])]}</Line>
  }
  if (obstacle !== undefined) {
    return (
      <>
        <Line>{CARD_INDENT + obstacle}</Line>
        <CardKeys hints={[['Esc', 'close'], details]} />
      </>
    )
  }
  const answers = [...listAnswerKeys(openQuestion), ...(hasMaskedValues(openQuestion) ? [reveal] : []), details]
  const hints = addOtherTargetKeys(state, answers, width - INDENT)
  return (
    <>
      {confirmation.kind === 'type' && <TypedName name={confirmation.name} typed={typedLineOf(openQuestion)} />}
      {isReadyForAnswer(state) ? <CardKeys hints={hints} /> : <Line look={QUIET}>{`${CARD_INDENT}read first`}</Line>}
    </>
  )
}

/** The height of `<Answers>`. */
export function countAnswerRows(
  { question: { confirmation, obstacle }, isConfirmed }: OpenQuestion,
  width: number,
): number {
  if (isConfirmed) return 1
  if (obstacle !== undefined) return 2
  if (confirmation.kind !== 'type') return 1
  return fitsNameInRow(confirmation.name, width - INDENT) ? 2 : 3
}

const INDENT = CARD_INDENT.length

/** Enter stands beside the answer that it gives. */
function listAnswerKeys(openQuestion: OpenQuestion): readonly KeyHint[] {
  const { request, question, selectedAnswer } = openQuestion
  const verb = formatVerb(question.action)
  if (question.confirmation.kind === 'type') return [['Enter', verb], CANCEL]
  if (hasStrayText(openQuestion)) return [['y twice', verb], CANCEL]
  const other = findOtherDrain(request)
  return [
    ['y', verb, selectedAnswer === 'yes' && canConfirmWithEnter(openQuestion)],
    ['Esc', openQuestion.form === undefined ? 'cancel' : 'back', selectedAnswer === 'no'],
    ...(other === null ? [] : [['g', other.kind === 'graceful-drain' ? 'graceful' : 'plain'] as const]),
  ]
}

/** Adds `↑↓ other node` where these keys work, if the row has room for it. */
function addOtherTargetKeys(state: State, hints: readonly KeyHint[], width: number): readonly KeyHint[] {
  const target = findUnfocusedTarget(state)
  if (target === null) return hints
  const all: readonly KeyHint[] = [...hints, ['↑↓', `other ${target.kind}`]]
  return typesetterOf(state).measure(keyHintsRow(all)) <= width ? all : hints
}

const CANCEL: KeyHint = ['Esc', 'cancel']

/** The required name and the typed one, in one row if both fit. A long typed name loses its start. */
function TypedName({ name, typed: { text, caret } }: { readonly name: string; readonly typed: EditLine }): ReactNode {
  const { measure, keepEnd, glyphs } = useTypesetter()
  const width = useWidth() - INDENT
  const request = [span('Type "'), span(name, STRONG), span('" to confirm: ')]
  const isOneRow = fitsNameInRow(name, width)
  const room = isOneRow ? width - measure(request) : width
  const before = keepEnd(text.slice(0, caret), room - 1)
  return (
    <Box flexDirection={isOneRow ? 'row' : 'column'} paddingLeft={INDENT}>
      <Line width={width}>{request}</Line>
      <Line look={KEY} width={room}>
        {before + glyphs.caret + text.slice(caret)}
      </Line>
    </Box>
  )
}
