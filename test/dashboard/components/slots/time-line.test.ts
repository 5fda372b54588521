import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { apiTask, HOUR, MINUTE, SECOND } from '../../../helpers/api-builders.ts'
import { drawMoments, observeTasks } from '../../../helpers/slot-pictures.ts'

const draw = (...tasks: readonly ApiTask[]): string => drawMoments(observeTasks(tasks))

const task = (fields: Omit<Parameters<typeof apiTask>[0], 'service' | 'slot'>) =>
  apiTask({ service: 'api', slot: 1, ...fields })

test('a task that has run all the time fills the line', () => {
  assert.equal(draw(task({ node: 'w1', createdAgoMs: 2 * HOUR })), '###############')
})

test('the time before the oldest task of a slot is blank', () => {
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
  assert.equal(draw(...tries), '        x x x  ')
})

test('a task on a dead node ends where its replacement begins, although its state stays running', () => {
  const dead = task({ node: 'w1', desired: 'shutdown', createdAgoMs: HOUR })
  const next = task({ state: 'pending', createdAgoMs: 2.5 * MINUTE })
  assert.equal(draw(dead, next), '############...')
})

test('a wait between two tasks has a cell from 251 ms on, although a cell is a minute', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: 5.5 * MINUTE })
  const after = (ms: number) => draw(old, task({ node: 'w1', createdAgoMs: 5.5 * MINUTE - ms }))
  assert.equal(after(250), '###############')
  assert.equal(after(251), '########+######')
})

test('the last cell shows the present state, and not a wait that has ended', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: -SECOND })
  assert.equal(draw(old, task({ node: 'w1', createdAgoMs: -5 * SECOND })), '###############')
})

test('a start-first update has no gap', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: 3 * MINUTE })
  assert.equal(draw(old, task({ node: 'w2', createdAgoMs: 6 * MINUTE, stateAgoMs: 3 * MINUTE })), '###############')
})

test('the end of the last task says whether it completed, was stopped or failed', () => {
  const endedAs = (state: string) => draw(task({ node: 'w1', state, stateAgoMs: 5.5 * MINUTE }))
  assert.deepEqual(['complete', 'shutdown', 'failed'].map(endedAs), [
    '########o      ',
    '########|      ',
    '########x      ',
  ])
})

test('a failure is shown in the first cell, and not if it is older', () => {
  const failedAgo = (stateAgoMs: number) => draw(task({ node: 'w1', state: 'failed', stateAgoMs })).trimEnd()
  assert.equal(failedAgo(14 * MINUTE - 1), 'x')
  assert.equal(failedAgo(14 * MINUTE + 1), '')
})

test('a failure that a node dates in the future is in the last cell', () => {
  assert.equal(draw(task({ node: 'w1', state: 'failed', stateAgoMs: -5 * MINUTE })), '##############x')
})
