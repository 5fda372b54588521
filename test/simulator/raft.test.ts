import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type SimulatedSwarm, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { leaderOf, listNodes, secondsUntil } from '../helpers/simulator/list-nodes.ts'

/** Three managers and two workers. The leader is cut off at second 25. */
function cutOffLeader(seed = 1): SimulatedSwarm {
  const swarm = simulatedSwarm({ seed })
  swarm.pass(25_000)
  swarm.strike('node1', 'cut')
  return swarm
}

test('a leader that is cut off still answers from its own store, while the others elect a new leader', () => {
  const swarm = cutOffLeader(3)
  swarm.pass(14_800)
  assert.deepEqual(listNodes(swarm), {
    node1: 'ready leader',
    node2: 'ready unreachable',
    node3: 'ready unreachable',
    node4: 'ready',
    node5: 'ready',
  })
  secondsUntil(swarm, () => leaderOf(swarm) !== '')
  const leader = leaderOf(swarm)
  assert.notEqual(leader, 'node1')
  assert.equal(listNodes(swarm, leader).node1, 'unknown unreachable')
})

test('two leaders may answer at the same time, the old one with outdated data', () => {
  const swarms = Array.from({ length: 20 }, (_, seed) => cutOffLeader(seed))
  const swarm = swarms.find(swarm => {
    swarm.pass(14_500)
    return leaderOf(swarm) !== 'node1'
  })
  assert.ok(swarm)
  const leader = leaderOf(swarm)
  assert.equal(listNodes(swarm).node1, 'ready leader')
  assert.equal(listNodes(swarm, leader)[leader]?.endsWith('leader'), true)
  swarm.pass(1_000)
  assert.equal(swarm.begin('GET', '/nodes')(), null)
})

test('a call to a leader that was cut off times out after 20 s, while a new call is answered at once', () => {
  const swarm = cutOffLeader()
  swarm.pass(1_000)
  const pending = swarm.begin('GET', '/nodes', undefined, 'node2')
  secondsUntil(swarm, () => leaderOf(swarm) !== '' && leaderOf(swarm) !== 'node1')
  assert.equal(pending(), null)
  assert.equal(swarm.call('GET', '/nodes', undefined, 'node2').status, 200)
  swarm.pass(20_000)
  assert.equal(pending()?.status, 500)
})

test('a partition of a few seconds has no effect', () => {
  const swarm = cutOffLeader()
  swarm.pass(7_000)
  swarm.strike('node1', 'heal')
  swarm.pass(60_000)
  assert.equal(leaderOf(swarm), 'node1')
  assert.ok(Object.values(listNodes(swarm)).every(row => row.startsWith('ready')))
})

test('a manager that was cut off for long forces an election when it is connected again', () => {
  const swarm = simulatedSwarm()
  swarm.pass(25_000)
  swarm.strike('node3', 'cut')
  swarm.pass(60_000)
  assert.equal(leaderOf(swarm), 'node1')
  swarm.strike('node3', 'heal')
  swarm.pass(19_000)
  assert.equal(leaderOf(swarm), 'node1')

  const secondsToStepDown = secondsUntil(swarm, () => leaderOf(swarm) === '')
  assert.ok(secondsToStepDown <= 21)
  const outage = secondsUntil(swarm, () => leaderOf(swarm) !== '')
  assert.ok(outage >= 9 && outage <= 70, `${outage} s`)
  swarm.pass(15_000)
  const rows = listNodes(swarm, leaderOf(swarm))
  assert.ok(Object.values(rows).every(row => row.startsWith('ready')))
})

test('a manager that was killed and started again does not force an election', () => {
  const swarm = simulatedSwarm()
  swarm.pass(25_000)
  swarm.strike('node3', 'kill')
  swarm.pass(60_000)
  swarm.strike('node3', 'start')
  swarm.pass(90_000)
  assert.equal(leaderOf(swarm), 'node1')
  assert.equal(listNodes(swarm).node3, 'ready reachable')
})

const NO_LEADER =
  "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online."
const TIMED_OUT = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'

/** Three managers. Both followers are killed at second 25, and the leader checks for a majority at second 40. */
function loseMajority(): SimulatedSwarm {
  const swarm = simulatedSwarm({ workers: 1 })
  swarm.pass(25_000)
  swarm.strike('node2', 'kill')
  swarm.strike('node3', 'kill')
  return swarm
}

test('a leader without a majority answers reads for 10 to 20 s, then a call times out after 20 s, then all calls are refused at once', () => {
  const swarm = loseMajority()
  swarm.pass(14_900)
  assert.deepEqual(listNodes(swarm), {
    node1: 'ready leader',
    node2: 'ready unreachable',
    node3: 'ready unreachable',
    node4: 'ready',
  })

  swarm.pass(200)
  const pending = swarm.begin('GET', '/nodes')
  swarm.pass(19_900)
  assert.equal(pending(), null)
  swarm.pass(100)
  assert.deepEqual(readStatusAndMessage(pending()), [500, TIMED_OUT])
  assert.deepEqual(readStatusAndMessage(swarm.call('GET', '/nodes')), [500, NO_LEADER])
  assert.deepEqual(readStatusAndMessage(swarm.call('DELETE', '/services/web')), [500, NO_LEADER])
})

test('writes stay pending without a majority and are refused when the leader steps down', () => {
  const swarm = loseMajority()
  const early = swarm.begin('POST', '/nodes/node4/update?version=1', { Role: 'worker', Availability: 'drain' })
  swarm.pass(10_000)
  const late = swarm.begin('DELETE', '/services/web')
  swarm.pass(4_900)
  assert.deepEqual([early(), late()], [null, null])
  swarm.pass(200)
  const lost = 'rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status'
  assert.deepEqual(
    [readStatusAndMessage(early()), readStatusAndMessage(late())],
    [
      [500, lost],
      [500, lost],
    ],
  )
})

test('a pending write is done if there is a majority again in time', () => {
  const swarm = loseMajority()
  const pending = swarm.begin('DELETE', '/services/web')
  swarm.strike('node2', 'start')
  swarm.pass(7_000)
  assert.deepEqual(readStatusAndMessage(pending()), [404, 'service web not found'])
  assert.equal(leaderOf(swarm), 'node1')
})

test('without a majority nothing is written, and the containers keep running', () => {
  const swarm = loseMajority()
  const before = swarm.tasks()
  swarm.pass(14_000)
  const nodes = swarm.nodes()
  swarm.pass(10 * 60_000)
  const [store] = Object.values(swarm.simulator.world.swarms)
  assert.deepEqual(Object.values(store?.tasks ?? {}).length, before.length)
  assert.deepEqual(
    Object.values(store?.nodes ?? {}).map(({ version }) => version),
    nodes.map(({ Version }) => Version?.Index),
  )
})

test('one returning manager restores the majority, and the third stays down until it returns too', () => {
  const swarm = loseMajority()
  swarm.pass(60_000)
  swarm.strike('node2', 'start')
  const wait = secondsUntil(swarm, () => leaderOf(swarm) !== '')
  assert.ok(wait <= 60, `${wait} s`)
  swarm.pass(10_000)
  const leader = leaderOf(swarm)
  assert.equal(listNodes(swarm, leader).node3, 'unknown unreachable')
  assert.equal(listNodes(swarm, leader).node4, 'ready')
  swarm.pass(30_000)
  assert.equal(listNodes(swarm, leader).node3, 'down unreachable')
  swarm.strike('node3', 'start')
  swarm.pass(10_000)
  assert.equal(listNodes(swarm, leader).node3, 'ready reachable')
})

test('a manager that starts without a majority does not answer for 20 s, and then reports that there is no leader', () => {
  const swarm = loseMajority()
  swarm.strike('node1', 'kill')
  swarm.pass(1_000)
  swarm.strike('node1', 'start')
  const ping = swarm.begin('GET', '/_ping')
  const nodes = swarm.begin('GET', '/nodes')
  swarm.pass(18_000)
  assert.deepEqual([ping(), nodes()], [null, null])
  swarm.pass(4_000)
  assert.equal(ping()?.body, 'OK')
  assert.deepEqual(readStatusAndMessage(nodes()), [500, NO_LEADER])
})

function readStatusAndMessage(answer: { readonly status: number; readonly value: unknown } | null): unknown {
  return answer && [answer.status, (answer.value as { readonly message?: string }).message]
}
