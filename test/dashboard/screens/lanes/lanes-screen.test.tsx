import assert from 'node:assert/strict'
import { test } from 'node:test'
import { serviceIdOf } from '../../../helpers/api-builders.ts'
import { appWith } from '../../../helpers/app.ts'
import { wellReading } from '../../../helpers/cluster-builders.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/render-screen.tsx'

process.env.TZ = 'UTC'

const lanes = (name: string, fields: StateFields = {}) =>
  stateOn({ kind: 'lanes', ref: { kind: 'service', id: serviceIdOf(name) } }, fields)

test('the selected task has a panel from 11 rows on, which takes its rows from the lanes', () => {
  assert.deepEqual(upperBorders(renderScreen(lanes('api'), 10)), ['┏━ History of api 3 ━ last 15 min ━┓'])
  assert.deepEqual(upperBorders(renderScreen(lanes('api'), 11)), [
    '┏━ History of api 3 ━ 1-1 of 3, last 15 min ━┓',
    '┌─ api.1 ─┐',
  ])
})

test('the time axis stays at the bottom of the lanes', () => {
  assert.deepEqual(renderScreen(lanes('api'), 10).slice(-3), [
    '┃ ─┴─▲─┴─┴ ┃',
    '┃ 11:50:00 10 min 11:55:00 5 min now ┃',
    '┗━┛',
  ])
})

test('the pointer and the panel of the task follow the selected lane', () => {
  const app = appWith(wellReading)
  app.state = lanes('api')
  const lines = renderScreen(app.press('down').state, 14)
  assert.match(lines[1], /^┃ 1 m1█+ ┃$/)
  assert.match(lines[2], /^┃ › 2 w1█+ ┃$/)
  assert.equal(lines[8], '┌─ api.2 ─┐')
  assert.match(lines[9], /^│ Running 60 min on w1 · api:1 /)
})

test('a service that is not in the swarm is reported as not found', () => {
  assert.equal(renderScreen(lanes('mailer'), 3)[0], '┌─ This service was not found ─┐')
})
