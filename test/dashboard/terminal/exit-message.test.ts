import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import type { RecordingStatus } from '../../../source/dashboard/state/state.ts'
import { explainDeletedParts, explainRecordings } from '../../../source/dashboard/terminal/exit-message.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { stateOf } from '../../helpers/builders/state.ts'

const FULL = 'Stopped recording to night.jsonl: the disk is full'
const CAST = 'The cast has stopped: the disk is full. a.cast has everything up to now'
const RUNNING: RecordingStatus = { file: 'night.jsonl', startedAt: NOW, stopReason: null, stoppedAt: null }

const explain = (recording: RecordingStatus | null, castTrouble: string | null = null) =>
  explainRecordings(stateWith(recording), castTrouble, () => true)

const stateWith = (recording: RecordingStatus | null) => ({
  ...stateOf({ settings: recording === null ? {} : { recording } }),
  now: NOW + 85_300,
})

const REPLAY = 'recorded 1 min 25 s to night.jsonl. To replay it: swarmtop replay night.jsonl'
const REPLAY_UNTIL_STOP = 'recorded 20 s to night.jsonl. To replay it: swarmtop replay night.jsonl'

const CASES: readonly (readonly [what: string, actual: readonly string[], expected: readonly string[]])[] = [
  ['is empty without a recording', explain(null), []],
  [
    'explains that no swarm answered',
    explainRecordings(withSwarm(stateWith({ ...RUNNING, startedAt: null }), { reading: null }), null, () => false),
    ['nothing was recorded to night.jsonl: no swarm answered'],
  ],
  ['shows how to replay the recording', explain(RUNNING), [REPLAY]],
  [
    'shows how to replay the recording while a new swarm has not answered yet',
    explainRecordings(withSwarm(stateWith(RUNNING), { reading: null }), null, () => true),
    [REPLAY],
  ],
  [
    'quotes the file name for the shell',
    explain({ ...RUNNING, file: 'my night.jsonl' }),
    [`recorded 1 min 25 s to my night.jsonl. To replay it: swarmtop replay 'my night.jsonl'`],
  ],
  [
    'explains why the recording stopped, and how to replay it',
    explain({ ...RUNNING, stopReason: FULL, stoppedAt: NOW + 20_000 }),
    [FULL, REPLAY_UNTIL_STOP],
  ],
  [
    'explains why the recording did not start',
    explain({ ...RUNNING, startedAt: null, stopReason: FULL, stoppedAt: NOW }),
    [FULL],
  ],
  [
    'reports a recording that was deleted',
    explainRecordings(stateWith({ ...RUNNING, stopReason: FULL, stoppedAt: NOW + 20_000 }), null, () => false),
    [FULL, 'the recording is lost: night.jsonl no longer exists'],
  ],
  [
    'reports that nothing was recorded',
    explainRecordings(stateWith({ ...RUNNING, startedAt: null }), null, () => false),
    ['nothing was recorded to night.jsonl'],
  ],
  ['explains why the cast stopped', explain(RUNNING, CAST), [CAST, REPLAY]],
]

for (const [what, actual, expected] of CASES) test(`the exit message ${what}`, () => assert.deepEqual(actual, expected))

test('says how much of a recording was deleted, if anything was', () => {
  assert.equal(explainDeletedParts(stateWith(RUNNING), 0), null)
  assert.equal(
    explainDeletedParts(stateWith(RUNNING), 133 * 2 ** 20),
    'deleted the oldest 133 MiB of night.jsonl at its size limit. To keep more, raise --record-size',
  )
})
