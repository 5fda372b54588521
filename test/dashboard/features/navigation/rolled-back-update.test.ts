import assert from 'node:assert/strict'
import { test } from 'node:test'
import { progressFacts } from '../../../../source/dashboard/screens/service/progress-facts.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiService, apiTask, MINUTE, SECOND, timeAgo } from '../../../helpers/api-builders.ts'
import { appWith } from '../../../helpers/app.ts'
import { wellReading } from '../../../helpers/cluster-builders.ts'
import { textsUnder } from '../../../helpers/fact-lines.ts'
import { frameOf } from '../../../helpers/frame.tsx'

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
        StartedAt: timeAgo(5 * MINUTE),
        CompletedAt: timeAgo(4 * MINUTE),
        Message: 'rollback completed',
      },
    }),
  ],
  tasks: [
    apiTask({ service: 'web', slot: 1, node: 'w1', image: 'web:1', createdAgoMs: 4.5 * MINUTE }),
    apiTask({ service: 'web', slot: 2, node: 'w2', image: 'web:1' }),
    ...failed.map((fields, index) =>
      apiTask({ id: `bad${index}`, service: 'web', slot: 1, node: 'w1', image: 'web:2', state: 'failed', ...fields }),
    ),
  ],
})

const firstFailure = {
  error: 'task: non-zero exit (1)',
  exitCode: 1,
  createdAgoMs: 5 * MINUTE - SECOND,
  stateAgoMs: 5 * MINUTE - 2 * SECOND,
}

/** The cause on the progress page. */
const listCauses = (reading: Partial<ApiReading>): readonly string[] =>
  textsUnder(progressFacts(appWith(reading, {}, { screen: 'services' }).press('enter').state), 'cause')

test('the task that caused a rollback is named afterwards', () => {
  const later = { error: 'task: non-zero exit (143)', createdAgoMs: 4.9 * MINUTE, stateAgoMs: 4.6 * MINUTE }
  assert.deepEqual(listCauses(readingAfterRollback(later, firstFailure)), [
    'web.1 failed on w1: task: non-zero exit (1)',
  ])
  const app = appWith(readingAfterRollback(firstFailure), {}, { screen: 'services' }).press('enter')
  assert.match(frameOf(app.state), /rolled back 4 minutes ago: web\.1 failed on w1: task: non-zero exit \(1\)/)
})

test('the task that caused a rollback is also named if the update kept the image', () =>
  assert.deepEqual(listCauses(readingAfterRollback({ ...firstFailure, image: 'web:1' })), [
    'web.1 failed on w1: task: non-zero exit (1)',
  ]))

test('a rollback has no cause if no task failed during its update', () => {
  assert.deepEqual(listCauses(readingAfterRollback()), [])
  assert.deepEqual(listCauses(readingAfterRollback({ ...firstFailure, createdAgoMs: 6 * MINUTE })), [])
  assert.deepEqual(
    listCauses(readingAfterRollback({ ...firstFailure, createdAgoMs: 3 * MINUTE, stateAgoMs: 2 * MINUTE })),
    [],
  )
})

test('w on a service shows the cause of its rollback', () => {
  const pressWhy = (reading: Partial<ApiReading>) => appWith(reading, {}, { screen: 'services' }).press('w')
  assert.equal(pressWhy(readingAfterRollback(firstFailure)).view.focus, 'progress')
  assert.equal(pressWhy(readingAfterRollback()).notice, 'No problems in web')
})
