import assert from 'node:assert/strict'
import { test } from 'node:test'
import { defaultDocumentOptions } from '../../source/dashboard/screens/inspect/document.ts'
import { withUi } from '../../source/dashboard/state/change-state.ts'
import type { Prompt, State } from '../../source/dashboard/state/state.ts'
import { drawFrame } from '../../source/demo/draw-frame.tsx'
import { maskUserSecrets, redactState } from '../../source/demo/redact-state.ts'
import { apiManager, apiService, apiTask, NOW, serviceIdOf } from '../helpers/builders/api.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { appWith } from '../helpers/dashboard/app.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'
import { stateWithText } from '../helpers/texts/state-with-text.ts'

const template = (password: string) => ({
  ContainerSpec: {
    Image: 'redis:7',
    Command: ['redis-server'],
    Args: ['--port', password],
    Env: [`P=${password}`],
    Healthcheck: { Test: ['CMD-SHELL', `probe ${password}`] },
  },
})
const db = apiService({ name: 'db', previous: {} })
const service = {
  ...db,
  Spec: { ...db.Spec, TaskTemplate: template('pin-4711') },
  PreviousSpec: { ...db.PreviousSpec, TaskTemplate: template('pin-1147') },
}
const reading = {
  nodes: [apiManager('m1', { isLeader: true })],
  services: [service],
  tasks: [apiTask({ service: 'db', slot: 1, node: 'm1' })],
}
const ref = { kind: 'service', id: serviceIdOf('db') } as const
const serviceResource = { ref, requestId: null, requestedAt: NOW, value: service, receivedAt: NOW, problem: null }
const change = { resources: { [`service/${serviceIdOf('db')}`]: serviceResource } }
const size = { columns: 120, rows: 60 }
const serviceScreen = { kind: 'service', ref: { kind: 'service', id: serviceIdOf('db') } } as const

const configRef = { kind: 'config', id: 'c1' } as const
const configResource = {
  ...serviceResource,
  ref: configRef,
  value: { ID: 'c1', Spec: { Name: 'app.ini', Data: Buffer.from('pin-4711').toString('base64') } },
}

const SCREENS = {
  spec: stateOf({ ...size, reading, change, view: { screen: serviceScreen, focus: 'service-facts' } }),
  'last change': stateOf({ ...size, reading, change, view: { screen: serviceScreen, focus: 'spec-diff' } }),
  'an inspected service': stateOf({
    ...size,
    reading,
    change,
    view: { screen: { kind: 'inspect', ref }, focus: 'inspect', documentOptions: defaultDocumentOptions('service') },
  }),
  'an inspected config': stateOf({
    ...size,
    reading,
    change: { resources: { 'config/c1': configResource } },
    view: {
      screen: { kind: 'inspect', ref: configRef },
      focus: 'inspect',
      documentOptions: defaultDocumentOptions('config'),
    },
  }),
  log: stateWithText('pin-4711', {
    ...size,
    view: { screen: { kind: 'logs', ref: serviceScreen.ref }, focus: 'logs' },
  }),
  'the question before a rollback': appWith(reading).press('3', 'u').state,
}

for (const [name, state] of Object.entries(SCREENS)) {
  test(`a cast does not contain data that recordings omit: ${name}`, async () => {
    assert.match(frameOf(state), /pin-/)
    const frame = await drawFrame(redactState(state))
    if (name !== 'log') return assert.doesNotMatch(frame, /pin-|cGlu/)
    // The name of the service contains the same text.
    assert.match(frame, /\| \(not recorded\)/)
    assert.doesNotMatch(frame, /\| +pin-/)
  })
}

function stateWith(change: Partial<State['ui']['navigation']>): State {
  const state = stateOf()
  return withUi(state, { navigation: { ...state.ui.navigation, ...change } })
}

const typing = (text: string, more: Partial<Prompt> = {}): State =>
  stateWith({ prompt: { kind: 'value', text, ...more } })

test('a state without secrets is returned as the same object', () => {
  for (const state of [stateOf(), typing('zone=a note="two words" disk-'), typing('web/api')]) {
    assert.equal(maskUserSecrets(state), state)
  }
})

test('revealed values are masked', () => {
  assert.equal(maskUserSecrets(stateWith({ revealedScreen: 'swarm' })).ui.navigation.revealedScreen, null)
})

test('a typed value is masked from its first letter if its name suggests a secret', () => {
  const shown = (text: string) => maskUserSecrets(typing(text)).ui.navigation.prompt?.text
  assert.equal(shown('password'), 'password')
  assert.equal(shown('password='), 'password=')
  assert.equal(shown('password=h'), 'password=•••')
  assert.equal(shown('zone=a password=hunter2 disk-'), 'zone=a password=••• disk-')
  assert.equal(shown('password="two wo'), 'password=•••')
  assert.equal(shown('api_key=x"y z"w zone=b'), 'api_key=••• zone=b')
  assert.equal(shown('label w1 token=a=b'), 'label w1 token=•••')
  assert.equal(shown('dbpwd=x auth=me'), 'dbpwd=••• auth=•••')
})

test('a password in a URL is masked before the @ is typed', () => {
  const shown = (text: string) => maskUserSecrets(typing(text)).ui.navigation.prompt?.text
  const typed = 'label web url=https://me:12hunter2@example.com'
  for (let end = typed.indexOf('12h') + 1; end <= typed.length; end += 1) {
    assert.equal(shown(typed.slice(0, end)), 'label web url=https://me:•••')
  }
  assert.equal(shown('url=https://example.com:8080/logs'), 'url=https://example.com:8080/logs')
  assert.equal(shown('url=https://ghp12'), 'url=https://•••')
  assert.equal(shown('url=https://ghp12@example.com'), 'url=https://•••@example.com')
  assert.equal(shown('url=https://example.com/'), 'url=https://example.com/')
})

test('messages about the typed text are masked too, and the caret moves to the end', () => {
  const { prompt } = maskUserSecrets(
    typing('password="hunter2', { caret: 3, selectionStart: 1, error: 'Missing closing quote: password="hunter2' }),
  ).ui.navigation
  assert.deepEqual(prompt, { kind: 'value', text: 'password=•••', error: 'Missing closing quote: password=•••' })
  const withNotice = stateWith({ notice: { weight: 'warning', text: '"password=hunter2" cannot be' } })
  assert.doesNotMatch(maskUserSecrets(withNotice).ui.navigation.notice?.text ?? '', /hunter/)
})

test('a very long notice without a secret leaves the state unchanged', () => {
  const text = 'a'.repeat(1_000_000)
  const state = stateWith({ notice: { weight: 'danger', text } })
  assert.equal(maskUserSecrets(state), state)
})

test('a cast shows the program of a typed command without its arguments, and other commands as they are', () => {
  const table = [
    ['exec api.3 -- mysql shop', 'exec api.3 -- mysql •••'],
    ['exec api.3 -- ps', 'exec api.3 -- ps'],
    ['exec api.3 A=b psql', 'exec api.3 •••'],
    ['plan docker service rm api', 'plan docker service rm •••'],
    ['plan ./deploy.sh prod', 'plan ./deploy.sh •••'],
    ['docker service create nginx', 'docker service create •••'],
    ['scale api 3', 'scale api 3'],
    ['deploy shop stack.yml', 'deploy shop stack.yml'],
  ]
  for (const [text, shown] of table)
    assert.equal(redactState(typing(text, { kind: 'command' })).ui.navigation.prompt?.text, shown)
})
