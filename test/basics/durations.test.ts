import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  formatDockerDuration,
  formatDuration,
  formatRoundedDuration,
  parseDuration,
  parseTime,
} from '../../source/basics/durations.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../source/basics/time-units.ts'

const DURATIONS: readonly (readonly [ms: number, text: string])[] = [
  [-5 * SECOND_MS, 'less than a second'],
  [0, 'less than a second'],
  [999, 'less than a second'],
  [SECOND_MS, '1 second'],
  [1_999, '1 second'],
  [2 * SECOND_MS, '2 seconds'],
  [59 * SECOND_MS, '59 seconds'],
  [MINUTE_MS, 'about a minute'],
  [2 * MINUTE_MS - 1, 'about a minute'],
  [2 * MINUTE_MS, '2 minutes'],
  [HOUR_MS - 1, '59 minutes'],
  [HOUR_MS, 'about an hour'],
  [89 * MINUTE_MS, 'about an hour'],
  [90 * MINUTE_MS, '2 hours'],
  [47 * HOUR_MS + 29 * MINUTE_MS, '47 hours'],
  [48 * HOUR_MS, '2 days'],
  [13 * DAY_MS, '13 days'],
  [14 * DAY_MS, '2 weeks'],
  [59 * DAY_MS, '8 weeks'],
  [60 * DAY_MS, '2 months'],
  [729 * DAY_MS, '24 months'],
  [730 * DAY_MS, '2 years'],
  [292 * 365 * DAY_MS, '292 years'],
]

for (const [ms, text] of DURATIONS) {
  test(`formats ${ms} ms as "${text}"`, () => assert.equal(formatDockerDuration(ms), text))
}

test('formats a setting exactly', () => {
  const durations = [0, 500, 1_500, 90_000, 90_500, 2 * HOUR_MS, HOUR_MS + 1, DAY_MS]
  assert.deepEqual(durations.map(formatDuration), [
    '0 s',
    '500 ms',
    '1.5 s',
    '1 min 30 s',
    '1 min 30.5 s',
    '2 h',
    '1 h 1 ms',
    '24 h',
  ])
})

test('rounds a measured duration to two units', () => {
  const durations = [0, 20, 440, 9_960, 59_600, 200_000, HOUR_MS, 62 * MINUTE_MS + 29_000, 2 * DAY_MS + 179 * MINUTE_MS]
  assert.deepEqual(durations.map(formatRoundedDuration), [
    '0 s',
    '0.1 s',
    '0.4 s',
    '10 s',
    '1 min',
    '3 min 20 s',
    '1 h',
    '1 h 2 min',
    '2 d 3 h',
  ])
})

const TIMES: readonly (readonly [text: string | undefined, ms: number])[] = [
  ['2026-11-21T01:55:59.9Z', Date.UTC(2026, 10, 21, 1, 55, 59, 900)],
  ['2026-11-21T02:12:13.974314958Z', Date.UTC(2026, 10, 21, 2, 12, 13, 974)],
  ['2026-11-21T02:12:37Z', Date.UTC(2026, 10, 21, 2, 12, 37)],
  ['2026-11-21T04:12:37+02:00', Date.UTC(2026, 10, 21, 2, 12, 37)],
  ['0001-01-01T00:00:00Z', 0],
  ['1970-01-01T00:00:00Z', 0],
  ['2026-13-45T99:00:00Z', 0],
  ['yesterday', 0],
  ['12', 0],
  ['', 0],
  [undefined, 0],
]

for (const [text, ms] of TIMES) {
  test(`parses the time ${text} as ${ms}`, () => assert.equal(parseTime(text), ms))
}

test('parses one or more numbers with units', () => {
  const texts = ['250ms', '10s', '1m30s', '1.5h', '26h', '-3h', '+2s', '1h0m0.5s', '1h 30m', '1d', '2w', '.5s']
  assert.deepEqual(
    texts.map(parseDuration),
    [
      250, 10_000, 90_000, 5_400_000, 93_600_000, -10_800_000, 2_000, 3_600_500, 5_400_000, 86_400_000, 1_209_600_000,
      500,
    ],
  )
})

test('accepts units as words and in upper case', () => {
  const texts = ['10 sec', '10 Seconds', '5min', '5 minutes', '2 hrs', '2 hours', '1 day', '2 weeks', '250MS', '1H']
  assert.deepEqual(
    texts.map(parseDuration),
    [10_000, 10_000, 300_000, 300_000, 7_200_000, 7_200_000, 86_400_000, 1_209_600_000, 250, 3_600_000],
  )
})

test('a number without a unit means seconds', () => {
  assert.deepEqual(['0', '10', '0.5', '.5', '-15'].map(parseDuration), [0, 10_000, 500, 500, -15_000])
})

test('rejects other texts', () => {
  const texts = [
    '',
    's',
    '1y',
    '5M',
    '1e3s',
    '--1s',
    '1s  2m',
    '1s2',
    '.s',
    '1.s',
    'NaNs',
    '99999999999s',
    '1,5s',
    '1mss',
  ]
  for (const text of texts) assert.equal(parseDuration(text), null, text)
})
