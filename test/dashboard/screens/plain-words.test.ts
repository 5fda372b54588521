import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startDashboard } from '../../helpers/start-dashboard.ts'

for (const [columns, rows, headings] of [
  [80, 24, /TASKS +CPU used +MEM used.*reserved: CPU 20%, memory 16%/s],
  [120, 36, /TASKS +CPU\/MEM reserved +CPU used +MEM used.*\n.* 20% \/ 16% /],
] as const) {
  test(`the words for resources, times, jobs and roles have one meaning at ${columns}x${rows}`, async t => {
    const options = { columns, rows, preferences: { timeZone: 'utc' } } as const
    const { press, enter, screen } = await startDashboard(t, 'real-stacks', options)
    await press('2')
    assert.match(screen(), headings)
    assert.doesNotMatch(screen(), /(?<!\d\d:\d\d) UTC/)
    await enter(':service billing-staging_migrate-database')
    assert.match(screen(), /replicated job, 1\/1 completed ·/)
    await enter(':node prod-mgr-hel1-03')
    assert.match(screen(), /· manager ·/)
    assert.doesNotMatch(screen(), /Reachable/)
    await press('M')
    assert.match(screen(), /hel1-03 +manager +Ready/)
    await press('6')
    assert.match(screen(), /fsn1-01 .*★ Leader.*\n.*hel1-03 .*manager/)
  })
}

test('a column for CPU has numbers, also if it only has room because no visible task has an error', async t => {
  const { enter, pass, screen } = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  await enter(':node prod-mgr-fsn1-01')
  await pass(12_000)
  assert.match(screen(), /authentik_server\.1 +Running 2 d +[\d.]+%/)
})
