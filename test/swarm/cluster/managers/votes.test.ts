import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS } from '../../../../source/basics/time-units.ts'
import { judgeVotes } from '../../../../source/swarm/cluster/managers/votes.ts'
import { readNode } from '../../../../source/swarm/snapshot/node.ts'
import { apiManager } from '../../../helpers/builders/api.ts'

const DOWN = { state: 'down' }
const OFF = { state: 'down', reachability: 'unreachable' }

const table = [
  ['the old entry is Down', DOWN, {}, ['replaced by new', 'votes']],
  ['the old entry is not Down yet', {}, {}, ['replaced by new', 'votes']],
  ['the agent of the new node is Down too', DOWN, DOWN, ['replaced by new', 'votes']],
  ['the machine is off', OFF, OFF, ['replaced by new', 'missing']],
  ['the machine was restored as the old node', {}, DOWN, ['votes', 'replaced by old']],
  ['the old node leads', { isLeader: true }, {}, ['votes', 'replaced by old']],
  ['the new node has another address', DOWN, { address: '10.0.0.9' }, ['votes', 'votes']],
  ['the new node has not joined the raft', DOWN, { reachability: null }, ['votes', undefined]],
  ['neither address is specified', { ...DOWN, address: '0.0.0.0' }, { address: '0.0.0.0' }, ['votes', 'votes']],
] as const

for (const [name, older, newer, expected] of table) {
  test(`two managers with one hostname: ${name}`, () => {
    const nodes = [
      apiManager('m3', { id: 'old', ...older }),
      apiManager('m3', { id: 'new', createdAgoMs: HOUR_MS, ...newer }),
    ].map(readNode)
    for (const votes of [judgeVotes(nodes), judgeVotes(nodes.toReversed())]) {
      const format = vote =>
        vote && (vote.canVote ? 'votes' : vote.successorId ? `replaced by ${vote.successorId}` : 'missing')
      assert.deepEqual([format(votes.get('old')), format(votes.get('new'))], expected)
    }
  })
}
