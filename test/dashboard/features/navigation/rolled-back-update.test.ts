import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { progressFacts } from '../../../../source/dashboard/screens/service/progress-facts.ts'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiService, apiTask, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { textsUnder } from '../../../helpers/rendering/fact-lines.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

type TaskFields = Partial<Parameters<typeof apiTask>[0]>

/** A rollback has finished, and all tasks run the old version again. */
const readingAfterRollback = (...failed: readonly TaskFields[]): Partial<ApiReading> => ({
  ...wellReading,
  services: [
    apiService({
      name: 'web',
      image: 'web:1',
      replicas: 2,
      update: {
        State: 'rollback_completed',
        StartedAt: timeAgo(5 * MINUTE_MS),
        CompletedAt: timeAgo(4 * MINUTE_MS),
        Message: 'rollback completed',
      },
    }),
  ],
  tasks: [
    apiTask({ service: 'web', slot: 1, node: 'w1', image: 'web:1', createdAgoMs: 4.5 * MINUTE_MS }),
    apiTask({ service: 'web', slot: 2, node: 'w2', image: 'web:1' }),
    ...failed.map((fields, index) =>
      apiTask({ id: `bad${index}`, service: 'web', slot: 1, node: 'w1', image: 'web:2', state: 'failed', ...fields }),
    ),
  ],
})

const firstFailure = {
  error: 'task: non-zero exit (1)',
  exitCode: 1,
  createdAgoMs: 5 * MINUTE_MS - SECOND_MS,
  stateAgoMs: 5 * MINUTE_MS - 2 * SECOND_MS,
}

/** The cause on the progress page. */
const listCauses = (reading: Partial<ApiReading>): readonly string[] =>
  textsUnder(progressFacts(appWith(reading, {}, { screen: 'services' }).press('enter').state), 'cause')

test('the task that caused a rollback is named afterwards', () => {
  const later = { error: 'task: non-zero exit (143)', createdAgoMs: 4.9 * MINUTE_MS, stateAgoMs: 4.6 * MINUTE_MS }
  assert.deepEqual(listCauses(readingAfterRollback(later, firstFailure)), [
    'web.1 failed on w1: task: non-zero exit (1)',
  ])
  const app = appWith(readingAfterRollback(firstFailure), {}, { screen: 'services' }).press('enter')
  assert.match(frameOf(app.state), /rolled back 4 min ago: web\.1 failed on w1: task: non-zero exit \(1\)/)
})

test('the task that caused a rollback is also named if the update kept the image', () =>
  assert.deepEqual(listCauses(readingAfterRollback({ ...firstFailure, image: 'web:1' })), [
    'web.1 failed on w1: task: non-zero exit (1)',
  ]))

test('a rollback has no cause if no task failed during its update', () => {
  assert.deepEqual(listCauses(readingAfterRollback()), [])
  assert.deepEqual(listCauses(readingAfterRollback({ ...firstFailure, createdAgoMs: 6 * MINUTE_MS })), [])
  assert.deepEqual(
    listCauses(readingAfterRollback({ ...firstFailure, createdAgoMs: 3 * MINUTE_MS, stateAgoMs: 2 * MINUTE_MS })),
    [],
  )
})

const openServices = (reading: Partial<ApiReading>) => appWith(reading, {}, { screen: 'services' })

for (const keys of [['w'], [...':why', 'space', ...'web', 'enter']]) {
  test(`${keys.join(' ')} explains a rollback with the log of the failed task, also hours later`, () => {
    const app = openServices(readingAfterRollback({ ...firstFailure, slot: 2 }))
      .press(...keys)
      .pass(0)
    assert.match(frameOf(app.state), /The update was rolled back.*Exit code 1, once on w1.*log +Reading/s)
    assert.ok(app.effects.some(one => one.kind === 'fetch' && one.ref.kind === 'log-tail' && one.ref.taskId === 'bad0'))
    assert.match(frameOf(app.pass(180 * MINUTE_MS).state), /Exit code 1, once on w1/)
  })
}

test('a rollback without a failed task is no problem', () =>
  assert.match(frameOf(openServices(readingAfterRollback()).press('w').state), /state +web\.1 is running/))

test('w on a healthy service explains the service that has a problem', () => {
  const { services = [], tasks = [] } = readingAfterRollback(firstFailure)
  const app = appWith(wellReading).readNext({
    ...wellReading,
    services: [...(wellReading.services ?? []), ...services],
    tasks: [...(wellReading.tasks ?? []), ...tasks],
  })
  assert.equal(app.press('w').notice, 'No problems in api. Showing web')
  assert.match(frameOf(app.state), /The update was rolled back/)
  assert.match(frameOf(app.press('6', 'w').state), /The update was rolled back/)
})

describe('a new task that exits with 0', () => {
  const Healthcheck = { Test: ['CMD', 'check'], Interval: 6e9, Retries: 2 }
  const CASES = [
    ['after the last retry of its health check', { Healthcheck }, 'starting', 15, true],
    ['before that retry', { Healthcheck }, 'starting', 5, false],
    ['soon after it was seen healthy', { Healthcheck }, 'running', 15, false],
    ['without a health check', {}, 'starting', 15, false],
  ] as const

  for (const [name, container, earlierState, seconds, isNamed] of CASES) {
    test(`${name}: the health check is ${isNamed ? 'named everywhere' : 'not named'}`, () => {
      const { createdAgoMs } = firstFailure
      const read = (fields: TaskFields) => {
        const { tasks = [], ...rest } = readingAfterRollback({ createdAgoMs, ...fields })
        const Spec = { ContainerSpec: { Image: 'web:2', ...container } }
        return { ...rest, tasks: tasks.map(task => (task.ID === 'bad0' ? { ...task, Spec } : task)) }
      }
      const open = () =>
        openServices(read({ state: earlierState, stateAgoMs: createdAgoMs - 4 * SECOND_MS })).readNext(
          read({ state: 'complete', exitCode: 0, stateAgoMs: createdAgoMs - seconds * SECOND_MS }),
        )
      const texts = [
        open().journal().join(),
        textsUnder(progressFacts(open().press('enter').state), 'cause').join(),
        textsUnder(slotFacts(open().press('w').state), 'cause').join(),
        frameOf(open().press('1').state).split('\n').slice(0, 4).join(),
      ]
      for (const text of texts) assert.equal(/health check|unhealthy/.test(text), isNamed, text)
    })
  }
})
