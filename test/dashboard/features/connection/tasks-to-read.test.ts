import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { allTasksIntervalMs } from '../../../../source/dashboard/features/connection/tasks-to-read.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, serviceIdOf } from '../../../helpers/api-builders.ts'
import { type App, appWith } from '../../../helpers/app.ts'

/** With this many tasks, not all of them are read each time. */
const MANY = 3_000
const NODES = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]
const large = apiService({ name: 'a-large', replicas: MANY, status: [MANY, MANY] })
const api = apiService({ name: 'api', status: [1, 1] })
const db = apiService({ name: 'db', status: [1, 1] })
const taskOfApi = apiTask({ service: 'api', slot: 1, node: 'w1' })
const taskOfDb = apiTask({ service: 'db', slot: 1, node: 'w2' })
const LARGE = {
  nodes: NODES,
  services: [large, api, db],
  tasks: [...apiTasks('a-large', Array(MANY).fill('m1')), taskOfApi, taskOfDb],
}

/** The services whose tasks the next reading requests. Null stands for all services. */
function readNext(app: App): readonly string[] | null | undefined {
  app.effects = []
  app.pass(1000)
  const read = app.effects.find(effect => effect.kind === 'read')
  return read?.kind === 'read' ? (read.tasksOfServices?.map(id => id.replace(serviceIdOf(''), '')) ?? null) : undefined
}

/** Services that miss one task each. */
const SHORT = Array.from({ length: 60 }, (_, index) => apiService({ name: `s${index}`, status: [0, 1] }))

describe('the tasks of a large swarm', () => {
  test('are read in turns if many services miss tasks', () => {
    const short = { ...LARGE, services: [...LARGE.services, ...SHORT] }
    // `pass(0)` requests the networks. Later, their request would take a number between two readings.
    const app = appWith(short).pass(0)
    const requested = [1, 2, 3].flatMap(() => {
      const services = readNext(app) ?? []
      app.answer(short)
      return services
    })
    assert.deepEqual(new Set(requested), new Set(SHORT.map(({ Spec }) => Spec?.Name)))
  })

  test('are all read each time if the manager does not count them', () => {
    const app = appWith({ ...LARGE, services: [apiService({ name: 'a-large', replicas: MANY }), api, db] })
    assert.equal(readNext(app), null)
  })

  test('are all read at once when a question opens or the user presses R', () => {
    for (const key of ['f', 'R']) {
      const app = appWith(LARGE)
      readNext(app)
      app.answer(LARGE).pass(300)
      app.effects = []
      app.press(key)
      assert.deepEqual(
        app.effects.flatMap(effect => (effect.kind === 'read' ? [effect.tasksOfServices] : [])),
        [null],
      )
    }
  })

  test('are read each time for the selected service, and less often for the others', () => {
    const app = appWith(LARGE)
    const requested = [1, 2, 3, 4, 5].map(() => {
      const services = readNext(app)
      app.answer(LARGE)
      return services
    })
    assert.deepEqual(requested, [['a-large'], ['a-large'], ['a-large'], null, ['a-large']])
  })

  test('are read for a service whose task count has changed', () => {
    const app = appWith(LARGE).press('down')
    readNext(app)
    app.answer({ ...LARGE, services: [large, api, apiService({ name: 'db', status: [0, 1] })] })
    assert.deepEqual(readNext(app), ['api', 'db'])
  })

  test('are all read when a node is down', () => {
    const app = appWith(LARGE)
    readNext(app)
    app.answer({ ...LARGE, nodes: [...NODES.slice(0, 2), apiNode({ name: 'w2', state: 'down' })] })
    assert.equal(readNext(app), null)
  })

  test('are all read while a question is open', () => {
    const app = appWith(LARGE).press('f')
    assert.notEqual(app.state.swarm.operations.question, null)
    assert.equal(readNext(app), null)
  })
})

test('all tasks of a small swarm are read each time', () => {
  const app = appWith({ nodes: NODES, services: [api, db], tasks: [taskOfApi, taskOfDb] })
  assert.equal(readNext(app), null)
})

test('the interval between readings of all tasks grows with their number, up to 30 s', () => {
  assert.deepEqual([1_000, 10_000, 100_000].map(allTasksIntervalMs), [0, 10_000, 30_000])
})
