import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatTime } from '../../../source/simulator/state/time.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('times have no trailing zeros in their fraction, and the date changes at midnight', () => {
  const { world } = simulatedSwarm({ epochMs: Date.UTC(2027, 0, 1) }).simulator
  const cases: readonly (readonly [at: number, text: string])[] = [
    [0, '2027-01-01T00:00:00Z'],
    [-1, '2026-12-31T23:59:59.999Z'],
    [1, '2027-01-01T00:00:00.001Z'],
    [1.9, '2027-01-01T00:00:00.001Z'],
    [10, '2027-01-01T00:00:00.01Z'],
    [100, '2027-01-01T00:00:00.1Z'],
    [101, '2027-01-01T00:00:00.101Z'],
    [110, '2027-01-01T00:00:00.11Z'],
    [36_610_000, '2027-01-01T10:10:10Z'],
    [86_400_000, '2027-01-02T00:00:00Z'],
    [-world.epochMs - 500, '1969-12-31T23:59:59.5Z'],
  ]
  for (const [at, text] of cases) assert.equal(formatTime(world, at), text)
})
