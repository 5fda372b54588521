import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { describeUpdate } from '../../../../source/swarm/cluster/updates/updates.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, timeAgo } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'
import { reportedCluster } from '../../../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../../../helpers/builders/reported-swarms.ts'

const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'dead', state: 'down' })]

/** The text in the list of services for an update that began five minutes ago. */
function formatUpdate(state: string, tasks: readonly ApiTask[]): string {
  const update = { State: state, StartedAt: timeAgo(5 * MINUTE_MS), CompletedAt: timeAgo(4 * MINUTE_MS) }
  const cluster = clusterOf({ nodes, services: [apiService({ name: 'web', replicas: 2, update })], tasks })
  const { text = '', counts = '' } = describeUpdate(serviceNamed(cluster, 'web'), cluster) ?? {}
  return text + counts
}

const ended = (state: string, slot: number) =>
  apiTask({ service: 'web', slot, node: 'w1', state, createdAgoMs: MINUTE_MS, stateAgoMs: 2 * SECOND_MS })
const retry = (slot: number) =>
  apiTask({ service: 'web', slot, node: 'w1', state: 'ready', desired: 'ready', createdAgoMs: SECOND_MS })

test('a completed update whose tasks keep ending shows how many replicas run', () => {
  assert.equal(formatUpdate('completed', apiTasks('web', ['w1', 'w1'])), 'updated')
  assert.equal(formatUpdate('completed', [retry(1), ended('failed', 1), retry(2), ended('rejected', 2)]), 'updated 0/2')
  assert.equal(formatUpdate('completed', [...apiTasks('web', ['w1']), retry(2), ended('complete', 2)]), 'updated 1/2')
  assert.equal(formatUpdate('rollback_completed', [retry(1), ended('failed', 1)]), 'rolled back 0/2')
})

test('a node that goes down after the update does not affect the text', () => {
  assert.equal(formatUpdate('completed', apiTasks('web', ['w1', 'dead'])), 'updated')
})

test('an update without progress is shown as stalled', () => {
  const cluster = reportedCluster(REPORTED_SWARMS['stalled-update'])
  const { text, counts } = describeUpdate(serviceNamed(cluster, 'shop'), cluster) ?? {}
  assert.equal(`${text}${counts}`, 'stalled 1/4')
})
