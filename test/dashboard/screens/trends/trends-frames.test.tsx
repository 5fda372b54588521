import { before, test } from 'node:test'
import { loadCharts } from '../../../../source/dashboard/components/chart/load-charts.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { View } from '../../../../source/dashboard/state/screen.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, MINUTE } from '../../../helpers/api-builders.ts'
import { expectFrame } from '../../../helpers/expect-frame.ts'
import { largeReading, strangeReading, troubledReading } from '../../../helpers/readings.ts'
import { stateOf } from '../../../helpers/state-builders.ts'
import { eventfulTrends, trendSample } from '../../../helpers/trend-builders.ts'

process.env.TZ = 'UTC'

before(loadCharts)

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const trends: Partial<View> = { screen: { kind: 'trends' }, focus: 'trends' }

/** Among the nodes, one is overcommitted, one is down, and one has unknown resources. */
const reservedReading: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2' }),
    apiNode({ name: 'w3', state: 'down' }),
    apiNode({ name: 'w4', resources: {} }),
  ],
  services: [apiService({ name: 'api', replicas: 4, status: [4, 4] })],
  tasks: [
    [0.2, 0.5],
    [1.9, 1],
    [2.5, 3.9],
    [1, 1],
  ].map(([cpus = 0, gibibytes = 0], index) =>
    apiTask({
      service: 'api',
      slot: index + 1,
      node: ['m1', 'w1', 'w2', 'w3'][index] ?? 'm1',
      reservations: { NanoCPUs: cpus * 1e9, MemoryBytes: Math.round(gibibytes * 2 ** 30) },
    }),
  ),
}

/** A sixth of the requests fail while tasks are missing. */
const trendsWithRequests = eventfulTrends.map(sample => {
  const failed = sample.running < 48 ? 200 : 0
  return { ...sample, requests: { served: 1200 - failed, failed } }
})

for (const [columns, rows] of SIZES) {
  const testFrame = (name: string, fields: Parameters<typeof stateOf>[0], isAscii = false) =>
    test(`${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, view: trends, ...fields })
      expectFrame(`${name}.${columns}x${rows}`, state, { isAscii })
    })

  testFrame('trends', { reading: reservedReading, change: { trends: eventfulTrends } })
  testFrame('trends-ascii', { reading: reservedReading, change: { trends: eventfulTrends } }, true)
  testFrame('trends-requests', { reading: reservedReading, change: { trends: trendsWithRequests } })
  testFrame('trends-large', { reading: largeReading, change: { trends: eventfulTrends } })
  testFrame('trends-none-yet', { reading: troubledReading, change: { trends: [trendSample()] } })
}

test('trends-strange-names at 120x36, with a range of one minute', () => {
  const state = stateOf({ reading: strangeReading, view: trends, change: { trends: eventfulTrends } })
  const ofMinute = withUi(state, { preferences: { ...state.ui.preferences, windowMs: MINUTE } })
  expectFrame('trends-strange-names.120x36', ofMinute)
})

test('trends at 60x16', () => {
  const state = stateOf({ columns: 60, rows: 16, view: trends, change: { trends: eventfulTrends } })
  expectFrame('trends.60x16', state)
})
