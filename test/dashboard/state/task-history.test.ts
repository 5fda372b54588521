import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { findObservedTasks } from '../../../source/dashboard/state/slot-tasks.ts'
import {
  NO_TASK_HISTORY,
  type TaskHistoryLimits,
  updateTaskHistory,
} from '../../../source/dashboard/state/task-history.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { apiInfo, apiService, apiTask, NOW, serviceIdOf, timeAgo } from '../../helpers/builders/api.ts'
import { clusterOf, serviceNamed, wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { seeded } from '../../helpers/properties.ts'
import { findApiLives } from '../../helpers/rendering/slot-pictures.ts'

const services = [apiService({ name: 'api' })]
const withTasks = (tasks: readonly ApiTask[], agoMs = 0, more: Partial<ApiReading> = {}) => ({
  ...wellReading,
  services,
  tasks,
  info: apiInfo({ SystemTime: timeAgo(agoMs) }),
  ...more,
})

const inSlot = (id: string, fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
  apiTask({ service: 'api', slot: 1, node: 'w1', id, ...fields })

const failed = (id: string, agoMs: number) =>
  inSlot(id, { state: 'failed', createdAgoMs: agoMs, stateAgoMs: agoMs - SECOND_MS, exitCode: 1 })

/** The known tasks of a slot, as `id` or `id (gone)`. */
function listKnownTasks(app: App, slot = '1', service = 'api'): readonly string[] {
  const cluster = app.state.swarm.reading?.cluster
  assert.ok(cluster)
  return findObservedTasks(app.state, serviceNamed(cluster, service), slot).map(({ task, removedAt }) =>
    removedAt === null ? task.id : `${task.id} (gone)`,
  )
}

describe('the task history', () => {
  test('keeps the tasks that Swarm deletes, by slot, newest first', () => {
    const all = Array.from({ length: 12 }, (_, index) => failed(`t${index + 10}`, (12 - index) * MINUTE_MS))
    const app = appWith(withTasks(all.slice(0, 1)))
    for (let end = 2; end <= 12; end++) app.readNext(withTasks(all.slice(Math.max(0, end - 5), end)))
    const names = all.map(({ ID }, index) => (index < 7 ? `${ID} (gone)` : ID)).toReversed()
    assert.deepEqual(listKnownTasks(app), names)
  })

  test('stores all observed states of a task, because the API reports only the last change', () => {
    const app = appWith(withTasks([inSlot('t', { state: 'preparing', createdAgoMs: 20_000, stateAgoMs: 19_000 })]))
    app.readNext(withTasks([inSlot('t', { createdAgoMs: 20_000, stateAgoMs: 15_000 })]))
    app.readNext(withTasks([inSlot('t', { state: 'failed', createdAgoMs: 20_000, stateAgoMs: 3_000 })]))
    const steps = () => {
      return findApiLives(app.state)[0]?.states.map(({ state }) => state)
    }
    assert.deepEqual(steps(), ['preparing', 'running', 'failed'])
    app.readNext(withTasks([]))
    assert.deepEqual(listKnownTasks(app), ['t (gone)'])
    assert.deepEqual(steps(), ['preparing', 'running', 'failed'])
    assert.equal(app.state.swarm.taskHistory.seenStates.size, 0)
  })

  test('dates a state by its first report', () => {
    const runs = (stateAgoMs: number) => inSlot('t', { createdAgoMs: HOUR_MS, stateAgoMs })
    const app = appWith(withTasks([runs(30 * MINUTE_MS)])).readNext(withTasks([runs(MINUTE_MS)]))
    app.readNext(withTasks([runs(SECOND_MS)]))
    assert.equal(app.state.swarm.reading?.cluster.snapshot.tasks[0]?.stateAt, NOW - 30 * MINUTE_MS)
    assert.equal(app.state.swarm.taskHistory.seenStates.get(serviceIdOf('api'))?.get('t')?.at, NOW - 30 * MINUTE_MS)
  })

  test('drops a deleted task that Swarm lists again', () => {
    const app = appWith(withTasks([inSlot('t')]))
    app.readNext(withTasks([]))
    assert.deepEqual(listKnownTasks(app), ['t (gone)'])
    app.readNext(withTasks([inSlot('t')]))
    assert.deepEqual(listKnownTasks(app), ['t'])
    assert.equal(app.state.swarm.taskHistory.taskCount, 0)
  })

  test('can be turned off', () => {
    const app = appWith(withTasks([inSlot('t')]), { hasHistory: false })
    app.readNext(withTasks([]))
    assert.deepEqual(listKnownTasks(app), [])
  })

  test('stays the same object while nothing changes', () => {
    const app = appWith(withTasks([inSlot('t')]))
    const { taskHistory } = app.state.swarm
    app.readNext(withTasks([inSlot('t')]))
    assert.equal(app.state.swarm.taskHistory, taskHistory)
  })

  test('starts empty for another swarm', () => {
    const app = appWith(withTasks([inSlot('t')]))
    app.readNext(withTasks([]))
    const other = { info: apiInfo({ Swarm: { Cluster: { ID: 'another' } } }) }
    app.readNext(withTasks([inSlot('u')], 0, other)).readNext(withTasks([], 0, other))
    assert.deepEqual(listKnownTasks(app), ['u (gone)'])
  })

  test('drops the tasks of a later service 15 minutes after its removal', () => {
    const app = appWith(withTasks([], HOUR_MS + SECOND_MS, { services: [] })).readNext(
      withTasks([inSlot('t')], HOUR_MS),
    )
    const removed = { services: [] }
    app.readNext(withTasks([], HOUR_MS - SECOND_MS, removed))
    app.readNext(withTasks([], HOUR_MS - 10 * MINUTE_MS, removed))
    assert.equal(app.state.swarm.taskHistory.services.has(serviceIdOf('api')), true)
    app.readNext(withTasks([], HOUR_MS - 20 * MINUTE_MS, removed))
    assert.equal(app.state.swarm.taskHistory.services.size, 0)
    assert.equal(app.state.swarm.taskHistory.taskCount, 0)
  })

  test('uses nodes as the slots of a global service', () => {
    const agents = [apiService({ name: 'agent', mode: { Global: {} } })]
    const agent = (id: string, agoMs: number) => apiTask({ service: 'agent', node: 'w1', id, createdAgoMs: agoMs })
    const app = appWith(withTasks([agent('a', MINUTE_MS)], 0, { services: agents }))
    app.readNext(withTasks([agent('b', SECOND_MS)], 0, { services: agents }))
    assert.deepEqual(listKnownTasks(app, 'node-w1', 'agent'), ['b', 'a (gone)'])
  })

  test('keeps the newest tasks of every slot if there are too many', () => {
    const limits = { totalTasks: 20, tasksPerSlot: 100 }
    const clusters = [
      ['quiet'],
      ...Array.from({ length: 40 }, (_, index) => [`loud-${String(index).padStart(2, '0')}`]),
      [],
    ].map(ids => clusterOf(withTasks(ids.map(id => inSlot(id, { slot: id === 'quiet' ? 2 : 1 })))))
    const history = historyAfter(clusters, limits)
    const slots = history.services.get(serviceIdOf('api'))?.slots
    assert.deepEqual(
      slots?.get('2')?.map(({ task }) => task.id),
      ['quiet'],
    )
    assert.equal(slots?.get('1')?.at(-1)?.task.id, 'loud-39')
    assert.ok(history.taskCount <= 20)
  })
})

const historyAfter = (clusters: readonly Cluster[], limits: TaskHistoryLimits) =>
  clusters.reduce(
    ({ history, before }, after) => ({ history: updateTaskHistory(history, before, after, limits), before: after }),
    { history: NO_TASK_HISTORY, before: null as Cluster | null },
  ).history

test('the task history is limited, has the right count, and has no duplicates or listed tasks, for any readings', async () => {
  const task = fc.record({ number: fc.nat(12), slot: fc.integer({ min: 1, max: 3 }), state: fc.nat(2) })
  const reading = fc.uniqueArray(task, { selector: ({ number }) => number, maxLength: 10 })
  await fc.assert(
    fc.property(fc.array(reading, { minLength: 1, maxLength: 20 }), readings => {
      const clusters = readings.map(tasks =>
        clusterOf(
          withTasks(
            // A task never changes its slot.
            tasks.map(({ number, state }) =>
              inSlot(`t${number}`, { slot: (number % 3) + 1, state: ['starting', 'running', 'failed'][state] ?? '' }),
            ),
          ),
        ),
      )
      const limits = { totalTasks: 6, tasksPerSlot: 3 }
      const history = historyAfter(clusters, limits)
      const deleted = [...history.services.values()].flatMap(({ slots }) => [...slots.values()].flat())
      const ids = deleted.map(seen => seen.task.id)
      const present = new Set(clusters.at(-1)?.snapshot.tasks.map(({ id }) => id))
      assert.ok(history.taskCount <= limits.totalTasks)
      assert.equal(history.taskCount, ids.length)
      assert.equal(new Set(ids).size, ids.length)
      assert.ok(ids.every(id => !present.has(id)))
      assert.ok([...history.seenStates.values()].every(ofTasks => [...ofTasks.keys()].every(id => present.has(id))))
    }),
    seeded(),
  )
})
