import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const SCENARIO = new URL('./one-replica.yaml', import.meta.url).pathname
const SIZE = { columns: 80, rows: 24 }

const loadOf = (screen: string): string => /│ (requests .*?) *│/.exec(screen)?.[1] ?? ''
const failuresOf = (screen: string): number =>
  Number(/([\d,]+) (?:failed )?in total/.exec(screen)?.[1]?.replace(',', ''))

for (const [service, hasFailures] of [
  ['stop-first', true],
  ['start-first', false],
] as const) {
  test(`a ${service} update of one replica shows ${hasFailures ? '' : 'no '}failed requests`, async context => {
    const program = await startDashboard(context, SCENARIO, SIZE)
    await program.enter(`:service ${service}`)
    await program.pass(2000)
    assert.equal(loadOf(program.screen()), 'requests 100/s · 100/s per task · none failed')
    await program.press('f')
    await program.press('y')
    const rows: string[] = []
    for (let seconds = 0; seconds < 20; seconds += 2) {
      await program.pass(2000)
      rows.push(loadOf(program.screen()))
    }
    assert.match(program.screen(), /completed/)
    const isLoud = rows.some(row => /^requests 100\/s · no task ready · ✗ 100\/s failing, [\d,]+ in total$/.test(row))
    assert.equal(isLoud, hasFailures, rows.join('\n'))
    assert.match(rows.at(-1) ?? '', hasFailures ? /none failing/ : /none failed/)
    assert.equal(failuresOf(program.screen()) > 0, hasFailures)
    await program.press('9 tab tab j')
    assert.match(program.screen(), /Served: 200\/s/)
    assert.equal(program.screen().includes('peak 100/s'), hasFailures)
  })
}

test('the tasks share the requests, and a service without a load shows none', async context => {
  const program = await startDashboard(context, 'two-zones', SIZE)
  await program.enter(':service web')
  await program.pass(2000)
  assert.match(loadOf(program.screen()), /^requests 80\/s · 10\/s per task · /)
  await program.enter(':service db')
  assert.match(program.screen(), /Service db/)
  assert.doesNotMatch(program.screen(), /requests/)
})
