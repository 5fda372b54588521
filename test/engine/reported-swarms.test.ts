import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { problemsIn } from '../helpers/builders/cluster.ts'
import { type ReportedSwarm, reportedCluster, serveReportedSwarm } from '../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../helpers/builders/reported-swarms.ts'
import { openForTest } from '../helpers/servers/fake-engine.ts'

const CASES: readonly (readonly [name: string, mock: ReportedSwarm])[] = Object.entries(REPORTED_SWARMS)

/** A call without an answer or with a refusal leaves no reading to compare. */
const READABLE = CASES.filter(([, { replies = {} }]) => !('/tasks' in replies))

for (const [name, mock] of READABLE) {
  test(`${name}: its engine gives the same cluster as its reading`, async context => {
    const { endpoint } = await serveReportedSwarm(context, mock)
    const answer = await openForTest(context, endpoint).readSwarm(new AbortController().signal, () => {})
    assert.ok(answer.ok)
    assert.deepEqual(problemsIn(buildCluster(readSnapshot(answer.value))), problemsIn(reportedCluster(mock)))
  })
}
