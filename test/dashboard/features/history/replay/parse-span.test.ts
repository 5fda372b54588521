import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { DAY_MS } from '../../../../../source/basics/time-units.ts'
import { parseSpan } from '../../../../../source/dashboard/features/history/replay/parse-span.ts'
import type { TimeZone } from '../../../../../source/dashboard/state/calendar.ts'

const at = (iso: string) => Date.parse(iso)

/** About forty minutes of one day. */
const NOON = { from: at('2026-11-21T12:00:30Z'), to: at('2026-11-21T12:40:00Z') }
/** From an evening to the second night after it. */
const NIGHTS = { from: at('2026-11-20T22:00:00Z'), to: at('2026-11-22T03:00:00Z') }

function spanOf(from: string | null, to: string | null, recorded = NOON, zone: TimeZone = 'utc'): string {
  const read = parseSpan({ from, to }, recorded, zone)
  if (!read.ok) return `${read.isUsageError ? 64 : 66} ${read.text}`
  const format = (moment: number) => new Date(moment).toISOString().replace('2026-11-', '').replace('.000Z', '')
  return `${format(read.span.from)} ${format(read.span.to)}`
}

suite('the span of a report', () => {
  const TIMES = [
    [null, null, '21T12:00:30 21T12:40:00'],
    ['12:10', '12:20', '21T12:10:00 21T12:20:00'],
    ['12:10:05', null, '21T12:10:05 21T12:40:00'],
    ['9:00', '12:20', '21T12:00:30 21T12:20:00'],
    [null, '23:59:59', '21T12:00:30 21T12:40:00'],
    ['-15m', null, '21T12:25:00 21T12:40:00'],
    ['-15m', '-1m30s', '21T12:25:00 21T12:38:30'],
    ['-3h', null, '21T12:00:30 21T12:40:00'],
    ['2026-11-21T12:10:00Z', '2026-11-21T13:20:00+01:00', '21T12:10:00 21T12:20:00'],
    ['2026-11-21T12:10', '2026-11-21 12:20:00.250', '21T12:10:00 21T12:20:00.250Z'],
    ['2026-11-21', null, '21T12:00:30 21T12:40:00'],
    ['12:10', '-20m', '21T12:10:00 21T12:20:00'],
  ] as const
  for (const [from, to, expected] of TIMES) {
    test(`${from ?? 'the start'} to ${to ?? 'the end'} is accepted`, () => assert.equal(spanOf(from, to), expected))
  }

  const TWO_NIGHTS = [
    ['23:00', '01:00', '21T23:00:00 22T01:00:00'],
    [null, '21:00', '20T22:00:00 21T21:00:00'],
    ['21:59', null, '21T21:59:00 22T03:00:00'],
    ['02:59', '03:00', '22T02:59:00 22T03:00:00'],
    ['02:00', '03:30', '22T02:00:00 22T03:00:00'],
    ['04:00', '03:30', '21T04:00:00 22T03:00:00'],
    ['21:00', '2026-11-21T12:00Z', '20T22:00:00 21T12:00:00'],
    [null, '23:00', '20T22:00:00 21T23:00:00'],
    [null, '04:00', '20T22:00:00 21T04:00:00'],
  ] as const
  for (const [from, to, expected] of TWO_NIGHTS) {
    test(`${from ?? 'the start'} to ${to ?? 'the end'} in a recording of two nights means the last match`, () =>
      assert.equal(spanOf(from, to, NIGHTS), expected))
  }

  const NOTHING =
    'Nothing was recorded in that time span: the recording goes from 2026-11-21 12:00:30 to 2026-11-21 12:40:00'
  const WRONG = [
    ['13:00', null, `66 ${NOTHING}`],
    [null, '11:00', `66 ${NOTHING}`],
    ['-0s', null, `66 ${NOTHING}`],
    [null, '-1h', `66 ${NOTHING}`],
    ['2027-01-01', null, `66 ${NOTHING}`],
    ['12:20', '12:10', '64 --from 12:20 is not before --to 12:10'],
    ['12:20', '12:20', '64 --from 12:20 is not before --to 12:20'],
  ] as const
  for (const [from, to, expected] of WRONG) {
    test(`${from ?? 'the start'} to ${to ?? 'the end'} is rejected`, () => assert.equal(spanOf(from, to), expected))
  }

  test('a time of the first day can be before the recording', () => {
    const untilMorning = { from: at('2026-11-20T12:00:00Z'), to: at('2026-11-21T10:00:00Z') }
    assert.match(spanOf('11:00', '11:30', untilMorning), /^66 Nothing was recorded in that time span/)
    assert.equal(spanOf(null, '11:30', untilMorning), '20T12:00:00 21T10:00:00')
  })

  const NO_TIMES = [
    '',
    'noon',
    '24:00',
    '12:60',
    '12:00:60',
    '12',
    '15m',
    '-15',
    '-',
    '2026-02-30',
    '2026-11-21T25:00',
    '2026-11-21T12',
    '2026-11-21T12:00+25:00',
    '12:00 Z',
    '１２:00',
    'Infinity',
    '-1e9m',
  ]
  for (const text of NO_TIMES) {
    test(`"${text}" is not a time`, () => {
      assert.equal(
        spanOf(null, text),
        `64 --to needs a time like 12:30, 12:30:05 or 2026-11-21T12:30:05Z, or -15m for 15 minutes before the end, not "${text}"`,
      )
    })
  }

  test('local times use the time zone of the machine', () => {
    const before = process.env.TZ
    process.env.TZ = 'America/New_York'
    try {
      assert.equal(spanOf('07:10', '2026-11-21T07:20', NOON, 'local'), '21T12:10:00 21T12:20:00')
      assert.equal(spanOf('2026-11-21T12:10:00Z', null, NOON, 'local'), '21T12:10:00 21T12:40:00')
    } finally {
      if (before === undefined) delete process.env.TZ
      else process.env.TZ = before
    }
  })

  test('a time without a date is searched only in the first 400 days of a recording', () => {
    const years = { from: 0, to: 20_000 * DAY_MS }
    assert.match(spanOf('12:00', null, years), /^1971-02-04/)
  })
})
