import assert from 'node:assert/strict'
import { test } from 'node:test'
import { render } from 'ink-testing-library'
import { Dashboard } from '../../../source/dashboard/app.tsx'
import type { ClickableRows } from '../../../source/dashboard/screens/panels/use-list.ts'
import { ClickableRowsContext } from '../../../source/dashboard/screens/panels/use-list.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { apiService, apiTask, apiTasks, serviceIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { resourcesWith } from '../../helpers/builders/resource.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { clickTargetsOf } from '../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { stateOn } from '../../helpers/rendering/render-screen.tsx'

/** Returns the target of a click on or near the first line that matches: the ID of a row, or `panel`. */
function clicksOn(state: State): (pattern: RegExp, rowsBelow?: number) => string | undefined {
  const lines = frameOf(state).split('\n')
  const targetAt = clickTargetsOf(state)
  return (pattern, rowsBelow = 0) => {
    const row = lines.findIndex(line => pattern.test(line))
    assert.notEqual(row, -1, `No line matches ${pattern}:\n${lines.join('\n')}`)
    const target = targetAt(8, row + rowsBelow)
    return target?.kind === 'row' ? target.id : target?.kind
  }
}

const SIZE = { columns: 100, rows: 16 } as const
const names = Array.from({ length: 20 }, (_, index) => `shop_${index + 1}`)

test('in the matrix, the services are rows, but the nodes above them and the sums are not', () => {
  const reading = { ...troubledReading, services: names.map(name => apiService({ name })), tasks: [] }
  const click = clicksOn(stateOn({ kind: 'matrix' }, { ...SIZE, reading }))
  assert.equal(click(/down +drained/), 'panel')
  assert.equal(click(/› shop_1 /), serviceIdOf('shop_1'))
  assert.equal(click(/^┃ +running /, -1), serviceIdOf('shop_7'))
  assert.equal(click(/^┃ +running /), 'panel')
})

test('in a scrolled matrix, a click targets the service that is drawn there', () => {
  const reading = { ...wellReading, services: names.map(name => apiService({ name })), tasks: [] }
  const view = { selection: { matrix: serviceIdOf('shop_20') } }
  const click = clicksOn(stateOn({ kind: 'matrix' }, { ...SIZE, reading, view }))
  assert.equal(click(/^┃ +shop_19 /), serviceIdOf('shop_19'))
  assert.equal(click(/› shop_20 /), serviceIdOf('shop_20'))
})

test('in the rebalance planner, the rows start below the summary and the headings', () => {
  const click = clicksOn(stateOn({ kind: 'rebalance' }, SIZE))
  assert.equal(click(/SERVICE +IMBALANCE/, -1), 'panel')
  assert.equal(click(/SERVICE +IMBALANCE/), 'panel')
  assert.equal(click(/›.api /), serviceIdOf('api'))
  assert.equal(click(/›.api /, 1), 'panel')
})

test('in a document, the rows are between its users and the footer', () => {
  const ref = { kind: 'secret', id: 'q4n8' } as const
  const value = { ID: 'q4n8', Spec: { Name: 'shop_tls', Labels: Object.fromEntries(names.map(name => [name, 'on'])) } }
  const problem = { kind: 'http', status: 404, message: 'secret q4n8 not found' } as const
  const click = clicksOn(stateOn({ kind: 'inspect', ref }, { ...SIZE, change: resourcesWith(ref, { value, problem }) }))
  assert.equal(click(/used by none/), 'panel')
  assert.equal(click(/ID: q4n8/), '/ID')
  assert.equal(click(/^┗/, -1), '/Spec/Labels/shop_4')
  assert.equal(click(/^┗/), 'panel')
  assert.equal(click(/Not found/), 'panel')
})

test('in the tasks, the rows end above the border and the footer', () => {
  const tasks = names.map((_, index) =>
    apiTask({ service: 'api', slot: index + 1, id: `task-${index + 1}`, state: 'pending', error: 'no suitable node' }),
  )
  const reading = { ...wellReading, services: [apiService({ name: 'api', replicas: 20 })], tasks }
  const click = clicksOn(stateOn({ kind: 'tasks' }, { ...SIZE, reading }))
  assert.equal(click(/NAME +IMAGE/), 'panel')
  assert.equal(click(/› api\.1 /), 'task-1')
  assert.equal(click(/api\.1: no suitable node/, -1), 'task-9')
  assert.equal(click(/api\.1: no suitable node/), 'panel')
  assert.equal(click(/^┗/), 'panel')
})

test('in the history, the lanes are rows, but the legend, the time axis and the task are not', () => {
  const tasks = apiTasks('api', Array(20).fill('w1'))
  const reading = { ...wellReading, services: [apiService({ name: 'api', replicas: 20 })], tasks }
  const screen = { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('api') } } as const
  const click = clicksOn(stateOn(screen, { ...SIZE, rows: 20, reading }))
  assert.equal(click(/› +1 ━/), '1')
  assert.equal(click(/› +1 ━/, 1), '1')
  assert.equal(click(/┴/, -2), '4')
  assert.equal(click(/current +─ old/), 'panel')
  assert.equal(click(/┴/), 'panel')
  assert.equal(click(/Running 60 min on w1/), 'panel')
})

test('in the explanation of a slot, each row of a fact selects it', () => {
  const screen = { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '3' } } as const
  const click = clicksOn(stateOn(screen, { ...SIZE, rows: 44, reading: troubledReading }))
  assert.equal(click(/ problem +\S/), 'problem problem')
  assert.equal(click(/ cause +\S/, 1), 'cause cause')
  assert.notEqual(click(/ may fit +\S/), 'cause cause')
})

test('a list that leaves the screen has no clickable rows', () => {
  const rows: ClickableRows = new Map()
  const dashboardWith = (kind: string) => (
    <ClickableRowsContext value={rows}>
      <Dashboard state={stateOf({ columns: 80, rows: 24, view: { screen: { kind }, focus: 'services' } })} />
    </ClickableRowsContext>
  )
  const { rerender, unmount } = render(dashboardWith('overview'))
  const hadRows = rows.has('nodes')
  rerender(dashboardWith('services'))
  const hasRows = rows.has('nodes')
  unmount()
  assert.deepEqual([hadRows, hasRows], [true, false])
})
