import assert from 'node:assert/strict'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

/** The node spare has no images, and its name server fails for five minutes. */
async function confirm(t: TestContext, command: string) {
  const dashboard = await startDashboard(t, join(import.meta.dirname, 'stuck-pull.yaml'), { columns: 80, rows: 24 })
  await (command.startsWith(':') ? dashboard.enter(command) : dashboard.press(command))
  await dashboard.pass(2000)
  await dashboard.press('y')
  return dashboard
}

const readJournal = (dashboard): string =>
  dashboard
    .state()
    .swarm.journal.map(entry => describeEntry(entry).text)
    .join('\n')

test('a drain names the cause at once, and ends when it has lasted', async t => {
  const dashboard = await confirm(t, ':drain w1')
  await dashboard.pass(15_000)
  assert.match(dashboard.screen(), /drain w1 .*▲ shop_\w+\.\d preparing \d+ s: spare can't resolve docker\.io/)
  await dashboard.pass(30_000)
  assert.match(readJournal(dashboard), /w1 is empty; .* with fewer tasks; shop_\w+\.\d preparing .*can't resolve/)
})

test('a sequence of drains leaves the last working tasks alone', async t => {
  const dashboard = await confirm(t, '2 down down space end space d')
  await dashboard.pass(60_000)
  assert.match(readJournal(dashboard), /w2 has working tasks of shop_/)
  assert.doesNotMatch(readJournal(dashboard), /w2 active → drain/)
})

test('a sequence of updates stops at the task that stays Preparing', async t => {
  const dashboard = await confirm(t, ':force shop')
  await dashboard.pass(90_000)
  assert.match(readJournal(dashboard), /force update shop.*shop_api\.\d preparing: can't pull: lookup docker\.io/)
  assert.doesNotMatch(readJournal(dashboard), /shop_web updating/)
})

test('a confirmation warns of the node that could not pull, and plans with the stuck task', async t => {
  const dashboard = await confirm(t, ':drain w1')
  await dashboard.pass(60_000)
  await dashboard.enter(':drain w2')
  await dashboard.pass(2000)
  assert.match(dashboard.screen(), /✗ spare rejected this version: shop_api may stay down/)
  assert.match(dashboard.screen(), /✗ shop_web stays down/)
})

test('the force update ends it once the scenario has repaired the name server', async t => {
  const dashboard = await confirm(t, ':drain w1')
  await dashboard.pass(310_000)
  assert.match(dashboard.screen(), /shop_web +5 min +can't pull web:1: spare can't resolve docker\.io/)
  await dashboard.enter(':force shop')
  await dashboard.pass(2000)
  await dashboard.press('y')
  await dashboard.pass(90_000)
  assert.match(dashboard.screen(), /No problems/)
})
