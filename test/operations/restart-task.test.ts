import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { createCalls } from '../../source/operations/operation.ts'
import { createTaskRestart } from '../../source/operations/restart-task.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { readInFull } from '../helpers/simulator/simulated-reader.ts'

function prepareRestart(swarm) {
  const cluster = clusterOf(readInFull(swarm))
  const [entry] = cluster.services
  const [task] = entry.slots.flatMap(({ runningTasks }) => runningTasks)
  return { cluster, node: cluster.nodeById.get(task.nodeId).name, operation: createTaskRestart(task, entry, cluster) }
}

function stopContainer(swarm) {
  const { node, operation } = prepareRestart(swarm)
  swarm.call('POST', `/containers/${operation.containerId}/stop`, undefined, node)
}

const pauseNode = swarm => swarm.changeNode(prepareRestart(swarm).node, { Availability: 'pause' })
const changeImage = Image => swarm =>
  swarm.changeService('api', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image } } }))

for (const [name, options, change, expected] of [
  ['a plain service', {}, null, null],
  ['a global service', { replicas: 'global' }, null, null],
  ['on-failure', { restart: { Condition: 'on-failure' } }, null, /restart: on-failure/],
  ['none', { restart: { Condition: 'none' } }, null, /restart: none/],
  ['an attempt that is left', { restart: { Condition: 'any', MaxAttempts: 2 } }, stopContainer, null],
  ['no attempt left', { restart: { Condition: 'any', MaxAttempts: 1 } }, stopContainer, /max_attempts/],
  ['the monitor time of an update', { update: { Monitor: 600e9 } }, changeImage('redis:9'), /running update/],
  ['a completed update', {}, changeImage('redis:9'), null],
  ['a paused update', { replicas: 3 }, changeImage('bad:1'), /is paused/],
  ['a paused node among others', {}, pauseNode, null],
  ['the only node, paused', { constraints: ['node.hostname==node4'] }, pauseNode, /node is paused/],
  ['a global task on a paused node', { replicas: 'global' }, pauseNode, /node is paused/],
]) {
  test(`a restart is ${expected === null ? 'possible' : 'refused'} with ${name}`, () => {
    const swarm = simulatedSwarm({ images: { 'bad:1': { isMissing: true } } })
    swarm.create(serviceSpec('api', options))
    swarm.pass(60_000)
    change?.(swarm)
    swarm.pass(60_000)
    const { operation, cluster } = prepareRestart(swarm)
    assert.match(guardOperation(operation, cluster, { isReadOnly: false }) ?? '', expected ?? /^$/)
  })
}

test('the call has the stop grace period of the service, and a stopped container is no success', () => {
  const swarm = simulatedSwarm()
  swarm.create({ ...serviceSpec('api'), TaskTemplate: { ContainerSpec: { Image: 'redis:8', StopGracePeriod: 90e9 } } })
  swarm.pass(60_000)
  const calls = createCalls(prepareRestart(swarm).operation)
  assert.deepEqual(calls.next().value.query, { t: 90 })
  assert.equal(calls.next({ ok: false, status: 304, text: '' }).value.detail.kind, 'not-run')
})
