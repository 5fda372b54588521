import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { onNode } from '../helpers/builders/operation.ts'
import { changeSpec } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const pause = onNode('pause', 'w1')
const leader = apiManager('m1', { isLeader: true })
const active = clusterOf(wellReading)

test('only a node that is not paused can be paused', () => {
  const paused = clusterOf({ nodes: [leader, apiNode({ name: 'w1', availability: 'pause' })] })
  assert.equal(guardOperation(pause, active, { isReadOnly: false }), null)
  assert.equal(guardOperation(pause, paused, { isReadOnly: false }), 'w1 is already paused')
  assert.equal(isAlreadyDone(pause, active), false)
  assert.equal(isAlreadyDone(pause, paused), true)
})

test('the question lists the tasks that stay', () => {
  assert.deepEqual(readQuestion(pause), [
    'Pause w1?',
    'w1 gets no new tasks (active → pause)',
    'Keeps 1 task on w1: api',
    'Enter: yes',
  ])
})

test('the question says that tasks of global services are not replaced', () => {
  const services = [apiService({ name: 'agent', mode: { Global: {} } })]
  const tasks = [apiTask({ service: 'agent', node: 'w1' })]
  assert.ok(
    readQuestion(pause, { ...wellReading, services, tasks }).includes(
      'If a task of a global service stops there, it is not replaced. Updates skip it.',
    ),
  )
})

test('a pause of the last node that takes tasks is a danger', () => {
  assert.deepEqual(readQuestion(onNode('pause', 'm1'), { nodes: [leader] }), [
    'Pause m1?',
    '!! No other node is ready and active: stopped tasks are not replaced until one is',
    'm1 gets no new tasks (active → pause)',
    'Enter: no',
  ])
})

test('the docker command and the call set the availability', () => {
  assert.equal(formatDockerCommand(pause, active), 'docker node update --availability pause w1')
  const spec = { Name: '', Labels: { zone: 'a' }, Role: 'worker', Availability: 'active' }
  assert.deepEqual(changeSpec(pause, spec), { ...spec, Availability: 'pause' })
})

test('the operation has converged when a reading shows the node as paused', () => {
  const follow = (availability: 'pause' | 'drain') =>
    followAsText(pause, { nodes: [leader, apiNode({ name: 'w1', availability })] })
  assert.deepEqual(follow('pause'), { kind: 'converged', text: 'w1 gets no new tasks' })
  assert.deepEqual(follow('drain'), { kind: 'failed', text: 'w1 was set to drain by someone else' })
})
