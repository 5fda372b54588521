import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS } from '../../../source/basics/time-units.ts'
import type { ApiPort } from '../../../source/swarm/api/service.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import {
  explainDockerCounts,
  formatImage,
  formatImageChange,
  formatImageDifference,
  formatManagerStatus,
  formatPorts,
  formatReplicas,
  formatTaskState,
} from '../../../source/swarm/cluster/docker-format.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, NOW } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, serviceNamed, wellReading } from '../../helpers/builders/cluster.ts'
import { type ReportedSwarm, reportedCluster } from '../../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'

type ServiceOverrides = Omit<Parameters<typeof apiService>[0], 'name'>

const serviceWith = (overrides: ServiceOverrides, tasks: readonly ApiTask[] = []) =>
  serviceNamed(clusterOf({ ...wellReading, services: [apiService({ name: 'api', ...overrides })], tasks }), 'api')

test('REPLICAS shows running replicas, and the completions of a job', () => {
  const job = { mode: { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 5 } }, status: [2, 2, 3] } as const
  const stopping = apiTask({ service: 'api', slot: 3, node: 'w2', desired: 'shutdown' })
  const tasks = [...apiTasks('api', ['w1', 'w2']), stopping]
  const cases: readonly (readonly [ServiceOverrides, string])[] = [
    [{ replicas: 3, status: [3, 3] }, '2/3'],
    [{ replicas: 2, status: [3, 2], maxReplicasPerNode: 1 }, '2/2 (max 1 per node)'],
    [job, '2/2 (3/5 completed)'],
    [{ mode: { GlobalJob: {} }, status: [3, 2, 3] }, '2/2 (3/5 completed)'],
  ]
  for (const [overrides, text] of cases) assert.equal(formatReplicas(serviceWith(overrides, tasks), 0), text)
})

test('PORTS has the format of docker service ls, and marks host ports', () => {
  const port = (published: number, target: number, more: Partial<ApiPort> = {}): ApiPort => ({
    Protocol: 'tcp',
    PublishedPort: published,
    TargetPort: target,
    PublishMode: 'ingress',
    ...more,
  })
  const cases: readonly (readonly [readonly ApiPort[], string])[] = [
    [[], ''],
    [[port(8080, 80)], '*:8080->80/tcp'],
    [[port(81, 81), port(80, 80)], '*:80-81->80-81/tcp'],
    [[port(80, 80), port(443, 443)], '*:80->80/tcp, *:443->443/tcp'],
    [[port(53, 53, { Protocol: 'udp' }), port(53, 53)], '*:53->53/tcp, *:53->53/udp'],
    [[port(8080, 80), port(8081, 80)], '*:8080-8081->80/tcp'],
    [[port(9000, 90, { PublishMode: 'host' })], 'host:9000->90/tcp'],
    [[port(80, 80), port(81, 81, { PublishMode: 'host' })], '*:80->80/tcp, host:81->81/tcp'],
    [[port(0, 90, { PublishMode: 'host' })], 'host:any->90/tcp'],
    [[port(0, 90)], ''],
  ]
  for (const [ports, text] of cases) assert.equal(formatPorts(serviceWith({ ports }).service), text)
})

test('an image is shown without its digest', () => {
  assert.equal(formatImage('alpine:latest@sha256:0abc'), 'alpine:latest')
  assert.equal(formatImage('alpine'), 'alpine')
})

test('CURRENT STATE shows the capitalised state and its age', () => {
  const cluster = clusterOf({
    services: [apiService({ name: 'api' })],
    tasks: [apiTask({ service: 'api', slot: 1, createdAgoMs: 3 * HOUR_MS })],
  })
  const [task] = cluster.snapshot.tasks
  assert.ok(task)
  assert.equal(formatTaskState(task, 'running', NOW), 'Running 3 h')
  assert.equal(formatTaskState(task, 'running', NOW - 4 * HOUR_MS), 'Running 0 s')
  assert.equal(formatTaskState(task, 'running', task.stateAt + 119_000), 'Running 1 min')
})

test('MANAGER STATUS is empty for a node outside raft', () => {
  const cluster = clusterOf({
    nodes: [
      apiManager('m1', { isLeader: true }),
      apiManager('m2', { reachability: 'unreachable' }),
      apiManager('m3', { reachability: null }),
      apiNode({ name: 'w1' }),
    ],
  })
  const texts = ['m1', 'm2', 'm3', 'w1'].map(name => formatManagerStatus(nodeNamed(cluster, name).node, cluster.quorum))
  assert.deepEqual(texts, ['Leader', 'Unreachable', '', ''])
})

const explained = (cluster: ReturnType<typeof clusterOf>): Readonly<Record<string, string>> =>
  Object.fromEntries(cluster.services.map(entry => [entry.service.name, explainDockerCounts(entry, cluster)]))

test('2/1 in docker service ls is explained by a task of a removed node', () => {
  const mock: ReportedSwarm = REPORTED_SWARMS['ghost-tasks']
  assert.deepEqual(explained(reportedCluster(mock)), {
    scan: '',
    tidy: '',
    web: 'docker counts 2/1: 1 task of a removed node',
  })
})

test('2/1 in docker service ls is explained by tasks on a node that is down, or by stopping tasks', () => {
  const cluster = clusterOf({
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down' })],
    services: [apiService({ name: 'web', status: [3, 1] }), apiService({ name: 'api', status: [2, 1] })],
    tasks: [
      apiTask({ service: 'web', slot: 1, node: 'm1' }),
      apiTask({ service: 'web', slot: 1, node: 'w1', desired: 'shutdown', createdAgoMs: 1 }),
      apiTask({ service: 'web', slot: 1, node: 'w1', desired: 'shutdown', createdAgoMs: 2 }),
      apiTask({ service: 'api', slot: 1, node: 'm1' }),
      apiTask({ service: 'api', slot: 1, node: 'm1', desired: 'shutdown', createdAgoMs: 1 }),
    ],
  })
  assert.deepEqual(explained(cluster), {
    api: 'docker counts 2/1: 1 task stopping',
    web: 'docker counts 3/1: 2 tasks on w1, which is down',
  })
})

test('a change of the image shows only what differs', () => {
  const [a, b] = ['a', 'b'].map(digit => `@sha256:${digit.repeat(64)}`)
  for (const [from, to, expected] of [
    [`reg:5000/team/api:1.5${a}`, `reg:5000/team/api:1.6${b}`, 'api 1.5 → 1.6'],
    ['api:latest', `api:latest${b}`, 'api latest → latest@bbbbbbbbbbbb'],
    [`api${a}`, 'api:2', 'api aaaaaaaaaaaa → 2'],
    [`api:${'c'.repeat(40)}`, `api:sha-${'d'.repeat(40)}`, 'api cccccccccccc → sha-dddddddddddd'],
    ['api', 'api:2', 'api latest → 2'],
    [`old/api:1${a}`, `new/api:1${a}`, 'old/api:1 → new/api:1'],
  ])
    assert.equal(formatImageChange(from, to), expected)
})

test('an image keeps an @ that begins no digest, because masking finds a password by it', () => {
  assert.equal(formatImage('https://me:hunter2@registry/web@sha256:0a1b'), 'https://me:hunter2@registry/web')
  assert.doesNotMatch(
    formatImageDifference('https://me:hunter2@registry/web:1', 'https://me:hunter2@registry/web:2'),
    /hunter2/,
  )
})

test("docker's count names all nodes that are down", () => {
  const names = ['pi1', 'pi2', 'pi3']
  const cluster = clusterOf({
    nodes: names.map(name => apiNode({ name, state: 'down' })),
    services: [apiService({ name: 'web', replicas: 3 })],
    tasks: names.map((node, index) => apiTask({ service: 'web', slot: index + 1, node, desired: 'shutdown' })),
  })
  assert.deepEqual(explained(cluster), { web: 'docker counts 3/3: 3 tasks on pi1, pi2 and pi3, which are down' })
})
