import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'
import { putSshOnPath } from '../../../helpers/servers/fake-ssh.ts'
import { driveSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const checkFrame = createFrameCheck({ both: ['commands-proposed'] })

test('a simulation shows the commands, restarts and unlocks its machines, and starts no ssh', async t => {
  const ssh = putSshOnPath(t, 'exit 255')
  const dashboard = await startDashboard(t, 'media/demos/shop.yaml')
  const swarm = driveSwarm(dashboard.simulator, 'm1')
  const { Version, Spec } = swarm.call('GET', '/swarm').value
  swarm.call('POST', `/swarm/update?version=${Version.Index}`, {
    ...Spec,
    EncryptionConfig: { AutoLockManagers: true },
  })
  const until = isSo =>
    dashboard.advanceTo(dashboard.now() + MINUTE_MS, async () => isSo(dashboard.state().swarm.maintenance.run))
  const check = name => {
    for (const [columns, rows] of [
      [60, 16],
      [80, 24],
      [120, 36],
    ])
      checkFrame(name, withUi(dashboard.state(), { size: { columns, rows } }))
  }

  await dashboard.enter(':maintenance m2 m3 --if test -f /due --reboot -- sudo apt-get -y upgrade')
  check('commands-proposed')
  await dashboard.press('enter')
  await until(({ session }) => session.unlock !== null)
  check('unlock-key')
  await dashboard.enter(swarm.call('GET', '/swarm/unlockkey').value.UnlockKey)
  await until(({ maintenance }) => maintenance.nodes[0].step === 'confirming')
  check('commands-after-first-node')
  assert.match(dashboard.screen(), /m2 is finished. Go on with 1 more node/)
  assert.deepEqual(ssh.started, [])
})
