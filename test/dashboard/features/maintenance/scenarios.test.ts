import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { needsUser } from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'
import { driveSwarm, serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const checkFrame = createFrameCheck({})

const runOf = dashboard => dashboard.state().swarm.maintenance.run
const until = (dashboard, isSo) => dashboard.advanceTo(dashboard.now() + 20 * MINUTE_MS, async () => isSo())
const untilUser = dashboard => until(dashboard, () => needsUser(dashboard.state()) || runOf(dashboard).phase === 'over')
const readQuestion = dashboard => JSON.stringify(dashboard.state().swarm.operations.question.question.consequences)
const readNotice = dashboard => dashboard.state().ui.navigation.notice?.text

/** Starts home-lab without the service that only one node can run. */
async function startWithoutRecipes(t, size?) {
  const dashboard = await startDashboard(t, 'home-lab', size)
  driveSwarm(dashboard.simulator, 'nuc').call('DELETE', '/services/recipes')
  await dashboard.pass(MINUTE_MS)
  return dashboard
}

test('one question covers all nodes, and the screen waits for the manager', async t => {
  const dashboard = await startWithoutRecipes(t, { columns: 80, rows: 24 })
  await dashboard.enter(':maintenance all --reboot')
  await dashboard.press('enter')
  checkFrame('home-lab-question', dashboard.state())
  await dashboard.enter('nuc')
  await untilUser(dashboard)
  await dashboard.pass(1000)
  await dashboard.press('enter')
  await until(dashboard, () => dashboard.state().swarm.polling.link.kind === 'failed')
  checkFrame('home-lab-waiting', dashboard.state())
  await untilUser(dashboard)
  assert.match(dashboard.screen(), /Finished: 3 nodes/)
})

test('a maintenance does not hold again for a missing image that the user has accepted', async t => {
  const dashboard = await startDashboard(t, 'home-lab')
  await dashboard.enter(':maintenance mini1 mini2 --reboot')
  assert.doesNotMatch(dashboard.screen(), /recipes will be down/)
  await dashboard.press('enter')
  assert.match(readQuestion(dashboard), /recipes probably stays down/)
  await dashboard.press('y')
  await untilUser(dashboard)
  await dashboard.press('enter')
  const run = () => dashboard.state().swarm.maintenance.run
  await until(dashboard, () => run().phase === 'over' || run().maintenance.held !== null)
  assert.equal(run().maintenance.held, null)
  const { services } = dashboard.state().swarm.reading.cluster
  assert.equal(services.find(({ service }) => service.name === 'recipes').running, 1)
})

for (const isTied of [true, false])
  test(`the prompt takes the tie that a check advises, and the result names it ${isTied ? '' : 'only '}if it was made`, async t => {
    const dashboard = await startWithoutRecipes(t, { columns: 160, rows: 50 })
    driveSwarm(dashboard.simulator, 'nuc').create(serviceSpec('own', { constraints: ['node.hostname==mini1'] }))
    await dashboard.pass(20_000)
    await dashboard.enter(':maintenance mini1 --reboot')
    await dashboard.press('enter')
    const [, command] = /the : prompt takes it.*?"command":"(docker .*? db)"/.exec(readQuestion(dashboard))
    await dashboard.press('esc')
    if (isTied) {
      await dashboard.enter(`:${command}`)
      await dashboard.press('y')
      await dashboard.pass(MINUTE_MS)
    }
    await dashboard.press('enter')
    await dashboard.press('y')
    await untilUser(dashboard)
    assert.match(dashboard.screen(), /Finished: 1 node/)
    assert.deepEqual(dashboard.screen().match(/\w+ stays tied to \w+/g), isTied ? ['db stays tied to mini1'] : null)
  })

test('after a service has left its data, a question offers the node with that data', async t => {
  const dashboard = await startWithoutRecipes(t)
  const swarm = driveSwarm(dashboard.simulator, 'nuc')
  swarm.changeNode('mini1', { Availability: 'drain' })
  await dashboard.pass(MINUTE_MS)
  swarm.changeNode('mini1', { Availability: 'active' })
  await dashboard.enter(':force db')
  assert.match(
    readQuestion(dashboard),
    /Its older data is on mini1.*To return db to its data on mini1.*node.hostname==mini1 db/,
  )
})

test('a rollback does not advise an update that it would undo', async t => {
  const dashboard = await startDashboard(t, 'home-lab')
  driveSwarm(dashboard.simulator, 'nuc').changeService('db', spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate.ContainerSpec, Image: 'postgres:18' } },
  }))
  await dashboard.pass(MINUTE_MS)
  await dashboard.enter(':rollback db')
  assert.match(
    readQuestion(dashboard),
    /run this instead.*--image postgres:17\S* --constraint-add node.hostname==mini1 db/,
  )
  assert.doesNotMatch(readQuestion(dashboard), /run this first/)
})

test('advice fits a swarm with one manager', async t => {
  const dashboard = await startDashboard(t, 'home-lab')
  for (const [line, expected] of [
    [':remove nuc', /only manager: promote another node and demote nuc first/],
    [':update proxy --constraint-rm node.role==manager', /the service has it as "node.role == manager"/],
  ]) {
    await dashboard.enter(line)
    assert.match(`${readNotice(dashboard)} ${dashboard.screen()}`, expected)
    await dashboard.press('esc')
  }
  await dashboard.enter(':pause nuc')
  assert.match(readQuestion(dashboard), /If a task of proxy stops, it stays down until nuc is active again/)
  await dashboard.press('esc')
  await dashboard.enter(':leave mini1')
  assert.match(readQuestion(dashboard), /Copy the data to another node before mini1 leaves/)
  assert.doesNotMatch(readQuestion(dashboard), /constraint-add/)
  await dashboard.press('esc')
  driveSwarm(dashboard.simulator, 'nuc').strike('nuc', 'poweroff')
  await dashboard.pass(MINUTE_MS)
  await dashboard.enter(':recovery')
  assert.match(readNotice(dashboard), /^Start nuc, the only manager/)
})

test('on real-stacks, the confirmation lists the worst first, and no node holds for its risks', async t => {
  const dashboard = await startDashboard(t, 'real-stacks')
  await dashboard.enter(':maintenance all -- true')
  await dashboard.press('enter')
  assert.match(dashboard.screen(), /9 services stay down.*5 services stay down.*--constraint-add node.hostname==/s)
  await dashboard.press('y')
  await untilUser(dashboard)
  await dashboard.pass(1000)
  await dashboard.press('enter')
  await untilUser(dashboard)
  assert.match(dashboard.screen(), /Finished: 6 nodes/)
})
