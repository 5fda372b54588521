import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation, guardOperations } from '../../source/operations/guard-operation.ts'
import type { Operation } from '../../source/operations/operation.ts'
import { apiManager, apiNode } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { forceUpdate, onNode, serviceRef } from '../helpers/builders/operation.ts'

const healthy = clusterOf(wellReading)
const guard = (operation: Operation, cluster = healthy) => guardOperation(operation, cluster, { isReadOnly: false })

test('nothing can be changed with --read-only', () => {
  assert.equal(
    guardOperation(onNode('drain', 'w1'), healthy, { isReadOnly: true }),
    'Nothing can be changed: swarmtop was started with --read-only',
  )
})

test('nothing can be changed without a quorum', () => {
  const dead = ['m2', 'm3'].map(name => apiManager(name, { reachability: 'unreachable', state: 'down' }))
  const nodes = [apiManager('m1', { isLeader: true }), ...dead, apiNode({ name: 'w1' })]
  assert.equal(
    guard(onNode('drain', 'w1'), clusterOf({ nodes })),
    'Nothing can be changed without a quorum: bring back one of m2, m3 (1 of 3 managers can be reached)',
  )
})

test('a lost quorum needs a recovery if the missing manager has joined again under another ID', () => {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiManager('m2', { id: 'old', reachability: 'unreachable', state: 'down', address: '10.0.0.2' }),
    apiNode({ name: 'm2', address: '10.0.0.2', createdAgoMs: 1000 }),
  ]
  assert.match(guard(onNode('drain', 'm1'), clusterOf({ nodes })), /without a quorum: see :recovery/)
})

describe('a removed object cannot be changed', () => {
  test('a node', () => assert.equal(guard(onNode('drain', 'w9')), 'Node w9 is no longer in the swarm'))
  test('a service', () => {
    assert.equal(guard(forceUpdate('web')), 'Service web no longer exists')
    assert.equal(guard({ kind: 'remove-service', ...serviceRef('gone') }), 'Service gone no longer exists')
  })
})

test('each demotion of a sequence is checked with the managers that are left', () => {
  const demoteAll = (...names: readonly string[]) =>
    guardOperations(
      names.map(name => onNode('demote', name)),
      healthy,
      { isReadOnly: false },
    )
  assert.equal(demoteAll('m2', 'm3'), null)
  assert.equal(demoteAll('m2', 'm3', 'm1'), 'm1 is the last manager: promote another node first')
})
