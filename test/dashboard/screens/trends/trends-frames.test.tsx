import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { View } from '../../../../source/dashboard/state/screen.ts'
import { largeReading, strangeReading, troubledReading } from '../../../helpers/builders/readings.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { eventfulTrends, measure, measuredShop, trendSample } from '../../../helpers/builders/trend.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const trends: Partial<View> = { screen: { kind: 'trends' }, focus: 'trends' }

/** A sixth of the requests fail while tasks are missing. */
const trendsWithRequests = eventfulTrends.map(sample => {
  const failed = sample.running < 48 ? 200 : 0
  return { ...sample, requests: { served: 1200 - failed, failed } }
})

const expectAtSize = createFrameCheck({ both: ['trends'], wide: ['trends-large'] })

for (const [columns, rows] of SIZES) {
  const testFrame = (name: string, fields: Parameters<typeof stateOf>[0], isAscii = false) =>
    test(`${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, view: trends, ...fields })
      expectAtSize(name, state, { isAscii })
    })

  testFrame('trends', measuredShop)
  testFrame('trends-ascii', measuredShop, true)
  testFrame('trends-requests', { view: { ...trends, focus: 'task-trends' }, change: { trends: trendsWithRequests } })
  testFrame('trends-large', measure(largeReading))
  testFrame('trends-none-yet', { reading: troubledReading, change: { trends: [trendSample()] } })
}

test('trends-strange-names at 120x36, with a range of one minute', () => {
  const state = stateOf({ ...measure(strangeReading), view: trends })
  const ofMinute = withUi(state, { preferences: { ...state.ui.preferences, windowMs: MINUTE_MS } })
  expectFrame('trends-strange-names.120x36', ofMinute)
})

test('trends at 60x16', () => {
  const state = stateOf({ columns: 60, rows: 16, view: trends, ...measuredShop })
  expectFrame('trends.60x16', state)
})
