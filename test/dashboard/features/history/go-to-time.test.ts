import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'

/** Records a reading each minute from 12:00 to 12:20. */
function recordTwentyMinutes(): AppWithMoments {
  const app = new AppWithMoments().pass(0).answerWith(wellReading)
  for (let minute = 1; minute <= 20; minute += 1) app.pass(59_000).readNext(wellReading)
  app.state = withUi(app.state, { preferences: { ...app.state.ui.preferences, timeZone: 'utc' } })
  app.effects = []
  return app
}

function replayTwentyMinutes(): AppWithMoments {
  const replay = replayOf(recordTwentyMinutes())
  replay.state = withUi(replay.state, { preferences: { ...replay.state.ui.preferences, timeZone: 'utc' } })
  return replay
}

const enterCommand = (app: AppWithMoments, line: string) => app.press(':').type(line).go('enter')
const displayedTime = ({ state }: AppWithMoments) => new Date(state.now).toISOString().slice(11, 19)

describe('the :at command', () => {
  const table = [
    ['at 12:03', '12:03:00', ''],
    ['at 12:03:11', '12:03:11', ''],
    ['at 2026-11-21 12:07', '12:07:00', ''],
    ['at 2026-11-21T13:07+01:00', '12:07:00', ''],
    ['at 2026-02-31 12:07', '12:00:00', '"2026-02-31 12:07" is not a time: try 12:03, 12:03:11, -10m, start or end'],
    ['goto +5m', '12:05:00', ''],
    ['at end', '12:20:00', ''],
    ['at start', '12:00:00', ''],
    ['at 11:00', '12:00:00', 'That is before the beginning'],
    ['at -1h', '12:00:00', 'That is before the beginning'],
    ['at 13:00', '12:20:00', 'That is after the end'],
    ['at noon', '12:00:00', '"noon" is not a time: try 12:03, 12:03:11, -10m, start or end'],
    ['at 25:00', '12:00:00', '"25:00" is not a time: try 12:03, 12:03:11, -10m, start or end'],
    ['at 10m', '12:00:00', '"10m" is not a time: try 12:03, 12:03:11, -10m, start or end'],
    ['at', '12:00:00', ':at needs an argument (go to a time: at 12:03, at -10m, at +10s, at start, at end)'],
  ] as const
  for (const [line, time, notice] of table) {
    test(`shows ${time}${notice === '' ? '' : ' and a notice'} for "${line}" in a replay`, () => {
      const app = enterCommand(replayTwentyMinutes(), line)
      assert.deepEqual([displayedTime(app), app.notice.startsWith('Paused') ? '' : app.notice], [time, notice])
    })
  }

  test('looks back from the present', () => {
    assert.equal(displayedTime(enterCommand(recordTwentyMinutes(), 'at -5m')), '12:15:00')
    assert.equal(displayedTime(enterCommand(recordTwentyMinutes(), 'at 12:03')), '12:03:00')
  })

  test('shows a notice in the present if the time is before the first reading', () => {
    const app = enterCommand(recordTwentyMinutes(), 'at -1h')
    assert.deepEqual([displayedTime(app), app.notice], ['12:00:00', 'That is before the beginning'])
    assert.equal(enterCommand(recordTwentyMinutes(), 'at -5m').notice, '')
  })

  test('finds a time of day that was recorded on another day than the displayed one', () => {
    const app = new AppWithMoments()
    app.now = NOW + 11.9 * 3_600_000
    app
      .happen({ kind: 'ticked' })
      .answerWith(wellReading)
      .pass(10 * 60_000 - 1000)
      .readNext(wellReading)
    const replay = replayOf(app)
    replay.state = withUi(replay.state, { preferences: { ...replay.state.ui.preferences, timeZone: 'utc' } })
    assert.equal(new Date(enterCommand(replay, 'at 00:02').state.now).toISOString(), '2026-11-22T00:02:00.000Z')
  })
})

describe('the :at command in a simulation whose speed was changed', () => {
  const point = (minute: number, shownMinute: number, pace: number) => ({
    at: NOW + minute * 60_000,
    displayTime: NOW + shownMinute * 60_000,
    pace,
    isRestart: false,
  })
  /** Ten minutes in real time, then ten minutes at speed 10. The screen shows 12:00 to 13:50. */
  function replaySpeedChange(): AppWithMoments {
    const replay = replayTwentyMinutes()
    const { past } = replay.state
    replay.clock = [point(0, 0, 1), point(10, 10, 10), point(20, 110, 10)]
    const outline = past?.outline && { ...past.outline, clock: replay.clock }
    replay.state = { ...replay.state, past: past && { ...past, outline: outline ?? null } }
    return replay
  }
  for (const [line, time, notice] of [
    ['at 12:03', '12:03:00', ''],
    ['at 13:00', '12:15:00', ''],
    ['at +1h', '12:15:00', ''],
    ['at 13:50', '12:20:00', ''],
    ['at 13:51', '12:20:00', 'That is after the end'],
    ['at 11:59', '12:00:00', 'That is before the beginning'],
  ] as const) {
    test(`shows what was recorded at ${time}${notice === '' ? '' : ', and a notice,'} for "${line}"`, () => {
      const app = enterCommand(replaySpeedChange(), line)
      assert.deepEqual([displayedTime(app), app.notice.startsWith('Paused') ? '' : app.notice], [time, notice])
    })
  }
  test('finds a time both before and after the displayed one', () => {
    assert.equal(displayedTime(enterCommand(enterCommand(replaySpeedChange(), 'at 13:40'), 'at 12:03')), '12:03:00')
    assert.equal(displayedTime(enterCommand(enterCommand(replaySpeedChange(), 'at 12:03'), 'at 13:40')), '12:19:00')
  })
})

test('the second in which a recording starts is not before its beginning', () => {
  const app = new AppWithMoments()
  app.now = NOW + 400
  const replay = replayOf(app.happen({ kind: 'ticked' }).answerWith(wellReading).readNext(wellReading))
  replay.state = withUi(replay.state, { preferences: { ...replay.state.ui.preferences, timeZone: 'utc' } })
  assert.doesNotMatch(enterCommand(replay, 'at 12:00:00').notice, /before/)
})

test(':now returns to the present, and shows a notice if the user is already there', () => {
  const app = recordTwentyMinutes()
  assert.equal(enterCommand(app, 'now').notice, 'You are looking at the present')
  assert.equal(enterCommand(enterCommand(app, 'at -5m'), 'now').state.past, null)
})
