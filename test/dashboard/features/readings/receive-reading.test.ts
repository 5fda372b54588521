import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runToEnd } from '../../../../source/basics/steps.ts'
import { diagnosisOf } from '../../../../source/dashboard/screens/doctor/diagnosis.ts'
import { problemsOf } from '../../../../source/dashboard/screens/problems/problems.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { Cluster } from '../../../../source/swarm/cluster/cluster.ts'
import { processReading } from '../../../../source/swarm/process-reading.ts'
import { apiReading, timeAgo } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

/** Delivers a reading that was already processed. `choosePrevious` gets the cluster on the screen. */
function receiveProcessed(choosePrevious: (current: Cluster | null) => Cluster | null) {
  const app = appWith(wellReading).pass(1000)
  const reading = apiReading(wellReading)
  const processed = runToEnd(
    processReading(reading, { previous: choosePrevious(app.state.swarm.reading?.cluster ?? null) }),
  )
  const requestId = app.state.swarm.polling.inFlight?.requestId ?? -1
  app.happen({ kind: 'reading-received', requestId, host: 0, reading, roundTripMs: 5, processed })
  return { shown: app.state.swarm.reading?.cluster, processed: processed.cluster }
}

test('a reading that was processed with the cluster on the screen is shown as it is', () => {
  const { shown, processed } = receiveProcessed(cluster => cluster)
  assert.equal(shown, processed)
})

test('a reading that was processed with another cluster is processed again', () => {
  const { shown, processed } = receiveProcessed(() => clusterOf(wellReading))
  assert.notEqual(shown, processed)
  assert.partialDeepStrictEqual(shown, processed)
})

/** Delivers the same objects again, `laterMs` later by the swarm's clock. */
function receiveAgain(app: App, reading: ApiReading, laterMs: number) {
  const requestId = app.pass(1000).state.swarm.polling.inFlight?.requestId ?? -1
  const later = { ...reading, info: { ...reading.info, SystemTime: timeAgo(-laterMs) } }
  const { state } = app.happen({ kind: 'reading-received', requestId, host: 0, reading: later, roundTripMs: 5 })
  const { statusTimes, taskHistory, journal } = state.swarm
  const { snapshot, ...parts } = state.swarm.reading?.cluster ?? assert.fail()
  assert.equal(snapshot.takenAt, Date.parse(later.info.SystemTime))
  return { ...parts, statusTimes, taskHistory, journal, findings: diagnosisOf(state), broken: problemsOf(state) }
}

for (const [name, fields] of Object.entries({ healthy: wellReading, troubled: troubledReading })) {
  test(`a reading that changes nothing leaves all results the same objects: a ${name} swarm`, () => {
    const [app, reading] = [appWith(fields), apiReading(fields)]
    const before = receiveAgain(app, reading, 100)
    const after = receiveAgain(app, reading, 200)
    const changed = Object.entries(after).filter(([key, part]) => part !== before[key as keyof typeof before])
    assert.deepEqual(changed, [])
  })
}

test('findings that depend on time change although the objects of the swarm stay the same', () => {
  const [app, reading] = [appWith(troubledReading), apiReading(troubledReading)]
  const before = receiveAgain(app, reading, 0)
  const after = receiveAgain(app, reading, 24 * 3_600_000)
  assert.equal(after.services, before.services)
  assert.notDeepEqual(after.findings, before.findings)
})
