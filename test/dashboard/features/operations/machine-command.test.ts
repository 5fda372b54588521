import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

async function start(t, scenario) {
  const dashboard = await startDashboard(t, scenario, { columns: 100, rows: 30 })
  const run = async line => {
    await dashboard.pass(2_000)
    await dashboard.enter(`:${line}`)
    return dashboard.screen()
  }
  return { ...dashboard, run, powerOf: name => dashboard.simulator.world.machines[name].power }
}

test(':machine changes the named machine or the leader, and lists the machines', async t => {
  const { run, powerOf } = await start(t, 'maintenance')
  await run('machine cut node5')
  await run('machine kill leader')
  assert.equal(powerOf('node1'), 'off')
  assert.match(await run('machine ls'), /Machines off: node1 · cut: node5 · on: node2, node3, node4/)
})

test(':machine asks before the quorum is lost', async t => {
  const { run, powerOf } = await start(t, 'tutorial')
  assert.match(await run('machine poweroff node2'), /node2\?.*Loses the quorum/s)
  assert.equal(powerOf('node2'), 'on')
})

test(':machine works without a swarm', async t => {
  const { run, powerOf } = await start(t, 'first-swarm')
  await run('machine kill worker2')
  assert.equal(powerOf('worker2'), 'off')
  assert.match(await run('machine kill leader'), /The swarm has no leader/)
})

test(':machine explains wrong input', async t => {
  const { run } = await start(t, 'maintenance')
  assert.match(await run('machine kill nod5'), /There is no machine "nod5": did you mean node5\?/)
  assert.match(await run('machine burn node5'), /There is no action "burn": use ls, kill/)
  assert.match(await run('machine kill node4 node5'), /needs one name/)
  assert.match(await run('kill node5'), /type :machine kill NAME/)
})

test(':machine is refused on a real swarm', () => {
  const { state } = appWith(wellReading).press(':').type('machine kill w1').press('enter')
  assert.match(state.ui.navigation.notice.text, /works only in a simulation/)
})

test(':machine start all starts the machines that are off', async t => {
  const { run, powerOf } = await start(t, 'maintenance')
  assert.match(await run('machine start all'), /node1 is already on, like all other machines/)
  await run('machine kill leader')
  await run('machine kill node5')
  assert.match(await run('machine start all'), /all machines started/)
  assert.deepEqual(['node1', 'node2', 'node5'].map(powerOf), ['booting', 'on', 'booting'])
})

test(':machine kill all asks first, and no screen has the path of a socket', async t => {
  const { run, press, pass, screen, powerOf } = await start(t, 'maintenance')
  assert.match(await run('machine kill all'), /Kill all machines\?.*Loses the quorum/s)
  assert.doesNotMatch(screen(), /\/swarm/)
  await press('y')
  assert.deepEqual(['node1', 'node5'].map(powerOf), ['off', 'off'])
  await run('machine start all')
  for (let second = 0; second < 60; second++) {
    assert.doesNotMatch(screen(), /\/swarm/)
    await pass(1000)
  }
  assert.match(screen(), /3 of 3/)
})

test('an ignored paste does not replace the reason why a fault was refused', async t => {
  const { run, dispatch, screen } = await start(t, 'maintenance')
  await run('machine start node1')
  await dispatch({ kind: 'pasted', text: 'node2' })
  assert.match(screen(), /node1 is already on/)
})
