import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  calculateUsage,
  formatUsedShare,
  measureUsedShare,
  NOT_REPORTED,
  parseUsageLines,
  sumUsage,
} from '../../../source/swarm/nodes/usage.ts'

const cpu = (containerNs: number, systemNs: number) => ({
  cpu_usage: { total_usage: containerNs },
  system_cpu_usage: systemNs,
  online_cpus: 4,
})

test('CPU follows from the two measurements of an answer, or from an earlier answer', () => {
  const [before, now] = [cpu(1e9, 8e9), cpu(1.5e9, 12e9)]
  assert.equal(calculateUsage({ cpu_stats: now, precpu_stats: before }, undefined).nanoCpus, 0.5e9)
  assert.equal(calculateUsage({ cpu_stats: now, precpu_stats: cpu(0, 0) }, before).nanoCpus, 0.5e9)
})

test('an idle container uses zero CPU', () => {
  assert.equal(calculateUsage({ cpu_stats: cpu(1e9, 12e9) }, cpu(1e9, 8e9)).nanoCpus, 0)
})

test('what cannot be calculated is not reported', () => {
  const table = [
    ['one measurement', { cpu_stats: cpu(1e9, 8e9) }, undefined],
    ['no control groups', { cpu_stats: cpu(0, 12e9), memory_stats: {} }, cpu(0, 8e9)],
    ['a restarted container', { cpu_stats: cpu(1, 12e9) }, cpu(1e9, 8e9)],
    ['a restarted machine', { cpu_stats: cpu(2e9, 1e9) }, cpu(1e9, 8e9)],
    ['wrong types', JSON.parse('{"cpu_stats":"x","precpu_stats":null,"memory_stats":{"usage":"9"}}'), undefined],
  ] as const
  for (const [name, stats, earlier] of table) assert.deepEqual(calculateUsage(stats, earlier), NOT_REPORTED, name)
})

test('lines of docker stats keep the difference between zero and not reported', () => {
  const text = 'Welcome to w1\na 12.50% 1.5GiB\nb 0.00% 408KiB\nc 0.00% 0B\nd -- --\ne 3.00% 0B\n'
  assert.deepEqual(Object.fromEntries(parseUsageLines(text)), {
    a: { nanoCpus: 0.125e9, memoryBytes: 1.5 * 2 ** 30 },
    b: { nanoCpus: 0, memoryBytes: 408 * 1024 },
    c: NOT_REPORTED,
    d: NOT_REPORTED,
    e: { nanoCpus: 0.03e9, memoryBytes: null },
  })
})

const capacity = { nanoCpus: 2e9, memoryBytes: 1000 }
const busy = { capacity, tasks: { a: { nanoCpus: 1e9, memoryBytes: 100 }, b: NOT_REPORTED } }
const silent = { capacity, tasks: { c: NOT_REPORTED } }
const empty = { capacity, tasks: {} }

test('a node without tasks uses zero, and one with only silent tasks is not reported', () => {
  assert.deepEqual([busy, empty, silent].map(sumUsage), [
    { nanoCpus: 1e9, memoryBytes: 100 },
    { nanoCpus: 0, memoryBytes: 0 },
    NOT_REPORTED,
  ])
})

test('the use of a node is that of its machine, or else that of its tasks as a lower bound', () => {
  const machine = { nanoCpus: 1.5e9, memoryBytes: 200 }
  const format = usage => formatUsedShare(measureUsedShare(usage, 'nanoCpus'))
  assert.deepEqual([busy, empty].map(format), ['≥ 50%', '≥ 0%'])
  assert.deepEqual(
    [busy, empty, silent].map(usage => format({ ...usage, machine })),
    ['75%', '75%', '75%'],
  )
  assert.equal(format({ capacity, tasks: { a: { nanoCpus: 2e9, memoryBytes: 1 } } }), '100%')
  assert.equal(measureUsedShare(silent, 'memoryBytes'), null)
})
