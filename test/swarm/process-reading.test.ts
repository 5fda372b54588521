import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import { processReading } from '../../source/swarm/process-reading.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { apiManager, apiNode, apiReading, apiService, apiTasks } from '../helpers/builders/api.ts'

const workers = Array.from({ length: 20 }, (_, index) => `w${index + 1}`)
const reading = apiReading({
  nodes: [apiManager('m1', { isLeader: true }), ...workers.map(name => apiNode({ name }))],
  services: [apiService({ name: 'api', replicas: 20 }), apiService({ name: 'db', replicas: 1 })],
  tasks: [...apiTasks('api', workers), ...apiTasks('db', ['w1'])],
})

test('processing a reading in pieces gives the same cluster as processing it at once', () => {
  const steps = processReading(reading, {})
  let pieces = 0
  for (;;) {
    const step = steps.next()
    if (step.done === true) {
      assert.deepEqual(step.value, { cluster: buildCluster(readSnapshot(reading)), previous: null })
      break
    }
    pieces += 1
  }
  const objects = reading.nodes.length + reading.services.length
  assert.ok(pieces > objects, `${pieces} pieces for ${objects} nodes and services`)
})
