import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addAge, describeChange } from '../../../../source/cli/commands/watch/alert.ts'
import type { ProblemChange } from '../../../../source/cli/commands/watch/follow-problems.ts'
import { App } from '../../../helpers/dashboard/app.ts'

const NOON = Date.UTC(2026, 10, 21, 12)
const source = { kind: 'engine', name: 'unix:///var/run/docker.sock' } as const

function describe(
  { text = 'api: 0 of 3 running', ...change }: Partial<ProblemChange> & { text?: string } = {},
  settings = { source, hosts: [source.name] },
) {
  const problem = {
    key: 'service cluster api',
    severity: 'critical',
    object: 'service api',
    kinds: ['short'],
    text,
    summary: text,
  } as const
  const state = { ...new App(settings).state, now: NOON + 30_400 }
  return describeChange({ event: 'begin', problem, since: NOON, lastedMs: 30_400, ...change }, state, 'm1')
}

const alertOf = (...parameters: Parameters<typeof describe>) => describe(...parameters).alert

test('an alert has these fields', () => {
  assert.deepEqual(alertOf(), {
    event: 'begin',
    id: 'f8b69c2a0c054562',
    severity: 'critical',
    object: 'service api',
    kinds: ['short'],
    text: 'api: 0 of 3 running',
    summary: 'critical [swarm m1] api: 0 of 3 running',
    since: '2026-11-21T12:00:00.000Z',
    time: '2026-11-21T12:00:30.400Z',
    durationSeconds: 30,
    source,
  })
})

test('passwords in an alert are masked as in a recording, and the text is short enough for an environment variable', () => {
  const { text } = alertOf({ text: 'api: 2 of 3 running; can not pull https://ops:tiger@registry.example.com/api' })
  assert.ok(text.startsWith('api: 2 of 3 running; can not pull ') && !text.includes('tiger'), text)
  assert.equal(alertOf({ text: 'x'.repeat(200_000) }).text.length, 2000)
})

test('the log has one line for each alert', () => {
  assert.deepEqual(
    [describe().line, describe({ event: 'end', lastedMs: 300_000 }).line],
    [
      '2026-11-21T12:00:30.400Z begin critical: api: 0 of 3 running',
      '2026-11-21T12:00:30.400Z end critical after 5 min: api: 0 of 3 running',
    ],
  )
})

test('a summary is one short line without passwords', () => {
  const { summary } = alertOf({ text: 'can not pull\r\n  https://ops:tiger@registry.example.com/api' })
  assert.ok(summary.includes('can not pull https:') && !summary.includes('tiger'), summary)
  assert.equal(alertOf({ text: 'x'.repeat(200_000) }).summary.length, 1000)
})

test('a summary names the swarm by its context, its first host or its scenario', () => {
  const nameOf = (named: object, ...hosts: string[]) =>
    /\[swarm (.*)\]/.exec(alertOf({}, { source: { ...source, ...named }, hosts }).summary)?.[1]
  assert.equal(nameOf({ context: 'prod' }, 'ssh://ops@m2'), 'prod')
  assert.equal(nameOf({}, 'ssh://ops@m2.example.com:2222', 'ssh://ops@m3'), 'm2.example.com')
  assert.equal(nameOf({ kind: 'simulator', name: 'storm' }, 'unix:///m1.sock'), 'storm')
})

test('the end of a problem that is not solved does not say that it is', () => {
  const text = 'db still runs on w2, and its data is still on w1'
  const { summary } = alertOf({ event: 'end', isUnsolved: true, text, lastedMs: 3600_000 })
  assert.equal(summary, `closed after 60 min [swarm m1] ${text}`)
})

test('a summary that is over two minutes late says how old it is', () => {
  const sendAfter = (ms: number, alert = alertOf()) => addAge(alert, Date.parse(alert.time) + ms)
  assert.deepEqual(sendAfter(120_000), alertOf())
  assert.deepEqual(sendAfter(121_000), { ...alertOf(), summary: `${alertOf().summary} (this message is 2 min old)` })
  const { summary } = sendAfter(28 * 60_000, alertOf({ text: 'x'.repeat(2000) }))
  assert.deepEqual([summary.length, summary.split('…')[1]], [1000, ' (this message is 28 min old)'])
})
