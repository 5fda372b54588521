import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { boundSpec, ON_MANAGER } from '../../../helpers/operations/panel-swarm.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'
import { driveSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const checkFrame = createFrameCheck({})

async function start(t, workers, services = {}) {
  const file = join(temporaryFolder(t), 'swarm.yaml')
  writeFileSync(file, `machines: [{ name: vps, role: manager }, ${workers.map(name => `{ name: ${name} }`)}]`)
  const dashboard = await startDashboard(t, file, { columns: 80, rows: 24 })
  for (const [name, settings] of Object.entries(services))
    driveSwarm(dashboard.simulator, 'vps').create(boundSpec(name, settings))
  await dashboard.pass(30_000)
  return dashboard
}

test(':promote and :demote take several names', async t => {
  const dashboard = await start(t, ['w1', 'w2'])
  await dashboard.enter(':promote w1 nas')
  assert.match(dashboard.screen(), /There is no node "nas"/)
  await dashboard.enter(':promote w1 w2 w1')
  assert.match(dashboard.screen(), /Promote w1 and w2\?/)
  await dashboard.press('y')
  await dashboard.pass(10_000)
  await dashboard.press(': d e m o t e space w 1 space v tab enter')
  assert.match(dashboard.screen(), /Demote w1 and vps\?/)
})

test('the key of the tip promotes both workers, and a later move is named before and after', async t => {
  const dashboard = await start(t, ['w1', 'w2'], { proxy: { port: 443, hasVolume: true, constraints: ON_MANAGER } })
  await dashboard.press('! p')
  checkFrame('untied-by-promotion', dashboard.state())
  await dashboard.press('y')
  await dashboard.pass(10_000)
  await dashboard.enter('1:force proxy')
  assert.match(dashboard.screen(), /✗ proxy: port 443 moves from vps to w1 or w2/)
  await dashboard.press('y')
  await dashboard.pass(30_000)
  assert.match(dashboard.screen(), /force update proxy: port 443 of proxy is now on w\d/)
  assert.match(dashboard.screen(), /▲ proxy .* left its data on vps/)
})

for (const command of [':maintenance all', ':maintenance all --reboot -- @upgrade']) {
  test(`${command} says that all replicas stop, and advises the graceful drain`, async t => {
    const dashboard = await start(t, ['w1'], { web: { replicas: 2, update: { Parallelism: 1 } } })
    await dashboard.enter(command)
    assert.match(dashboard.screen(), /All replicas of web may be down for \d+ s: a graceful drain \(g\)/)
    await dashboard.press('enter')
    assert.match(dashboard.screen(), /▲ All replicas of web may be down for \d+ s: a graceful drain \(Esc, then g\)/)
    await dashboard.press('esc')
    await dashboard.press('g')
    assert.doesNotMatch(dashboard.screen(), /All replicas/)
  })
}

test('stopped replicas alone add no confirmation and no hold', async t => {
  const dashboard = await start(t, ['w1', 'w2'], {
    web: { replicas: 2, constraints: ['node.role==worker'], update: { Parallelism: 0 } },
  })
  await dashboard.enter(':maintenance workers')
  assert.match(dashboard.screen(), /All replicas of web may be down for \d+ s {2}/)
  await dashboard.press('enter')
  const { phase, maintenance } = dashboard.state().swarm.maintenance.run
  assert.deepEqual([phase, maintenance.held], ['going', null])
})

test('a maintenance asks once for a port and data that move, and does not hold for the problem', async t => {
  const dashboard = await start(t, ['w1', 'w2'], {
    proxy: { port: 443, hasVolume: true, constraints: ['node.role==worker'] },
  })
  await dashboard.enter(':maintenance workers --reboot')
  await dashboard.press('enter')
  assert.match(dashboard.screen(), /✗ proxy: port 443 moves from w\d to w\d/)
  await dashboard.press('y')
  await dashboard.pass(180_000)
  await dashboard.press('enter')
  await dashboard.pass(180_000)
  assert.match(dashboard.screen(), /Finished: 2 nodes/)
})
