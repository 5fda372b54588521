import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  changeMaintainedNode,
  type MaintainedNode,
  type Maintenance,
  proposeMaintenance,
} from '../../../source/operations/maintenance/maintenance.ts'
import { decideNextAction, holdAfterFailure } from '../../../source/operations/maintenance/next-action.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { STEADY_MS } from '../../../source/swarm/cluster/slots/stability.ts'
import { apiManager, apiService, apiTask, apiTasks, NOW, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import {
  BY,
  createInput,
  createMaintenance,
  drained,
  formatNextAction,
  healthy,
  moved,
  OTHER_LOCK_LABEL,
  OUR_LOCK_LABEL,
  withW1,
} from './maintenance-builders.ts'

describe('the next action of a maintenance', () => {
  const uneven = withW1({}, { tasks: apiTasks('api', ['w2', 'w2', 'w2']) })
  const steps: readonly (readonly [string, Partial<MaintainedNode>, Cluster, string])[] = [
    ['starts with the checks', {}, healthy, 'w1 checks'],
    ['drains once the checks have passed', { step: 'checks' }, healthy, 'w1 draining'],
    ['drains and locks the node in one update', { step: 'draining', before: 'active' }, healthy, 'do drain w1 +lock'],
    [
      'locks a node that is drained already',
      { step: 'draining', before: 'drain' },
      withW1({ availability: 'drain' }),
      'do drain w1 +lock',
    ],
    ['continues once the node is drained', { step: 'draining', before: 'active' }, withW1(drained), 'w1 emptying'],
    [
      'waits until its tasks have stopped',
      { step: 'emptying', before: 'active' },
      withW1(drained),
      'waits 1 task still stopping: api.2',
    ],
    [
      'hands over the node once it is empty',
      { step: 'emptying', before: 'active' },
      withW1(drained, { tasks: moved }),
      'w1 in-hand',
    ],
    [
      'waits while the operator works on the node',
      { step: 'in-hand', before: 'active' },
      withW1(drained, { tasks: moved }),
      'waits',
    ],
    [
      'records when the node came back',
      { step: 'returning', before: 'active' },
      withW1(drained, { tasks: moved }),
      'w1 returning',
    ],
    [
      'waits until the node has been up long enough',
      { step: 'returning', before: 'active', steadySince: NOW - 5_000 },
      withW1(drained, { tasks: moved }),
      'waits w1 is back, 10 s of monitoring left',
    ],
    [
      'activates the node after that',
      { step: 'returning', before: 'active', steadySince: NOW - STEADY_MS.node },
      withW1(drained, { tasks: moved }),
      'w1 activating',
    ],
    [
      'starts the wait again if the clock was set back',
      { step: 'returning', before: 'active', steadySince: NOW + 3_600_000 },
      withW1(drained, { tasks: moved }),
      'w1 returning',
    ],
    [
      'starts the wait again if the node went down again',
      { step: 'returning', before: 'active', steadySince: NOW - 5_000 },
      withW1({ ...drained, state: 'down' }, { tasks: moved }),
      'w1 returning',
    ],
    [
      'waits while the node is down',
      { step: 'returning', before: 'active' },
      withW1({ ...drained, state: 'down', message: 'heartbeat failure' }, { tasks: moved }),
      'waits w1 is not Ready (heartbeat failure)',
    ],
    [
      'activates and unlocks the node in one update',
      { step: 'activating', before: 'active' },
      withW1(drained),
      'do activate w1 -lock',
    ],
    [
      'keeps a node drained if it was drained before',
      { step: 'activating', before: 'drain' },
      withW1(drained),
      'do drain w1 -lock',
    ],
    [
      'keeps a node paused if it was paused before',
      { step: 'activating', before: 'pause' },
      withW1(drained),
      'do pause w1 -lock',
    ],
    [
      'leaves a node alone that another user has locked',
      { step: 'activating', before: 'active' },
      withW1({ availability: 'drain', labels: OTHER_LOCK_LABEL }),
      'w1 over',
    ],
    ['offers a rebalance once the node is active', { step: 'activating', before: 'active' }, uneven, 'w1 spreading'],
    ['offers no rebalance if no service needs one', { step: 'activating', before: 'active' }, healthy, 'w1 over'],
    [
      'offers no rebalance if the node stays drained',
      { step: 'activating', before: 'drain' },
      withW1({ availability: 'drain' }),
      'w1 over',
    ],
    ['ends if no service needs a rebalance', { step: 'spreading', before: 'active' }, healthy, 'w1 over'],
  ]
  for (const [name, first, cluster, expected] of steps) {
    test(name, () => assert.equal(formatNextAction(createMaintenance(['w1'], first), cluster), expected))
  }

  test('waits for the user if a service needs a rebalance', () => {
    assert.equal(formatNextAction(createMaintenance(['w1'], { step: 'spreading' }), uneven), 'waits')
  })

  test('is the same for the same input', () => {
    const maintenance = createMaintenance(['w1'], { step: 'emptying', before: 'active' })
    assert.deepEqual(
      decideNextAction(maintenance, createInput(withW1(drained))),
      decideNextAction(maintenance, createInput(withW1(drained))),
    )
  })
})

describe('a graceful maintenance', () => {
  const startFirst = { name: 'api', replicas: 3, updateOrder: 'start-first' } as const
  const reading = (service: object = {}, w1: object = {}, tasks = apiTasks('api', ['m1', 'w1', 'w2'])) =>
    withW1(w1, { services: [apiService({ ...startFirst, ...service })], tasks })
  const paused = { availability: 'pause', labels: OUR_LOCK_LABEL } as const
  const renewing = { serviceId: serviceIdOf('api'), name: 'api', forceUpdate: 3 }
  const moving = (first: Partial<MaintainedNode> = {}) =>
    createMaintenance(['w1'], { step: 'moving', before: 'active', ...first }, 'graceful')
  const renewed = ['m1', 'm2', 'w2'].map((node, index) =>
    apiTask({ service: 'api', node, slot: index + 1, forceUpdate: 4 }),
  )

  const steps: readonly (readonly [string, Maintenance, Cluster, string])[] = [
    [
      'moves services before the drain',
      createMaintenance(['w1'], { step: 'checks' }, 'graceful'),
      reading(),
      'w1 moving',
    ],
    ['pauses and locks the node in one update', moving(), reading(), 'do pause w1 +lock'],
    ['stores which service it force updates', moving(), reading({}, paused), 'w1 moving api'],
    ['force updates the service', moving({ renewing }), reading({ forceUpdate: 3 }, paused), 'do force-update api'],
    [
      'sees by the counter that the update was sent',
      moving({ renewing }),
      reading({ forceUpdate: 4, update: { State: 'updating' } }, paused),
      'waits api: 0 of 3 tasks replaced',
    ],
    [
      'continues once the update is complete',
      moving({ renewing }),
      reading({ forceUpdate: 4, update: { State: 'completed' } }, paused, renewed),
      'w1 moving',
    ],
    ['drains once no service is left to move', moving(), reading({ forceUpdate: 4 }, paused, renewed), 'w1 draining'],
    [
      'goes on hold if the update fails',
      moving({ renewing }),
      reading({ forceUpdate: 4, update: { State: 'paused', Message: 'update paused due to failure' } }, paused),
      'held api: update paused due to failure; if you continue, the drain moves it [graceful]',
    ],
    [
      'skips a service that was removed',
      moving({ renewing }),
      withW1(paused, { services: [], tasks: [] }),
      'w1 moving',
    ],
    [
      'asks the user if a service can no longer move',
      moving(),
      reading({ maxReplicasPerNode: 1, constraints: ['node.hostname!=m2', 'node.hostname!=m3'] }, paused),
      "held api can't move gracefully: no other node can run it (m1 already has 1 replica, the limit per node, m2 does not meet node.hostname!=m2, m3 does not meet node.hostname!=m3, w2 already has 1 replica, the limit per node); if you continue, the drain moves it [graceful]",
    ],
    [
      "waits for another user's update",
      moving(),
      reading({ update: { State: 'updating' } }, paused),
      'waits api: its update is running',
    ],
    [
      'asks the user if an update is paused, because it will not end by itself',
      moving(),
      reading({ update: { State: 'paused' } }, paused),
      "held api can't move gracefully: its update is paused, and a force update would resume it; if you continue, the drain moves it [graceful]",
    ],
    [
      'waits for a rollback before it starts',
      createMaintenance(['w1'], { step: 'checks' }, 'graceful'),
      reading({ update: { State: 'rollback_started' } }),
      'waits Update running: api',
    ],
  ]
  for (const [name, maintenance, cluster, expected] of steps) {
    test(name, () => assert.equal(formatNextAction(maintenance, cluster), expected))
  }

  test('asks about an API version that is older than that of the engine', () => {
    const begun = createMaintenance(['w1'], { step: 'checks' }, 'graceful')
    const asked = formatNextAction(begun, reading(), { apiVersion: '1.25' })
    assert.match(asked, /^held DOCKER_API_VERSION=1.25 is older .* or api may lose newer settings .*\[api-version\]$/)
    assert.equal(formatNextAction(begun, reading(), { apiVersion: healthy.snapshot.apiVersion }), 'w1 moving')
    const plain = createMaintenance(['w1'], { step: 'checks' })
    assert.equal(formatNextAction(plain, reading(), { apiVersion: '1.25' }), 'w1 draining')
  })
})

describe('during a maintenance', () => {
  const at = (step: MaintainedNode['step']) => createMaintenance(['w1'], { step, before: 'active' })

  test('a node that has left the swarm causes a hold', () => {
    assert.equal(formatNextAction(at('in-hand'), clusterOf({})), 'held w1 is no longer in the swarm: skip it')
  })

  test('another user who activates or takes over the node causes a hold', () => {
    for (const step of ['emptying', 'in-hand', 'returning'] as const) {
      assert.equal(formatNextAction(at(step), healthy), 'held w1 was set to active by someone else')
      const taken = withW1({ availability: 'drain', labels: OTHER_LOCK_LABEL })
      assert.equal(formatNextAction(at(step), taken), 'held w1 was taken over by eve@laptop')
    }
  })

  test('a failed manager causes a hold before the drain', () => {
    const nodes = (wellReading.nodes ?? []).map(node =>
      node.ID === nodeIdOf('m3') ? apiManager('m3', { reachability: 'unreachable' }) : node,
    )
    const maintenance = createMaintenance(['m2'], { step: 'draining', before: 'active' })
    assert.match(
      formatNextAction(maintenance, clusterOf({ ...wellReading, nodes })),
      /^held Without m2 you lose the quorum/,
    )
  })

  test('running tasks of jobs cause a hold', () => {
    const cluster = withW1(drained, {
      services: [apiService({ name: 'backup', mode: { ReplicatedJob: {} } })],
      tasks: [apiTask({ service: 'backup', slot: 1, node: 'w1', desired: 'complete' })],
    })
    assert.equal(
      formatNextAction(at('emptying'), cluster),
      'held 1 task of jobs still running, which a drain does not stop: backup.1 [jobs]',
    )
  })

  test('a node that someone else has activated is not drained again if the work on it is finished', () => {
    const stepAfterHold = (step: 'in-hand' | 'returning') => {
      const next = decideNextAction(at(step), createInput(healthy))
      return next.kind === 'changed' ? next.maintenance.nodes[0]?.step : next.kind
    }
    assert.equal(stepAfterHold('in-hand'), 'draining')
    assert.equal(stepAfterHold('returning'), 'activating')
  })

  test('a refused operation causes a hold', () => {
    const held = holdAfterFailure(
      at('draining'),
      { kind: 'drain', nodeId: nodeIdOf('w1'), name: 'w1' },
      { kind: 'refused', text: 'node w1 not found' },
      healthy,
    )
    assert.equal(held.held?.reason, 'w1: node w1 not found; it was removed')
  })

  test('the reason names the node only once', () => {
    const drain = { kind: 'drain', nodeId: nodeIdOf('w1'), name: 'w1' } as const
    const held = holdAfterFailure(at('draining'), drain, { kind: 'node-removed', node: 'w1' }, healthy)
    assert.equal(held.held?.reason, 'w1 was removed from the swarm')
  })

  test('a restart of the node in hand is recorded', () => {
    const handedOver = { at: NOW - 60_000, version: 10, sawDownAt: null, sawBackAt: null }
    const maintenance = createMaintenance(['w1'], { step: 'in-hand', before: 'active', handedOver })
    const gone = decideNextAction(maintenance, createInput(withW1({ ...drained, state: 'down', updatedAgoMs: 0 })))
    assert.ok(gone.kind === 'changed')
    assert.equal(gone.maintenance.nodes[0]?.handedOver?.sawDownAt, NOW)
    const back = decideNextAction(gone.maintenance, createInput(withW1(drained)))
    assert.ok(back.kind === 'changed')
    assert.equal(back.maintenance.nodes[0]?.handedOver?.sawBackAt, NOW)
    assert.equal(back.maintenance.nodes[0].steadySince, NOW)
    const silent = decideNextAction(back.maintenance, createInput(withW1(drained), { isSwarmSilent: true }))
    assert.equal(silent.maintenance.nodes[0].steadySince, null)
  })

  test('the node in hand may have gone down before the session started', () => {
    const downSince = (agoMs: number) => {
      const handedOver = { at: NOW - 60_000, version: 10, sawDownAt: null, sawBackAt: null }
      const maintenance = createMaintenance(['w1'], { step: 'in-hand', before: 'active', handedOver })
      const gone = decideNextAction(
        maintenance,
        createInput(withW1({ ...drained, state: 'down', updatedAgoMs: agoMs }), { readAt: NOW + 500 }),
      )
      assert.ok(gone.kind === 'changed')
      return gone.maintenance.nodes[0]?.handedOver?.sawDownAt
    }
    assert.equal(downSince(26_000), NOW + 500 - 26_000)
    assert.equal(downSince(300_000), NOW - 60_000)
  })
})

describe('the order', () => {
  test('is workers, managers, leader', () => {
    const maintenance = proposeMaintenance(healthy.nodes, BY)
    assert.deepEqual(
      maintenance.nodes.map(({ name }) => name),
      ['w1', 'w2', 'm2', 'm3', 'm1'],
    )
  })

  test('changes if another manager becomes the leader', () => {
    const maintenance = changeMaintainedNode(createMaintenance(['m1', 'm2']), nodeIdOf('w1'), {})
    const led = clusterOf({
      ...wellReading,
      nodes: [apiManager('m1'), apiManager('m2', { isLeader: true }), apiManager('m3')],
    })
    assert.equal(formatNextAction(maintenance, healthy), 'm2 checks')
    assert.equal(formatNextAction(maintenance, led), 'm1 checks')
  })

  test('allows one node at a time', () => {
    const maintenance = createMaintenance(['w1', 'w2'], { step: 'in-hand', before: 'active' })
    assert.equal(formatNextAction(maintenance, withW1(drained, { tasks: moved })), 'waits')
  })
})
