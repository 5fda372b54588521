import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import fc from 'fast-check'
import { laneRow } from '../../../../source/dashboard/components/slots/lane-row.ts'
import { wideScale } from '../../../../source/dashboard/components/slots/time-line.ts'
import { textWidth } from '../../../../source/dashboard/components/text/cells.ts'
import { GLYPHS } from '../../../../source/dashboard/components/theme/glyphs.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { toObservedTask } from '../../../../source/swarm/cluster/task-life.ts'
import { TASK_STATES } from '../../../../source/swarm/rules/task-states.ts'
import { apiTask, HOUR, MINUTE, NOW, SECOND } from '../../../helpers/api-builders.ts'
import { clusterOf, wellReading } from '../../../helpers/cluster-builders.ts'

/** Draws 30 cells of half a minute each. */
function draw(tasks: readonly ApiTask[], isAscii = false, nodeName = (id: string) => id.replace('node-', '')): string {
  const { snapshot } = clusterOf({ ...wellReading, tasks })
  const newestFirst = snapshot.tasks.toSorted((a, b) => b.createdAt - a.createdAt).map(toObservedTask)
  const scale = wideScale(30, NOW, 15 * MINUTE)
  const lane = { tasks: newestFirst, scale, now: NOW, serviceCreatedAt: 0, nodeName, selectedTaskId: null }
  return laneRow(lane, isAscii ? GLYPHS.ascii : GLYPHS.unicode)
    .map(({ text }) => text)
    .join('')
}

const task = (id: string, fields: Partial<Parameters<typeof apiTask>[0]>) =>
  apiTask({ service: 'api', slot: 1, node: 'w1', id, ...fields })
const failed = (id: string, agoMs: number) =>
  task(id, { state: 'failed', createdAgoMs: agoMs + 5 * SECOND, stateAgoMs: agoMs })

describe('a lane', () => {
  test('shows the name of the node where it fits', () => {
    assert.equal(draw([task('a', { createdAgoMs: HOUR })]), `w1${'█'.repeat(28)}`)
  })

  test('draws the time before a task as ┄ and the time after it as ░', () => {
    const stopped = task('a', { state: 'shutdown', createdAgoMs: 10 * MINUTE, stateAgoMs: 5 * MINUTE })
    assert.equal(draw([stopped]), '┄┄┄┄┄┄┄┄┄w1████████░░░░░░░░░░░')
  })

  test('has an edge between two tasks of one node if the name of the node does not fit', () => {
    const tasks = [2, 1].map(minutes =>
      task(`t${minutes}`, {
        node: 'a-long-name-of-a-node',
        state: minutes === 2 ? 'shutdown' : 'running',
        createdAgoMs: minutes * 5 * MINUTE,
        stateAgoMs: 5 * MINUTE,
      }),
    )
    assert.equal(draw(tasks).split('▏').length, 2)
  })

  test('shows the number of failures in a cell, or ! if there are too many', () => {
    const tasks = [1, 2, 3].map(times => failed(`t${times}`, 70 * SECOND + times * SECOND))
    assert.match(draw(tasks), /3/)
    const twelveFailures = Array.from({ length: 12 }, (_, index) => failed(`t${index}`, 70 * SECOND + index * SECOND))
    assert.match(draw(twelveFailures), /!/)
  })

  test('can be drawn in ASCII', () => {
    assert.match(draw([failed('a', 5 * MINUTE), task('b', { createdAgoMs: 4 * MINUTE })], true), /^[\x20-\x7e]{30}$/)
  })

  test('leaves out a name with wide characters', () => {
    assert.equal(
      draw([task('a', { createdAgoMs: HOUR })], false, () => '节点一号'),
      '█'.repeat(30),
    )
  })
})

test('a lane has its full width and shows recent failures, whatever its tasks are', () => {
  const taskFields = fc.record({
    state: fc.constantFrom(...TASK_STATES),
    desired: fc.constantFrom('ready', 'running', 'shutdown', 'remove', 'complete'),
    createdAgoMs: fc.integer({ min: -HOUR, max: 2 * HOUR }),
    stateAgoMs: fc.integer({ min: -HOUR, max: 2 * HOUR }),
  })
  fc.assert(
    fc.property(fc.array(taskFields, { maxLength: 12 }), cases => {
      const tasks = cases.map((fields, index) => task(`t${index}`, fields))
      const text = draw(tasks)
      assert.equal(textWidth(text), 30)
      const visibleFailures = cases.filter(
        ({ state, stateAgoMs }) =>
          ['failed', 'rejected', 'orphaned'].includes(state) && stateAgoMs >= 0 && stateAgoMs < 14 * MINUTE,
      )
      if (visibleFailures.length > 0) assert.match(text, /[x2-9!]/)
    }),
    { seed: 1 },
  )
})
