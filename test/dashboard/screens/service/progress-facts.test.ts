import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { progressFacts } from '../../../../source/dashboard/screens/service/progress-facts.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { ApiService } from '../../../../source/swarm/api/service.ts'
import { apiManager, apiNode, apiService, apiTask, serviceIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { linesOf, textsUnder } from '../../../helpers/rendering/fact-lines.ts'

const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]

const factsOf = (service: ApiService, tasks: ApiReading['tasks']) =>
  progressFacts(
    stateOf({
      reading: { nodes, services: [service], tasks },
      view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } }, focus: 'progress' },
    }),
  )

const oldTask = (slot: number, node = 'm1') => apiTask({ service: 'api', slot, node })
const newTask = (slot: number, node = 'w1') =>
  apiTask({ service: 'api', slot, node, createdAgoMs: MINUTE_MS, stateAgoMs: 50 * SECOND_MS })
const updating = { State: 'updating', StartedAt: timeAgo(2 * MINUTE_MS), Message: 'update in progress' }

test('an update shows its total progress, its message, the next steps and each slot', () => {
  const service = apiService({ name: 'api', replicas: 4, update: updating, parallelism: 2, updateDelayMs: 10_000 })
  const tasks = [
    newTask(1),
    newTask(2, 'w2'),
    apiTask({ service: 'api', slot: 3, node: 'w1', state: 'preparing', createdAgoMs: 5 * SECOND_MS }),
    apiTask({ service: 'api', slot: 3, node: 'm1', state: 'running', desired: 'shutdown' }),
    oldTask(4),
  ]
  assert.deepEqual(linesOf(factsOf(service, tasks)), [
    '# Updating  2 of 4 tasks replaced',
    'progress: [50] 2 new, 1 starting, 1 old',
    'message: update in progress',
    'started: 2 min ago',
    'pace: 2 at a time, delay 10 s, stop-first, monitored for 5 s',
    'next: 2 slots left (about 2 min), then 11 s of monitoring',
    '# Slots',
    'api.1: [100] running on w1 for 50 s',
    'api.2: [100] running on w2 for 50 s',
    'api.3: [67] preparing on w1 for 5 s',
    'api.4: [0] old, running on m1',
  ])
})

test('an update that has replaced all tasks waits for the end of the monitoring', () => {
  const service = apiService({ name: 'api', replicas: 1, update: updating })
  assert.deepEqual(textsUnder(factsOf(service, [newTask(1)]), 'next'), ['5 s of monitoring, then finished'])
})

test('a paused update shows the failed task, the error and what to do', () => {
  const Message = 'update paused due to failure or early termination of task t1'
  const service = apiService({ name: 'api', replicas: 2, update: { ...updating, State: 'paused', Message } })
  const failed = (id: string, createdAgoMs: number) =>
    apiTask({
      id,
      service: 'api',
      slot: 1,
      node: 'w1',
      state: 'failed',
      error: 'task: non-zero exit (137)',
      exitCode: 137,
      createdAgoMs,
      stateAgoMs: createdAgoMs - 10 * SECOND_MS,
    })
  const facts = factsOf({ ...service, PreviousSpec: apiService({ name: 'api', image: 'api:0' }).Spec }, [
    failed('t1', 40 * SECOND_MS),
    failed('t0', 70 * SECOND_MS),
    apiTask({ service: 'api', slot: 1, node: 'w1', state: 'ready', desired: 'ready', createdAgoMs: SECOND_MS }),
    apiTask({ service: 'api', slot: 2, node: 'm1', image: 'api:0' }),
  ])
  assert.deepEqual(textsUnder(facts, 'cause'), [
    'api.1 failed on w1: task: non-zero exit (137), killed (SIGKILL), often out of memory',
    'It has no memory limit, so w1 ran out of memory, or a program killed it',
  ])
  assert.deepEqual(textsUnder(facts, 'fix'), [
    'Roll back first, if the previous version has worked (u)',
    'docker service rollback api',
    'On w1, check that it ran out of memory',
    "docker inspect --format '{{.State.OOMKilled}}' 0a81c0c9021b",
    'Or resume the update once the cause is fixed (U)',
    '✗ Resumes the paused update of api: failing tasks may replace those that run',
    "▲ No rollback afterwards: api can't return to api:0",
    'docker service update api',
  ])
  assert.deepEqual(textsUnder(facts, 'failed'), [
    '2 × task: non-zero exit (137), killed (SIGKILL), often out of memory on w1, last 30 s ago',
  ])
  assert.deepEqual(textsUnder(facts, 'next'), [])
  assert.deepEqual(textsUnder(facts, 'api.2'), ['[0] old, running on m1'])
})

test('an automatic rollback keeps the start time of its update, so tasks are compared by image', () => {
  const update = { ...updating, State: 'rollback_started', Message: 'update rolled back due to failure' }
  const service = apiService({ name: 'api', image: 'api:1', replicas: 3, update })
  const facts = factsOf(service, [
    apiTask({ service: 'api', slot: 1, node: 'w1', image: 'api:1', createdAgoMs: 10 * SECOND_MS }),
    apiTask({ service: 'api', slot: 2, node: 'w1', image: 'api:2', createdAgoMs: MINUTE_MS }),
    apiTask({ service: 'api', slot: 3, node: 'm1', image: 'api:1' }),
  ])
  assert.deepEqual(textsUnder(facts, 'progress'), ['[67] 2 new, 1 old'])
})

test('a service without an update shows the result of the last one and the slots that do not run', () => {
  const update = {
    State: 'completed',
    StartedAt: timeAgo(5 * MINUTE_MS),
    CompletedAt: timeAgo(3 * MINUTE_MS),
    Message: 'update completed',
  }
  const service = apiService({ name: 'api', replicas: 2, update, status: [1, 2] })
  const pending = apiTask({
    service: 'api',
    slot: 2,
    state: 'pending',
    error: 'no suitable node',
    createdAgoMs: MINUTE_MS,
  })
  assert.deepEqual(linesOf(factsOf(service, [oldTask(1), pending])), [
    '# Below target  no update running',
    'running: [50] 1 of 2',
    'last update: completed 3 min ago, took 2 min',
    'message: update completed',
    '# Not running',
    'api.2: Pending 60 s: no suitable node',
  ])
  const idle = factsOf(apiService({ name: 'api', status: [1, 1] }), [oldTask(1)])
  assert.deepEqual(linesOf(idle), ['# No update running', 'running: [100] 1 of 1', 'last update: never'])
})

test('a job shows the number of completed, running and failed tasks', () => {
  const mode = { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 4 } }
  const service = apiService({ name: 'api', mode, jobIteration: 1, status: [1, 2, 2] })
  const ofRun = { service: 'api', node: 'w1', jobIteration: 1, desired: 'complete' }
  const facts = factsOf(service, [
    apiTask({ ...ofRun, slot: 0, state: 'complete', createdAgoMs: 5 * MINUTE_MS }),
    apiTask({ ...ofRun, slot: 1, state: 'complete', createdAgoMs: 4 * MINUTE_MS }),
    apiTask({ ...ofRun, slot: 2, state: 'running', createdAgoMs: MINUTE_MS }),
    apiTask({
      ...ofRun,
      slot: 2,
      state: 'failed',
      desired: 'shutdown',
      error: 'boom',
      exitCode: 1,
      createdAgoMs: 2 * MINUTE_MS,
    }),
    apiTask({ ...ofRun, slot: 3, state: 'failed', desired: 'shutdown', jobIteration: 0, createdAgoMs: 9 * MINUTE_MS }),
  ])
  assert.deepEqual(linesOf(facts).slice(0, 6), [
    '# Running  run 2',
    'completed: [50] 2 of 4',
    'running: 1, 2 at a time',
    'remaining: 2',
    'failed attempts: 1',
    'failed: boom on w1, 2 min ago',
  ])
})

test('each of 300 slots has a line with a unique ID', () => {
  const service = apiService({ name: 'api', replicas: 300, update: updating })
  const facts = factsOf(
    service,
    Array.from({ length: 300 }, (_, index) => oldTask(index + 1)),
  )
  assert.equal(facts.filter(({ id }) => id.startsWith('slot ')).length, 300)
  assert.equal(new Set(facts.map(({ id }) => id)).size, facts.length)
})

test('the line of a slot opens the page of the slot', () => {
  const state = stateOf({
    reading: troubledReading,
    view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('web') } } },
  })
  const slot = progressFacts(state).find(({ id }) => id === 'slot 2')
  assert.deepEqual(slot?.opens, { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('web'), slot: '2' } })
})
