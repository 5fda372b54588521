import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../../source/basics/time-units.ts'
import { observeStep } from '../../../../../source/dashboard/features/history/recorder/observe-step.ts'
import { OPERATIONS, withoutSecrets } from '../../../../../source/operations/operation.ts'
import type { ConnectionStatus } from '../../../../../source/recording/entry.ts'
import { parseLine } from '../../../../../source/recording/parse-line.ts'
import { createRecordingScrubber } from '../../../../../source/recording/scrub/scrub-recording.ts'
import type { ApiSimulation } from '../../../../../source/swarm/api/simulation.ts'
import { apiReading, NOW } from '../../../../helpers/builders/api.ts'
import { wellReading } from '../../../../helpers/builders/cluster.ts'
import { apiSimulation, simulatedReading } from '../../../../helpers/builders/simulation.ts'
import { stateOf } from '../../../../helpers/builders/state.ts'
import { App } from '../../../../helpers/dashboard/app.ts'

/** The pace that is recorded with a reading. `seen`: what the simulation reports about its clock. */
function recordedPace(seen: Partial<ApiSimulation> | null, reading = simulatedReading): number | undefined {
  const app = new App({ hosts: ['unix:///sim/m1.sock'], controlSockets: ['/sim/control.sock'] })
    .pass(0)
    .answer(reading)
    .pass(1000)
  const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
  if (seen !== null) app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation(seen) })
  const before = app.state
  const { requestId: readingId = -1 } = before.swarm.polling.inFlight ?? {}
  const event = {
    kind: 'reading-received',
    requestId: readingId,
    host: 0,
    reading: apiReading(reading),
    roundTripMs: 1,
  } as const
  return observeStep({ ...event, now: app.now }, before, app.happen(event).state)?.reading?.facts.pace
}

describe('the recorded pace of the clock', () => {
  test('is 1 for a real swarm', () => assert.equal(recordedPace(null, wellReading), 1))
  test('is the speed of the simulation', () => assert.equal(recordedPace({ speed: 20 }), 20))
  test('is 0 while the simulation is paused', () => assert.equal(recordedPace({ speed: 20, isPaused: true }), 0))
})

test('the host of a reading is recorded', () => {
  const app = new App({ hosts: ['tcp://m1', 'tcp://m2'] }).pass(0).fail({ kind: 'refused', address: 'm1' })
  const names: (string | undefined)[] = []
  app.observe = (...step) => names.push(observeStep(...step)?.reading?.run.source.name)
  app.answer(wellReading)
  assert.deepEqual(names, ['tcp://m2'])
})

test('the label changes of a drain are recorded as data, without secret values', () => {
  const labels = { set: { 'swarmtop.maintenance': 'ops@bastion', password: 'hunter2' }, unset: ['zone'] }
  const operation = { kind: 'drain', nodeId: 'w1', name: 'w1', labels }
  const before = stateOf({})
  const after = { ...before, newJournalEntries: [{ at: NOW, kind: 'operation', operation }] }
  const [entry] = observeStep({ kind: 'ticked', now: NOW }, before, after).entries
  assert.deepEqual(entry.operation.labels, { ...labels, set: { ...labels.set, password: '•••' } })
})

const LABEL_CHANGE = { set: { 'acme.owner': 'acme-ops', password: 'hunter2' }, unset: ['acme.rack'] }

/** A value for each type of field that is not a text. All names contain `acme`, and all secrets are `hunter2`. */
const SAMPLES = {
  count: 2,
  flag: true,
  'flag?': true,
  services: ['acme_api'],
  arguments: ['--hostname', 'acme'],
  labels: LABEL_CHANGE.set,
  'label-names': LABEL_CHANGE.unset,
  'label-change': LABEL_CHANGE,
  'scaled-services': [{ serviceId: 'acme1', name: 'acme_api', replicas: 0, labels: LABEL_CHANGE }],
  'version-changes': [{ kind: 'secret', from: 'acme-v1', to: 'acme-v2' }],
  'image-resolution': { image: 'acme/api:2', platforms: [{ OS: 'linux' }], isPrivate: true, sendsLogin: true },
  images: [{ id: 'acme2', tags: ['acme/api:1'], digests: [], bytes: 5e7, isUpperBound: false }],
  unrecorded: { text: 'hunter2' },
}

for (const [kind, { fields }] of Object.entries(OPERATIONS)) {
  test(`the operation ${kind} is recorded as data without secrets, and scrubbing replaces its names`, () => {
    const values = Object.entries(fields).map(([name, type]) => [name, SAMPLES[type] ?? 'acme'])
    const operation = withoutSecrets({ kind, ...Object.fromEntries(values) })
    const entry = { at: NOW, kind: 'operation', operation, result: { kind: 'asked' }, command: 'docker' }
    const before = stateOf({})
    const { entries } = observeStep({ kind: 'ticked', now: NOW }, before, { ...before, newJournalEntries: [entry] })
    const text = JSON.stringify({ kind: 'told', at: NOW, entries })
    assert.doesNotMatch(text, /\[object Object\]|hunter2/)
    const { line } = parseLine(text)
    assert.deepEqual(line?.entries, [JSON.parse(JSON.stringify(entry).replaceAll('hunter2', '•••'))])
    assert.doesNotMatch(JSON.stringify(createRecordingScrubber(() => '')(line)), /\[object Object\]|acme/)
  })
}

/** The seconds in which the connection is recorded while nothing but the clock changes. */
function secondsWithLink(link: ConnectionStatus, seconds: number): readonly number[] {
  const state = stateOf({ link })
  return Array.from({ length: seconds }, (_, index) => index + 1).filter(second => {
    const at = (passed: number) => ({ ...state, now: NOW + passed * SECOND_MS })
    const now = NOW + second * SECOND_MS
    const seen = observeStep({ kind: 'ticked', now }, at(second - 1), at(second))
    assert.deepEqual(seen?.link?.link ?? link, link)
    return seen !== null
  })
}

describe('while no reading arrives', () => {
  test('a missing leader is recorded every ten seconds', () => {
    const link = { kind: 'no-leader', phase: 'election', since: NOW } as const
    assert.deepEqual(secondsWithLink(link, 35), [10, 20, 30])
  })

  test('a failed connection is recorded every ten seconds', () => {
    const problem = { kind: 'refused', address: 'm1' } as const
    assert.deepEqual(secondsWithLink({ kind: 'failed', problem, since: NOW, retryAt: NOW }, 25), [10, 20])
  })

  test('a working connection is not recorded again', () => {
    assert.deepEqual(secondsWithLink({ kind: 'live' }, 35), [])
  })
})
