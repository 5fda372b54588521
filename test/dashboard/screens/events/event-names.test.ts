import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { listEventRows } from '../../../../source/dashboard/screens/events/event-rows.ts'
import { listProblems } from '../../../../source/dashboard/screens/problems/problem-list.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, timeAgo } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'

const m1 = apiManager('m1', { isLeader: true })
const infoAfter = (seconds: number) => apiInfo({ SystemTime: timeAgo(-seconds * SECOND_MS) })

test('a node that joins has its name in the events as soon as it reports it, and its first tasks are no trouble', () => {
  const services = [apiService({ name: 'agent', mode: { Global: {} } })]
  const running = apiTask({ service: 'agent', node: 'm1' })
  const app = appWith({ nodes: [m1], services, tasks: [running] })
  const w1 = { ...apiNode({ name: 'w1' }), CreatedAt: timeAgo(0), UpdatedAt: timeAgo(0) }
  const error = '1 node not available for new tasks'
  const waiting = apiTask({ service: 'agent', node: 'w1', state: 'pending', error, createdAgoMs: 0 })
  const joining = { ...w1, Description: {}, Status: { State: 'unknown' } }
  app.readNext({ nodes: [m1, joining], services, tasks: [running, waiting] })
  assert.deepEqual([app.journal(), listProblems(app.state)], [['node-w1 joined'], []])
  app.readNext({ nodes: [m1, w1], services, tasks: [running, waiting] })
  assert.deepEqual([app.journal(), listProblems(app.state)], [['w1 joined'], []])
})

test('a failure appears once, also after every status of the first reading has changed', () => {
  const services = [apiService({ name: 'api' })]
  const app = appWith({ nodes: [m1, apiNode({ name: 'w1' })], services, tasks: [] })
  const later = { createdAgoMs: -SECOND_MS, stateAgoMs: -2 * SECOND_MS }
  const tasks = [apiTask({ service: 'api', slot: 1, node: 'w1', state: 'failed', error: 'boom', ...later })]
  app.pass(2 * SECOND_MS).readNext({ info: infoAfter(3), nodes: [m1, apiNode({ name: 'w1' })], services, tasks })
  app
    .pass(9 * SECOND_MS)
    .readNext({ info: infoAfter(13), nodes: [apiManager('m2', { isLeader: true })], services, tasks })
  assert.equal(app.journal().filter(text => text.includes('boom')).length, 1)
  assert.deepEqual(
    listEventRows(app.state).filter(({ kind }) => kind === 'earlier'),
    [],
  )
})
