import assert from 'node:assert/strict'
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { describe, test } from 'node:test'
import { maskUserSecrets, redactState } from '../../../../source/demo/redact-state.ts'
import { findCertificateRisks } from '../../../../source/operations/secrets/certificates.ts'
import { toSecretContent } from '../../../../source/operations/secrets/create-secret.ts'
import { maskTexts } from '../../../../source/recording/mask-texts.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { createAuthority } from '../../../helpers/servers/certificates.ts'
import { addSecret, readQuestion, startSecretSession, swarmWithSecrets } from './secret-session.ts'

const castOf = ({ state }) => frameOf(maskTexts(maskUserSecrets(redactState(state))))
const IN_STACK = { Labels: { 'com.docker.stack.namespace': 'shop' } }

describe('a certificate', () => {
  const authority = createAuthority()
  const [site, other] = [authority.sign('DNS:shop.example', 'DNS:www.shop.example'), authority.sign()]
  const encrypted = createPrivateKey(other.key).export({
    type: 'pkcs8',
    format: 'pem',
    cipher: 'aes-128-cbc',
    passphrase: 'x',
  })

  function start(t, keyName = 'site_key') {
    const started = startSecretSession(t, { swarm: addSecret(swarmWithSecrets(), keyName, ['web']) })
    const files = {
      crt: site.cert + authority.cert,
      key: site.key,
      windows: `\ufeff${site.key.replaceAll('\n', '\r\n')}`,
      both: site.cert + site.key,
      mixed: site.cert + other.key,
      wrong: other.key,
      encrypted,
      reversed: authority.cert + site.cert,
    }
    for (const [name, content] of Object.entries(files)) started.write(name, content)
    return started
  }

  test('is shown with its end and its names, which no cast has', async t => {
    const { run, screen, app } = start(t)
    await run('rotate cert ~/crt site_key ~/key')
    assert.match(screen(), /Valid until \d{4}-\d\d-\d\d for shop\.example, www\.shop\.example/)
    assert.doesNotMatch(castOf(app), /shop\.example/)
  })

  for (const [offsetMs, hasExpired] of [
    [-60_000, false],
    [60_000, true],
  ])
    test(`has ${hasExpired ? 'a warning just after' : 'no warning just before'} its end`, () => {
      const part = { content: toSecretContent(site.cert + site.key), versions: { named: { id: 'cert', name: 'cert' } } }
      const takenAt = Date.parse(new X509Certificate(site.cert).validTo) + offsetMs
      const risks = findCertificateRisks([part], { services: [], snapshot: { takenAt } })
      assert.deepEqual(
        risks.map(({ text }) => text),
        hasExpired ? ['The certificate for cert has expired'] : [],
      )
    })

  for (const [files, risks, typedName] of [
    ['cert ~/crt site_key ~/key', []],
    ['cert ~/crt site_key ~/windows', []],
    ['cert ~/crt site_key ~/encrypted', []],
    ['cert ~/both', []],
    ['cert ~/crt site_key ~/wrong', ["danger The key in site_key doesn't match the certificate in cert"], 'site_key'],
    [
      'cert ~/reversed site_key ~/key',
      ['danger The chain in cert must begin with the certificate for the key in site_key'],
      'site_key',
    ],
    ['cert ~/mixed', ["danger The key in cert doesn't match the certificate in cert"], 'cert'],
    ['cert ~/crt', ['warning site_key looks like the key for cert']],
    ['site_key ~/key', ['warning cert looks like the certificate for site_key']],
    ['site_key ~/encrypted', ['warning cert looks like the certificate for site_key']],
  ])
    test(`:rotate ${files} has ${risks[0] ?? 'no risk of a pair'}`, async t => {
      const { run, app } = start(t)
      await run(`rotate ${files}`)
      const { question } = app.state.swarm.operations.question
      const found = question.risks.filter(({ kind }) => kind === 'wrong-key' || kind === 'half-a-pair')
      assert.deepEqual(
        found.map(({ weight, text }) => `${weight} ${text.split('. ')[0]}`),
        risks,
      )
      assert.equal(question.confirmation.name, typedName)
    })

  for (const [name, isKey] of Object.entries({
    'privkey.pem': true,
    tls_key: true,
    stripe_api_key: false,
    db_password: false,
  }))
    test(`takes ${name} for ${isKey ? 'its' : 'no'} key`, async t => {
      const { run, app } = start(t, name)
      await run('rotate cert ~/crt')
      assert.equal(readQuestion(app).includes('looks like the key'), isKey)
    })

  test('that is swapped with its key has two warnings in the short confirmation', async t => {
    const { run, screen } = start(t)
    await run('rotate cert ~/key site_key ~/crt')
    assert.match(screen(), /cert gets a private key, not a certificate.*site_key gets a certificate, not a key/s)
  })

  test('is undone together with a key that has followed it alone', async t => {
    const { run, confirm, press, screen } = start(t)
    for (const files of ['cert ~/crt', 'site_key ~/key']) {
      await run(`rotate ${files}`)
      confirm()
    }
    await press('Z')
    assert.match(screen(), /Return web to cert and site_key/)
  })
})

describe('the changed lines of a config', () => {
  test('are in the question with masked passwords, and in no recording or cast', async t => {
    const { run, saves, screen, app, press, confirm, recorded } = startSecretSession(t)
    saves.push(text => `${text.replace('listen', 'listne')}\r\npassword = hunter`)
    await run('config edit site.conf')
    assert.match(screen(), /- 2 {2}listen 80 .*\+ 2 {2}listne 80 .*\+ 3 {2}password = •••/s)
    expectFrame('config-edit.80x24', app.state)
    const summary = castOf(app)
    await press('?')
    assert.doesNotMatch(summary + castOf(app), /list[en]{2}|password/)
    confirm()
    assert.doesNotMatch(JSON.stringify(recorded), /list[en]{2}|hunter/)
  })

  test('leave room for the services, and are all in the details', async t => {
    const { run, write, screen, app } = startSecretSession(t)
    write('long', 'a\nb\nc\nd\ne\nf\n')
    await run('rotate site.conf ~/long')
    assert.match(screen(), /and 4 more lines: press \?.*Update api/s)
    assert.match(readQuestion(app), /\+ 6 {2}f/)
  })
})

describe('a database password', () => {
  const DATA = { Type: 'volume', Source: 'data', Target: '/data' }
  for (const [variable, mount, isWarned] of [
    ['POSTGRES_PASSWORD_FILE=/run/secrets/tls', DATA, true],
    ['MYSQL_ROOT_PASSWORD_FILE=/run/secrets/tls', { Type: 'bind', Source: '/srv/db', Target: '/data' }, true],
    ['POSTGRES_PASSWORD_FILE=/run/secrets/other', DATA, false],
    ['SMTP_PASSWORD_FILE=/run/secrets/tls', DATA, false],
    ['POSTGRES_PASSWORD_FILE=/run/secrets/tls', { ...DATA, ReadOnly: true }, false],
    ['POSTGRES_PASSWORD_FILE=/run/secrets/tls', { Type: 'volume', Target: '/data' }, false],
  ])
    test(`gets ${isWarned ? 'a' : 'no'} warning with ${variable} and ${JSON.stringify(mount)}`, async t => {
      const { swarm, session, run, app } = startSecretSession(t)
      swarm.changeService('api', withContainer({ Env: [variable], Mounts: [mount] }))
      session.pass(2)
      await run('rotate cert ~/new.pem')
      assert.equal(
        /api reads \w+ only while its volume is empty: change the password in the database too/.test(readQuestion(app)),
        isWarned,
      )
    })
})

describe('the delay', () => {
  const HEALTH = { Healthcheck: { Test: ['CMD', 'true'] } }
  const withUpdate = UpdateConfig => spec => ({ ...spec, UpdateConfig: { Parallelism: 1, ...UpdateConfig } })
  for (const [name, change, isSaid, isOffered] of [
    ['the default settings', spec => spec, true, true],
    ['the failure action rollback', withUpdate({ FailureAction: 'rollback' }), true, true],
    ['a failure ratio below one task', withUpdate({ MaxFailureRatio: 0.4 }), true, true],
    ['a failure ratio of one task', withUpdate({ MaxFailureRatio: 0.5 }), true, false],
    ['the failure action continue', withUpdate({ FailureAction: 'continue' }), true, false],
    ['all tasks at once', withUpdate({ Parallelism: 0 }), true, false],
    ['a parallelism of all tasks', withUpdate({ Parallelism: 2 }), true, false],
    ['a delay', withUpdate({ Delay: 1e9 }), false, false],
    ['a health check', withContainer(HEALTH), false, false],
    ['one replica', spec => ({ ...spec, Mode: { Replicated: { Replicas: 1 } } }), false, false],
  ])
    test(`is ${isOffered ? '' : 'not '}offered with ${name}`, async t => {
      const swarm = addSecret(swarmWithSecrets(), 'key', ['web'])
      swarm.changeService('web', change)
      const { run, screen } = startSecretSession(t, { swarm })
      await run('rotate key ~/new.pem')
      assert.deepEqual(
        [
          /▲ No health check or delay: a bad version may stop all tasks of web/.test(screen()),
          /Ctrl\+T/.test(screen()),
        ],
        [isSaid, isOffered],
      )
    })

  for (const [command, sign] of [
    ['rotate cert ~/new.pem', '▲'],
    ['image web :2', ' '],
    ['update web --env-add A=1', ' '],
  ])
    test(`goes with :${command} in the same update, so the previous spec has none`, async t => {
      const { run, press, screen, confirm, service, app } = startSecretSession(t)
      await run(command)
      const before = screen()
      assert.ok(before.includes(`${sign} No health check or delay`), before)
      await press('ctrl+t', 'ctrl+t')
      assert.equal(screen().replace(/read first.*/s, ''), before.replace(/read first.*/s, ''))
      await press('ctrl+t')
      assert.match(screen(), /stay until a rollback or the next deploy.*\[x\] wait 15 s/s)
      assert.doesNotMatch(screen(), /bad version/)
      assert.match(
        app.state.swarm.operations.question.question.commands.at(-1),
        / --update-delay 15s --update-monitor 15s /,
      )
      confirm()
      const { Spec, PreviousSpec } = service('web')
      const { Parallelism, Delay, Monitor } = Spec.UpdateConfig
      assert.deepEqual([Parallelism, Delay, Monitor, PreviousSpec.UpdateConfig], [1, 15e9, 15e9, undefined])
    })

  test('keeps a longer monitor time, and leaves alone a service that it does not help', async t => {
    const swarm = swarmWithSecrets()
    swarm.changeService('api', withUpdate({ Monitor: 20e9 }))
    swarm.changeService('web', withUpdate({ FailureAction: 'continue' }))
    const { run, press, screen, confirm, service } = startSecretSession(t, { swarm })
    await run('rotate cert ~/new.pem')
    await press('ctrl+t')
    assert.match(screen(), /may stop all tasks of web /)
    confirm()
    assert.deepEqual(
      [service('api').Spec.UpdateConfig.Monitor, service('web').Spec.UpdateConfig.Delay],
      [20e9, undefined],
    )
  })

  for (const command of ['update web --replicas 3', 'update web --env-add A=1 --update-delay 5s', 'force-update web'])
    test(`is no topic for :${command}`, async t => {
      const { run, app, screen } = startSecretSession(t)
      await run(command)
      assert.doesNotMatch(readQuestion(app) + screen(), /bad version|Ctrl\+T/)
    })
})

describe('the reminder', () => {
  test('asks for the content of an entry with file:', async t => {
    const { run, confirm, app } = startSecretSession(t, {
      swarm: addSecret(swarmWithSecrets(), 'key', ['web'], IN_STACK),
    })
    await run('rotate key ~/new.pem')
    confirm()
    assert.equal(app.notice, 'The stack file needs "name: key_v2" and the new content in "file:"')
  })

  test('says how to get an edited config, in :operations if the window is too narrow', async t => {
    const { swarm, run, confirm, app, saves, screen } = startSecretSession(t)
    const { ID, Version, Spec } = swarm.call('GET', '/configs/site.conf').value
    swarm.call('POST', `/configs/${ID}/update?version=${Version.Index}`, { ...Spec, ...IN_STACK })
    saves.push(text => `${text};`)
    await run('config edit site.conf')
    confirm()
    assert.equal(app.notice, 'The stack file needs the new name and content: see :operations')
    await run('operations')
    assert.match(screen(), /needs "name: site\.conf_v2" and the new content.*docker config inspect.*base64 -d > FILE/s)
  })
})

test('a cast masks no word of a rotation whose secrets have the names of passwords', async t => {
  const swarm = ['shop_dbpw', 'api_token'].reduce(
    (one, name) => addSecret(one, name, ['web'], IN_STACK),
    swarmWithSecrets(),
  )
  const { run, press, confirm, app, recorded } = startSecretSession(t, { swarm })
  app.happen({ kind: 'resized', columns: 140, rows: 50 })
  const frames = []
  for (const ask of [() => run('rotate shop_dbpw ~/new.pem api_token ~/new.pem'), () => press('Z')]) {
    await ask()
    await press('ctrl+t', '?', 'left')
    frames.push(castOf(app))
    confirm()
    frames.push(castOf(app))
  }
  assert.doesNotMatch(frames.join('\n') + JSON.stringify(recorded), /•••|MASKED/)
})
