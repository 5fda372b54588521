import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createShortageDetector } from '../../../source/process/limit-memory.ts'

const MIB = 2 ** 20

/** Whether a shortage is reported after each heap size, in MiB. `limit`: V8's limit for an old generation of 2 GiB. */
function detectShortages(used: readonly number[], limit = 2048 + 192): readonly boolean[] {
  const isShort = createShortageDetector()
  return used.map(size => isShort(size * MIB, limit * MIB))
}

test('memory is short when three quarters of the old generation are in use', () => {
  assert.deepEqual(detectShortages([100, 1500, 1540]), [false, false, true])
})

test('a shortage is reported again after the heap has grown further, or has been smaller in between', () => {
  assert.deepEqual(detectShortages([1540, 1540, 1570, 1590]), [true, false, false, true])
  assert.deepEqual(detectShortages([1540, 1000, 1540]), [true, false, true])
})

test('the threshold leaves out the young generation, in small heaps too', () => {
  assert.deepEqual(detectShortages([180, 200], 256 + 192), [false, true])
  assert.deepEqual(detectShortages([100, 125], 128 + 192), [false, true])
})
