import assert from 'node:assert/strict'
import { test } from 'node:test'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { createWorld, screenOf, untilUser } from './work-world.ts'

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
