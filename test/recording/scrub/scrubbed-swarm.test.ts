import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runToEnd } from '../../../source/basics/steps.ts'
import type { RecordedEntry, RecordedLine, RecordedState } from '../../../source/recording/line.ts'
import { applyPatch } from '../../../source/recording/patch.ts'
import {
  EMPTY_RECORDER_STATE,
  recordReading,
  recordState,
  toRecordedState,
} from '../../../source/recording/record-state.ts'
import { createRecordingScrubber } from '../../../source/recording/scrub/scrub-recording.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { findSwarmEvents } from '../../../source/swarm/cluster/events.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { facts, full, header } from '../../helpers/builders/recorded.ts'
import { restoreReading } from '../../helpers/builders/recording.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import {
  driveSwarm,
  EPOCH_MS,
  type SimulatedSwarm,
  serviceSpec,
  simulatedSwarm,
} from '../../helpers/simulated-swarm.ts'

const STEP_MS = 2_000

/** The changes of the swarm before each reading. */
const CHANGES: readonly ((swarm: SimulatedSwarm) => void)[] = [
  swarm =>
    swarm.create({ ...serviceSpec('shop_api', { replicas: 4 }), Labels: { 'com.docker.stack.namespace': 'shop' } }),
  swarm => swarm.create(serviceSpec('agent', { replicas: 'global' })),
  swarm => swarm.create(serviceSpec('broken', { image: 'missing:1' })),
  swarm => swarm.pass(10_000),
  swarm => swarm.changeNode('node4', { Availability: 'drain' }),
  swarm => swarm.pass(20_000),
  swarm => swarm.strike('node5', 'kill'),
  swarm => swarm.pass(60_000),
  swarm => swarm.changeService('shop_api', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } })),
  swarm =>
    swarm.changeService('broken', spec => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image: 'redis:8' } },
    })),
  swarm => swarm.pass(20_000),
  swarm => {
    swarm.strike('node1', 'kill')
    swarm.pass(60_000)
  },
  swarm => swarm.strike('node1', 'start'),
  swarm => swarm.pass(60_000),
]

const clusterOf = (state: RecordedState): Cluster => buildCluster(readSnapshot(restoreReading(state)))

function findEvents(before: RecordedState, after: RecordedState): readonly RecordedEntry[] {
  return findSwarmEvents(clusterOf(before), clusterOf(after)).map(happening => ({
    kind: 'happening',
    at: happening.at,
    happening,
  }))
}

type RecordedChanges = { readonly lines: readonly RecordedLine[]; readonly last: RecordedState }

function recordChanges(): RecordedChanges {
  let swarm = simulatedSwarm({ images: { redis: {}, missing: { isMissing: true } } })
  let recorder = runToEnd(recordReading(EMPTY_RECORDER_STATE, readingOf(swarm))).state
  let state = runToEnd(toRecordedState(recorder))
  const lines: RecordedLine[] = [header(EPOCH_MS), full(EPOCH_MS, state)]
  for (const [index, changeSwarm] of CHANGES.entries()) {
    changeSwarm(swarm)
    swarm.pass(STEP_MS)
    const { machines } = swarm.simulator.world
    const asked = ['node2', 'node3', 'node1'].find(name => machines[name]?.power === 'on')
    swarm = driveSwarm(swarm.simulator, asked)
    const change = runToEnd(recordReading(recorder, readingOf(swarm)))
    const before = state
    recorder = change.state
    state = runToEnd(toRecordedState(recorder))
    const at = EPOCH_MS + index * STEP_MS
    lines.push({ kind: 'difference', at, patch: change.patch, reading: facts })
    lines.push({ kind: 'told', at, entries: findEvents(before, state) })
  }
  return { lines, last: state }
}

test('patches of the copy reproduce its states, and its events are those of the scrubbed swarm', () => {
  const { lines, last } = recordChanges()
  const scrub = createRecordingScrubber(at => `root until ${at}\n`)
  let state: RecordedState | null = null
  let before: RecordedState | null = null
  let eventCount = 0
  for (const line of lines.map(scrub)) {
    if (line.kind === 'full') state = line.state
    if (line.kind === 'difference' && state !== null) {
      before = state
      state = applyPatch(state, line.patch)
    }
    if (line.kind === 'told' && state !== null && before !== null) {
      assert.deepEqual(sorted(line.entries), sorted(findEvents(before, state)))
      eventCount += line.entries.length
    }
  }
  assert.ok(eventCount > 20, `only ${eventCount} events`)
  const whole = scrub(full(EPOCH_MS, structuredClone(last)))
  assert.ok(whole.kind === 'full')
  assert.deepEqual(state, whole.state)
})

/** Events at the same time are in order of IDs, which is different in the copy. */
const sorted = (entries: readonly RecordedEntry[]): readonly string[] =>
  entries.map(entry => JSON.stringify(entry)).toSorted()

test('a patch that names an unchanged list does so in the copy, too', () => {
  const scrub = createRecordingScrubber(() => '')
  const state = recordState(readingOf(simulatedSwarm()), { networks: [] })
  scrub(full(EPOCH_MS, state))
  const again: RecordedLine = { kind: 'difference', at: EPOCH_MS, reading: null, patch: { set: { networks: {} } } }
  assert.deepEqual(scrub(again), again)
})
