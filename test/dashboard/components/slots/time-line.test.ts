import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { measureRuntime } from '../../../../source/swarm/cluster/task-life.ts'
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

for (const [minutes, line] of [
  [60, '###############'],
  [3.5, '          #####'],
] as const) {
  test(`a task of ${minutes} minutes that is first seen while it stops has run until then`, () => {
    const stopping = task({ node: 'w1', desired: 'shutdown', createdAgoMs: minutes * MINUTE, stateAgoMs: 0 })
    assert.equal(draw(stopping).slice(0, -1), line.slice(0, -1))
    const next = task({ node: 'w1', state: 'preparing', desired: 'ready', createdAgoMs: 150, stateAgoMs: 0 })
    assert.equal(draw(stopping, next).slice(0, -1), line.slice(0, -1))
  })
}

test('a task that was replaced later keeps its slow start', () => {
  const old = task({ node: 'w1', desired: 'shutdown', createdAgoMs: 3.5 * MINUTE, stateAgoMs: 90 * SECOND })
  assert.equal(draw(old, task({ node: 'w1', createdAgoMs: 0 })), '          ++###')
})

test('the runtime of a task that was first seen while it stopped counts from its creation', () => {
  const [stopped] = observeTasks([task({ node: 'w1', state: 'shutdown', createdAgoMs: 3 * MINUTE, stateAgoMs: 0 })])
  assert.ok(stopped !== undefined)
  const seenRunning = (agoMs: number) =>
    measureRuntime({ ...stopped, earlierStates: [{ state: 'running', at: stopped.task.stateAt - agoMs }] })
  assert.deepEqual(seenRunning(SECOND), { ms: 3 * MINUTE, precision: 'at most' })
  assert.deepEqual(seenRunning(2 * MINUTE), { ms: 2 * MINUTE, precision: 'exact' })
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

test('a task that has completed is a failure only for a server, and that of a timer has waited first', () => {
  const tasks = observeTasks([
    task({ node: 'w1', state: 'complete', createdAgoMs: 10.5 * MINUTE, stateAgoMs: 2.5 * MINUTE }),
  ])
  assert.equal(drawMoments(tasks, { kind: 'server', runDelayMs: 0 }), '   ########x   ')
  assert.equal(drawMoments(tasks, { kind: 'one-shot', runDelayMs: 0 }), '   ########o   ')
  assert.equal(drawMoments(tasks, { kind: 'timer', runDelayMs: 5 * MINUTE }), '   .....###o   ')
})
