import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatTaskName, readTask } from '../../../source/swarm/snapshot/task.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

const cluster = clusterOf({
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
  services: [
    apiService({ name: 'api' }),
    apiService({ name: 'agent', mode: { Global: {} } }),
    apiService({ name: 'job', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } }),
  ],
})

const TABLE: readonly (readonly [options: Parameters<typeof apiTask>[0], name: string])[] = [
  [{ service: 'api', slot: 3, node: 'w1' }, 'api.3'],
  [{ service: 'api', slot: 3 }, 'api.3'],
  [{ service: 'agent', node: 'w1' }, 'agent.w1'],
  [{ service: 'agent', node: 'gone' }, 'agent.node-gone'],
  [{ service: 'job', node: 'w1' }, 'job.0'],
  [{ service: 'gone', slot: 2, node: 'w1' }, 'service-gone.2'],
]

for (const [options, name] of TABLE) {
  test(`${JSON.stringify(options)} has the name ${name}`, () => {
    const [task] = clusterOf({ tasks: [apiTask(options)] }).snapshot.tasks
    assert.ok(task)
    assert.equal(formatTaskName(task, cluster), name)
  })
}

test('no screen gets the value that the error of a task quotes', () => {
  const { error } = readTask(apiTask({ service: 'db', error: 'invalid environment variable: =hunter2' }))
  assert.equal(error, 'invalid environment variable: •••')
})
