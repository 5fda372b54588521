import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import { formatOperation, isAlreadyDone, type Operation, targetKeyOf } from '../../source/operations/operation.ts'
import { apiNode } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { forceUpdate, nodeRef, onNode, serviceRef } from '../helpers/builders/operation.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'

describe('the name and the target of an operation', () => {
  const cases: readonly (readonly [operation: Operation, name: string, target: string])[] = [
    [onNode('drain', 'w1'), 'drain w1', 'node-w1'],
    [{ kind: 'remove-node', ...nodeRef('w1'), isForced: true }, 'remove node w1', 'node-w1'],
    [forceUpdate('api'), 'force update api', 'service-api'],
    [{ kind: 'scale', ...serviceRef('api'), replicas: 5 }, 'scale api to 5', 'service-api'],
    [{ kind: 'remove-stack', stack: 'shop', name: 'shop' }, 'remove stack shop', 'stack shop'],
    [{ kind: 'set-history-limit', limit: 3, name: 'the swarm' }, 'set the history limit to 3', 'swarm'],
  ]
  for (const [operation, name, target] of cases) {
    test(name, () => {
      assert.equal(formatOperation(operation), name)
      assert.equal(targetKeyOf(operation), target)
    })
  }
})

test('a sequence does not skip a removal, or an operation on a removed node', () => {
  const cluster = clusterOf(wellReading)
  assert.equal(isAlreadyDone({ kind: 'remove-service', ...serviceRef('api') }, cluster), false)
  assert.equal(isAlreadyDone(onNode('drain', 'gone'), cluster), false)
})

test('an operation has failed if no reading shows the change within two minutes', () => {
  const follow = (elapsedMs: number) =>
    followAsText(onNode('pause', 'w1'), { nodes: [apiNode({ name: 'w1', version: 10 })] }, { version: 10, elapsedMs })
  assert.equal(follow(119 * SECOND_MS).kind, 'running')
  assert.deepEqual(follow(121 * SECOND_MS), {
    kind: 'failed',
    text: 'accepted, but the swarm does not show it: was the swarm restored from a backup?',
  })
})
