import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { PROMPT_COMMAND_NAMES, PROMPT_COMMANDS } from '../../../source/dashboard/input/commands.ts'
import { findCompletion } from '../../../source/dashboard/input/complete-prompt.ts'
import { ghostText } from '../../../source/dashboard/input/prompt.ts'
import { FIRST_SCREENS, selectedId } from '../../../source/dashboard/screens/registry.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import { apiService, apiTask, apiTasks, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { App, appWith } from '../../helpers/dashboard/app.ts'

const names = ['ping', 'ping-web', 'shop_api', 'shop_db']
const reading = {
  ...wellReading,
  services: names.map(name => apiService({ name })),
  tasks: names.flatMap(name => apiTasks(name, ['w1', 'w2'])),
}

const enter = (app: App, line: string): App => app.press(':').type(line).press('enter')

describe('commands', () => {
  test('have unique names and aliases', () => {
    assert.deepEqual([...new Set(PROMPT_COMMAND_NAMES)], PROMPT_COMMAND_NAMES)
  })

  test('offer history-limit, and never history', () => {
    const { candidates } = findCompletion(appWith(reading).state, { kind: 'command' }, 'hi')
    assert.deepEqual(candidates, ['history-limit'])
    assert.ok(!PROMPT_COMMAND_NAMES.includes('history'))
  })

  test('exist for every screen, with its name', () => {
    for (const screen of FIRST_SCREENS) {
      const app = enter(appWith(reading).press('3'), screen)
      assert.deepEqual(app.view.screen, { kind: screen === 'doctor' ? 'checks' : screen })
    }
  })

  test('are found by each name and alias, in upper and lower case', () => {
    for (const { name, aliases = [] } of PROMPT_COMMANDS) {
      for (const word of [name, ...aliases, name.toUpperCase()]) {
        assert.doesNotMatch(enter(appWith(reading), word).notice, /There is no command/, word)
      }
    }
  })
})

const PLACES: readonly (readonly [line: string, screen: ScreenRef])[] = [
  ['no', { kind: 'nodes' }],
  ['serv', { kind: 'services' }],
  ['no w1', { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w1') } }],
  ['svc ping', { kind: 'service', ref: { kind: 'service', id: serviceIdOf('ping') } }],
  ['svc   ping  ', { kind: 'service', ref: { kind: 'service', id: serviceIdOf('ping') } }],
  ['svc ping-', { kind: 'service', ref: { kind: 'service', id: serviceIdOf('ping-web') } }],
  [`svc ${serviceIdOf('shop_db')}`, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('shop_db') } }],
  ['task ping.2', { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('ping'), slot: '2' } }],
  ['logs ping', { kind: 'logs', ref: { kind: 'service', id: serviceIdOf('ping') } }],
  ['inspect w1', { kind: 'inspect', ref: { kind: 'node', id: nodeIdOf('w1') } }],
  ['yaml w1', { kind: 'inspect', ref: { kind: 'node', id: nodeIdOf('w1') } }],
  ['time ping', { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('ping') } }],
  ['lanes ping', { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('ping') } }],
  ['why ping.1', { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('ping'), slot: '1' } }],
  ['net front', { kind: 'inspect', ref: { kind: 'network', id: 'front' } }],
  ['timeline', { kind: 'events' }],
]

describe('a command opens', () => {
  for (const [line, screen] of PLACES) {
    test(`:${line}`, () => assert.deepEqual(enter(appWith(reading), line).view.screen, screen))
  }

  test('the slot of an older task by the task ID, with that task selected', () => {
    const old = apiTask({ id: 'old-task', service: 'ping', slot: 1, node: 'w1', state: 'failed', desired: 'shutdown' })
    const app = enter(appWith({ ...reading, tasks: [...reading.tasks, old] }), 'task old-t')
    assert.deepEqual(app.view.screen, {
      kind: 'slot',
      ref: { kind: 'slot', serviceId: serviceIdOf('ping'), slot: '1' },
    })
    assert.equal(selectedId(app.state, 'tasks'), 'old-task')
  })

  test('an object, from which Esc leads to its list and - to the previous screen', () => {
    const app = enter(appWith(reading).press('2'), 'svc shop_a').press('esc')
    assert.deepEqual(app.view.screen, { kind: 'services' })
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('shop_api'))
    enter(app.press('2'), 'svc shop_a').press('-')
    assert.deepEqual(app.view.screen, { kind: 'nodes' })
  })
})

const REFUSALS: readonly (readonly [line: string, notice: string | RegExp])[] = [
  ['nodse', 'There is no command "nodse": did you mean "nodes"?'],
  ['n', '"n" matches nodes, networks, now: type more'],
  ['constructor', 'There is no command "constructor"'],
  ['__proto__', 'There is no command "__proto__"'],
  ['svc shop', '"shop" matches shop_api, shop_db: type more'],
  ['svc pong', 'There is no service "pong": did you mean "ping"?'],
  ['inspect nothing', 'There is no object "nothing"'],
  ['why nothing', 'There is no service, task or node "nothing"'],
  ['overview x', ':overview takes no arguments'],
  ['theme', ':theme needs an argument (colour theme)'],
  ['theme loud', 'There is no theme "loud": use safe, dark, light, high-contrast'],
  ['mouse maybe', 'Use :mouse on or :mouse off'],
  ['sort colour', /^There is no column "colour" here: use name, mode/],
  ['sort name up', 'Only asc or desc can follow the column: :sort name desc'],
]

for (const [readPrompt, notice] of REFUSALS) {
  test(`:${readPrompt} shows a message and opens nothing`, () => {
    const app = enter(appWith(reading), readPrompt)
    if (typeof notice === 'string') assert.equal(app.notice, notice)
    else assert.match(app.notice, notice)
    assert.deepEqual(app.view.screen, { kind: 'overview' })
  })
}

describe('a command', () => {
  test('sets the sort order', () => {
    const app = enter(appWith(reading), 'sort ima desc')
    assert.deepEqual(app.view.sorts.services, { column: 'image', isDescending: true })
    assert.equal(enter(app, 'sort').view.sorts.services, undefined)
  })

  test('sets the filter', () => {
    const app = enter(appWith(reading), 'filter name:shop,web !db')
    assert.equal(app.view.filter.text, 'name:shop,web !db')
    assert.equal(enter(app, 'filter').view.filter.text, '')
  })

  test('sets preferences', () => {
    const app = enter(enter(enter(appWith(reading), 'theme high'), 'mouse on'), 'utc')
    const { theme, hasMouse, timeZone } = app.state.ui.preferences
    assert.deepEqual({ theme, hasMouse, timeZone }, { theme: 'high-contrast', hasMouse: true, timeZone: 'utc' })
  })

  test('quits the program', () => {
    assert.deepEqual(enter(appWith(reading), 'q!').asked(), ['quit'])
  })
})

describe('completion', () => {
  const line = (app: App): string | undefined => app.state.ui.navigation.prompt?.text
  const appWithCommand = (text: string): App => appWith(reading).press(':').type(text)

  test('Tab inserts the common start of all candidates, then each of them; Shift+Tab steps back', () => {
    const app = appWithCommand('svc p').press('tab')
    assert.equal(line(app), 'svc ping')
    const shownTexts = ['tab', 'tab', 'tab', 'shift+tab'].map(key => line(app.press(key)))
    assert.deepEqual(shownTexts, ['svc ping', 'svc ping-web', 'svc ping', 'svc ping-web'])
  })

  test('a single candidate is completed, with a space if an argument may follow', () => {
    assert.equal(line(appWithCommand('serv').press('tab')), 'services ')
    assert.equal(line(appWithCommand('ut').press('tab')), 'utc')
    assert.equal(line(appWithCommand('ctx').press('tab')), 'ctx ')
    assert.equal(line(appWithCommand('task shop_db.').press('tab')), 'task shop_db.1')
    assert.equal(line(appWithCommand('nothing-of-it').press('tab')), 'nothing-of-it')
  })

  test('text after the caret stays', () => {
    const app = appWithCommand('svc sx').press('left', 'tab')
    assert.equal(line(app), 'svc shop_x')
    assert.equal(app.state.ui.navigation.prompt?.caret, 'svc shop_'.length)
  })

  test('the rest of the only candidate is shown; the right arrow at the end accepts it', () => {
    const app = appWithCommand('svc shop_a')
    assert.equal(ghostText(app.state, { kind: 'command', text: 'svc shop_a' }), 'pi')
    assert.equal(line(app.press('right')), 'svc shop_api')
    assert.equal(ghostText(app.state, { kind: 'command', text: '' }), '')
  })

  test('names with unusual characters are completed exactly', () => {
    const unusualNames = ['a\u001b[31mred', 'a b', '日本語']
    const app = appWith({ ...reading, services: unusualNames.map(name => apiService({ name })), tasks: [] })
    for (const [typed, name] of [
      ['a\u001b', unusualNames[0]],
      ['a ', unusualNames[1]],
      ['日', unusualNames[2]],
    ]) {
      app
        .press(':')
        .type('svc ')
        .happen({ kind: 'pasted', text: `${typed}x` })
        .press('backspace', 'tab')
      assert.equal(line(app), `svc ${name}`)
      app.press('enter')
      assert.deepEqual(app.view.screen, { kind: 'service', ref: { kind: 'service', id: serviceIdOf(name ?? '') } })
    }
  })

  test('filters are completed with the fields of the focused list', () => {
    const app = appWith(reading).press('/').type('!st')
    assert.deepEqual(findCompletion(app.state, { kind: 'filter' }, '!st').candidates, ['stack:', 'state:'])
    app.type('at').press('tab')
    assert.equal(line(app), '!state:')
    assert.equal(app.view.filter.text, '!state:')
  })
})

describe('the command history', () => {
  test('is browsed with the arrow keys, without duplicates, and returns to the typed line', () => {
    const app = ['no', 'svc', 'no'].reduce(enter, appWith(reading)).press(':').type('ta')
    const shownTexts = ['up', 'up', 'up', 'down', 'down'].map(key => app.press(key).state.ui.navigation.prompt?.text)
    assert.deepEqual(shownTexts, ['no', 'svc', 'svc', 'no', 'ta'])
  })

  test('is limited to 50 commands', () => {
    const app = Array.from({ length: 60 }, (_, index) => `filter ${index}`).reduce(enter, appWith(reading))
    assert.equal(app.state.ui.navigation.commandHistory.length, 50)
    assert.equal(app.state.ui.navigation.commandHistory.at(-1), 'filter 59')
  })
})

test('before the first reading, commands do not report objects as missing', () => {
  for (const line of ['drain w1', 'node w1', 'scale api 3', 'label w1 a=b', 'logs api']) {
    assert.equal(enter(new App(), line).notice, 'No data from the swarm yet', line)
  }
})
