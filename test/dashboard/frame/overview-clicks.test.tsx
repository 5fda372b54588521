import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rowIds, selectedId } from '../../../source/dashboard/screens/registry.ts'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import { apiService } from '../../helpers/builders/api.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { eventfulTrends } from '../../helpers/builders/trend.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { clickTargetsOf } from '../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../helpers/rendering/frame.tsx'

function open(reading = troubledReading): App {
  const app = appWith(reading).happen({ kind: 'resized', columns: 160, rows: 50 })
  app.state = withSwarm(app.state, { trends: eventfulTrends })
  return app
}

function targetOf({ state }: App, text: RegExp) {
  const lines = frameOf(state).split('\n')
  const row = lines.findIndex(line => text.test(line))
  assert.notEqual(row, -1, `No line matches ${text}:\n${lines.join('\n')}`)
  return clickTargetsOf(state)(lines[row]?.search(text) ?? -1, row)
}

const click = (app: App, text: RegExp) => app.happen({ kind: 'clicked', target: targetOf(app, text), button: 'left' })
const wheel = (app: App, text: RegExp) => app.happen({ kind: 'wheeled', target: targetOf(app, text), steps: 1 })

for (const text of [/Quorum/, /★ m1/, /Running tasks/]) {
  test(`a click and the wheel do nothing on "${text.source}", which cannot have the focus`, () => {
    const app = open().press('tab')
    const before = frameOf(app.state)
    assert.equal(frameOf(wheel(click(app, text), text).state), before)
  })
}

test('a click selects a problem and its node, and a second click explains it', () => {
  const app = click(open(), /▲ m3/)
  assert.deepEqual([app.view.focus, app.view.screen.kind], ['problems', 'overview'])
  assert.match(frameOf(app.state), /› ▲ m3[\s\S]* m3: d drain/)
  assert.equal(click(app, /▲ m3/).view.screen.kind, 'checks')
})

test('a click selects the problem that is drawn above the banner of the connection', () => {
  const app = open().pass(1000).fail({ kind: 'unreachable', address: 'm1', detail: '' })
  assert.deepEqual(targetOf(app, /Data is/), { kind: 'panel', panel: 'problems' })
  assert.match(frameOf(click(app, /✗ web/).state), /› ✗ web/)
})

test('the wheel moves the selection of the problems that have the focus', () => {
  const app = wheel(click(open(), /Problems/), /Problems/)
  assert.equal(selectedId(app.state, 'problems'), rowIds(app.state, 'problems')[3])
  assert.match(frameOf(app.state), /┃ › ▲ /)
})

test('clicks reach the events below the nodes, and the slots below both', () => {
  const services = Array.from({ length: 20 }, (_, index) => apiService({ name: `shop_${index}` }))
  const app = open({ ...troubledReading, services })
  assert.equal(targetOf(app, /─ Events/).panel, 'events')
  assert.equal(targetOf(click(app, /─ Events/), /Slots of/).panel, 'slots')
})
