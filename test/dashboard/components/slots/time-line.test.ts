import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { createScale } from '../../../../source/dashboard/components/slots/time-scale.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { apiService, apiTask, NOW } from '../../../helpers/builders/api.ts'
import { drawMoments, livesOf } from '../../../helpers/rendering/slot-pictures.ts'

const draw = (...tasks: readonly ApiTask[]): string => drawMoments(livesOf(tasks))

const api = apiService({ name: 'api' })
const task = (fields: Omit<Parameters<typeof apiTask>[0], 'service' | 'slot'>) =>
  apiTask({ service: 'api', slot: 1, ...fields })

test('a task that has run all the time fills the line', () => {
  assert.equal(draw(task({ node: 'w1', createdAgoMs: 2 * HOUR_MS })), '###############')
})

test('the time before the oldest task of a slot is blank', () => {
  assert.equal(draw(task({ node: 'w1', createdAgoMs: 3.5 * MINUTE_MS, stateAgoMs: 90 * SECOND_MS })), '          ++###')
})

test('a failed task is followed by its replacement', () => {
  const failed = task({ node: 'w2', state: 'failed', createdAgoMs: HOUR_MS, stateAgoMs: 5.5 * MINUTE_MS })
  const next = task({ node: 'w1', createdAgoMs: 5.5 * MINUTE_MS, stateAgoMs: 3.5 * MINUTE_MS })
  assert.equal(draw(failed, next), '########x+#####')
})

test('a pending task is shown as waiting', () => {
  assert.equal(draw(task({ state: 'pending', createdAgoMs: 4.5 * MINUTE_MS })), '         ......')
})

test('each rejected task is shown as a failure', () => {
  const tries = [1, 3, 5].map(minutes =>
    task({
      node: 'w1',
      state: 'rejected',
      createdAgoMs: (minutes + 0.5) * MINUTE_MS,
      stateAgoMs: (minutes + 0.4) * MINUTE_MS,
    }),
  )
  assert.equal(draw(...tries), '        x x x  ')
})

const releasedAgo = (ms: number, running) => ({
  ...running,
  DesiredState: 'shutdown',
  UpdatedAt: new Date(NOW - ms).toISOString(),
})

test('a task that is stopping has its slot until it has ended', () => {
  const stopping = releasedAgo(2.5 * MINUTE_MS, task({ node: 'w1', createdAgoMs: HOUR_MS }))
  assert.equal(draw(stopping, task({ state: 'pending', createdAgoMs: 2.5 * MINUTE_MS })), '############vvv')
})

test('a wait between two tasks has a cell from 251 ms on, although a cell is a minute', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: 5.5 * MINUTE_MS })
  const after = (ms: number) => draw(old, task({ node: 'w1', createdAgoMs: 5.5 * MINUTE_MS - ms }))
  assert.equal(after(250), '###############')
  assert.equal(after(251), '########+######')
})

test('a slow stop has a cell, although the next task runs at once after it', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: 5.5 * MINUTE_MS })
  const next = task({ node: 'w1', createdAgoMs: 5.5 * MINUTE_MS + 10 * SECOND_MS, stateAgoMs: 5.5 * MINUTE_MS })
  assert.equal(draw(old, next), '########v######')
})

test('the last cell shows the present state, and not a wait that has ended', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: -SECOND_MS })
  assert.equal(draw(old, task({ node: 'w1', createdAgoMs: -5 * SECOND_MS })), '###############')
})

test('a task that was replaced later keeps its slow start', () => {
  const old = releasedAgo(0, task({ node: 'w1', createdAgoMs: 3.5 * MINUTE_MS, stateAgoMs: 90 * SECOND_MS }))
  assert.equal(draw(old, task({ node: 'w1', createdAgoMs: 0 })), '          ++###')
})

test('a start-first update has no gap', () => {
  const old = task({ node: 'w1', state: 'shutdown', stateAgoMs: 3 * MINUTE_MS })
  const next = task({ node: 'w2', image: 'api:2', createdAgoMs: 6 * MINUTE_MS, stateAgoMs: 3 * MINUTE_MS })
  const services = [{ ...api, Spec: { ...api.Spec, UpdateConfig: { Order: 'start-first' } } }]
  assert.equal(drawMoments(livesOf([old, next], { services })), '###############')
})

test('the end of the last task says whether it completed, was stopped or failed', () => {
  const endedAs = (state: string) => draw(task({ node: 'w1', state, stateAgoMs: 5.5 * MINUTE_MS }))
  assert.deepEqual(['complete', 'shutdown', 'failed'].map(endedAs), [
    '########o      ',
    '########|      ',
    '########x      ',
  ])
})

test('a failure is shown in the first cell, and not if it is older', () => {
  const failedAgo = (stateAgoMs: number) => draw(task({ node: 'w1', state: 'failed', stateAgoMs })).trimEnd()
  assert.equal(failedAgo(14 * MINUTE_MS - 1), 'x')
  assert.equal(failedAgo(14 * MINUTE_MS + 1), '')
})

test('a failure that a node dates in the future is in the last cell', () => {
  assert.equal(draw(task({ node: 'w1', state: 'failed', stateAgoMs: -5 * MINUTE_MS })), '##############x')
})

test('a task that has completed is a failure only for a server, and only without a minute of work', () => {
  const completeAfter = (minutes: number) =>
    livesOf([
      task({ node: 'w1', state: 'complete', createdAgoMs: (2.5 + minutes) * MINUTE_MS, stateAgoMs: 2.5 * MINUTE_MS }),
    ])
  assert.equal(drawMoments(completeAfter(1), 'server'), '          #x   ')
  assert.equal(drawMoments(completeAfter(1), 'one-shot'), '          #o   ')
  assert.equal(drawMoments(completeAfter(8), 'server'), '   ########o   ')
})

test('a scale in the past leaves out what happened after it', () => {
  const lives = livesOf([task({ node: 'w1', state: 'failed', stateAgoMs: MINUTE_MS })])
  const scale = { ...createScale(5, NOW - 10 * MINUTE_MS, 5 * MINUTE_MS), isPast: true } as const
  assert.equal(drawMoments(lives, 'server', scale), '#####')
})

test('on a span of a day, waits get a cell if one takes a minute, or if all take a tenth of the cell', () => {
  const drawWaits = (count: number, waitMs: number) => {
    const endedAgo = (index: number) => 3 * HOUR_MS - (index + 1) * 2 * MINUTE_MS
    const tasks = Array.from({ length: count + 1 }, (_, index) =>
      task({
        id: `t${index}`,
        node: 'w1',
        createdAgoMs: index === 0 ? 30 * HOUR_MS : endedAgo(index - 1) - waitMs,
        ...(index < count && { state: 'shutdown', stateAgoMs: endedAgo(index) }),
      }),
    )
    return drawMoments(livesOf(tasks), 'server', createScale(24, NOW, 24 * HOUR_MS)).slice(-6)
  }
  assert.equal(drawWaits(1, MINUTE_MS - 1), '######')
  assert.equal(drawWaits(1, MINUTE_MS), '##+###')
  assert.equal(drawWaits(11, 30 * SECOND_MS), '######')
  assert.equal(drawWaits(12, 30 * SECOND_MS), '##+###')
})

test('on a span of a day, a stop and the start after it are one wait', () => {
  const agoMs = 2.5 * HOUR_MS
  const old = task({ node: 'w1', state: 'shutdown', createdAgoMs: 30 * HOUR_MS, stateAgoMs: agoMs })
  const next = task({ node: 'w1', createdAgoMs: agoMs + 10 * SECOND_MS, stateAgoMs: agoMs - 55 * SECOND_MS })
  assert.equal(drawMoments(livesOf([old, next]), 'server', createScale(24, NOW, 24 * HOUR_MS)).slice(-6), '##+###')
})
