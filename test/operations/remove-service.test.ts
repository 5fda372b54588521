import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand } from '../../source/operations/operation.ts'
import type { RemoveService } from '../../source/operations/remove-service.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { carryOut, serviceOn, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const remove: RemoveService = { kind: 'remove-service', ...serviceRef('api') }

test('every service can be removed', () => {
  assert.equal(guardOperation(remove, clusterOf(wellReading), { isReadOnly: false }), null)
})

test('the question lists the tasks, ports and stack of the service', () => {
  const ports = [{ PublishedPort: 8080, TargetPort: 80 }]
  const labels = { 'com.docker.stack.namespace': 'shop' }
  const services = [apiService({ name: 'api', replicas: 3, ports, labels })]
  assert.deepEqual(readQuestion(remove, { ...wellReading, services }), [
    'Remove the service api?',
    "!! Deletes api and its settings. You can't undo this.",
    '!! Stops 3 running tasks',
    'Port 8080 stops answering',
    'Keeps the rest of the stack shop',
    'type: api',
  ])
})

test('the docker command is docker service rm api', () => {
  assert.equal(formatDockerCommand(remove, clusterOf(wellReading)), 'docker service rm api')
})

test('one call removes the service', () => {
  const swarm = swarmWithApi()
  const api = serviceOn(swarm)
  assert.deepEqual(carryOut(swarm, { kind: 'remove-service', ...api }).calls, [`DELETE /services/${api.serviceId}`])
  assert.deepEqual(swarm.services(), [])
})

test('the operation has converged when the service and its tasks are gone', () => {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'dead', state: 'down' }),
  ]
  const task = (slot: number, fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
    apiTask({ service: 'api', slot, node: 'w1', ...fields })
  assert.equal(followAsText(remove, { services: [apiService({ name: 'api' })] }).text, 'accepted, waiting for new data')
  const before = { tasks: [task(1), task(2), task(3), task(4, { node: 'dead' })] }
  // Swarm has already deleted the second task.
  const after = { nodes, tasks: [task(1), task(3, { state: 'shutdown' }), task(4, { node: 'dead' })] }
  assert.deepEqual(followAsText(remove, after, { before }), {
    kind: 'running',
    text: '1 task still stopping on w1',
    done: 2,
    total: 3,
  })
  assert.deepEqual(followAsText(remove, {}), { kind: 'converged', text: 'api is removed' })
})
