import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { withTemplate } from '../../helpers/builders/placement.ts'

type ServiceFields = Partial<Parameters<typeof apiService>[0]>
type TaskFields = Partial<Parameters<typeof apiTask>[0]>

const withWorker = (fields: Partial<Parameters<typeof apiNode>[0]> = {}) => ({
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2', ...fields })],
})

const web = (nodes = ['m1', 'm1', 'w1', 'w1'], fields: ServiceFields = {}) => ({
  ...withWorker(),
  services: [apiService({ name: 'web', replicas: nodes.length, ...fields })],
  tasks: apiTasks('web', nodes),
})

/** `web` leaves w2 out, and `other` has these tasks. */
const withOther = (tasks: readonly TaskFields[], fields: ServiceFields = {}) => ({
  ...web(),
  services: [...web().services, apiService({ name: 'other', ...fields })],
  tasks: [...web().tasks, ...tasks.map(task => apiTask({ service: 'other', slot: 1, node: 'w1', ...task }))],
})

const fresh = { createdAgoMs: SECOND_MS }
const crashes = [10, 20, 30].map(seconds => ({
  ...{ state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 },
  createdAgoMs: seconds * SECOND_MS,
}))

const findTip = (reading: Partial<ApiReading>) =>
  judgeCluster(clusterOf(reading)).advice.find(({ kind }) => kind === 'idle-node')

describe('a node gets the tip to rebalance', () => {
  const onEachNode = ['m1', 'w1', 'w2'].map(node => ({ slot: 0, node }))
  const TABLE: readonly (readonly [string, Partial<ApiReading>])[] = [
    ['if it has no tasks', web()],
    ['if it has only global tasks', withOther(onEachNode, { mode: { Global: {} } })],
    ['if its tasks have ended', withOther([{}, { node: 'w2', state: 'shutdown', createdAgoMs: 9e6 }])],
    [
      'beside a task that no node accepts',
      withOther([{ node: undefined, state: 'pending', error: 'no suitable node' }]),
    ],
    [
      'while a crash loop waits there',
      withOther([...crashes, { node: 'w2', state: 'ready', desired: 'ready', ...fresh }]),
    ],
    ['while a crash loop runs there', withOther([...crashes, { node: 'w2', ...fresh }])],
  ]
  for (const [name, reading] of TABLE)
    test(name, () => assert.equal(findTip(reading)?.text, 'w2 is idle, and a rebalance would move tasks there'))

  test('behind many services that are more uneven, but cannot move there', () => {
    const names = Array.from({ length: 24 }, (_, index) => `fixed${index}`)
    const mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }]
    const services = names.map((name, index) => {
      const service = apiService({ name, replicas: 4, constraints: index % 2 === 0 ? ['node.hostname!=w2'] : [] })
      return index % 2 === 0 ? service : withTemplate(service, { ContainerSpec: { Image: 'db:16', Mounts: mounts } })
    })
    const tasks = names.flatMap(name => apiTasks(name, ['w1', 'w1', 'w1', 'w1']))
    const reading = { ...web(), services: [...services, ...web().services], tasks: [...tasks, ...web().tasks] }
    assert.equal(findTip(reading)?.subjects[0]?.name, 'w2')
  })

  test('together with equal nodes, because Swarm chooses among them by chance', () => {
    assert.deepEqual(
      findTip(web(['w1', 'w1']))?.subjects.map(({ name }) => name),
      ['m1', 'w2'],
    )
  })

  test('with the command, and as no problem', () => {
    assert.match(findTip(web())?.helps.join() ?? '', /:rebalance/)
    assert.equal(findTip(web())?.severity, 'advice')
    assert.doesNotMatch(JSON.stringify(judgeCluster(clusterOf(web())).problems), /w2/)
  })
})

describe('a node gets no tip to rebalance', () => {
  const TABLE: readonly (readonly [string, Partial<ApiReading>])[] = [
    ['if it has a replica', web(['m1', 'm1', 'm1', 'm1', 'w1', 'w2'])],
    ['if the other nodes have one task each', web(['m1', 'w1'])],
    ['if a constraint excludes it', web(undefined, { constraints: ['node.hostname!=w2'] })],
    ['if the tasks move only between other nodes', web(['m1', 'm1', 'm1'], { constraints: ['node.hostname!=w2'] })],
    [
      'if it is too small',
      {
        ...web(undefined, { reservations: { MemoryBytes: 2 ** 20 } }),
        ...withWorker({ resources: { MemoryBytes: 1 } }),
      },
    ],
    ['if it is paused', { ...web(), ...withWorker({ availability: 'pause' }) }],
    ['if it is down', { ...web(), ...withWorker({ state: 'down' }) }],
    ['in a maintenance', { ...web(), ...withWorker({ labels: { 'swarmtop.maintenance': 'ops' } }) }],
    ['while a task starts', withOther([{ state: 'starting', ...fresh }])],
    ['while a task waits for the scheduler', withOther([{ state: 'pending', node: undefined, ...fresh }])],
    ['while a task stops', withOther([fresh, { desired: 'shutdown' }])],
    ['during an update', withOther([{}], { update: { State: 'updating' } })],
  ]
  for (const [name, reading] of TABLE)
    test(name, () => assert.ok(!findTip(reading)?.subjects.some(subject => subject.name === 'w2')))
})
