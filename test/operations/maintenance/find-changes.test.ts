import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSwarmBaseline, findChangesMeanwhile } from '../../../source/operations/maintenance/find-changes.ts'
import { formatLockLabel, LOCK_LABEL } from '../../../source/operations/maintenance/lock.ts'
import { changeMaintainedNode, proposeMaintenance } from '../../../source/operations/maintenance/maintenance.ts'
import { apiManager, apiNode, apiService, apiTasks, NOW, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, wellReading } from '../../helpers/builders/cluster.ts'

const BY = { clusterId: 'cluster', by: 'ops@bastion', startedAt: NOW, manner: 'graceful' } as const
const healthy = clusterOf(wellReading)
const proposed = proposeMaintenance(
  ['w1', 'm2'].map(name => nodeNamed(healthy, name)),
  BY,
)

describe('changes since the maintenance was stored', () => {
  const inHand = changeMaintainedNode(proposed, nodeIdOf('w1'), { step: 'in-hand', before: 'active' })
  const locked = { [LOCK_LABEL]: formatLockLabel(BY) }
  const changes = (w1: Partial<Parameters<typeof apiNode>[0]>, tasks = wellReading.tasks ?? []) =>
    findChangesMeanwhile(
      { ...inHand, standing: createSwarmBaseline(clusterOf({ ...wellReading, tasks })) },
      clusterOf({
        ...wellReading,
        tasks,
        nodes: (wellReading.nodes ?? []).map(node =>
          node.ID === nodeIdOf('w1') ? apiNode({ name: 'w1', ...w1 }) : node,
        ),
      }),
    )

  test('none', () => assert.deepEqual(changes({ availability: 'drain', labels: locked }, []), []))

  test('the node in hand is down', () => {
    assert.deepEqual(changes({ availability: 'drain', labels: locked, state: 'down' }, []), ['w1 is down'])
  })

  test('the node was activated and has tasks again', () => {
    assert.deepEqual(changes({}), ['w1 was set to active by someone else', '1 task came back to w1'])
  })

  test('another user took over the node', () => {
    assert.deepEqual(changes({ availability: 'drain', labels: { [LOCK_LABEL]: 'eve 2026-11-21T12:00:00Z' } }, []), [
      'w1 is in maintenance by eve now',
    ])
  })

  test('other nodes and services', () => {
    const services = ['api', 'web', 'db'].map(name => apiService({ name }))
    const before = clusterOf({
      nodes: [apiManager('m1', { isLeader: true }), ...['w1', 'w2', 'w3', 'w4'].map(name => apiNode({ name }))],
      services,
      tasks: [...apiTasks('api', ['w3']), ...apiTasks('web', ['w3'])],
    })
    const after = clusterOf({
      nodes: [
        apiManager('m1', { isLeader: true, reachability: 'unreachable' }),
        apiNode({ name: 'w1', state: 'down' }),
        apiManager('w2'),
        apiNode({ name: 'w3', availability: 'pause' }),
      ],
      services: services.slice(1),
      tasks: [],
    })
    const maintenance = proposeMaintenance([nodeNamed(before, 'w3')], BY)
    assert.deepEqual(findChangesMeanwhile({ ...maintenance, standing: createSwarmBaseline(before) }, after), [
      'w4 is no longer in the swarm',
      'm1 is unreachable',
      'w1 is down',
      'w2 was promoted',
      'w3 was set to pause',
      'the service api was removed',
      'web: 0 of 1 running',
    ])
    assert.deepEqual(findChangesMeanwhile(maintenance, after), [
      'm1 is unreachable',
      'w1 is down',
      'db: 0 of 1 running',
      'web: 0 of 1 running',
    ])
  })

  test('nodes have left the swarm', () => {
    assert.deepEqual(findChangesMeanwhile(inHand, clusterOf({})), [
      'w1 is no longer in the swarm',
      'm2 is no longer in the swarm',
    ])
  })
})
