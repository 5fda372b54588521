import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ListedContext } from '../../../../source/swarm/connection/docker-context.ts'
import { apiNode, apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith, placeOfContext } from '../../../helpers/dashboard/app.ts'

const reading = { ...wellReading, services: [apiService({ name: 'api' })], tasks: apiTasks('api', ['w1']) }

const context = (name: string, fields: Partial<ListedContext> = {}): ListedContext => ({
  name,
  description: '',
  endpoint: `ssh://ops@${name}`,
  isCurrent: false,
  problem: '',
  ...fields,
})

const list = [
  context('default', { isCurrent: true }),
  context('prod'),
  context('broken', { problem: 'ca.pem is no PEM' }),
]

const openContexts = (settings: Parameters<typeof appWith>[1] = {}): App => {
  const app = appWith(reading, settings).press(':').type('ctx').press('enter').pass(0)
  assert.ok(app.asked().includes('list-contexts'))
  return app.happen({ kind: 'contexts-listed', list })
}

const changeRequestIdOf = (app: App): number =>
  app.effects.find(effect => effect.kind === 'change-context')?.requestId ?? -1

describe('the list of docker contexts', () => {
  test('is refreshed while its screen is open, one request at a time', () => {
    const app = appWith(reading).press(':').type('ctx').press('enter').pass(0)
    app.effects = []
    assert.ok(!app.pass(3000).asked().includes('list-contexts'))
    app.happen({ kind: 'contexts-listed', list })
    assert.ok(!app.pass(100).asked().includes('list-contexts'))
    assert.ok(app.pass(5000).asked().includes('list-contexts'))
    app.happen({ kind: 'contexts-listed', list }).press('1')
    assert.ok(!app.pass(60_000).asked().includes('list-contexts'))
  })

  test('is read to complete a typed name', () => {
    const app = appWith(reading).press(':').type('ctx ').pass(0)
    assert.ok(app.asked().includes('list-contexts'))
    app.happen({ kind: 'contexts-listed', list }).type('pr').press('tab')
    assert.equal(app.state.ui.navigation.prompt?.text, 'ctx prod')
  })
})

describe('changing the context', () => {
  const ways: Readonly<Record<string, (app: App) => App>> = {
    'works with Enter': app => app.press('down', 'enter'),
    'works with its name': app => app.press(':').type('ctx prod').press('enter'),
    'works with the start of its name': app => app.press(':').type('ctx p').press('enter'),
  }
  for (const [way, change] of Object.entries(ways)) {
    test(way, () => {
      const app = change(openContexts())
      assert.equal(changeRequestIdOf(app) > 0, true)
      assert.equal(app.notice, 'Opening the context "prod"')
    })
  }

  test('drops the data of the old swarm and keeps the settings of the user', () => {
    const app = openContexts({ isReadOnly: true, intervalMs: 2500 })
    app.press(':').type('theme light').press('enter').press('3', '/').type('api').press('enter')
    app.readNext({ ...reading, nodes: [apiNode({ name: 'new' })] })
    app.press(':').type('ctx prod').press('enter')
    const { lastRequestId } = app.state.swarm.polling
    app.happen({ kind: 'context-changed', requestId: changeRequestIdOf(app), connection: placeOfContext('prod') })
    const { state } = app
    assert.equal(state.swarm.reading, null)
    assert.deepEqual(
      [state.swarm.journal, state.swarm.resources, state.swarm.log, state.swarm.trends],
      [[], {}, null, []],
    )
    assert.deepEqual(app.view.screen, { kind: 'overview' })
    assert.equal(state.settings.source.name, 'prod (ssh://ops@prod)')
    assert.deepEqual([state.settings.isReadOnly, state.settings.intervalMs], [true, 2500])
    assert.equal(state.ui.preferences.theme, 'light')
    assert.equal(state.ui.navigation.commandHistory.at(-1), 'ctx prod')
    assert.ok(state.swarm.polling.lastRequestId > lastRequestId)
    assert.equal(app.notice, 'Now in the context "prod"')
    app.effects = []
    assert.deepEqual(app.pass(0).asked(), ['read 0'])
  })

  test('keeps the colours and characters of the terminal', () => {
    const terminal = { depth: 16, charset: 'ascii' } as const
    const app = openContexts()
      .happen({ kind: 'terminal-detected', terminal })
      .press(':')
      .type('ctx prod')
      .press('enter')
    app.happen({ kind: 'context-changed', requestId: changeRequestIdOf(app), connection: placeOfContext('prod') })
    assert.equal(app.state.ui.terminal, terminal)
  })

  test('ignores late answers from the old engines', () => {
    const app = openContexts().pass(1000)
    const late = app.state.swarm.polling.inFlight?.requestId ?? -1
    app.press(':').type('ctx prod').press('enter')
    app
      .happen({ kind: 'context-changed', requestId: changeRequestIdOf(app), connection: placeOfContext('prod') })
      .pass(0)
    app.happen({ kind: 'reading-failed', requestId: late, host: 0, problem: { kind: 'refused', address: 'old' } })
    assert.equal(app.state.swarm.polling.link.kind, 'connecting')
  })

  test('shows why a context cannot be opened, and keeps the current one', () => {
    const app = openContexts().press(':').type('ctx broken').press('enter')
    assert.equal(app.notice, 'ca.pem is no PEM')
    assert.equal(changeRequestIdOf(app), -1)
    app.press(':').type('ctx prod').press('enter')
    app.happen({ kind: 'context-refused', requestId: changeRequestIdOf(app), text: 'It is gone' })
    assert.equal(app.notice, 'It is gone')
    assert.notEqual(app.state.swarm.reading, null)
    assert.equal(app.state.ui.contextChange, null)
    app.press(':').type('ctx nope').press('enter')
    assert.equal(app.notice, 'There is no docker context "nope": use default, prod, broken')
  })

  test('reports that the context is already open', () => {
    const app = openContexts(placeOfContext('prod')).press(':').type('ctx prod').press('enter')
    assert.equal(app.notice, 'Already in the context "prod"')
  })

  test('is refused while another change is pending', () => {
    const app = openContexts().press(':').type('ctx prod').press('enter')
    app.effects = []
    app.press(':').type('ctx default').press('enter')
    assert.equal(app.notice, 'Still opening the context "prod"')
    assert.equal(changeRequestIdOf(app), -1)
  })
})

describe('changing the context needs a confirmation', () => {
  test('if it would stop a simulation', () => {
    const app = openContexts({ source: { kind: 'simulator', name: 'quiet-day' } })
      .press(':')
      .type('ctx prod')
      .press('enter')
    assert.equal(app.notice, 'The simulation would stop. Choose "prod" again to switch anyway.')
    assert.equal(changeRequestIdOf(app), -1)
    app.press(':', 'up', 'enter')
    assert.notEqual(changeRequestIdOf(app), -1)
  })

  test('if an operation would no longer be tracked, and again after 30 s or for another context', () => {
    const app = openContexts().press('2', 'G', 'd').consider().press('y')
    assert.equal(app.state.swarm.operations.running.length, 1)
    const chooseContext = (name: string): string => app.press(':').type(`ctx ${name}`).press('enter').notice
    const warning = 'Drain w2 would no longer be tracked. Choose "prod" again to switch anyway.'
    assert.equal(chooseContext('prod'), warning)
    assert.match(chooseContext('default'), /"default" again/)
    assert.equal(chooseContext('prod'), warning)
    app.now += 31_000
    assert.equal(chooseContext('prod'), warning)
    assert.equal(chooseContext('prod'), 'Opening the context "prod"')
  })
})
