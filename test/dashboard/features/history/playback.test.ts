import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { nextDueAt } from '../../../../source/dashboard/features/time/timers.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'

/** Records one reading per second. */
function recordReadings(count: number): AppWithMoments {
  const app = new AppWithMoments().pass(0).answerWith(wellReading)
  for (let reading = 1; reading < count; reading += 1) app.readNext(wellReading)
  app.effects = []
  return app
}

/** Advances the clock from timer to timer, as the program does. */
function advance(app: AppWithMoments, ms: number): AppWithMoments {
  const until = app.now + ms
  while (app.now < until) app.pass(Math.min(until, Math.max(app.now + 1, nextDueAt(app.state))) - app.now).settle()
  return app
}

const seconds = ({ state }: AppWithMoments) => (state.now - NOW) / 1000

describe('a replay', () => {
  test('starts paused at the first moment, and shows its keys', () => {
    const replay = replayOf(recordReadings(60))
    assert.equal(seconds(replay), 0)
    assert.match(replay.notice, /^Paused at the beginning {3}\\ play {2}→ next event {2}\/ find/)
    assert.equal(seconds(advance(replay, 10_000)), 0)
  })

  test('plays in real time, and pauses', () => {
    const replay = advance(replayOf(recordReadings(60)).go('\\'), 10_000)
    assert.equal(seconds(replay), 10)
    assert.equal(seconds(advance(replay.go('\\'), 10_000)), 10)
  })

  test('plays at speeds from 1 to 100, with at most four frames per second', () => {
    const replay = replayOf(recordReadings(1000)).go('\\')
    const speeds = []
    for (let press = 0; press < 8; press += 1) speeds.push(replay.go(']').state.past?.speed)
    assert.deepEqual(speeds, [2, 5, 10, 20, 50, 100, 100, 100])
    let frames = 0
    const startedAt = replay.now
    while (replay.now < startedAt + 5000) {
      replay.pass(Math.max(1, nextDueAt(replay.state) - replay.now))
      frames += replay.effects.filter(({ kind }) => kind === 'seek').length
      replay.settle()
    }
    assert.equal(seconds(replay), 500)
    assert.equal(frames, 20)
    for (let press = 0; press < 8; press += 1) replay.go('[')
    assert.equal(replay.state.past?.speed, 1)
  })

  test('skips a period that was not recorded', () => {
    const app = recordReadings(10)
    app.spells = [{ kind: 'unseen', from: app.now + 1, to: app.now + 3_600_000 }]
    app.now += 3_600_000
    const replay = advance(replayOf(app.readNext(wellReading).readNext(wellReading)).go('\\'), 10_500)
    assert.equal(seconds(replay), 3609)
    assert.match(replay.notice, /^Skipped (59 min|1 h) \(not recorded\)/)
  })

  test('requests the next moment only after it has received the previous one', () => {
    const replay = replayOf(recordReadings(60)).go('\\')
    replay.pass(1000).pass(1000).pass(1000)
    assert.equal(replay.effects.filter(({ kind }) => kind === 'seek').length, 1)
    assert.equal(Math.floor(seconds(advance(replay.settle(), 2000))), 4)
  })

  test('stops at the end, and plays from the start again', () => {
    const replay = advance(replayOf(recordReadings(10)).go('\\'), 20_000)
    assert.equal(seconds(replay), 9)
    assert.equal(replay.state.past?.isPlaying, false)
    assert.equal(replay.notice, 'End of the recording')
    assert.equal(seconds(advance(replay.go('\\'), 3000)), 3)
  })

  test('pauses when the user goes to a time', () => {
    for (const time of ['+3s', 'start', 'end']) {
      const replay = advance(replayOf(recordReadings(10)).go('\\'), 2000)
      replay.press(':').type(`at ${time}`).go('enter')
      assert.equal(replay.state.past?.isPlaying, false, time)
    }
  })

  test('goes to its end with End, stays open with Esc, and quits with q', () => {
    const replay = replayOf(recordReadings(10)).go('end')
    assert.equal(seconds(replay), 9)
    assert.ok(replay.go('esc').state.past !== null)
    assert.equal(replay.notice, 'This is a recording: q quits')
    assert.equal(replay.go('q').state.ui.isQuitting, true)
  })

  test('requests nothing but moments', () => {
    const replay = advance(replayOf(recordReadings(10)), 60_000)
    assert.deepEqual(replay.asked(), [])
  })

  test('shows the earlier reading between two readings', () => {
    const replay = replayOf(recordReadings(10)).go(':').type('at +1500ms').go('enter')
    assert.equal(seconds(replay), 1.5)
    assert.equal(replay.state.swarm.reading?.receivedAt, NOW + 1000)
  })
})

test('playback while looking back ends in the present', () => {
  const app = recordReadings(10).go(',', ',', ',', '\\', ']', ']')
  while (app.state.past !== null && app.now < NOW + 60_000) {
    app.pass(250).settle()
    if (app.now % 1000 === 0) app.answerWith(wellReading)
  }
  assert.equal(app.state.past, null)
  assert.equal(app.notice, 'Back to now')
})
