import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** node2 has been off for a minute, and these services run only there. */
function loseNode(context: TestContext, services: readonly string[], managers = 1): Onlookers {
  const swarm = simulatedSwarm({ managers, workers: 1 })
  for (const name of services) swarm.create(serviceSpec(name, { constraints: ['node.hostname == node2'] }))
  const seen = new Onlookers(context, swarm).pass(10, 5)
  swarm.strike('node2', 'poweroff')
  return seen.pass(70, 5)
}

const listSummaries = ({ notices }: Onlookers) => notices.map(({ alert }) => alert.summary.replace(/\d+ s /, 'N s '))

test('a dead node comes first, its services have the cause of the dashboard, and an end says that all is well', context => {
  const seen = loseNode(context, ['auth', 'db'])
  seen.swarm.strike('node2', 'start')
  assert.deepEqual(listSummaries(seen.pass(60, 5)), [
    'degraded [swarm node1] node2 is down: heartbeat failure; auth and db wait for it',
    'critical [swarm node1] auth: 0 of 1 running; node2 is down, and no other node meets node.hostname == node2',
    'critical [swarm node1] db: 0 of 1 running; node2 is down, and no other node meets node.hostname == node2',
    'resolved after N s [swarm node1] auth: 1 of 1 running',
    'resolved after N s [swarm node1] db: 1 of 1 running',
    'resolved after N s [swarm node1] node2 is ready',
  ])
  const [node, auth] = seen.notices
  assert.equal(auth.causeId, node.alert.id)
  assert.match(auth.alert.text, /^auth has nothing running, 1 wanted: no suitable node/)
})

test('a dead manager has its effect on the quorum', context => {
  assert.match(listSummaries(loseNode(context, [], 3)).join(), /node2 is down.*; If one more manager fails, you can't/)
})

test('an end says that the service was scaled to 0 or removed, or that the node was', context => {
  const seen = loseNode(context, ['auth', 'db'])
  const nodeId = seen.swarm.nodes().find(({ Description }) => Description?.Hostname === 'node2')?.ID
  seen.swarm.changeService('auth', spec => ({ ...spec, Mode: { Replicated: { Replicas: 0 } } }))
  seen.swarm.call('DELETE', '/services/db')
  seen.swarm.call('DELETE', `/nodes/${nodeId}`)
  const outcomes = ['auth was scaled to 0', 'db was removed', 'node2 was removed']
  assert.deepEqual(
    listSummaries(seen.pass(40, 5)).slice(3),
    outcomes.map(outcome => `resolved after N s [swarm node1] ${outcome}`),
  )
  const [begins, ends] = [seen.notices.slice(0, 3), seen.notices.slice(3)]
  assert.deepEqual(
    ends.map(({ line }) => line.split('; ').at(-1)),
    outcomes,
  )
  assert.deepEqual(ends.map(({ alert }) => alert.text).sort(), begins.map(({ alert }) => alert.text).sort())
})
