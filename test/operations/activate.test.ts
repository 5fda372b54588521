import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { onNode } from '../helpers/builders/operation.ts'
import { changeSpec } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const activate = onNode('activate', 'w1')
const leader = apiManager('m1', { isLeader: true })
const drained = clusterOf({ nodes: [leader, apiNode({ name: 'w1', availability: 'drain' })] })
const active = clusterOf({ nodes: [leader, apiNode({ name: 'w1' })] })

test('only a node that is not active can be activated', () => {
  assert.equal(guardOperation(activate, drained, { isReadOnly: false }), null)
  assert.equal(guardOperation(activate, active, { isReadOnly: false }), 'w1 is already active')
  assert.equal(isAlreadyDone(activate, drained), false)
  assert.equal(isAlreadyDone(activate, active), true)
})

test('the question lists pending tasks, and says that no task moves back', () => {
  assert.deepEqual(
    readQuestion(activate, {
      nodes: [leader, apiNode({ name: 'w1', availability: 'drain' })],
      services: [apiService({ name: 'api', replicas: 1 })],
      tasks: [apiTask({ service: 'api', slot: 1, state: 'pending', error: 'no suitable node' })],
    }),
    [
      'Activate w1?',
      'New tasks can run on w1 (drain → active)',
      '1 pending task may start: api.1',
      'Missing tasks of global services start there right away',
      "Tasks on other nodes don't move back. A force update spreads a service again.",
      'Enter: yes',
    ],
  )
})

test('the question warns of tasks whose constraints the node no longer meets', () => {
  const question = readQuestion(activate, {
    nodes: [leader, apiNode({ name: 'w1', availability: 'pause' })],
    services: [apiService({ name: 'api', replicas: 1, constraints: ['node.labels.zone==a'] })],
    tasks: [apiTask({ service: 'api', slot: 1, node: 'w1' })],
  })
  assert.deepEqual(question.slice(1, 3), [
    '!! api stays down: only this node can run it',
    '! Stops tasks of api on w1: it no longer meets their constraints',
  ])
  assert.equal(question.at(-1), 'Enter: no')
})

test('the question warns that a node is Down', () => {
  const nodes = [leader, apiNode({ name: 'w1', availability: 'drain', state: 'down' })]
  assert.equal(readQuestion(activate, { nodes })[1], '! w1 is Down: no task starts there until it is back')
})

test('the docker command and the call set the availability', () => {
  assert.equal(formatDockerCommand(activate, drained), 'docker node update --availability active w1')
  const spec = { Name: '', Labels: { zone: 'a' }, Role: 'worker', Availability: 'drain' }
  assert.deepEqual(changeSpec(activate, spec), { ...spec, Availability: 'active' })
})

test('the operation has converged when a reading shows the node as active', () => {
  const follow = (node: Parameters<typeof apiNode>[0]) => followAsText(activate, { nodes: [leader, apiNode(node)] })
  assert.deepEqual(follow({ name: 'w1' }), { kind: 'converged', text: 'w1 gets new tasks' })
  assert.deepEqual(follow({ name: 'w1', availability: 'pause' }), {
    kind: 'failed',
    text: 'w1 was set to pause by someone else',
  })
})
