import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import type { Slot } from '../../../source/swarm/cluster/cluster.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, serviceNamed, verdictOf, wellReading } from '../../helpers/builders/cluster.ts'

const NODES = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]

const api = (replicas: number, tasks: readonly ApiTask[], overrides: Partial<Parameters<typeof apiService>[0]> = {}) =>
  serviceNamed(
    clusterOf({ nodes: NODES, services: [apiService({ name: 'api', replicas, ...overrides })], tasks }),
    'api',
  )

const states = ({ tasks }: Slot) => tasks.map(({ desired, state }) => `${desired}/${state}`)
const summary = (slots: readonly Slot[]) =>
  slots.map(({ name, isRunning, downReason }) => [name, isRunning, downReason?.kind ?? null])

test('every slot of a healthy service runs and has no down reason', () => {
  const cluster = clusterOf(wellReading)
  assert.equal(verdictOf(cluster), 'healthy')
  assert.deepEqual([cluster.running, cluster.desired], [3, 3])
  assert.deepEqual(summary(serviceNamed(cluster, 'api').slots), [
    ['api.1', true, null],
    ['api.2', true, null],
    ['api.3', true, null],
  ])
})

test('a slot lists the live task first, then its history, newest first', () => {
  const { slots } = api(1, [
    apiTask({ service: 'api', slot: 1, node: 'w1', state: 'failed', createdAgoMs: 3 * MINUTE_MS }),
    apiTask({ service: 'api', slot: 1, node: 'w2', state: 'running', createdAgoMs: 1 * MINUTE_MS }),
    apiTask({ service: 'api', slot: 1, node: 'w1', state: 'shutdown', createdAgoMs: 2 * MINUTE_MS }),
  ])
  assert.deepEqual(slots.map(states), [['running/running', 'shutdown/shutdown', 'shutdown/failed']])
})

test('start-first update: the slot is running while the old task still runs', () => {
  const { slots, running } = api(1, [
    apiTask({ service: 'api', slot: 1, node: 'w1', createdAgoMs: HOUR_MS }),
    apiTask({ service: 'api', slot: 1, node: 'w2', state: 'starting', createdAgoMs: SECOND_MS }),
  ])
  assert.deepEqual(slots.map(states), [['running/starting', 'running/running']])
  assert.deepEqual([running, slots[0]?.downReason], [1, null])
})

test('failed start-first update: the live task is listed before the newer, failed one', () => {
  const { slots } = api(1, [
    apiTask({ service: 'api', slot: 1, node: 'w1', createdAgoMs: HOUR_MS }),
    apiTask({ service: 'api', slot: 1, node: 'w2', state: 'failed', createdAgoMs: SECOND_MS }),
  ])
  assert.deepEqual(slots.map(states), [['running/running', 'shutdown/failed']])
})

test('slots are sorted by number', () => {
  const { slots } = api(11, apiTasks('api', Array(11).fill('w1')))
  assert.deepEqual(
    slots.map(({ number }) => number),
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
  )
})

test('4/3: a task on a node that is down is in the daemon’s count, but does not count as running', () => {
  const cluster = clusterOf({
    nodes: [...NODES, apiNode({ name: 'w3', state: 'down', message: 'heartbeat failure' })],
    services: [apiService({ name: 'api', replicas: 3, status: [4, 3] })],
    tasks: [
      ...apiTasks('api', ['w1', 'w2', 'm1']),
      apiTask({ service: 'api', slot: 3, node: 'w3', desired: 'shutdown', createdAgoMs: 2 * HOUR_MS }),
    ],
  })
  const { dockerCounts, running, desired, isBelowTarget } = serviceNamed(cluster, 'api')
  assert.deepEqual(dockerCounts, { running: 4, desired: 3, completed: 0 })
  assert.deepEqual([running, desired, isBelowTarget], [3, 3, false])
})

test('the task of a node that has just gone down does not count as running', () => {
  const cluster = clusterOf({
    nodes: [...NODES, apiNode({ name: 'w3', state: 'down' })],
    services: [apiService({ name: 'api', replicas: 2 })],
    tasks: apiTasks('api', ['w1', 'w3']),
  })
  const { running, slots } = serviceNamed(cluster, 'api')
  assert.equal(running, 1)
  assert.deepEqual(summary(slots), [
    ['api.1', true, null],
    ['api.2', false, 'on-down-node'],
  ])
})

test('100/4: stopping tasks are in the daemon’s count, but their slots are not desired', () => {
  const leaving = Array.from({ length: 96 }, (_, index) =>
    apiTask({ service: 'api', slot: index + 5, node: 'w1', desired: 'remove' }),
  )
  const { dockerCounts, running, desired, slots } = api(4, [...apiTasks('api', ['w1', 'w2', 'w1', 'w2']), ...leaving])
  assert.deepEqual(dockerCounts, { running: 100, desired: 4, completed: 0 })
  assert.deepEqual([running, desired], [4, 4])
  assert.equal(slots.length, 100)
  assert.ok(slots.every(({ downReason }) => downReason === null))
})

test('completed replicas that are not restarted are still desired: 0/2, with a reason', () => {
  const { running, isBelowTarget, slots } = api(2, [
    apiTask({ service: 'api', slot: 1, node: 'w1', state: 'complete', desired: 'shutdown', exitCode: 0 }),
    apiTask({ service: 'api', slot: 2, node: 'w2', state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 }),
  ])
  assert.deepEqual([running, isBelowTarget], [0, true])
  assert.deepEqual(summary(slots), [
    ['api.1', false, 'ended'],
    ['api.2', false, 'ended'],
  ])
})

test('replicas without a task get the lowest free slot numbers', () => {
  const { slots } = api(3, [apiTask({ service: 'api', slot: 2, node: 'w1' })])
  assert.deepEqual(summary(slots), [
    ['api.1', false, 'no-task'],
    ['api.2', true, null],
    ['api.3', false, 'no-task'],
  ])
})

test('a million missing replicas do not create a million slots', () => {
  assert.equal(api(Number.MAX_SAFE_INTEGER, []).slots.length, 1_000)
})

test('a service scaled to 0 is not below its target, although it may have a history', () => {
  const { running, desired, isBelowTarget } = api(0, [])
  assert.deepEqual([running, desired, isBelowTarget], [0, 0, false])
})

const GLOBAL = { mode: { Global: {} } }
const agentOn = (node: string, overrides: Partial<Parameters<typeof apiTask>[0]> = {}) =>
  apiTask({ service: 'agent', node, ...overrides })
const agent = (
  nodes: Parameters<typeof clusterOf>[0],
  tasks: readonly ApiTask[],
  overrides: Partial<Parameters<typeof apiService>[0]> = {},
) =>
  serviceNamed(
    clusterOf({ nodes: NODES, ...nodes, services: [apiService({ name: 'agent', ...GLOBAL, ...overrides })], tasks }),
    'agent',
  )

test('a global service has a slot for each node, named after it', () => {
  const { slots, running, desired } = agent({}, [agentOn('w2'), agentOn('m1'), agentOn('w1')])
  assert.deepEqual(
    slots.map(({ key, name, number }) => [key, name, number]),
    [
      ['node-m1', 'agent.m1', 0],
      ['node-w1', 'agent.w1', 0],
      ['node-w2', 'agent.w2', 0],
    ],
  )
  assert.deepEqual([running, desired], [3, 3])
})

test('without the daemon’s count, a global service should run the tasks that Swarm has created', () => {
  const nodes = [
    ...NODES,
    apiNode({ name: 'drained', availability: 'drain' }),
    apiNode({ name: 'paused', availability: 'pause' }),
    apiNode({ name: 'dead', state: 'down' }),
  ]
  const { slots, running, desired } = agent({ nodes }, [agentOn('w1')], { constraints: ['node.role==worker'] })
  assert.deepEqual([running, desired], [1, 1])
  assert.deepEqual(summary(slots), [['agent.w1', true, null]])
})

test('with the daemon’s count, a global service should run no more tasks: 3/3 if the constraints allow three nodes', () => {
  const { running, desired, isBelowTarget } = agent({}, [agentOn('w1'), agentOn('w2')], { status: [2, 2] })
  assert.deepEqual([running, desired, isBelowTarget], [2, 2, false])
})

test('a global task that waits for its restart is missing, although the daemon does not count it', () => {
  const { running, desired, slots } = agent(
    {},
    [
      agentOn('w1'),
      agentOn('w2', { state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1, createdAgoMs: MINUTE_MS }),
      agentOn('w2', { state: 'ready', desired: 'ready', createdAgoMs: SECOND_MS }),
    ],
    { status: [1, 1] },
  )
  assert.deepEqual([running, desired], [1, 2])
  assert.deepEqual(summary(slots), [
    ['agent.w1', true, null],
    ['agent.w2', false, 'failing'],
  ])
})

test('a global task that failed and is not restarted is missing; one that was stopped by a drain or a label is not', () => {
  const nodes = [...NODES, apiNode({ name: 'w3', availability: 'drain' })]
  const tasks = [
    agentOn('m1', { state: 'rejected', error: 'assigned node no longer meets constraints' }),
    agentOn('w1', { state: 'failed', error: 'task: non-zero exit (1)' }),
    agentOn('w2'),
    agentOn('w3', { state: 'shutdown' }),
  ]
  const { running, desired, slots } = agent({ nodes }, tasks, { status: [1, 1], constraints: ['node.role==worker'] })
  assert.deepEqual([running, desired], [1, 2])
  assert.deepEqual(summary(slots), [
    ['agent.m1', false, null],
    ['agent.w1', false, 'ended'],
    ['agent.w2', true, null],
    ['agent.w3', false, null],
  ])
})

test('the task of a global service on a node that is down is history and not desired', () => {
  const nodes = [...NODES.slice(0, 2), apiNode({ name: 'w2', state: 'down' })]
  const tasks = [agentOn('m1'), agentOn('w1'), agentOn('w2', { desired: 'shutdown' })]
  const { dockerCounts, running, desired, isBelowTarget } = agent({ nodes }, tasks, { status: [3, 2] })
  assert.deepEqual(dockerCounts, { running: 3, desired: 2, completed: 0 })
  assert.deepEqual([running, desired, isBelowTarget], [2, 2, false])
})

const job = (tasks: readonly ApiTask[], total = 3, overrides: Partial<Parameters<typeof apiService>[0]> = {}) =>
  api(0, tasks, {
    mode: { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: total } },
    jobIteration: 1,
    ...overrides,
  })
const jobTask = (slot: number, state: string, overrides: Partial<Parameters<typeof apiTask>[0]> = {}) =>
  apiTask({ service: 'api', slot, node: 'w1', state, desired: 'complete', jobIteration: 1, ...overrides })

test('a finished job is not below its target: 0/2 (3/3 completed)', () => {
  const { dockerCounts, running, desired, isBelowTarget, slots } = job([0, 1, 2].map(slot => jobTask(slot, 'complete')))
  assert.deepEqual(dockerCounts, { running: 0, desired: 2, completed: 3 })
  assert.deepEqual([running, desired, isBelowTarget], [0, 3, false])
  assert.deepEqual(summary(slots), [
    ['api.0', false, null],
    ['api.1', false, null],
    ['api.2', false, null],
  ])
})

test('a job that runs as many tasks as it may is not below its target', () => {
  const { running, desired, isBelowTarget } = job(
    [jobTask(0, 'complete'), jobTask(1, 'running'), jobTask(2, 'preparing')],
    5,
  )
  assert.deepEqual([running, desired, isBelowTarget], [1, 5, false])
})

test('a job whose task keeps failing is below its target', () => {
  const { isBelowTarget, slots } = job([
    jobTask(0, 'running'),
    jobTask(1, 'failed', { desired: 'shutdown', error: 'task: non-zero exit (1)', createdAgoMs: MINUTE_MS }),
    jobTask(1, 'ready', { desired: 'ready', createdAgoMs: SECOND_MS }),
  ])
  assert.equal(isBelowTarget, true)
  assert.deepEqual(summary(slots), [
    ['api.0', true, null],
    ['api.1', false, 'failing'],
  ])
})

test('only the current iteration of a job counts; older ones are history', () => {
  const { dockerCounts, running, slots } = job([
    jobTask(0, 'complete', { jobIteration: 0, createdAgoMs: HOUR_MS }),
    jobTask(0, 'running', { createdAgoMs: MINUTE_MS }),
    jobTask(1, 'running', { jobIteration: 0, desired: 'remove', createdAgoMs: HOUR_MS }),
  ])
  assert.deepEqual(dockerCounts, { running: 1, desired: 2, completed: 0 })
  assert.equal(running, 1)
  assert.deepEqual(slots.map(states), [['complete/running', 'complete/complete'], ['remove/running']])
  assert.deepEqual(summary(slots), [
    ['api.0', true, null],
    ['api.1', false, null],
  ])
})

test('the total of a global job is the number of running and completed tasks', () => {
  const { dockerCounts, desired, isBelowTarget } = job(
    [
      apiTask({ service: 'api', node: 'w1', state: 'complete', desired: 'complete', jobIteration: 1 }),
      apiTask({ service: 'api', node: 'w2', state: 'running', desired: 'complete', jobIteration: 1 }),
    ],
    0,
    { mode: { GlobalJob: {} } },
  )
  assert.deepEqual(dockerCounts, { running: 1, desired: 1, completed: 1 })
  assert.deepEqual([desired, isBelowTarget], [2, false])
})

test('the sums over all services leave out jobs', () => {
  const cluster = clusterOf({
    nodes: NODES,
    services: [
      apiService({ name: 'api', replicas: 2 }),
      apiService({ name: 'job', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 9 } } }),
    ],
    tasks: apiTasks('api', ['w1']),
  })
  assert.deepEqual([cluster.running, cluster.desired], [1, 2])
})

test('nodes are sorted by hostname, services by name, in natural order', () => {
  const cluster = clusterOf({
    nodes: [apiNode({ name: 'w10' }), apiNode({ name: 'w9' }), apiNode({ name: 'm1' })],
    services: [apiService({ name: 'web10' }), apiService({ name: 'web9' })],
  })
  assert.deepEqual(
    cluster.nodes.map(({ name, isSelf }) => [name, isSelf]),
    [
      ['m1', true],
      ['w9', false],
      ['w10', false],
    ],
  )
  assert.deepEqual(
    cluster.services.map(({ service }) => service.name),
    ['web9', 'web10'],
  )
})

test('nodes with the same hostname also show their IDs; a node without a hostname shows only its ID', () => {
  const cluster = clusterOf({
    nodes: [
      apiNode({ name: 'w1', id: 'aaaaa11111' }),
      apiNode({ name: 'w1', id: 'bbbbb22222' }),
      apiNode({ name: 'w1', id: 'ccccc22222' }),
      { ID: 'joining' },
    ],
  })
  assert.deepEqual(
    cluster.nodes.map(({ name }) => name),
    ['joining', 'w1#11111', 'w1#22222', 'w1#ccccc22222'],
  )
})

test('the reserved resources of a node include those of stopping tasks', () => {
  const reservations = { NanoCPUs: 5e8, MemoryBytes: 2 ** 30 }
  const on = (slot: number, state: string, desired = 'running') =>
    apiTask({ service: 'api', slot, node: 'w1', state, desired, reservations })
  const cluster = clusterOf({
    nodes: NODES,
    services: [apiService({ name: 'api', replicas: 3 })],
    tasks: [on(1, 'running'), on(2, 'preparing'), on(3, 'running', 'shutdown'), on(4, 'failed', 'shutdown')],
  })
  const node = nodeNamed(cluster, 'w1')
  assert.deepEqual(node.reserved, { nanoCpus: 1.5e9, memoryBytes: 3 * 2 ** 30 })
  assert.equal(node.reservedShare, 0.75)
  assert.equal(node.running, 1)
})

test('the reserved share is unknown while the capacity is unknown', () => {
  const cluster = clusterOf({ nodes: [apiNode({ name: 'w1', resources: {} })] })
  assert.equal(nodeNamed(cluster, 'w1').reservedShare, null)
})

test('the tasks of a node are sorted as in docker node ps: by name, newest first', () => {
  const cluster = clusterOf({
    nodes: NODES,
    services: [apiService({ name: 'web', replicas: 10 }), apiService({ name: 'agent', ...GLOBAL })],
    tasks: [
      apiTask({ service: 'web', slot: 10, node: 'w1' }),
      apiTask({ service: 'web', slot: 2, node: 'w1', state: 'failed', createdAgoMs: 2 * HOUR_MS }),
      apiTask({ service: 'web', slot: 2, node: 'w1' }),
      agentOn('w1'),
    ],
  })
  assert.deepEqual(
    nodeNamed(cluster, 'w1').tasks.map(({ id }) => id),
    [
      `task-agent.w1-running-${HOUR_MS}`,
      `task-web.2-running-${HOUR_MS}`,
      `task-web.2-failed-${2 * HOUR_MS}`,
      `task-web.10-running-${HOUR_MS}`,
    ],
  )
})

test('a thousand nodes and ten thousand tasks are linked correctly', () => {
  const nodes = Array.from({ length: 1_000 }, (_, index) => apiNode({ name: `w${index}` }))
  const services = Array.from({ length: 500 }, (_, index) => apiService({ name: `s${index}`, replicas: 20 }))
  const tasks = services.flatMap(({ Spec }, index) =>
    apiTasks(
      Spec?.Name ?? '',
      Array.from({ length: 20 }, (_, slot) => `w${(index * 20 + slot) % 1_000}`),
    ),
  )
  const cluster = clusterOf({ nodes: [apiManager('m1', { isLeader: true }), ...nodes], services, tasks })
  assert.deepEqual([cluster.running, cluster.desired, verdictOf(cluster)], [10_000, 10_000, 'healthy'])
  assert.equal(nodeNamed(cluster, 'w999').tasks.length, 10)
})

test('the count of a service comes from its tasks, like its signs, although the daemon has a newer one', () => {
  const starting = [1, 2].map(slot =>
    apiTask({ service: 'api', slot, node: 'w1', state: 'starting', createdAgoMs: 1000 }),
  )
  const joined = (running: number) =>
    serviceNamed(
      clusterOf({
        nodes: [apiNode({ name: 'w1' })],
        services: [apiService({ name: 'api', replicas: 2, status: [running, 2] })],
        tasks: starting,
      }),
      'api',
    )
  assert.deepEqual([joined(2).isBelowTarget, joined(1).running, joined(0).running], [true, 0, 0])
})
