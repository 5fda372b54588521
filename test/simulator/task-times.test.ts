import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildWorld } from '../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../source/simulator/simulator.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, serviceSpec } from '../helpers/simulated-swarm.ts'

/** A swarm with one task on node4, which has run for a minute. Calls go to node2. */
function start({ clockOffsetMs = 0, ports = [80] } = {}) {
  const scenario = emptyScenario({})
  const machines = scenario.machines.map(one => (one.name === 'node4' ? { ...one, health: { clockOffsetMs } } : one))
  const swarm = driveSwarm(createSimulator(buildWorld({ ...scenario, machines }, 1, EPOCH_MS)), 'node2')
  swarm.create(serviceSpec('web', { ports, constraints: ['node.hostname == node4'] }))
  swarm.pass(60_000)
  const [{ ID }] = swarm.tasks()
  const first = () => swarm.tasks().find(task => task.ID === ID) ?? assert.fail('the first task is gone')
  const restart = (machine: string, offMs: number) => {
    swarm.strike(machine, 'kill')
    swarm.pass(offMs)
    swarm.strike(machine, 'start')
    swarm.pass(60_000)
  }
  return { swarm, first, restart }
}

const secondOf = (time: string | undefined) => Math.floor((Date.parse(time ?? '') - EPOCH_MS) / 1000)
const statusSecond = ({ Status }: ApiTask) => secondOf(Status?.Timestamp)

test("a task has the time of its node's clock, and is stored at the leader's time", () => {
  const { first } = start({ clockOffsetMs: -420_000 })
  assert.equal(statusSecond(first()) - secondOf(first().UpdatedAt), -420)
})

test('a node that returns dates its lost task after the creation of its successor', () => {
  const { swarm, first, restart } = start()
  restart('node4', 72_000)
  const next = swarm.tasks().find(({ ID }) => ID !== first().ID)
  assert.equal(first().Status?.ContainerStatus?.ExitCode, 255)
  assert.ok(secondOf(next?.CreatedAt) < 80 && statusSecond(first()) >= 132)
})

test('the first reconnect dates a running task with networks again, and each one renews UpdatedAt', () => {
  const { first, restart } = start()
  restart('node1', 60_000)
  const once = first()
  assert.deepEqual([once.Status?.State, once.Status?.ContainerStatus?.ExitCode], ['running', -1])
  assert.ok(statusSecond(once) > 60)
  restart('node3', 0)
  restart('node2', 0)
  assert.equal(statusSecond(first()), statusSecond(once))
  assert.ok(secondOf(first().UpdatedAt) > secondOf(once.UpdatedAt))
})

test('a task without networks keeps its time through a reconnect', () => {
  const { first, restart } = start({ ports: [] })
  const before = statusSecond(first())
  restart('node1', 60_000)
  assert.equal(statusSecond(first()), before)
})

test('an ended task is dated again by the first restart after a prune, and by no other', () => {
  const { swarm, first, restart } = start()
  swarm.simulator.inject({ kind: 'kill-container', taskId: first().ID, exitCode: 1 })
  swarm.pass(10_000)
  restart('node4', 1000)
  assert.equal(statusSecond(first()), 60)
  const { value } = swarm.call('POST', '/containers/prune', undefined, 'node4')
  assert.ok(
    (value as { ContainersDeleted: string[] }).ContainersDeleted.includes(
      first().Status?.ContainerStatus?.ContainerID ?? '',
    ),
  )
  assert.equal(statusSecond(first()), 60)
  restart('node4', 1000)
  const again = statusSecond(first())
  assert.ok(again > 130)
  restart('node4', 1000)
  assert.equal(statusSecond(first()), again)
})
