import assert from 'node:assert/strict'
import { test } from 'node:test'
import { questionRemarks } from '../../../../source/dashboard/features/operations/question-remarks.ts'
import { fitRisks } from '../../../../source/dashboard/features/operations/question-summary.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { summariseQuestion } from '../../../../source/operations/questions/summary.ts'
import { textOfRow } from '../../../../source/text/row.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

test('a new yellow risk stands below the red ones', async t => {
  const dashboard = await startDashboard(t, 'real-stacks')
  await dashboard.enter(':drain prod-app-fsn1-01')
  await dashboard.pass(1000)
  const { operations } = dashboard.state().swarm
  const risk = summariseQuestion(operations.question.question).risks.find(({ text }) =>
    text.startsWith('shop_elasticsearch'),
  )
  const newRisks = { isHighlighted: true, risks: [risk], texts: [] }
  const question = { ...operations.question, newRisks }
  const frame = frameOf(withSwarm(dashboard.state(), { operations: { ...operations, question } }))
  assert.deepEqual(frame.match(/[✗▲] \w+/g).slice(0, 2), ['✗ invoiceninja_app', '▲ NEW'])
})

test('the details name a new risk below the list if red lines may hide its mark', () => {
  const risk = { kind: 'outage', subjects: [{ id: 'api', name: 'api' }], weight: 'warning', text: 'api is down' }
  const countRemarks = redCount => {
    const consequences = [...Array(redCount).fill({ weight: 'danger', text: 'data is lost' }), risk]
    const newRisks = { isHighlighted: true, risks: [risk], texts: [] }
    const question = { consequences, confirmation: { kind: 'key' } }
    return questionRemarks({ question, newRisks, hasDetails: true, scrollOffset: 0, rejectedKey: null }).length
  }
  assert.deepEqual([2, 3].map(countRemarks), [0, 1])
})

test('red risks that fill the card leave a row for a new one', () => {
  const red = ['a', 'b', 'c', 'd'].map(text => ({ weight: 'danger', text }))
  const fitted = fitRisks([...red, { weight: 'warning', text: 'e', isNew: true }], 4, (...rows) => rows.length)
  assert.deepEqual(
    fitted.map(({ text }) => textOfRow(text)),
    ['a', 'b', 'NEW e', '2 more dangers: press ?'],
  )
})
