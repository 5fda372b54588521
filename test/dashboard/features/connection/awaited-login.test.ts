import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const CUT = { kind: 'ssh', target: 'ops@m1', stderr: '', exitCode: 255, isLost: true }
const AWAITED = { ...CUT, needs: 'terminal' }
const hosts = ['ssh://ops@m1', 'ssh://ops@m2']

const listLogins = (app: App) =>
  app.effects.splice(0).flatMap(({ kind }) => (['log-in', 'allow-logins'].includes(kind) ? kind : []))

test('only R asks for a login, and only if the screen offers it', () => {
  const app = appWith(wellReading).pass(1000).fail(CUT)
  assert.deepEqual(app.journal().slice(-1), ['The connection to ops@m1 was lost'])
  assert.doesNotMatch(frameOf(app.state), /to log in/)
  assert.deepEqual(listLogins(app.press('R')), ['allow-logins'])
  assert.deepEqual(listLogins(app.pass(1000).fail(AWAITED).pass(5000).fail(AWAITED)), [])
  assert.match(frameOf(app.state), /press R to log in/)
  assert.deepEqual(listLogins(app.pass(300).press('R')), ['log-in'])
  assert.deepEqual(app.happen({ kind: 'login-ended' }).asked(), ['read 0'])
})

test('the failure of another named host does not hide the login', () => {
  const app = appWith(wellReading, { hosts }).pass(1000).fail(AWAITED).fail({ kind: 'refused', address: 'm2' })
  assert.deepEqual(listLogins(app.press('R')), ['log-in'])
  assert.doesNotMatch(frameOf(app.pass(1000).fail(CUT).state), /to log in/)
})

test('the login is offered while another manager serves', () => {
  const app = appWith(wellReading, { hosts }).pass(1000).fail(CUT).answer(wellReading)
  const failProbe = problem => {
    while (app.state.swarm.polling.probe === null) app.readNext(wellReading)
    return frameOf(
      app.happen({ kind: 'probe-failed', requestId: app.state.swarm.polling.probe.requestId, problem }).state,
    )
  }
  assert.match(failProbe(AWAITED), /press R to log in · connected to ssh:\/\/ops@m2/)
  assert.deepEqual(listLogins(app.press('R')), ['log-in', 'allow-logins'])
  assert.doesNotMatch(failProbe(CUT), /to log in/)
})
