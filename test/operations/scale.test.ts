import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import type { Scale } from '../../source/operations/scale.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, apiTasks, timeAgo } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { carryOut, changeApi, findService, serviceOn, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'
import { serviceSpec } from '../helpers/simulated-swarm.ts'

const scale = (replicas: number, name = 'api'): Scale => ({ kind: 'scale', ...serviceRef(name), replicas })
const job = (TotalCompletions: number) => ({ ReplicatedJob: { MaxConcurrent: 1, TotalCompletions } })

describe('the guard', () => {
  const cluster = clusterOf({
    services: [
      apiService({ name: 'api', replicas: 3 }),
      apiService({ name: 'agent', mode: { Global: {} } }),
      apiService({ name: 'job', mode: job(4) }),
    ],
  })
  const cases: readonly (readonly [operation: Scale, reason: string | null, isDone: boolean])[] = [
    [scale(0), null, false],
    [scale(3), 'api is already scaled to 3', true],
    [scale(5, 'job'), null, false],
    [scale(4, 'job'), 'job is already set to 4 completions', true],
    [scale(2, 'agent'), "agent is global: it runs one task on each node and can't be scaled", false],
  ]
  for (const [operation, reason, isDone] of cases) {
    test(`${operation.name} to ${operation.replicas}: ${reason ?? 'allowed'}`, () => {
      assert.equal(guardOperation(operation, cluster, { isReadOnly: false }), reason)
      assert.equal(isAlreadyDone(operation, cluster), isDone)
    })
  }
})

describe('the question', () => {
  const ask = (replicas: number, service: Partial<Parameters<typeof apiService>[0]> = {}) =>
    readQuestion(scale(replicas), {
      ...wellReading,
      services: [apiService({ replicas: 3, ...service, name: 'api' })],
    })

  test('shows the number of replicas before and after', () => {
    assert.deepEqual(ask(5), ['Scale api to 5?', 'Replicas: 3 → 5', 'Enter: yes'])
  })

  test('notes a single replica', () => {
    assert.deepEqual(ask(1), [
      'Scale api to 1?',
      'Replicas: 3 → 1',
      'One replica: if its node fails, the service is down',
      'Enter: no',
    ])
  })

  test('warns if no replica is left', () => {
    assert.deepEqual(ask(0), ['Scale api to 0?', '!! Stops all tasks of api', 'Replicas: 3 → 0', 'Enter: no'])
  })

  test('warns that a running update is replaced', () => {
    assert.deepEqual(ask(5, { update: { State: 'updating' } }), [
      'Scale api to 5?',
      '! Replaces the running update of api; its old tasks are still replaced',
      'Replicas: 3 → 5',
      'Enter: yes',
    ])
  })

  test('warns that a paused update is resumed', () => {
    const lines = ask(5, { update: { State: 'paused', Message: 'why' } })
    assert.equal(lines[1], '!! Resumes the paused update of api: failing tasks may replace those that run (why)')
    assert.equal(lines.at(-1), 'Enter: no')
  })

  test('warns that a job runs again', () => {
    assert.deepEqual(ask(5, { mode: job(2) }), [
      'Scale api to 5?',
      '!! Runs the job api again from the start',
      '! Stops and removes 3 tasks of the current run',
      'Completions: 2 → 5',
      'Enter: no',
    ])
  })
})

test('the docker command names the service and its size', () => {
  assert.equal(formatDockerCommand(scale(5), clusterOf(wellReading)), 'docker service scale api=5')
})

describe('the call', () => {
  test('changes only the number of replicas in the spec', () => {
    const { before, after } = changeApi(api => ({ kind: 'scale', ...api, replicas: 5 }))
    assert.deepEqual(after, { ...before, Mode: { Replicated: { Replicas: 5 } } })
  })

  test('changes the completions of a job, but not how many tasks run at once', () => {
    const swarm = swarmWithApi()
    swarm.create({ ...serviceSpec('job'), Mode: job(2) })
    carryOut(swarm, { kind: 'scale', ...serviceOn(swarm, 'job'), replicas: 7 })
    assert.deepEqual(findService(swarm, 'job').Spec?.Mode, job(7))
  })

  test('is not sent for a global service', () => {
    const swarm = swarmWithApi()
    swarm.create(serviceSpec('agent', { replicas: 'global' }))
    const { outcome, calls } = carryOut(swarm, { kind: 'scale', ...serviceOn(swarm, 'agent'), replicas: 3 })
    assert.deepEqual(outcome, { kind: 'refused', detail: { kind: 'not-scalable' } })
    assert.equal(calls.length, 1)
  })
})

describe('the progress', () => {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'dead', state: 'down' }),
  ]
  const task = (slot: number, fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
    apiTask({ service: 'api', slot, node: 'w1', ...fields })
  const follow = (replicas: number, tasks: readonly ApiTask[], more?: Parameters<typeof followAsText>[2], agoMs = 0) =>
    followAsText(
      scale(replicas),
      {
        info: apiInfo({ SystemTime: timeAgo(agoMs) }),
        nodes,
        services: [apiService({ name: 'api', replicas })],
        tasks,
      },
      more,
    )

  test('counts the running tasks', () => {
    assert.deepEqual(follow(2, [task(1), task(2, { state: 'preparing', createdAgoMs: 2 * SECOND_MS })]), {
      kind: 'running',
      text: '1 of 2 running, api.2 preparing 2 s on w1',
      done: 1,
      total: 2,
    })
  })

  test('shows a task without a suitable node before a task that is starting', () => {
    const stuck = apiTask({ service: 'api', slot: 3, state: 'pending', error: 'no suitable node (x)', createdAgoMs: 0 })
    const starting = task(2, { state: 'starting', createdAgoMs: 0 })
    assert.match(follow(3, [task(1), starting, stuck]).text, /^1 of 3 running, api\.3 pending .*no suitable node \(x\)/)
  })

  test('includes the monitor time of updates', () => {
    const tasks = apiTasks('api', ['w1', 'w1'])
    const previous = follow(2, tasks)
    assert.equal(previous.text, '2 of 2 running, 5 s of monitoring left')
    assert.equal(follow(2, tasks, { previous }, -2 * SECOND_MS).text, '2 of 2 running, 3 s of monitoring left')
    assert.deepEqual(follow(2, tasks, { previous }, -5 * SECOND_MS), { kind: 'converged', text: '2 of 2 running' })
  })

  test('starts the monitor time again after a task has failed', () => {
    const previous = follow(2, [task(1), task(2)])
    const failed = follow(
      2,
      [task(1), task(2, { state: 'failed' }), task(2, { state: 'ready', createdAgoMs: 0 })],
      { previous },
      -2 * SECOND_MS,
    )
    assert.equal(failed.kind === 'running' && failed.steadySince, undefined)
    assert.equal(
      follow(2, [task(1), task(2)], { previous: failed }, -4 * SECOND_MS).text,
      '2 of 2 running, 5 s of monitoring left',
    )
  })

  test('waits until extra tasks have stopped', () => {
    assert.deepEqual(follow(1, [task(1), task(2, { desired: 'shutdown' })]), {
      kind: 'running',
      text: '1 extra task, api.2 is stopping',
      done: 1,
      total: 2,
    })
    assert.match(follow(1, [task(1), task(2, { state: 'shutdown' })]).text, /^1 of 1 running, 5 s of monitoring left/)
  })

  test('does not wait for tasks on a node that is down', () => {
    assert.equal(follow(0, [task(1, { desired: 'shutdown' })]).kind, 'running')
    assert.deepEqual(follow(0, [task(1, { desired: 'shutdown', node: 'dead' })]), {
      kind: 'converged',
      text: 'no tasks left',
    })
  })

  test('fails if another user scales the service', () => {
    assert.deepEqual(followAsText(scale(2), { nodes, services: [apiService({ name: 'api', replicas: 7 })] }), {
      kind: 'failed',
      text: 'scaled to 7 by someone else',
    })
  })

  test('waits until the new run of a job is completed', () => {
    const tasks = [apiTask({ service: 'api', node: 'w1', state: 'complete', desired: 'complete', jobIteration: 4 })]
    const services = [apiService({ name: 'api', mode: job(1), jobIteration: 4 })]
    assert.deepEqual(followAsText(scale(1), { nodes, services, tasks }), {
      kind: 'converged',
      text: 'ran again: 1 of 1 completed',
    })
  })
})
