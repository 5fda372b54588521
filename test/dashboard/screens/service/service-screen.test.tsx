import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { apiManager, apiService, apiTask, serviceIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/rendering/render-screen.tsx'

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
    '┌─ Slots of api ─ replica history, last 1 h ─┐',
    '┏━ [Tasks 3] Progress Details Last change ━┓',
  ])
  assert.deepEqual(upperBorders(renderScreen(service('api'), 18)).slice(1), [
    '┏━ Slots 3 [Tasks 3] Progress Details Last change ━┓',
  ])
})

test('the slots have a pointer only with the focus', () => {
  assert.equal(renderScreen(service('api'), 19)[6], '│ 1 ━ 1 ━ m1 Running 60 min │')
  assert.equal(renderScreen(service('api', { view: { focus: 'slots' } }), 19)[6], '┃ › 1 ━ 1 ━ m1 Running 60 min ┃')
})

test('a service that is not in the swarm is reported as not found', () => {
  assert.equal(renderScreen(service('mailer'), 3)[0], '┌─ This service was not found ─┐')
})

const nodes = [apiManager('m1', { isLeader: true })]

test('a service that crashes after its update does not read as completed', () => {
  const update = { State: 'completed', StartedAt: timeAgo(5 * MINUTE_MS), CompletedAt: timeAgo(4 * MINUTE_MS) }
  const tasks = [
    apiTask({ service: 'web', slot: 1, node: 'm1', state: 'ready', desired: 'ready', createdAgoMs: 0 }),
    apiTask({ service: 'web', slot: 1, node: 'm1', state: 'failed', createdAgoMs: MINUTE_MS }),
  ]
  const reading = { nodes, services: [apiService({ name: 'web', update })], tasks }
  assert.match(renderScreen(service('web', { reading }), 16)[2], /^│ failing after the update 4 min ago/)
})

test('a service that has run once does not read as down', () => {
  const once = apiService({ name: 'once' })
  const Spec = { ...once.Spec, TaskTemplate: { ...once.Spec?.TaskTemplate, RestartPolicy: { Condition: 'none' } } }
  const tasks = [apiTask({ service: 'once', slot: 1, node: 'm1', state: 'complete' })]
  const reading = { nodes, services: [{ ...once, Spec }], tasks }
  const text = renderScreen(service('once', { reading, view: { focus: 'progress' } }), 16).join('\n')
  assert.match(text, /replicated, completed 60 min ago/)
  assert.doesNotMatch(text, /0\/1|0 of 1|Below target/)
})
