import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode } from '../../helpers/builders/api.ts'
import { onNode } from '../../helpers/builders/operation.ts'
import { changeSpec } from '../../helpers/operations/carry-out.ts'
import { followAsText } from '../../helpers/operations/follow-as-text.ts'

const leader = apiManager('m1', { isLeader: true })

test('an update keeps unknown fields of the spec', () => {
  const spec = { Role: 'worker', Availability: 'active', FromALaterEngine: { kept: true } }
  assert.deepEqual(changeSpec(onNode('drain', 'w1'), spec), { ...spec, Availability: 'drain' })
})

test('a repeated update changes nothing more', () => {
  const spec = { Name: '', Labels: { zone: 'a' }, Role: 'worker', Availability: 'active' }
  for (const kind of ['drain', 'activate', 'pause', 'promote', 'demote'] as const) {
    const changed = changeSpec(onNode(kind, 'w1'), spec)
    assert.deepEqual(changeSpec(onNode(kind, 'w1'), changed as object), changed, kind)
  }
})

test('a reading with the old version of the node does not show the change yet', () => {
  const nodes = [leader, apiNode({ name: 'w1', version: 10 })]
  assert.deepEqual(followAsText(onNode('drain', 'w1'), { nodes }, { version: 10 }), {
    kind: 'running',
    text: 'accepted, waiting for new data',
    done: 0,
    total: 1,
  })
  assert.equal(followAsText(onNode('activate', 'w1'), { nodes }, { version: 9 }).kind, 'converged')
})

test('the operation has failed if the node is removed', () => {
  assert.deepEqual(followAsText(onNode('drain', 'w1'), { nodes: [leader] }), {
    kind: 'failed',
    text: 'w1 was removed from the swarm',
  })
})
