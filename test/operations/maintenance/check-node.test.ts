import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { acceptRisks } from '../../../source/operations/maintenance/accepted-risks.ts'
import { applyMaintenanceCommand } from '../../../source/operations/maintenance/apply-command.ts'
import { checkQuorumWithoutNode } from '../../../source/operations/maintenance/check-node.ts'
import { changeMaintainedNode, proposeMaintenance } from '../../../source/operations/maintenance/maintenance.ts'
import { decideNextAction } from '../../../source/operations/maintenance/next-action.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { apiManager, apiNode, apiService, apiTasks, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { onNode } from '../../helpers/builders/operation.ts'
import { withTemplate } from '../../helpers/builders/placement.ts'
import { move, planOf } from '../../helpers/builders/plan.ts'
import {
  BY,
  createInput,
  createMaintenance,
  formatNextAction,
  healthy,
  OTHER_LOCK_LABEL,
  withW1,
} from './maintenance-builders.ts'

describe('the checks', () => {
  const checks = (
    names: readonly string[],
    cluster: Cluster,
    more: Partial<Parameters<typeof decideNextAction>[1]> = {},
  ) => formatNextAction(createMaintenance(names, { step: 'checks' }), cluster, more)
  const managers = (...unreachable: readonly string[]) =>
    clusterOf({
      ...wellReading,
      nodes: ['m1', 'm2', 'm3', 'w1', 'w2'].map(name =>
        name.startsWith('w')
          ? apiNode({ name })
          : apiManager(name, {
              isLeader: name === 'm1',
              reachability: unreachable.includes(name) ? 'unreachable' : 'reachable',
            }),
      ),
    })

  test('pass for a manager if the others keep the quorum', () =>
    assert.equal(checks(['m2'], managers()), 'm2 draining'))

  test('refuse a manager if the swarm would lose the quorum', () => {
    assert.equal(
      checks(['m2'], managers('m3')),
      'held Without m2 you lose the quorum: 1 of 3 managers reachable, majority 2, too few; bring back m3 first',
    )
  })

  test('ask about the only node', () => {
    const cluster = clusterOf({ nodes: [apiManager('m1', { isLeader: true })] })
    const maintenance = proposeMaintenance(cluster.nodes, BY)
    assert.equal(
      formatNextAction(changeMaintainedNode(maintenance, nodeIdOf('m1'), { step: 'checks' }), cluster),
      'held m1 is the only node, so it is not drained. While it is off, all services are down [quorum]',
    )
  })

  test('ask again if the only manager becomes the only node that is up', () => {
    const withWorker = state =>
      clusterOf({ nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state })] })
    const cluster = withWorker('ready')
    const { risks } = checkQuorumWithoutNode(cluster.nodeById.get(nodeIdOf('m1')), createMaintenance(['m1']), cluster)
    const accepted = acceptRisks(createMaintenance(['m1'], { step: 'checks' }), risks)
    assert.equal(formatNextAction(accepted, cluster), 'm1 draining')
    assert.match(formatNextAction(accepted, withWorker('down')), /^held m1 is the only node that is up/)
  })

  test('ask about the connected node if there is no other host', () => {
    assert.match(
      checks(['m1'], healthy, { otherHostCount: 0 }),
      /^held You are connected to m1, the only --host: add a second one.*\[way]$/,
    )
    assert.equal(checks(['m1'], healthy), 'm1 draining')
  })

  test('ask if no other node accepts tasks', () => {
    const cluster = clusterOf({
      ...wellReading,
      nodes: (wellReading.nodes ?? []).map(node => ({
        ...node,
        Spec: { ...node.Spec, Availability: node.ID === nodeIdOf('w1') ? 'active' : 'drain' },
      })),
    })
    assert.equal(checks(['w1'], cluster), 'held api stays at 2 of 3 tasks: only this node can run it [room]')
  })

  test('ask if the other nodes have room for only some of the tasks', () => {
    const withTasksOn = (...places: readonly string[]) =>
      clusterOf({
        nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
        services: [apiService({ name: 'api', replicas: places.length, maxReplicasPerNode: 2 })],
        tasks: apiTasks('api', places),
      })
    assert.equal(checks(['w1'], withTasksOn('w1', 'w1')), 'w1 draining')
    assert.equal(checks(['w1'], withTasksOn('w1', 'w1', 'm1')), 'held api stays at 2 of 3 tasks [room]')
  })

  test('ask if a service is below target or its update is paused', () => {
    const short = withW1({}, { tasks: apiTasks('api', ['m1', 'w1']) })
    assert.equal(checks(['w1'], short), 'held api is below target: 2/3 [services]')
    const paused = withW1({}, { services: [apiService({ name: 'api', replicas: 3, update: { State: 'paused' } })] })
    assert.equal(checks(['w1'], paused), 'held Update paused: api [updates]')
  })

  test('ask if a service would leave its data on the node', () => {
    const mounts = [{ Type: 'volume', Source: 'dbdata', Target: '/data' }]
    const cluster = withW1({}, { services: [apiService({ name: 'db', mounts })], tasks: apiTasks('db', ['w1']) })
    assert.equal(checks(['w1'], cluster), 'held db starts empty on another node: the data stays on w1 (dbdata) [data]')
    const plan = planOf({ operations: [onNode('drain', 'w1')], moves: [move('db.1', 'w1', 'w2')] })
    assert.equal(
      checks(['w1'], cluster, { nodePlan: { nodeId: nodeIdOf('w1'), plan } }),
      'held db starts empty on w2: the data stays on w1 (dbdata) [data]',
    )
  })

  test('pass if a task may stop slowly on shared storage', () => {
    const Mounts = [
      { Type: 'volume', Source: 'db', Target: '/data', VolumeOptions: { DriverConfig: { Name: 'ceph' } } },
    ]
    const ContainerSpec = { Image: 'shop/db:1', Mounts, StopGracePeriod: 180e9 }
    const services = [withTemplate(apiService({ name: 'db' }), { ContainerSpec })]
    const cluster = withW1({}, { services, tasks: apiTasks('db', ['w1']) })
    assert.ok(findRisks([onNode('drain', 'w1')], cluster).some(({ kind }) => kind === 'slow-stop'))
    assert.equal(checks(['w1'], cluster), 'w1 draining')
  })

  test('wait while an update is running', () => {
    const updating = withW1({}, { services: [apiService({ name: 'api', replicas: 3, update: { State: 'updating' } })] })
    assert.equal(checks(['w1'], updating), 'waits Update running: api')
  })

  test("refuse another user's node unless it is taken over", () => {
    const locked = withW1({ labels: OTHER_LOCK_LABEL })
    assert.equal(checks(['w1'], locked), 'held w1 is in maintenance by eve@laptop since 2026-11-21 11:00 UTC')
    const taken = applyMaintenanceCommand(createMaintenance(['w1'], { step: 'checks' }), { kind: 'take-over' }, locked)
    assert.ok(typeof taken === 'object')
    assert.equal(formatNextAction(taken, locked), 'w1 draining')
  })

  test('are ignored once the user has skipped them', () => {
    const maintenance = createMaintenance(['m1'], { step: 'checks' })
    const held = decideNextAction(maintenance, createInput(healthy, { otherHostCount: 0 }))
    assert.ok(held.kind === 'changed')
    const again = applyMaintenanceCommand(held.maintenance, { kind: 'go-on' }, healthy)
    assert.ok(typeof again === 'object')
    assert.match(formatNextAction(again, healthy, { otherHostCount: 0 }), /^held You are connected to m1/)
    const on = applyMaintenanceCommand(held.maintenance, { kind: 'skip-check' }, healthy)
    assert.ok(typeof on === 'object')
    assert.equal(formatNextAction(on, healthy, { otherHostCount: 0 }), 'm1 draining')
  })
})
