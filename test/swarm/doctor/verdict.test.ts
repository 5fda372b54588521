import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, nodeIdOf, timeAgo } from '../../helpers/builders/api.ts'
import { clusterOf, problemsIn, verdictOf, wellReading } from '../../helpers/builders/cluster.ts'

const THREE = [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3')]

/** The verdict on a reading and its problems, the worst first. */
function problemsOf(overrides: Partial<ApiReading>): readonly string[] {
  const cluster = clusterOf({ nodes: THREE, ...overrides })
  return [verdictOf(cluster), ...problemsIn(cluster).map(({ severity, text }) => `${severity}: ${text}`)]
}

test('a healthy swarm has no problems', () => {
  assert.deepEqual(problemsOf(wellReading), ['healthy'])
})

test('a node is down', () => {
  const nodes = [...THREE, apiNode({ name: 'w1', state: 'down', message: 'heartbeat failure' })]
  assert.deepEqual(problemsOf({ nodes }), ['degraded', 'degraded: w1 is down: heartbeat failure'])
})

test('a manager is unreachable, then down too', () => {
  const killed = apiManager('m3', { reachability: 'unreachable' })
  assert.deepEqual(problemsOf({ nodes: [...THREE.slice(0, 2), killed] }), [
    'degraded',
    'degraded: Manager m3 is unreachable',
    "advice: If one more manager fails, you can't change the swarm",
  ])
  const down = apiManager('m3', { reachability: 'unreachable', state: 'down', message: 'heartbeat failure' })
  assert.deepEqual(problemsOf({ nodes: [...THREE.slice(0, 2), down] }), [
    'degraded',
    'degraded: m3 is down and unreachable: heartbeat failure',
    "advice: If one more manager fails, you can't change the swarm",
    'advice: m3 is down but counts toward the majority until you demote it',
  ])
})

test('the quorum is lost, but the leader has not stepped down yet', () => {
  const lost = (name: string) => apiManager(name, { reachability: 'unreachable' })
  assert.deepEqual(problemsOf({ nodes: [...THREE.slice(0, 1), lost('m2'), lost('m3')] }), [
    'critical',
    'critical: The leader reaches 1 of 3 managers, and 2 are needed',
    'degraded: Manager m2 is unreachable',
    'degraded: Manager m3 is unreachable',
  ])
})

/** Whether the doctor reports the one task of `api` as stuck. */
const isStuck = (overrides: Partial<ApiReading>) =>
  diagnose(clusterOf({ nodes: THREE, ...overrides })).some(({ kind }) => kind === 'stuck-task')

test('a task is stuck only after 3 attempts of its health check', () => {
  const api = apiService({ name: 'api' })
  const TaskTemplate = { ContainerSpec: { Image: 'api:1', Healthcheck: { Interval: 300e9 } } }
  const isStuckAfter = (stateAgoMs: number) =>
    isStuck({
      services: [{ ...api, Spec: { ...api.Spec, TaskTemplate } }],
      tasks: [apiTask({ service: 'api', slot: 1, node: 'm1', state: 'starting', stateAgoMs })],
    })
  assert.deepEqual(
    [15, 30].map(minutes => isStuckAfter(minutes * 60_000)),
    [false, true],
  )
})

test('a task without a timestamp is not reported as stuck', () => {
  const task = apiTask({ service: 'api', slot: 1, node: 'm1', state: 'preparing' })
  assert.equal(
    isStuck({ services: [apiService({ name: 'api' })], tasks: [{ ...task, Status: { State: 'preparing' } }] }),
    false,
  )
})

test('advice does not change the verdict', () => {
  const [m1, m2] = THREE
  assert.ok(m1 && m2)
  assert.deepEqual(problemsOf({ nodes: [m1] }), [
    'healthy',
    "advice: Only one manager. If it fails, you can't change the swarm",
  ])
  assert.deepEqual(problemsOf({ nodes: [...THREE, apiManager('m4')] }), [
    'healthy',
    'advice: 4 managers are no safer than 3. Use an odd number',
  ])
  const inZone = (name: string, zone: string) => apiManager(name, { isLeader: name === 'm1', labels: { zone } })
  assert.deepEqual(problemsOf({ nodes: [inZone('m1', 'a'), inZone('m2', 'a'), inZone('m3', 'b')] }), [
    'healthy',
    "advice: If zone a fails, you can't change the swarm: 2 of 3 managers are there",
  ])
})

test('a manager that never joined raft, and a node that has not reported to a new leader', () => {
  const unknown = { state: 'unknown', message: 'Node moved to "unknown" state' } as const
  assert.deepEqual(
    problemsOf({ nodes: [...THREE, apiManager('m4', { reachability: null }), apiNode({ name: 'w1', ...unknown })] }),
    [
      'degraded',
      'degraded: m4 should be a manager but has not joined',
      'degraded: w1 is unknown: Node moved to "unknown" state',
    ],
  )
  const justNow = { ...apiNode({ name: 'w1', ...unknown }), UpdatedAt: timeAgo(MINUTE_MS - 1) }
  assert.deepEqual(problemsOf({ nodes: [...THREE, justNow] }), [
    'healthy',
    'advice: w1 is unknown: Node moved to "unknown" state',
  ])
})

test('a service below its target has a cause; without a running task it is critical', () => {
  const services = [apiService({ name: 'api', replicas: 2 })]
  const error = 'no suitable node (insufficient resources on 3 nodes)'
  const pending = (slot: number) => apiTask({ service: 'api', slot, state: 'pending', error })
  assert.deepEqual(problemsOf({ services, tasks: [...apiTasks('api', ['m1']), pending(2)] }), [
    'degraded',
    `degraded: api: 1 of 2 running; ${error}`,
  ])
  assert.deepEqual(problemsOf({ services, tasks: [pending(1), pending(2)] }), [
    'critical',
    `critical: api: 0 of 2 running; ${error}`,
  ])
})

test('a service whose node is down', () => {
  const nodes = [...THREE, apiNode({ name: 'w1', state: 'down' })]
  const services = [apiService({ name: 'api', replicas: 2 })]
  assert.deepEqual(problemsOf({ nodes, services, tasks: apiTasks('api', ['m1', 'w1']) }), [
    'degraded',
    'degraded: w1 is down',
    'degraded: api: 1 of 2 running; w1 is down',
  ])
})

test('a service scaled to 0 is not a problem', () => {
  assert.deepEqual(problemsOf({ services: [apiService({ name: 'api', replicas: 0 })] }), ['healthy'])
})

test('a paused update or rollback, with its message', () => {
  const paused = (State: string) => ({
    services: [apiService({ name: 'api', update: { State, Message: 'update paused due to failure' } })],
    tasks: apiTasks('api', ['m1']),
  })
  assert.deepEqual(problemsOf(paused('paused')), [
    'degraded',
    'degraded: The update of api is paused: update paused due to failure',
  ])
  assert.deepEqual(problemsOf(paused('rollback_paused')), [
    'degraded',
    'degraded: The rollback of api is paused: update paused due to failure',
  ])
  assert.deepEqual(problemsOf(paused('updating')), ['healthy'])
})

test('a failing job makes the swarm degraded, never critical', () => {
  const job = apiService({ name: 'job', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } })
  const tasks = [
    apiTask({ service: 'job', node: 'm1', state: 'failed', error: 'task: non-zero exit (1)', createdAgoMs: 9_000 }),
    apiTask({ service: 'job', node: 'm1', state: 'ready', desired: 'ready', createdAgoMs: 1_000 }),
  ]
  assert.deepEqual(problemsOf({ services: [job], tasks }), [
    'degraded',
    'degraded: Job job will run again: task: non-zero exit (1)',
  ])
})

test('a drained node that still runs tasks', () => {
  const nodes = [...THREE, apiNode({ name: 'w1', availability: 'drain' })]
  const job = apiService({ name: 'job', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } })
  const running = apiTask({ service: 'job', node: 'w1', desired: 'complete' })
  assert.deepEqual(problemsOf({ nodes, services: [job], tasks: [running] }), [
    'healthy',
    'advice: w1 is drained and still runs 1 task',
  ])
  const stopping = apiTask({ service: 'api', slot: 1, node: 'w1', desired: 'shutdown' })
  assert.deepEqual(problemsOf({ nodes, tasks: [stopping] }), ['healthy', 'advice: w1 is drained and still runs 1 task'])
})

test('a task that stays in a startup state is named as the cause, also for a job', () => {
  const task = (overrides: Partial<Parameters<typeof apiTask>[0]>) =>
    apiTask({ service: 'api', slot: 1, createdAgoMs: 2 * 3_600_000, ...overrides })
  const textsOf = (
    service: Partial<Parameters<typeof apiService>[0]>,
    overrides: Partial<Parameters<typeof apiTask>[0]>,
  ) =>
    problemsIn(
      clusterOf({
        nodes: [apiNode({ name: 'w1' })],
        services: [apiService({ name: 'api', ...service })],
        tasks: [task(overrides)],
      }),
    )
      .filter(({ object }) => object.kind === 'service')
      .map(({ text }) => text)
  assert.deepEqual(textsOf({}, { state: 'new' }), [
    'api: 0 of 1 running; api.1 is still New: no network address or port yet',
  ])
  const job = { mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } }
  const stuck = 'api.1 is still Assigned: w1 has not accepted it'
  assert.deepEqual(textsOf(job, { state: 'assigned', desired: 'complete', node: 'w1' }), [`Job api is stuck: ${stuck}`])
})

test('the cause of a shortage contains the state, the exit code and the node', () => {
  const textOf = (overrides: Partial<Parameters<typeof apiTask>[0]>) => {
    const found = problemsIn(
      clusterOf({
        nodes: [apiNode({ name: 'w1' })],
        services: [apiService({ name: 'api' })],
        tasks: [apiTask({ service: 'api', slot: 1, createdAgoMs: 2 * MINUTE_MS, ...overrides })],
      }),
    )
    const { text } = found.find(({ object }) => object.kind === 'service') ?? {}
    return text?.replace('api: 0 of 1 running', '')
  }
  const ended = { node: 'w1', desired: 'shutdown' } as const
  const error = 'task: non-zero exit (137)'
  assert.equal(textOf({ ...ended, state: 'complete', exitCode: 0 }), '; api.1 is not restarted: exit code 0')
  assert.equal(
    textOf({ ...ended, state: 'failed', exitCode: 137, error }),
    `; api.1 is not restarted: ${error}, killed (SIGKILL), often out of memory`,
  )
  assert.equal(
    textOf({ ...ended, state: 'rejected', error: 'No such image: web:9' }),
    '; api.1 is not restarted: No such image: web:9',
  )
  assert.equal(textOf({ node: 'w1', state: 'preparing' }), '; api.1 is still Preparing on w1')
  assert.equal(textOf({ node: 'w1', state: 'preparing', createdAgoMs: 5_000 }), '')
  assert.equal(
    textOf({ node: 'w1', state: 'ready', desired: 'ready' }),
    '; api.1 waits to start on w1: restart delay, or the old task is still stopping',
  )
  assert.equal(textOf({ state: 'pending' }), '; no node has been chosen yet')
  assert.equal(textOf({ node: 'gone' }), `; ${nodeIdOf('gone')} is no longer in the swarm`)
})

test('an error takes precedence over a slow task', () => {
  const tasks = [
    apiTask({ service: 'api', slot: 1, node: 'm1', state: 'preparing', createdAgoMs: 2 * MINUTE_MS }),
    apiTask({ service: 'api', slot: 2, state: 'pending', error: 'no suitable node' }),
  ]
  assert.deepEqual(problemsOf({ services: [apiService({ name: 'api', replicas: 2 })], tasks }), [
    'critical',
    'critical: api: 0 of 2 running; no suitable node',
  ])
})
