import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatClockComparison, formatUnusedImages, isClockOff, isDiskLow } from '../../../source/swarm/nodes/health.ts'

const GIB = 2 ** 30

test('a disk is low under 10 % and under 10 GiB', () => {
  const table = [
    [3, 40, true],
    [5, 40, false],
    [9, 2000, true],
    [100, 2000, false],
  ] as const
  for (const [free, total, isLow] of table)
    assert.equal(isDiskLow({ freeBytes: free * GIB, totalBytes: total * GIB }), isLow, `${free} of ${total}`)
})

test('a slow connection does not make a clock look wrong', () => {
  const table = [
    [2500, 3000, false, 'within 5.5 s of the connected manager'],
    [700, 50, false, '0.7 s ahead of the connected manager'],
    [-42_000, 3000, true, '42 s behind the connected manager'],
  ] as const
  for (const [offsetMs, errorMs, isOff, text] of table)
    assert.deepEqual([isClockOff({ offsetMs, errorMs }), formatClockComparison({ offsetMs, errorMs })], [isOff, text])
})

test('a size that counts shared layers twice is named as an upper bound', () => {
  assert.equal(formatUnusedImages({ count: 2, bytes: GIB, isUpperBound: true }), '2 unused images, up to 1 GiB')
})
