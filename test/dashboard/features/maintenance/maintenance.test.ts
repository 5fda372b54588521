import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createMaintenanceRun,
  setMaintenanceRun,
} from '../../../../source/dashboard/features/maintenance/maintenance-run.ts'
import { goTo } from '../../../../source/dashboard/features/navigation/views.ts'
import { isUseful } from '../../../../source/dashboard/input/key-actions.ts'
import { listMaintenanceSteps } from '../../../../source/dashboard/screens/maintenance/maintenance-steps.ts'
import {
  maintenanceLines,
  maintenanceReminder,
  needsUser,
} from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { selectedId } from '../../../../source/dashboard/screens/registry.ts'
import { explainMaintenance } from '../../../../source/dashboard/terminal/exit-message.ts'
import { LOCK_LABEL } from '../../../../source/operations/maintenance/lock.ts'
import { changeMaintainedNode, proposeMaintenance } from '../../../../source/operations/maintenance/maintenance.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { AppOnSwarm, type CompletedStep } from '../../../helpers/dashboard/app-on-swarm.ts'
import { EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const UPDATE = { Parallelism: 2, Order: 'start-first', Monitor: 1e9, FailureAction: 'pause' } as const

/** Five nodes with node1 as the leader, a service with ten replicas and start-first updates, and two others. */
function busySwarm(): SimulatedSwarm {
  const swarm = simulatedSwarm({ epochMs: EPOCH_MS })
  swarm.create(serviceSpec('api', { replicas: 10, update: UPDATE }))
  swarm.create(serviceSpec('agent', { replicas: 'global' }))
  swarm.create(serviceSpec('cache', { replicas: 1 }))
  swarm.pass(30_000)
  return swarm
}

/** A session on the screen of nodes, with these nodes marked. */
function openNodes(swarm: SimulatedSwarm, ...marked: readonly string[]): AppOnSwarm {
  const session = new AppOnSwarm(swarm).press('2')
  return markNodes(session, marked)
}

function markNodes(session: AppOnSwarm, names: readonly string[]): AppOnSwarm {
  session.press('home')
  for (const { name } of session.app.state.swarm.reading?.cluster.nodes ?? []) {
    if (names.includes(name)) session.press('space')
    else session.press('down')
  }
  return session
}

/** The line of the maintenance screen that shows the keys. */
const readKeyLine = ({ app }: AppOnSwarm): string =>
  maintenanceLines(app.state).find(({ hints }) => hints !== undefined)?.text ?? ''

const findNode = (swarm: SimulatedSwarm, name: string) =>
  swarm.nodes().find(node => node.Description?.Hostname === name)
const lockOn = (swarm: SimulatedSwarm, name: string) => findNode(swarm, name)?.Spec?.Labels?.[LOCK_LABEL]
const availabilityOf = (swarm: SimulatedSwarm, name: string) => findNode(swarm, name)?.Spec?.Availability

const countRunning = (swarm: SimulatedSwarm, service: string) =>
  swarm.tasks(service).filter(({ Status, DesiredState }) => Status?.State === 'running' && DesiredState === 'running')
    .length

/** Waits until the maintenance of the node is over, and skips the rebalance at its end. */
function finishNode(session: AppOnSwarm, name: string, look: () => void = () => {}): void {
  session.passUntil(
    `${name} is over`,
    () => {
      if (session.steps().includes(`${name} spreading`)) session.press('enter')
      return session.steps().includes(`${name} over`)
    },
    look,
  )
}

const ALL_NODES = ['node1', 'node2', 'node3', 'node4', 'node5']

describe('a maintenance of several nodes', () => {
  test('starts with the workers and ends with the leader', () => {
    const swarm = busySwarm()
    const session = openNodes(swarm, ...ALL_NODES).press('M')
    assert.equal(session.phase, 'proposed')
    assert.deepEqual(session.sent, [])
    session.press('enter')
    for (const name of ['node4', 'node5', 'node2', 'node3', 'node1']) {
      session.passUntil(`${name} is in hand`, () => session.steps().includes(`${name} in-hand`))
      assert.equal(availabilityOf(swarm, name), 'drain')
      assert.match(lockOn(swarm, name) ?? '', /^ops@one 2026-/)
      assert.deepEqual(
        swarm.tasks().filter(task => task.NodeID === findNode(swarm, name)?.ID && task.Status?.State === 'running'),
        [],
      )
      swarm.strike(name, 'stop')
      session.pass(20)
      swarm.strike(name, 'start')
      session.pass(20).press('enter')
      finishNode(session, name)
      assert.equal(availabilityOf(swarm, name), 'active')
      assert.equal(lockOn(swarm, name), undefined)
    }
    assert.equal(session.phase, 'over')
    assert.deepEqual([...session.files], [])
    assert.match(session.app.journal().join('\n'), /all maintenance finished: node4, node5, node2, node3, node1/)
  })

  test('never has fewer replicas than desired if it drains gracefully', () => {
    const swarm = busySwarm()
    const session = openNodes(swarm, 'node4', 'node5').press('M', 'g', 'enter')
    const lowest = { running: 10 }
    const look = () => {
      lowest.running = Math.min(lowest.running, countRunning(swarm, 'api'))
    }
    for (const name of ['node4', 'node5']) {
      session.passUntil(`${name} is in hand`, () => session.steps().includes(`${name} in-hand`), look)
      session.press('enter').pass(1, look).press('W')
      finishNode(session, name, look)
    }
    assert.equal(lowest.running, 10)
    assert.deepEqual(
      session.sent.filter(sent => sent.endsWith('4') || sent.endsWith('api')),
      ['pause node4', 'force-update api', 'drain node4', 'activate node4', 'force-update api'],
    )
  })
})

test('a drained manager must stay on if another manager fails', () => {
  const swarm = busySwarm()
  const session = openNodes(swarm, 'node3').press('M', 'enter')
  session.passUntil('node3 is in hand', () => session.steps().includes('node3 in-hand'))
  const readText = () =>
    maintenanceLines(session.app.state)
      .map(({ text }) => text)
      .join('\n')
  assert.match(readText(), /node3 is empty\. Do your work/)
  swarm.strike('node2', 'kill')
  session.pass(30)
  assert.match(readText(), /^node3 is empty, but keep it on: the quorum needs it\nEnter continue/)
})

test('a hold during a drain ends with the key that the panel shows', () => {
  const session = openNodes(busySwarm(), 'node4').press('M', 'enter')
  session.passUntil('it is drained', () => session.steps().includes('node4 draining'))
  const listTexts = () => maintenanceLines(session.app.state).map(({ text }) => text)
  session.press('s').pass(1)
  assert.ok(listTexts().includes('On hold: at your request'))
  assert.ok(listTexts().some(text => text.includes('Enter continue')))
  session.press('enter')
  assert.ok(!listTexts().includes('On hold: at your request'))
  session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
})

test('quitting during a maintenance prints how to continue it', () => {
  const session = openNodes(busySwarm(), 'node4', 'node5').press('M')
  assert.equal(explainMaintenance(session.app.state), null)
  session.press('enter').pass(2)
  assert.equal(
    explainMaintenance(session.app.state),
    'the maintenance of node4, node5 is not finished. To continue it, start swarmtop again',
  )
})

describe('the monitoring of a node that has returned', () => {
  const openWithReturnedNode = () => {
    const session = openNodes(busySwarm(), 'node4').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    return session.press('enter').pass(2)
  }

  test('is not skipped with Enter, which shows the remaining time', () => {
    const session = openWithReturnedNode().press('enter')
    assert.match(session.app.notice, /^Still waiting: node4 is back, \d+ s of monitoring left; W skips the wait$/)
    assert.deepEqual(session.steps(), ['node4 returning'])
    assert.ok(!session.sent.includes('activate node4'))
  })

  test('is skipped with W, which the panel shows', () => {
    const session = openWithReturnedNode()
    const bar = session.app.state.settings.bindings.filter(binding => isUseful(session.app.state, binding))
    assert.ok(bar.some(({ name, keys }) => name === 'skip-check' && keys.includes('W')))
    assert.match(
      maintenanceLines(session.app.state)
        .map(({ text }) => text)
        .join('\n'),
      /W skip the wait/,
    )
    session.press('W').pass(2)
    assert.ok(session.sent.includes('activate node4'))
  })
})

describe('the file of a maintenance', () => {
  test('must be written before anything is sent to the swarm', () => {
    const session = openNodes(busySwarm(), 'node4').press('M')
    session.trouble = 'the disk is full'
    session.press('enter').pass(5)
    assert.deepEqual(session.sent, [])
    assert.match(session.app.state.swarm.maintenance.run?.failedSave?.error ?? '', /the disk is full/)
    session.trouble = null
    session.press('enter').pass(3)
    assert.deepEqual(session.sent, ['drain node4'])
  })

  test('always contains the current steps', () => {
    const session = openNodes(busySwarm(), 'node4').press('M', 'g', 'enter')
    session.passUntil(
      'it is in hand',
      () => session.steps().includes('node4 in-hand'),
      () => {
        const [kept] = session.files.values()
        const { standing: _, ...steps } = kept?.maintenance ?? {}
        assert.deepEqual(steps, session.app.state.swarm.maintenance.run?.maintenance)
      },
    )
  })
})

describe('a maintenance whose session crashes', () => {
  /** A crash after each step is written, and after each operation is sent but before its answer arrives. */
  const CRASHES: readonly (readonly [string, (done: CompletedStep) => boolean])[] = [
    ...(['checks', 'moving', 'draining', 'emptying', 'in-hand', 'returning', 'activating', 'over'] as const).map(
      step =>
        [
          `writing the step ${step}`,
          (done: CompletedStep) => 'written' in done && done.written.nodes[0]?.step === step,
        ] as const,
    ),
    ['writing the service to update', done => 'written' in done && done.written.nodes[0]?.renewing !== null],
    ...(['pause', 'force-update', 'drain', 'activate'] as const).map(
      kind => [`sending ${kind}`, (done: CompletedStep) => 'sent' in done && done.sent === kind] as const,
    ),
  ]

  for (const [crash, dieAt] of CRASHES) {
    test(`after ${crash} is continued by the next session, which repeats no operation`, () => {
      const swarm = busySwarm()
      const first = openNodes(swarm, 'node4', 'node5').press('M', 'g')
      first.dieAt = dieAt
      first.press('enter')
      for (let second = 0; second < 300 && !first.isDead; second += 1) {
        if (['node4 in-hand', 'node4 spreading'].includes(first.steps()[0] ?? '')) first.press('enter')
        first.pass(1)
      }
      assert.ok(first.isDead)
      const second = new AppOnSwarm(swarm, { files: first.files, session: 'two' })
      assert.equal(second.phase, 'found')
      assert.equal(second.app.view.screen.kind, 'maintenance')
      assert.deepEqual(second.sent, [])
      second.press('enter')
      for (const name of ['node4', 'node5']) {
        const has = (step: string) => second.steps().includes(`${name} ${step}`)
        second.passUntil(`${name} is in hand or on its way back`, () =>
          ['in-hand', 'returning', 'spreading', 'over'].some(has),
        )
        if (has('in-hand')) second.press('enter')
        finishNode(second, name)
      }
      const all = [...first.sent, ...second.sent]
      assert.deepEqual(all.slice(0, all.indexOf('pause node5')), [
        'pause node4',
        'force-update api',
        'drain node4',
        'activate node4',
      ])
      assert.deepEqual([...second.files], [])
      assert.equal(lockOn(swarm, 'node4'), undefined)
    })
  }

  test('stops with the reason if someone else has changed its node', () => {
    const swarm = busySwarm()
    const first = openNodes(swarm, 'node4').press('M', 'enter')
    first.passUntil('it is in hand', () => first.steps().includes('node4 in-hand'))
    swarm.changeNode('node4', { Availability: 'active' })
    const second = new AppOnSwarm(swarm, { files: first.files, session: 'two' }).press('enter').pass(2)
    assert.equal(second.held, 'node4 was set to active by someone else')
    assert.match(readKeyLine(second), /^Enter drain again/)
    second.press('enter').passUntil('it is in hand again', () => second.steps().includes('node4 in-hand'))
  })

  test('a session that still runs sends nothing more after another one has taken over', () => {
    const swarm = busySwarm()
    const first = openNodes(swarm, 'node4').press('M', 'enter')
    first.passUntil('it is in hand', () => first.steps().includes('node4 in-hand'))
    const second = new AppOnSwarm(swarm, { files: first.files, session: 'two', alive: new Set(['one']) })
    assert.equal(second.phase, 'elsewhere')
    second.press('enter').pass(2)
    assert.match(second.app.notice + second.phase, /elsewhere/)
    second.press('T').pass(1)
    assert.equal(second.phase, 'going')
    first.press('enter').pass(30)
    assert.match(first.app.state.swarm.maintenance.run?.failedSave?.error ?? '', /another session has taken over/)
    assert.ok(!first.sent.includes('activate node4'))
  })
})

test('the maintenance of another session stays on the screen if its file cannot be read', () => {
  const swarm = busySwarm()
  const first = openNodes(swarm, 'node4').press('M', 'enter').pass(2)
  const second = new AppOnSwarm(swarm, { files: first.files, session: 'two', alive: new Set(['one']) })
  const clusterId = second.app.state.swarm.reading?.cluster.snapshot.clusterId ?? ''
  const error = "Can't read the saved maintenance in /state/maintenance.json: permission denied"
  second.app.happen({ kind: 'maintenance-loaded', clusterId, found: null, error })
  assert.deepEqual([second.phase, second.app.notice], ['elsewhere', error])
})

test('a proposed maintenance requests plans only while its screen is open', () => {
  const session = openNodes(busySwarm(), 'node4').press('M', '2')
  const requestsPlan = () => {
    session.app.effects = []
    session.app.pass(40_000).readNext()
    return session.app.effects.some(({ kind }) => kind === 'request-plan')
  }
  assert.equal(requestsPlan(), false)
  session.app.type(':maintenance').press('enter')
  assert.equal(requestsPlan(), true)
})

test('a second session follows the maintenance of the first one and can continue it when the first one ends', () => {
  const swarm = busySwarm()
  const first = openNodes(swarm, 'node4', 'node5').press('M', 'enter')
  const alive = new Set(['one'])
  const second = new AppOnSwarm(swarm, { files: first.files, session: 'two', alive })
  first.passUntil('it is in hand', () => first.steps().includes('node4 in-hand'))
  second.press('2').pass(6)
  assert.deepEqual(second.steps(), ['node4 in-hand', 'node5 waiting'])
  assert.equal(second.app.view.screen.kind, 'nodes')
  alive.clear()
  second.pass(6)
  assert.equal(second.phase, 'found')
  assert.match(second.app.notice, /is gone/)
})

test('a second session no longer shows the maintenance of the first one when it is over', () => {
  const swarm = busySwarm()
  const first = openNodes(swarm, 'node4').press('M', 'enter')
  const second = new AppOnSwarm(swarm, { files: first.files, session: 'two', alive: new Set(['one']) })
  first
    .press('A')
    .press('A')
    .passUntil('it is over', () => first.phase === 'over')
  assert.match(first.app.journal().join('\n'), /maintenance stopped: no nodes done, skipped node4/)
  second.pass(6)
  assert.equal(second.phase, 'none')
})

describe('the manager to which the session is connected', () => {
  test('can fail during a maintenance, which continues through another manager', () => {
    const swarm = busySwarm()
    const session = new AppOnSwarm(swarm, { machines: ['node2', 'node3'] }).press('2')
    markNodes(session, ['node4']).press('M', 'enter').pass(1)
    swarm.strike('node2', 'kill')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    finishNode(session.press('enter'), 'node4')
    assert.equal(availabilityOf(swarm, 'node4'), 'active')
  })

  test('is not drained without a confirmation if it is the only host', () => {
    const session = new AppOnSwarm(busySwarm(), { machines: ['node1'] }).press('2')
    markNodes(session, ['node1']).press('M', 'enter').pass(2)
    assert.match(
      session.app.state.swarm.operations.question.question.risks[0].text,
      /^You are connected to node1, the only --host/,
    )
    assert.deepEqual(session.sent, [])
  })
})

describe('the quorum', () => {
  test('is protected: no manager is drained while another one is off', () => {
    const swarm = busySwarm()
    const session = openNodes(swarm, 'node2', 'node3').press('M', 'enter')
    session.passUntil('node2 is in hand', () => session.steps().includes('node2 in-hand'))
    swarm.strike('node2', 'stop')
    session
      .pass(15)
      .press('x')
      .passUntil('node2 is over', () => session.steps().includes('node2 over'))
      .pass(3)
    assert.match(session.held, /^Without node3 you lose the quorum/)
    assert.equal(availabilityOf(swarm, 'node3'), 'active')
    session.press('enter').pass(3)
    assert.match(session.held, /^Without node3 you lose the quorum/)
    swarm.strike('node2', 'start')
    session
      .pass(20)
      .press('enter')
      .passUntil('node3 is in hand', () => session.steps().includes('node3 in-hand'))
  })
})

describe('two operators', () => {
  test('see who maintains a node, and the second one can take it over only with T', () => {
    const swarm = busySwarm()
    const first = openNodes(swarm, 'node4').press('M', 'enter')
    first.passUntil('it is in hand', () => first.steps().includes('node4 in-hand'))
    const second = new AppOnSwarm(swarm, { session: 'two' }).press('2')
    markNodes(second, ['node4']).press('M', 'enter').pass(2)
    assert.match(second.held, /^node4 is in maintenance by ops@one since 2026-/)
    second.press('enter').pass(2)
    assert.match(second.held, /^node4 is in maintenance by ops@one/)
    assert.deepEqual(second.sent, [])
    assert.match(readKeyLine(second), /T take over/)
    second.press('T').passUntil('it is in hand', () => second.steps().includes('node4 in-hand'))
    first.pass(2)
    assert.equal(first.held, 'node4 was taken over by ops@two')
    assert.match(readKeyLine(first), /T take over/)
  })

  test('are not offered another takeover after the first one', () => {
    const swarm = busySwarm()
    const first = openNodes(swarm, 'node3').press('M', 'enter')
    first.passUntil('it is in hand', () => first.steps().includes('node3 in-hand'))
    const second = new AppOnSwarm(swarm, { session: 'two' }).press('2')
    markNodes(second, ['node3']).press('M', 'enter').pass(2)
    swarm.strike('node2', 'kill')
    second.pass(30).press('T').pass(2)
    assert.match(second.held, /^Without node3 you lose the quorum/)
    assert.match(readKeyLine(second), /^Enter retry {2}x skip/)
  })
})

describe('a running maintenance', () => {
  test('activates the node again when it is aborted with A', () => {
    const swarm = busySwarm()
    const session = openNodes(swarm, 'node4', 'node5').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    session
      .press('A')
      .press('A')
      .passUntil('it is over', () => session.phase === 'over')
    assert.equal(availabilityOf(swarm, 'node4'), 'active')
    assert.equal(lockOn(swarm, 'node4'), undefined)
    assert.ok(!session.sent.some(sent => sent.endsWith('node5')))
    const { run } = session.app.state.swarm.maintenance
    assert.ok(run !== null)
    const currentSteps = run.maintenance.nodes.map(
      node => listMaintenanceSteps(run, node, session.app.state.swarm.reading.cluster).at,
    )
    assert.deepEqual(currentSteps, [-1, -1], 'no step is ticked off that nobody has taken')
  })

  test('leaves the node drained and unlocked when it is aborted with L', () => {
    const swarm = busySwarm()
    const session = openNodes(swarm, 'node4').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    session
      .press('A')
      .press('L')
      .passUntil('it is over', () => session.phase === 'over')
    assert.equal(availabilityOf(swarm, 'node4'), 'drain')
    assert.equal(lockOn(swarm, 'node4'), undefined)
  })

  test('continues if the user does not confirm the abort', () => {
    const session = openNodes(busySwarm(), 'node4').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    for (const key of ['s', 'enter', 'x', 'down', '3', 'esc']) {
      session.press('A').press(key)
      const { run } = session.app.state.swarm.maintenance
      assert.deepEqual([key, run?.isConfirmingAbort, run?.maintenance.held, run?.phase], [key, false, null, 'going'])
      session.press(':', ...'maintenance', 'enter')
    }
    assert.deepEqual(session.steps(), ['node4 in-hand'])
  })

  test('leaves a node drained that was already drained before', () => {
    const swarm = busySwarm()
    swarm.changeNode('node4', { Availability: 'drain' })
    swarm.pass(20_000)
    const session = openNodes(swarm, 'node4').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    session.press('enter').passUntil('it is over', () => session.phase === 'over')
    assert.equal(availabilityOf(swarm, 'node4'), 'drain')
    assert.equal(lockOn(swarm, 'node4'), undefined)
  })

  test('ignores a key right after the screen has changed', () => {
    const session = openNodes(busySwarm(), 'node4').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    session.app.press('enter')
    assert.deepEqual(session.steps(), ['node4 in-hand'])
  })

  test('accepts keys after the clock was set back by an hour', () => {
    const session = openNodes(busySwarm(), 'node4').press('M', 'enter')
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    session.app.now -= 3_600_000
    session.app.happen({ kind: 'ticked' })
    session.press('s')
    assert.equal(session.app.state.swarm.maintenance.run?.maintenance.held?.by, 'person')
  })

  test('shows a reminder on other screens, also when it waits for the user', () => {
    const session = openNodes(busySwarm(), 'node4').press('M', 'enter', '3')
    const readReminder = () => maintenanceReminder(session.app.state)?.text
    assert.match(readReminder() ?? '', /^maintenance of node4: /)
    assert.equal(needsUser(session.app.state), false)
    session.passUntil('it is in hand', () => session.steps().includes('node4 in-hand'))
    assert.equal(readReminder(), 'maintenance of node4: your turn')
    assert.equal(needsUser(session.app.state), true)
    session.press('2', 'M')
    assert.equal(readReminder(), undefined)
  })

  test('a read-only session opens the screen but starts nothing', () => {
    const swarm = busySwarm()
    openNodes(swarm, 'node4').press('M', 'enter').pass(5)
    const watcher = new AppOnSwarm(swarm, { session: 'two', settings: { isReadOnly: true } })
    watcher.type(':maintenance').press('enter').pass(1)
    assert.equal(watcher.phase, 'none')
    assert.equal(watcher.app.view.screen.kind, 'maintenance')
    watcher.press('enter')
    assert.deepEqual(watcher.sent, [])
  })
})

test('the maintenance screen selects the node that is in progress', () => {
  const { nodes } = clusterOf(wellReading)
  const proposed = proposeMaintenance(nodes, { clusterId: 'c', by: 'ops', startedAt: NOW, manner: 'plain' })
  const [first, second] = proposed.nodes.map(({ nodeId }) => nodeId)
  const midway = changeMaintainedNode(changeMaintainedNode(proposed, first ?? '', { step: 'over' }), second ?? '', {
    step: 'in-hand',
  })
  const state = goTo(setMaintenanceRun(stateOf({ reading: wellReading }), createMaintenanceRun(midway, 'found', NOW)), {
    kind: 'maintenance',
  })
  assert.equal(selectedId(state, 'maintenance'), second)
})

test('a node that is back is monitored again after a pause of swarmtop', () => {
  const swarm = busySwarm()
  const session = openNodes(swarm, 'node4').press('M', 'enter')
  session.passUntil('node4 is in hand', () => session.steps().includes('node4 in-hand'))
  session.press('enter').pass(10)
  swarm.pass(60_000)
  session.app.pause(60_000)
  assert.deepEqual(session.pass(10).steps(), ['node4 returning'])
  finishNode(session, 'node4')
})

describe('the maintenance of a scenario', () => {
  const rename = (swarm, scenario) => {
    for (const { engineLabels } of Object.values(swarm.simulator.world.machines)) {
      if (scenario === '') delete engineLabels['swarmtop.simulation']
      else engineLabels['swarmtop.simulation'] = scenario
    }
    return swarm
  }
  const begin = () => openNodes(rename(busySwarm(), 'one'), 'node5').press('M', 'enter')

  test('opens again only there, and not in a scenario or a real swarm with the same cluster ID', () => {
    const { files } = begin()
    const phaseIn = scenario =>
      new AppOnSwarm(rename(busySwarm(), scenario), { files }).app.state.swarm.maintenance.run?.phase
    assert.deepEqual(['other', '', 'one'].map(phaseIn), [undefined, undefined, 'found'])
  })

  test('does not open in a scenario of the same name with other machines', () => {
    const other = rename(busySwarm(), 'one')
    other.simulator.world.scenarioId = simulatedSwarm({ workers: 3 }).simulator.world.scenarioId
    const first = begin()
    const { swarm } = new AppOnSwarm(other, { files: first.files }).app.state
    assert.equal(swarm.maintenance.requestedClusterId, first.app.state.swarm.maintenance.requestedClusterId)
    assert.equal(swarm.maintenance.run, null)
  })

  test('does not continue if another scenario answers on the same socket', () => {
    const session = begin()
    rename(session.swarm, 'other')
    session.press('R').pass(60)
    assert.equal(session.app.state.swarm.maintenance.run, null)
    assert.equal(session.files.size, 1)
  })
})
