import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import {
  type ClockPoint,
  type DisplayClock,
  fromDisplayTime,
  isMonotonic,
  toDisplayTime,
} from '../../../source/dashboard/state/display-clock.ts'
import { seeded } from '../../helpers/properties.ts'

const point = (at: number, displayTime: number, fields: Partial<ClockPoint> = {}): ClockPoint => ({
  at,
  displayTime,
  pace: 1,
  isRestart: false,
  ...fields,
})

/** Runs at speed 5, is paused, then runs at speed 2. The first reading did not contain the speed. */
const CHANGING: DisplayClock = [
  point(100, 1000),
  point(200, 1500, { pace: 5 }),
  point(300, 1500, { pace: 0 }),
  point(400, 1700, { pace: 2 }),
]

describe('the display clock', () => {
  test('of a real swarm is the clock of the recorder', () => {
    assert.equal(toDisplayTime([], 1234), 1234)
    assert.deepEqual(fromDisplayTime([], 1234), [1234])
  })

  test('interpolates between readings, and uses the speed of the last one after it', () => {
    const table = [
      [50, 950],
      [100, 1000],
      [150, 1250],
      [250, 1500],
      [350, 1600],
      [400, 1700],
      [500, 1900],
    ] as const
    for (const [at, shown] of table) assert.equal(toDisplayTime(CHANGING, at), shown, String(at))
  })

  test('converts a display time back to the time of the recorder', () => {
    for (const [shown, ...times] of [
      [950, 50],
      [1250, 150],
      [1600, 350],
      [1900, 500],
    ] as const) {
      assert.deepEqual(fromDisplayTime(CHANGING, shown), times, String(shown))
    }
  })

  test('shows some times twice if a second run begins at an earlier simulated time', () => {
    const twice = [
      point(0, 1000, { pace: 5 }),
      point(200, 2000, { pace: 0 }),
      point(500, 1500, { pace: 5, isRestart: true }),
    ]
    assert.equal(toDisplayTime(twice, 400), 2000)
    assert.deepEqual(fromDisplayTime(twice, 1600), [120, 520])
    assert.deepEqual([isMonotonic(twice), isMonotonic(CHANGING), isMonotonic([])], [false, true, true])
  })

  test('converts times between two runs to the start of the second', () => {
    const apart = [point(0, 1000), point(100, 1100, { pace: 0 }), point(500, 9000, { isRestart: true })]
    assert.deepEqual(fromDisplayTime(apart, 5000), [500])
  })

  test('converts any time back and forth without a change', async () => {
    const steps = fc.array(
      fc.record({ ms: fc.integer({ min: 1, max: 5000 }), shownMs: fc.integer({ min: 1, max: 50_000 }) }),
      { minLength: 1 },
    )
    await fc.assert(
      fc.property(steps, fc.integer({ min: -10_000, max: 100_000 }), (pieces, shown) => {
        const clock: ClockPoint[] = []
        for (const { ms, shownMs } of pieces) {
          const { at, displayTime } = clock.at(-1) ?? { at: 0, displayTime: 0 }
          clock.push(point(at + ms, displayTime + shownMs, { pace: 3 }))
        }
        assert.deepEqual(
          fromDisplayTime(clock, shown).map(at => toDisplayTime(clock, at)),
          [shown],
        )
      }),
      seeded(),
    )
  })
})
