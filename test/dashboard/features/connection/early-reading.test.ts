import assert from 'node:assert/strict'
import { test } from 'node:test'
import { observeStep } from '../../../../source/dashboard/features/history/recorder/observe-step.ts'
import { PROMPT_COMMANDS } from '../../../../source/dashboard/input/commands.ts'
import { KEY_ACTIONS } from '../../../../source/dashboard/input/key-actions.ts'
import { FIRST_SCREENS } from '../../../../source/dashboard/screens/registry.ts'
import { buildEarlyCluster } from '../../../../source/swarm/cluster/early-cluster.ts'
import { readSnapshot } from '../../../../source/swarm/snapshot/snapshot.ts'
import { apiReading, apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const reading = {
  ...wellReading,
  services: [...(wellReading.services ?? []), apiService({ name: 'web', replicas: 2, status: [1, 2] })],
  tasks: [...(wellReading.tasks ?? []), ...apiTasks('web', ['w1'])],
}

function receiveEarlyReading(app: App): App {
  const requestId = app.state.swarm.polling.inFlight?.requestId ?? -1
  const cluster = buildEarlyCluster(readSnapshot(apiReading({ ...reading, tasks: [] })))
  return app
    .happen({ kind: 'reading-progressed', requestId })
    .happen({ kind: 'early-reading-received', requestId, cluster })
}

const appWithEarlyReading = (screen = 'overview') =>
  receiveEarlyReading(new App({ showsEarlyReading: true }, { screen }).pass(0))

const expectAtSize = createFrameCheck()

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
] as const) {
  test(`nodes and services are shown while the tasks are read, at ${columns}x${rows}`, () => {
    const { state } = appWithEarlyReading().happen({ kind: 'resized', columns, rows })
    expectAtSize('early-reading', state)
  })
}

test('every screen says that tasks are still being read', () => {
  for (const screen of FIRST_SCREENS) {
    assert.match(frameOf(appWithEarlyReading(screen).state), /Tasks are still being read/, screen)
  }
})

test('only a program with a screen asks for an early reading, and only with its first reading', () => {
  const wanted = (app: App) => app.effects.flatMap(effect => (effect.kind === 'read' ? [effect.wantsEarlyReading] : []))
  assert.deepEqual(wanted(new App().pass(0)), [undefined])
  assert.deepEqual(wanted(appWithEarlyReading().answer(reading).pass(1000)), [true, undefined])
})

test('the whole reading gives the same screen and history as without an early reading', () => {
  const [app, usual] = [appWithEarlyReading().answer(reading), appWith(reading)]
  assert.equal(frameOf(app.state), frameOf(usual.state))
  assert.deepEqual(app.journal(), [])
  assert.deepEqual(app.state.swarm.taskHistory, usual.state.swarm.taskHistory)
})

test('the selection and the filter stay when the tasks arrive', () => {
  const { state } = appWithEarlyReading().press('2', '/', 'w', 'enter', 'down').answer(reading)
  assert.match(frameOf(state), /Nodes 2\/5[\s\S]*› w2/)
})

test('an early reading is not recorded', () => {
  const app = new App({ showsEarlyReading: true }).pass(0)
  app.observe = (event, before, after) => assert.equal(observeStep(event, before, after), null)
  receiveEarlyReading(app)
})

test('a reading that fails after its early reading shows the failure, not a swarm without tasks', () => {
  const app = appWithEarlyReading().fail({ kind: 'bad-answer', path: '/tasks', detail: 'a web page' })
  assert.equal(app.state.swarm.reading, null)
  assert.match(frameOf(app.state), /a web page/)
})

test('a drain is refused until the tasks are there', () => {
  const app = appWithEarlyReading('nodes').press('d')
  assert.match(frameOf(app.state), /Tasks are still being read: try again/)
  assert.notEqual(app.answer(reading).press('d').state.swarm.operations.question, null)
})

test('"why" does not claim that all is well, and a log waits for the number of its tasks', () => {
  assert.match(frameOf(appWithEarlyReading().press('w').state), /Tasks are still being read: try again/)
  const app = appWithEarlyReading().press('l').pass(0)
  assert.ok(!app.asked().includes('follow-logs 0'))
  assert.ok(app.answer(reading).pass(0).asked().includes('follow-logs 0'))
})

const HARMLESS_EFFECTS = [
  'allow-logins',
  'read',
  'abandon',
  'fetch',
  'copy',
  'quit',
  'seek',
  'list-contexts',
  'change-context',
  'load-maintenance',
]

test('no key and no command changes the swarm or asks a question before the tasks are there', () => {
  const keys = KEY_ACTIONS.flatMap(action => action.keys.slice(0, 1)).map(key => [key])
  const commands = PROMPT_COMMANDS.flatMap(({ name }) =>
    ['', ' w1', ' api', ' api 2'].map(rest => [':', ...name, ...rest]),
  )
  for (const presses of [
    ...FIRST_SCREENS.flatMap(screen => keys.map(key => [screen, ...key])),
    ...commands.map(one => ['nodes', ...one]),
  ]) {
    const [screen, ...pressed] = presses
    const app = appWithEarlyReading(screen).press(
      ...pressed.map(key => (key === ' ' ? 'space' : key)),
      'enter',
      'enter',
    )
    assert.equal(app.state.swarm.operations.question, null, presses.join(' '))
    assert.deepEqual(
      app.effects.filter(({ kind }) => !HARMLESS_EFFECTS.includes(kind)),
      [],
      presses.join(' '),
    )
  }
})
