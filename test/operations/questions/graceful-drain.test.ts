import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { explainGracefulDrain, gracefulDrain } from '../../../source/operations/questions/graceful-drain.ts'
import type { ApiService } from '../../../source/swarm/api/service.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed } from '../../helpers/builders/cluster.ts'

const GIB = 2 ** 30

type Workload = { readonly services: readonly ApiService[]; readonly tasks: readonly ApiTask[] }

/** The graceful drain of w1, one of three workers. `left`: the services that only the drain moves; `!` marks an obstacle. */
function drainW1({ services, tasks }: Workload, availability: 'active' | 'pause' = 'active') {
  const nodes = [apiNode({ name: 'w1', availability }), apiNode({ name: 'w2' }), apiNode({ name: 'w3' })]
  const cluster = clusterOf({ nodes, services, tasks })
  const node = nodeNamed(cluster, 'w1')
  const { sequence, left } = gracefulDrain(node, cluster)
  return {
    operations: sequence.operations.map(({ kind, name }) => `${kind} ${name}`),
    undo: sequence.undo.map(({ kind, name }) => `${kind} ${name}`),
    left: left.map(({ service, isObstacle, reason }) => `${service.service.name}${isObstacle ? '!' : ''} ${reason}`),
    lines: explainGracefulDrain(node, cluster).map(({ text }) => text),
  }
}

describe('a graceful drain', () => {
  test('pauses the node, force updates its services, the smallest first, and drains it', () => {
    const { operations, undo, left } = drainW1({
      services: [
        apiService({ name: 'api', replicas: 4, updateOrder: 'start-first' }),
        apiService({ name: 'db', replicas: 1, updateOrder: 'start-first' }),
        apiService({ name: 'web', replicas: 2, updateOrder: 'start-first' }),
      ],
      tasks: [
        ...apiTasks('api', ['w1', 'w2', 'w3', 'w1']),
        ...apiTasks('db', ['w1']),
        ...apiTasks('web', ['w2', 'w3']),
      ],
    })
    assert.deepEqual(operations, ['pause w1', 'force-update db', 'force-update api', 'drain w1'])
    assert.deepEqual(undo, ['activate w1'])
    assert.deepEqual(left, [])
  })

  test('leaves a node paused if it was paused before and the sequence stops early', () => {
    const services = [apiService({ name: 'api', updateOrder: 'start-first' })]
    assert.deepEqual(drainW1({ services, tasks: apiTasks('api', ['w1']) }, 'pause').undo, [])
  })

  test('force updates neither global services nor jobs', () => {
    const { operations } = drainW1({
      services: [
        apiService({ name: 'agent', mode: { Global: {} } }),
        apiService({ name: 'job', mode: { ReplicatedJob: {} } }),
      ],
      tasks: [
        apiTask({ service: 'agent', node: 'w1' }),
        apiTask({ service: 'job', node: 'w1', slot: 1, desired: 'complete' }),
      ],
    })
    assert.deepEqual(operations, ['drain w1'])
  })

  test('is a plain drain if the node has no tasks', () => {
    assert.deepEqual(drainW1({ services: [], tasks: [] }).operations, ['drain w1'])
  })
})

describe('a service with stop-first', () => {
  const stopFirst = (tasks: readonly string[], parallelism = 1, restartCondition: 'any' | 'none' = 'any') =>
    drainW1({
      services: [apiService({ name: 'api', replicas: tasks.length, parallelism, restartCondition })],
      tasks: apiTasks('api', tasks),
    })

  test('is moved by the drain if it has one replica, which an update would also stop first', () => {
    const { operations, left } = stopFirst(['w1'])
    assert.deepEqual(operations, ['drain w1'])
    assert.match(left[0] ?? '', /^api one task with stop-first: an update would also stop it first/)
  })

  test('is moved by the drain if an update would stop as many tasks at once', () => {
    assert.deepEqual(stopFirst(['w1', 'w2', 'w3']).operations, ['drain w1'])
    assert.deepEqual(stopFirst(['w1', 'w1', 'w3'], 2).operations, ['drain w1'])
    assert.deepEqual(stopFirst(['w1', 'w1', 'w3'], 0).operations, ['drain w1'])
  })

  test('is force updated if the drain would stop more tasks at once', () => {
    assert.deepEqual(stopFirst(['w1', 'w1', 'w3']).operations, ['pause w1', 'force-update api', 'drain w1'])
  })

  test('is force updated if Swarm does not restart its tasks, which a drain would stop for good', () => {
    assert.deepEqual(stopFirst(['w1', 'w2'], 1, 'none').operations, ['pause w1', 'force-update api', 'drain w1'])
  })
})

describe('a service with start-first is moved by the drain if its update could not finish', () => {
  const startFirst = { name: 'api', replicas: 3, updateOrder: 'start-first' } as const
  const tasks = apiTasks('api', ['w1', 'w2', 'w3'])
  const reservations = { MemoryBytes: 3 * GIB }
  const cases: readonly (readonly [name: string, workload: Workload, left: RegExp])[] = [
    [
      'max replicas per node',
      { services: [apiService({ ...startFirst, maxReplicasPerNode: 1 })], tasks },
      /^api! no other node can run it \(w2 already has 1 replica, the limit per node, w3 already has 1 replica/,
    ],
    [
      'a host port',
      {
        services: [
          apiService({
            ...startFirst,
            ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }],
          }),
        ],
        tasks,
      },
      /^api! no other node can run it \(w2 port 80\/tcp is used by api/,
    ],
    [
      'memory reservations',
      {
        services: [apiService({ ...startFirst, reservations })],
        tasks: ['w1', 'w2', 'w3'].map((node, index) =>
          apiTask({ service: 'api', node, slot: index + 1, reservations }),
        ),
      },
      /^api! no other node can run it \(w2 not enough memory: needs 3.0 GiB, 1.0 GiB free/,
    ],
    [
      'no room for an additional task',
      {
        services: [apiService({ ...startFirst, replicas: 2, maxReplicasPerNode: 1 })],
        tasks: apiTasks('api', ['w1', 'w2']),
      },
      /^api! it needs room for 2 tasks, but other nodes only have room for 1 \(w2 already has 1 replica/,
    ],
    [
      'a constraint to this node',
      {
        services: [apiService({ ...startFirst, replicas: 1, constraints: ['node.hostname==w1'] })],
        tasks: apiTasks('api', ['w1']),
      },
      /^api! no other node can run it \(w2 does not meet node.hostname==w1/,
    ],
    [
      'a paused update',
      { services: [apiService({ ...startFirst, update: { State: 'paused', Message: 'update paused' } })], tasks },
      /^api! its update is paused, and a force update would resume it/,
    ],
    [
      'a running update',
      { services: [apiService({ ...startFirst, update: { State: 'updating', Message: '' } })], tasks },
      /^api! its update is running/,
    ],
    [
      'a failing task',
      {
        services: [apiService(startFirst)],
        tasks: [
          ...apiTasks('api', ['w1', 'w2']),
          apiTask({ service: 'api', slot: 3, node: 'w3', state: 'ready', createdAgoMs: 1000 }),
          apiTask({
            service: 'api',
            slot: 3,
            node: 'w3',
            state: 'failed',
            exitCode: 1,
            error: 'task: non-zero exit (1)',
          }),
        ],
      },
      /^api! api.3 keeps crashing, and an update would fail too/,
    ],
  ]
  for (const [name, workload, expected] of cases) {
    test(name, () => {
      const { operations, left, lines } = drainW1(workload)
      assert.match(left[0] ?? '', expected)
      assert.deepEqual(operations, ['drain w1'])
      assert.match(lines[0] ?? '', /^api can't move gracefully: .*. The drain stops it before it starts elsewhere.$/)
    })
  }
})

test('the question lists the services that are force updated, and those that the drain moves', () => {
  const { lines } = drainW1({
    services: [apiService({ name: 'api', replicas: 3, updateOrder: 'start-first' }), apiService({ name: 'redis' })],
    tasks: [...apiTasks('api', ['w1', 'w2', 'w3']), ...apiTasks('redis', ['w1'])],
  })
  assert.deepEqual(lines, [
    'Pauses w1, then replaces all tasks of these services one after another: api (3 tasks, start-first)',
    'Left to the drain at the end: redis (one task with stop-first: an update would also stop it first)',
  ])
})

test('the reason why the drain moves a service fits one service and several', () => {
  const askFor = (names: readonly string[]) =>
    drainW1({
      services: names.map(name => apiService({ name, replicas: 2 })),
      tasks: names.flatMap(name => apiTasks(name, ['w1', 'w2'])),
    }).lines.at(-1)
  const reason = 'stop-first: an update would also stop one task at a time'
  assert.equal(askFor(['api']), `Left to the drain at the end: api (${reason})`)
  assert.equal(askFor(['api', 'web']), `Left to the drain at the end: api, web (${reason})`)
})
