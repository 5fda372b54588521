import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { leaderOf, listNodes, secondsUntil } from '../../helpers/simulator/list-nodes.ts'

const SEEDS = Array.from({ length: 15 }, (_, seed) => seed)

test('a worker is down three heartbeat periods after its last heartbeat: 8 to 16.5 s, whatever the cause', () => {
  for (const action of ['kill', 'poweroff', 'stop', 'cut'] as const) {
    const waits = SEEDS.map(seed => {
      const swarm = simulatedSwarm({ seed })
      swarm.pass(20_000)
      swarm.strike('node5', action)
      return secondsUntil(swarm, () => listNodes(swarm).node5 === 'down')
    })
    assert.ok(Math.min(...waits) >= 8 && Math.max(...waits) <= 16.6, `${waits}`)
    assert.ok(Math.max(...waits) - Math.min(...waits) > 4)
  }
})

test('the status message of a node explains why it is down', () => {
  const swarm = simulatedSwarm()
  swarm.strike('node5', 'kill')
  swarm.strike('node1', 'kill')
  swarm.pass(60_000)
  const leader = leaderOf(swarm)
  assert.equal(messageOf(swarm, leader, 'node5'), 'heartbeat failure for node in "unknown" state')
  swarm.strike('node4', 'kill')
  swarm.pass(17_000)
  assert.equal(messageOf(swarm, leader, 'node4'), 'heartbeat failure')
  swarm.strike('node4', 'start')
  swarm.pass(3_000)
  assert.equal(messageOf(swarm, leader, 'node4'), undefined)
})

test('a node that is off for only a few seconds stays ready', () => {
  const swarm = simulatedSwarm()
  swarm.strike('node5', 'kill')
  swarm.pass(4_000)
  swarm.strike('node5', 'start')
  for (let second = 0; second < 30; second++) {
    assert.equal(listNodes(swarm).node5, 'ready')
    swarm.pass(1_000)
  }
})

test('the heartbeat period comes from the cluster object', () => {
  const swarm = simulatedSwarm()
  const cluster = swarm.call('GET', '/swarm').value as { Version: { Index: number }; Spec: object }
  const spec = { ...cluster.Spec, Dispatcher: { HeartbeatPeriod: 20e9 } }
  const answer = swarm.call('POST', `/swarm/update?version=${cluster.Version.Index}`, spec)
  assert.equal(answer.status, 200, answer.body)
  swarm.strike('node5', 'kill')
  const wait = secondsUntil(swarm, () => listNodes(swarm).node5 === 'down')
  assert.ok(wait >= 38 && wait <= 61.5, `${wait} s`)
})

test('a node that was down before the leader changed stays down', () => {
  const swarm = simulatedSwarm()
  swarm.strike('node5', 'kill')
  swarm.pass(20_000)
  swarm.strike('node1', 'kill')
  secondsUntil(swarm, () => leaderOf(swarm) !== '')
  assert.equal(listNodes(swarm, leaderOf(swarm)).node5, 'down')
})

test('the tasks of a node are orphaned after it has been down for a day', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1 })
  swarm.changeNode('node1', { Availability: 'drain' })
  swarm.create(serviceSpec('web'))
  swarm.pass(10_000)
  swarm.strike('node2', 'poweroff')
  swarm.pass(24 * 60 * 60_000)
  assert.ok(states(swarm).includes('shutdown/running'))
  swarm.pass(60_000)
  assert.ok(states(swarm).includes('shutdown/orphaned'))
})

test('an unknown node keeps its tasks and gets no new ones', () => {
  const swarm = simulatedSwarm({ managers: 3, workers: 1 })
  swarm.create(serviceSpec('web', { replicas: 4 }))
  swarm.pass(10_000)
  swarm.strike('node1', 'poweroff')
  secondsUntil(swarm, () => leaderOf(swarm) !== '' && leaderOf(swarm) !== 'node1')
  const leader = leaderOf(swarm)
  const before = taskIds(swarm, leader)
  swarm.pass(25_000)
  assert.deepEqual(taskIds(swarm, leader), before)
  swarm.pass(20_000)
  assert.equal(taskIds(swarm, leader).length, before.length + 1)
})

function messageOf(swarm: SimulatedSwarm, via: string, name: string): string | undefined {
  return (swarm.call('GET', `/nodes/${name}`, undefined, via).value as ApiNode).Status?.Message
}

function states(swarm: SimulatedSwarm): readonly string[] {
  return swarm.tasks('web').map(({ DesiredState, Status }) => `${DesiredState}/${Status?.State}`)
}

function taskIds(swarm: SimulatedSwarm, via: string): readonly string[] {
  return (swarm.call('GET', '/tasks', undefined, via).value as readonly { ID: string }[]).map(({ ID }) => ID)
}
