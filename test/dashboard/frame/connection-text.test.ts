import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { bannerRow, linkRow } from '../../../source/dashboard/frame/connection-text.ts'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import { createSimulationState } from '../../../source/dashboard/state/initial-state.ts'
import type { ConnectionStatus } from '../../../source/recording/entry.ts'
import type { Row } from '../../../source/text/row.ts'
import { apiInfo, apiManager, NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { apiSimulation } from '../../helpers/builders/simulation.ts'
import { stateOf } from '../../helpers/builders/state.ts'

const textOf = (row: Row | null) => row?.map(piece => piece.text).join('') ?? null

const since = NOW - 14 * SECOND_MS
const refused = { kind: 'refused', address: '10.0.0.1:2375' } as const

const CASES: readonly (readonly [link: ConnectionStatus, header: string, banner: string | null])[] = [
  [{ kind: 'live' }, '● live', null],
  [{ kind: 'connecting', since }, '○ connecting 14 s', 'Data is 16 s old · connecting to m1'],
  [{ kind: 'late', since }, '○ no answer for 14 s', 'Data is 16 s old · checking if m1 is still up'],
  [
    { kind: 'no-leader', phase: 'election', since },
    '○ electing a leader 14 s',
    'Data is 16 s old · tasks on machines that are up keep running',
  ],
  [
    { kind: 'no-leader', phase: 'no-quorum', since },
    '○ no quorum 14 s',
    'Data is 16 s old · changes fail; tasks on machines that are up keep running',
  ],
]

for (const [link, header, banner] of CASES) {
  test(`the header shows "${header}"`, () => {
    const state = stateOf({ link, readAgoMs: link.kind === 'live' ? 400 : 16 * SECOND_MS })
    assert.equal(textOf(linkRow(state)), header)
    assert.equal(textOf(bannerRow(state)), banner)
  })
}

test('the banner says that the engine responds if it answers pings but sends no more data', () => {
  const state = stateOf({ link: { kind: 'late', since } })
  const inFlight = {
    requestId: 1,
    isFull: true,
    startedAt: since,
    lastDataAt: since,
    hasData: true,
    followsPing: false,
    pingAt: NOW,
  }
  const answered = withSwarm(state, {
    polling: { ...state.swarm.polling, inFlight: { ...inFlight, ping: 'answered' as const } },
  })
  assert.match(textOf(bannerRow(answered)) ?? '', / m1 responds; waiting for the rest of the data/)
})

test('the banner for a failed connection shows the reason, the next retry and other managers', () => {
  const formatBanner = (retryAt: number, host = 'unix:///run/docker.sock') =>
    textOf(
      bannerRow(stateOf({ link: { kind: 'failed', problem: refused, since, retryAt }, settings: { hosts: [host] } })),
    ) ?? ''
  assert.match(
    formatBanner(NOW, 'ssh://localhost'),
    /can't be found through this connection; .* one -H for each manager$/,
  )
  assert.match(
    formatBanner(NOW + 3500),
    /Data is 0 s old · retry in 4 s · R now · .*10\.0\.0\.1:2375.* · try --host with m2 10\.0\.0\.2, m3/,
  )
  assert.match(formatBanner(NOW), / · retrying · [^R]/)
})

test('the header shows "no swarm" for an engine that is not in a swarm', () => {
  const link: ConnectionStatus = { kind: 'failed', problem: { kind: 'not-a-swarm', node: 'm1' }, since, retryAt: NOW }
  assert.match(textOf(linkRow(stateOf({ link }))) ?? '', /^○ no swarm \d+ s$/)
})

test('the header shows the age of the data from three seconds on, and always if the interval is longer', () => {
  for (const [readAgoMs, intervalMs, header] of [
    [2999, 1000, '● live'],
    [3000, 1000, '● live,  3 s old'],
    [1400, 3000, '● live'],
    [1400, 4000, '● live,  1 s old'],
    [11_600, 15_000, '● live, 12 s old'],
  ] as const) {
    assert.equal(textOf(linkRow(stateOf({ readAgoMs, settings: { intervalMs } }))), header)
  }
})

test('the banner names unreachable managers during an election, but not in a simulation', () => {
  const link: ConnectionStatus = { kind: 'no-leader', phase: 'election', since }
  const others = ['m2', 'm3'].map(name => apiManager(name, { reachability: 'unreachable' }))
  const reading = { ...wellReading, nodes: [apiManager('m1', { isLeader: true }), ...others] }
  assert.match(textOf(bannerRow(stateOf({ link, reading }))) ?? '', /m2, m3 didn't answer: check their engines/)
  const simulation = { ...createSimulationState('/sim/control.sock', NOW), status: apiSimulation() }
  assert.match(
    textOf(bannerRow(stateOf({ link, reading, change: { simulation } }))) ?? '',
    /tasks on machines that are up keep running/,
  )
})

test('the banner for a failed connection shows the sockets of other managers in a simulation', () => {
  const link: ConnectionStatus = { kind: 'failed', problem: refused, since, retryAt: NOW }
  const state = stateOf({ link, change: { simulation: createSimulationState('/sim/control.sock', NOW) } })
  assert.match(textOf(bannerRow(state)) ?? '', /try --host with unix:\/\/\/sim\/m2\.sock, unix:\/\/\/sim\/m3\.sock/)
})

test('the banner explains a switch to another host in a real swarm, but not in a simulation', () => {
  const formatBanner = (kind: 'engine' | 'simulator') => {
    const state = stateOf({ settings: { source: { kind, name: 'x' }, hosts: ['tcp://m1', 'tcp://m2'] } })
    const failedHost = { host: 0, problem: refused }
    return textOf(bannerRow(withSwarm(state, { polling: { ...state.swarm.polling, host: 1, failedHost } })))
  }
  assert.match(formatBanner('engine') ?? '', /connected to m2 instead of m1: Connection refused: 10\.0\.0\.1:2375/)
  assert.equal(formatBanner('simulator'), null)
})

test('the header shows "paused" instead of "live" for a paused simulation', () => {
  const simulation = { ...createSimulationState('/sim/control.sock', NOW), status: apiSimulation({ isPaused: true }) }
  assert.equal(textOf(linkRow(stateOf({ change: { simulation } }))), '● paused')
})

test('the banner names a manager in the swarm state "error" and how to fix it', () => {
  const state = stateOf({ reading: { ...wellReading, info: apiInfo({ Swarm: { LocalNodeState: 'error' } }) } })
  assert.match(textOf(bannerRow(state)) ?? '', /m1 reports the swarm state "error": restart its engine/)
})
