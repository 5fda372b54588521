import assert from 'node:assert/strict'
import { test } from 'node:test'
import { skipPauses } from '../../source/basics/clock.ts'
import { HeldClock } from '../helpers/held-clock.ts'

const GAPS = [
  ['a stopped process', { wall: 60_000, monotonic: 60_000, cpu: 0 }, 60_000, 0],
  ['a suspended machine', { wall: 60_000, monotonic: 0, cpu: 0 }, 60_000, 0],
  ['the shortest pause', { wall: 3000, monotonic: 3000, cpu: 0 }, 3000, 0],
  ['a late timer', { wall: 2999, monotonic: 2999, cpu: 0 }, 0, 2999],
  ['a long computation', { wall: 9000, monotonic: 9000, cpu: 8000 }, 0, 9000],
  ['a clock that is set back', { wall: -60_000, monotonic: 1000, cpu: 0 }, 0, 1000],
] as const

for (const [name, gap, pausedMs, countedMs] of GAPS) {
  test(`${name}: ${pausedMs} ms are a pause, and ${countedMs} ms count`, () => {
    const times = { wall: 0, monotonic: 0, cpu: 0 }
    const source = { ...new HeldClock(), now: () => times.wall, monotonicNow: () => times.monotonic }
    const clock = skipPauses(source, () => times.cpu)
    Object.assign(times, gap)
    assert.deepEqual([clock.monotonicNow(), clock.pausedMs()], [countedMs, pausedMs])
  })
}

test('a timer that expires in a pause gets the rest of its time, and can still be cancelled', () => {
  const source = new HeldClock()
  const clock = skipPauses(source, () => 0)
  const calls: string[] = []
  clock.after(5000, () => calls.push('kept'))
  const other = clock.after(5000, () => calls.push('cancelled'))
  const run = (ms: number) => {
    source.advance(ms)
    clock.pausedMs()
  }
  run(2000)
  run(3000)
  other.cancel()
  run(2999)
  assert.equal(calls.length, 0)
  run(1)
  assert.deepEqual(calls, ['kept'])
})
