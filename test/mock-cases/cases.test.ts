import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { problemsIn } from '../helpers/cluster-builders.ts'
import { openForTest } from '../helpers/fake-engine.ts'
import { MOCK_CASES } from './cases.ts'
import { clusterOfCase, type MockCase, startMockCase } from './mock-case.ts'

const CASES: readonly (readonly [name: string, mock: MockCase])[] = Object.entries(MOCK_CASES)

/** A call without an answer or with a refusal leaves no reading to compare. */
const READABLE = CASES.filter(([, { replies = {} }]) => !('/tasks' in replies))

for (const [name, mock] of READABLE) {
  test(`${name}: its engine gives the same cluster as its reading`, async context => {
    const { endpoint } = await startMockCase(context, mock)
    const answer = await openForTest(context, endpoint).readSwarm(new AbortController().signal, () => {})
    assert.ok(answer.ok)
    assert.deepEqual(problemsIn(buildCluster(readSnapshot(answer.value))), problemsIn(clusterOfCase(mock)))
  })
}
