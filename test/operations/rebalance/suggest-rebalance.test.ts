import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createRebalanceSequence, formatRebalance } from '../../../source/operations/rebalance/explain-rebalance.ts'
import {
  listNodeTaskCounts,
  type RebalanceChoice,
  type RebalanceRow,
  suggestRebalance,
} from '../../../source/operations/rebalance/suggest-rebalance.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiService } from '../../../source/swarm/api/service.ts'
import type { ApiMount, ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { withDescription, withTemplate } from '../../helpers/builders/placement.ts'

type Words = Parameters<typeof apiService>[0]

/** A drained manager and the active workers w1, w2 and w3. */
const NODES = [
  apiManager('m1', { isLeader: true, availability: 'drain' }),
  ...['w1', 'w2', 'w3'].map(name => apiNode({ name })),
]

/** Creates services with the nodes of their tasks: `[{ name: 'api' }, ['w1', 'w1']]` has two tasks on w1. */
const swarm = (
  placed: readonly (readonly [Omit<Words, 'replicas'> | ApiService, readonly string[]])[],
  more: Partial<ApiReading> = {},
) => {
  const services = placed.map(([words, nodes]) =>
    'Spec' in words ? words : apiService({ replicas: nodes.length, ...(words as Words) }),
  )
  const tasks = placed.flatMap(([, nodes], index) => apiTasks(services[index]?.Spec?.Name ?? '', nodes))
  return clusterOf({ nodes: NODES, services, tasks, ...more })
}

const plan = (...args: Parameters<typeof swarm>) => suggestRebalance(swarm(...args))

/** `api 5 5 0 → 4 3 3`, in the order of the nodes. The name is in brackets if the service is not chosen. */
function formatRow(row: RebalanceRow): string {
  const { entry, isChosen } = row
  const name = entry.service.name
  const counts = (of: 'now' | 'after') =>
    listNodeTaskCounts(row)
      .map(share => share[of])
      .join(' ')
  return `${isChosen ? name : `(${name})`} ${counts('now')} → ${counts('after')}`
}

const repeat = (name: string, count: number): readonly string[] => Array.from({ length: count }, () => name)
const reasonOf = (row: RebalanceRow | undefined) =>
  row === undefined || row.eligibility.kind === 'open' ? '' : `${row.eligibility.kind}: ${row.eligibility.reason}`

describe('after a node has returned', () => {
  test('an uneven service is force updated, and the number of restarts is shown', () => {
    const rebalance = plan([[{ name: 'api' }, [...repeat('w1', 5), ...repeat('w2', 5)]]])
    const [row] = rebalance.rows
    assert.deepEqual(row?.difference, { now: 5, after: 1 })
    assert.equal(row?.suggestedFor, 'service')
    assert.equal(rebalance.restartCount, 10)
    assert.equal(formatRebalance(rebalance), 'Force update api (10 tasks): w1 has 5 tasks, w3 has 0')
    assert.deepEqual(createRebalanceSequence(rebalance), {
      kind: 'sequence',
      title: { action: 'rebalance', names: ['api'], isUndo: false },
      operations: [{ kind: 'force-update', serviceId: serviceIdOf('api'), name: 'api' }],
      undo: [],
    })
  })

  test('the most uneven service comes first, and even services are not updated if the nodes are balanced', () => {
    const rebalance = plan([
      [{ name: 'even' }, ['w1', 'w2']],
      [{ name: 'bad' }, repeat('w1', 3)],
      [{ name: 'worse' }, repeat('w2', 6)],
    ])
    assert.deepEqual(rebalance.rows.map(formatRow), [
      'worse 0 6 0 → 2 2 2',
      'bad 3 0 0 → 1 1 1',
      '(even) 1 1 0 → 1 1 0',
    ])
  })

  test('if every service is even, the updates with the fewest restarts fill the empty node', () => {
    const rebalance = plan([
      [{ name: 'a' }, ['w1', 'w2']],
      [{ name: 'b' }, ['w1', 'w2']],
      [{ name: 'c' }, ['w1', 'w2']],
    ])
    const chosen = rebalance.rows.filter(({ isChosen }) => isChosen)
    assert.deepEqual(
      chosen.map(({ suggestedFor }) => suggestedFor),
      ['nodes', 'nodes'],
    )
    assert.deepEqual(rebalance.nodes.map(({ after }) => after).toSorted(), [2, 2, 2])
  })

  test('a node with half as many tasks as the others is not worth a restart', () => {
    const rebalance = plan([
      [{ name: 'a' }, ['w1', 'w2', 'w3']],
      [{ name: 'b' }, ['w1', 'w2']],
    ])
    assert.equal(createRebalanceSequence(rebalance), null)
    assert.equal(formatRebalance(rebalance), 'No service to rebalance now: w1 has 2 tasks, w3 has 1')
  })

  test('a service that already has a task on each of its nodes is not worth a restart', () => {
    const mounts = [{ Type: 'volume', Source: 'dbdata', Target: '/data' }]
    const rebalance = plan([
      [{ name: 'db', mounts }, [...repeat('w1', 4), ...repeat('w2', 3)]],
      [{ name: 'api', constraints: ['node.hostname != w3'] }, ['w1', 'w1', 'w2']],
    ])
    assert.equal(createRebalanceSequence(rebalance), null)
  })

  test('an empty swarm and a swarm without active nodes have their own texts', () => {
    assert.equal(
      formatRebalance(suggestRebalance(clusterOf({ nodes: NODES }))),
      'Already balanced: 0 tasks on each node',
    )
    assert.equal(
      formatRebalance(suggestRebalance(clusterOf({ nodes: NODES.slice(0, 1) }))),
      'No service to rebalance now: no node takes tasks',
    )
  })
})

describe('possible nodes', () => {
  test('a service is spread over the zones first, then over the nodes of each zone', () => {
    const nodes = [
      apiNode({ name: 'w1', labels: { zone: 'a' } }),
      ...['w2', 'w3'].map(name => apiNode({ name, labels: { zone: 'b' } })),
    ]
    const spread = preferring(apiService({ name: 'api', replicas: 4 }), 'node.labels.zone')
    assert.deepEqual(plan([[spread, ['w1', 'w1', 'w2', 'w3']]], { nodes }).rows.map(formatRow), ['(api) 2 1 1 → 2 1 1'])
    assert.deepEqual(plan([[spread, ['w1', 'w2', 'w2', 'w3']]], { nodes }).rows.map(formatRow), ['api 1 2 1 → 2 1 1'])
    assert.deepEqual(plan([[spread, ['w1', 'w1', 'w2', 'w2']]], { nodes }).rows.map(formatRow), ['api 2 2 0 → 2 1 1'])
  })

  test('nodes without free resources are ignored, but the reservations of the service itself do not count', () => {
    const half = { NanoCPUs: 1e9 }
    const nodes = ['w1', 'w2', 'w3'].map(name => apiNode({ name, resources: { NanoCPUs: 2e9, MemoryBytes: 2 ** 30 } }))
    const api = apiService({ name: 'api', replicas: 2, reservations: half })
    const other = apiService({ name: 'other', replicas: 1, reservations: { NanoCPUs: 2e9 } })
    const reserving = (service: string, slot: number, node: string, reservations: object) =>
      apiTask({ service, slot, node, reservations })
    const tasks = [
      reserving('api', 1, 'w1', half),
      reserving('api', 2, 'w1', half),
      reserving('other', 1, 'w3', { NanoCPUs: 2e9 }),
    ]
    const rebalance = suggestRebalance(clusterOf({ nodes, services: [api, other], tasks }))
    assert.deepEqual(formatRow(rebalance.rows[0] as RebalanceRow), 'api 2 0 → 1 1')
  })

  test('the limit of replicas per node and host ports are respected', () => {
    const port = { PublishedPort: 80, TargetPort: 80, Protocol: 'tcp', PublishMode: 'host' }
    assert.deepEqual(plan([[{ name: 'api', maxReplicasPerNode: 2 }, ['w1', 'w1', 'w2', 'w2']]]).rows.map(formatRow), [
      'api 2 2 0 → 1 2 1',
    ])
    assert.deepEqual(plan([[{ name: 'web', ports: [port] }, ['w1', 'w2']]]).rows.map(formatRow), [
      '(web) 1 1 0 → 1 1 0',
    ])
  })

  test('with start-first, a service is suggested only if the update certainly helps', () => {
    const order = { updateOrder: 'start-first' } as const
    assert.deepEqual(plan([[{ name: 'api', ...order }, ['w1', 'w1', 'w2']]]).rows[0]?.isChosen, false)
    assert.deepEqual(plan([[{ name: 'api', ...order }, repeat('w1', 6)]]).rows[0]?.isChosen, true)
  })

  test('a start-first update without room for additional tasks would get stuck', () => {
    const nodes = ['w1', 'w2'].map(name => apiNode({ name, labels: { [name]: '' } }))
    const words = { name: 'api', updateOrder: 'start-first', maxReplicasPerNode: 2 } as const
    const [row] = plan([[words, ['w1', 'w1', 'w2', 'w2']]], { nodes }).rows
    assert.deepEqual([row?.isChosen, row?.hasPrediction], [false, false])
  })
})

describe('services that are not suggested', () => {
  const mounting = (...mounts: readonly ApiMount[]) =>
    withContainer(apiService({ name: 'db', replicas: 3 }), { Image: 'db:1', Mounts: mounts })
  const onOneNode = repeat('w1', 3)
  const reasonFor = (words: Parameters<typeof swarm>[0][number][0], places = onOneNode, more = {}) =>
    reasonOf(plan([[words, places]], more).rows[0])

  const CASES: readonly [what: string, reason: string, expected: string][] = [
    ['a global service', reasonFor({ name: 'agent', mode: { Global: {} } }, []), 'never: global: one per node'],
    [
      'a job',
      reasonFor({ name: 'job', mode: { ReplicatedJob: {} } }, []),
      'never: a job: an update would run it again',
    ],
    ['a service without replicas', reasonFor({ name: 'api' }, []), 'never: scaled to 0'],
    [
      'a service below target',
      reasonFor(apiService({ name: 'api', replicas: 4 })),
      'never: below target: 3 of 4 running',
    ],
    ['a running update', reasonFor({ name: 'api', update: { State: 'updating' } }), 'never: its update is running'],
    ['a paused update', reasonFor({ name: 'api', update: { State: 'paused' } }), 'never: its update is paused'],
    [
      'a service that only one node can run',
      reasonFor({ name: 'api', constraints: ['node.hostname==w1'] }),
      'never: only w1 can run it',
    ],
    [
      'a service that no node can run',
      reasonFor({ name: 'api', constraints: ['node.hostname==w9'] }),
      'never: no active node has room for it',
    ],
    ['a single replica', reasonFor({ name: 'api' }, ['w1']), 'unless-chosen: one task: short outage'],
    [
      'a single replica with start-first',
      reasonFor({ name: 'api', updateOrder: 'start-first' }, ['w1']),
      'unless-chosen: one task',
    ],
    [
      'a volume',
      reasonFor(mounting({ Type: 'volume', Source: 'data', Target: '/data' })),
      'never: its data would stay behind: data',
    ],
    [
      'a directory',
      reasonFor(mounting({ Type: 'bind', Source: '/srv/db', Target: '/data' })),
      'never: its data would stay behind: /srv/db',
    ],
    ['a directory that is only read', reasonFor(mounting({ Type: 'bind', Source: '/srv/db', ReadOnly: true })), ''],
    ['the engine’s socket', reasonFor(mounting({ Type: 'bind', Source: '/var/run/docker.sock' })), ''],
    [
      'an anonymous volume',
      reasonFor(mounting({ Type: 'volume', Target: '/tmp' })),
      'never: its data would stay behind: the volume at /tmp',
    ],
    [
      'a volume with a network driver',
      reasonFor(mounting({ Type: 'volume', Source: 'd', VolumeOptions: { DriverConfig: { Name: 'rexray' } } })),
      '',
    ],
    [
      'a volume on NFS',
      reasonFor(
        mounting({
          Type: 'volume',
          Source: 'd',
          VolumeOptions: { DriverConfig: { Name: 'local', Options: { type: 'nfs4' } } },
        }),
      ),
      '',
    ],
  ]
  for (const [what, reason, expected] of CASES) {
    test(`${what}: ${expected === '' ? 'may be suggested' : expected}`, () => assert.equal(reason, expected))
  }

  test('they are not suggested even if they are uneven', () => {
    const rebalance = plan([
      [mounting({ Type: 'volume', Source: 'data' }), onOneNode],
      [{ name: 'one' }, ['w1']],
      [{ name: 'pinned', constraints: ['node.hostname==w1'] }, onOneNode],
    ])
    assert.equal(createRebalanceSequence(rebalance), null)
  })
})

describe('services that the user chooses', () => {
  const cluster = swarm([
    [{ name: 'api' }, [...repeat('w1', 3), ...repeat('w2', 3)]],
    [{ name: 'one' }, ['w1']],
    [{ name: 'pinned', constraints: ['node.hostname==w1'] }, ['w1']],
  ])
  const chosenWith = (choice: Partial<RebalanceChoice>) => {
    const rebalance = suggestRebalance(cluster, { added: [], refused: [], ...choice })
    return rebalance.rows.map(formatRow)
  }
  const ids = (...names: readonly string[]) => names.map(serviceIdOf)

  test('are updated after the suggested ones, and suggested ones can be removed', () => {
    assert.deepEqual(chosenWith({}), ['api 3 3 0 → 2 2 2', '(one) 1 0 0 → 1 0 0', '(pinned) 1 → 1'])
    assert.deepEqual(chosenWith({ added: ids('one') }), ['api 3 3 0 → 2 2 2', 'one 1 0 0 → 0 1 0', '(pinned) 1 → 1'])
    assert.deepEqual(chosenWith({ refused: ids('api') }), [
      '(api) 3 3 0 → 2 2 2',
      '(one) 1 0 0 → 1 0 0',
      '(pinned) 1 → 1',
    ])
  })

  test('cannot be services that only one node can run, or that do not exist', () => {
    assert.deepEqual(chosenWith({ added: ids('pinned', 'gone') }), chosenWith({}))
  })

  test('may be none', () => {
    const rebalance = suggestRebalance(cluster, { added: [], refused: ids('api') })
    assert.equal(formatRebalance(rebalance), 'Nothing chosen: w1 has 5 tasks, w3 has 0')
  })
})

function preferring(service: ApiService, ...spreads: readonly string[]): ApiService {
  return withTemplate(service, {
    Placement: { Preferences: spreads.map(descriptor => ({ Spread: { SpreadDescriptor: descriptor } })) },
  } as Partial<ApiTaskSpec>)
}

function withContainer(service: ApiService, container: ApiTaskSpec['ContainerSpec']): ApiService {
  return withTemplate(service, { ContainerSpec: container } as Partial<ApiTaskSpec>)
}

test('tasks are spread only over the nodes that have their GPUs and plugins', () => {
  const listGpus = (Value: number) => [{ DiscreteResourceSpec: { Kind: 'GPU', Value } }]
  const listPlugins = (...names: string[]) => ({ Engine: { Plugins: names.map(Name => ({ Type: 'Log', Name })) } })
  const equip = (w1: object, w2: object, w3: object) => [
    NODES[0],
    ...[w1, w2, w3].map((fields, index) => withDescription(NODES[index + 1], fields)),
  ]
  const rowsWith = (template: ApiTaskSpec, nodes: ApiReading['nodes']) =>
    plan([[withTemplate(apiService({ name: 'api', replicas: 6 }), template), repeat('w1', 6)]], { nodes }).rows.map(
      formatRow,
    )

  const gpus = (count: number) => ({ Resources: { GenericResources: listGpus(count) } })
  const needsGpu = { Resources: { Reservations: { GenericResources: listGpus(1) } } }
  assert.deepEqual(rowsWith(needsGpu, equip(gpus(6), gpus(2), {})), ['api 6 0 → 4 2'])
  const nodes = equip(listPlugins('loki'), listPlugins('loki'), listPlugins('local'))
  assert.deepEqual(rowsWith({ LogDriver: { Name: 'loki' } }, nodes), ['api 6 0 → 3 3'])
})
