import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import type { DownReason } from '../../../../source/swarm/cluster/cluster.ts'
import { explainDownReason, findFailingReason } from '../../../../source/swarm/cluster/slots/down-reason.ts'
import { explainExitCode } from '../../../../source/swarm/cluster/slots/task-end.ts'
import { readTask } from '../../../../source/swarm/snapshot/task.ts'
import { apiManager, apiNode, apiService, apiTask, NOW, nodeIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'

type TaskOverrides = Partial<Parameters<typeof apiTask>[0]>

const task = (state: string, overrides: TaskOverrides = {}) =>
  apiTask({ service: 'api', slot: 1, node: 'w1', state, ...overrides })

/** A task that failed `agoMs` ago. */
const failed = (agoMs: number, exitCode: number, overrides: TaskOverrides = {}) =>
  task('failed', { createdAgoMs: agoMs, error: `task: non-zero exit (${exitCode})`, exitCode, ...overrides })

/** The explanation for the one slot of `api` with these tasks. */
function explain(...tasks: readonly ApiTask[]): string | null {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2' }),
    apiNode({ name: 'w3', state: 'down' }),
  ]
  const cluster = clusterOf({ nodes, services: [apiService({ name: 'api' })], tasks })
  const [slot] = serviceNamed(cluster, 'api').slots
  const nameOf = (id: string) => cluster.nodeById.get(id)?.name ?? id
  return slot?.downReason ? explainDownReason(slot.downReason, nameOf, NOW) : null
}

test('a running slot has no reason, even after failures', () => {
  assert.equal(explain(task('running')), null)
  assert.equal(explain(task('running', { createdAgoMs: SECOND_MS }), failed(MINUTE_MS, 1)), null)
})

test('no node accepts the task: the reason is the error of the scheduler', () => {
  const error = 'no suitable node (insufficient resources on 2 nodes; 1 node not available for new tasks)'
  const pending = apiTask({ service: 'api', slot: 1, state: 'pending', createdAgoMs: 40 * SECOND_MS, error })
  assert.equal(explain(pending), `Pending 40 s: ${error}`)
  assert.equal(explain(pending, failed(MINUTE_MS, 1)), `Pending 40 s: ${error}`)
})

test('each early startup state explains what the task waits for', () => {
  const unplaced = { service: 'api', slot: 1, createdAgoMs: 2 * SECOND_MS }
  assert.equal(explain(apiTask({ ...unplaced, state: 'new' })), 'New 2 s: no network address or port yet')
  assert.equal(explain(apiTask({ ...unplaced, state: 'allocated' })), 'Allocated 2 s: no node has been chosen yet')
  assert.equal(explain(apiTask({ ...unplaced, state: 'pending' })), 'Pending 2 s: no node has been chosen yet')
  const placed = { createdAgoMs: 2 * SECOND_MS }
  assert.equal(explain(task('assigned', placed)), 'Assigned 2 s: w1 has not accepted it')
  assert.equal(explain(task('accepted', placed)), 'Accepted 2 s on w1')
})

test('each later startup state names the node', () => {
  const since = { createdAgoMs: HOUR_MS, stateAgoMs: 12 * SECOND_MS }
  assert.equal(explain(task('preparing', since)), 'Preparing 12 s on w1')
  assert.equal(explain(task('starting', since)), 'Starting 12 s on w1')
  assert.equal(explain(task('ready', since)), 'Ready 12 s on w1')
  assert.equal(
    explain(task('ready', { ...since, desired: 'ready' })),
    'Waiting to start on w1 (12 s): restart delay, or the old task is still stopping',
  )
})

test('after a drain, the new task waits until the old one has stopped', () => {
  const waiting = task('ready', { desired: 'ready', node: 'w2', createdAgoMs: 3 * SECOND_MS })
  const stopping = task('running', { desired: 'shutdown', createdAgoMs: HOUR_MS })
  assert.equal(explain(waiting, stopping), 'Stopping 3 s on w1: the new task starts afterwards')
})

test('the node of the task is down or was removed', () => {
  assert.equal(explain(task('running', { node: 'w3' })), 'Node w3 is down (60 min)')
  assert.equal(explain(task('running', { node: 'gone' })), `Node ${nodeIdOf('gone')} is no longer in the swarm`)
})

test('the task failed once and waits for its restart', () => {
  const waiting = task('ready', { desired: 'ready', createdAgoMs: SECOND_MS })
  assert.equal(explain(waiting, failed(10 * SECOND_MS, 3)), 'Failed once: task: non-zero exit (3) (on w1)')
})

test('repeated failures with the same error are counted, with the last node and the meaning of the exit code', () => {
  const waiting = task('preparing', { createdAgoMs: SECOND_MS })
  const history = [failed(10 * SECOND_MS, 137, { node: 'w2' }), failed(MINUTE_MS, 137), failed(2 * MINUTE_MS, 137)]
  assert.equal(
    explain(waiting, ...history, failed(3 * MINUTE_MS, 1), failed(4 * MINUTE_MS, 137)),
    'Failed 4+ times in 4 min: task: non-zero exit (137), killed (SIGKILL), often out of memory (last on w2)',
  )
})

test('the last task was rejected and the new one waits for the restart delay', () => {
  const overrides = { error: 'No such image: nosuch:1', desired: 'ready' }
  assert.equal(explain(task('rejected', overrides)), 'Failed once: No such image: nosuch:1 (on w1)')
})

test('the count of failures starts again after a new image, a forced update or a task that was stopped', () => {
  const preparing = task('preparing', { createdAgoMs: SECOND_MS })
  const old = failed(MINUTE_MS, 1)
  assert.equal(explain({ ...preparing, Spec: { ContainerSpec: { Image: 'api:2' } } }, old), 'Preparing 1 s on w1')
  assert.equal(explain(task('preparing', { createdAgoMs: SECOND_MS, forceUpdate: 1 }), old), 'Preparing 1 s on w1')
  assert.equal(explain(preparing, task('shutdown', { createdAgoMs: 30 * SECOND_MS }), old), 'Preparing 1 s on w1')
})

test('the task ended and is not restarted', () => {
  assert.equal(
    explain(failed(2 * MINUTE_MS, 1), failed(3 * MINUTE_MS, 1)),
    'Failed, not restarted: task: non-zero exit (1) (2 min ago on w1)',
  )
  assert.equal(
    explain(task('complete', { desired: 'shutdown', exitCode: 0, createdAgoMs: 2 * MINUTE_MS })),
    'Complete, not restarted: exit code 0 (2 min ago on w1)',
  )
})

test('the slot has never had a task', () => {
  assert.equal(explain(), 'No task has been created yet')
})

test('a node clock that is ahead does not give a negative age', () => {
  assert.equal(explain(task('starting', { createdAgoMs: -5 * SECOND_MS })), 'Starting 0 s on w1')
})

const EXITS: readonly (readonly [exitCode: number | null, error: string, text: string])[] = [
  [137, 'task: non-zero exit (137)', 'killed (SIGKILL), often out of memory'],
  [137, 'task: non-zero exit (137): dockerexec: unhealthy container', ''],
  [139, 'task: non-zero exit (139)', 'segmentation fault (SIGSEGV)'],
  [143, 'task: non-zero exit (143)', 'stopped (SIGTERM)'],
  [127, 'task: non-zero exit (127)', 'the command was not found'],
  [1, 'task: non-zero exit (1)', ''],
  [null, 'No such image: nosuch:1', ''],
]

for (const [exitCode, error, text] of EXITS) {
  test(`exit code ${exitCode}, ${error}: ${text || 'nothing to add'}`, () => {
    assert.equal(explainExitCode(exitCode, error), text)
  })
}

test('failures that Swarm has already deleted are counted too', () => {
  const live = task('preparing', { createdAgoMs: SECOND_MS })
  const [last, ...deleted] = [failed(10 * SECOND_MS, 137), failed(MINUTE_MS, 137), failed(2 * MINUTE_MS, 137)]
  const slotWith = (...tasks: readonly ApiTask[]) => {
    const [slot] = serviceNamed(
      clusterOf({ nodes: [apiNode({ name: 'w1' })], services: [apiService({ name: 'api' })], tasks }),
      'api',
    ).slots
    assert.ok(slot)
    return slot
  }
  const slot = slotWith(live, ...(last === undefined ? [] : [last]))
  const remembered = [...slot.tasks, ...deleted.map(readTask)]
  const owner = serviceNamed(clusterOf({ services: [apiService({ name: 'api' })] }), 'api')
  const timesIn = (found: DownReason | null) => (found?.kind === 'failing' ? found.times : found)
  assert.deepEqual([timesIn(slot.downReason), timesIn(findFailingReason(remembered, owner))], [1, 3])
})

describe('a new task that lacks the room of an old one', () => {
  const LARGE = { MemoryBytes: 3 * 2 ** 30 }
  const reserving = (service, slot, fields) => apiTask({ service, slot, reservations: LARGE, ...fields })
  const stopping = (service, slot, node) => reserving(service, slot, { node, desired: 'shutdown' })
  const stopped = stateAgoMs => reserving('db', 1, { node: 'w1', state: 'shutdown', stateAgoMs })
  const waiting = { state: 'pending', desired: 'ready', error: 'no suitable node', createdAgoMs: 10_000 }
  const takesW1 = reserving('db', 2, { node: 'w1', state: 'ready', desired: 'ready', createdAgoMs: 10_000 })

  /** Each worker has room for one task. The new task of db.1 is 10 s old. */
  function findKind(...tasks) {
    const nodes = ['w1', 'w2'].map(name => apiNode({ name, resources: { NanoCPUs: 2e9, MemoryBytes: 4 * 2 ** 30 } }))
    const services = ['db', 'web'].map(name => apiService({ name, replicas: 2, reservations: LARGE }))
    const cluster = clusterOf({ nodes, services, tasks: [reserving('db', 1, waiting), ...tasks] })
    return cluster.services[0].slots[0].downReason.kind
  }

  for (const [situation, kind, tasks] of [
    ['its predecessor is stopping', 'stopping', [stopping('db', 1, 'w1')]],
    [
      'another slot has taken its room, and is making its own free',
      'stopping',
      [stopped(2_000), takesW1, stopping('db', 2, 'w2')],
    ],
    ['its predecessor ended long before it', 'pending', [stopped(60_000), takesW1, stopping('db', 2, 'w2')]],
    ['it has no predecessor', 'pending', [takesW1, stopping('db', 2, 'w2')]],
    ['only a task of another service is stopping', 'pending', [stopped(2_000), takesW1, stopping('web', 1, 'w2')]],
  ])
    test(`counts as ${kind} if ${situation}`, () => assert.equal(findKind(...tasks), kind))
})
