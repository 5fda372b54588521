import assert from 'node:assert/strict'
import { mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { startSecretSession } from '../features/secrets/secret-session.ts'

function startWithFiles(t) {
  const started = startSecretSession(t)
  mkdirSync(join(started.homeFolder, 'my certs'))
  symlinkSync('my certs', join(started.homeFolder, 'link'))
  for (const name of ['stack-a.yml', 'stack-b.yml', '.env', "my certs/it's.pem"]) started.write(name, 'x')
  return { ...started, typed: () => started.app.state.ui.navigation.prompt.text }
}

test('Tab completes subcommands, names and files, each in its place', async t => {
  const { app, press, typed, session } = startWithFiles(t)
  for (const [text, tabs, added] of [
    ['secret cr', 1, 'eate '],
    ['rotate ce', 1, 'rt '],
    ['config edit s', 1, 'ite.conf'],
    ['rotate cert ~/n', 1, 'ew.pem '],
    ['config create a ~/.', 1, 'env '],
    ['rotate cert ~/l', 1, 'ink/'],
    ['rotate cert ~/m', 2, String.raw`y\ certs/it\'s.pem `],
    ['rotate cert "~/my c', 2, `erts/it's.pem" `],
    ['deploy shop ~/s', 1, 'tack-'],
    ['deploy shop ~/s', 3, 'tack-b.yml'],
    ['deploy shop package.j', 1, 'son '],
    ['deploy -c ~/n', 1, 'ew.pem '],
    ['deploy --compose-file=~/n', 1, 'ew.pem '],
    ['deploy -c a.yml ~/n', 1, ''],
    ['deploy shop --resolve-image ~/n', 1, ''],
    ['rotate ~/n', 1, ''],
    ['rotate cert ~/gone/', 1, ''],
  ]) {
    app.type(`:${text}`)
    session.pass(1)
    for (let tab = 0; tab < tabs; tab += 1) await press('tab')
    assert.equal(typed(), text + added)
    await press('esc')
  }
})

test('the first Tab lists the files without the hidden ones, and a completed name can be read', async t => {
  const { app, press, screen, typed } = startWithFiles(t)
  app.type(':rotate cert ~/')
  assert.doesNotMatch(screen(), /new.pem/)
  await press('tab')
  assert.match(screen(), /^ link\/ +my\\ certs\/ +new.pem/m)
  assert.equal(typed(), 'rotate cert ~/')
  for (const key of ['m', 'tab', 'tab', 'enter']) await press(key)
  assert.match(screen(), /Create cert_v2: 1 byte/)
})

for (const quote of ['', '"', "'"])
  test(`a name with quotes is completed and read after [${quote}]`, async t => {
    const { app, press, screen, write } = startWithFiles(t)
    write(`a"b"c's`, 'four')
    app.type(`:rotate cert ${quote}~/a`)
    for (const key of ['tab', 'enter']) await press(key)
    assert.match(screen(), /Create cert_v2: 4 bytes/)
  })

test('a late list of files does not change newer text', async t => {
  const { app, press, typed } = startWithFiles(t)
  app.type(':rotate cert ~/n')
  await press('tab', 'e')
  assert.equal(typed(), 'rotate cert ~/ne')
})
