import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeChange, formatAlert } from '../../../../source/cli/commands/watch/alert.ts'
import type { ProblemChange } from '../../../../source/cli/commands/watch/follow-problems.ts'

const NOON = Date.UTC(2026, 10, 21, 12)
const source = { kind: 'engine', name: 'unix:///var/run/docker.sock' } as const

const alertOf = ({
  text = 'api has nothing running, 3 wanted',
  ...change
}: Partial<ProblemChange> & { text?: string } = {}) =>
  describeChange(
    {
      event: 'begin',
      problem: { key: 'service cluster api', severity: 'critical', object: 'service api', text },
      since: NOON,
      lastedMs: 30_400,
      ...change,
    },
    { source, time: NOON + 30_400 },
  )

test('an alert has these fields', () => {
  assert.deepEqual(alertOf(), {
    event: 'begin',
    id: 'f8b69c2a0c054562',
    severity: 'critical',
    object: 'service api',
    text: 'api has nothing running, 3 wanted',
    since: '2026-11-21T12:00:00.000Z',
    time: '2026-11-21T12:00:30.400Z',
    durationSeconds: 30,
    source,
  })
})

test('passwords in an alert are masked as in a recording, and the text is short enough for an environment variable', () => {
  const { text } = alertOf({ text: 'api runs 2 of 3: can not pull https://ops:tiger@registry.example.com/api' })
  assert.ok(text.startsWith('api runs 2 of 3: can not pull ') && !text.includes('tiger'), text)
  assert.equal(alertOf({ text: 'x'.repeat(200_000) }).text.length, 2000)
})

test('the log has one line for each alert', () => {
  assert.deepEqual([alertOf(), alertOf({ event: 'end', lastedMs: 300_000 })].map(formatAlert), [
    '2026-11-21T12:00:30.400Z begin critical: api has nothing running, 3 wanted',
    '2026-11-21T12:00:30.400Z end critical after 5 min: api has nothing running, 3 wanted',
  ])
})
