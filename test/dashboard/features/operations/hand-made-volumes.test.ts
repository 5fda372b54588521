import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { createByHand, NFS, PLAIN, PLUGIN, runDatabase } from '../../../helpers/builders/hand-made-volumes.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { driveSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const WARNING = /db: its shared volume pg_nfs must exist on the next node too/
const TIP = /db runs on w2: its shared volume pg_nfs may be missing there/

/** The dashboard is connected to m1, and db runs on w1. The nodes of a simulation are read without a login. */
async function start(t: TestContext, volumes: Parameters<typeof createByHand>[1], options: object = {}) {
  const file = join(temporaryFolder(t), 'swarm.yaml')
  writeFileSync(file, 'failing-tags: true\nmachines: [{ name: m1, role: manager }, { name: w, count: 2 }]\n')
  const dashboard = await startDashboard(t, file, { intervalMs: 10_000 })
  const swarm = driveSwarm(dashboard.simulator, 'm1')
  createByHand(swarm.simulator, volumes)
  runDatabase(swarm, 'w1', options)
  await dashboard.pass(135_000)
  return { ...dashboard, swarm }
}

const EVERYWHERE = { m1: NFS, w1: NFS, w2: NFS }

test('if the connected engine lists a share, a move leaves a tip, and neither a problem nor a tie', async t => {
  const { swarm, pass, enter, press, screen } = await start(t, EVERYWHERE)
  swarm.changeNode('w1', { Availability: 'drain' })
  await pass(60_000)
  assert.match(screen(), /No problems/)
  await enter(':events')
  assert.doesNotMatch(screen(), /stayed/)
  await enter(':why db')
  assert.match(screen(), TIP)
  assert.match(screen(), /docker volume inspect pg_nfs/)
  assert.doesNotMatch(screen(), /[Ll]imit db|hunter2/)
  await press('!')
  assert.match(screen(), TIP)
  assert.doesNotMatch(screen(), /[Ll]imit db|stayed/)
})

test('the past has the same verdict', async t => {
  const { swarm, pass, press, screen } = await start(t, EVERYWHERE)
  swarm.changeNode('w1', { Availability: 'drain' })
  await pass(60_000)
  await press('\\ !')
  assert.match(screen(), TIP)
})

test('a what-if warns, and the copy on which it is played reports no left volume', async t => {
  const { pass, enter, press, screen } = await start(t, EVERYWHERE)
  await enter(':what-if w1')
  assert.match(screen(), WARNING)
  assert.doesNotMatch(screen(), /stays on w1/)
  await press('enter')
  await pass(90_000)
  await press('!')
  assert.match(screen(), /w1 is down/)
  assert.doesNotMatch(screen(), /stayed/)
})

for (const command of [':drain w1', ':force-update db']) {
  test(`${command} warns and offers no tie, if the nodes don't show the same share`, async t => {
    const { pass, enter, press, screen } = await start(t, { ...EVERYWHERE, w2: PLUGIN })
    await enter(command)
    await pass(3000)
    await press('?')
    assert.match(screen(), WARNING)
    assert.doesNotMatch(screen(), /stays on|--constraint-add/)
  })
}

for (const [name, storage] of Object.entries({ share: NFS, "plugin's volume": PLUGIN })) {
  test(`nothing is reported if both nodes have the same ${name}`, async t => {
    const { pass, enter, press, screen } = await start(t, { m1: storage, w1: storage, w2: storage })
    await enter(':drain w1')
    await pass(3000)
    assert.match(screen(), /Drain/)
    assert.doesNotMatch(screen(), /pg_nfs/)
    await press('y')
    await pass(60_000)
    await press('!')
    assert.doesNotMatch(screen(), /may be missing|stayed/)
  })
}

for (const [name, volumes] of Object.entries({
  'the new node has none': { m1: NFS, w1: NFS },
  'the new node has a plain one': { ...EVERYWHERE, w2: PLAIN },
  'the old node has a plain one': { ...EVERYWHERE, w1: PLAIN },
})) {
  test(`the error, the event and the problem stay if ${name}`, async t => {
    const { pass, enter, press, screen } = await start(t, volumes)
    await enter(':drain w1')
    await pass(3000)
    assert.match(screen(), /db starts empty on w2: the data stays on w1 \(pg_nfs\)(?!, unless)/)
    await press('y')
    await pass(60_000)
    assert.match(screen(), /left its data on w1/)
    await enter(':events')
    assert.match(screen(), /db moved to w2, its volume stayed on w1(?!, unless)/)
  })
}

test('if no engine shows a share, the sentences about an external volume get an "unless"', async t => {
  const { swarm, pass, enter, screen } = await start(t, {})
  swarm.changeNode('w1', { Availability: 'drain' })
  await pass(60_000)
  await enter(':events')
  assert.match(screen(), /db moved to w2, its volume stayed on w1, unless the nodes share this volume/)
  await enter(':why db')
  assert.match(screen(), /its volume pg_nfs stayed on w1, unless the nodes share this volume/)
  assert.match(screen(), /limit db to w1/)
})

for (const [volumes, text] of [
  [{ ...EVERYWHERE, w2: PLUGIN }, WARNING],
  [{ m1: NFS, w1: NFS }, /the data stays on w1/],
] as const) {
  test(`the checks of a maintenance read the nodes, and say ${text}`, async t => {
    const { pass, enter, screen } = await start(t, volumes)
    await enter(':maintenance w1')
    await pass(3000)
    assert.match(screen(), text)
  })
}

test('the dashboard reads no volumes while no task can move away from one', async t => {
  const { state } = await start(t, EVERYWHERE, { constraints: ['node.hostname==w1'] })
  assert.equal(state().swarm.reading.cluster.snapshot.nodeVolumes, undefined)
})

test('the way back from a bad deploy has the warning, and no constraint', async t => {
  const { swarm, pass, enter, press, screen } = await start(t, { ...EVERYWHERE, w2: PLUGIN })
  swarm.changeService('db', withContainer({ Image: 'postgres:crash' }))
  await pass(80_000)
  await enter(':why db')
  assert.match(screen(), /--rollback|service rollback/)
  assert.doesNotMatch(screen(), /[Ll]imit db|constraint|without its data/)
  await press('u')
  await pass(3000)
  assert.match(screen(), WARNING)
})
