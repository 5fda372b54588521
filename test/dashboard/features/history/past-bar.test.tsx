import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { PastBar } from '../../../../source/dashboard/features/history/past-bar.tsx'
import { withPast } from '../../../../source/dashboard/features/history/seek.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

function barOf(change, columns: number) {
  const recorded = new AppWithMoments().pass(0).answerWith(wellReading).readNext(wellReading)
  const periods = [{ kind: 'no-quorum', from: NOW - 9 * MINUTE_MS, to: NOW - 7 * MINUTE_MS }]
  const outline = { clock: [], from: NOW - 10 * MINUTE_MS, to: NOW + 10 * MINUTE_MS, periods, events: [] }
  const state = withPast(replayOf(recorded).state, { outline, ...change })
  return renderLines(<PastBar past={state.past} />, { state, columns }).join('\n')
}

test('the bar of the past shows playback, the period with its problems, and the moment', () => {
  assert.match(barOf({}, 100), /^ paused ×1 {2}[\d:]{8} ▕─+Q+─+┃─+▏ [\d:]{8} {2}Q no quorum$/)
  assert.match(barOf({ isPlaying: true, speed: 4 }, 100), /^ {2}PLAYING ×4 /)
})

test('a narrow bar drops the legend, then the times', () => {
  assert.match(barOf({}, 70), /▏ [\d:]{8}$/)
  assert.match(barOf({}, 50), /^ paused ×1 {2}▕.*▏$/)
})
