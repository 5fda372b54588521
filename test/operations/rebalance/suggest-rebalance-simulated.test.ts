import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { type RebalanceRow, suggestRebalance } from '../../../source/operations/rebalance/suggest-rebalance.ts'
import type { ApiInfo, ApiVersion } from '../../../source/swarm/api/info.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { stateRank } from '../../../source/swarm/rules/task-states.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { seeded } from '../../helpers/properties.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

type RandomService = {
  readonly replicas: number | 'global'
  readonly order: 'stop-first' | 'start-first'
  readonly parallelism: number
  readonly memoryBytes: number
  readonly maxReplicasPerNode: number
  readonly isPinned: boolean
}

const randomService: fc.Arbitrary<RandomService> = fc.record({
  replicas: fc.oneof({ weight: 6, arbitrary: fc.integer({ min: 1, max: 9 }) }, fc.constant('global' as const)),
  order: fc.constantFrom('stop-first', 'start-first'),
  parallelism: fc.constantFrom(1, 1, 2, 0),
  memoryBytes: fc.constantFrom(0, 0.5e9),
  maxReplicasPerNode: fc.constantFrom(0, 0, 4),
  isPinned: fc.boolean(),
})

const NODES = ['node1', 'node2', 'node3', 'node4', 'node5'] as const
const seed = fc.integer({ min: 0, max: 1_000_000 })
const away = fc.uniqueArray(fc.constantFrom(...NODES), { minLength: 1, maxLength: 3 })

test('a planned rebalance makes no service less even, and does not change other services', async () => {
  await fc.assert(
    fc.property(seed, away, fc.array(randomService, { minLength: 1, maxLength: 5 }), (seed, away, services) => {
      const swarm = createUnevenSwarm(seed, away, services)
      const before = readCluster(swarm)
      const { rows } = suggestRebalance(before)
      for (const { entry } of rows.filter(({ isChosen }) => isChosen)) forceUpdate(swarm, entry.service.name)
      const after = readCluster(swarm)
      for (const row of rows) {
        if (row.isChosen)
          assert.ok(differenceIn(after, row) <= row.difference.now, `${row.entry.service.name} is worse`)
        else assert.deepEqual(tasksOf(after, row), tasksOf(before, row), `${row.entry.service.name} was renewed`)
      }
      const uneven = suggestRebalance(after).rows.filter(({ suggestedFor }) => suggestedFor === 'service')
      const stillUneven = uneven.filter(({ entry }) =>
        rows.some(row => row.isChosen && row.entry.service.id === entry.service.id),
      )
      assert.deepEqual(
        stillUneven.map(({ entry }) => entry.service.name),
        [],
        'one update was not enough',
      )
    }),
    seeded(15),
  )
})

/** Creates services while some nodes are drained, then activates these nodes again. */
function createUnevenSwarm(seed: number, away: readonly string[], services: readonly RandomService[]): SimulatedSwarm {
  const swarm = simulatedSwarm({ seed, memoryBytes: 8e9, images: { redis: {} } })
  for (const node of away) swarm.changeNode(node, { Availability: 'drain' })
  swarm.pass(1_000)
  for (const [index, service] of services.entries()) {
    const { replicas, order, parallelism, memoryBytes, maxReplicasPerNode, isPinned } = service
    const spec = serviceSpec(`s${index}`, {
      replicas,
      maxReplicasPerNode,
      update: { Order: order, Parallelism: parallelism, Monitor: 1e9 },
      ...(memoryBytes > 0 && { memoryBytes }),
    })
    const { TaskTemplate: template } = spec
    const mount = { Type: 'volume', Source: 'data', Target: '/data' }
    const container = { ...template?.ContainerSpec, ...(isPinned && { Mounts: [mount] }) }
    swarm.create({ ...spec, TaskTemplate: { ...template, ContainerSpec: container } })
  }
  swarm.pass(60_000)
  for (const node of away) swarm.changeNode(node, { Availability: 'active' })
  swarm.pass(30_000)
  return swarm
}

function forceUpdate(swarm: SimulatedSwarm, name: string): void {
  const answer = swarm.changeService(name, spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: (spec.TaskTemplate?.ForceUpdate ?? 0) + 1 },
  }))
  assert.equal(answer.status, 200, answer.body)
  swarm.pass(300_000)
  const state = swarm.services().find(({ Spec: spec }) => spec?.Name === name)?.UpdateStatus?.State
  assert.equal(state, 'completed')
}

function readCluster(swarm: SimulatedSwarm): Cluster {
  const read = (path: string) => swarm.call('GET', path).value
  return clusterOf({
    info: read('/info') as ApiInfo,
    version: read('/version') as ApiVersion,
    nodes: swarm.nodes(),
    services: swarm.services(),
    tasks: swarm.tasks(),
  })
}

function differenceIn(cluster: Cluster, { entry }: RebalanceRow): number {
  return (
    suggestRebalance(cluster).rows.find(row => row.entry.service.id === entry.service.id)?.difference.now ?? Number.NaN
  )
}

const tasksOf = (cluster: Cluster, { entry }: RebalanceRow): readonly string[] =>
  cluster.snapshot.tasks
    .filter(task => task.serviceId === entry.service.id && stateRank(task.desired) <= stateRank('running'))
    .map(({ id }) => id)
    .toSorted()
