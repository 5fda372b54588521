import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiNode, ApiResources } from '../../../../source/swarm/api/node.ts'
import type { ApiPort, ApiService } from '../../../../source/swarm/api/service.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { formatPlacementObstacle } from '../../../../source/swarm/cluster/placement/format-obstacle.ts'
import {
  explainMissingNodes,
  findEligibleNodes,
  findPlacementObstacles,
} from '../../../../source/swarm/cluster/placement/placement.ts'
import { apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'
import { withDescription, withTemplate } from '../../../helpers/builders/placement.ts'

const GIB = 2 ** 30
/** Two cores and 4 GiB. */
const W1 = apiNode({ name: 'w1' })

type Setup = {
  readonly node?: ApiNode
  readonly others?: readonly ApiService[]
  readonly tasks?: readonly ApiTask[]
}

/** Why w1 cannot take another task of the service `web`. */
function explain(web: ApiService, { node = W1, others = [], tasks = [] }: Setup = {}): string {
  const cluster = clusterOf({ nodes: [node], services: [web, ...others], tasks })
  const [found] = findPlacementObstacles(serviceNamed(cluster, 'web').service, null, cluster)
  return found?.obstacle ? formatPlacementObstacle(found.obstacle) : 'fits'
}

const web = (fields: Omit<Parameters<typeof apiService>[0], 'name'> = {}): ApiService =>
  apiService({ name: 'web', ...fields })

test('only a node that is ready and active takes tasks', () => {
  const on = (fields: Omit<Parameters<typeof apiNode>[0], 'name'>) =>
    explain(web(), { node: apiNode({ name: 'w1', ...fields }) })
  assert.equal(on({}), 'fits')
  assert.equal(on({ state: 'down' }), 'down')
  assert.equal(on({ state: 'unknown' }), 'not ready (unknown)')
  assert.equal(on({ availability: 'drain' }), 'drained')
  assert.equal(on({ availability: 'pause' }), 'paused: gets no new tasks')
  assert.equal(on({ state: 'down', availability: 'drain' }), 'down')
})

describe('reservations', () => {
  const beside = (held: ApiResources, reservations: ApiResources, state = 'running', desired = 'running') =>
    explain(web({ reservations }), {
      others: [apiService({ name: 'db' })],
      tasks: [apiTask({ service: 'db', slot: 1, node: 'w1', reservations: held, state, desired })],
    })

  test('memory that fits exactly fits, and one byte more does not', () => {
    assert.equal(beside({ MemoryBytes: GIB }, { MemoryBytes: 3 * GIB }), 'fits')
    assert.equal(
      beside({ MemoryBytes: GIB }, { MemoryBytes: 3 * GIB + 1 }),
      'not enough memory: needs 3.0 GiB, 3.0 GiB free',
    )
  })

  test('CPU that fits exactly fits, and a billionth more does not', () => {
    assert.equal(beside({ NanoCPUs: 5e8 }, { NanoCPUs: 15e8 }), 'fits')
    assert.equal(beside({ NanoCPUs: 5e8 }, { NanoCPUs: 15e8 + 1 }), 'not enough CPU: needs 1.5, 1.5 free')
  })

  test('an overbooked node has nothing free, and still takes a task without reservations', () => {
    const tooMuch = { NanoCPUs: 3e9, MemoryBytes: 5 * GIB }
    assert.equal(beside(tooMuch, {}), 'fits')
    assert.equal(beside(tooMuch, { NanoCPUs: 1e9 }), 'not enough CPU: needs 1, 0 free')
    assert.equal(
      beside({ MemoryBytes: 5 * GIB }, { MemoryBytes: GIB / 2 }),
      'not enough memory: needs 512 MiB, 0 MiB free',
    )
  })

  test('a task holds its reservation from its assignment until it has ended', () => {
    const fitsBeside = (state: string, desired: string) =>
      beside({ MemoryBytes: 4 * GIB }, { MemoryBytes: GIB }, state, desired) === 'fits'
    assert.equal(fitsBeside('pending', 'running'), true)
    assert.equal(fitsBeside('assigned', 'running'), false)
    assert.equal(fitsBeside('running', 'shutdown'), false)
    assert.equal(fitsBeside('complete', 'shutdown'), true)
  })

  test('a pending task is checked with its own reservation, and only on the node that it is bound to', () => {
    const task = apiTask({ service: 'web', node: 'w2', state: 'pending', reservations: { MemoryBytes: 5 * GIB } })
    const nodes = [W1, apiNode({ name: 'w2' })]
    const cluster = clusterOf({ nodes, services: [web({ mode: { Global: {} } })], tasks: [task] })
    const { service } = serviceNamed(cluster, 'web')
    const found = findPlacementObstacles(service, cluster.snapshot.tasks[0] ?? null, cluster)
    assert.deepEqual(
      found.map(({ node, obstacle }) => `${node.name} ${obstacle?.kind}`),
      ['w2 memory'],
    )
  })
})

test('the first constraint that a node misses is named', () => {
  const node = apiNode({ name: 'w1', labels: { zone: 'a' } })
  const under = (...constraints: string[]) => explain(web({ constraints }), { node })
  assert.equal(under('node.labels.zone==a', 'node.role==worker'), 'fits')
  assert.equal(under('node.labels.zone==a', 'node.role==manager', 'node.id==x'), 'does not meet node.role==manager')
  assert.equal(under('no operator'), 'does not meet no operator')
})

test('one platform of the image must match in system and architecture', () => {
  const fits = (Architecture: string, ...platforms: string[]) => {
    const Platforms = platforms.map(text => ({ OS: text.split('/')[0] ?? '', Architecture: text.split('/')[1] ?? '' }))
    const node = withDescription(W1, { Platform: { OS: 'linux', Architecture } })
    return explain(withTemplate(web(), { Placement: { Platforms } }), { node }) === 'fits'
  }
  assert.equal(fits('armv7l'), true)
  assert.equal(fits('x86_64', 'linux/arm64', 'linux/amd64'), true)
  assert.equal(fits('amd64', 'linux/x86_64'), true)
  assert.equal(fits('aarch64', 'linux/arm64'), true)
  assert.equal(fits('aarch64', 'linux/amd64'), false)
  assert.equal(fits('x86_64', 'windows/amd64'), false)
  assert.equal(fits('armv7l', 'linux/arm'), false)
  assert.equal(fits('armv7l', 'linux/'), true)
  assert.equal(fits('x86_64', '/amd64'), true)
})

test('a host port is taken by a task that has not ended, with the same number and protocol', () => {
  const HTTP: ApiPort = { Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }
  const beside = (held: ApiPort, wanted: ApiPort, state = 'running') =>
    explain(web({ ports: [wanted] }), {
      others: [apiService({ name: 'proxy', ports: [held] })],
      tasks: [apiTask({ service: 'proxy', slot: 1, node: 'w1', state, desired: 'shutdown' })],
    })
  assert.equal(beside(HTTP, HTTP), 'port 80/tcp is used by proxy')
  assert.equal(beside(HTTP, HTTP, 'shutdown'), 'fits')
  assert.equal(beside(HTTP, { ...HTTP, PublishedPort: 81 }), 'fits')
  assert.equal(beside(HTTP, { ...HTTP, Protocol: 'udp' }), 'fits')
  assert.equal(beside({ ...HTTP, PublishMode: 'ingress' }, HTTP), 'fits')
  assert.equal(beside({ ...HTTP, PublishedPort: 0 }, { ...HTTP, PublishedPort: 0 }), 'fits')
})

test('the limit per node counts the tasks of the service that are meant to run', () => {
  const first = apiTask({ service: 'web', slot: 1, node: 'w1' })
  const second = (fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
    apiTask({ service: 'web', slot: 2, node: 'w1', ...fields })
  const limited = (maxReplicasPerNode: number, ...tasks: ApiTask[]) =>
    explain(web({ maxReplicasPerNode }), { others: [apiService({ name: 'db' })], tasks })
  assert.equal(limited(2, first), 'fits')
  assert.equal(limited(2, first, second()), 'already has 2 replicas, the limit per node')
  assert.equal(limited(0, first, second()), 'fits')
  assert.equal(limited(2, first, second({ desired: 'shutdown' })), 'fits')
  assert.equal(limited(2, first, second({ state: 'failed', desired: 'running' })), 'fits')
  assert.equal(limited(2, first, second({ service: 'db' })), 'fits')
})

test('a constraint is named first, and otherwise the first obstacle in the order of the scheduler', () => {
  const fields = { maxReplicasPerNode: 1 }
  const tasks = [apiTask({ service: 'web', slot: 1, node: 'w1' })]
  const reservations = { NanoCPUs: 3e9, MemoryBytes: 5 * GIB }
  assert.match(explain(web({ ...fields, reservations }), { tasks }), /^not enough CPU/)
  assert.match(explain(web({ ...fields, reservations: { MemoryBytes: 5 * GIB } }), { tasks }), /^not enough memory/)
  assert.match(explain(web({ constraints: ['node.role==manager'], reservations }), { tasks }), /^does not meet/)
})

describe('the nodes that constraints leave', () => {
  const nodes = [
    apiNode({ name: 'a', labels: { zone: 'a', disk: 'ssd' } }),
    apiNode({ name: 'b', labels: { zone: 'b', kind: 'off' }, state: 'down' }),
    apiNode({ name: 'c', labels: { zone: 'c', kind: 'off' }, availability: 'drain' }),
    apiNode({ name: 'd', labels: { zone: 'd' }, state: 'unknown' }),
  ]
  const under = (...constraints: string[]) => {
    const cluster = clusterOf({ nodes, services: [web({ constraints })] })
    const { service } = serviceNamed(cluster, 'web')
    const eligible = findEligibleNodes(service, cluster.nodes).map(({ name }) => name)
    return { eligible, reason: explainMissingNodes(service, cluster.nodeById) }
  }

  test('a global service keeps its task on a node whose state is unknown', () => {
    assert.deepEqual(under(), { eligible: ['a', 'd'], reason: null })
    assert.deepEqual(under('node.labels.zone==a'), { eligible: ['a'], reason: null })
    assert.deepEqual(under('no operator'), { eligible: [], reason: null })
  })

  for (const [constraints, reason] of [
    [['node.labels.zone==b'], 'b is down, and no other node meets node.labels.zone==b'],
    [['node.labels.zone==c'], 'c is drained, and no other node meets node.labels.zone==c'],
    [['node.labels.kind==off'], 'no available node meets node.labels.kind==off'],
    [['node.labels.disk==ssd', 'node.labels.zone==x'], 'no node meets node.labels.zone==x'],
    [
      ['node.labels.disk==ssd', 'node.labels.zone==d'],
      'no node meets node.labels.disk==ssd and node.labels.zone==d together',
    ],
  ] as const) {
    test(reason, () => assert.deepEqual(under(...constraints), { eligible: [], reason }))
  }
})
