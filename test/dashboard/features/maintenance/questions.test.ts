import assert from 'node:assert/strict'
import { test } from 'node:test'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { createWorld, propose, screenOf, untilStep, untilUser } from './work-world.ts'

/** Collects the screens that stay while a step is saved. On a slow disk, the user has time to answer them. */
function watchSaves({ app }) {
  const screens = []
  app.observe = (event, before) => {
    if (event.kind === 'maintenance-saved') screens.push(frameOf(before))
  }
  return () => screens.join('\n')
}

test('a balanced swarm never gets the offer of a rebalance', () => {
  const session = untilUser(createWorld().start('node4'))
  const shown = watchSaves(session)
  assert.match(screenOf(untilUser(session.press('enter'))), /Finished: 1 node/)
  assert.match(shown(), /activating/)
  assert.doesNotMatch(shown(), /balance/)
})

test('the offer of a rebalance waits for the user, and is not repeated if the need has passed', () => {
  const world = createWorld()
  world.swarm.create(serviceSpec('api', { image: 'nginx:1', replicas: 10 }))
  world.swarm.pass(30_000)
  const session = untilUser(untilUser(world.start('node4')).press('enter')).pass(30)
  assert.match(screenOf(session), /Now unbalanced: api.*B rebalance +Enter skip/s)
  world.swarm.call('DELETE', '/services/api')
  const next = world.open({ session: 'two' })
  const shown = watchSaves(next)
  assert.match(screenOf(next.press('enter').pass(2)), /Finished: 1 node/)
  assert.match(shown(), /node4 is active again/)
  assert.doesNotMatch(shown(), /Now unbalanced|Enter skip/)
})

test('a maintenance with commands asks to go on only after its first node', () => {
  const session = untilUser(createWorld().start('workers node2 -- up'))
  assert.match(screenOf(session), /node4 .* go on\?/)
  const shown = watchSaves(session)
  assert.match(screenOf(untilUser(session.press('enter'))), /Finished: 3 nodes/)
  assert.match(shown(), /node2 .* recovering/)
  assert.doesNotMatch(shown(), /go on\?/)
})

const readWords = session => screenOf(session).replace(/[\s│┃]+/g, ' ')

/** db has its data on node2, and is not tied to it. */
function createWorldWithData() {
  const world = createWorld()
  const setOthers = Availability => {
    for (const name of ['node1', 'node3', 'node4', 'node5']) world.swarm.changeNode(name, { Availability })
  }
  const spec = serviceSpec('db', { image: 'postgres:17' })
  spec.TaskTemplate.ContainerSpec.Mounts = [{ Type: 'volume', Source: 'db', Target: '/var/lib/postgresql/data' }]
  setOthers('pause')
  world.swarm.create(spec)
  world.swarm.pass(60_000)
  setOthers('active')
  return world
}

test('the question says that a refusal makes the maintenance wait', () => {
  const world = createWorldWithData()
  world.swarm.strike('node3', 'poweroff')
  world.swarm.pass(60_000)
  const text = readWords(world.start('node2 -- up').pass(2))
  assert.match(
    text,
    /Refused: Without node2 you lose the quorum.*The maintenance will wait at node2 until the refusal is solved/,
  )
  assert.doesNotMatch(text, /will not hold/)
})

test('a check has its own words below a hold that is about another one', () => {
  const world = createWorldWithData()
  world.swarm.strike('node3', 'poweroff')
  world.swarm.pass(60_000)
  const session = world.start('node2 -- up').pass(2).press('y').pass(5)
  assert.match(readWords(session), /On hold: Without node2 you lose the quorum.* data .*db/)
  assert.doesNotMatch(readWords(session), /as above/)
})

test('a hold just before the drain says when its check passes again', () => {
  const world = createWorld()
  world.swarm.changeNode('node3', { Availability: 'drain' })
  world.swarm.create(serviceSpec('api', { replicas: 5, update: { Order: 'start-first', Parallelism: 1, Delay: 2e9 } }))
  world.swarm.pass(30_000)
  const session = untilStep(propose(world.open(), 'node2').press('g', 'enter'), 'node2 moving')
  world.swarm.strike('node3', 'poweroff')
  assert.match(readWords(untilUser(session)), /On hold: Without node2 you lose the quorum/)
  world.swarm.strike('node3', 'start')
  assert.match(readWords(session.pass(90)), /On hold: the checks pass now/)
})
