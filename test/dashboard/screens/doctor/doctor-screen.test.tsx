import assert from 'node:assert/strict'
import { test } from 'node:test'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const troubled = () => appWith(troubledReading, {}, { screen: 'doctor' })

test('the borders have the tabs, the position and the number of nodes that were read', () => {
  const lines = renderScreen(troubled().state, 13)
  assert.equal(lines[0], '┏━ [Doctor 11] What if Network ━ 1-4 of 11 ━┓')
  assert.equal(lines[6], '┗━ disk and clock read on 0 of 4 nodes ━┛')
  assert.equal(lines[8], '│ ✗ web: 0 of 2 running; web.2 is not restarted: No such image: web:1 │')
})

test('the explanation follows the selection and starts in the same row', () => {
  const lines = renderScreen(troubled().press('down').state, 13)
  assert.equal(lines[3], '┃ › ▲ m3 is down and still counts as a manager ┃')
  assert.equal(lines[8], '│ ▲ m3 is down and still counts as a manager │')
})

test('the explanation takes the rows that a short list leaves', () => {
  assert.equal(renderScreen(stateOn({ kind: 'checks' }), 21)[7], '│ m1 runs tasks without a reservation or limit │')
})
