import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import type { ApiNode } from '../../source/swarm/api/node.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { onNode } from '../helpers/builders/operation.ts'
import { changeSpec } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const leader = apiManager('m1', { isLeader: true })
const managers = (...names: readonly string[]) => names.map(name => apiManager(name))
const dead = (...names: readonly string[]) =>
  names.map(name => apiManager(name, { reachability: 'unreachable', state: 'down' }))

describe('a manager can be demoted if the others keep the quorum', () => {
  const cases: readonly (readonly [name: string, target: string, nodes: readonly ApiNode[], reason: string | null])[] =
    [
      ['the leader of three', 'm1', [leader, ...managers('m2', 'm3')], null],
      ['another manager of three', 'm3', [leader, ...managers('m2', 'm3')], null],
      ['the only manager', 'm1', [leader], 'm1 is the only node: add another node and promote it first'],
      ['one of two', 'm2', [leader, ...managers('m2')], null],
      [
        'a reachable one of three, with one dead',
        'm2',
        [leader, ...managers('m2'), ...dead('m3')],
        'The quorum needs m2: first bring back or demote m3 (1 of the other 2 managers can be reached, 2 needed)',
      ],
      ['the dead one of three', 'm3', [leader, ...managers('m2'), ...dead('m3')], null],
      ['a reachable one of four, with one dead', 'm2', [leader, ...managers('m2', 'm3'), ...dead('m4')], null],
      [
        'a reachable one of five, with two dead',
        'm2',
        [leader, ...managers('m2', 'm3'), ...dead('m4', 'm5')],
        'The quorum needs m2: first bring back or demote one of m4, m5 (2 of the other 4 managers can be reached, 3 needed)',
      ],
      ['a dead one of five, with two dead', 'm5', [leader, ...managers('m2', 'm3'), ...dead('m4', 'm5')], null],
      [
        'a node that has not joined the raft',
        'm2',
        [leader, apiManager('m2', { reachability: null })],
        "m2 can't be demoted yet: it has not joined the managers yet",
      ],
      ['a worker', 'w1', [leader, apiNode({ name: 'w1' })], 'w1 is already a worker'],
    ]
  for (const [name, target, nodes, reason] of cases) {
    test(name, () =>
      assert.equal(guardOperation(onNode('demote', target), clusterOf({ nodes }), { isReadOnly: false }), reason),
    )
  }

  test('a sequence skips workers', () => {
    assert.equal(isAlreadyDone(onNode('demote', 'w1'), clusterOf(wellReading)), true)
    assert.equal(isAlreadyDone(onNode('demote', 'm2'), clusterOf(wellReading)), false)
  })
})

describe('the question', () => {
  const four = [leader, ...managers('m2', 'm3', 'm4')]

  test('warns that two managers can lose none', () => {
    assert.deepEqual(readQuestion(onNode('demote', 'm2')), [
      'Demote m2 to worker?',
      "!! Managers 3 → 2, majority 2 → 2, can lose 1 → 0: if one fails, you can't change the swarm",
      '2 managers are no safer than 1. Use an odd number.',
      'Enter: no',
    ])
  })

  test('has no warning for one of four managers', () => {
    assert.deepEqual(readQuestion(onNode('demote', 'm4'), { nodes: four }), [
      'Demote m4 to worker?',
      'Managers 4 → 3, majority 3 → 2, can lose 1 → 1',
      'Enter: yes',
    ])
  })

  test('warns about the leader and the connected node', () => {
    assert.deepEqual(readQuestion(onNode('demote', 'm1'), { nodes: four }), [
      'Demote m1 to worker?',
      '! m1 is the leader: another manager takes over. The swarm may not answer for a few seconds.',
      "! You are connected to m1. Workers can't show the swarm: you need another manager.",
      'Managers 4 → 3, majority 3 → 2, can lose 1 → 1',
      'Enter: yes',
    ])
  })

  test('says that an unreachable manager no longer counts', () => {
    assert.deepEqual(readQuestion(onNode('demote', 'm3'), { nodes: [leader, ...managers('m2'), ...dead('m3')] }), [
      'Demote m3 to worker?',
      "! Managers 3 → 2, majority 2 → 2, can lose 0 → 0: if one fails, you can't change the swarm",
      'm3 is unreachable. Once demoted, it no longer counts.',
      'Next, add a machine as a manager',
      'Enter: no',
    ])
  })

  test('warns of tasks with constraints that only a manager meets', () => {
    const services = [apiService({ name: 'api', constraints: ['node.role==manager'] })]
    const lines = readQuestion(onNode('demote', 'm4'), { nodes: four, services, tasks: apiTasks('api', ['m4']) })
    assert.equal(lines[1], '! Stops tasks of api on m4: it no longer meets their constraints')
    assert.equal(lines.at(-1), 'Enter: no')
  })
})

test('the docker command and the call set the role', () => {
  assert.equal(formatDockerCommand(onNode('demote', 'w1'), clusterOf(wellReading)), 'docker node demote w1')
  const spec = { Name: '', Labels: { zone: 'a' }, Role: 'manager', Availability: 'active' }
  assert.deepEqual(changeSpec(onNode('demote', 'w1'), spec), { ...spec, Role: 'worker' })
})

describe('the operation has converged when the raft has removed the member', () => {
  const follow = (node: ApiNode) => followAsText(onNode('demote', 'n3'), { nodes: [leader, ...managers('m2'), node] })

  test('the node still counts', () => {
    const leaving: ApiNode = { ...apiManager('n3'), Spec: { Role: 'worker', Availability: 'active' } }
    assert.equal(follow(leaving).text, 'n3 still counts as a manager')
  })

  test('the node is a worker', () => {
    const text = '2 of 2 managers reachable, majority 2, can lose 0'
    assert.deepEqual(follow(apiNode({ name: 'n3' })), { kind: 'converged', text })
  })

  test('another user has promoted the node again', () => {
    const text = 'n3 was made a manager by someone else'
    assert.deepEqual(follow(apiManager('n3')), { kind: 'failed', text })
  })
})
