import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import type { Changes, TimeScale } from '../../../../source/dashboard/components/slots/time-scale.ts'
import {
  createScale,
  extendScale,
  findLatestStart,
  focusOnChanges,
  followChanges,
  scaleStart,
} from '../../../../source/dashboard/components/slots/time-scale.ts'
import { NOW } from '../../../helpers/builders/api.ts'

/** All times of this file are in seconds before now. */
const at = (seconds: number) => NOW - seconds * SECOND_MS

const changes = (times: readonly number[], update?: readonly [start: number, end: number]): Changes => ({
  times: times.map(at),
  updateStartedAt: update === undefined ? 0 : at(update[0]),
  updateEndedAt: update === undefined ? 0 : at(update[1]),
  isUneventful: false,
})

/** With 120 cells, a burst is cut to three minutes. */
const follow = (...services: readonly Changes[]) => followChanges(services, 120, NOW)
const minutesOf = ({ cells, cellMs }: TimeScale) => (cells * cellMs) / MINUTE_MS

test('a scale has all its cells, and does not move within a cell', () => {
  const scaleAfter = (ms: number) => createScale(15, NOW + ms, 15 * MINUTE_MS)
  assert.deepEqual(scaleAfter(MINUTE_MS - 1), { cells: 15, cellMs: MINUTE_MS, endsAt: NOW + MINUTE_MS })
  assert.deepEqual(scaleAfter(0), scaleAfter(MINUTE_MS - 1))
  assert.equal(scaleAfter(MINUTE_MS).endsAt, NOW + 2 * MINUTE_MS)
  assert.equal(createScale(-3, NOW, MINUTE_MS).cells, 0)
})

describe('the span that follows changes', () => {
  const everyMinute = Array.from({ length: 31 }, (_, index) => index * 60)
  const table: readonly (readonly [name: string, minutes: number, ...services: Changes[]])[] = [
    ['is a minute without changes', 1, changes([])],
    ['is a minute for a burst of 49 s', 1, changes([0, 49])],
    ['grows for a burst of 51 s, which would leave no margin', 2, changes([0, 51])],
    ['includes a change before a pause of 119 s', 3, changes([0, 119])],
    ['leaves out a change before a pause of 121 s', 1, changes([0, 121])],
    ['shows only the end of a long crash loop', 4, changes(everyMinute)],
    ['shows all of a long update', 45, changes(everyMinute, [1800, 0])],
    ['shows all of a running update with long pauses', 10, changes([0, 500], [500, -Infinity])],
    ['includes an update that ended two minutes before', 10, changes([0, 120, 500], [500, 120])],
    ['leaves out an update that ended earlier', 1, changes([0, 121, 500], [500, 121])],
    ['includes a recent burst of another service', 4, changes([0]), changes([180])],
    ['leaves out an older burst of another service', 1, changes([0]), changes([181])],
    ['reaches further back for the selected service', 15, changes([540]), changes([0])],
    ['grows with the age of the last change', 240, changes([3 * 3600, 3 * 3600 + 20])],
    ['shows a first start for five minutes', 7, { ...changes([299]), isUneventful: true }],
    ['is then filled by the first task', 5, { ...changes([300]), isUneventful: true }],
    ['is at most a day for first tasks', 1440, { ...changes([30 * 86_400]), isUneventful: true }],
    ['prefers an older change to a first start', 90, { ...changes([600]), isUneventful: true }, changes([3600])],
    ['leaves out a much older burst of the selected service', 1, changes([541]), changes([0])],
  ]
  for (const [name, minutes, ...services] of table)
    test(name, () => assert.equal(minutesOf(follow(...services)), minutes))

  test('always contains the present, and moves in steps of a few seconds, and at most of 30 s or a cell', () => {
    const endAfter = (seconds: number) => followChanges([changes([0, 20])], 60, NOW + seconds * SECOND_MS).endsAt - NOW
    assert.deepEqual([0, 4, 5, 9].map(endAfter), [5000, 5000, 10_000, 10_000])
    for (const seconds of [89, 3600, 86_400]) {
      const { cellMs, endsAt, isPast } = followChanges([changes([0, 20])], 60, NOW + seconds * SECOND_MS)
      const aheadMs = endsAt - (NOW + seconds * SECOND_MS)
      assert.ok(aheadMs > 0 && aheadMs <= Math.max(cellMs, 30_000) && isPast === undefined, `after ${seconds} s`)
    }
  })

  test('begins no later than `findLatestStart` says, apart from a pause and a step', () => {
    const scale = follow(changes([3600]))
    assert.ok(Math.abs(scaleStart(scale) - findLatestStart(at(3600), NOW)) <= (scale.cells * scale.cellMs) / 12)
  })

  test('does not follow a time in the future', () => {
    assert.deepEqual(follow(changes([-600, 10])), follow(changes([0, 10])))
  })
})

test('an extended scale includes an earlier time, and keeps its end to within a cell', () => {
  const scale = extendScale(follow(changes([0])), at(3600))
  assert.equal(minutesOf(scale), 90)
  assert.ok(scaleStart(scale) < at(3600))
  assert.ok(scale.endsAt > NOW && scale.endsAt <= NOW + 2 * scale.cellMs)
})

describe('the scale around a selected time', () => {
  const update = changes([7200, 7230, 7260, 7290, 60], [7290, 7200])

  test('has the whole update in its middle, and ends in the past', () => {
    const scale = focusOnChanges(update, at(7260), 120, NOW)
    assert.ok(scale?.isPast)
    assert.equal(minutesOf(scale), 3)
    assert.ok(scaleStart(scale) < at(7290) && scale.endsAt > at(7200))
  })

  test('is not needed for a recent time', () => {
    assert.equal(focusOnChanges(update, at(60), 120, NOW), null)
  })
})
