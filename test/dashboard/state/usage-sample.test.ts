import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { UsageSample } from '../../../source/dashboard/state/observations.ts'
import { KEPT_SERVICES, mergeUsage, readUsed, sampleUsage } from '../../../source/dashboard/state/usage-sample.ts'

type Tasks = Readonly<Record<string, number | null>>

/** By node: the time of its report, and the CPU of its tasks. The task `web.1` belongs to `web`. */
function sampleOf(nodes: Readonly<Record<string, readonly [number, Tasks]>>, now: number, previous?: UsageSample) {
  const reports = Object.entries(nodes).map(([id, [at, tasks]]) => {
    const used = Object.entries(tasks).map(([task, nanoCpus]) => [task, { nanoCpus, memoryBytes: nanoCpus }])
    return [
      id,
      [{ at, value: { capacity: { nanoCpus: 100, memoryBytes: 100 }, tasks: Object.fromEntries(used) } }],
    ] as const
  })
  return sampleUsage({ usage: new Map(reports), health: new Map() }, now, previous, id => id.split('.')[0]).usage
}

const cpuOf = (usage: UsageSample | undefined, table: 'nodes' | 'services', id: string) =>
  usage && readUsed(usage[table], id, 'nanoCpus')

test('nodes have shares and services have sums, and a missing number is not 0', () => {
  const usage = sampleOf({ a: [0, { 'web.1': 10, 'api.1': 15 }], b: [0, { 'web.2': 20 }], c: [0, { 'db.1': null }] }, 0)
  assert.deepEqual(
    ['a', 'b', 'c', 'd'].map(id => cpuOf(usage, 'nodes', id)),
    [0.25, 0.2, null, null],
  )
  assert.deepEqual(
    ['web', 'api', 'db'].map(id => cpuOf(usage, 'services', id)),
    [30, 15, null],
  )
})

test('a report counts for 45 s', () => {
  assert.notEqual(sampleOf({ a: [0, {}] }, 44_999), undefined)
  assert.equal(sampleOf({ a: [0, {}] }, 45_000), undefined)
})

for (const [name, a, b, now, isNew] of [
  ['no node has reported again', 0, 0, 20_000, false],
  ['one of two nodes has', 10_000, 0, 12_999, false],
  ['the other node is late', 10_000, 0, 13_000, true],
  ['both nodes have', 10_000, 10_000, 10_000, true],
  ['a report has expired', 1000, 0, 45_000, true],
  ['the clock was set back', 0, 0, 999, true],
] as const) {
  test(`a round ${isNew ? 'ends' : 'goes on'} if ${name}`, () => {
    const previous = sampleOf({ a: [0, {}], b: [0, {}] }, 1000)
    assert.equal(sampleOf({ a: [a, {}], b: [b, {}] }, now, previous) !== previous, isNew)
  })
}

test('only the largest services are stored', () => {
  const tasks = Object.fromEntries(Array.from({ length: KEPT_SERVICES + 1 }, (_, index) => [`s${index}.1`, index + 1]))
  const usage = sampleOf({ a: [0, tasks] }, 0)
  assert.deepEqual(
    ['s0', 's1'].map(id => cpuOf(usage, 'services', id)),
    [null, 2],
  )
})

test('merged samples keep the peak of each service', () => {
  const { usage } = mergeUsage(
    sampleOf({ a: [0, { 'web.1': 30, 'api.1': 5 }] }, 0),
    sampleOf({ a: [0, { 'web.2': 10, 'db.1': 7 }] }, 0),
  )
  assert.deepEqual(
    ['web', 'api', 'db'].map(id => cpuOf(usage, 'services', id)),
    [30, 5, 7],
  )
})
