import assert from 'node:assert/strict'
import { test } from 'node:test'
import { forceNewCluster } from '../../source/engine/force-new-cluster.ts'
import { callSocket, servedWorld } from '../helpers/servers/served-world.ts'
import { simulatedSwarm } from '../helpers/simulated-swarm.ts'

const NEVER_ABORTED = new AbortController().signal

/** Fast enough for a manager to restart during the test. */
const FAST = 200

test('the last running manager becomes the only manager of the swarm', async t => {
  const swarm = simulatedSwarm()
  for (const machine of ['node2', 'node3']) swarm.strike(machine, 'poweroff')
  swarm.pass(60_000)
  const world = await servedWorld(t, swarm.simulator, FAST)
  const answer = await forceNewCluster(world.pathOf('node1'), '10.0.1.1', NEVER_ABORTED)
  assert.ok(answer.ok, JSON.stringify(answer))
  const { status, body } = await callSocket(world.pathOf('node1'), 'GET', '/info')
  assert.equal(status, 200)
  const { Swarm: info } = JSON.parse(body) as {
    readonly Swarm: { readonly Managers: number; readonly ControlAvailable: boolean }
  }
  assert.deepEqual([info.Managers, info.ControlAvailable], [1, true])
})

test('a worker refuses, and a missing socket is reported', async t => {
  const world = await servedWorld(t, simulatedSwarm().simulator, FAST)
  const refused = await forceNewCluster(world.pathOf('node4'), '10.0.1.4', NEVER_ABORTED)
  assert.ok(!refused.ok && refused.problem.kind === 'worker', JSON.stringify(refused))
  const nobody = await forceNewCluster(world.pathOf('node9'), '10.0.1.9', NEVER_ABORTED)
  assert.ok(!nobody.ok && nobody.problem.kind === 'no-socket', JSON.stringify(nobody))
})
