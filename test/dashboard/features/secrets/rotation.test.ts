import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { readQuestion, startSecretSession, TLS_FILE } from './secret-session.ts'

const ROTATE = 'rotate cert ~/new.pem'
const CRASH = { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } }

describe('a rotation', () => {
  test('shows its plan, updates one service after another, and changes only the reference', async t => {
    const { run, screen, session, app, service, swarm, contents, recorded } = startSecretSession(t)
    const { Spec } = service('web')
    await run(ROTATE)
    assert.match(screen(), /Create cert_v2: 13 bytes.*Update api.*Update web.*Update worker.*"name: cert_v2"/s)
    assert.deepEqual(contents(), { cert: 'first' })
    session.press('y').pass(3)
    assert.match(screen(), /rotate cert · step 2\/4/)
    session.passUntil(
      'the end',
      () => app.notice !== '',
      () => assert.ok(swarm.services().filter(one => one.UpdateStatus?.State === 'updating').length <= 1),
    )
    assert.equal(app.notice, 'The stack file needs the line "name: cert_v2"')
    const SecretID = swarm.call('GET', '/secrets/cert_v2').value.ID
    Spec.TaskTemplate.ContainerSpec.Secrets = [{ File: TLS_FILE, SecretID, SecretName: 'cert_v2' }]
    assert.deepEqual(service('web').Spec, Spec)
    assert.equal(contents().cert_v2, 'correct-horse')
    assert.doesNotMatch(JSON.stringify([recorded, app.state.swarm.journal, app.state.ui]), /horse|Y29ycmVjdC1ob3JzZQ/)
  })

  test('does nothing for the same content, and works under the first name after that version is removed', async t => {
    const { run, confirm, app, write, versions, swarm } = startSecretSession(t)
    await run(ROTATE)
    confirm()
    await run(ROTATE)
    assert.equal(app.notice, 'Already done. The stack file needs the line "name: cert_v2"')
    swarm.call('DELETE', '/secrets/cert')
    write('new.pem', 'third')
    await run(ROTATE)
    confirm()
    assert.equal(versions(), 'cert_v3 cert_v3 cert_v3')
  })

  test('keeps labels and templating, and records no password of a label', async t => {
    const { run, confirm, swarm, recorded } = startSecretSession(t)
    const [Labels, Templating] = [{ password: 'battery-staple' }, { Name: 'golang' }]
    swarm.call('POST', '/configs/create', { Name: 'page', Data: 'eA==', Labels, Templating })
    await run('rotate page ~/new.pem')
    confirm()
    const { Spec } = swarm.call('GET', '/configs/page_v2').value
    assert.deepEqual([Spec.Labels, Spec.Templating], [{ ...Labels, 'swarmtop.version-of': 'page' }, Templating])
    assert.doesNotMatch(JSON.stringify(recorded), /staple/)
  })

  test('needs the kind if a secret and a config have the same name', async t => {
    const { run, app, swarm, screen } = startSecretSession(t)
    swarm.call('POST', '/configs/create', { Name: 'cert', Data: 'eA==' })
    await run(ROTATE)
    assert.equal(app.notice, 'cert is a secret and a config: use :secret rotate or :config rotate')
    await run(`config ${ROTATE}`)
    assert.match(screen(), /No service uses cert.*docker config create/s)
  })

  test('names the services that keep a version without the label', async t => {
    const { run, swarm, session, screen } = startSecretSession(t)
    const SecretID = swarm.call('POST', '/secrets/create', { Name: 'cert_v2', Data: 'eA==' }).value.ID
    const Secrets = [{ SecretID, SecretName: 'cert_v2', File: TLS_FILE }]
    swarm.create({ Name: 'other', TaskTemplate: { ContainerSpec: { Image: 'other:1', Secrets } } })
    session.pass(2)
    await run(ROTATE)
    assert.match(screen(), /cert_v2 stays in other.*Create cert_v3/s)
  })

  test('does not start twice', async t => {
    const { run, app, session } = startSecretSession(t)
    await run(ROTATE)
    session.press('y').pass(2)
    await run(ROTATE)
    assert.equal(app.notice, 'The rotation of cert is still running: see :operations')
  })

  test('has a plan from a copy of real stacks', async t => {
    const { enter, screen } = await startDashboard(t, 'real-stacks')
    await enter(':rotate shop_postgres_password')
    await enter('what is in shop_postgres_password')
    assert.match(screen(), /Nothing to do/)
    await enter(':rotate shop_postgres_password')
    await enter('another')
    assert.match(screen(), /Replaces \d+ tasks/)
    assert.doesNotMatch(screen(), /refus|another/)
  })
})

describe('a failed rotation', () => {
  async function failAtWeb(t, FailureAction = 'pause') {
    const started = startSecretSession(t)
    started.swarm.changeService('web', spec => ({ ...spec, UpdateConfig: { Parallelism: 1, FailureAction } }))
    setImageBehaviour(started.swarm, 'web:1', CRASH)
    started.session.pass(2)
    await started.run(ROTATE)
    started.confirm()
    return started
  }

  for (const action of ['pause', 'continue', 'rollback'])
    test(`stops, and Z returns to the old version, with the failure action ${action}`, async t => {
      const { app, versions, swarm, press, confirm, screen, session } = await failAtWeb(t, action)
      assert.match(versions(), /^cert_v2 \w+ cert$/)
      assert.match(app.notice, /^The rotation has stopped: Z undoes it/)
      setImageBehaviour(swarm, 'web:1', {})
      session.pass(2)
      await press('Z')
      assert.match(screen(), /Return api to cert/)
      assert.doesNotMatch(screen(), /No rollback afterwards|Return worker/)
      confirm()
      assert.equal(versions(), 'cert cert cert')
      assert.doesNotMatch(screen(), /undo rotation/)
    })

  test('takes a corrected file to the failed service first, and then to all', async t => {
    const { swarm, write, run, confirm, screen, versions, session } = await failAtWeb(t)
    session.pass(5)
    setImageBehaviour(swarm, 'web:1', {})
    write('new.pem', 'corrected')
    await run(ROTATE)
    assert.match(screen(), /Update web from cert_v2.*Update api from cert_v2.*Update worker:/s)
    confirm()
    assert.equal(versions(), 'cert_v3 cert_v3 cert_v3')
  })

  test('keeps its way back through a second failure and a prune', async t => {
    const { swarm, write, run, confirm, press, versions, session, app, screen } = await failAtWeb(t)
    session.pass(5)
    setImageBehaviour(swarm, 'web:1', {})
    setImageBehaviour(swarm, 'worker:1', CRASH)
    write('new.pem', 'also wrong')
    await run(ROTATE)
    confirm()
    swarm.changeService('worker', spec => ({ ...spec, Labels: {} }))
    session.pass(60)
    await run('secret prune')
    assert.equal(app.notice, 'An unfinished rotation needs cert: finish or undo it first')
    await press('Z')
    confirm()
    assert.match(screen(), /undo the rotation of cert: done in .*; worker still fails/)
    assert.equal(versions(), 'cert cert cert')
  })

  test('continues its undo after a service has failed with the old version', async t => {
    const { swarm, run, confirm, press, versions, app } = startSecretSession(t)
    await run(ROTATE)
    confirm()
    setImageBehaviour(swarm, 'web:1', CRASH)
    await press('Z')
    confirm()
    assert.equal(app.notice, 'The undo has stopped: Z continues with the other services')
    await press('Z')
    confirm()
    assert.equal(versions(), 'cert cert cert')
  })

  test('returns a service that a corrected rotation has not reached', async t => {
    const { write, run, confirm, press, versions } = await failAtWeb(t)
    write('new.pem', 'also wrong')
    await run(ROTATE)
    confirm()
    assert.equal(versions(), 'cert_v2 cert_v3 cert')
    await press('Z')
    confirm()
    assert.equal(versions(), 'cert cert cert')
  })

  test('says which old version is unknown after a restart', async t => {
    const { swarm } = await failAtWeb(t)
    swarm.changeService('api', spec => ({ ...spec, Labels: {} }))
    const { run, screen, press } = startSecretSession(t, { swarm })
    await run(ROTATE)
    await press('esc', 'Z')
    assert.match(screen(), /api keeps cert_v2, because its earlier version is unknown/)
  })

  test('warns of the same file after a restart, and still has its way back', async t => {
    const { swarm } = await failAtWeb(t)
    const { run, screen, press, confirm, versions } = startSecretSession(t, { swarm })
    await run(ROTATE)
    assert.match(screen(), /web fails with cert_v2, so the others may fail too.*Esc, then Z/s)
    setImageBehaviour(swarm, 'web:1', {})
    await press('esc', 'Z')
    confirm()
    assert.equal(versions(), 'cert cert cert')
  })
})

describe('a finished rotation', () => {
  test('names its way back if no stack file has to follow', async t => {
    const { swarm, run, confirm, session, app } = startSecretSession(t)
    for (const name of ['api', 'web', 'worker']) swarm.changeService(name, spec => ({ ...spec, Labels: {} }))
    session.pass(2)
    await run(ROTATE)
    confirm()
    assert.equal(app.notice, 'If something is wrong, Z undoes the rotation')
  })

  test('is not reached if the tasks of its first service exit after 20 s', async t => {
    const { swarm, run, confirm, versions, app } = startSecretSession(t)
    setImageBehaviour(swarm, 'api:1', { exit: { chance: 1, afterMs: [20_000, 20_000], code: 1 } })
    await run(ROTATE)
    confirm()
    assert.equal(versions(), 'cert_v2 cert_v2 cert')
    assert.match(app.notice, /^The rotation has stopped: Z undoes it/)
  })

  test('is undone by Z, also when the key has left the bar', async t => {
    const { run, confirm, press, session, screen, versions } = startSecretSession(t)
    await run(ROTATE)
    confirm()
    await run('secrets')
    assert.match(screen(), /Z undo rotation/)
    session.pass(125)
    assert.doesNotMatch(screen(), /undo rotation/)
    await press('Z')
    assert.doesNotMatch(screen(), /bad version|Ctrl\+T/)
    confirm()
    assert.equal(versions(), 'cert cert cert')
  })

  test('is undone after a restart, once the command is repeated', async t => {
    const first = startSecretSession(t)
    await first.run(ROTATE)
    first.confirm()
    const { run, confirm, press, versions } = startSecretSession(t, first)
    await run(ROTATE)
    await press('Z')
    confirm()
    assert.equal(versions(), 'cert cert cert')
  })

  test('has no way back to a removed version', async t => {
    const { run, confirm, press, app } = startSecretSession(t)
    for (const command of [ROTATE, 'secret rm --force cert']) {
      await run(command)
      confirm()
    }
    await press('Z')
    assert.match(app.notice, /no rotation to undo/)
  })

  test('becomes a failure with its way back if a task fails soon afterwards', async t => {
    const { swarm, run, confirm, press, session, app, screen, versions } = startSecretSession(t)
    setImageBehaviour(swarm, 'worker:1', { exit: { chance: 1, afterMs: [60_000, 60_000], code: 1 } })
    await run(ROTATE)
    confirm()
    assert.match(screen(), /rotate cert: done/)
    session.pass(60)
    assert.equal(app.notice, 'The rotation has failed: Z undoes it, the cause is in :operations')
    assert.match(screen(), /rotate cert failed after its last step: worker: worker\.\d failed/)
    await press('Z')
    assert.match(screen(), /Return worker.*Return web.*Return api/s)
    confirm()
    assert.equal(versions(), 'cert cert cert')
  })
})

describe('the services of a rotation', () => {
  test('come last if they failed before, do not stop it, and do not blame the secret', async t => {
    const { swarm, session, run, confirm, screen, versions, app } = startSecretSession(t)
    setImageBehaviour(swarm, 'api:2', CRASH)
    swarm.changeService('api', withContainer({ Image: 'api:2' }))
    session.pass(20)
    await run(ROTATE)
    assert.match(
      readQuestion(app),
      /api failed before this rotation, so it comes last.*Update web.*Update worker.*Update api/s,
    )
    confirm()
    assert.equal(versions(), 'cert_v2 cert_v2 cert_v2')
    assert.match(screen(), /rotate cert: done in .*; api still fails/)
    await run(ROTATE)
    assert.match(app.notice, /^Already done/)
  })

  test('come first if they fail since the last rotation, also after a restart, and stop it if they fail again', async t => {
    const first = startSecretSession(t)
    setImageBehaviour(first.swarm, 'worker:1', CRASH)
    await first.run(ROTATE)
    first.confirm()
    const { write, run, confirm, versions, screen } = startSecretSession(t, first)
    write('new.pem', 'also wrong')
    await run(ROTATE)
    assert.match(screen(), /Update worker.*Update api.*Update web/s)
    confirm()
    assert.equal(versions(), 'cert_v2 cert_v2 cert_v3')
  })

  test('keep the old version if they failed before and Swarm rolls them back, and the result says so', async t => {
    const { swarm, session, run, confirm, screen } = startSecretSession(t)
    setImageBehaviour(swarm, 'api:2', CRASH)
    for (const FailureAction of ['continue', 'rollback']) {
      swarm.changeService('api', spec =>
        withContainer({ Image: 'api:2' })({ ...spec, UpdateConfig: { FailureAction } }),
      )
      session.pass(30)
    }
    await run(ROTATE)
    confirm()
    assert.match(screen(), /api still fails; api keeps the old version/)
  })

  for (const [kind, Mode, RestartPolicy] of [
    ['job', { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } }, { Condition: 'on-failure' }],
    ['one-shot service', { Replicated: { Replicas: 1 } }, { Condition: 'none' }],
  ])
    test(`do not include a finished ${kind}, and the result says so`, async t => {
      const { swarm, session, service, run, confirm, screen } = startSecretSession(t)
      setImageBehaviour(swarm, 'migrate:1', { exit: { chance: 1, afterMs: [1000, 1000], code: 0 } })
      const ContainerSpec = { ...service('api').Spec.TaskTemplate.ContainerSpec, Image: 'migrate:1' }
      swarm.create({ Name: 'migrate', Mode, TaskTemplate: { ContainerSpec, RestartPolicy } })
      session.pass(15)
      const before = service('migrate')
      await run(ROTATE)
      assert.match(screen(), /Leave out migrate, a finished job/)
      confirm()
      assert.deepEqual(service('migrate'), before)
      assert.match(screen(), /done in .*; migrate keeps the old version/)
    })

  test('do not include a job that finishes before its turn', async t => {
    const { swarm, session, service, run, confirm, screen } = startSecretSession(t)
    setImageBehaviour(swarm, 'migrate:1', { exit: { chance: 1, afterMs: [12_000, 12_000], code: 0 } })
    const ContainerSpec = { ...service('api').Spec.TaskTemplate.ContainerSpec, Image: 'migrate:1' }
    swarm.create({ Name: 'migrate', Mode: { ReplicatedJob: {} }, TaskTemplate: { ContainerSpec } })
    session.pass(3)
    await run(ROTATE)
    confirm()
    assert.equal(service('migrate').PreviousSpec, undefined)
    assert.match(screen(), /done in .*; migrate keeps the old version/)
  })
})

for (const calls of [1, 2, 3, 4])
  test(`the same command continues a rotation that was cut off in step ${calls}, and updates no service twice`, async t => {
    const first = startSecretSession(t)
    first.session.dieAt = () => first.session.sent.length === calls
    await first.run(ROTATE)
    first.session.press('y').passUntil('the end', () => first.session.isDead)
    first.swarm.pass(1000)
    const { run, confirm, screen, versions, contents, service } = startSecretSession(t, first)
    await run(ROTATE)
    assert.match(screen(), calls === 1 ? /Continue with cert_v2/ : /Continue with cert_v2.*Wait for the update/s)
    confirm()
    assert.equal(versions(), 'cert_v2 cert_v2 cert_v2')
    assert.deepEqual(Object.keys(contents()), ['cert', 'cert_v2'])
    for (const name of ['api', 'web', 'worker'])
      assert.equal(service(name).PreviousSpec.TaskTemplate.ContainerSpec.Secrets[0].SecretName, 'cert')
  })
