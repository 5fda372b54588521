import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  drawTimeLine,
  type TimeLineMoment,
  timeScale,
} from '../../../../source/dashboard/components/slots/time-line.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { toObservedTask } from '../../../../source/swarm/cluster/task-life.ts'
import { apiService, apiTask, HOUR, MINUTE, NOW, SECOND } from '../../../helpers/api-builders.ts'
import { clusterOf, serviceNamed, wellReading } from '../../../helpers/cluster-builders.ts'

const SIGNS: Readonly<Record<TimeLineMoment, string>> = {
  nothing: '_',
  unknown: ' ',
  over: ':',
  waiting: '.',
  starting: '+',
  running: '#',
  lost: '?',
  failed: 'x',
}

/** Draws 15 cells of one minute each. The last one has just begun. */
function draw(...tasks: readonly ApiTask[]): string {
  const cluster = clusterOf({ ...wellReading, services: [apiService({ name: 'api' })], tasks })
  const [slot] = serviceNamed(cluster, 'api').slots
  assert.ok(slot)
  return drawTimeLine(slot.tasks.map(toObservedTask), timeScale(15, NOW, 15 * MINUTE), NOW)
    .map(({ moment }) => SIGNS[moment])
    .join('')
}

const task = (fields: Omit<Parameters<typeof apiTask>[0], 'service' | 'slot'>) =>
  apiTask({ service: 'api', slot: 1, ...fields })

test('a task that has run all the time fills the line', () => {
  assert.equal(draw(task({ node: 'w1', createdAgoMs: 2 * HOUR })), '###############')
})

test('the time before the oldest task of a slot is unknown', () => {
  assert.equal(draw(task({ node: 'w1', createdAgoMs: 3.5 * MINUTE, stateAgoMs: 90 * SECOND })), '          ++###')
})

test('a failed task is followed by its replacement', () => {
  const failed = task({ node: 'w2', state: 'failed', createdAgoMs: HOUR, stateAgoMs: 5.5 * MINUTE })
  const next = task({ node: 'w1', createdAgoMs: 5.5 * MINUTE, stateAgoMs: 3.5 * MINUTE })
  assert.equal(draw(failed, next), '########x+#####')
})

test('a pending task is shown as waiting', () => {
  assert.equal(draw(task({ state: 'pending', createdAgoMs: 4.5 * MINUTE })), '         ......')
})

test('each rejected task is shown as a failure', () => {
  const tries = [1, 3, 5].map(minutes =>
    task({
      node: 'w1',
      state: 'rejected',
      createdAgoMs: (minutes + 0.5) * MINUTE,
      stateAgoMs: (minutes + 0.4) * MINUTE,
    }),
  )
  assert.equal(draw(...tries), '        x:x:x::')
})

test('a task on a dead node ends where its replacement begins, although its state stays running', () => {
  const dead = task({ node: 'w1', desired: 'shutdown', createdAgoMs: HOUR })
  const next = task({ state: 'pending', createdAgoMs: 2.5 * MINUTE })
  assert.equal(draw(dead, next), '############...')
})

test('cells have a round duration, and the line does not move within a cell', () => {
  assert.deepEqual(
    [100, 59, 37, 22, 9].map(width => timeScale(width, NOW, 15 * MINUTE).cells),
    [90, 45, 36, 20, 0],
  )
  assert.equal(timeScale(15, NOW, 15 * MINUTE).endsAt, timeScale(15, NOW + 59 * SECOND, 15 * MINUTE).endsAt)
})
