import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { parseFilter } from '../../../../source/dashboard/state/filter.ts'
import type { View } from '../../../../source/dashboard/state/screen.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { largeReading, strangeReading, troubledReading } from '../../../helpers/builders/readings.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const matrix: Partial<View> = { screen: { kind: 'matrix' }, focus: 'matrix' }

/** Nodes in every state and availability, and a service with more tasks on a node than a cell can show. */
const crowdedReading: Partial<ApiReading> = {
  nodes: Array.from({ length: 40 }, (_, index) =>
    index === 0
      ? apiManager('manager-01', { isLeader: true })
      : apiNode({
          name: `worker-${String(index).padStart(2, '0')}`,
          ...(index === 3 ? { state: 'down' as const } : {}),
          ...(index === 4 ? { state: 'unknown' as const } : {}),
          ...(index === 5 ? { availability: 'drain' as const } : {}),
          ...(index === 6 ? { availability: 'pause' as const } : {}),
        }),
  ),
  services: [
    apiService({ name: 'agent', mode: { Global: {} }, status: [40, 40] }),
    apiService({ name: 'web', replicas: 150, status: [150, 150] }),
    apiService({ name: 'api', replicas: 9, status: [2, 9] }),
    apiService({
      name: 'report',
      mode: { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 4 } },
      status: [1, 2, 3],
      jobIteration: 1,
    }),
  ],
  tasks: [
    ...Array.from({ length: 40 }, (_, index) =>
      apiTask({ service: 'agent', node: index === 0 ? 'manager-01' : `worker-${String(index).padStart(2, '0')}` }),
    ),
    ...Array.from({ length: 150 }, (_, index) =>
      apiTask({ service: 'web', slot: index + 1, node: index < 120 ? 'worker-01' : `worker-${10 + (index % 5)}` }),
    ),
    apiTask({ service: 'api', slot: 1, node: 'worker-07' }),
    apiTask({ service: 'api', slot: 2, node: 'worker-07', state: 'starting' }),
    apiTask({ service: 'api', slot: 3, node: 'worker-07', state: 'failed', createdAgoMs: MINUTE_MS }),
    apiTask({ service: 'api', slot: 4, node: 'worker-08', state: 'failed', createdAgoMs: 10 * MINUTE_MS }),
    apiTask({ service: 'api', slot: 5, node: 'worker-08', desired: 'shutdown' }),
    apiTask({ service: 'api', slot: 6, state: 'pending' }),
    apiTask({ service: 'api', slot: 7, node: 'a-node-that-is-gone', state: 'ready', desired: 'ready' }),
    ...[1, 2, 3].map(slot =>
      apiTask({ service: 'report', slot, node: 'worker-09', state: 'complete', desired: 'complete', jobIteration: 1 }),
    ),
    apiTask({ service: 'report', slot: 4, node: 'worker-09', desired: 'complete', jobIteration: 1 }),
    apiTask({ service: 'report', slot: 1, node: 'worker-02', state: 'complete', desired: 'complete' }),
  ],
}

const expectAtSize = createFrameCheck({ wide: ['matrix-crowded'] })

for (const [columns, rows] of SIZES) {
  const testFrame = (name: string, fields: Parameters<typeof stateOf>[0], isAscii = false) =>
    test(`${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, ...fields, view: { ...matrix, ...fields?.view } })
      expectAtSize(name, state, { isAscii })
    })

  testFrame('matrix-troubled', { reading: troubledReading, view: { selection: { matrix: serviceIdOf('backup') } } })
  testFrame('matrix-crowded', { reading: crowdedReading })
  testFrame(
    'matrix-crowded-ascii',
    { reading: crowdedReading, view: { selectedParts: { matrix: nodeIdOf('worker-07') } } },
    true,
  )
  testFrame('matrix-large', { reading: largeReading, view: { selection: { matrix: serviceIdOf('service-60') } } })
  testFrame('matrix-strange-names', { reading: strangeReading })
}

test('the legend explains the numbers and the sign of each node state', () => {
  const nodes = (crowdedReading.nodes ?? []).map(node =>
    node.ID === nodeIdOf('worker-07') ? { ...node, Status: { ...node.Status, State: 'disconnected' } } : node,
  )
  const frame = frameOf(stateOf({ columns: 120, rows: 36, reading: { ...crowdedReading, nodes }, view: matrix }))
  for (const entry of ['3 = 3 tasks', '++ = 100 or more', '✗ failed', '! down', '? unknown', '- disconnected']) {
    assert.ok(frame.includes(entry), entry)
  }
})

test('the matrix shows that there are no services, or that none matches the filter', () => {
  const reading = { ...troubledReading, services: [], tasks: [] }
  expectFrame('matrix-empty.80x24', stateOf({ columns: 80, rows: 24, reading, view: matrix }))
  const view = { ...matrix, filter: parseFilter('nope') }
  expectFrame('matrix-no-hit.80x24', stateOf({ columns: 80, rows: 24, reading: troubledReading, view }))
})
