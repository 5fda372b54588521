import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../../source/operations/guard-operation.ts'
import { formatDockerCommand } from '../../../source/operations/operation.ts'
import { apiManager, apiNode } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { nodeRef } from '../../helpers/builders/operation.ts'
import { changeSpec } from '../../helpers/operations/carry-out.ts'

const LOCK = { 'swarmtop.maintenance': 'ops@b since' }
const drainAndLock = { kind: 'drain', ...nodeRef('w1'), labels: { set: LOCK, unset: ['old'] } } as const

test('a drained node without the labels can still be changed', () => {
  const guard = (labels: Readonly<Record<string, string>>) => {
    const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability: 'drain', labels })]
    return guardOperation(drainAndLock, clusterOf({ nodes }), { isReadOnly: false })
  }
  assert.equal(guard({}), null)
  assert.equal(guard(LOCK), 'w1 is already drained')
})

test('one update changes the availability and the labels, and keeps other labels', () => {
  const spec = { Role: 'worker', Availability: 'active', Labels: { zone: 'a', old: '' } }
  assert.deepEqual(changeSpec(drainAndLock, spec), {
    Role: 'worker',
    Availability: 'drain',
    Labels: { zone: 'a', ...LOCK },
  })
})

test('one docker command changes both', () => {
  assert.equal(
    formatDockerCommand(drainAndLock, clusterOf({ nodes: [apiNode({ name: 'w1' })] })),
    "docker node update --availability drain --label-add 'swarmtop.maintenance=ops@b since' --label-rm old w1",
  )
})
