import { describe, test } from 'node:test'
import type { State } from '../../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'

const repeat = (name: string, count: number): readonly string[] => Array.from({ length: count }, () => name)

const CJK = '服务器-一号'
const LONG = `node-${'x'.repeat(200)}`

/** w3 has returned from maintenance and has no tasks yet. */
const returned: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true, availability: 'drain' }),
    ...['w1', 'w2', 'w3'].map(name => apiNode({ name })),
  ],
  services: [
    apiService({ name: 'agent', mode: { Global: {} } }),
    apiService({ name: 'api', replicas: 10 }),
    apiService({ name: 'db', constraints: ['node.hostname==w1'] }),
    apiService({ name: 'mailer' }),
    apiService({ name: 'shop_frontend', replicas: 4, updateOrder: 'start-first' }),
    apiService({ name: 'web', replicas: 6, update: { State: 'paused' } }),
  ],
  tasks: [
    ...apiTasks('api', [...repeat('w1', 5), ...repeat('w2', 5)]),
    ...apiTasks('db', ['w1']),
    ...apiTasks('mailer', ['w2']),
    ...apiTasks('shop_frontend', ['w1', 'w1', 'w2', 'w2']),
    ...apiTasks('web', [...repeat('w1', 3), ...repeat('w2', 3)]),
  ],
}

const strange: Partial<ApiReading> = {
  nodes: [apiManager('m1', { isLeader: true }), ...[CJK, LONG, '\u001b[31mred 🦊'].map(name => apiNode({ name }))],
  services: [
    apiService({ name: `${'very-long-name-'.repeat(14)}end`, replicas: 6 }),
    apiService({ name: '購物車', replicas: 3 }),
    apiService({ name: '\u001b]0;owned\u0007', replicas: 2 }),
    ...Array.from({ length: 300 }, (_, index) => apiService({ name: `one-${index}` })),
  ],
  tasks: [
    ...apiTasks(`${'very-long-name-'.repeat(14)}end`, repeat(CJK, 6)),
    ...apiTasks('購物車', repeat(LONG, 3)),
    ...apiTasks('\u001b]0;owned\u0007', repeat('\u001b[31mred 🦊', 2)),
    ...Array.from({ length: 300 }, (_, index) => apiTasks(`one-${index}`, ['m1'])).flat(),
  ],
}

const openPlanner = (fields: Partial<ApiReading>, columns: number, rows: number, ...keys: readonly string[]): State => {
  const app = appWith(fields).happen({ kind: 'resized', columns, rows })
  return app.press('B', ...keys).state
}

const expectAtSize = createFrameCheck({ both: ['rebalance-returned'] })

describe('the rebalance planner', () => {
  for (const [columns, rows] of [
    [80, 24],
    [120, 36],
    [200, 50],
  ] as const) {
    test(`proposes moves to a node that has returned, ${columns}×${rows}`, () => {
      expectAtSize('rebalance-returned', openPlanner(returned, columns, rows))
    })
    test(`shows unusual names and 300 services, ${columns}×${rows}`, () => {
      expectAtSize('rebalance-strange', openPlanner(strange, columns, rows))
    })
  }

  test('can be drawn in ASCII', () => {
    expectFrame('rebalance-ascii', openPlanner(returned, 80, 24), { isAscii: true })
  })

  test('asks for confirmation', () => {
    expectFrame('rebalance-asked', openPlanner(returned, 80, 24, 'enter'))
  })

  test('shows one panel at a time on a small terminal', () => {
    expectFrame('rebalance-small', openPlanner(returned, 60, 16, 'tab'))
  })

  test('shows a swarm without services', () => {
    expectFrame('rebalance-empty', openPlanner({}, 80, 24))
  })
})
