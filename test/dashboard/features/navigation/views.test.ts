import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { selectedId } from '../../../../source/dashboard/screens/registry.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'

const services = ['api', 'db', 'web'].map(name => apiService({ name }))
const reading = { ...wellReading, services, tasks: ['api', 'db', 'web'].flatMap(name => apiTasks(name, ['w1'])) }

describe('the selection', () => {
  test('stays on its object when rows move', () => {
    const app = appWith(reading).press('down')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('db'))
    app.readNext({ ...reading, services: [apiService({ name: 'aaa' }), ...services] })
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('db'))
  })

  test('stays on its object even if the user has never moved it', () => {
    const app = appWith(reading)
    app.readNext({ ...reading, services: [apiService({ name: 'aaa' }), ...services] })
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('api'))
  })

  test('moves to the next object when its object is removed, and reports it', () => {
    const app = appWith(reading).press('down')
    app.readNext({ ...reading, services: services.filter(({ ID }) => ID !== serviceIdOf('db')) })
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('web'))
    assert.equal(app.notice, 'The selected item is gone. Now selected: web')
  })

  test('is not reported as gone while a filter hides it', () => {
    const app = appWith(reading).press('down', '/').type('nothing').press('enter')
    assert.equal(app.readNext(reading).notice, '')
  })

  test('stops at both ends of the list', () => {
    const app = appWith(reading).press('up')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('api'))
    app.press('G', 'down')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('web'))
  })
})

describe('navigation', () => {
  test('starts on the chosen screen, from which Esc leads to the overview', () => {
    const app = appWith(reading, {}, { screen: 'tasks' })
    assert.deepEqual(app.view.screen, { kind: 'tasks' })
    assert.deepEqual(app.press('esc').view.screen, { kind: 'overview' })
  })

  test('Enter opens a service, and Esc returns to its row', () => {
    const app = appWith(reading).press('down', 'enter')
    assert.deepEqual(app.view.screen, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('db') } })
    app.press('esc')
    assert.deepEqual(app.view.screen, { kind: 'overview' })
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('db'))
  })

  test('Enter opens a node', () => {
    const app = appWith(reading).press('2', 'G', 'enter')
    assert.deepEqual(app.view.screen, { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w2') } })
  })

  test('Tab cycles through the panels', () => {
    const app = appWith(reading)
    const panels = [1, 2, 3, 4].map(() => app.press('tab').view.focus)
    assert.deepEqual(panels, ['slots', 'events', 'nodes', 'services'])
  })

  test('a command opens a service by its name, and unknown names are reported', () => {
    const app = appWith(reading).press(':').type('svc we').press('enter')
    assert.deepEqual(app.view.screen, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('web') } })
    app.press(':').type('svc nope').press('enter')
    assert.equal(app.notice, 'There is no service "nope"')
    for (const word of ['constructor', '__proto__']) {
      app.press(':').type(word).press('enter')
      assert.match(app.notice, /There is no command/)
    }
    app.press(':').type('nodse').press('enter')
    assert.match(app.notice, /There is no command "nodse"/)
  })

  test('q goes back, and quits on the first screen', () => {
    const app = appWith(reading).press('enter', 'q')
    assert.equal(app.state.ui.isQuitting, false)
    assert.deepEqual(app.press('q').asked(), ['quit'])
  })
})

describe('marks', () => {
  test('are cleared with Esc on the first screen', () => {
    const app = appWith(reading).press('space', 'space')
    assert.deepEqual(app.view.marks.services, [serviceIdOf('api'), serviceIdOf('db')])
    app.press('esc')
    assert.deepEqual(app.view.marks.services, [])
  })

  test('remain after readings and filters, except on removed objects', () => {
    const app = appWith(reading).press('space', 'space', '/').type('web').press('enter')
    app.readNext({ ...reading, services: services.filter(({ ID }) => ID !== serviceIdOf('db')) })
    assert.deepEqual(app.view.marks.services, [serviceIdOf('api')])
  })
})

describe('the filter', () => {
  test('applies while it is typed, and the first Esc clears it', () => {
    const app = appWith(reading).press('3', '/').type('!api')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('db'))
    app.press('enter', 'esc')
    assert.equal(app.view.filter.text, '')
    assert.deepEqual(app.view.screen, { kind: 'services' })
  })

  test('keeps the selection on the object that it found after it is cleared', () => {
    const app = appWith(reading).press('3', '/').type('web').press('enter', 'enter', 'esc', 'esc')
    assert.equal(app.view.filter.text, '')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('web'))
  })

  test('restores the selection if it is cancelled', () => {
    const app = appWith(reading).press('3', 'down', '/').type('web').press('esc')
    assert.equal(selectedId(app.state, 'services'), serviceIdOf('db'))
  })

  test('accepts pasted text, which is ignored outside a prompt', () => {
    const app = appWith(reading).press('/').happen({ kind: 'pasted', text: 'web\n' })
    assert.equal(app.view.filter.text, 'web')
    app.press('esc').happen({ kind: 'pasted', text: 'f\ny' })
    assert.equal(app.state.swarm.operations.question, null)
    assert.match(app.notice, /^Pasted text is ignored here; press \/ first to filter by it$/)
    assert.match(app.happen({ kind: 'pasted', text: 'docker service ps web' }).notice, /; press : first to run it$/)
  })
})

test('a key that does nothing here shows where it works', () => {
  const app = appWith(reading)
  assert.equal(app.press('&').notice, '& only works in logs; l opens them')
  assert.equal(app.press('2', 'J').notice, 'J goes to the service of a task. Go to the tasks with 4 first.')
  assert.equal(app.press('3', 'm').notice, 'm demotes a manager. Go to the nodes with 2 first.')
})

test('a list without columns shows its sort order in a notice', () => {
  const app = appWith(reading)
  assert.equal(app.press('7', 'o').notice, 'Sorted by time, reversed')
  assert.equal(app.press('O').notice, 'Sorted by time')
  assert.equal(app.press('o').notice, 'Back to the default sort')
  assert.equal(app.press('3', 'o').notice, '')
})

for (const [keys, screens] of [
  ['2 ! esc', 'overview nodes'],
  ['3 enter : t o p enter esc', 'overview services service'],
  ['2 ! : t o p enter !', 'overview nodes top checks'],
  ['2 ! 3 esc', 'overview'],
  ['3 i / a enter esc', 'overview services inspect'],
  ['3 i / a enter esc esc', 'overview services'],
]) {
  test(`the keys ${keys} leave these screens open: ${screens}`, () => {
    const { stack } = appWith(reading).press(...keys.split(' ')).state.ui.navigation
    assert.equal(stack.map(({ screen }) => screen.kind).join(' '), screens)
  })
}
