import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { findClashes, rebindKeys } from '../../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../../source/dashboard/input/key-actions.ts'
import { withView } from '../../../../source/dashboard/state/change-state.ts'
import type { Settings } from '../../../../source/dashboard/state/state.ts'
import { apiNode, apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { openPlace } from '../../../helpers/dashboard/places.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const reading = {
  ...wellReading,
  nodes: [...(wellReading.nodes ?? []), apiNode({ name: 'w3', state: 'down' })],
  services: [apiService({ name: 'api', replicas: 2, updateOrder: 'start-first' }), apiService({ name: 'web' })],
  tasks: [...apiTasks('api', ['m1', 'w1']), ...apiTasks('web', ['m3'])],
}

/** `w2` and `web` are selected. `w2` has no tasks, so it is safe to drain. The only problem is the node `w3`. */
function open(focus: string, settings: Partial<Settings> = {}): App {
  const app = appWith(reading, settings)
  app.state = withView(app.state, { focus, selection: { nodes: nodeIdOf('w2'), services: serviceIdOf('web') } })
  return app
}

const PANELS = ['nodes', 'services', 'slots', 'events', 'problems']

const titleOf = ({ state }: App) => state.swarm.operations.question?.question.title ?? ''
const barOf = ({ state }: App) => frameOf(state).split('\n').at(-1) ?? ''
const isSentBy = (app: App, key: string) =>
  app
    .consider()
    .press(key)
    .effects.some(({ kind }) => kind === 'operate')

describe('on the overview', () => {
  for (const [key, title, panelWithYes] of [
    ['d', 'Drain w2?', 'nodes'],
    ['p', 'Promote w2 to manager?', 'nodes'],
    // A force update always stops tasks.
    ['f', 'Force update web?', null],
    ['r', 'Force update web?', null],
  ] as const) {
    test(`${key} asks "${title}" with any focus, and Enter says ${panelWithYes === null ? 'no' : `yes only in the ${panelWithYes}`}`, () => {
      for (const focus of PANELS.filter(panel => panel !== 'problems' || panelWithYes !== 'nodes')) {
        assert.equal(titleOf(open(focus).press(key)), title, focus)
        assert.equal(isSentBy(open(focus).press(key), 'enter'), focus === panelWithYes, focus)
        assert.equal(isSentBy(open(focus).press(key), 'y'), true, focus)
      }
    })
  }

  test('a, m and M act on the selected node with any focus, and the key bar follows the node', () => {
    const nodes = [
      ...reading.nodes,
      apiNode({ name: 'w4', availability: 'drain' }),
      apiNode({ name: 'w5', availability: 'pause' }),
    ]
    for (const [name, key, bar, text] of [
      ['w4', 'a', /^ a activate w4 {2}p promote /, /Activate w4\?/],
      ['w5', 'a', /^ a activate w5 {2}p promote /, /Activate w5\?/],
      ['m2', 'm', /^ d drain m2 {2}p promote /, /Demote m2 /],
      ['w2', 'M', /^ d drain w2 {2}p promote /, /Maintenance.*› .{0,4}w2/s],
    ] as const) {
      for (const focus of PANELS) {
        const app = appWith({ ...reading, nodes }).happen({ kind: 'resized', columns: 80, rows: 24 })
        app.state = withView(app.state, { focus, selection: { nodes: nodeIdOf(name) } })
        assert.match(barOf(app), bar, focus)
        assert.match(frameOf(app.press(key).state), text, focus)
      }
    }
  })

  test('an empty filter says where its text matches', () => {
    const filter = (focus, text) => {
      const app = appWith(reading).happen({ kind: 'resized', columns: 160, rows: 40 })
      app.state = withView(app.state, { focus })
      return frameOf(app.type(`/${text}`).press('enter').state)
    }
    assert.match(filter('services', 'w2'), /Only the node w2 matches/)
    assert.match(filter('nodes', 'api'), /Only the service api matches/)
    assert.match(filter('services', 'nowhere'), /Nothing matches/)
    assert.match(filter('services', 'name:w2'), /Nothing matches/)
  })

  test('L and Ctrl+D stay with the panel in focus', () => {
    for (const [focus, name] of [
      ['nodes', /w2/],
      ['services', /web/],
    ] as const) {
      assert.match(titleOf(open(focus).press('ctrl+d')), name)
      assert.match(barOf(open(focus).press('L')), name)
    }
    assert.equal(titleOf(open('events').press('ctrl+d')), '')
  })

  test('d acts on the node of the selected problem', () => {
    assert.equal(titleOf(open('events').press('tab', 'd')), 'Drain w3?')
    assert.equal(isSentBy(open('events').press('tab', 'd'), 'enter'), false)
  })

  test('marks count only while their list has the focus', () => {
    const app = open('nodes').press('up', 'space', 'tab')
    assert.equal(titleOf(app.press('d')), 'Drain w2?')
  })

  test('Enter still says no after a switch to the graceful drain and back', () => {
    const askGracefully = () => open('nodes').press('up', 'tab', 'd').consider().press('g')
    assert.equal(titleOf(askGracefully()), 'Drain w1 gracefully?')
    assert.equal(isSentBy(askGracefully(), 'enter'), false)
    assert.equal(isSentBy(askGracefully().consider().press('g'), 'enter'), false)
  })

  test('Enter still says no after the swarm has changed', () => {
    const app = open('services').press('d').consider()
    app.readNext({ ...reading, tasks: [...apiTasks('api', ['m2', 'w1']), ...apiTasks('web', ['m3'])] })
    assert.equal(isSentBy(app, 'enter'), false)
  })

  test('a command that names its node has the same answers as on other screens', () => {
    const ask = (app: App) => app.type(':drain m2').press('enter').consider().state.swarm.operations.question
    const [here, there] = [ask(open('services')), ask(open('services').press('2'))]
    assert.equal(here?.question.title, 'Drain m2?')
    assert.deepEqual([here?.question, here?.selectedAnswer], [there?.question, there?.selectedAnswer])
  })

  test('the key bar has drain, promote and force update at every size and with any focus', () => {
    for (const [columns, rows] of [
      [60, 16],
      [80, 24],
      [120, 36],
      [200, 50],
    ] as const) {
      for (const focus of PANELS) {
        const app = open(focus).happen({ kind: 'resized', columns, rows })
        assert.match(barOf(app), /d drain .*p promote .*f force update .*\? help$/, `${focus} at ${columns}`)
      }
    }
  })

  test('the key bar has none of them in read-only mode', () => {
    assert.doesNotMatch(barOf(open('services', { isReadOnly: true })), /drain|promote|force/)
  })
})

test('M returns to a running maintenance from other screens', async t => {
  const program = await openPlace(t, '2 G M')
  await program.pass(1000)
  await program.press('enter')
  for (const screen of ['1', '2', '3', '7']) {
    await program.press(screen)
    assert.match(program.screen(), /M maintain/, screen)
    await program.press('M')
    assert.match(program.screen(), /┏━ Maintenance/, screen)
    assert.doesNotMatch(program.screen(), /Finish or abort/, screen)
  }
})

describe('a configuration', () => {
  test('keeps a, m and M for its own actions', () => {
    for (const key of ['a', 'm', 'M']) {
      const bindings = rebindKeys(KEY_ACTIONS, { 'remove-service': [key] })
      assert.deepEqual(findClashes(bindings, KEY_ACTIONS), [])
      assert.match(titleOf(open('services', { bindings }).press(key)), /^Remove .*web/)
    }
  })

  for (const [keys, focus, key, title, bar] of [
    [{ scale: ['d'] }, 'services', 'd', '', /^(?!.*drain).*d scale/],
    [{ scale: ['d'] }, 'events', 'd', '', /^(?!.*drain).*p promote/],
    [{ scale: ['d'] }, 'nodes', 'd', 'Drain w2?', /d drain/],
    [{ 'roll-back': ['p'] }, 'slots', 'p', '', /^(?!.*promote).*d drain/],
    [{ pause: ['f'] }, 'nodes', 'f', 'Pause w2?', /f pause.*r force update/],
    [{ pause: ['f'] }, 'events', 'f', '', /r force update/],
    [{ drain: ['x'] }, 'services', 'x', 'Drain w2?', /x drain/],
    [{ drain: ['x'] }, 'services', 'd', '', /x drain/],
    [{ drain: [] }, 'services', 'd', '', /^(?!.*drain).*p promote/],
  ] as const) {
    test(`${JSON.stringify(keys)} is valid, and ${key} in the ${focus} asks ${title || 'nothing'}`, () => {
      const bindings = rebindKeys(KEY_ACTIONS, keys)
      assert.deepEqual(findClashes(bindings, KEY_ACTIONS), [])
      const app = open(focus, { bindings }).happen({ kind: 'resized', columns: 200, rows: 50 })
      assert.match(barOf(app), bar)
      assert.equal(titleOf(app.press(key)), title)
    })
  }
})
