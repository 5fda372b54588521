import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { runToEnd } from '../../../source/basics/steps.ts'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { findBrokenObjects } from '../../../source/swarm/doctor/broken-objects.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { type ProcessedReading, processReading } from '../../../source/swarm/process-reading.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { type Task, withSeenState } from '../../../source/swarm/snapshot/task.ts'
import { apiManager, apiNode, apiReading, apiService, apiTask, timeAgo } from '../../helpers/builders/api.ts'
import { seeded } from '../../helpers/properties.ts'

const NODES = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]
const SERVICES = [apiService({ name: 'api', replicas: 2 }), apiService({ name: 'db' })]
const TASKS = [
  apiTask({ service: 'api', slot: 1, node: 'w1' }),
  apiTask({ service: 'api', slot: 2, node: 'w2' }),
  apiTask({ service: 'db', slot: 1, node: 'w2' }),
]
const buildNext = (previous: Cluster | null, overrides: Partial<ApiReading> = {}): Cluster =>
  runToEnd(processReading(apiReading({ nodes: NODES, services: SERVICES, tasks: TASKS, ...overrides }), { previous }))
    .cluster

/** The names of the nodes and services that were built again. */
function findRebuilt(before: Cluster, after: Cluster): readonly string[] {
  return [
    ...after.nodes.filter(node => !before.nodes.includes(node)).map(({ name }) => name),
    ...after.services.filter(service => !before.services.includes(service)).map(({ service }) => service.name),
  ]
}

const CASES: readonly (readonly [change: string, overrides: Partial<ApiReading>, rebuilt: readonly string[]])[] = [
  ['nothing', {}, []],
  [
    'a task',
    { tasks: [...TASKS.slice(0, 2), apiTask({ service: 'db', slot: 1, node: 'w2', state: 'failed' })] },
    ['w2', 'db'],
  ],
  ['a removed task', { tasks: TASKS.slice(1) }, ['w1', 'api']],
  ['a service', { services: [apiService({ name: 'api', replicas: 3 }), ...SERVICES.slice(1)] }, ['api']],
  [
    'a node, on which the services of its tasks depend',
    { nodes: NODES.with(1, apiNode({ name: 'w1', state: 'down' })) },
    ['w1', 'api'],
  ],
  ['a new node', { nodes: [...NODES, apiNode({ name: 'w3' })] }, ['w3']],
  ['a new service', { services: [...SERVICES, apiService({ name: 'web' })] }, ['web']],
  ['a removed service, by whose name the tasks of a node are sorted', { services: SERVICES.slice(0, 1) }, ['w2']],
]

for (const [change, overrides, rebuilt] of CASES) {
  test(`only changed nodes and services are built again: ${change}`, () => {
    const before = buildNext(null)
    const after = buildNext(before, overrides)
    assert.deepEqual(findRebuilt(before, after), rebuilt)
  })
}

test('the earlier cluster does not affect the result', async () => {
  const states = ['running', 'failed', 'shutdown', 'pending'] as const
  const tasks = ['api', 'db', 'gone'].flatMap(service =>
    [1, 2].flatMap(slot =>
      ['w1', 'w2', 'w3'].flatMap(node =>
        states.flatMap(state =>
          // A late end, a time that another task has too, and a wrong clock.
          [10 * MINUTE_MS, 2 * HOUR_MS].map(stateAgoMs => {
            const id = `${service}${slot}${node === 'w1'}`
            return {
              ...apiTask({
                service,
                slot,
                node,
                state,
                id,
                createdAgoMs: node === 'w1' ? HOUR_MS : 30 * MINUTE_MS,
                stateAgoMs,
              }),
              UpdatedAt: timeAgo(0),
            }
          }),
        ),
      ),
    ),
  )
  const nodes = [
    ...NODES,
    apiNode({ name: 'w3' }),
    apiNode({ name: 'w1', state: 'down' }),
    apiNode({ name: 'w2', id: 'other' }),
  ]
  const services = [
    ...SERVICES,
    apiService({ name: 'api', mode: { Global: {} } }),
    apiService({ name: 'gone' }),
    { ...apiService({ name: 'a-renamed-db' }), ID: apiService({ name: 'db' }).ID },
  ]
  const { info } = apiReading({})
  const change = fc.record(
    {
      nodes: fc.shuffledSubarray(nodes),
      services: fc.shuffledSubarray(services),
      tasks: fc.shuffledSubarray(tasks, { maxLength: 12 }),
      info: fc.record({ node: fc.constantFrom(...nodes), agoMs: fc.nat(600_000) }).map(({ node, agoMs }) => ({
        ...info,
        SystemTime: timeAgo(-agoMs),
        Swarm: { ...info.Swarm, NodeID: node.ID },
      })),
    },
    { requiredKeys: [] },
  )
  await fc.assert(
    fc.property(fc.array(change, { minLength: 2, maxLength: 8, size: 'max' }), changes => {
      let previous: Cluster | null = null
      let reading = apiReading({ nodes: NODES, services: SERVICES, tasks: TASKS })
      for (const overrides of changes) {
        reading = { ...reading, ...overrides }
        const { cluster }: ProcessedReading = runToEnd(processReading(reading, { previous }))
        // Only the seen states of tasks come from earlier readings.
        const recall = (task: Task) =>
          withSeenState(task, cluster.snapshot.tasks.find(({ id }) => id === task.id)?.seen ?? task.seen)
        assert.deepEqual(
          listResults(cluster),
          listResults(buildCluster(readSnapshot(structuredClone(reading), undefined, recall))),
        )
        previous = cluster
      }
    }),
    seeded(200),
  )
})

function listResults(cluster: Cluster) {
  const findings = diagnose(cluster)
  return { cluster, findings, broken: [...findBrokenObjects(cluster, findings)] }
}
