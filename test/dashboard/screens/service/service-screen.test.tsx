import assert from 'node:assert/strict'
import { test } from 'node:test'
import { serviceIdOf } from '../../../helpers/api-builders.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/render-screen.tsx'

const service = (name: string, fields: StateFields = {}) =>
  stateOn({ kind: 'service', ref: { kind: 'service', id: serviceIdOf(name) } }, fields)

test('the summary has the status, the update and the settings', () => {
  assert.deepEqual(renderScreen(service('api'), 16).slice(0, 5), [
    '┌─ Service api ─┐',
    '│ replicated 3/3 · api:1 │',
    '│ Never updated │',
    '│ restart any · update stop-first │',
    '└─┘',
  ])
})

test('the slots have their own panel from 19 rows on, and are a tab otherwise', () => {
  assert.deepEqual(upperBorders(renderScreen(service('api'), 19)).slice(1), [
    '┌─ Slots of api ─ last 1 h ─┐',
    '┏━ [Tasks 3] Progress Details Last change ━┓',
  ])
  assert.deepEqual(upperBorders(renderScreen(service('api'), 18)).slice(1), [
    '┏━ Slots 3 [Tasks 3] Progress Details Last change ━┓',
  ])
})

test('the slots have a pointer only with the focus', () => {
  assert.equal(renderScreen(service('api'), 19)[6], '│ 1 m1 ━ 1 ━ Running 60 min │')
  assert.equal(renderScreen(service('api', { view: { focus: 'slots' } }), 19)[6], '┃ › 1 m1 ━ 1 ━ Running 60 min ┃')
})

test('a service that is not in the swarm is reported as not found', () => {
  assert.equal(renderScreen(service('mailer'), 3)[0], '┌─ This service was not found ─┐')
})
