import { test } from 'node:test'
import type { View } from '../../../../source/dashboard/state/screen.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { largeReading, strangeReading, troubledReading } from '../../../helpers/builders/readings.ts'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const doctor: Partial<View> = { screen: { kind: 'checks' }, focus: 'doctor' }

const healthy: Partial<ApiReading> = {
  ...wellReading,
  services: [apiService({ name: 'api', replicas: 3, status: [3, 3], reservations: { MemoryBytes: 2 ** 20 } })],
}

/** A swarm with many recommendations and no failure. */
const neglected: Partial<ApiReading> = {
  nodes: [
    ...['m1', 'm2', 'm3', 'm4'].map((name, index) =>
      apiManager(name, { isLeader: index === 0, labels: { zone: 'hall-1' } }),
    ),
    ...['w1', 'w2', 'w3'].map(name => apiNode({ name, availability: 'drain' })),
    apiNode({ name: 'w4', availability: 'pause' }),
    apiNode({ name: 'w4', id: 'old-w4', state: 'down' }),
    apiNode({ name: 'w5' }),
  ],
  services: [
    apiService({ name: 'db', constraints: ['node.hostname==w5'], status: [1, 1] }),
    apiService({ name: 'queue', status: [1, 1] }),
    apiService({ name: 'web', replicas: 3, status: [3, 3] }),
  ],
  tasks: [...apiTasks('db', ['w5']), ...apiTasks('queue', ['m1']), ...apiTasks('web', ['w5', 'w5', 'w5'])],
}

const network = (name: string, subnet: string, free: number) => ({
  Id: name,
  Name: name,
  Driver: 'overlay',
  Scope: 'swarm',
  IPAM: { Config: [{ Subnet: subnet }] },
  Status: { IPAM: { Subnets: { [subnet]: { DynamicIPsAvailable: free } } } },
})
const networks = [
  network('shop_back', '10.0.1.0/29', 0),
  network('shop_front', '10.0.2.0/24', 12),
  network('metrics', '10.0.3.0/24', 40),
]

const expectAtSize = createFrameCheck({ both: ['doctor-troubled'], wide: ['doctor-neglected'] })

for (const [columns, rows] of SIZES) {
  test(`doctor-few-addresses at ${columns}x${rows}`, () => {
    const view = { ...doctor, selectedParts: { doctor: 'few-addresses' } }
    const change = resourcesWith({ kind: 'networks' }, { value: networks })
    const state = stateOf({ columns, rows, reading: healthy, view, change })
    expectAtSize('doctor-few-addresses', state)
  })
  const testFrame = (name: string, reading: Partial<ApiReading>, view: Partial<View> = {}) =>
    test(`doctor-${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, reading, view: { ...doctor, ...view } })
      expectAtSize(`doctor-${name}`, state)
    })
  testFrame('well', healthy)
  testFrame('neglected', neglected, {
    selection: { doctor: 'node-drained' },
    selectedParts: { doctor: 'node-drained' },
  })
  testFrame('troubled', troubledReading)
  testFrame('large', largeReading, { selectedParts: { doctor: 'single-replica' } })
  testFrame('strange-names', strangeReading)
}

test('doctor-ascii at 80x24', () => {
  const state = stateOf({ columns: 80, rows: 24, reading: troubledReading, view: doctor })
  expectFrame('doctor-ascii', state, { isAscii: true })
})
