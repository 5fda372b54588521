import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { rebindKeys } from '../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { selectedId } from '../../../source/dashboard/screens/registry.ts'
import type { MouseTarget } from '../../../source/dashboard/state/event.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'

const names = ['api', 'db', 'web', 'x1', 'x2']
const reading = {
  ...wellReading,
  services: names.map(name => apiService({ name })),
  tasks: names.flatMap(name => apiTasks(name, ['w1'])),
}

const click = (app: App, target: MouseTarget | null, button: 'left' | 'right' = 'left'): App =>
  app.happen({ kind: 'clicked', target, button })
const wheel = (app: App, target: MouseTarget | null, steps: number): App =>
  app.happen({ kind: 'wheeled', target, steps })
const db: MouseTarget = { kind: 'row', panel: 'services', id: serviceIdOf('db') }
const w1: MouseTarget = { kind: 'row', panel: 'nodes', id: nodeIdOf('w1') }

describe('a click', () => {
  test('selects a row, and a second click opens it', () => {
    const app = click(appWith(reading), db)
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('db'))
    assert.deepEqual(app.view.screen, { kind: 'overview' })
    assert.deepEqual(click(app, db).view.screen, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('db') } })
  })

  test('focuses another panel without opening the row that is selected there', () => {
    const first: MouseTarget = { kind: 'row', panel: 'nodes', id: nodeIdOf('m1') }
    const app = click(appWith(reading), first)
    assert.equal(app.view.focus, 'nodes')
    assert.deepEqual(app.view.screen, { kind: 'overview' })
    assert.equal(click(app, { kind: 'tab', panel: 'events' }).view.focus, 'events')
  })

  test('on a breadcrumb returns to its screen', () => {
    const app = appWith(reading).press(':').type('svc api').press('enter')
    assert.deepEqual(click(app, { kind: 'crumb', depth: 1 }).view.screen, { kind: 'services' })
    assert.deepEqual(click(app, { kind: 'crumb', depth: 0 }).view.screen, { kind: 'overview' })
    assert.deepEqual(click(app, { kind: 'crumb', depth: 7 }).view.screen, { kind: 'overview' })
  })

  test('with the right button goes back even if Esc is bound to another action', () => {
    const bindings = rebindKeys(KEY_ACTIONS, { back: ['backspace'], drain: ['esc'] })
    const app = click(appWith(reading, { bindings }).press('2', 'enter'), null, 'right')
    assert.equal(app.state.swarm.operations.question, null)
    assert.deepEqual(app.view.screen, { kind: 'nodes' })
  })

  test('with the right button goes back, and does nothing on the first screen', () => {
    const app = click(click(appWith(reading), db), db)
    assert.deepEqual(click(app, null, 'right').view.screen, { kind: 'overview' })
    assert.deepEqual(click(app, null, 'right').asked(), [])
    assert.equal(app.state.ui.isQuitting, false)
  })

  test('does not answer a question or reach rows behind the help or the prompt', () => {
    const appWithQuestion = appWith(reading).press('2', 'G', 'd').consider()
    for (const button of ['left', 'right'] as const) {
      assert.notEqual(click(appWithQuestion, w1, button).state.swarm.operations.question, null)
      assert.equal(appWithQuestion.notice, 'Use the keyboard to confirm. Esc cancels.')
    }
    assert.equal(wheel(appWithQuestion, w1, 1).state.ui.navigation, appWithQuestion.state.ui.navigation)
    const appWithHelp = appWith(reading).press('?')
    assert.equal(click(appWithHelp, db).state.ui.navigation.isHelpOpen, true)
    assert.equal(selectedId(appWithHelp.state, 'services'), serviceIdOf('api'))
    assert.equal(click(appWithHelp, null, 'right').state.ui.navigation.isHelpOpen, false)
    const appWithPrompt = appWith(reading).press(':').type('no')
    assert.equal(click(appWithPrompt, db).state.ui.navigation.prompt?.text, 'no')
    assert.equal(click(appWithPrompt, db, 'right').state.ui.navigation.prompt, null)
  })

  test('never sends a request to the swarm', () => {
    const app = appWith(reading)
    for (const target of [db, db, w1, w1, null]) click(click(app, target), target, 'right')
    assert.deepEqual(app.asked(), [])
  })
})

describe('the wheel', () => {
  test('moves the selection under the pointer by three rows and stops at both ends', () => {
    const app = wheel(appWith(reading).press('tab'), db, 1)
    assert.equal(app.view.focus, 'slots')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('x1'))
    assert.equal(selectedId(wheel(app, db, 400).state, 'services'), serviceIdOf('x2'))
    assert.equal(selectedId(wheel(app, { kind: 'panel', panel: 'services' }, -5).state, 'services'), serviceIdOf('api'))
  })

  test('moves the selection of the help, and does nothing outside the panels', () => {
    const openList = () => appWith(reading).press('?', 'tab')
    const { helpSelection } = openList().press(...Array.from({ length: 6 }, () => 'down')).state.ui.navigation
    assert.notEqual(helpSelection, null)
    assert.equal(wheel(openList(), null, 2).state.ui.navigation.helpSelection, helpSelection)
    assert.equal(wheel(appWith(reading), null, 2).notice, '')
  })
})

test('Esc clears the marks on the first screen', () => {
  const app = appWith(reading).press('space', 'esc')
  assert.deepEqual(app.view.marks.services, [])
})
