import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatCast, formatCastHeader } from '../../../source/demo/cast/cast.ts'

test('a cast file has a header and a line for each event, and resets the terminal at the end', async () => {
  const lines = formatCast({
    columns: 80,
    rows: 24,
    title: 'the leader is lost',
    events: [
      { at: 0, kind: 'output', data: '\u001b[1Hé"' },
      { at: 1250, kind: 'marker', label: 'leader m1 → m2' },
      { at: 1500, kind: 'key', key: 'ctrl+d' },
      { at: 2000, kind: 'resize', columns: 120, rows: 36 },
    ],
  })
  assert.equal(
    (await Array.fromAsync(lines)).join(''),
    [
      '{"version":2,"width":80,"height":24,"title":"the leader is lost","env":{"TERM":"xterm-256color"}}',
      '[0,"o","\\u001b[1Hé\\""]',
      '[1.25,"m","leader m1 → m2"]',
      '[1.5,"k","ctrl+d"]',
      '[2,"r","120x36"]',
      '[2,"o","\\u001b[0m\\u001b[36;1H\\r\\n\\u001b[?25h"]',
      '',
    ].join('\n'),
  )
})

test('the header contains the start time if it is known', () => {
  const line = formatCastHeader({ columns: 80, rows: 24, title: 't', startedAt: 1_700_000_000_999 })
  assert.equal(JSON.parse(line).timestamp, 1_700_000_000)
})
