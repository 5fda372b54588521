import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { openEngine } from '../../../../source/engine/open-engine.ts'
import { apiInfo, apiManager, apiNode } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { apiMachine, apiSimulation, simulatedReading } from '../../../helpers/builders/simulation.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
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
  test('the card begins with the unlock, and copies that command', () => {
    const app = appWith(withAutolock(wellReading)).refuse(91)
    for (const [columns, rows] of [
      [80, 24],
      [120, 36],
      [60, 18],
    ]) {
      assert.match(lineAfter(show(app, columns, rows), 'No quorum for'), /First: unlock/)
    }
    assert.partialDeepStrictEqual(app.press('c').effects.at(-1), { kind: 'copy', text: 'docker swarm unlock' })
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
    const settings = { hosts: ['unix:///sim/m1.sock'], controlSockets: ['/sim/control.sock'] }
    const app = appWith(withAutolock(simulatedReading), settings).pass(0)
    const machines = ['m1', 'm2', 'm3'].map(name => apiMachine({ name, swarm: name === 'm1' ? 'active' : 'locked' }))
    const { lastRequestId: requestId } = app.state.swarm.simulation
    app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation({ machines }) }).refuse(1)
    assert.match(lineAfter(show(app), 'No quorum for'), /First: unlock. m2, m3 are locked/)
    assert.match(show(app), /Unlock m2 or m3\. The swarm recovers/)
    assert.match(show(app), /\$ docker -H unix:\/\/\/sim\/m2.sock swarm unlock/)
    assert.equal(app.press('enter').state.swarm.operations.question, null)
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
