import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Answers, countAnswerRows } from '../../../../source/dashboard/features/operations/question-answers.tsx'
import { QuestionCard } from '../../../../source/dashboard/features/operations/question-card.tsx'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { renderCard, renderLines } from '../../../helpers/rendering/render-component.tsx'

const drain = () => appWith(wellReading).press('2', 'end', 'd').consider().pass(0)
const remove = () => appWith(wellReading).type(':remove').press('enter').consider().pass(0)

const cardOf = ({ state }: App, height = 16) =>
  renderCard(<QuestionCard body={{ width: 70, height }} openQuestion={state.swarm.operations.question} />, height, {
    state,
  })

test('a question shows the effect, the command and the answers', () => {
  assert.deepEqual(cardOf(drain()), [
    'Drain w2?',
    '  No tasks are affected',
    '',
    '$ docker node update --availability drain w2',
    '',
    '  y drain  Enter/Esc cancel  g graceful  ? details',
  ])
})

test('the details have all consequences', () => {
  assert.deepEqual(cardOf(drain().press('?')), [
    'Drain w2?',
    '  No tasks are affected',
    '  Containers started outside the swarm keep running on w2',
    '',
    '$ docker node update --availability drain w2',
    '',
    '  y drain  Enter/Esc cancel  g graceful  ? summary',
  ])
})

test('the answers stay visible in a low card', () => {
  for (let height = 4; height < 9; height += 1) {
    assert.deepEqual(cardOf(remove(), height).slice(-2), [
      '  Type "api" to confirm: ▏',
      '  Enter remove service  Esc cancel  ? details',
    ])
  }
})

const withQuestion = (open, change) => ({ ...open, question: { ...open.question, ...change } })
const LONG_NAME = 'shop_payment-gateway-worker'

const ANSWERS = [
  ['a typed name', open => open, ['  Type "api" to confirm: ap▏', '  Enter remove service  Esc cancel  ? details']],
  [
    'a long name',
    open => withQuestion(open, { confirmation: { kind: 'type', name: LONG_NAME } }),
    [`  Type "${LONG_NAME}" to confirm:`, '  ap▏', '  Enter remove service  Esc cancel  ? details'],
  ],
  ['an obstacle', open => withQuestion(open, { obstacle: 'Not now' }), ['  Not now', '  Esc close  ? details']],
  ['an early yes', open => ({ ...open, isConfirmed: true }), ['  Yes, once the effects are known  Esc cancel']],
] as const

for (const [what, change, lines] of ANSWERS) {
  test(`the answers with ${what} have the rows that the card reserves`, () => {
    const { state } = remove().type('ap')
    const open = change(state.swarm.operations.question)
    assert.deepEqual(renderLines(<Answers openQuestion={open} />, { state }), lines)
    assert.equal(countAnswerRows(open, 70), lines.length)
  })
}
