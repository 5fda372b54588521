import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { openEngine } from '../../../../source/engine/open-engine.ts'
import { apiInfo, apiManager, apiNode } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { apiMachine, apiSimulation, simulatedReading } from '../../../helpers/builders/simulation.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { atEnd } from '../../../helpers/process/at-end.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startFakeEngine } from '../../../helpers/servers/fake-engine.ts'

function withAutolock(reading, AutoLockManagers = true) {
  const info = reading.info ?? apiInfo()
  const Spec = { ...info.Swarm.Cluster.Spec, EncryptionConfig: { AutoLockManagers } }
  return { ...reading, info: { ...info, Swarm: { ...info.Swarm, Cluster: { ...info.Swarm.Cluster, Spec } } } }
}

const withManager = fields => ({
  ...wellReading,
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiManager('m2'),
    apiManager('m3', fields),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2' }),
  ],
})
const show = (app, columns = 80, rows = 24) => frameOf(app.happen({ kind: 'resized', columns, rows }).state)
const lineAfter = (screen: string, text: string, offset = 1) => {
  const lines = screen.split('\n')
  return lines[lines.findIndex(line => line.includes(text)) + offset]
}

const NO_LEADER = { kind: 'no-leader', how: 'quorum', detail: '' }
const NO_SWARM = { kind: 'not-a-swarm', node: 'm1' }

/** Fails the next reading. */
function answerWith(app, problem) {
  do app.pass(1000)
  while (app.state.swarm.polling.inFlight === null)
  return app.fail(problem)
}

function loseSimulatedQuorum(fieldsOf) {
  const settings = { hosts: ['unix:///sim/m1.sock'], controlSockets: ['/sim/control.sock'] }
  const app = appWith(withAutolock(simulatedReading), settings).pass(0)
  const machines = ['m1', 'm2', 'm3'].map(name => apiMachine({ name, ...fieldsOf(name) }))
  const { lastRequestId: requestId } = app.state.swarm.simulation
  return app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation({ machines }) }).refuse(1)
}

describe('a manager that is missing', () => {
  for (const state of ['ready', 'down']) {
    const reading = withManager({ state, reachability: 'unreachable' })

    test(`and ${state} gets the unlock as its first tip, with autolock only`, () => {
      assert.match(show(appWith(withAutolock(reading))), /▲ Run docker swarm unlock on m3 if it has restarted/)
      assert.doesNotMatch(show(appWith(withAutolock(reading, false))), /unlock/)
    })

    test(`and ${state} gets the unlock as the doctor's first remedy, with autolock only`, () => {
      const doctor = reading => show(appWith(reading, {}, { screen: 'doctor' }), 200, 50)
      assert.match(doctor(withAutolock(reading)), /fix +· Unlock m3 if it has restarted.*\n.*docker swarm unlock/)
      assert.doesNotMatch(doctor(reading), /unlock/)
    })
  }
})

describe('without a quorum', () => {
  test('the card offers the unlock and a backup, but no new cluster', () => {
    const app = appWith(withAutolock(wellReading)).refuse(91)
    for (const [columns, rows] of [
      [80, 24],
      [120, 36],
      [60, 18],
    ]) {
      const screen = show(app, columns, rows)
      assert.match(screen, /2\. Start and unlock m2 or m3.*\$ docker swarm unlock.*3\. Last resort.*backup/s)
      assert.doesNotMatch(screen, /force-new-cluster|Tab/)
    }
    assert.partialDeepStrictEqual(app.press('c').effects.at(-1), { kind: 'copy', text: 'docker swarm unlock' })
  })

  test('a simulation offers no new cluster either', () => {
    const app = loseSimulatedQuorum(name => ({ power: name === 'm1' ? 'on' : 'off' }))
    assert.match(show(app), /› start m2/)
    assert.doesNotMatch(show(app), /a new cluster on/)
  })

  test('the card warns before the command if no engine has reported the settings', () => {
    const warning = /▲ Not with autolock.*swarm-node\.key.*\$ docker swarm init --force-new-cluster/s
    const info = apiInfo()
    const withoutSettings = { ...wellReading, info: { ...info, Swarm: { ...info.Swarm, Cluster: {} } } }
    assert.match(show(appWith(withoutSettings).refuse(91)), warning)
    assert.doesNotMatch(show(appWith(wellReading).refuse(91)), /autolock/)

    const app = new App().pass(0)
    const managers = ['10.0.0.1', '10.0.0.2', '10.0.0.3']
    for (let second = 0; second < 95; second++) answerWith(app, { ...NO_LEADER, managers })
    assert.match(show(app), warning)
    assert.match(show(app, 60, 18), /Not with autolock.*Esc close/s)
    assert.match(show(app.press('esc')), /:recovery shows the last resort/)
    assert.match(
      show(app.type(':recovery').press('enter')),
      /1\. Run docker node ls on 10.0.0.1, 10.0.0.2 and 10.0.0.3/,
    )
  })

  test('a host that answers that it is locked is named at once, until it answers otherwise', () => {
    const app = appWith(wellReading, { hosts: ['tcp://m1:2376', 'tcp://m2:2376'] })
    const answerProbe = problem => {
      while (app.state.swarm.polling.probe === null) app.refuse(1)
      return app.happen({ kind: 'probe-failed', requestId: app.state.swarm.polling.probe.requestId, problem })
    }
    assert.match(show(answerProbe({ kind: 'locked', node: 'm2' })), /m2 is locked: run docker swarm unlock there/)
    assert.doesNotMatch(show(answerProbe({ kind: 'no-leader', how: 'quorum', detail: '' })), /locked/)
  })

  test('locked machines of a simulation have no vote', () => {
    const app = loseSimulatedQuorum(name => ({ swarm: name === 'm1' ? 'active' : 'locked' }))
    assert.match(lineAfter(show(app), 'No quorum for'), /1\. Unlock m2 or m3\./)
    assert.match(show(app), /\$ docker -H unix:\/\/\/sim\/m2.sock swarm unlock/)
    assert.equal(app.press('enter').state.swarm.operations.question, null)
  })
})

describe('a manager without a quorum that reports no swarm', () => {
  const drop = () => answerWith(appWith(withAutolock(wellReading)).refuse(91).press('esc'), NO_SWARM)
  const askForInit = app => app.press('I', 'enter').state.swarm.operations.question.question

  test('opens the card again, with the restart first', () => {
    const screen = show(drop())
    assert.match(screen, /1\. On m1, copy \/var\/lib\/docker\/swarm and restart its engine.*✗ An init or a join/s)
    assert.doesNotMatch(show(drop().press('esc'), 200, 50), /I create/)
  })

  test('makes an init red, and asks for the name', () => {
    const { consequences, confirmation } = askForInit(drop().press('esc'))
    assert.partialDeepStrictEqual(consequences[0], { kind: 'removal', weight: 'danger' })
    assert.deepEqual(confirmation, { kind: 'type', name: 'm1' })
  })

  test('makes a join red', () => {
    assert.match(show(drop().press('esc', '+')), /✗ A join on m1 deletes what may be the last copy/)
  })

  test('is asked for its key after the restart, and is an ordinary manager after the unlock', () => {
    const app = answerWith(drop(), { kind: 'locked', node: 'm1' })
    assert.match(show(app), /Start and unlock managers\. m1 is locked\./)
    assert.doesNotMatch(show(app), /last copy/)
    answerWith(app.pass(10_000).answer(wellReading), NO_SWARM)
    assert.equal(askForInit(app).confirmation.kind, 'default-no')
  })

  test('is forgotten when the swarm answers, and does not follow from a usual election', () => {
    const recovered = drop().pass(10_000).answer(wellReading)
    assert.doesNotMatch(show(answerWith(recovered, { kind: 'refused', address: 'm1' })), /last copy|No quorum/)
    assert.doesNotMatch(show(answerWith(appWith(wellReading).refuse(3), NO_SWARM)), /last copy|No quorum/)
  })

  test('keeps the check of the other managers above a forced cluster', () => {
    const screen = show(answerWith(appWith(wellReading).refuse(91), NO_SWARM))
    assert.match(screen, /1\. On m1, copy.*2\. Run docker node ls on m2 .*--force-new-cluster.*Esc close/s)
  })

  test('an engine that was never seen as a manager only gets a hint', () => {
    const { consequences, confirmation } = askForInit(new App().pass(0).fail(NO_SWARM))
    assert.match(consequences[0].text, /^If m1 was a manager, first copy/)
    assert.equal(confirmation.kind, 'enter')
  })
})

test('a maintenance says before it starts that a manager will need the key', () => {
  const propose = (reading, node) => show(appWith(reading).type(`:maintenance ${node}`).press('enter'), 120, 36)
  assert.match(
    propose(withAutolock(wellReading), 'm2'),
    /you need the unlock key to restart m2.*docker swarm unlock-key/,
  )
  assert.doesNotMatch(propose(withAutolock(wellReading), 'w1'), /unlock/)
  assert.doesNotMatch(propose(wellReading, 'm2'), /unlock/)
})

test('a ping with the header Swarm: locked fails', async t => {
  const pingWith = async (Swarm: string) => {
    const { endpoint } = await startFakeEngine(t, {
      '/_ping': (_, response) => response.writeHead(200, { Swarm }).end('OK'),
    })
    const engine = openEngine(endpoint)
    atEnd(t, engine.close)
    return engine.ping(t.signal)
  }
  assert.equal((await pingWith('locked')).problem?.kind, 'locked')
  assert.ok((await pingWith('active/manager')).ok)
})
