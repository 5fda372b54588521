import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { startSecretSession, TLS_FILE } from './secret-session.ts'

const ROTATE = 'rotate cert ~/new.pem'
const CRASH = { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } }

describe('a rotation', () => {
  test('shows its plan, updates one service after another, and changes only the reference', async t => {
    const { run, screen, session, app, service, swarm, contents, recorded } = startSecretSession(t)
    const { Spec } = service('web')
    await run(ROTATE)
    assert.match(screen(), /Create cert_v2: 13 bytes.*Update api.*Update web.*Update worker.*"name: cert_v2".*shop/s)
    assert.deepEqual(contents(), { cert: 'first' })
    session.press('y').pass(3)
    assert.match(screen(), /rotate cert step 2\/4/)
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
      assert.doesNotMatch(screen(), /Loses the way back|Return worker/)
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
    const { swarm, write, run, confirm, press, versions, session, app } = await failAtWeb(t)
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
    assert.equal(app.notice, 'The undo has stopped: Z continues with the other services')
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
    assert.match(screen(), /api keeps cert_v2: its earlier version is unknown/)
  })

  test('warns of the same file after a restart, and still has its way back', async t => {
    const { swarm } = await failAtWeb(t)
    const { run, screen, press, confirm, versions } = startSecretSession(t, { swarm })
    await run(ROTATE)
    assert.match(screen(), /web fails with cert_v2: the others may fail too.*Esc, then Z/s)
    setImageBehaviour(swarm, 'web:1', {})
    await press('esc', 'Z')
    confirm()
    assert.equal(versions(), 'cert cert cert')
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
