import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { DEFAULT_PREFERENCES } from '../../../../source/dashboard/state/initial-state.ts'
import { liveStateOf } from '../../../../source/dashboard/state/live-state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiInfo, apiTask, NOW, serviceIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { logLines } from '../../../helpers/builders/log-lines.ts'
import { AppWithMoments } from '../../../helpers/dashboard/app-with-moments.ts'

/** A reading with one task, which is a different one each minute. The clock of the swarm is an hour slow. */
const readingAt = (minute: number): Partial<ApiReading> => ({
  ...wellReading,
  info: apiInfo({ SystemTime: timeAgo((60 - minute) * MINUTE_MS) }),
  tasks: [apiTask({ id: `t${minute}`, service: 'api', slot: 1, node: 'w1' })],
})

/** An app after ten minutes with one reading a minute. Swarm has deleted ten tasks in this time. */
function afterTenMinutes(): AppWithMoments {
  const app = new AppWithMoments({}, { preferences: { ...DEFAULT_PREFERENCES, timeZone: 'utc' } })
    .pass(0)
    .answerWith(readingAt(0))
  for (let minute = 1; minute <= 10; minute += 1) app.pass(MINUTE_MS).answerWith(readingAt(minute))
  app.effects = []
  return app
}

const reportLowMemory = (app: AppWithMoments) => app.happen({ kind: 'memory-short', outline: app.outline() })

/** The tasks that Swarm has deleted and the dashboard still keeps. */
function listKeptTasks({ state }: AppWithMoments): readonly string[] {
  const { services, taskCount } = liveStateOf(state).swarm.taskHistory
  const tasks = [...(services.get(serviceIdOf('api'))?.slots.values() ?? [])].flat().map(({ task }) => task.id)
  assert.equal(taskCount, tasks.length)
  return tasks
}

const NOTICE = 'Low on memory: deleted the history before 12:05'

describe('when memory runs low', () => {
  test('the older half of the task history is deleted and reported', () => {
    const app = afterTenMinutes()
    assert.deepEqual(listKeptTasks(app), ['t0', 't1', 't2', 't3', 't4', 't5', 't6', 't7', 't8', 't9'])
    reportLowMemory(app)
    assert.deepEqual(listKeptTasks(app), ['t4', 't5', 't6', 't7', 't8', 't9'])
    assert.deepEqual(app.effects, [{ kind: 'forget', before: NOW + 5 * MINUTE_MS }])
    assert.equal(app.notice, NOTICE)
    assert.equal(app.journal().at(-1), NOTICE)
  })

  test('the deletion is also reported in the past, which stays open', () => {
    const app = afterTenMinutes().go(',')
    reportLowMemory(app)
    assert.match(app.notice, /^Now: Low on memory: deleted the history before 12:05/)
    assert.notEqual(app.state.past, null)
    assert.equal(listKeptTasks(app).length, 6)
  })

  test('the older half of an open log is deleted', () => {
    const app = afterTenMinutes().press('3', 'l').pass(0)
    for (let from = 0; from < 10_000; from += 1000) {
      const requestId = app.state.swarm.log?.requestId ?? -1
      const lines = logLines(1000, from)
      app.happen({ kind: 'log-received', requestId, lines, size: 9000, origins: [], skipped: 0 })
    }
    reportLowMemory(app)
    assert.deepEqual([app.state.swarm.log?.lineCount, app.state.swarm.log?.droppedLines], [5000, 5000])
  })

  test('nothing is reported if there is no history', () => {
    const app = new AppWithMoments().pass(0)
    const before = app.state
    reportLowMemory(app)
    assert.deepEqual([app.state.swarm.journal, app.notice], [before.swarm.journal, ''])
  })
})
