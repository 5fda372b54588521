import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { displayNow } from '../../../../source/dashboard/state/clock.ts'
import { isSimulated } from '../../../../source/dashboard/state/simulation.ts'
import type { Settings } from '../../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { ApiSimulation } from '../../../../source/swarm/api/simulation.ts'
import { apiInfo, apiManager, apiNode, NOW, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { apiMachine, apiSimulation, simulatedReading } from '../../../helpers/builders/simulation.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const WITH_CONTROL: Partial<Settings> = { hosts: ['unix:///sim/m1.sock'], controlSockets: ['/sim/control.sock'] }

/** Opens a simulation whose control socket has sent this status. */
function openSimulation(
  status: Partial<ApiSimulation> = {},
  reading = simulatedReading,
  settings: Partial<Settings> = {},
) {
  const app = appWith(reading, { ...WITH_CONTROL, ...settings }).pass(0)
  const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
  app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation(status) })
  app.effects = []
  return app
}

/** The clock changes and faults that were sent to the simulation since the last call. */
function takeCommands(app: App): readonly unknown[] {
  const commands = app.effects.flatMap((effect): readonly unknown[] => {
    if (effect.kind === 'change-clock') return [effect.change]
    return effect.kind === 'strike' ? [`${effect.fault.action} ${effect.fault.machine}`] : []
  })
  app.effects = []
  return commands
}

describe('a simulation', () => {
  test('is queried every second through the control socket of its host', () => {
    const app = appWith(simulatedReading, WITH_CONTROL)
    app.pass(0)
    assert.deepEqual(
      app.effects.filter(effect => effect.kind === 'look-at-simulation'),
      [{ kind: 'look-at-simulation', requestId: 1, controlSocket: '/sim/control.sock' }],
    )
    app.happen({ kind: 'simulation-unavailable', requestId: 1 })
    app.effects = []
    app.pass(1000)
    assert.ok(app.effects.some(effect => effect.kind === 'look-at-simulation' && effect.requestId === 2))
  })

  test('without a control socket is recognized, but cannot be controlled', () => {
    const app = appWith(simulatedReading, { hosts: ['tcp://m1:2375'], controlSockets: [null] }).pass(0)
    assert.equal(app.state.swarm.simulation, null)
    assert.equal(isSimulated(app.state), true)
    assert.match(app.press(']').notice, /Can't control this simulation/)
  })

  test('is required by the keys K, S and X', () => {
    const app = appWith(wellReading, WITH_CONTROL).pass(0).press('2')
    assert.equal(isSimulated(app.state), false)
    for (const key of ['K', 'S', 'X']) {
      assert.match(app.press(key).notice, /^. only works (in simulations. This is a real swarm|on a simulated node)\./)
    }
    assert.deepEqual(takeCommands(app), [])
  })

  test('that the dashboard has started is queried before the first reading', () => {
    const own: Partial<Settings> = { ...WITH_CONTROL, source: { kind: 'simulator', name: 'quiet-day' } }
    const app = appWith(simulatedReading, own)
    assert.equal(app.state.swarm.simulation?.lastRequestId, 1)
  })
})

describe('simulated time', () => {
  test('can be paused, resumed and advanced by one step', () => {
    const app = openSimulation()
    assert.deepEqual(takeCommands(app.press('\\', '\\', '.')), [
      { isPaused: true },
      { isPaused: false },
      { isPaused: true, stepMs: 1000 },
    ])
  })

  test('changes its speed in steps, also before the last change is confirmed', () => {
    const app = openSimulation({ speed: 1 })
    assert.deepEqual(
      takeCommands(app.press(']', ']', ']', '[', '[', '[', '[')),
      [2, 5, 10, 5, 2, 1, 0.5].map(speed => ({ speed })),
    )
    assert.deepEqual(takeCommands(openSimulation({ speed: 3 }).press(']', '[')), [{ speed: 5 }, { speed: 2 }])
  })

  test('has a minimum and a maximum speed', () => {
    assert.match(openSimulation({ speed: 1000 }).press(']').notice, /maximum/)
    assert.match(openSimulation({ speed: 0.1 }).press('[').notice, /minimum/)
  })

  test('keeps the requested speed when an older status arrives', () => {
    const app = openSimulation({ speed: 1 }).pass(1000)
    const look = app.state.swarm.simulation?.lastRequestId ?? -1
    app.press(']').happen({ kind: 'simulation-reported', requestId: look, simulation: apiSimulation({ speed: 1 }) })
    assert.equal(app.state.swarm.simulation?.status?.speed, 2)
  })

  test('shows why a change was refused', () => {
    const app = openSimulation().press(']')
    const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
    assert.equal(app.happen({ kind: 'clock-refused', requestId, text: 'too fast' }).notice, 'too fast')
  })
})

test('states and events in a simulation have simulated times', () => {
  const after = (ms: number, state: 'ready' | 'down'): Partial<ApiReading> => ({
    ...simulatedReading,
    info: apiInfo({ ...simulatedReading.info, SystemTime: new Date(NOW + ms).toISOString() }),
    nodes: [
      apiManager('m1', { isLeader: true }),
      { ...apiNode({ name: 'w1', state }), UpdatedAt: timeAgo(5 * SECOND_MS - ms) },
    ],
  })
  const app = openSimulation({ speed: 100 }, after(0, 'ready'))
  app.readNext(after(100 * SECOND_MS, 'down'))
  const { statusTimes, journal } = app.state.swarm
  assert.equal(statusTimes.leader?.since, NOW)
  const down = Object.values(statusTimes.nodes).find(node => node.state === 'down')
  assert.equal(down?.stateSince, NOW + 100 * SECOND_MS)
  assert.deepEqual(
    journal.map(({ at }) => at),
    [NOW + 95 * SECOND_MS],
  )
})

test('a failover in a simulation only reports the machine that stopped responding', () => {
  const hosts = ['unix:///sim/m1.sock', 'unix:///sim/m2.sock']
  const app = openSimulation({}, simulatedReading, {
    hosts,
    controlSockets: ['/sim/control.sock', '/sim/control.sock'],
  })
  app.pass(1000).fail({ kind: 'no-socket', path: '/sim/m1.sock' })
  assert.deepEqual(app.journal(), ['m1 stopped responding'])
})

describe('a simulated machine', () => {
  test('can be killed, started and cut off with a key', () => {
    const app = openSimulation().press('2', 'G')
    assert.deepEqual(takeCommands(app.press('K', 'S', 'X')), ['kill w2', 'start w2', 'cut w2'])
    app.happen({ kind: 'fault-injected', fault: { kind: 'fault', action: 'kill', nodeId: 'n', machine: 'w2' } })
    assert.equal(app.notice, 'machine w2 killed')
    assert.deepEqual(app.journal(), ['machine w2 killed'])
  })

  test('is reconnected with the key that cuts it off', () => {
    const app = openSimulation({ machines: [apiMachine({ name: 'w2', isCut: true })] }).press('2', 'G', 'X')
    assert.deepEqual(takeCommands(app), ['heal w2'])
  })

  test('shows why a fault was refused', () => {
    const fault = { kind: 'fault', action: 'kill', nodeId: 'n', machine: 'w2' } as const
    assert.equal(openSimulation().happen({ kind: 'fault-refused', fault, text: 'w2 is off' }).notice, 'w2 is off')
  })

  test('needs a confirmation if the quorum would be lost, with No preselected', () => {
    const nodes = [
      apiManager('m1', { isLeader: true }),
      apiManager('m2', { reachability: 'unreachable' }),
      apiManager('m3'),
    ]
    for (const [key, command] of [
      ['K', 'kill m1'],
      ['X', 'cut m1'],
    ] as const) {
      const app = openSimulation({}, { ...simulatedReading, nodes }).press('2', key)
      const question = app.state.swarm.operations.question?.question
      assert.match(question?.consequences[0]?.text ?? '', /^Loses the quorum \(1 of 3 managers reachable, majority 2/)
      assert.deepEqual(question?.commands, [`swarmtop machine ${command} --listen /sim`])
      assert.deepEqual(takeCommands(app), [])
      assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
      assert.deepEqual(takeCommands(app.consider().press('y')), [command])
    }
  })

  test('counts as off right after it was killed, before the next reading', () => {
    const app = openSimulation().press('2', 'j', 'K', 'j', 'K')
    assert.deepEqual(takeCommands(app), ['kill m2'])
    assert.match(app.state.swarm.operations.question?.question.title ?? '', /Kill the machine m3/)
  })

  test('counts as off or cut off by the status of the simulation, before its node is Down', () => {
    for (const fault of [{ power: 'off' }, { power: 'booting' }, { isCut: true }] as const) {
      const machines = [apiMachine({ name: 'm1' }), apiMachine({ name: 'm2', ...fault }), apiMachine({ name: 'm3' })]
      const app = openSimulation({ machines }).press('2', 'K')
      assert.match(app.state.swarm.operations.question?.question.title ?? '', /Kill the machine m1/)
      assert.deepEqual(takeCommands(app.press('n', 'j', 'K')), [])
    }
  })

  test('is queried again after a refused fault', () => {
    const app = openSimulation().press('2', 'G', 'K')
    const fault = { kind: 'fault', action: 'kill', nodeId: 'n', machine: 'w2' } as const
    app.happen({ kind: 'fault-refused', fault, text: 'w2 is already off' })
    app.effects = []
    assert.ok(app.pass(0).effects.some(({ kind }) => kind === 'look-at-simulation'))
  })

  test('needs no confirmation when the quorum no longer depends on it', () => {
    const nodes = (isReachable: boolean): ApiReading['nodes'] => [
      apiManager('m1', { isLeader: true }),
      apiManager('m2', { reachability: isReachable ? 'reachable' : 'unreachable' }),
      apiManager('m3'),
    ]
    const app = openSimulation({}, { ...simulatedReading, nodes: nodes(false) }).press('2', 'K')
    app.readNext({ ...simulatedReading, nodes: nodes(true) })
    assert.equal(app.state.swarm.operations.question, null)
  })

  test('can be started while the swarm has no leader', () => {
    const app = openSimulation().press('2')
    app.pass(1000).fail({ kind: 'no-leader', how: 'quorum', detail: '' })
    assert.deepEqual(takeCommands(app.press('S')), ['start m1'])
  })

  test('cannot be killed with --read-only', () => {
    const app = openSimulation({}, simulatedReading, { isReadOnly: true }).press('2', 'G', 'K')
    assert.match(app.notice, /--read-only/)
    assert.deepEqual(takeCommands(app), [])
  })
})

describe('the clock of a simulation', () => {
  const clock = ({ state }: App) => new Date(displayNow(state)).toISOString().slice(11, 19)

  test('continues from the last status while no engine answers', () => {
    const app = openSimulation({ speed: 5 })
    app.pass(1000)
    assert.equal(clock(app), '12:00:05')
    const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
    app.happen({
      kind: 'simulation-reported',
      requestId,
      simulation: apiSimulation({ speed: 5, now: '2026-11-21T12:00:07Z' }),
    })
    assert.equal(clock(app.pass(1000)), '12:00:12')
  })

  test('never goes back when the simulation slows down, pauses or cannot be reached', () => {
    const app = openSimulation({ speed: 5 }).pass(8000)
    assert.equal(clock(app), '12:00:40')
    assert.equal(clock(app.press('[')), '12:00:40')
    assert.equal(clock(app.pass(1000)), '12:00:42')
    assert.equal(clock(app.press('\\')), '12:00:42')
    assert.equal(clock(app.pass(5000)), '12:00:42')
    const requestId = app.press('\\').pass(2000).state.swarm.simulation?.lastRequestId ?? -1
    assert.equal(clock(app), '12:00:46')
    assert.equal(clock(app.happen({ kind: 'simulation-unavailable', requestId })), '12:00:46')
    assert.equal(clock(app.pass(1000)), '12:00:47')
  })
})
