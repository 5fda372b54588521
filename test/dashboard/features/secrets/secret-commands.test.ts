import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { documentText } from '../../../../source/dashboard/screens/inspect/document-text.ts'
import { maskUserSecrets, redactState } from '../../../../source/demo/redact-state.ts'
import { READ_ONLY } from '../../../../source/operations/guard-operation.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startSecretSession, swarmWithSecrets, TLS_FILE } from './secret-session.ts'

describe('a new secret or config', () => {
  for (const [kind, bytes] of [
    ['secret', 500 * 1024 - 1],
    ['config', 1000 * 1024 - 1],
  ])
    test(`has each byte of the largest ${kind}`, async t => {
      const { write, run, confirm, contents } = startSecretSession(t)
      const content = Buffer.from(Array.from({ length: bytes }, (_, index) => 255 - (index % 256)))
      write('two words', content)
      await run(`${kind} create key "~/two words"`)
      confirm()
      assert.ok(contents(kind).key === content.toString('latin1'))
    })

  test('is typed or pasted without being shown, and keeps blanks and line breaks', async t => {
    const { app, run, press, confirm, contents, screen } = startSecretSession(t)
    await run('secret create key')
    await press('enter')
    assert.match(screen(), /The content is empty/)
    app.type(' horsé!').press('backspace', 'left', 'tab', 'ctrl+y').happen({ kind: 'pasted', text: '\ra\r\n' })
    for (const key of ['tab', 'q', 'enter']) app.happen({ kind: 'key-pressed', key, isBatched: true })
    assert.match(screen(), /14 bytes/)
    assert.doesNotMatch(screen(), /hors/)
    assert.doesNotMatch(frameOf(maskUserSecrets(app.state)), /bytes/)
    await press('enter')
    assert.match(screen(), /docker secret create key -/)
    assert.doesNotMatch(frameOf(redactState(app.state)), /bytes/)
    confirm()
    assert.equal(contents().key, ' hors\xc3\xa9\na\r\n\tq\n')
  })

  test('warns of a wrong name before the content is typed', async t => {
    const { app, session, press, screen } = startSecretSession(t)
    app.type(':secret create cert')
    session.pass(1)
    await press('enter')
    assert.match(screen(), /The secret cert already exists/)
  })

  test('is refused in one sentence', async t => {
    const { app, run, write, homeFolder, session } = startSecretSession(t)
    for (const [name, kib] of Object.entries({ empty: 0, big: 500, huge: 1000 })) write(name, Buffer.alloc(kib * 1024))
    for (const [command, sentence] of [
      ['secret create a ~/empty', 'A secret needs content, but ~/empty is empty'],
      ['secret create a ~/big', 'A secret must be under 500 KiB, so ~/big is too large'],
      ['rotate cert ~/big', 'A secret must be under 500 KiB, so ~/big is too large'],
      ['config create a ~/huge', 'A config must be under 1000 KiB, so ~/huge is too large'],
      ['rotate cert ~/gone', 'No such file. To type the content into a hidden field, leave out the file'],
      ['config rotate site.conf ~/gone', "Can't read ~/gone: no such file"],
      ['rotate cert ~/new.pem site.conf ~/gone', "File 2 of 2 doesn't exist: check its path"],
      ['rotate cert ~/new.pem cert ~/new.pem', 'cert is named twice: give it one file'],
      ['rotate cert ~/', "Can't read ~/: it is a folder"],
      ['rotate cert /dev/null', "Can't read /dev/null: it is not a regular file"],
      ['rotate cert a b', 'Each name needs one file, in quotes if it has spaces: NAME FILE NAME FILE'],
      ['secret create key a b', 'Name only one file, in quotes if its name has spaces'],
      ['rotate cart ~/new.pem', 'There is no secret or config "cart": did you mean cert?'],
      ['secret create a/b', 'Bad name "a/b": use letters and digits, with - _ . only between them'],
      ['secret create a_', 'Bad name "a_": use letters and digits, with - _ . only between them'],
      [`config create ${'a'.repeat(65)}`, 'The name of the config has 65 characters: use at most 64'],
      ['secret create CERT ~/new.pem', 'The secret cert already exists: :rotate creates its next version'],
    ]) {
      await run(command)
      assert.equal(app.notice.replace(homeFolder, '~'), sentence)
      session.pass(1)
    }
    assert.deepEqual(session.sent, [])
  })
})

describe('a password that is typed instead of a file', () => {
  for (const command of [
    'rotate cert',
    'secret rotate cert',
    'secret create key',
    'rotate cert ~/new.pem key',
    'rotate cert two',
    'secret update cert',
    'secret edit cert',
  ])
    test(`after :${command} reaches no message, history or cast`, async t => {
      const { app, press } = startSecretSession(t)
      const notices = []
      app.observe = (_, __, after) => notices.push(after.ui.navigation.notice)
      app.type(`:${command} hunter`)
      assert.doesNotMatch(frameOf(redactState(app.state)), /hunter/)
      await press('enter')
      assert.match(app.notice, /file|rotate/i)
      assert.doesNotMatch(JSON.stringify([notices, app.state]), /hunter/)
    })

  test('differs from a file, which the history keeps', async t => {
    const { app, run, homeFolder } = startSecretSession(t)
    await run('rotate cert ~/new.pem')
    assert.deepEqual(app.state.ui.navigation.commandHistory, [`rotate cert ${homeFolder}/new.pem`])
  })

  test('is not invited by the list, where the hidden field opens at once', async t => {
    const { run, session, screen } = startSecretSession(t)
    await run('secrets')
    session.pass(1)
    await run('rotate')
    assert.match(screen(), /Next version of cert.*stays hidden/s)
  })
})

test('Tab completes the second name and its file', async t => {
  const { app, session, press } = startSecretSession(t)
  app.type(':rotate cert ~/new.pem si')
  session.pass(1)
  await press('tab')
  app.type('~/n')
  await press('tab')
  assert.equal(app.state.ui.navigation.prompt.text, 'rotate cert ~/new.pem site.conf ~/new.pem ')
})

for (const [content, sentence] of [
  [Buffer.from('\ufeffhunter'), /▲ key begins with a byte-order mark/],
  [Buffer.from('\ufeffhunter\r\n', 'utf16le'), /▲ key is in UTF-16, with a byte-order mark/],
  [Buffer.from('hunter', 'utf16le').swap16(), /▲ key is in UTF-16\./],
])
  test(`the question says ${sentence.source}, and the bytes stay`, async t => {
    const { write, run, screen, confirm, contents } = startSecretSession(t)
    write('saved', content)
    await run('secret create key ~/saved')
    assert.match(screen(), sentence)
    confirm()
    assert.equal(contents().key, content.toString('latin1'))
    await run('rotate cert ~/saved')
    assert.match(screen(), /▲ cert_v2 (begins|is in)/)
  })

describe('an edited config', () => {
  test('keeps its other bytes, and the next edit starts from it', async t => {
    const { run, saves, opened, confirm, contents, versions, press, session } = startSecretSession(t)
    saves.push(
      text => text.replace('80', '81'),
      text => `${text};`,
    )
    await run('configs')
    session.pass(1)
    await press('enter')
    for (const command of ['edit', 'config edit site.conf']) {
      await run(command)
      confirm()
    }
    assert.deepEqual(opened, ['v1-site.conf', 'v2-site.conf'])
    assert.equal(contents('config')['site.conf_v3'], 'caf\xe9\r\nlisten 81;')
    assert.equal(versions('Config'), 'site.conf_v3 site.conf_v3 site.conf_v3')
  })

  test('opens again after a no, until its file is emptied', async t => {
    const { app, run, saves, opened, press } = startSecretSession(t)
    const dropDraft = text => {
      assert.equal(text, 'draft')
      return ''
    }
    saves.push(
      () => 'draft',
      dropDraft,
      text => text,
    )
    await run('config edit site.conf')
    await press('esc')
    await run('config edit site.conf')
    assert.equal(app.notice, "A config can't be empty, so site.conf was not changed")
    await run('config edit site.conf')
    assert.equal(app.notice, 'Nothing was changed in site.conf')
    assert.deepEqual(opened, ['v1-site.conf', 'unsent-v1-site.conf', 'v1-site.conf'])
  })

  test('continues its rotation if it is closed unchanged', async t => {
    const first = startSecretSession(t)
    await first.run('rotate site.conf ~/new.pem')
    first.session.press('y').pass(3)
    const { run, saves, confirm, versions } = startSecretSession(t, first)
    saves.push(text => text)
    await run('config edit site.conf')
    confirm()
    assert.equal(versions('Config'), 'site.conf_v2 site.conf_v2 site.conf_v2')
  })
})

test('the text of a config from Windows is shown in lines', () => {
  const config = { Spec: { Name: 'a', Data: Buffer.from('\ufeffone\r\ntwo\r\n').toString('base64') } }
  assert.match(documentText(config, { kind: 'config', format: 'yaml' }), /without CR and BOM\n +one\n +two\n$/)
})

describe('a removal', () => {
  /** A rollback of `db` needs `middle`, and its running task has `oldest`. */
  async function startWithOldVersions(t) {
    const swarm = swarmWithSecrets()
    const specWith = SecretName => {
      const SecretID = swarm.call('POST', '/secrets/create', { Name: SecretName, Data: 'eA==' }).value.ID
      const ContainerSpec = { Image: 'db:1', Secrets: [{ SecretID, SecretName, File: TLS_FILE }] }
      return {
        Name: 'db',
        Mode: { Global: {} },
        TaskTemplate: { ContainerSpec },
      }
    }
    swarm.create(specWith('oldest'))
    swarm.pass(30_000)
    // Updates of a global service skip a paused node.
    swarm.changeNode('node5', { Availability: 'pause' })
    for (const name of ['middle', 'newest']) swarm.changeService('db', () => specWith(name))
    swarm.pass(120_000)
    const spare = ['a', 'b'].map(name => specWith(name))
    const started = startSecretSession(t, { swarm })
    await started.run('secrets')
    started.session.pass(2)
    return { ...started, spare }
  }

  test('of the unused ones keeps what a service, a rollback or a task needs', async t => {
    const { screen, run, confirm, contents, app } = await startWithOldVersions(t)
    for (const row of [/ a .* unused/, /middle .* a rollback of db/, /oldest .* a task of db/])
      assert.match(screen(), row)
    await run('prune')
    assert.match(screen(), /Remove a .*Remove b .*Keep middle.*Keep oldest.*Type "remove 2"/s)
    confirm()
    assert.deepEqual(Object.keys(contents()), ['cert', 'oldest', 'middle', 'newest'])
    assert.doesNotMatch(screen(), /unused/)
    await run('secret prune')
    assert.match(app.notice, /^Nothing to remove/)
  })

  test('is cancelled if a service gets one of them during the question', async t => {
    const { run, swarm, spare, session, app } = await startWithOldVersions(t)
    await run('prune')
    swarm.create({ ...spare[1], Name: 'late' })
    session.pass(2)
    assert.match(app.notice, /^Not done. b is used by late/)
  })

  test('in the list means the secret of that name, and otherwise still a service', async t => {
    const { run, press, screen } = await startWithOldVersions(t)
    await run('remove a')
    assert.match(screen(), /Remove the secret a\?/)
    await press('esc')
    await run('remove api')
    assert.match(screen(), /Remove the service api\?/)
  })

  test('takes the marked rows', async t => {
    const { run, press, confirm, contents } = await startWithOldVersions(t)
    await press('down', 'space', 'home')
    await run('rm')
    confirm()
    assert.deepEqual(['a' in contents(), 'b' in contents()], [true, false])
  })

  test('needs --force to break a rollback, and never takes a secret from a service', async t => {
    const { run, app, screen, confirm, contents } = await startWithOldVersions(t)
    await run('secret rm --force newest')
    assert.equal(app.notice, 'newest is used by db: edit the service first')
    await run('rm middle')
    assert.match(app.notice, /^middle is kept for a rollback of db: .*--force/)
    await run('secret rm middle --force')
    assert.match(screen(), /Without middle, a rollback of db can't start/)
    confirm()
    assert.equal(contents().middle, undefined)
  })
})

test('--read-only refuses each command before it asks for content or sends any', async t => {
  const { app, run, screen } = startSecretSession(t, { isReadOnly: true })
  await run('configs')
  assert.doesNotMatch(screen(), /:rotate/)
  for (const command of [
    'rotate cert ~/new.pem',
    'rotate cert',
    'secret create a',
    'secret rm cert',
    'edit',
    'rm',
    'prune',
  ]) {
    await run(command)
    assert.equal(app.notice, READ_ONLY, command)
  }
})

test('a secret with the name of a subcommand still opens', async t => {
  const { app, run, swarm, session } = startSecretSession(t)
  swarm.call('POST', '/secrets/create', { Name: 'prune', Data: 'eA==' })
  await run('secrets')
  session.pass(1)
  await run('secret prune')
  assert.equal(app.view.screen.kind, 'inspect')
})
