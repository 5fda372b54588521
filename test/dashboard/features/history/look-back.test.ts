import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { visibleRecoveryCard } from '../../../../source/dashboard/features/recovery/recovery.ts'
import { selectedId } from '../../../../source/dashboard/screens/registry.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { liveStateOf } from '../../../../source/dashboard/state/live-state.ts'
import { apiManager, apiNode, NOW, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { simulatedReading } from '../../../helpers/builders/simulation.ts'
import { placeOfContext } from '../../../helpers/dashboard/app.ts'
import { AppWithMoments } from '../../../helpers/dashboard/app-with-moments.ts'

/** Records six readings, one per second. w2 is down in the third and the fourth. */
function recordOutage(): AppWithMoments {
  const app = new AppWithMoments().pass(0).answerWith(wellReading)
  app.readNext(wellReading).readNext(withoutW2).readNext(withoutW2).readNext(wellReading).readNext(wellReading)
  app.effects = []
  return app
}

const withoutW2 = {
  ...wellReading,
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiManager('m2'),
    apiManager('m3'),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2', state: 'down' }),
  ],
}

/** The displayed time in seconds after the first reading, and the displayed state of w2. */
const displayed = ({ state }: AppWithMoments) => [
  (state.now - NOW) / 1000,
  state.swarm.reading?.cluster.nodes.find(({ name }) => name === 'w2')?.node.state,
]

const pastOf = ({ state }: AppWithMoments) => state.past

describe('looking back', () => {
  test('starts with a comma, and goes from reading to reading', () => {
    const app = recordOutage()
    assert.deepEqual(displayed(app.go(',')), [4, 'ready'])
    assert.deepEqual(displayed(app.go(',')), [3, 'down'])
    assert.deepEqual(displayed(app.go('.')), [4, 'ready'])
  })

  test('handles each of several keys that are pressed at once', () => {
    const app = recordOutage().press(',', ',', ',')
    for (let answer = 0; answer < 3; answer += 1) app.settle()
    assert.deepEqual(displayed(app), [2, 'down'])
  })

  test('goes from event to event with the arrow keys', () => {
    const app = recordOutage().go(',', ',')
    assert.deepEqual(displayed(app.go('left')), [2, 'down'])
    assert.deepEqual(displayed(app.go('right')), [4, 'ready'])
    assert.match(app.go('right').notice, /Nothing further/)
  })

  test('ends with End, on the same screen', () => {
    const app = recordOutage().go(',', ',', '2', 'end')
    assert.equal(app.state.past, null)
    assert.deepEqual(displayed(app), [5, 'ready'])
    assert.equal(app.view.screen.kind, 'nodes')
  })

  test('returns with q or Esc to the previous screen, and then to the present', () => {
    for (const key of ['q', 'esc']) {
      const app = recordOutage().go(',', '2', key)
      assert.deepEqual(displayed(app), [4, 'ready'])
      assert.deepEqual(displayed(app.go(key)), [5, 'ready'])
      assert.equal(pastOf(app), null)
      assert.equal(app.state.ui.isQuitting, false)
    }
    assert.equal(recordOutage().go(',', 'q', 'q').state.ui.isQuitting, true)
  })

  test('starts at a connection failure that is later than the last reading', () => {
    const app = recordOutage()
    app.pass(20_000).fail({ kind: 'refused', address: 'm1:2375' }).remember().pass(5000)
    const failedAt = app.seen.at(-1)?.moment.at
    assert.deepEqual([app.go(',').state.now, app.state.swarm.polling.link.kind], [failedAt, 'failed'])
  })

  test('pauses the screen of a real swarm with a backslash', () => {
    const app = recordOutage().go('\\')
    app.readNext(withoutW2)
    assert.deepEqual(displayed(app), [5, 'ready'])
    assert.deepEqual(displayed(app.go('end')), [6, 'down'])
  })

  test('stops the displayed time, but not the clock of the present', () => {
    const app = recordOutage().go(',').pass(60_000)
    assert.equal(app.state.now, NOW + 4000)
    assert.equal(app.state.past?.realNow, NOW + 65_000)
  })

  test('hides a notice after a while, although the displayed time is stopped', () => {
    const app = recordOutage().go(',', '2', 'd')
    assert.match(app.notice, /you can't change anything/)
    assert.equal(app.pass(11_000).notice, '')
  })

  test('keeps a node selected across moments in which it did not exist yet', () => {
    const alone = { ...wellReading, nodes: wellReading.nodes?.slice(0, 2) ?? [] }
    const app = new AppWithMoments().pass(0).answerWith(alone).readNext(wellReading).readNext(wellReading)
    app.effects = []
    app.go('2', 'G', ',', ',')
    assert.equal(app.state.swarm.reading?.cluster.nodes.length, 2)
    assert.equal(selectedId(app.go('.').state, 'nodes'), nodeIdOf('w2'))
  })

  test('stays at the same moment when the terminal is resized', () => {
    const app = recordOutage().go(',').happen({ kind: 'resized', columns: 90, rows: 20 })
    assert.deepEqual([app.state.ui.size, app.state.now], [{ columns: 90, rows: 20 }, NOW + 4000])
  })

  test('ends when the program has changed to another docker context', () => {
    const app = recordOutage().press(':').type('ctx prod').press('enter').go(',')
    const change = app.state.ui.contextChange
    assert.ok(change?.kind === 'under-way')
    app.happen({ kind: 'context-changed', requestId: change.requestId, connection: placeOfContext('prod') })
    assert.equal(app.state.past, null)
    assert.equal(app.state.swarm.reading, null)
  })

  test('does not start without a reading, and shows a notice', () => {
    const app = new AppWithMoments().pass(0).go(',')
    assert.equal(app.state.past, null)
    assert.notEqual(app.notice, '')
  })

  test('uses the playback keys of a simulation only after a comma', () => {
    const app = new AppWithMoments({ source: { kind: 'simulator', name: 'quiet-day' } })
      .pass(0)
      .answerWith(simulatedReading)
    app.readNext(simulatedReading).go('\\', '[', '.')
    assert.equal(pastOf(app), null)
    app.go(',', '\\')
    assert.equal(pastOf(app)?.isPlaying, true)
  })

  test('shows a notice for screen keys under the recovery card, while ? and End still work', () => {
    const app = recordOutage().go(',')
    const { polling } = app.state.swarm
    app.state = withSwarm(app.state, {
      polling: { ...polling, link: { kind: 'no-leader', phase: 'no-quorum', since: NOW } },
    })
    const { kind } = app.view.screen
    assert.notEqual(visibleRecoveryCard(app.state), null)
    for (const key of ['2', '3', 'down', 'shift+tab']) {
      assert.equal(app.press(key).view.screen.kind, kind, key)
      assert.match(app.notice, /does nothing here. Esc closes this card, Ctrl\+C quits.$/, key)
    }
    assert.equal(app.press('?').state.ui.navigation.isHelpOpen, true)
    assert.equal(app.press('esc').go('end').state.past, null)
  })

  test('is suggested when [, ] or . is pressed in the present', () => {
    for (const key of ['[', ']', '.'])
      assert.equal(recordOutage().press(key).notice, 'You are looking at the present: , goes back in time')
  })
})

describe('while the user looks back', () => {
  test('the swarm is still read, and End shows the latest reading', () => {
    const app = recordOutage().go(',')
    app.readNext(withoutW2)
    assert.deepEqual(displayed(app), [4, 'ready'])
    assert.equal(
      liveStateOf(app.state).swarm.reading?.cluster.nodes.find(({ name }) => name === 'w2')?.node.state,
      'down',
    )
    assert.deepEqual(displayed(app.go('end')), [6, 'down'])
  })

  test('a notice reports that the quorum is lost in the present', () => {
    const app = recordOutage().go(',').refuse(91)
    assert.equal(app.notice, 'Now: quorum lost; End returns to now')
    assert.equal(app.state.swarm.polling.link.kind, 'live')
    assert.equal(app.go('end').state.swarm.polling.link.kind, 'no-leader')
  })

  test('a running operation is still tracked, and a notice reports its result', () => {
    const app = recordOutage().go('2').press('d').consider().press('y')
    const operate = app.effects.find(({ kind }) => kind === 'operate')
    assert.ok(operate?.kind === 'operate')
    app.go(',')
    assert.deepEqual(app.state.swarm.operations.running, [])
    const { requestId, operation } = operate
    app.happen({
      kind: 'operation-answered',
      requestId,
      operation,
      outcome: { kind: 'refused', detail: { kind: 'refused', text: 'no' } },
    })
    assert.equal(app.notice, 'Now: drain m1 failed: no; End returns to now')
    assert.deepEqual(app.go('end').state.swarm.operations.running, [])
  })

  test('quitting needs a confirmation if an operation is running', () => {
    const app = recordOutage().go('2').press('d').consider().press('y').go(',').press('ctrl+c')
    assert.equal(app.state.ui.isQuitting, false)
    assert.match(app.notice, /Quit again to confirm/)
    assert.equal(app.press('ctrl+c').state.ui.isQuitting, true)
  })

  test('the swarm is still read after the clock is set back', () => {
    const app = recordOutage().go(',')
    app.now -= 3_600_000
    app.happen({ kind: 'ticked' }).pass(1000).pass(1000)
    assert.ok(app.effects.some(({ kind }) => kind === 'read'))
  })

  test('an open log is followed until its screen is closed, and no other log is opened', () => {
    const app = recordOutage().go('3', 'l').pass(0).go(',').pass(1000)
    assert.ok(liveStateOf(app.state).swarm.log !== null)
    assert.equal(app.state.swarm.log, null)
    app.effects = []
    app.go('esc').pass(1000)
    assert.equal(liveStateOf(app.state).swarm.log, null)
    app.go('l').pass(1000).pass(1000)
    assert.deepEqual(
      app.effects.map(({ kind }) => kind).filter(kind => kind === 'follow-logs' || kind === 'unfollow-logs'),
      ['unfollow-logs'],
    )
  })

  test('opening a screen fetches nothing', () => {
    const app = recordOutage().go(',')
    app.effects = []
    app.press(':').type('networks').go('enter').readNext(wellReading).pass(10_000)
    assert.deepEqual(
      app.effects.filter(({ kind }) => kind === 'fetch'),
      [],
    )
  })
})
