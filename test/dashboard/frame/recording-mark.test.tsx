import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { RecordingStatus } from '../../../source/dashboard/state/state.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const NOT_STARTED: RecordingStatus = { file: 'night.jsonl', startedAt: null, stopReason: null, stoppedAt: null }
const RUNNING: RecordingStatus = { ...NOT_STARTED, startedAt: NOW }
const STOPPED: RecordingStatus = {
  ...RUNNING,
  stopReason: 'Stopped recording to night.jsonl: the disk is full',
  stoppedAt: NOW,
}

const drawHeader = (recording: RecordingStatus, columns: number, isAscii = false): string =>
  frameOf(stateOf({ columns, rows: 24, settings: { recording } }), { isAscii }).split('\n')[0] ?? ''

test('the header shows no recording before it has started', () => {
  assert.doesNotMatch(drawHeader(NOT_STARTED, 120), /rec/)
})

test('the header shows whether a recording runs or has stopped', () => {
  assert.match(drawHeader(RUNNING, 120), / ● rec /)
  assert.match(drawHeader(RUNNING, 60, true), / \* rec /)
  assert.match(drawHeader(STOPPED, 60), / ▲ rec stopped /)
  assert.doesNotMatch(drawHeader(STOPPED, 60), / ● rec /)
  assert.match(drawHeader({ ...STOPPED, startedAt: null }, 60), / ▲ rec stopped /)
})
