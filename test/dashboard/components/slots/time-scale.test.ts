import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Changes, TimeScale } from '../../../../source/dashboard/components/slots/time-scale.ts'
import {
  createScale,
  extendScale,
  followChanges,
  scaleStart,
} from '../../../../source/dashboard/components/slots/time-scale.ts'
import { HOUR, MINUTE, NOW, SECOND } from '../../../helpers/api-builders.ts'

/** All times of this file are in seconds before now. */
const at = (seconds: number) => NOW - seconds * SECOND

const changes = (times: readonly number[], update?: readonly [start: number, end: number]): Changes => ({
  times: times.map(at),
  updateStartedAt: update === undefined ? 0 : at(update[0]),
  updateEndedAt: update === undefined ? 0 : at(update[1]),
})

/** With 120 cells, a burst is cut to three minutes. */
const follow = (...services: readonly Changes[]) => followChanges(services, 120, NOW)
const minutesOf = ({ cells, cellMs }: TimeScale) => (cells * cellMs) / MINUTE

test('a scale has all its cells, and does not move within a cell', () => {
  const scaleAfter = (ms: number) => createScale(15, NOW + ms, 15 * MINUTE)
  assert.deepEqual(scaleAfter(MINUTE - 1), { cells: 15, cellMs: MINUTE, endsAt: NOW + MINUTE })
  assert.deepEqual(scaleAfter(0), scaleAfter(MINUTE - 1))
  assert.equal(scaleAfter(MINUTE).endsAt, NOW + 2 * MINUTE)
  assert.equal(createScale(-3, NOW, MINUTE).cells, 0)
})

describe('the span that follows changes', () => {
  const everyMinute = Array.from({ length: 31 }, (_, index) => index * 60)
  const table: readonly (readonly [name: string, minutes: number, ...services: Changes[]])[] = [
    ['is a minute without changes', 1, changes([])],
    ['is a minute for a burst of 39 s', 1, changes([0, 39])],
    ['grows for a burst of 41 s, which would leave no margins', 2, changes([0, 41])],
    ['includes a change before a pause of 119 s', 3, changes([0, 119])],
    ['leaves out a change before a pause of 121 s', 1, changes([0, 121])],
    ['shows only the end of a long crash loop', 5, changes(everyMinute)],
    ['shows all of a long update', 60, changes(everyMinute, [1800, 0])],
    ['shows all of a running update with long pauses', 15, changes([0, 500], [500, -Infinity])],
    ['includes an update that ended two minutes before', 15, changes([0, 120, 500], [500, 120])],
    ['leaves out an update that ended earlier', 1, changes([0, 121, 500], [500, 121])],
    ['includes a recent burst of another service', 5, changes([0]), changes([180])],
    ['leaves out an older burst of another service', 1, changes([0]), changes([181])],
    ['reaches further back for the selected service', 15, changes([540]), changes([0])],
    ['leaves out a much older burst of the selected service', 1, changes([541]), changes([0])],
  ]
  for (const [name, minutes, ...services] of table)
    test(name, () => assert.equal(minutesOf(follow(...services)), minutes))

  test('moves with the first seconds, then in steps until the burst is in its middle, and then stands still', () => {
    const endAfter = (ms: number) => followChanges([changes([0, 20])], 60, NOW + ms).endsAt - NOW
    assert.deepEqual(
      [0, 3 * SECOND, 9 * SECOND, 19 * SECOND, 20 * SECOND, HOUR].map(endAfter),
      [1000, 4000, 5000, 11_000, 21_000, 21_000],
    )
  })

  test('does not follow a node whose clock is ahead', () => {
    assert.deepEqual(follow(changes([-600, 10])), follow(changes([0, 10])))
  })
})

test('an extended scale includes an earlier time, and keeps its end to within a cell', () => {
  const scale = extendScale(follow(changes([0])), at(3600))
  assert.equal(minutesOf(scale), 120)
  assert.ok(scaleStart(scale) < at(3600))
  assert.equal(scale.endsAt, NOW + scale.cellMs)
})
