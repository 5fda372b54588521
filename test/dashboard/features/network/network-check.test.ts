import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { test } from 'node:test'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { expectFit, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { driveSwarm, serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

async function open(t, scenario = 'split-network', options = {}) {
  const dashboard = await startDashboard(t, scenario, { columns: 80, rows: 24, intervalMs: 5000, ...options })
  const swarm = driveSwarm(dashboard.simulator)
  const listProbes = () =>
    [...swarm.services().map(({ Spec }) => Spec), ...swarm.call('GET', '/networks').value]
      .map(({ Name }) => Name)
      .filter(name => name.includes('probe'))
  return { ...dashboard, swarm, listProbes }
}

function writeScenario(t, text) {
  const file = join(temporaryFolder(t), 'swarm.yaml')
  writeFileSync(file, text)
  return file
}

test('the three parts find their faults, leave nothing, and send no real packet', async t => {
  const connect = t.mock.method(Socket.prototype, 'connect', () => assert.fail('a real connection'))
  const { enter, press, pass, screen, state, dispatch, listProbes } = await open(t)
  await enter(':check-network')
  await pass(40_000)
  assert.match(screen(), /not tested.*waiting 5 s for Swarm/s)
  await pass(5000)
  expectFrame('tables.80x24', state())
  await press('down enter')
  expectFrame('probes.80x24', state())
  assert.deepEqual(listProbes(), [])
  await press('y')
  await press('down enter')
  await pass(60_000)
  assert.deepEqual(listProbes(), [])
  expectFit(state(), { isAscii: true })
  await dispatch({ kind: 'resized', columns: 120, rows: 36 })
  expectFrame('all-parts.120x36', state())
  await enter(':service proxy')
  assert.match(screen(), /port 443 answers on 4 of 6 nodes/)
  assert.equal(connect.mock.callCount(), 0)
})

test('faults stay in Problems and the doctor, with their age, until their part passes', async t => {
  const { enter, press, pass, screen, state, simulator } = await open(t, 'split-network', { columns: 120, rows: 36 })
  await enter(':check-network --traffic --ports')
  await press('y')
  await pass(180_000)
  await press('1')
  assert.match(screen(), /Problems 4 .* network +2 min\+ /s)
  expectFrame('network-faults.120x36', state())
  await press(',')
  assert.match(screen(), /Problems 4 .* End now/s)
  await press('end !')
  assert.match(screen(), /No traffic passes between node6 .*\(2 min ago\).* cause .* confirm .* fix /s)
  expectFrame('network-faults.120x36', state())
  for (const name of ['node5', 'node6']) simulator.world.machines[name].closedPorts = []
  await enter(':check-network --ports')
  await pass(10_000)
  assert.match(screen(), /all answer/)
  await press('1')
  assert.match(screen(), /Problems 3 /)
  await press('! left down enter')
  await press('y')
  await pass(60_000)
  await press('1')
  assert.match(screen(), /Problems 1 .*Large packets are lost/s)
})

test('a difference that ends in time is no fault, and the result reaches another screen', async t => {
  const { enter, press, pass, screen, simulator } = await open(t)
  await enter(':check-network')
  await press('2')
  await pass(35_000)
  simulator.world.machines.node5.closedPorts = []
  await pass(4000)
  assert.match(screen(), /Network check: tables agree, traffic not tested/)
})

for (const [name, stop] of [
  ['Enter', ({ press }) => press('down enter')],
  ['a new check', ({ enter }) => enter(':check-network back')],
  ['the end of the program', ({ close }) => close()],
]) {
  test(`${name} removes the probes, which have the settings of the network`, async t => {
    const dashboard = await open(t)
    const { enter, press, pass, swarm, listProbes } = dashboard
    swarm.call('POST', '/networks/create', {
      Name: 'vault',
      Driver: 'overlay',
      Options: { encrypted: '', 'com.docker.network.driver.mtu': '1300' },
    })
    await pass(30_000)
    await enter(':check-network vault --traffic --image=mirror.example.com/busybox:1')
    await press('y')
    await pass(15_000)
    const [service, , network] = listProbes()
    assert.equal(swarm.tasks(service)[0].Spec.ContainerSpec.Image, 'mirror.example.com/busybox:1')
    const { Options } = swarm.call('GET', `/networks/${network}`).value
    assert.deepEqual([Options.encrypted, Options['com.docker.network.driver.mtu']], ['', '1300'])
    await stop(dashboard)
    assert.deepEqual(listProbes(), [])
  })
}

test('the question offers to remove only probes with our name and label that are past their time limit', async t => {
  const { enter, press, pass, screen, swarm, listProbes } = await open(t, 'tutorial')
  for (const [name, until] of [
    ['swarmtop-probe-old', '2020-01-01T00:00:00Z'],
    ['swarmtop-probe-new', '2099-01-01T00:00:00Z'],
    ['swarmtop-probe-odd', '1'],
    ['swarmtop-probe-mine'],
    ['copied-probe', '2020-01-01T00:00:00Z'],
  ])
    swarm.create({ ...serviceSpec(name), Labels: { 'swarmtop.probe.until': until } })
  await pass(5000)
  await enter(':check-network --traffic')
  assert.match(screen(), /past their time limit: swarmtop-probe-old +┃/)
  await press('y')
  await pass(20_000)
  assert.deepEqual(listProbes().sort(), [
    'copied-probe',
    'swarmtop-probe-mine',
    'swarmtop-probe-new',
    'swarmtop-probe-odd',
  ])
})

test('a drained node and a dead one are not tested', async t => {
  const { enter, press, pass, screen, swarm } = await open(
    t,
    writeScenario(t, 'machines: [{ name: node, count: 3, role: manager }, { name: node, count: 2 }]'),
  )
  swarm.changeNode('node4', { Availability: 'drain' })
  swarm.strike('node5', 'kill')
  await pass(30_000)
  await enter(':check-network --traffic')
  await press('y')
  await pass(20_000)
  assert.match(screen(), /node1 +\\ +● +● +\? +\?.*Result: not fully tested.*node4: drained.*node5: down/s)
})

test('the ports of a service without a task, and refusals during an update, are not tested', async t => {
  const { enter, pass, screen, swarm } = await open(t, 'split-network', { rows: 36 })
  swarm.create(serviceSpec('lost', { ports: [81], constraints: ['node.hostname == none'] }))
  swarm.changeService('proxy', spec => ({
    ...spec,
    UpdateConfig: { Parallelism: 1, Delay: 60e9 },
    TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 },
  }))
  await enter(':check-network --ports')
  await pass(3000)
  assert.match(screen(), /443 does not answer on node6.*node5: proxy is being updated.*lost has no running task/s)
})

for (const count of [20, 90]) {
  test(`the last of ${count} nodes is found and shown`, async t => {
    const machines = `[{ name: node1, role: manager }, { name: worker, count: ${count - 2} }, { name: zone-b, closed-ports: [4789] }]`
    const { enter, press, pass, state } = await open(t, writeScenario(t, `machines: ${machines}`))
    await enter(':check-network --traffic')
    await press('y')
    await pass(60_000)
    expectFrame(`${count}-nodes.80x24`, state())
  })
}

test('read-only mode refuses traffic, and mistakes get one sentence', async t => {
  const { enter, press, state, listProbes } = await open(t, 'split-network', { isReadOnly: true })
  for (const [argument, expected] of [
    ['--traffic', /--read-only/],
    ['--trafic', /no option --trafic: did you mean --traffic/],
    ['bakc', /no overlay network "bakc": did you mean back/],
    ['back front', /Name one network/],
    ['--traffic --image', /is not an image/],
  ]) {
    await enter(`:check-network ${argument}`)
    assert.match(state().ui.navigation.notice.text, expected)
  }
  await enter(':check-network')
  await press('down enter')
  assert.match(state().ui.navigation.notice.text, /--read-only/)
  assert.deepEqual(listProbes(), [])
})
