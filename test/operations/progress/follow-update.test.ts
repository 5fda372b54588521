import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask, timeAgo } from '../../helpers/builders/api.ts'
import { forceUpdate } from '../../helpers/builders/operation.ts'
import { followAsText } from '../../helpers/operations/follow-as-text.ts'

type ServiceFields = Partial<Parameters<typeof apiService>[0]>
type TaskFields = Partial<Parameters<typeof apiTask>[0]>

const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })]

/** Follows a force update of a service with two replicas, which has set the counter from 0 to 1. */
const follow = (State: string | null, tasks: readonly ApiTask[], fields: ServiceFields = {}, present = nodes) => {
  const update = State === null ? {} : { update: { State, Message: 'why' } }
  const services = [apiService({ replicas: 2, forceUpdate: 1, ...update, ...fields, name: 'api' })]
  return followAsText(forceUpdate('api'), { nodes: present, services, tasks }, { forceUpdate: 1 })
}

const oldTask = (slot: number, fields: TaskFields = {}) => apiTask({ service: 'api', slot, node: 'w1', ...fields })
const newTask = (slot: number, fields: TaskFields = {}) =>
  oldTask(slot, { forceUpdate: 1, createdAgoMs: 2 * SECOND_MS, ...fields })

describe('a running update', () => {
  const steps: readonly (readonly [state: string | null, tasks: readonly ApiTask[], text: string, done: number])[] = [
    [null, [oldTask(1), oldTask(2)], '0 of 2 tasks replaced', 0],
    [
      'updating',
      [oldTask(1, { desired: 'shutdown' }), newTask(1, { state: 'preparing' }), oldTask(2)],
      '0 of 2 tasks replaced, api.1 preparing 2 s on w1',
      0,
    ],
    ['updating', [newTask(1), oldTask(2)], '1 of 2 tasks replaced', 1],
    ['updating', [newTask(1), newTask(2)], '2 of 2 tasks replaced', 2],
  ]
  for (const [state, tasks, text, done] of steps) {
    test(`${state}: ${text}`, () => assert.deepEqual(follow(state, tasks), { kind: 'running', text, done, total: 2 }))
  }

  test('with start-first shows the new task that cannot start, although the old one still runs', () => {
    const pending = { state: 'pending', error: 'no suitable node', createdAgoMs: 0 }
    const stuck = apiTask({ service: 'api', slot: 1, forceUpdate: 1, ...pending })
    assert.equal(
      follow('updating', [stuck, oldTask(1), oldTask(2)]).text,
      '0 of 2 tasks replaced, api.1 pending: no suitable node',
    )
  })
})

describe('an update has converged', () => {
  test('when Swarm reports it as completed', () => {
    assert.deepEqual(follow('completed', [newTask(1), newTask(2)]), { kind: 'converged', text: '2 tasks replaced' })
  })

  test('when all tasks are new and the service was scaled, which clears the update status', () => {
    assert.equal(follow(null, [newTask(1), newTask(2)]).kind, 'converged')
  })

  test('when the new task of a one-shot service is complete, but not that of a server', () => {
    const complete = newTask(1, { state: 'complete', desired: 'shutdown', exitCode: 0 })
    const restartCondition = 'on-failure'
    assert.equal(follow('completed', [complete], { restartCondition, replicas: 1 }).kind, 'converged')
    assert.equal(follow('completed', [complete, newTask(2)], { restartCondition }).kind, 'failed')
  })

  test('when only paused nodes have an old task of a global service', () => {
    const tasks = [
      apiTask({ service: 'api', node: 'm1', forceUpdate: 1 }),
      apiTask({ service: 'api', node: 'w1', forceUpdate: 0 }),
    ]
    const present = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability: 'pause' })]
    assert.deepEqual(follow('completed', tasks, { mode: { Global: {} } }, present), {
      kind: 'converged',
      text: '1 task replaced',
    })
  })
})

describe('an update has failed', () => {
  const cases: readonly (readonly [state: string, text: string])[] = [
    ['paused', 'why'],
    ['rollback_started', 'rolled back: why'],
    ['rollback_paused', 'rolled back: why'],
    ['rollback_completed', 'rolled back: why'],
  ]
  for (const [state, text] of cases) {
    test(`when it is ${state}`, () =>
      assert.deepEqual(follow(state, [oldTask(1), newTask(2)]), { kind: 'failed', text }))
  }

  test('when it is completed but a task keeps failing', () => {
    const crashed = newTask(1, { state: 'failed', desired: 'running', error: 'task: non-zero exit (1)', exitCode: 1 })
    const { kind, text } = follow('completed', [crashed, newTask(2)])
    assert.equal(kind, 'failed')
    assert.match(text, /^the update is completed, but api\.1 failed once.*task: non-zero exit \(1\)/)
  })
})

describe('a completed update with a failed task', () => {
  /** The second task failed, and Swarm is starting another one. */
  const followRetry = (completedAgoMs: number, failedAgoMs: number) => {
    const failed = newTask(2, {
      id: 'bad',
      state: 'failed',
      error: 'oops',
      createdAgoMs: 20 * SECOND_MS,
      stateAgoMs: failedAgoMs,
    })
    const retry = newTask(2, { state: 'ready', createdAgoMs: 0 })
    const update = { State: 'completed', Message: 'update completed', CompletedAt: timeAgo(completedAgoMs) }
    return follow('completed', [newTask(1), retry, failed], { update })
  }

  test('waits for the next task if the failed one belongs to the update', () => {
    assert.equal(followRetry(10 * SECOND_MS, 15 * SECOND_MS).kind, 'running')
  })

  test('has failed if the task failed after the update', () => {
    assert.match(
      followRetry(10 * SECOND_MS, 5 * SECOND_MS).text,
      /^the update is completed, but api\.2 failed once: oops/,
    )
  })

  test('has not failed in the first seconds, since the clock of a node can be ahead of the managers', () => {
    assert.equal(followRetry(SECOND_MS, -SECOND_MS).kind, 'running')
  })
})

test('the update of a job has converged when its new run is completed', () => {
  const mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } }
  const run = (state: string, slot: number, jobIteration: number) =>
    apiTask({ service: 'api', node: 'w1', slot, state, desired: 'complete', jobIteration })
  const followJob = (tasks: readonly ApiTask[]) => follow(null, tasks, { mode, jobIteration: 4 })

  assert.deepEqual(followJob([run('complete', 0, 3), run('complete', 1, 3), run('running', 0, 4)]), {
    kind: 'running',
    text: '0 of 2 completed',
    done: 0,
    total: 2,
  })
  assert.deepEqual(followJob([run('complete', 0, 4), run('complete', 1, 4)]), {
    kind: 'converged',
    text: 'ran again: 2 of 2 completed',
  })
})
