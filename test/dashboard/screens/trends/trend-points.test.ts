import assert from 'node:assert/strict'
import { test } from 'node:test'
import { trendPoints, trendRange } from '../../../../source/dashboard/screens/trends/trend-points.ts'
import { trendSample } from '../../../helpers/builders/trend.ts'

const sample = (from: number, at: number, running: number, failures = 0, roundTripMs = 1) =>
  trendSample({ from, at, running, desired: 5, failures, roundTripMs })

const runningOf = (points: ReturnType<typeof trendPoints>) => points.map(point => point?.running ?? null)

/** A reading every second, from one second to another. */
const everySecond = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, index) => sample((first + index - 1) * 1000, (first + index) * 1000, 5))

test('there is no range without a sample that has the numbers', () => {
  assert.equal(trendRange([], null), null)
  assert.equal(
    trendRange(everySecond(1, 100), 60_000, ({ at }) => at <= 40_000),
    null,
  )
  assert.notEqual(
    trendRange(everySecond(1, 100), 60_000, ({ at }) => at <= 41_000),
    null,
  )
})

for (const [name, last, windowMs, from, to] of [
  ['one sample has a range', 101, 60_000, 100, 101],
  ['the first seconds are followed', 110, 60_000, 100, 110],
  ['after that the range stands still', 119, 60_000, 100, 110],
  ['and moves every ten seconds', 120, 60_000, 100, 120],
  ['the range is not longer than the window', 205, 60_000, 140, 200],
  ['without a window it has all samples', 205, null, 100, 200],
  ['a long range moves in longer steps', 3839, 3_600_000, 220, 3820],
] as const) {
  test(name, () => assert.deepEqual(trendRange(everySecond(101, last), windowMs), { from: from * 1000, to: to * 1000 }))
}

test('samples after the range count in the last point, if it reaches that far', () => {
  const samples = [sample(0, 10, 5), sample(10, 20, 5), sample(20, 30, 2)]
  assert.deepEqual(runningOf(trendPoints(samples, { from: 0, to: 20 }, 2)), [5, 5])
  assert.deepEqual(runningOf(trendPoints(samples, { from: 0, to: 20 }, 2, 30)), [5, 2])
})

test('each point has the worst values of its interval, and each failure is counted once', () => {
  const samples = [sample(0, 10, 5), sample(10, 20, 3, 2), sample(20, 30, 4, 1, 9), sample(30, 40, 5)]
  assert.deepEqual(trendPoints(samples, { from: 0, to: 40 }, 2), [
    { running: 3, desired: 5, failures: 2, roundTripMs: 1 },
    { running: 4, desired: 5, failures: 1, roundTripMs: 9 },
  ])
  const points = trendPoints(samples, { from: 0, to: 40 }, 8)
  assert.deepEqual(runningOf(points), [5, 5, 3, 3, 4, 4, 5, 5])
  assert.deepEqual(
    points.map(point => point?.failures),
    [0, 0, 0, 2, 0, 1, 0, 0],
  )
})

test('an interval without a sample has no point', () => {
  const samples = [sample(0, 10, 5), sample(30, 30, 4), sample(30, 40, 4)]
  assert.deepEqual(runningOf(trendPoints(samples, { from: 0, to: 40 }, 4)), [5, null, 4, 4])
})

test('the first sample fills the chart, although it has no length', () => {
  assert.deepEqual(runningOf(trendPoints([sample(50, 50, 5)], { from: 49, to: 50 }, 3)), [5, 5, 5])
})
