import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { lookBack, onMomentFound, withPast } from '../../../../source/dashboard/features/history/seek.ts'
import { withSwarm, withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { PastOutline } from '../../../../source/dashboard/state/observations.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { apiManager, apiNode, apiReading, NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { simulatedReading } from '../../../helpers/builders/simulation.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

/** Forty minutes with a period of each kind. */
const outline: PastOutline = {
  clock: [],
  from: NOW - 30 * MINUTE_MS,
  to: NOW + 10 * MINUTE_MS,
  periods: [
    { kind: 'below-desired', from: NOW - 25 * MINUTE_MS, to: NOW - 22 * MINUTE_MS },
    { kind: 'election', from: NOW - 11 * MINUTE_MS, to: NOW - 10 * MINUTE_MS },
    { kind: 'no-quorum', from: NOW - 10 * MINUTE_MS, to: NOW - 5 * MINUTE_MS },
    { kind: 'no-answer', from: NOW - 3 * MINUTE_MS, to: NOW - 2 * MINUTE_MS },
    { kind: 'unseen', from: NOW + 4 * MINUTE_MS, to: NOW + 6 * MINUTE_MS },
  ],
  events: [
    { at: NOW - 25 * MINUTE_MS, weight: 'danger' },
    { at: NOW - 15 * MINUTE_MS, weight: 'warning' },
    { at: NOW - 10 * MINUTE_MS, weight: 'danger' },
    { at: NOW + 8 * MINUTE_MS, weight: 'info' },
  ],
}

const downReading = {
  ...wellReading,
  nodes: [
    ...['m1', 'm2', 'm3'].map(name => apiManager(name, { isLeader: name === 'm1' })),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2', state: 'down' }),
  ],
}

function recordOutage(reading = wellReading): AppWithMoments {
  const app = new AppWithMoments({ source: { kind: 'engine', name: 'prod-eu' }, hosts: ['ssh://ops@m1'] })
  app.pass(0).answerWith(reading).readNext(downReading).readNext(downReading).readNext(reading)
  app.effects = []
  return app
}

function withSize({ state }: AppWithMoments, columns: number, rows: number): State {
  const preferences = { ...state.ui.preferences, timeZone: 'utc' as const }
  const navigation = { ...state.ui.navigation, notice: null }
  return withPast(withUi(state, { size: { columns, rows }, preferences, navigation }), { outline })
}

const replayInSize = (columns: number, rows: number) => withSize(replayOf(recordOutage()).go('right'), columns, rows)

const lookBackInSize = (columns: number, rows: number) =>
  withSize(
    recordOutage()
      .pass(4 * MINUTE_MS)
      .go(':')
      .type('at 12:00:02')
      .go('enter'),
    columns,
    rows,
  )

const expectAtSize = createFrameCheck({ both: ['past-replay'] })

describe('the frame of the past', () => {
  for (const [columns, rows] of SIZES) {
    test(`in a replay, ${columns}×${rows}`, () => {
      expectAtSize('past-replay', replayInSize(columns, rows))
    })
    test(`while the user looks back, ${columns}×${rows}`, () => {
      expectAtSize('past-looking-back', lookBackInSize(columns, rows))
    })
  }

  test('with the help, which explains the signs of the bar', () => {
    const state = replayInSize(80, 24)
    expectFrame('past-help-80', withUi(state, { navigation: { ...state.ui.navigation, isHelpOpen: true } }))
  })

  test('in ASCII, during playback', () => {
    const state = withPast(replayInSize(80, 24), { isPlaying: true, speed: 10 })
    expectFrame('past-ascii-80', state, { isAscii: true })
  })

  test('shows that the swarm has no leader in the present', () => {
    const app = recordOutage().go(',').pass(1000)
    app.fail({ kind: 'no-leader', how: 'quorum', detail: 'The swarm does not have a leader.' })
    const frame = frameOf(withUi(app.state, { preferences: { ...app.state.ui.preferences, timeZone: 'utc' } }))
    assert.match(frame, /now: ○ no leader/)
    assert.match(frame, /Now: the swarm has no leader; End returns to now/)
    assert.match(frame, / PAST 12:00:02, 2 s ago/)
  })

  test('at a time without a quorum, and at a time without an answer', () => {
    const replay = replayOf(recordOutage()).go('right')
    const since = replay.state.now - 40 * SECOND_MS
    for (const [name, link] of [
      ['no-quorum', { kind: 'no-leader', phase: 'no-quorum', since }],
      [
        'no-answer',
        {
          kind: 'failed',
          problem: { kind: 'unreachable', address: 'm1', detail: 'gone' },
          since,
          retryAt: since + 45_000,
        },
      ],
    ] as const) {
      const state = withSize(replay, 80, 24)
      expectFrame(`past-${name}-80`, withSwarm(state, { polling: { ...state.swarm.polling, link } }))
    }
  })

  test('before the first reading, and while the recording is loaded', () => {
    const app = new AppWithMoments({ hosts: ['ssh://ops@m1'] }).pass(0).remember().pass(1000).answerWith(wellReading)
    assert.match(frameOf(withSize(replayOf(app), 80, 24)), /No data yet at this time: \. steps forward/)
    const opening = new AppWithMoments({ source: { kind: 'recording', name: 'night.jsonl' }, hosts: [] })
    const frame = frameOf({
      ...lookBack(opening.state),
      past: { ...lookBack(opening.state).past, live: null } as State['past'],
    })
    assert.match(frame, /Loading the recording/)
  })

  test('shows the simulated time of a simulation', () => {
    const app = new AppWithMoments().pass(0).answerWith(simulatedReading).readNext(simulatedReading)
    const moment = app.seen.at(-1)?.moment
    assert.ok(moment?.reading)
    const fast = { ...moment, reading: { ...moment.reading, pace: 60 } }
    const looking = app.go(',').press('.')
    const requestId = looking.state.past?.lastRequestId ?? 0
    const at = moment.at + 10_000
    const past = {
      ...looking.state.past,
      pendingSeek: { requestId, target: { kind: 'time', at }, isNewSearch: false },
    }
    const { state } = onMomentFound({ ...looking.state, past: past as State['past'] }, requestId, fast, {
      ...outline,
      to: at,
    })
    assert.match(
      frameOf(withUi(state, { preferences: { ...state.ui.preferences, timeZone: 'utc' } })),
      / PAST 12:10:00, /,
    )
  })

  test('shows how long ago it was in simulated time', () => {
    const app = new AppWithMoments().pass(0).answerWith(simulatedReading).readNext(simulatedReading).go(',')
    const { live } = app.state.past ?? {}
    assert.ok(live?.reading)
    const fast = { ...live, reading: { ...live.reading, pace: 60 } }
    assert.match(frameOf(withPast(app.pass(4000).state, { live: fast })), / PAST \S+, 4 min ago$/m)
  })

  test('names data that was not recorded', () => {
    const replay = replayOf(recordOutage()).go('right')
    const screens = [
      [['3', 'l'], /Log lines are not recorded/],
      [[':', 'n', 'e', 't', 'w', 'o', 'r', 'k', 's', 'enter'], /Not recorded at this time/],
      [['6'], /Not recorded at this time/],
      [['3', 'i'], /environment and arguments are not recorded/],
    ] as const
    for (const [keys, text] of screens) assert.match(frameOf(withSize(replay.copy().press(...keys), 120, 36)), text)
  })

  test('shows that the selected service did not exist yet', () => {
    const app = new AppWithMoments()
      .pass(0)
      .answerWith({ ...wellReading, services: [], tasks: [] })
      .readNext(wellReading)
    app.effects = []
    const frame = frameOf(app.go('3', 'enter', ',').state)
    assert.match(frame, /This service did not exist at this time/)
  })

  test('shows recorded objects, and swarm settings without tokens', () => {
    const network = { Id: 'net1', Name: 'shop', Driver: 'overlay', Scope: 'swarm' }
    const cluster = apiReading(wellReading).info.Swarm?.Cluster
    const app = recordOutage()
    const known = { requestedAt: NOW, receivedAt: NOW, requestId: null, problem: null }
    app.state = withSwarm(app.state, {
      resources: {
        networks: { ...known, ref: { kind: 'networks' }, value: [network] },
        swarm: { ...known, ref: { kind: 'swarm' }, value: { ...cluster, JoinTokens: { Worker: 'SWMTKN-1-abc' } } },
      },
    })
    app.remember()
    const replay = replayOf(app).go('end')
    const inspect = replay.copy().press(':').type('inspect shop').press('enter')
    assert.match(frameOf(withSize(inspect, 120, 36)), /Driver: overlay/)
    const swarm = frameOf(withSize(replay.copy().press('6', 'v', 'end'), 120, 50))
    assert.match(swarm, /tokens are not recorded/)
    assert.doesNotMatch(swarm, /SWMTKN/)
  })
})
