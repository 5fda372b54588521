import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { SwarmEvent } from '../../../source/swarm/cluster/cluster.ts'
import { findSwarmEvents } from '../../../source/swarm/cluster/events.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, NOW, timeAgo } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

/** A swarm with the leader m1, m2, w1 and the service `api`. `overrides` replaces whole lists. */
function swarm(overrides: Partial<ApiReading> & { readonly agoMs?: number } = {}) {
  const nodes = [apiManager('m1', { isLeader: true }), apiManager('m2'), apiNode({ name: 'w1' })]
  const services = [apiService({ name: 'api' })]
  const info = overrides.info ?? apiInfo({ SystemTime: timeAgo(overrides.agoMs ?? 0) })
  return clusterOf({ nodes, services, ...overrides, info })
}

type ReadingOverrides = Parameters<typeof swarm>[0]

/** The events between a reading one minute ago and one now. */
const eventsBetween = (before: ReadingOverrides, after: ReadingOverrides): readonly SwarmEvent[] =>
  findSwarmEvents(swarm({ agoMs: MINUTE_MS, ...before }), swarm(after))

const withM2 = (overrides: Parameters<typeof apiManager>[1]) => ({
  nodes: [apiManager('m1', { isLeader: !overrides?.isLeader }), apiManager('m2', overrides), apiNode({ name: 'w1' })],
})

const withW1 = (overrides: Partial<Parameters<typeof apiNode>[0]>) => ({
  nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), apiNode({ name: 'w1', ...overrides })],
})

const withApi = (overrides: Omit<Parameters<typeof apiService>[0], 'name'>) => ({
  services: [apiService({ name: 'api', ...overrides })],
})

const withTask = (overrides: Omit<Parameters<typeof apiTask>[0], 'service'>) => ({
  tasks: [apiTask({ service: 'api', slot: 1, node: 'w1', id: 't', ...overrides })],
})

test('two equal readings have no events', () => {
  assert.deepEqual(eventsBetween({}, {}), [])
})

test('readings of two different swarms have no events', () => {
  const other = apiInfo({ Swarm: { Cluster: { ID: 'another' } } })
  assert.deepEqual(eventsBetween({}, { info: other, nodes: [], services: [] }), [])
})

test('the leader changed', () => {
  assert.deepEqual(eventsBetween({}, withM2({ isLeader: true })), [
    { at: NOW, kind: 'leader-changed', from: 'm1', to: 'm2' },
  ])
})

test('a manager became unreachable, then reachable again', () => {
  const kind = 'manager-reachability-changed'
  const lost = withM2({ reachability: 'unreachable' })
  assert.deepEqual(eventsBetween({}, lost), [{ at: NOW, kind, node: 'm2', isReachable: false }])
  assert.deepEqual(eventsBetween(lost, {}), [{ at: NOW, kind, node: 'm2', isReachable: true }])
})

test('a node went down, with the reason of the dispatcher', () => {
  assert.deepEqual(eventsBetween({}, withW1({ state: 'down', message: 'heartbeat failure' })), [
    {
      at: NOW - MINUTE_MS,
      kind: 'node-state-changed',
      node: 'w1',
      from: 'ready',
      to: 'down',
      message: 'heartbeat failure',
    },
  ])
})

test('a node that is unknown after a leader change is not an event, but its going down is', () => {
  const message = 'Node moved to "unknown" state due to leadership change in cluster'
  const doubted = withW1({ state: 'unknown', message })
  assert.deepEqual(eventsBetween({}, doubted), [])
  assert.deepEqual(eventsBetween(doubted, {}), [])
  assert.deepEqual(
    eventsBetween(doubted, withW1({ state: 'down' })).map(({ kind }) => kind),
    ['node-state-changed'],
  )
})

test('a node was drained, another promoted', () => {
  assert.deepEqual(
    eventsBetween({}, withW1({ availability: 'drain' })).map(({ at: _, ...rest }) => rest),
    [{ kind: 'node-availability-changed', node: 'w1', from: 'active', to: 'drain' }],
  )
  assert.deepEqual(eventsBetween({}, withW1({ role: 'manager' })), [
    { at: NOW, kind: 'node-role-changed', node: 'w1', to: 'manager' },
  ])
})

test('a node joined, with its creation time, and was removed', () => {
  const joined = withW1({ id: 'new', name: 'w2', createdAgoMs: 10 * SECOND_MS })
  assert.deepEqual(eventsBetween({}, joined), [
    { at: NOW - 10 * SECOND_MS, kind: 'node-joined', node: 'w2' },
    { at: NOW, kind: 'node-removed', node: 'w1' },
  ])
})

test('a new hostname is an event', () => {
  const [{ at: _, ...event }, ...others] = eventsBetween({}, withW1({ id: 'node-w1', name: 'renamed' }))
  assert.deepEqual([event, others], [{ kind: 'node-renamed', node: 'renamed', from: 'w1' }, []])
})

test('a service was created, scaled, given another image and removed', () => {
  const at = NOW - MINUTE_MS
  assert.deepEqual(eventsBetween({ services: [] }, {}), [{ at, kind: 'service-created', service: 'api' }])
  assert.deepEqual(eventsBetween({}, { services: [] }), [{ at: NOW, kind: 'service-removed', service: 'api' }])
  assert.deepEqual(eventsBetween({}, withApi({ replicas: 4 })), [
    { at, kind: 'service-scaled', service: 'api', from: 1, to: 4 },
  ])
  assert.deepEqual(eventsBetween({}, withApi({ image: 'api:2' })), [
    { at, kind: 'service-image-changed', service: 'api', from: 'api:1', to: 'api:2' },
  ])
})

test('tasks of a service that was removed earlier cause no events', () => {
  const gone = { services: [] }
  const states = ['running', 'shutdown', 'failed'] as const
  for (const state of states) {
    assert.deepEqual(
      eventsBetween({ ...withTask({ state: 'starting' }), ...gone }, { ...withTask({ state }), ...gone }),
      [],
    )
  }
  assert.deepEqual(eventsBetween({ ...withTask({ state: 'running' }), ...gone }, gone), [])
})

test('an update began, was paused with its message, and was completed', () => {
  const started = { State: 'updating', StartedAt: timeAgo(30 * SECOND_MS), Message: 'update in progress' }
  const updating = withApi({ update: started })
  const message = 'update paused due to failure or early termination of task t'
  const paused = withApi({ update: { ...started, State: 'paused', Message: message } })
  const completed = withApi({
    update: { ...started, State: 'completed', CompletedAt: timeAgo(5 * SECOND_MS), Message: 'update completed' },
  })
  const change = { kind: 'update-changed', service: 'api' }
  assert.deepEqual(eventsBetween({}, updating), [
    { at: NOW - 30 * SECOND_MS, ...change, from: null, to: 'updating', message: 'update in progress' },
  ])
  assert.deepEqual(eventsBetween(updating, paused), [{ at: NOW, ...change, from: 'updating', to: 'paused', message }])
  const failed = withTask({ state: 'failed', error: 'task: non-zero exit (1)' })
  const stop = { kind: 'task', task: 'api.1', state: 'failed', node: 'w1', error: 'task: non-zero exit (1)' }
  assert.deepEqual(eventsBetween({ ...updating, ...failed }, { ...paused, ...failed }), [
    { at: NOW, ...change, from: 'updating', to: 'paused', message, stop },
  ])
  assert.deepEqual(eventsBetween(updating, completed), [
    { at: NOW - 5 * SECOND_MS, ...change, from: 'updating', to: 'completed', message: 'update completed' },
  ])
  assert.deepEqual(eventsBetween(completed, {}), [])
  assert.deepEqual(eventsBetween(completed, completed), [])
})

test('an update that began and ended between two readings is found by its times', () => {
  const completedAgo = (agoMs: number) =>
    withApi({ update: { State: 'completed', StartedAt: timeAgo(agoMs + SECOND_MS), CompletedAt: timeAgo(agoMs) } })
  assert.deepEqual(
    eventsBetween(completedAgo(HOUR_MS), completedAgo(SECOND_MS)).map(({ at, kind }) => [at, kind]),
    [[NOW - SECOND_MS, 'update-changed']],
  )
})

test('events name a node that was removed with its tasks', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiManager('m2')]
  const orphaned = withTask({ state: 'orphaned' })
  const events = eventsBetween(withTask({ state: 'running' }), { ...orphaned, nodes })
  assert.deepEqual(
    events.flatMap(event => (event.kind === 'task-ended' ? [event.task, event.node] : [])),
    ['api.1', 'w1'],
  )
  const stopped = eventsBetween(withTask({ state: 'running' }), { ...withTask({ state: 'shutdown' }), nodes })
  assert.deepEqual(
    stopped.flatMap(event => (event.kind === 'tasks-stopped' ? event.nodes : [])),
    ['w1'],
  )
})

test('a failed task is reported once, with its error and exit code', () => {
  const running = withTask({ state: 'running' })
  const failed = withTask({ state: 'failed', error: 'task: non-zero exit (137)', exitCode: 137, stateAgoMs: SECOND_MS })
  const happening = {
    at: NOW - SECOND_MS,
    kind: 'task-ended',
    task: 'api.1',
    node: 'w1',
    state: 'failed',
    error: 'task: non-zero exit (137)',
    exitCode: 137,
  }
  assert.deepEqual(eventsBetween(running, failed), [happening])
  assert.deepEqual(eventsBetween({}, failed), [happening])
  assert.deepEqual(eventsBetween(failed, failed), [])
  assert.deepEqual(eventsBetween(failed, withTask({ state: 'orphaned' })), [])
})

test('a task that was rejected, or whose node was removed', () => {
  const running = withTask({ state: 'running' })
  const rejected = withTask({ state: 'rejected', error: 'No such image: nosuch:1' })
  assert.deepEqual(
    eventsBetween(running, rejected).map(happening => happening.kind === 'task-ended' && happening.state),
    ['rejected'],
  )
  assert.deepEqual(
    eventsBetween(running, withTask({ state: 'orphaned' })).map(
      happening => happening.kind === 'task-ended' && happening.state,
    ),
    ['orphaned'],
  )
})

test('started, stopped and completed tasks are grouped by service', () => {
  const both = (overrides: Partial<Parameters<typeof apiTask>[0]>) => ({
    tasks: [
      apiTask({ service: 'api', slot: 1, node: 'w1', id: 't', ...overrides }),
      apiTask({ service: 'api', slot: 2, node: 'm1', id: 'u', ...overrides }),
    ],
  })
  const running = both({ state: 'running', stateAgoMs: SECOND_MS })
  const groupEvent = (kind: string, at: number) => [{ at, kind, service: 'api', count: 2, nodes: ['m1', 'w1'] }]
  assert.deepEqual(eventsBetween({}, running), groupEvent('tasks-started', NOW - SECOND_MS))
  assert.deepEqual(eventsBetween(both({ state: 'starting' }), running), groupEvent('tasks-started', NOW - SECOND_MS))
  assert.deepEqual(
    eventsBetween(running, both({ state: 'shutdown', stateAgoMs: SECOND_MS })),
    groupEvent('tasks-stopped', NOW - SECOND_MS),
  )
  const completed = both({ state: 'complete', stateAgoMs: SECOND_MS })
  const services = [apiService({ name: 'api', mode: { ReplicatedJob: { MaxConcurrent: 2 } } })]
  assert.deepEqual(
    eventsBetween({ ...running, services }, { ...completed, services }),
    groupEvent('tasks-finished', NOW - SECOND_MS),
  )
  // The tasks of a server may end only after some work.
  assert.deepEqual(eventsBetween(running, completed), groupEvent('tasks-finished', NOW - SECOND_MS))
  const endedEarly = both({ state: 'complete', createdAgoMs: 20 * SECOND_MS, stateAgoMs: SECOND_MS })
  assert.deepEqual(
    eventsBetween(running, endedEarly).map(({ kind }) => kind),
    ['task-ended', 'task-ended'],
  )
  assert.deepEqual(eventsBetween(running, running), [])
})

test('a running task that has disappeared was stopped; the deletion of an ended task is not an event', () => {
  assert.deepEqual(
    eventsBetween(withTask({ state: 'running' }), { tasks: [] }).map(({ kind }) => kind),
    ['tasks-stopped'],
  )
  assert.deepEqual(eventsBetween(withTask({ state: 'shutdown' }), { tasks: [] }), [])
})

test('a task without a suitable node is reported once, with the error of the scheduler', () => {
  const pending = (error?: string) => ({
    tasks: [
      apiTask({
        service: 'api',
        slot: 1,
        id: 't',
        state: 'pending',
        createdAgoMs: SECOND_MS,
        ...(error === undefined ? {} : { error }),
      }),
    ],
  })
  const error = 'no suitable node (1 node not available for new tasks)'
  const happening = { at: NOW - SECOND_MS, kind: 'task-pending', task: 'api.1', error }
  assert.deepEqual(eventsBetween({}, pending(error)), [happening])
  assert.deepEqual(eventsBetween(pending(), pending(error)), [happening])
  assert.deepEqual(eventsBetween(pending(error), pending(error)), [])
  assert.deepEqual(eventsBetween(pending(error), pending('no suitable node (insufficient resources on 1 node)')), [])
})

test('events are sorted by time, causes before effects, and lie between the two readings', () => {
  const after = {
    ...withM2({ isLeader: true }),
    tasks: [
      apiTask({ service: 'api', slot: 2, state: 'failed', createdAgoMs: HOUR_MS }),
      apiTask({ service: 'api', slot: 3, state: 'failed', createdAgoMs: SECOND_MS }),
      apiTask({ service: 'api', slot: 4, state: 'failed', createdAgoMs: -HOUR_MS }),
    ],
  }
  assert.deepEqual(
    eventsBetween({}, after).map(happening => [
      happening.at,
      happening.kind === 'task-ended' ? happening.task : happening.kind,
    ]),
    [
      [NOW - MINUTE_MS, 'api.2'],
      [NOW - SECOND_MS, 'api.3'],
      [NOW, 'leader-changed'],
      [NOW, 'api.4'],
    ],
  )
})
