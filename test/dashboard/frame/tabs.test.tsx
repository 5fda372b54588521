import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rebindKeys } from '../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { clickTargetsOf } from '../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const resize = (app: App, columns: number): App => app.happen({ kind: 'resized', columns, rows: 24 })
const headerOf = (app: App): string => frameOf(app.state).split('\n')[0] ?? ''
const tabsOf = (app: App): string => /[[\d].*?(?= +(Engine|test) )/.exec(headerOf(app))?.[0] ?? ''

function clickOn(app: App, text: string): App {
  const column = headerOf(app).indexOf(text)
  assert.notEqual(column, -1, `${text} is not in ${headerOf(app)}`)
  return app.happen({ kind: 'clicked', target: clickTargetsOf(app.state)(column, 0), button: 'left' })
}

for (const [columns, keys, tabs] of [
  [60, '1', '[1:Overview] 2:Nodes 3:Services 4-9:more'],
  [60, '9', '1:Overview 2:Nodes 3-8:more [9:Trends]'],
  [60, '3 enter l', '[Services › api › logs api.1] 7-9:more'],
  [80, '1', '[1:Overview] 2:Nodes 3:Services 4:Tasks 5:Stacks 6-9:more'],
  [80, '!', '1:Overview 2:Nodes 3:Services 4:Tasks 5-9:more [!:Checks]'],
  [80, 'enter', '[1:Overview › api] 2:Nodes 3:Services 4:Tasks 5-9:more'],
  [107, '2', '1:Overview [2:Nodes] 3:Services 4:Tasks 5:Stacks 6:Swarm 7:Events 8:Matrix 9:Trends'],
  [200, '2 enter', '1:Overview  [2:Nodes › m1]  3:Services  4:Tasks  5:Stacks  6:Swarm  7:Events  8:Matrix  9:Trends'],
] as const) {
  test(`the tabs at ${columns} columns after ${keys}`, () => {
    assert.equal(tabsOf(resize(appWith(wellReading), columns).press(...keys.split(' '))), tabs)
  })
}

test('the header has the current screen, the last digit, the name of the swarm and the connection at every width', () => {
  const app = appWith(wellReading).press('3', 'enter')
  for (let columns = 60; columns <= 200; columns += 7) {
    assert.match(
      headerOf(resize(app, columns)),
      /^(?=.*(\d-9:more|9:Trends)).*\[3:Services › api\].* test {2}(12:00 {2})?● live$/,
    )
  }
})

test('a tab shows the key from the configuration, or only its name if it has no key', () => {
  const bindings = rebindKeys(KEY_ACTIONS, { nodes: ['f2'], services: [] })
  const app = resize(appWith(wellReading, { bindings }), 120)
  assert.match(tabsOf(app), /^\[1:Overview\] +F2:Nodes +Services +4:Tasks /i)
  assert.match(tabsOf(clickOn(app, 'Services')), /^1:Overview +F2:Nodes +\[Services\] +4:Tasks /i)
})

test('the hint for more screens lists keys from the configuration', () => {
  const app = resize(appWith(wellReading, { bindings: rebindKeys(KEY_ACTIONS, { matrix: ['f2'] }) }), 80)
  assert.match(tabsOf(app), / 7 F2 9:more$/)
})

test('clicks on that hint go through its screens', () => {
  const app = resize(appWith(wellReading), 80)
  const titles = Array.from({ length: 4 }, () => /\[\d:(\w+)/.exec(tabsOf(clickOn(app, 'more')))?.[1])
  assert.deepEqual(titles, ['Swarm', 'Events', 'Matrix', 'Trends'])
})

for (const [text, screens] of [
  ['Overview', ['overview']],
  ['Nodes', ['overview', 'nodes']],
  ['more', ['overview', 'events']],
  ['Services', ['overview', 'services']],
  ['api', ['overview', 'services', 'service']],
  ['logs', ['overview', 'services', 'service', 'logs']],
  ['test', ['overview', 'services', 'service', 'logs']],
] as const) {
  test(`a click on "${text}" in the header leads to ${screens.at(-1)}`, () => {
    const { state } = clickOn(resize(appWith(wellReading), 90).press('3', 'enter', 'l'), text)
    assert.deepEqual(
      state.ui.navigation.stack.map(({ screen }) => screen.kind),
      screens,
    )
  })
}

test('a tab that leaves a log ends its stream, as Esc does', () => {
  const openLog = () => {
    const app = resize(appWith(wellReading), 80).press('3', 'l')
    app.asked()
    return app
  }
  assert.deepEqual(clickOn(openLog(), 'Nodes').asked(), openLog().press('esc').asked())
})
