import assert from 'node:assert/strict'
import { test } from 'node:test'
import { usagePoints } from '../../../../source/dashboard/screens/trends/usage-points.ts'
import { readUsed, sampleUsage } from '../../../../source/dashboard/state/usage-sample.ts'
import { trendSample } from '../../../helpers/builders/trend.ts'

const table = { ids: [], nanoCpus: [], memoryBytes: [] }

/** `takenAt` stands for the measured value. */
const measured = (from: number, at: number, value: number, ids: readonly string[] = []) =>
  trendSample({ from, at, usage: { takenAt: value, nodes: { ...table, ids }, services: table } })

const pointsOf = (samples: Parameters<typeof usagePoints>[0], count: number) =>
  usagePoints(samples, { from: 0, to: 60 }, count, ({ takenAt }) => takenAt)

test('points between two measurements lie on a line, and the last measurement stays', () => {
  assert.deepEqual(pointsOf([measured(0, 30, 10), measured(30, 60, 30)], 6), [10, 20, 30, 30, 30, 30])
})

test('no line crosses a time without readings or without measurements', () => {
  const expected = [10, 10, null, null, 30, 30]
  assert.deepEqual(pointsOf([measured(0, 20, 10), measured(40, 60, 30)], 6), expected)
  assert.deepEqual(
    pointsOf([measured(0, 20, 10), trendSample({ from: 20, at: 40 }), measured(40, 60, 30)], 6),
    expected,
  )
})

test('a point has the peak of its measurements', () => {
  assert.deepEqual(pointsOf([measured(0, 20, 10), measured(20, 40, 90), measured(40, 60, 30)], 1), [90])
})

test('a measurement of some nodes is replaced if more nodes answer within 5 s', () => {
  assert.deepEqual(pointsOf([measured(0, 30, 0, ['a']), measured(30, 60, 4999, ['a', 'b'])], 2), [4999, 4999])
  assert.deepEqual(pointsOf([measured(0, 30, 0, ['a']), measured(30, 60, 5000, ['a', 'b'])], 2), [0, 5000])
})

for (const [name, seconds, expected] of [
  ['ends with the last report', [1, 11], '###         '],
  ['has no gap for a late report', [1, 11, 33, 43, 53], '############'],
  ['stays while a late report can still come', [1, 11, 21, 31, 41], '############'],
] as const) {
  test(`the graph of a node and of its service ${name}`, () => {
    const samples = []
    for (let at = 1000; at <= 60_000; at += 1000) {
      const used = { nanoCpus: 1, memoryBytes: 1 }
      const listReports = times =>
        times.map(time => ({ at: time * 1000, value: { capacity: used, tasks: { used } } })).filter(one => one.at <= at)
      const usage = new Map([
        ['a', listReports(seconds)],
        ['b', listReports([1, 11, 21, 31, 41, 51])],
      ])
      samples.push(trendSample({ at, ...sampleUsage({ usage }, at, samples.at(-1)?.usage, (_, nodeId) => nodeId) }))
    }
    for (const table of ['nodes', 'services']) {
      const points = usagePoints(samples, { from: 0, to: 60_000 }, 12, usage => readUsed(usage[table], 'a', 'nanoCpus'))
      assert.equal(points.map(point => (point === null ? ' ' : '#')).join(''), expected)
    }
  })
}
