import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findRoomElsewhere } from '../../source/operations/consequences/open-nodes.ts'
import { gracefulDrain } from '../../source/operations/questions/graceful-drain.ts'
import { suggestRebalance } from '../../source/operations/rebalance/suggest-rebalance.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../helpers/builders/cluster.ts'
import { withDescription } from '../helpers/builders/placement.ts'

/** Questions and remedies for the service `db`, whose tasks mount volumes of the group `data`. */

const volume = (ID: string, Sharing: string, zone = '', Scope = 'single') => ({
  Name: ID,
  Driver: 'csi',
  ClusterVolume: {
    ID,
    Spec: { Group: 'data', AccessMode: { Scope, Sharing }, Availability: 'active' },
    Info: { VolumeID: ID, AccessibleTopology: zone === '' ? [] : [{ Segments: { zone } }] },
  },
})

const nodeIn = (name: string, zone: string, fields = {}) =>
  withDescription(apiNode({ name, ...fields }), {
    CSIInfo: [{ PluginName: 'csi', AccessibleTopology: { Segments: { zone } } }],
  })

/** `held`: the volume of each task on w1. */
function swarmWith(clusterVolumes: object[], held: string[], { isDown = false } = {}) {
  const db = apiService({
    name: 'db',
    replicas: held.length,
    mounts: [{ Type: 'cluster', Source: 'group:data', Target: '/d' }],
  })
  const tasks = held.map((ID, index) => ({
    ...apiTask({ service: 'db', slot: index + 1, node: 'w1', ...(isDown && { desired: 'shutdown' }) }),
    Spec: db.Spec.TaskTemplate,
    Volumes: [{ ID, Source: 'group:data', Target: '/d' }],
  }))
  const pending = apiTask({ service: 'db', slot: 1, state: 'pending', error: 'no suitable node', createdAgoMs: 60_000 })
  const manager = apiManager('m1', { isLeader: true, availability: 'drain' })
  const nodes = [manager, nodeIn('w1', 'a', isDown ? { state: 'down' } : {}), nodeIn('w2', 'b')]
  const cluster = clusterOf({ nodes, services: [db], tasks: isDown ? [...tasks, pending] : tasks, clusterVolumes })
  return { cluster, w1: cluster.nodes.find(({ name }) => name === 'w1'), service: cluster.services[0].service }
}

test('a graceful drain does not update tasks that hold a volume for each other', () => {
  const { cluster, w1 } = swarmWith([volume('v1', 'all')], ['v1', 'v1'])
  assert.deepEqual(gracefulDrain(w1, cluster).moved, [])
})

test('other nodes have room for as many tasks as they have volumes, unless the tasks can share one', () => {
  const roomWith = (sharing: string) => {
    const volumes = [volume('v1', 'none', 'a'), volume('v2', 'none', 'a'), volume('v3', sharing, 'b')]
    const { cluster, w1, service } = swarmWith(volumes, ['v1', 'v2'])
    return findRoomElsewhere(service, new Set([w1.node.id]), 'stop-first', cluster).room
  }
  assert.deepEqual(['none', 'onewriter', 'all'].map(roomWith), [1, 1, Number.POSITIVE_INFINITY])
})

test('the rebalance does not suggest a service with cluster volumes', () => {
  const { cluster } = swarmWith([volume('v1', 'all', '', 'multi')], ['v1', 'v1', 'v1'])
  assert.deepEqual(
    suggestRebalance(cluster).rows.map(({ isChosen, eligibility }) => [isChosen, eligibility.kind]),
    [[false, 'unless-chosen']],
  )
})

test('a list without the volume that a task holds is not used', () => {
  assert.equal(swarmWith([], ['v1']).cluster.snapshot.clusterVolumes, null)
  assert.equal(swarmWith([volume('v1', 'all')], ['v1']).cluster.snapshot.clusterVolumes?.length, 1)
})

test('a volume that is held on a node that is down needs that node, not another access mode', () => {
  const { cluster } = swarmWith([volume('v1', 'none')], ['v1'], { isDown: true })
  const helps = reportAdvice(cluster)
    .find(({ kind }) => kind === 'pending')
    ?.helps.join()
  assert.match(helps, /Bring w1 back: a task there holds v1/)
  assert.doesNotMatch(helps, /can share/)
})
