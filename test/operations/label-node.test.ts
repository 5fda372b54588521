import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import type { LabelNode } from '../../source/operations/label-node.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../helpers/builders/api.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { nodeRef } from '../helpers/builders/operation.ts'
import { carryOut, findNode, nodeOn, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const nodes = [
  apiManager('m1', { isLeader: true }),
  apiNode({ name: 'w1', labels: { zone: 'a', 'db-password': 'hunter2' } }),
  apiNode({ name: 'w2' }),
]
const cluster = clusterOf({ nodes })
const label = (set: LabelNode['set'], unset: LabelNode['unset'] = [], name = 'w1'): LabelNode => ({
  kind: 'label-node',
  ...nodeRef(name),
  set,
  unset,
})

test('the guard refuses labels that the node has already, and missing labels', () => {
  const guard = (operation: LabelNode) => guardOperation(operation, cluster, { isReadOnly: false })
  assert.equal(guard(label({ zone: '' })), null)
  assert.equal(guard(label({ zone: 'a' })), 'w1 already has these labels')
  assert.equal(guard(label({}, ['disk'])), 'w1 has no label disk; its labels: zone, db-password')
  assert.equal(guard(label({}, ['__proto__'], 'w2')), 'w2 has no label __proto__; its labels: none')
})

test('a sequence skips the operation if the node has the labels already', () => {
  assert.equal(isAlreadyDone(label({ zone: 'a' }, ['old']), cluster), true)
  assert.equal(isAlreadyDone(label({ zone: 'b' }), cluster), false)
  assert.equal(isAlreadyDone(label({}, ['zone'], 'gone'), cluster), false)
})

describe('the question', () => {
  test('lists the services with constraints on these labels', () => {
    const services = [apiService({ name: 'db', constraints: ['node.labels.zone == a'] }), apiService({ name: 'api' })]
    assert.deepEqual(readQuestion(label({ zone: 'b', rack: '' }), { nodes, services }), [
      'Change the labels of w1?',
      'Label zone: a → b',
      'Adds the label rack: (empty)',
      'May change where these services run: db',
      'Enter: yes',
    ])
  })

  test('warns of tasks whose constraints the node no longer meets', () => {
    const services = [apiService({ name: 'db', constraints: ['node.labels.zone == a'] })]
    const lines = readQuestion(label({ zone: 'b' }), { nodes, services, tasks: apiTasks('db', ['w1']) })
    assert.deepEqual(lines.slice(1, 3), [
      '!! db stays down: only this node can run it',
      '! Stops tasks of db on w1: it no longer meets their constraints',
    ])
    assert.equal(lines.at(-1), 'Enter: no')
  })

  test('masks the value of a secret label', () => {
    assert.equal(readQuestion(label({}, ['db-password']), { nodes })[1], 'Removes the label db-password: •••')
  })
})

describe('the docker command', () => {
  const commands: readonly (readonly [command: string, operation: LabelNode])[] = [
    ['docker node update --label-add zone=a --label-rm disk w1', label({ zone: 'a' }, ['disk'])],
    [`docker node update --label-add api-token="\${MASKED:?}" w1`, label({ 'api-token': 'x' })],
  ]
  for (const [command, operation] of commands) {
    test(command, () => assert.equal(formatDockerCommand(operation, cluster), command))
  }
})

test('the call changes only the labels in the spec', () => {
  const swarm = swarmWithApi()
  swarm.changeNode('node5', { Labels: { disk: 'ssd', old: 'x' } })
  const { outcome } = carryOut(swarm, {
    kind: 'label-node',
    ...nodeOn(swarm, 'node5'),
    set: { zone: 'a', disk: 'hdd' },
    unset: ['old'],
  })
  assert.equal(outcome.kind, 'accepted')
  const labels = { zone: 'a', disk: 'hdd' }
  assert.deepEqual(findNode(swarm, 'node5').Spec, { Labels: labels, Role: 'worker', Availability: 'active' })
})

test('the operation has converged when a reading shows the labels', () => {
  const follow = (zone: string) =>
    followAsText(label({ zone: 'a' }), { nodes: [...nodes.slice(0, 1), apiNode({ name: 'w1', labels: { zone } })] })
  assert.deepEqual(follow('a'), { kind: 'converged', text: 'labels changed' })
  assert.deepEqual(follow('b'), { kind: 'failed', text: 'the labels of w1 were changed by someone else' })
})
