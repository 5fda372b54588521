import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type TaskCounts, taskSignsRow } from '../../../source/dashboard/components/task-signs.ts'
import { textOfRow } from '../../../source/text/row.ts'
import { GLYPHS } from '../../../source/text/theme/glyphs.ts'

const draw = (counts: TaskCounts, width: number, glyphs = GLYPHS.unicode) =>
  textOfRow(taskSignsRow(counts, glyphs, width))

test('each task has a sign for its state, also in ASCII', () => {
  const counts = { running: 2, starting: 1, old: 1, unknown: 1, failing: 1 }
  assert.equal(draw(counts, 6), '●●◐○?✗')
  assert.equal(draw(counts, 6, GLYPHS.ascii), '**+o?x')
  assert.equal(draw({}, 6), '')
})

test('tasks are counted if their signs do not fit', () => {
  assert.equal(draw({ running: 5 }, 5), '●●●●●')
  assert.equal(draw({ running: 6 }, 5), '6●')
})

test('a count of waiting tasks never reads as a decimal number', () => {
  assert.deepEqual(
    [6, 5].map(width => draw({ running: 15, waiting: 1 }, width)),
    ['1· 15●', '1·'],
  )
  assert.equal(draw({ waiting: 15 }, 5), '15·')
})

test('the worst tasks come first, and stay longest in little room', () => {
  assert.deepEqual(
    [9, 8, 5, 4].map(width => draw({ running: 97, starting: 1, failing: 2 }, width)),
    ['2✗ 1◐ 97●', '2✗ 1◐', '2✗ 1◐', '2✗'],
  )
})
