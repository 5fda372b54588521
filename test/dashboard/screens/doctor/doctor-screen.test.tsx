import assert from 'node:assert/strict'
import { test } from 'node:test'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const troubled = () => appWith(troubledReading, {}, { screen: 'doctor' })

test('the border has the number of nodes that were read, and the position above the explanation', () => {
  const lines = renderScreen(troubled().state, 12)
  assert.equal(lines[0], '┏━ Doctor 11 ━ disk and clock read on 0 of 4 nodes 1-5 of 11 ━┓')
  assert.deepEqual(lines.slice(-5), [
    '┃ ─ ┃',
    '┃ web: 0 of 2 running; web.2 is not restarted: Rejected, No such image: web:1 ┃',
    '┃ The service is down. w2 could not pull the image. Usually the name or tag is wrong, or w2 ┃',
    "┃ can't reach the registry or has no login. ┃",
    '┗━┛',
  ])
})

test('the explanation follows the selection and starts in the same row', () => {
  const lines = renderScreen(troubled().press('down').state, 12)
  assert.equal(lines[3], '┃ › ▲ m3 is down and still counts as a manager ┃')
  assert.deepEqual(lines.slice(7, 9), ['┃ ─ ┃', '┃ m3 is down and still counts as a manager ┃'])
})

test('the explanation takes the rows that a short list leaves', () => {
  assert.deepEqual(renderScreen(stateOn({ kind: 'doctor' }), 10).slice(2, 5), [
    '┃ › · m1 runs tasks without a reservation or limit ┃',
    '┃ ─ ┃',
    '┃ m1 runs tasks without a reservation or limit ┃',
  ])
})
