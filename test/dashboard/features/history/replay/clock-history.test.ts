import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../../source/basics/time-units.ts'
import { createTimeline } from '../../../../../source/dashboard/features/history/replay/timeline.ts'
import { toDisplayTime } from '../../../../../source/dashboard/state/display-clock.ts'
import type { RecordedLine } from '../../../../../source/recording/line.ts'
import { NOW } from '../../../../helpers/builders/api.ts'
import { headerLine } from '../../../../helpers/builders/recording.ts'
import { simulatedReading } from '../../../../helpers/builders/simulation.ts'
import { recordingOf } from '../../../../helpers/builders/timed-recording.ts'

const headerAt = (seconds: number) => headerLine({ at: NOW + seconds * SECOND_MS, begunAt: NOW + seconds * SECOND_MS })

/** A reading of a simulation at `seconds` of the recording, when its clock showed `shownSeconds`. */
function readAt(seconds: number, shownSeconds: number, pace: number): RecordedLine {
  const { lines, read } = recordingOf()
  read(seconds, simulatedReading, { pace })
  const [full] = lines
  assert.ok(full?.kind === 'full')
  const SystemTime = new Date(NOW + shownSeconds * SECOND_MS).toISOString()
  return { ...full, state: { ...full.state, info: { ...full.state.info, SystemTime } } }
}

const quorumLost = (seconds: number, shownSeconds: number): RecordedLine => ({
  kind: 'told',
  at: NOW + seconds * SECOND_MS,
  entries: [{ kind: 'quorum-lost', at: NOW + shownSeconds * SECOND_MS }],
})

/** The times that the clock shows at these seconds, in seconds. */
function shownIn(lines: readonly RecordedLine[], ...seconds: readonly number[]): readonly number[] {
  const timeline = createTimeline()
  for (const line of lines) timeline.append(line)
  const { clock } = timeline.outline()
  return seconds.map(second => (toDisplayTime(clock, NOW + second * SECOND_MS) - NOW) / SECOND_MS)
}

describe('the clock of a recording', () => {
  test("is the recorder's clock for a real swarm", () => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(1)
    read(10)
    assert.deepEqual(shownIn(lines, 0, 5, 20), [0, 5, 20])
  })

  test("follows the simulation's clock between two readings", () => {
    const lines = [headerAt(0), readAt(1, 3, 1), readAt(11, 53, 5), readAt(21, 63, 1)]
    assert.deepEqual(shownIn(lines, 0, 6, 11, 16, 31), [2, 28, 53, 58, 73])
  })

  test('uses the times of journal entries while no engine answers', () => {
    const lines = [headerAt(0), readAt(0, 0, 5), quorumLost(10, 50), readAt(30, 70, 1)]
    assert.deepEqual(shownIn(lines, 5, 10, 20), [25, 50, 60])
  })

  test('prefers the time of a reading to that of an earlier entry', () => {
    const lines = [headerAt(0), readAt(0, 0, 5), quorumLost(10, 50), readAt(20, 40, 1)]
    assert.deepEqual(shownIn(lines, 10, 20), [20, 40])
  })

  test('stops between two runs', () => {
    const lines = [
      headerAt(0),
      readAt(0, 0, 5),
      readAt(10, 50, 5),
      headerAt(100),
      readAt(100, 100, 1),
      readAt(110, 110, 1),
    ]
    assert.deepEqual(shownIn(lines, 5, 10, 50, 105), [25, 50, 50, 105])
  })
})
