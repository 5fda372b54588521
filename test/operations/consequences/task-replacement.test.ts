import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { forceUpdate } from '../../helpers/builders/operation.ts'
import { readQuestion } from '../../helpers/operations/read-question.ts'

type ServiceFields = Parameters<typeof apiService>[0]

/** The question before a force update. By default the service has tasks on m1, w1 and w2. */
const ask = (service: ServiceFields, tasks = apiTasks(service.name, ['m1', 'w1', 'w2'])) =>
  readQuestion(forceUpdate(service.name), { ...wellReading, services: [apiService(service)], tasks })

describe('the pace of an update', () => {
  const paces: readonly (readonly [fields: Partial<ServiceFields>, start: string])[] = [
    [{ parallelism: 2, updateDelayMs: 10_000 }, 'Replaces 3 tasks 2 at a time, 10 s apart ('],
    [{ parallelism: 1, updateDelayMs: 120_000 }, 'Replaces 3 tasks one at a time, 2 min apart ('],
    [{ parallelism: 0, updateDelayMs: 10_000 }, 'Replaces 3 tasks all at once ('],
    [{ parallelism: 9, updateOrder: 'start-first' }, 'Replaces 3 tasks all at once ('],
    [{ parallelism: 2, updateOrder: 'start-first' }, 'Needs room for 2 more tasks during the update'],
  ]
  for (const [fields, start] of paces) {
    test(`${JSON.stringify(fields)}: ${start}`, () => {
      const lines = ask({ name: 'api', replicas: 3, ...fields })
      assert.ok(lines.some(line => line.startsWith(start)))
    })
  }

  test('is left out for a service without tasks', () => {
    assert.deepEqual(ask({ name: 'api', replicas: 0, updateOrder: 'start-first' }, []), [
      'Force update api?',
      'No tasks to replace',
      "api:1 isn't pinned: a node may start another build of this tag",
      'Enter: yes',
    ])
  })
})

describe('an outage', () => {
  test('is short for a single replica', () => {
    const lines = ask({ name: 'api', replicas: 1 }, apiTasks('api', ['w1']))
    assert.equal(lines[1], '!! api is down for a moment: its only running task stops first')
    assert.equal(lines.at(-1), 'Enter: no')
  })

  test('does not happen with start-first, which needs room for more tasks', () => {
    assert.deepEqual(ask({ name: 'api', replicas: 1, updateOrder: 'start-first' }, apiTasks('api', ['w1'])), [
      'Force update api?',
      'Replaces 1 task (new task starts first)',
      'Needs room for 1 more task during the update',
      "api:1 isn't pinned: a node may start another build of this tag",
      'Enter: no',
    ])
  })

  for (const parallelism of [0, 3, 4]) {
    test(`affects all three tasks with stop-first and parallelism ${parallelism}`, () => {
      const lines = ask({ name: 'api', replicas: 3, parallelism })
      assert.equal(lines[1], '!! api is down for a moment: all 3 tasks stop at once')
      assert.equal(lines.at(-1), 'Enter: no')
    })
  }

  test('does not happen if some tasks keep running', () => {
    const startFirst = { name: 'api', replicas: 3, parallelism: 0, updateOrder: 'start-first' } as const
    for (const service of [{ name: 'api', replicas: 3, parallelism: 2 }, startFirst]) {
      const lines = ask(service)
      assert.doesNotMatch(lines.join('\n'), /down/i)
      assert.equal(lines.at(-1), 'Enter: no')
    }
  })

  test('does not happen if the service has no tasks', () => {
    assert.equal(ask({ name: 'api', replicas: 0, parallelism: 0 }, []).at(-1), 'Enter: yes')
  })

  test('affects all tasks of a global service that is updated all at once', () => {
    const tasks = ['m1', 'm2', 'm3', 'w1', 'w2'].map(node => apiTask({ service: 'agent', node }))
    const lines = ask({ name: 'agent', mode: { Global: {} }, parallelism: 0 }, tasks)
    assert.equal(lines[1], '!! agent is down for a moment: all 5 tasks stop at once')
    assert.equal(lines.at(-1), 'Enter: no')
  })
})

test('missing tasks are a warning', () => {
  const tasks = [...apiTasks('api', ['m1', 'w1']), apiTask({ service: 'api', slot: 3, state: 'pending' })]
  assert.equal(ask({ name: 'api', replicas: 3 }, tasks)[1], '! Already below target: 2 of 3 running, missing api.3')
})

test('the update of a global service skips paused nodes', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability: 'pause' })]
  const tasks = ['m1', 'w1'].map(node => apiTask({ service: 'agent', node }))
  const services = [apiService({ name: 'agent', mode: { Global: {} } })]
  assert.deepEqual(readQuestion(forceUpdate('agent'), { nodes, services, tasks }), [
    'Force update agent?',
    'Replaces 1 task on 1 node (old task stops first)',
    'Skips paused nodes: w1',
    "agent:1 isn't pinned: a node may start another build of this tag",
    'Enter: no',
  ])
})

describe('the previous update', () => {
  const states: readonly (readonly [state: string, line: string])[] = [
    ['updating', '! Replaces the running update of api; its old tasks are still replaced'],
    ['rollback_started', '! Replaces the running rollback of api; its old tasks are still replaced'],
    ['paused', '!! Resumes the paused update of api: failing tasks may replace those that run (task abc failed)'],
  ]
  for (const [state, line] of states) {
    test(`is replaced while it is ${state}`, () => {
      assert.equal(ask({ name: 'api', replicas: 3, update: { State: state, Message: 'task abc failed' } })[1], line)
    })
  }
})

describe('a job runs again', () => {
  test('from the start', () => {
    const mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 5 } }
    const tasks = [apiTask({ service: 'backup', node: 'w1', desired: 'complete', jobIteration: 2 })]
    assert.deepEqual(ask({ name: 'backup', mode, jobIteration: 2 }, tasks), [
      'Force update backup?',
      '!! Runs the job backup again from the start',
      '! Stops and removes 1 task of the current run',
      'The job needs 5 completions',
      'Enter: no',
    ])
  })

  test('on each node if it is global', () => {
    assert.equal(ask({ name: 'backup', mode: { GlobalJob: {} } }, [])[1], '!! Runs the job backup again from the start')
  })
})
