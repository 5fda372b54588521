import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { onNode } from '../../helpers/builders/operation.ts'
import { followAsText } from '../../helpers/operations/follow-as-text.ts'

const leader = apiManager('m1', { isLeader: true })
const w2 = apiNode({ name: 'w2' })

const services = [
  apiService({ name: 'api', replicas: 3 }),
  apiService({ name: 'agent', mode: { Global: {} } }),
  apiService({ name: 'backup', mode: { ReplicatedJob: { TotalCompletions: 1 } } }),
]

/** Follows the drain of w1. Before it, two of the three tasks of api were on w1. */
const follow = (after: Partial<ApiReading>, tasksBefore = apiTasks('api', ['w1', 'w1', 'w2'])) =>
  followAsText(
    onNode('drain', 'w1'),
    { nodes: [leader, apiNode({ name: 'w1', availability: 'drain' }), w2], services, ...after },
    { before: { nodes: [leader, apiNode({ name: 'w1' }), w2], services, tasks: tasksBefore } },
  )

/** The third task of api, which the drain does not move. */
const staying = apiTask({ service: 'api', slot: 3, node: 'w2' })
const oldTask = (slot: number, state: string): ApiTask =>
  apiTask({ service: 'api', slot, node: 'w1', state, desired: 'shutdown' })
const newTask = (slot: number, fields: Partial<Parameters<typeof apiTask>[0]>): ApiTask =>
  apiTask({ service: 'api', slot, createdAgoMs: 3 * SECOND_MS, ...fields })

const STEADY = { node: 'w2', createdAgoMs: 10 * SECOND_MS }

describe('a drain waits', () => {
  test('until the old tasks have stopped', () => {
    const ready = newTask(1, { state: 'ready', desired: 'ready', node: 'w2' })
    assert.deepEqual(follow({ tasks: [oldTask(1, 'running'), oldTask(2, 'running'), ready, staying] }), {
      kind: 'running',
      text: '0 of 2 tasks moved, api.1 is stopping and 1 more',
      done: 0,
      total: 2,
    })
  })

  test('for a task that has just been refused although a node fits, which is shown first', () => {
    const pending = newTask(2, {
      state: 'pending',
      error: 'no suitable node (2 nodes not available for new tasks)',
    })
    const tasks = [oldTask(1, 'shutdown'), newTask(1, { node: 'w2' }), oldTask(2, 'shutdown'), pending, staying]
    assert.deepEqual(follow({ tasks }), {
      kind: 'running',
      text: '1 of 2 tasks moved, api.2 pending 3 s: no suitable node (2 nodes not available for new tasks)',
      done: 1,
      total: 2,
    })
  })

  test('for an old task that is still stopping, although the new one already runs', () => {
    const tasks = [
      oldTask(1, 'shutdown'),
      newTask(1, { node: 'w2' }),
      oldTask(2, 'running'),
      newTask(2, { node: 'm1' }),
      staying,
    ]
    assert.equal(follow({ tasks }).text, '1 of 2 tasks moved, api.2 is stopping')
  })

  test('for a task that started on the node before the drain took effect', () => {
    const tasks = [
      oldTask(1, 'shutdown'),
      newTask(1, { node: 'w2' }),
      oldTask(2, 'shutdown'),
      newTask(2, { node: 'w2' }),
      staying,
      newTask(4, { node: 'w1', desired: 'shutdown' }),
    ]
    assert.equal(follow({ tasks }).text, '2 of 3 tasks moved, api.4 is stopping')
  })
})

test('a drain has converged when every slot has run for its monitor time', () => {
  const tasks = createdAgoMs => [
    oldTask(1, 'shutdown'),
    newTask(1, STEADY),
    { ...oldTask(2, 'failed'), ID: apiTasks('api', ['w1', 'w1'])[1].ID },
    newTask(2, { node: 'm1', createdAgoMs }),
    staying,
  ]
  assert.match(follow({ tasks: tasks(3 * SECOND_MS) }).text, /^2 of 2 tasks moved, monitoring for \d s$/)
  assert.deepEqual(follow({ tasks: tasks(10 * SECOND_MS) }), {
    kind: 'converged',
    text: '2 tasks moved, now on w2, m1',
  })
})

describe('a drain does not wait', () => {
  test('for new tasks of global services, or for the end of jobs', () => {
    const agent = apiTask({ service: 'agent', node: 'w1' })
    const backup = apiTask({ service: 'backup', node: 'w1', desired: 'complete' })
    const ended = apiTask({ service: 'agent', node: 'w1', state: 'shutdown' })
    const before = [staying, agent, backup]
    assert.equal(follow({ tasks: before }, before).text, '0 of 1 task stopped, agent.w1 is still there')
    assert.deepEqual(follow({ tasks: [staying, ended, backup] }, before), {
      kind: 'converged',
      text: '1 task stopped; 1 task of jobs still there',
    })
  })

  test('for a slot that did not run before', () => {
    const running = apiTasks('api', ['w2', 'w2'])
    const starting = apiTask({ service: 'api', slot: 3, state: 'starting', node: 'w1' })
    const failed = newTask(3, { state: 'failed', node: 'w2', desired: 'running' })
    assert.equal(
      follow({ tasks: [...running, oldTask(3, 'failed'), failed] }, [...running, starting]).kind,
      'converged',
    )
  })

  test('for a service that was removed or scaled down in the meantime', () => {
    assert.equal(follow({ services: [], tasks: [] }).kind, 'converged')
    assert.equal(follow({ services: [apiService({ name: 'api', replicas: 1 })], tasks: [staying] }).kind, 'converged')
  })

  test('for the tasks of a node that was switched off during the drain', () => {
    const off = apiNode({ name: 'w1', availability: 'drain', state: 'down' })
    const tasks = [oldTask(1, 'running'), newTask(1, STEADY), oldTask(2, 'running'), newTask(2, STEADY), staying]
    assert.equal(follow({ nodes: [leader, off, w2], tasks }).text, '2 tasks moved, now on w2 (2)')
  })

  test('if the node had no tasks', () => {
    assert.deepEqual(follow({ tasks: [] }, []), { kind: 'converged', text: 'no tasks to move' })
  })
})

describe('a drain of an empty node', () => {
  const NO_NODE = 'no suitable node (insufficient resources on 2 nodes)'
  const GIB = 2 ** 30
  const pending = (slot, fields = {}) =>
    newTask(slot, { state: 'pending', error: NO_NODE, reservations: { MemoryBytes: 999 * GIB }, ...fields })
  const stopped = [oldTask(1, 'shutdown'), oldTask(2, 'shutdown')]
  const crash = createdAgoMs => newTask(2, { node: 'w2', state: 'failed', exitCode: 1, error: 'exit', createdAgoMs })
  const restart = newTask(2, { node: 'w2', state: 'ready', desired: 'ready', createdAgoMs: SECOND_MS })
  const moved = newTask(1, STEADY)
  const ended = text => ({ kind: 'converged', text })

  test('ends if tasks have no node', () => {
    assert.deepEqual(follow({ tasks: [...stopped, pending(1), pending(2)] }), ended('w1 is empty; api stays down'))
    const tasks = [...stopped, moved, pending(2), staying]
    assert.deepEqual(follow({ tasks }), ended('w1 is empty; api runs with fewer tasks'))
  })

  test('waits while another task starts, or while a stopping task holds memory', () => {
    const starting = newTask(1, { node: 'w2', state: 'starting' })
    assert.equal(follow({ tasks: [...stopped, starting, pending(2), staying] }).kind, 'running')
    const stopping = apiTask({ service: 'agent', node: 'w2', desired: 'shutdown' })
    assert.equal(follow({ tasks: [...stopped, moved, pending(2), staying, stopping] }).kind, 'running')
  })

  const tasks = [...stopped, moved, staying, restart, crash(5 * SECOND_MS)]

  test('fails at the first crash of a slot that worked before', () => {
    assert.deepEqual(follow({ tasks }), { kind: 'failed', text: 'w1 is empty, but api.2 failed: exit' })
  })

  test('ends after the second failure of a slot that crashed before, not after the first', () => {
    const before = [...apiTasks('api', ['w1', 'w1', 'w2']), crash(60 * SECOND_MS)]
    assert.equal(follow({ tasks }, before).kind, 'running')
    assert.equal(follow({ tasks: [...tasks, crash(3700 * SECOND_MS)] }, before).kind, 'running', 'before the drain')
    assert.deepEqual(
      follow({ tasks: [...tasks, crash(10 * SECOND_MS)] }, before),
      ended('w1 is empty; api keeps failing'),
    )
  })
})

test('a drain has failed if Swarm does not restart a stopped task', () => {
  const { kind, text } = follow({
    tasks: [oldTask(1, 'shutdown'), newTask(1, { node: 'w2' }), oldTask(2, 'shutdown'), staying],
  })
  assert.equal(kind, 'failed')
  assert.match(text, /^w1 is empty, but api\.2 shutdown, not restarted/)
})
