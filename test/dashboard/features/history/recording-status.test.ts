import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'

const RECORDING_STOPPED = 'Stopped recording to night.jsonl: the disk is full'
const CAST_STOPPED = 'The cast has stopped: the disk is full. a.cast has everything up to now'
const NOT_STARTED = { file: 'night.jsonl', startedAt: null, stopReason: null, stoppedAt: null }

const appWithRecording = () => appWith(wellReading, { recording: NOT_STARTED })

describe('a recording', () => {
  test('gets its start time when the recorder has started', () => {
    const app = appWithRecording().pass(2000)
    assert.equal(app.state.settings.recording?.startedAt, null)
    app.happen({ kind: 'recording-started' })
    assert.equal(app.state.settings.recording?.startedAt, NOW + 2000)
  })

  test('reports its end in a notice and in the journal', () => {
    const app = appWithRecording().happen({ kind: 'recording-started' }).pass(5000)
    app.happen({ kind: 'recording-stopped', recorder: 'record', text: RECORDING_STOPPED })
    assert.equal(app.notice, RECORDING_STOPPED)
    assert.deepEqual(app.state.settings.recording, {
      ...NOT_STARTED,
      startedAt: NOW,
      stopReason: RECORDING_STOPPED,
      stoppedAt: NOW + 5000,
    })
    app.pass(20_000)
    assert.equal(app.notice, '')
    assert.deepEqual(app.journal(), [RECORDING_STOPPED])
    assert.equal(app.state.swarm.journal[0]?.at, NOW + 5000)
  })

  test('continues when the cast stops', () => {
    const app = appWithRecording().happen({ kind: 'recording-started' })
    app.happen({ kind: 'recording-stopped', recorder: 'cast', text: CAST_STOPPED })
    assert.deepEqual([app.notice, app.journal()], [CAST_STOPPED, [CAST_STOPPED]])
    assert.equal(app.state.settings.recording?.stopReason, null)
  })

  test('is not needed to report the end of a cast', () => {
    const app = appWith(wellReading).happen({ kind: 'recording-stopped', recorder: 'cast', text: CAST_STOPPED })
    assert.deepEqual([app.notice, app.journal()], [CAST_STOPPED, [CAST_STOPPED]])
  })
})
