import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import type { Reading, TrendSample } from '../../../source/dashboard/state/observations.ts'
import {
  addReadingToTrends,
  appendTrendSample,
  MAX_TREND_SAMPLES,
  mergeTrendSamples,
} from '../../../source/dashboard/state/trends.ts'
import type { SwarmEvent } from '../../../source/swarm/cluster/cluster.ts'
import { apiTask, NOW } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import type { StateChange } from '../../helpers/builders/state.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { trendSample } from '../../helpers/builders/trend.ts'

const failed: SwarmEvent = {
  at: NOW,
  kind: 'task-ended',
  task: 'api.1',
  node: 'w1',
  state: 'failed',
  error: '',
  exitCode: 1,
}

const oneShort = { ...wellReading, tasks: wellReading.tasks?.slice(1) ?? [apiTask({ service: 'api' })] }

function readingOf(fields: Partial<Reading> = {}): Reading {
  return { cluster: clusterOf(oneShort), receivedAt: NOW, roundTripMs: 20, clockOffsetMs: 0, host: 0, ...fields }
}

const before = trendSample({ at: NOW - SECOND_MS, running: 3, desired: 3 })

const withTrends = (change: StateChange = {}) => stateOf({ change: { trends: [before], ...change } })

test('a reading adds a sample for the time since the previous one, with the failures in that time', () => {
  const trends = addReadingToTrends(withTrends(), readingOf(), [
    failed,
    { at: NOW, kind: 'node-joined', node: 'w9' },
    failed,
  ])
  assert.deepEqual(trends, [
    before,
    { from: NOW - SECOND_MS, at: NOW, running: 2, desired: 3, failures: 2, roundTripMs: 20 },
  ])
})

test('the first sample covers no time', () => {
  const [sample] = addReadingToTrends(withTrends({ trends: [] }), readingOf(), [])
  assert.deepEqual([sample?.from, sample?.at], [NOW, NOW])
})

test('the first sample after failed readings covers no time', () => {
  const state = withTrends()
  const polling = {
    ...state.swarm.polling,
    link: { kind: 'no-leader', phase: 'election', since: NOW - 9 * SECOND_MS } as const,
  }
  assert.equal(addReadingToTrends(withSwarm(state, { polling }), readingOf(), []).at(-1)?.from, NOW)
})

test('samples of another swarm, or with later times than the reading, are dropped', () => {
  const other = clusterOf({ ...oneShort, info: { Swarm: { Cluster: { ID: 'another' } } } as never })
  assert.equal(addReadingToTrends(withTrends(), readingOf({ cluster: other }), []).length, 1)
  const later = trendSample({ at: NOW + HOUR_MS })
  assert.deepEqual(
    addReadingToTrends(withTrends({ trends: [before, later] }), readingOf(), []).map(({ at }) => at),
    [NOW - SECOND_MS, NOW],
  )
})

test('merged samples keep the worst state, the sum of failures and the longest round trip', () => {
  const bad = trendSample({ from: 0, at: 1, running: 40, failures: 2, roundTripMs: 9 })
  const good = trendSample({ from: 1, at: 2, failures: 1, roundTripMs: 80 })
  assert.deepEqual(mergeTrendSamples(bad, good), {
    from: 0,
    at: 2,
    running: 40,
    desired: 48,
    failures: 3,
    roundTripMs: 80,
  })
})

test('samples cover a day of readings each second, are limited, and are finer for recent times', () => {
  const seconds = 86_400
  let samples: readonly TrendSample[] = []
  let most = 0
  for (let second = 0; second <= seconds; second += 1) {
    const at = second * SECOND_MS
    const from = Math.max(0, at - SECOND_MS)
    samples = appendTrendSample(samples, trendSample({ from, at, failures: second % 1000 === 0 ? 1 : 0 }))
    most = Math.max(most, samples.length)
  }
  const now = seconds * SECOND_MS
  assert.ok(most <= MAX_TREND_SAMPLES, String(most))
  assert.equal(samples[0]?.from, 0)
  assert.equal(samples.at(-1)?.at, now)
  assert.equal(
    samples.reduce((sum, { failures }) => sum + failures, 0),
    87,
  )
  for (const [index, sample] of samples.entries()) {
    assert.ok(index === 0 || sample.from === samples[index - 1]?.at, 'samples must not overlap or leave gaps')
    assert.ok(
      sample.at - sample.from <= Math.max(SECOND_MS, (now - sample.at) / 60),
      'samples must be fine enough for their age',
    )
  }
})

test('merging samples does not close a gap', () => {
  let samples: readonly TrendSample[] = []
  for (let second = 0; second < 5000; second += 1) {
    const at = second * SECOND_MS + (second < 500 ? 0 : HOUR_MS)
    samples = appendTrendSample(samples, trendSample({ from: second === 500 ? at : at - SECOND_MS, at }))
  }
  const gaps = samples.filter((sample, index) => index > 0 && sample.from > (samples[index - 1]?.at ?? 0))
  assert.deepEqual(
    gaps.map(({ from }) => from),
    [500 * SECOND_MS + HOUR_MS],
  )
})

test('the number of samples is limited even if the clock does not advance', () => {
  let samples: readonly TrendSample[] = []
  for (let count = 0; count < 3000; count += 1)
    samples = appendTrendSample(samples, trendSample({ from: NOW, at: NOW }))
  assert.ok(samples.length <= MAX_TREND_SAMPLES)
})
