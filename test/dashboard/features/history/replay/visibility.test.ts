import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../../source/basics/time-units.ts'
import { createTimeline } from '../../../../../source/dashboard/features/history/replay/timeline.ts'
import { createVisibilityTracker } from '../../../../../source/dashboard/features/history/replay/visibility.ts'
import type { ConnectionStatus } from '../../../../../source/recording/entry.ts'
import { NOW } from '../../../../helpers/builders/api.ts'
import { RecordingLines } from '../../../../helpers/builders/recording-lines.ts'

/**
 * The periods in which the swarm was not visible, for the bar of a replay and for a report. In seconds from the start.
 */
function hiddenPeriods({ lines }: RecordingLines) {
  const tracker = createVisibilityTracker()
  const timeline = createTimeline()
  for (const line of lines) {
    tracker.add(line, line.at)
    timeline.append(line)
  }
  const inSeconds = ({ from, to }: { readonly from: number; readonly to: number }) =>
    `${(from - NOW) / SECOND_MS} to ${(to - NOW) / SECOND_MS}`
  return {
    bar: timeline.outline().periods.map(period => `${period.kind} ${inSeconds(period)}`),
    report: tracker
      .result()
      .periods.filter(({ visibility }) => visibility !== 'seen')
      .map(period => `${period.visibility} ${inSeconds(period)}`),
  }
}

const startRecording = () => new RecordingLines().begin().read()
const problem = { kind: 'refused', address: 'm1' } as const
const late = (seconds: number): ConnectionStatus => ({ kind: 'late', since: NOW + seconds * SECOND_MS })
const failed = (seconds: number): ConnectionStatus => ({
  kind: 'failed',
  problem,
  since: NOW + seconds * SECOND_MS,
  retryAt: 0,
})
const leaderless = (seconds: number): ConnectionStatus => ({
  kind: 'no-leader',
  phase: 'election',
  since: NOW + seconds * SECOND_MS,
})

describe('a replay and a report agree when the swarm was visible', () => {
  const cases: Readonly<Record<string, readonly [RecordingLines, readonly string[]]>> = {
    'the time between two runs is unseen, even if it is short': [
      startRecording()
        .pass(2 * SECOND_MS)
        .begin()
        .read(),
      ['unseen 0 to 2'],
    ],
    'a single late answer does not count': [
      startRecording()
        .pass(3 * SECOND_MS)
        .stand(late(0))
        .pass(SECOND_MS)
        .read(),
      [],
    ],
    'a very late answer counts as no answer': [
      startRecording()
        .pass(3 * SECOND_MS)
        .stand(late(0))
        .pass(9 * SECOND_MS)
        .read(),
      ['no-answer 0 to 12'],
    ],
    'an answer that was late because of a missing leader counts as an election from its start': [
      startRecording()
        .pass(3 * SECOND_MS)
        .stand(late(0))
        .pass(7 * SECOND_MS)
        .stand(leaderless(0))
        .pass(10 * SECOND_MS)
        .read(),
      ['election 0 to 20'],
    ],
    'a short failure before an election belongs to the election': [
      startRecording()
        .pass(SECOND_MS)
        .stand(failed(1))
        .pass(4 * SECOND_MS)
        .stand(leaderless(1))
        .pass(SECOND_MS)
        .read(),
      ['election 1 to 6'],
    ],
    'a short failure does not count': [
      startRecording().pass(SECOND_MS).stand(failed(1)).pass(SECOND_MS).read().pass(SECOND_MS).read(),
      [],
    ],
    'a long failure starts with the call that was late': [
      startRecording()
        .pass(3 * SECOND_MS)
        .stand(late(0))
        .pass(SECOND_MS)
        .stand(failed(0))
        .pass(6 * SECOND_MS)
        .stand(failed(0)),
      ['no-answer 0 to 10'],
    ],
    'a long gap after an answer is unseen': [
      startRecording()
        .pass(60 * SECOND_MS)
        .read(),
      ['unseen 0 to 60'],
    ],
    'a long time without readings is unseen, even if there are other lines': [
      [1, 2, 3, 4]
        .reduce(lines => lines.pass(15 * SECOND_MS).tell({ kind: 'leader-lost', at: NOW }), startRecording())
        .read(),
      ['unseen 0 to 60'],
    ],
    'a long gap during a failure belongs to the failure': [
      startRecording()
        .pass(SECOND_MS)
        .stand(failed(1))
        .pass(60 * SECOND_MS)
        .read(),
      ['no-answer 1 to 61'],
    ],
  }
  for (const [name, [lines, expected]] of Object.entries(cases)) {
    test(name, () => assert.deepEqual(hiddenPeriods(lines), { bar: expected, report: expected }))
  }
})
