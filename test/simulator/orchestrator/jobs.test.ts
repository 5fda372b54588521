import assert from 'node:assert/strict'
import { test } from 'node:test'
import { stage } from '../conformance/harness.ts'

/*
 * Cases that Swarm's own tests do not cover.
 */

test('a job whose tasks all fail at once gets new tasks, even if none may be restarted', () => {
  const swarm = stage({ nodes: { n1: {}, n2: {} } })
  swarm.setOutcomes('v:1', Array(1_000).fill('fails'))
  swarm.create('several', { job: { concurrent: 2, total: 2 }, restart: { condition: 'none' } })
  swarm.create('everywhere', { mode: 'global-job', restart: { condition: 'none' } })
  swarm.pass(10)
  for (const job of ['several', 'everywhere']) assert.ok(swarm.tasks(job).length > 10, job)
})
