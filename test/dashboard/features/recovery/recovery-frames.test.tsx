import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { findForcedCluster } from '../../../../source/swarm/cluster/managers/recovery.ts'
import { apiManager, apiNode, NOW } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'
import { apiMachine, apiSimulation, simulatedReading } from '../../../helpers/builders/simulation.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'

const SIZES = [
  [60, 16],
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const machines = [
  apiMachine(),
  apiMachine({ name: 'm2', power: 'off' }),
  apiMachine({ name: 'm3', isCut: true }),
  apiMachine({ name: 'w1', role: 'worker' }),
]

const stateWithoutQuorum = (columns: number, rows: number, change: Parameters<typeof stateOf>[0] = {}) =>
  stateOf({
    columns,
    rows,
    reading: simulatedReading,
    readAgoMs: 44 * SECOND_MS,
    link: { kind: 'no-leader', phase: 'no-quorum', since: NOW - 42 * SECOND_MS },
    ...change,
    change: {
      simulation: {
        controlSocket: '/sim/control.sock',
        status: apiSimulation({ machines }),
        lastRequestId: 1,
        clock: [],
        lastAnsweredId: 1,
        isRequesting: false,
        nextRequestAt: NOW + SECOND_MS,
      },
      ...change.change,
    },
  })

/** The names of the former managers: plain, wide, and long with an escape sequence. */
const managerNames = ['m2', '服务器', `\u001b[31m${'x'.repeat(200)}`]
const before: Partial<ApiReading> = {
  nodes: [apiManager('m1', { isLeader: true }), ...managerNames.map(name => apiManager(name))],
}
const after: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiManager(managerNames[1] ?? '', { reachability: null, state: 'down' }),
    apiManager(managerNames[2] ?? '', { reachability: null, state: 'ready' }),
    apiNode({ name: 'w1' }),
  ],
}
const forcedCluster = findForcedCluster(clusterOf(before), clusterOf(after))

const expectAtSize = createFrameCheck({ both: ['recovery-choices'] })

describe('the recovery card', () => {
  for (const [columns, rows] of SIZES) {
    test(`offers choices in a simulation at ${columns}×${rows}`, () => {
      expectAtSize('recovery-choices', stateWithoutQuorum(columns, rows))
    })
    test(`lists the remaining steps after a new cluster at ${columns}×${rows}`, () => {
      const change = { recovery: { forcingOn: null, forcedCluster, selectedLine: null, isCardClosed: false } }
      expectAtSize('recovery-remaining', stateOf({ columns, rows, reading: after, change }))
    })
  }

  test('shows that a new cluster is being forced', () => {
    const change = { recovery: { forcingOn: 'm1', forcedCluster: null, selectedLine: null, isCardClosed: false } }
    expectFrame('recovery-under-way', stateWithoutQuorum(80, 24, { change }))
  })

  test('is replaced by a hint in the banner after it was closed', () => {
    const closeCard = (state: ReturnType<typeof stateOf>) =>
      withSwarm(state, { recovery: { ...state.swarm.recovery, isCardClosed: true } })
    expectFrame('recovery-closed-lost', closeCard(stateWithoutQuorum(80, 24)))
    const change = { recovery: { forcingOn: null, forcedCluster, selectedLine: null, isCardClosed: false } }
    expectFrame('recovery-closed-remaining', closeCard(stateOf({ columns: 80, rows: 24, reading: after, change })))
  })

  test('has only ASCII characters in ASCII mode', () => {
    expectFrame('recovery-ascii', stateWithoutQuorum(80, 24), { isAscii: true })
  })

  test('offers no choices in a real swarm', () => {
    expectFrame('recovery-real', stateWithoutQuorum(80, 24, { reading: wellReading, change: { simulation: null } }))
  })
})
