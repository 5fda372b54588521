import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const CUT = { kind: 'ssh', target: 'ops@m1', stderr: '', exitCode: 255, isLost: true }
const AWAITED = { ...CUT, needs: 'terminal' }
const hosts = ['ssh://ops@m1', 'ssh://ops@m2']

const listLogins = (app: App) =>
  app.effects.splice(0).flatMap(({ kind }) => (['log-in', 'allow-logins'].includes(kind) ? kind : []))

test('only R asks for a login, and the screen offers it at once if the login waits for the user', () => {
  const app = appWith(wellReading).pass(1000).fail(CUT)
  assert.deepEqual(app.journal().slice(-1), ['The connection to ops@m1 was lost'])
  assert.doesNotMatch(frameOf(app.state), /to log in/)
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

const SILENT = { kind: 'unreachable', address: 'ssh://ops@m1', detail: 'waited 25 s' }

for (const [title, problem, seconds] of [
  ['ssh has ended', CUT, 10],
  ['the host is silent', SILENT, 45],
]) {
  test(`if ${title}, R gives ssh the terminal, and the screen offers that after ${seconds} s`, () => {
    const app = appWith(wellReading, {
      hosts: hosts.slice(0, 1),
      hostTimeouts: [{ pingAfterMs: 75_000, pingTimeoutMs: 15_000 }],
    })
    assert.deepEqual(listLogins(app.pass(1000).fail(problem).press('R')), ['log-in'])
    assert.doesNotMatch(frameOf(app.pass(seconds * 1000 - 1).state), /to log in/)
    assert.match(frameOf(app.pass(1).state), /retry.* · press R to log in/)
  })
}

test('R gives ssh the terminal while a reading may wait for its login', () => {
  assert.deepEqual(listLogins(new App({ hosts }).pass(0).press('R')), ['log-in'])
  const app = appWith(wellReading, { hosts }).pass(1000)
  assert.deepEqual(listLogins(app.press('R')), ['allow-logins'])
  assert.deepEqual(listLogins(app.pass(2000).press('R')), ['log-in'])
})

for (const [title, host, problem] of [
  ['the login works, and docker fails', hosts[0], { ...CUT, exitCode: 1, isLost: false }],
  ['the engine has answered', hosts[0], { kind: 'worker', node: 'm1', managers: [] }],
  ['the host is not reached with ssh', 'tcp://m1:2376', SILENT],
]) {
  test(`R only tries again if ${title}`, () => {
    const app = appWith(wellReading, { hosts: [host] })
      .pass(1000)
      .fail(problem)
    assert.deepEqual(listLogins(app.press('R')), ['allow-logins'])
  })
}

test('after a login, the named host is asked before the found ones', () => {
  const app = appWith(wellReading, { hosts, namedHostCount: 1 }).pass(1000).fail(CUT)
  assert.equal(app.asked().at(-1), 'read 1')
  assert.deepEqual(app.pass(1000).happen({ kind: 'login-ended' }).asked(), ['abandon', 'read 0'])
})
