import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { selectedCardLine, visibleRecoveryCard } from '../../../../source/dashboard/features/recovery/recovery.ts'
import type { Settings } from '../../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { ApiMachine } from '../../../../source/swarm/api/simulation.ts'
import { apiManager, apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { apiMachine, apiSimulation, simulatedReading } from '../../../helpers/builders/simulation.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const SIMULATION_SETTINGS: Partial<Settings> = { hosts: ['unix:///sim/m1.sock'], controlSockets: ['/sim/control.sock'] }

const off = (name: string): ApiMachine => apiMachine({ name, power: 'off' })
const on = (name: string, address = '10.0.0.1'): ApiMachine => apiMachine({ name, address })

/** Fails readings until the recovery card appears. */
function loseQuorum(app: App): App {
  app.refuse(app.state.swarm.simulation === null ? 91 : 1)
  app.effects = []
  return app
}

function loseSimulatedQuorum(machines: readonly ApiMachine[] = [on('m1'), off('m2'), off('m3')], settings = {}): App {
  const app = appWith(simulatedReading, { ...SIMULATION_SETTINGS, ...settings }).pass(0)
  const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
  app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation({ machines }) })
  return loseQuorum(app)
}

const loseRealQuorum = () => loseQuorum(appWith(wellReading))

/** A reading after a new cluster was forced on m1. */
const readingAfterForcing = (...others: Required<ApiReading>['nodes']): Partial<ApiReading> => ({
  ...simulatedReading,
  nodes: [apiManager('m1', { isLeader: true }), ...others, apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
})
const formerManager = (name: string) => apiManager(name, { reachability: null, state: 'down' })

const listChoices = ({ state }: App) => {
  const card = visibleRecoveryCard(state)
  return card?.kind === 'lost' ? card.choices.map(({ text: words }) => words) : null
}
const listSteps = ({ state }: App) => {
  const card = visibleRecoveryCard(state)
  return card?.kind === 'remaining' ? card.steps.map(({ isDone, text }) => `${isDone ? 'x' : ' '} ${text}`) : null
}

describe('the card about a lost quorum', () => {
  test('only copies the recovery command in a real swarm', () => {
    const app = loseRealQuorum()
    assert.deepEqual(listChoices(app), [])
    app.press('enter', 'c')
    assert.deepEqual(app.asked(), ['copy'])
    assert.equal(app.state.swarm.operations.question, null)
    assert.equal(
      app.notice,
      'Copied. Run only if docker node ls fails on all managers, and only on m1: docker swarm init --force-new-cluster --advertise-addr 10.0.0.1',
    )
  })

  test('shows what to do after a new cluster with Tab, where Enter runs nothing', () => {
    const app = loseSimulatedQuorum().press('tab')
    assert.match(frameOf(app.state), /drops --data-path-addr.*1\. Remove m2 and m3.*2\. Promote workers/s)
    assert.deepEqual(app.press('enter').effects, [])
    assert.match(frameOf(app.press('tab').state), /1\. Run docker node ls/)
  })

  test('offers to start or reconnect managers in a simulation, or to force a new cluster', () => {
    const machines = [on('m1'), off('m2'), apiMachine({ name: 'm3', isCut: true })]
    assert.deepEqual(listChoices(loseSimulatedQuorum(machines)), [
      'start m2',
      'heal the network of m3',
      'force a new cluster on m1',
    ])
    assert.deepEqual(
      listChoices(loseSimulatedQuorum([on('m1'), apiMachine({ name: 'm2', power: 'booting' }), off('m3')])),
      ['start m3', 'force a new cluster on m1'],
    )
  })

  test('starts the selected machine with Enter, without a question', () => {
    const app = loseSimulatedQuorum().press('down', 'enter')
    assert.deepEqual(
      app.effects.map(effect =>
        effect.kind === 'strike' ? `${effect.fault.action} ${effect.fault.machine}` : effect.kind,
      ),
      ['start m3'],
    )
  })

  test('moves its selection with the arrow keys and stops at the first choice', () => {
    const app = loseSimulatedQuorum().press('down', 'down')
    const card = visibleRecoveryCard(app.state)
    assert.ok(card !== null)
    assert.equal(selectedCardLine(app.state, card), `force ${nodeIdOf('m1')}`)
    app.press('up', 'up', 'up')
    assert.equal(selectedCardLine(app.state, card), `start ${nodeIdOf('m2')}`)
  })

  test('offers no choices with --read-only, but copies the command', () => {
    const app = loseSimulatedQuorum(undefined, { isReadOnly: true })
    assert.deepEqual(listChoices(app), [])
    assert.deepEqual(app.press('enter', 'c').asked(), ['copy'])
  })

  test('stays under the help, and closes for a command', () => {
    const app = loseSimulatedQuorum().press('?')
    assert.equal(app.state.ui.navigation.isHelpOpen, true)
    assert.notEqual(visibleRecoveryCard(app.press('esc').state), null)
    assert.equal(visibleRecoveryCard(app.press(':').state), null)
    assert.equal(app.type('nodes').press('enter').view.screen.kind, 'nodes')
  })

  test('blocks the keys of the screen below', () => {
    const app = loseSimulatedQuorum().press('2')
    for (const key of ['K', 'S', 'X', 'd', 'ctrl+d', 'shift+tab', '3', 'q']) {
      app.press(key)
      assert.match(app.notice, /does nothing here. Esc closes this card, Ctrl\+C quits.$/, key)
    }
    assert.deepEqual(app.effects, [])
    assert.equal(app.state.swarm.operations.question, null)
    assert.notEqual(visibleRecoveryCard(app.state), null)
  })

  test('closes with Esc and opens again with :recovery', () => {
    const app = loseSimulatedQuorum().press('esc')
    assert.equal(visibleRecoveryCard(app.state), null)
    app.press(':').type('recovery').press('enter')
    assert.equal(visibleRecoveryCard(app.state)?.kind, 'lost')
  })

  test(':recovery reports that the swarm has a quorum', () => {
    assert.match(
      appWith(wellReading).press(':').type('recovery').press('enter').notice,
      /^Nothing to recover: the swarm has a quorum$/,
    )
  })

  test(':recovery never reports a quorum without data from the swarm', () => {
    const runRecovery = (app: App) => app.press(':').type('recovery').press('enter').notice
    assert.equal(runRecovery(new App().pass(0)), "Can't check the quorum: no data from the swarm")
    assert.equal(
      runRecovery(new App().pass(0).refuse(91)),
      'The quorum is lost. Start, reconnect or unlock more than half of the managers.',
    )
  })
})

describe('a new cluster', () => {
  const askForNewCluster = () => loseSimulatedQuorum().press('down', 'down', 'enter').consider()

  test('is forced on the remaining manager after the user has typed its name', () => {
    const app = askForNewCluster()
    assert.equal(app.state.swarm.operations.question?.question.title, 'Force a new cluster on m1?')
    app.press('y', 'enter')
    assert.deepEqual(app.asked(), [])
    app.press('backspace').type('m1').press('enter')
    assert.deepEqual(app.effects, [
      {
        kind: 'force-new-cluster',
        controlSocket: '/sim/control.sock',
        newCluster: { kind: 'new-cluster', nodeId: nodeIdOf('m1'), name: 'm1', machine: 'm1', address: '10.0.0.1' },
      },
    ])
    assert.equal(app.state.swarm.recovery.forcingOn, 'm1')
    assert.ok(app.journal().includes('forcing a new cluster on m1'))
  })

  test('is not offered while it is already being forced, or when the quorum is back', () => {
    const app = askForNewCluster().type('m1').press('enter')
    app.press('enter')
    assert.equal(app.notice, 'Still forcing a new cluster on m1')
    const recovered = askForNewCluster()
    recovered.pass(1000).answer(simulatedReading)
    assert.equal(recovered.state.swarm.operations.question, null)
    assert.equal(recovered.notice, 'Not done. No new cluster is needed: the swarm has a quorum')
  })

  test('can be tried again after it failed with a reason', () => {
    const app = askForNewCluster().type('m1').press('enter')
    const [effect] = app.effects
    assert.ok(effect?.kind === 'force-new-cluster')
    app.happen({ kind: 'new-cluster-answered', newCluster: effect.newCluster, error: 'it is no manager' })
    assert.equal(app.notice, 'Could not force a new cluster: it is no manager')
    assert.equal(
      app.press('enter').consider().state.swarm.operations.question?.question.title,
      'Force a new cluster on m1?',
    )
  })
})

describe('after a new cluster was forced', () => {
  const forceNewCluster = (app = loseRealQuorum()) =>
    app.pass(1000).answer(readingAfterForcing(formerManager('m2'), formerManager('m3')))

  test('a card lists the remaining steps and checks them off, in a real swarm too', () => {
    const app = forceNewCluster()
    assert.deepEqual(
      listSteps(app)?.map(line => line.slice(0, 12)),
      ['x m1 is the ', '  m2 is down', '  m3 is down', '  1 manager,'],
    )
    app.readNext(readingAfterForcing(formerManager('m3')))
    assert.deepEqual(
      listSteps(app)?.map(line => line[0]),
      ['x', 'x', ' ', ' '],
    )
  })

  test('Enter opens the node of a step, or the list of nodes', () => {
    assert.deepEqual(forceNewCluster().press('enter').view.screen, {
      kind: 'node',
      ref: { kind: 'node', id: nodeIdOf('m2') },
    })
    assert.deepEqual(forceNewCluster().press('down', 'down', 'enter').view.screen, { kind: 'nodes' })
  })

  test('the card stays closed after Esc until :quorum opens it again', () => {
    const app = forceNewCluster()
      .press('esc')
      .readNext(readingAfterForcing(formerManager('m2'), formerManager('m3')))
    assert.equal(visibleRecoveryCard(app.state), null)
    assert.notEqual(listSteps(app.press(':').type('quorum').press('enter')), null)
  })

  test('the recovery ends when all managers are back', () => {
    const app = forceNewCluster().readNext(readingAfterForcing(apiManager('m2'), apiManager('m3')))
    assert.equal(visibleRecoveryCard(app.state), null)
    assert.equal(app.state.swarm.recovery.forcedCluster, null)
    assert.equal(app.journal().at(-1), 'recovered from the new cluster on m1')
  })
})
