import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { layoutDashboard } from '../../../../source/dashboard/frame/layout-dashboard.ts'
import { OVERVIEW_SCREEN } from '../../../../source/dashboard/screens/overview/overview.tsx'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { apiService, NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { eventfulTrends, journalOf, trendsWithCpu } from '../../../helpers/builders/trend.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readPanels } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const withPreferences = (state, change) => withUi(state, { preferences: { ...state.ui.preferences, ...change } })

const open = (change, columns = 120, rows = 40, reading = wellReading) =>
  withPreferences(stateOf({ reading, change, columns, rows }), { isMeasuring: true })

/** Also checks that blessed is loaded only for a chart that is shown. */
function listCharts(state) {
  const headings = readPanels(frameOf(state)).map(({ heading }) => heading)
  const charts = headings.filter(heading => /^(CPU|Memory|Running)/.test(heading))
  assert.equal(OVERVIEW_SCREEN.hasCharts(state, layoutDashboard(state).body), charts.length > 0)
  return charts
}

test('a swarm whose numbers have not changed has no charts, and its events are whole', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.pass(12_000)
  assert.deepEqual(listCharts(program.state()), [])
  assert.doesNotMatch(readPanel(program.screen(), 'Events').rows.join(), /…/)
})

test('a share gets a chart when it has changed by 5 points, on an axis to 100%', () => {
  assert.deepEqual(listCharts(open({ trends: trendsWithCpu([0.1, 0.14]) })), [])
  const state = open({ trends: trendsWithCpu([0.1, 0.16]) })
  assert.deepEqual(listCharts(state), ['CPU used last 1 min'])
  const { rows, caption } = readPanel(frameOf(state), 'CPU used')
  assert.deepEqual(
    rows.slice(0, 5).map(row => row.trim()),
    ['100%', '', '', '50%', ''],
  )
  assert.equal(caption, 'now 16% on 1 of 5 nodes')
})

test('running tasks are a line, which disappears when the change has left the time span', () => {
  const state = open({ trends: eventfulTrends })
  assert.deepEqual(listCharts(state), ['Running tasks last 15 min'])
  assert.doesNotMatch(frameOf(state), /⣿/)
  assert.deepEqual(listCharts(withPreferences(state, { windowMs: 5 * MINUTE_MS })), [])
})

test('a chart beside the events gives way to an event that would be cut', () => {
  const countCharts = length => {
    const journal = journalOf([{ kind: 'task-pending', at: NOW, task: 'api.1', error: 'e'.repeat(length) }])
    const state = open({ trends: eventfulTrends, journal }, 156, 28)
    assert.match(readPanel(frameOf(state), 'Events').rows[0], new RegExp(`e{${length}}`))
    return listCharts(state).length
  }
  assert.deepEqual([countCharts(89), countCharts(90)], [1, 0])
})

test('a small terminal has the events instead of a chart', () => {
  assert.deepEqual(listCharts(open({ trends: eventfulTrends }, 80, 24)), [])
})

test('the rows that a long list of services leaves below the nodes go to the events, and then to a chart', () => {
  const services = Array.from({ length: 40 }, (_, index) => apiService({ name: `shop_${index}` }))
  const countCharts = rows =>
    listCharts(open({ trends: eventfulTrends }, 140, rows, { ...wellReading, services })).length
  assert.deepEqual([40, 75].map(countCharts), [0, 1])
})
