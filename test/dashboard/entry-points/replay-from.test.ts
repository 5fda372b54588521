import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { openReplay, stateAtMoment } from '../../../source/dashboard/entry-points/open-replay.ts'
import { beginReplay } from '../../../source/dashboard/features/history/seek.ts'
import { DEFAULT_PREFERENCES } from '../../../source/dashboard/state/initial-state.ts'
import { apiInfo, NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { folderWith, textOf } from '../../helpers/builders/recording.ts'
import { RecordingLines } from '../../helpers/builders/recording-lines.ts'
import { App } from '../../helpers/dashboard/app.ts'

/** Four segments of 12 hours, which begin at noon and at midnight. The last reading is at 11:30 on the third day. */
function writeTwoDays(context: TestContext, { encode = text => text, read = lines => lines.read(wellReading) } = {}) {
  const lines = new RecordingLines()
  const files = ['a.3', 'a.2', 'a.1', 'a'].map(name => {
    lines.begin({ begunAt: NOW, intervalMs: 30 * MINUTE_MS })
    for (let reading = 0; reading < 24; reading += 1) read(lines).pass(30 * MINUTE_MS)
    return [name, encode(textOf(lines.lines.splice(0)))]
  })
  return folderWith(context, Object.fromEntries(files))('a')
}

const open = (file: string, text: string) => openReplay(file, { text, zone: 'utc' })

/** The hours after the beginning of the recording at which the replay begins and opens. */
async function findHours(file: string, text: string) {
  const { timeline, start } = (await open(file, text)).replay
  const [from, at] = [timeline.outline().from, start.at].map(time => time && (time - NOW) / HOUR_MS)
  assert.deepEqual([timeline.outline().to, start.hasUnreadPast], [NOW + 47.5 * HOUR_MS, from > 0])
  return [from, at]
}

describe('--from reads from the segment that has the hour before its time', () => {
  for (const [text, expected] of [
    ['03:00', [36, 39]],
    ['01:00', [36, 37]],
    ['00:59:24', [24, 36.99]],
    ['11:45', [12, 23.75]],
    ['-8h', [36, 39.5]],
    ['2026-11-21 12:30', [0, 0.5]],
    ['-100h', [0, null]],
  ]) {
    test(text, async context => assert.deepEqual(await findHours(writeTwoDays(context), text), expected))
  }

  test('of a compressed recording', async context => {
    assert.deepEqual(await findHours(writeTwoDays(context, { encode: gzipSync }), '-8h'), [36, 39.5])
  })

  test('by the clock of a simulation', async context => {
    const read = lines => {
      const SystemTime = new Date(NOW + 2 * (lines.now - NOW)).toISOString()
      return lines.read(
        { ...wellReading, info: apiInfo({ SystemTime, Labels: ['swarmtop.simulation=test'] }) },
        { pace: 2 },
      )
    }
    assert.deepEqual(await findHours(writeTwoDays(context, { read }), '-8h'), [36, 43.5])
  })
})

test('a wrong time and a time after the end are refused as in a report', async context => {
  const file = writeTwoDays(context)
  const [wrong, late] = [await open(file, 'noon'), await open(file, '2026-11-24 03:00')]
  assert.deepEqual([wrong.exitCode, late.exitCode], [64, 66])
  assert.match(wrong.text, /^--from needs a time like 12:30/)
  assert.match(late.text, /the recording goes from 2026-11-21 12:00:00 to 2026-11-23 11:30:00$/)
})

/** The dashboard on a replay. `go` presses keys, and answers the requests for moments. */
async function startReplay(file: string, from: string) {
  const { timeline, start } = (await open(file, from)).replay
  const app = new App({ source: { kind: 'recording', name: 'a' }, hosts: [] })
  app.state = beginReplay(app.state, start)
  const go = (...keys: string[]) => {
    for (const { kind, requestId, target } of app.press(...keys).effects.splice(0)) {
      if (kind !== 'seek') continue
      const moment = timeline.seek(target)
      if (typeof moment === 'string') app.happen({ kind: 'moment-not-found', requestId, text: moment })
      else app.happen({ kind: 'moment-found', requestId, moment, outline: timeline.outline() })
    }
    return app
  }
  app.pass(0)
  return { app: go(), go }
}

test('the replay opens paused at the time, and a jump before the part says how to open more', async context => {
  const { app, go } = await startReplay(writeTwoDays(context), '03:10')
  assert.deepEqual([app.state.now, app.state.past.isPlaying], [NOW + 39 * HOUR_MS + 10 * MINUTE_MS, false])
  assert.match(app.notice, /^Paused {3}\\ play/)
  const hint = '. To open more, use an earlier --from'
  assert.equal(go(...':at -5h', 'enter').notice, `That is before the beginning${hint}`)
  assert.equal(go(',').notice, `No earlier data${hint}`)
  assert.equal(go('left').notice, `No earlier events${hint}`)
  assert.equal(go('right').notice, 'No later events')
  assert.equal(go(...':at start', 'enter').notice, `The replay begins here${hint}`)
})

test('a replay that has read everything offers no more', async context => {
  const { go } = await startReplay(writeTwoDays(context), '2026-11-21 12:30')
  assert.equal(go(...':at -5h', 'enter').notice, 'That is before the beginning')
})

test('a time in a gap has no status, and a warning on the screen', async context => {
  const lines = new RecordingLines().begin().read(wellReading).pass(10_000).read(wellReading).pass(HOUR_MS)
  const file = folderWith(context, { a: textOf(lines.begin().read(wellReading).lines) })('a')
  const options = { preferences: DEFAULT_PREFERENCES, screen: 'overview', intervalMs: 1000 }
  const hasReading = async (text: string) =>
    stateAtMoment(options, (await open(file, text)).replay, 'start').swarm.reading !== null
  assert.deepEqual([await hasReading('12:00:05'), await hasReading('12:30')], [true, false])
  const { app } = await startReplay(file, '12:30:10')
  assert.equal(app.notice, 'Nothing was recorded at this time: the data is 30 min older')
})
