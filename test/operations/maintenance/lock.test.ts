import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatLockLabel, LOCK_LABEL, readLock } from '../../../source/operations/maintenance/lock.ts'
import { apiNode, NOW } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed } from '../../helpers/builders/cluster.ts'

const BY = { clusterId: 'cluster', by: 'ops@bastion', startedAt: NOW, manner: 'graceful' } as const

describe('the lock', () => {
  const lockedBy = (text: string) => {
    const { by = '', since = 0 } =
      readLock(nodeNamed(clusterOf({ nodes: [apiNode({ name: 'w1', labels: { [LOCK_LABEL]: text } })] }), 'w1').node) ??
      {}
    return [by, since]
  }

  test('contains the operator and the time', () => {
    assert.equal(formatLockLabel(BY), 'ops@bastion 2026-11-21T12:00:00Z')
    assert.deepEqual(lockedBy(formatLockLabel(BY)), ['ops@bastion', NOW])
  })

  test('may have been written by another program', () => {
    assert.deepEqual(lockedBy('me, until tonight'), ['me, until tonight', 0])
    assert.deepEqual(lockedBy(''), ['someone', 0])
    assert.deepEqual(lockedBy(' 2026-11-21T12:00:00Z'), ['someone', NOW])
    assert.deepEqual(lockedBy('two words 2026-11-21T12:00:00Z'), ['two words', NOW])
  })
})
