import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { apiTask, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/rendering/render-screen.tsx'

process.env.TZ = 'UTC'

const lanes = (name: string, fields: StateFields = {}) =>
  stateOn({ kind: 'lanes', ref: { kind: 'service', id: serviceIdOf(name) } }, fields)

test('the panel of the selected task takes its rows from the lanes, but never the last lane', () => {
  const borders = (position: string) => [`┏━ History of api ━ last 1 h ${position}━┓`, '┌─ Task api.1 ─┐']
  assert.deepEqual(upperBorders(renderScreen(lanes('api'), 15)), borders(''))
  assert.deepEqual(upperBorders(renderScreen(lanes('api'), 14)), borders('1-2 of 3 '))
  assert.deepEqual(upperBorders(renderScreen(lanes('api'), 10)), borders('1-1 of 3 '))
})

test('the lanes have blank rows between them if there is room', () => {
  assert.match(renderScreen(lanes('api'), 17)[3], /^┃ 2 ━/)
  assert.equal(renderScreen(lanes('api'), 18)[3], '┃ ┃')
})

test('the legend and the time axis are at the bottom of the lanes', () => {
  const [legend, axis] = renderScreen(lanes('api'), 15).slice(7)
  assert.equal(legend, '┃ ● new ◆ moved ✗ failed · waiting ┄ starting ░ node down ~ unknown ━ current ─ old ┃')
  assert.equal(axis, '┗━┴11:15 ━┴11:30 ━┴11:45 ━ now ━┛')
})

test('the pointers and the panel of the task follow the selected lane', () => {
  const app = appWith(wellReading)
  app.state = lanes('api')
  const lines = renderScreen(app.press('down').state, 15)
  assert.deepEqual(lines.slice(1, 5), [
    '┃ 1 ━ 1 ━ m1 Running 60 min ┃',
    '┃ ┃',
    '┃ › 2 ━ 1 ━ w1 Running 60 min ┃',
    '┃ ↑ ┃',
  ])
  assert.equal(lines[9], '┌─ Task api.2 ─┐')
  assert.match(lines[10], /^│ Running 60 min on w1 · api:1 /)
})

test('the cursor moves to earlier tasks with their details, and the span moves to them', () => {
  const slot = { service: 'api', slot: 1 }
  const crash = { state: 'failed', error: 'task: non-zero exit (137)', exitCode: 137 }
  const tasks = [
    apiTask({ ...slot, node: 'w1', createdAgoMs: MINUTE_MS }),
    apiTask({ ...slot, node: 'w1', state: 'shutdown', createdAgoMs: 40 * MINUTE_MS, stateAgoMs: MINUTE_MS }),
    apiTask({ ...slot, node: 'w2', ...crash, createdAgoMs: 2 * HOUR_MS, stateAgoMs: 40 * MINUTE_MS }),
  ]
  const app = appWith({ ...wellReading, tasks }).press('t', 'home')
  const before = frameOf(app.state)
  assert.match(readPanel(before, 'History').heading, / last 2 min$/)
  assert.doesNotMatch(readRows(before, 'History')[0], /✗/)
  const frame = frameOf(app.press('left', 'left').state)
  assert.match(readRows(frame, 'History')[0], /━ 1 ━+✗[·~]*◆━+ w1 Running/)
  assert.match(readPanel(frame, 'History').heading, / 1 min, 39 min ago$/)
  assert.equal(readRows(frame, 'History')[1], '↑ w2 w1')
  const details = readRows(frame, 'Task api.1')
  assert.match(details[0], /^Failed 40 min ago on w2 /)
  assert.match(details[2], /non-zero exit \(137\)/)
  assert.match(details.at(-1) ?? '', /^↑ 10:00:00 Failed 40 min ago on w2 · api:1 /)
})

test('a service that is not in the swarm is reported as not found', () => {
  assert.equal(renderScreen(lanes('mailer'), 3)[0], '┌─ This service was not found ─┐')
})
