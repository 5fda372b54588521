import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findClashes, rebindKeys } from '../../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../../source/dashboard/input/key-actions.ts'
import { READ_ONLY } from '../../../../source/operations/guard-operation.ts'
import { openPlace } from '../../../helpers/dashboard/places.ts'
import { startSecretSession } from './secret-session.ts'

const KEYS = ['e', 'n', 'ctrl+d']

test('e rotates a secret, and the selection follows once', async t => {
  const { session, run, press, confirm, versions, screen } = startSecretSession(t)
  await run('secrets')
  session.pass(1)
  assert.match(screen(), /e rotate {2}n new {2}Ctrl\+D remove/)
  await press('e', 'x', 'enter')
  confirm()
  assert.equal(versions(), 'cert_v2 cert_v2 cert_v2')
  assert.match(screen(), /› cert_v2 /)
  await press('up')
  session.pass(10)
  assert.match(screen(), /› cert /)
})

test('e edits a config, and the selection follows', async t => {
  const { session, saves, run, press, confirm, screen } = startSecretSession(t)
  await run('configs')
  session.pass(1)
  assert.match(screen(), /e edit {2}n new/)
  saves.push(text => `${text}80`)
  await press('e')
  confirm()
  assert.match(screen(), /› site\.conf_v2 /)
})

for (const kind of ['secret', 'config'])
  test(`n creates a ${kind}, and Ctrl+D removes it`, async t => {
    const { run, press, confirm, contents } = startSecretSession(t)
    await run(`${kind}s`)
    await press('n', 'z', 'enter', 'x', 'enter')
    confirm()
    assert.equal(contents(kind).z, 'x')
    await press('ctrl+d')
    confirm()
    assert.equal(contents(kind).z, undefined)
  })

test('read-only mode neither offers nor runs the keys', async t => {
  const { app, run, press, screen } = startSecretSession(t, { isReadOnly: true })
  await run('secrets')
  assert.doesNotMatch(screen(), /rotate|n new|remove/)
  for (const key of KEYS) {
    await press(key)
    assert.equal(app.notice, READ_ONLY)
  }
})

test('the past refuses the keys, and n still repeats its search', async t => {
  const dashboard = await openPlace(t, ':secrets')
  await dashboard.press(',')
  for (const key of KEYS) {
    await dashboard.press(key)
    assert.match(dashboard.screen(), /This is the past/)
  }
  await dashboard.enter('/node')
  await dashboard.press('n')
  assert.doesNotMatch(dashboard.screen(), /This is the past/)
})

test('the keys yield to the configuration', () => {
  const bindings = rebindKeys(KEY_ACTIONS, { sort: KEYS })
  assert.doesNotMatch(JSON.stringify(findClashes(bindings, KEY_ACTIONS)), /secret/)
  assert.deepEqual(
    bindings.filter(({ group }) => group === 'secret').map(({ keys }) => keys),
    [[], [], []],
  )
})
