import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { carryOut } from '../../../helpers/operations/carry-out.ts'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'
import { addSecret, startSecretSession, swarmWithSecrets } from './secret-session.ts'

const ROTATE = 'rotate cert ~/new.pem key ~/new.key site.conf ~/new.conf'
const [OLD, NEW] = ['cert key site.conf', 'cert_v2 key_v2 site.conf_v2']
const SERVICES = ['api', 'web', 'worker']
const CRASH = { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } }

const listFiles = ({ ContainerSpec: { Secrets, Configs } }) =>
  [...Secrets, ...Configs].map(file => file.SecretName ?? file.ConfigName).join(' ')

function start(t, swarm = addSecret(swarmWithSecrets(), 'key', SERVICES)) {
  const started = startSecretSession(t, { swarm })
  started.write('new.key', 'new key')
  started.write('new.conf', 'listen 81')
  const files = () => SERVICES.map(name => listFiles(started.service(name).Spec.TaskTemplate))
  /** Of all tasks that have had a key. */
  const everRun = () =>
    new Set(swarm.tasks().flatMap(({ Spec }) => (Spec.ContainerSpec.Secrets.length < 2 ? [] : listFiles(Spec))))
  return { ...started, files, everRun }
}

async function cutOff(t, calls) {
  const first = start(t)
  first.session.dieAt = () => first.session.sent.length === calls
  await first.run(ROTATE)
  first.session.press('y').passUntil('the end', () => first.session.isDead)
  first.swarm.pass(1000)
  return start(t, first.swarm)
}

test('secrets and a config go in one update for each service, and return in one', async t => {
  const { run, confirm, press, screen, session, files, everRun, app } = start(t)
  await run(ROTATE)
  assert.match(screen(), /Rotate cert, key and site\.conf\?/)
  assert.equal(
    app.state.swarm.operations.question.question.commands[3].replace(/,target\S+/g, ''),
    'docker service update --secret-rm cert --secret-add source=cert_v2 --secret-rm key --secret-add source=key_v2 --config-rm site.conf --config-add source=site.conf_v2 api',
  )
  confirm()
  assert.deepEqual(
    session.sent.slice(3),
    SERVICES.map(name => `replace-versions ${name}`),
  )
  assert.deepEqual(files(), [NEW, NEW, NEW])
  await press('Z')
  confirm()
  assert.deepEqual([files(), everRun()], [[OLD, OLD, OLD], new Set([OLD, NEW])])
})

describe('after a lost connection', () => {
  for (const calls of [1, 2, 3, 4, 5, 6])
    test(`in step ${calls}, the same command continues all files, and Z returns all`, async t => {
      const { run, confirm, press, files, everRun, contents } = await cutOff(t, calls)
      await run(ROTATE)
      confirm()
      assert.deepEqual(files(), [NEW, NEW, NEW])
      assert.deepEqual(Object.keys(contents()), ['cert', 'key', 'cert_v2', 'key_v2'])
      await press('Z')
      confirm()
      assert.deepEqual([files(), everRun()], [[OLD, OLD, OLD], new Set([OLD, NEW])])
    })

  test('Z goes back instead', async t => {
    const { run, confirm, press, files } = await cutOff(t, 5)
    await run(ROTATE)
    await press('esc', 'Z')
    confirm()
    assert.deepEqual(files(), [OLD, OLD, OLD])
  })

  for (const [calls, file] of [
    [1, 'new.pem'],
    [4, 'new.pem'],
    [4, 'new.key'],
  ])
    test(`in step ${calls}, cert does not continue alone with ${file}`, async t => {
      const { run, app } = await cutOff(t, calls)
      await run(`rotate cert ~/${file}`)
      assert.equal(app.notice, 'cert has an unfinished rotation with key and site.conf. Name all files in one :rotate')
    })

  test('in step 1, key does not go alone either', async t => {
    const { run, app } = await cutOff(t, 1)
    await run('rotate key ~/new.key')
    assert.match(app.notice, /^key has an unfinished rotation with cert_v2/)
  })
})

test('a service gets nothing if someone replaces one of its files first', async t => {
  const { run, session, swarm, finish, files, screen } = start(t)
  await run(ROTATE)
  session.press('y').pass(2)
  swarm.changeService('web', spec => {
    spec.TaskTemplate.ContainerSpec.Secrets.pop()
    return spec
  })
  finish()
  assert.deepEqual(files(), [NEW, 'cert site.conf', OLD])
  await run('operations')
  assert.match(screen(), /web no longer uses key/)
})

test('a service gets nothing if someone replaces one of its files after the last reading', async t => {
  const { run, app, swarm, files } = start(t)
  await run(ROTATE)
  const { operations } = app.state.swarm.operations.question.question.action
  for (const creation of operations.slice(0, 3)) carryOut(swarm, creation)
  swarm.changeService('api', spec => {
    spec.TaskTemplate.ContainerSpec.Secrets.pop()
    return spec
  })
  assert.match(carryOut(swarm, operations[3]).refusal, /someone else has just changed/)
  assert.deepEqual(files(), ['cert site.conf', OLD, OLD])
})

test('Z also returns a service that only the earlier rotation has reached', async t => {
  const { run, confirm, press, files, swarm, session } = start(t, addSecret(swarmWithSecrets(), 'key', ['web']))
  const before = files()
  setImageBehaviour(swarm, 'web:1', CRASH)
  await run('rotate cert ~/new.pem')
  confirm()
  session.pass(3)
  setImageBehaviour(swarm, 'web:1', {})
  await run('rotate key ~/new.key')
  confirm()
  assert.equal(files()[0], 'cert_v2 site.conf')
  await press('Z')
  confirm()
  assert.deepEqual(files(), before)
})

test('a file with the same content stays, also on the way back', async t => {
  const { run, confirm, write, press, files, screen } = start(t)
  await run(ROTATE)
  confirm()
  write('new.pem', 'renewed')
  await run(ROTATE)
  assert.match(screen(), /Create cert_v3.*key_v2 has this content already/s)
  confirm()
  await press('Z')
  confirm()
  assert.deepEqual(files(), [NEW, NEW, NEW])
})

for (const repair of ['rotate key ~/new.key', 'rotate cert ~/new.pem key ~/new.key'])
  test(`Z returns both halves after a failed certificate and :${repair}`, async t => {
    const { run, confirm, press, files, swarm, session } = start(t)
    setImageBehaviour(swarm, 'api:1', CRASH)
    await run('rotate cert ~/new.pem')
    confirm()
    session.pass(3)
    setImageBehaviour(swarm, 'api:1', {})
    await run(repair)
    confirm()
    assert.equal(files()[0], 'cert_v2 key_v2 site.conf')
    await press('Z')
    confirm()
    assert.deepEqual(files(), [OLD, OLD, OLD])
  })

test('a continued rotation watches the services that were finished before', async t => {
  const { run, session, swarm, finish, files } = await cutOff(t, 4)
  setImageBehaviour(swarm, 'api:1', { exit: { chance: 1, afterMs: [25_000, 25_000], code: 1 } })
  session.pass(18)
  await run(ROTATE)
  session.press('y')
  finish()
  assert.deepEqual(files(), [NEW, NEW, OLD])
})

for (const isRestarted of [false, true])
  test(`Z returns all files after one of them is repeated${isRestarted ? ' in another process' : ''}`, async t => {
    const first = start(t)
    await first.run(ROTATE)
    first.confirm()
    const { run, press, confirm, files } = isRestarted ? start(t, first.swarm) : first
    await run('rotate cert ~/new.pem')
    await press('Z')
    confirm()
    assert.deepEqual(files(), [OLD, OLD, OLD])
  })

/** The tasks of api crash once after these seconds. `pause`: the seconds from the first rotation to the second. */
for (const [seconds, pause] of [
  [100, 400],
  [300, 280],
])
  test(`Z returns to the last versions if they worked, apart from a crash after ${seconds} s`, async t => {
    const { run, confirm, write, press, files, swarm, session } = start(t)
    setImageBehaviour(swarm, 'api:1', { exit: { chance: 1, afterMs: [seconds * 1000, seconds * 1000], code: 1 } })
    await run(ROTATE)
    confirm()
    setImageBehaviour(swarm, 'api:1', {})
    session.pass(pause)
    write('new.pem', 'renewed')
    await run('rotate cert ~/new.pem')
    confirm()
    await press('Z')
    confirm()
    assert.deepEqual(files(), [NEW, NEW, NEW])
  })

describe('after a failure at the first service', () => {
  async function fail(t) {
    const started = start(t)
    setImageBehaviour(started.swarm, 'api:1', CRASH)
    await started.run(ROTATE)
    started.confirm()
    return started
  }

  test('the result of the same command says that it still fails', async t => {
    const { run, confirm, screen, app } = await fail(t)
    await run(ROTATE)
    confirm()
    app.happen({ kind: 'resized', columns: 120, rows: 24 })
    assert.match(screen(), /done in .*; api still fails/)
  })

  test('Z never returns to the versions that were undone', async t => {
    const { run, confirm, press, write, files, swarm } = await fail(t)
    await press('Z')
    confirm()
    setImageBehaviour(swarm, 'api:1', {})
    for (const file of ['new.pem', 'new.key', 'new.conf']) write(file, 'corrected')
    await run(ROTATE)
    confirm()
    await press('Z')
    confirm()
    assert.deepEqual(files(), [OLD, OLD, OLD])
  })

  test('Z returns all files after another process has corrected one', async t => {
    const { swarm } = await fail(t)
    for (const name of ['web', 'worker']) swarm.call('DELETE', `/services/${name}`)
    swarm.pass(5000)
    setImageBehaviour(swarm, 'api:1', {})
    const { run, confirm, press, service } = start(t, swarm)
    await run('rotate key ~/new.pem')
    confirm()
    await press('Z')
    confirm()
    assert.equal(listFiles(service('api').Spec.TaskTemplate), OLD)
  })
})

test('Z does not warn of the failure that it repairs', async t => {
  const { run, confirm, press, swarm, session, screen } = start(t)
  setImageBehaviour(swarm, 'api:1', CRASH)
  await run(ROTATE)
  confirm()
  session.pass(30)
  await press('Z')
  assert.match(screen(), /Return api to cert/)
  assert.doesNotMatch(screen(), /Already below target|Replaces the paused|already fails/)
})
