import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** Each swarm has a service with one replica, one with one possible node, and tasks without a reservation on a manager. */
function watch(t, managers) {
  const swarm = simulatedSwarm({ managers, workers: 2, images: { 'app:1': {} } })
  swarm.create(serviceSpec('db', { image: 'app:1', constraints: ['node.hostname == node1'] }))
  swarm.create(serviceSpec('web', { image: 'app:1' }))
  return new Onlookers(t, swarm).pass(30, 10)
}

const readTop = seen => seen.screen().split('\n').slice(1, 7).join('\n')

for (const [what, managers, zone] of [
  ['one manager', 1],
  ['two managers', 2],
  ['nine managers', 9],
  ['three managers in one zone', 3, 'a'],
]) {
  test(`the overview counts the lasting tips of a swarm with ${what}, and shows none`, t => {
    const seen = watch(t, managers)
    for (const node of zone ? ['node1', 'node2', 'node3'] : []) seen.swarm.changeNode(node, { Labels: { zone } })
    const top = readTop(seen.pass(1))
    assert.match(top, /[4-9] tips · ! checks/)
    assert.doesNotMatch(top, /Tip:|▲/)
  })
}

test('the tip about a paused node is shown', t => {
  const seen = watch(t, 1)
  seen.swarm.changeNode('node3', { Availability: 'pause' })
  assert.match(readTop(seen.pass(1)), /Tip: node3 is paused/)
})

test('a manager that is down keeps its warning', t => {
  const seen = watch(t, 3)
  seen.swarm.strike('node3', 'kill')
  assert.match(readTop(seen.pass(30, 10)), /▲ If one more manager fails/)
})
