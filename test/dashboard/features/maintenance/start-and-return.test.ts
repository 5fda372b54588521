import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findClashes, rebindKeys } from '../../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../../source/dashboard/input/key-actions.ts'
import { DEFAULT_WORK_SETTINGS } from '../../../../source/operations/maintenance/node-work.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

async function propose(t, line) {
  const dashboard = await startDashboard(t, 'maintenance', { columns: 80, rows: 24 })
  await dashboard.enter(`:maintenance ${line}`)
  return dashboard
}

const stepOf = dashboard => dashboard.state().swarm.maintenance.run.maintenance.nodes[0].step
const frameWith = ({ state }, settings) => frameOf({ ...state(), settings: { ...state().settings, ...settings } })

async function handOver(t) {
  const dashboard = await propose(t, 'node4')
  await dashboard.press('y')
  await dashboard.pass(20_000)
  assert.equal(stepOf(dashboard), 'in-hand')
  return dashboard
}

test("y starts a maintenance, but does not end the user's turn", async t => {
  const dashboard = await handOver(t)
  await dashboard.press('y')
  assert.equal(stepOf(dashboard), 'in-hand')
  assert.match(dashboard.screen(), /Enter continue.*y does nothing here/s)
})

test('a configuration keeps its own y, and the screen offers Enter', async t => {
  const bindings = rebindKeys(KEY_ACTIONS, { skip: ['y'] })
  assert.deepEqual(findClashes(bindings, KEY_ACTIONS), [])
  assert.match(frameWith(await propose(t, 'node4'), { bindings }), /Enter start +g graceful +y skip/)
})

test('the plan has the effects, then the names of the commands, then their text', async t => {
  const dashboard = await propose(t, 'all --reboot -- @upgrade')
  assert.match(dashboard.screen(), /web will have too few tasks.*run +@upgrade +│\n│ reboot +sudo -n reboot/s)
  await dashboard.press('pagedown pagedown pagedown')
  assert.match(dashboard.screen(), /@upgrade +sudo -n apt-get/)
})

test('a command from the configuration has its name', async t => {
  const work = { ...DEFAULT_WORK_SETTINGS, commands: { tidy: 'apt-get clean' } }
  assert.match(frameWith(await propose(t, 'node4 -- apt-get clean'), { work }), /run +tidy .*tidy +apt-get clean/s)
})

for (const [name, restarts, isMonitored] of [
  ['has been back for 30 s', [[40, 30]], false],
  ['has been back for 8 s', [[40, 8]], true],
  ['was never seen down', [], true],
  [
    'has just restarted once more',
    [
      [40, 30],
      [1, 8],
    ],
    true,
  ],
]) {
  test(`Enter ${isMonitored ? 'waits for' : 'activates'} a node that ${name}`, async t => {
    const dashboard = await handOver(t)
    for (const [offSeconds, onSeconds] of restarts) {
      dashboard.simulator.inject({ kind: 'machine', machine: 'node4', action: 'kill' })
      await dashboard.pass(offSeconds * 1000)
      dashboard.simulator.inject({ kind: 'machine', machine: 'node4', action: 'start' })
      await dashboard.pass(onSeconds * 1000)
    }
    await dashboard.press('enter')
    await dashboard.pass(2000)
    assert.match(dashboard.screen(), isMonitored ? /node4 .*Drain.*s of monitoring left/s : /node4 .*Ready +Active/)
  })
}
