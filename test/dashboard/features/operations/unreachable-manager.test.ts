import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { findRisks } from '../../../../source/operations/risks/find-risks.ts'
import { planOperations } from '../../../../source/planning/plan-operations.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { readInFull } from '../../../helpers/simulator/simulated-reader.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

test('the confirmations and the doctor lead through the replacement of a dead manager', async t => {
  const { enter, press, pass, screen } = await startDashboard(t, 'maintenance', { columns: 80, rows: 24 })
  const ask = async command => {
    await enter(command)
    await pass(2000)
    return screen()
  }
  await enter(':machine kill node3')
  await pass(25_000)
  assert.match(await ask(':promote node4'), /If it is lost for good, select and demote it \(m\)/)
  assert.doesNotMatch(screen(), /odd number/)
  await press('esc !')
  assert.match(screen(), /Demote node3 .*\(m\).*After the demotion, select a worker, and promote it \(p\)/s)
  await press('esc')
  assert.match(await ask(':demote node3'), /Next, select a worker, and promote it \(p\)/)
  assert.doesNotMatch(screen(), /odd number/)
  await press('y')
  await pass(2000)
  assert.match(screen(), /demote node3: 2 of 2.*\n Next, select a worker, and promote it \(p\)/)
  await press('2 down down p')
  assert.match(screen(), /\[node4\] +node5.*The selected node is Down/s)
  await press('esc')
  assert.match(await ask(':promote node4'), /can lose 0 → 1.*If node4 joined the swarm through node3, restart/s)
})

describe('a manager that is Ready but unreachable', () => {
  /** `db` and one task of `web` run on node3. */
  function plan(createOperation, state = 'ready') {
    const swarm = simulatedSwarm()
    swarm.create(serviceSpec('db', { constraints: ['node.hostname==node3'] }))
    swarm.create(serviceSpec('web', { replicas: 5 }))
    swarm.create(serviceSpec('mail', { constraints: ['node.hostname==node4'] }))
    swarm.pass(20_000)
    const healthy = readInFull(swarm)
    const nodes = healthy.nodes.map(node =>
      node.Description.Hostname === 'node3'
        ? {
            ...node,
            Status: { ...node.Status, State: state },
            ManagerStatus: { ...node.ManagerStatus, Reachability: 'unreachable' },
          }
        : node,
    )
    const reading = { ...healthy, nodes }
    const cluster = clusterOf(reading)
    const operations = [createOperation(cluster)]
    const result = planOperations({ reading, operations })
    return {
      ...result,
      risks: findRisks(operations, cluster, result)
        .map(({ text }) => text)
        .join('\n'),
    }
  }
  const force = name => cluster => ({
    kind: 'force-update',
    name,
    serviceId: cluster.services.find(({ service }) => service.name === name).service.id,
  })

  test('has no vote in a plan', () => {
    const { quorum } = plan(force('mail'))
    assert.deepEqual([quorum.before.reachable, quorum.after.reachable], [2, 2])
  })

  test('keeps its tasks in a plan for another service', () => {
    const { moves, risks } = plan(force('mail'))
    assert.deepEqual(
      moves.map(({ task }) => task),
      ['mail.1'],
    )
    assert.doesNotMatch(risks, /node3/)
  })

  test('gets new tasks, and the plan says that it may be down', () => {
    const { moves, risks } = plan(force('db'))
    assert.partialDeepStrictEqual(moves, [{ task: 'db.1', change: 'moves', to: [{ name: 'node3' }] }])
    assert.match(risks, /node3 may be down/)
    assert.doesNotMatch(risks, /stays down/)
  })

  test('is off once it is Down', () => {
    assert.ok(plan(force('db'), 'down').moves.every(({ to }) => to === null))
  })
})
