import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

test('the waiting task of a timer is its next run, unless no node can take it', () => {
  const findIdleReason = (next: object) =>
    clusterOf({
      services: [apiService({ name: 'backup', labels: { 'swarmtop.keeps-running': 'false' } })],
      tasks: [
        apiTask({ service: 'backup', slot: 1, node: 'm1', state: 'complete', desired: 'shutdown' }),
        apiTask({ service: 'backup', slot: 1, desired: 'ready', createdAgoMs: SECOND_MS, ...next }),
      ],
    }).services[0].slots[0].idleReason
  assert.equal(findIdleReason({ state: 'ready', node: 'm1' })?.kind, 'next-run')
  assert.equal(findIdleReason({ state: 'pending', error: 'no suitable node (insufficient resources on 1 node)' }), null)
})
