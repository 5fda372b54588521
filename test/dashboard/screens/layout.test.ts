import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { layoutDashboard } from '../../../source/dashboard/frame/layout-dashboard.ts'
import type { Band } from '../../../source/dashboard/screens/panels/panel.ts'
import { placePanels } from '../../../source/dashboard/screens/place-panels.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import { isTerminalTooSmall } from '../../../source/dashboard/state/terminal-size.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { eventfulTrends } from '../../helpers/builders/trend.ts'
import { everyPlace } from '../../helpers/dashboard/every-screen.ts'
import { seeded } from '../../helpers/properties.ts'

const OVERVIEW_PANELS = ['nodes', 'services', 'slots', 'events', 'problems'] as const

const bandsOf = (
  columns: number,
  rows: number,
  view: { readonly screen: ScreenRef; readonly focus: string },
  reading = troubledReading,
) => {
  const state = stateOf({ columns, rows, reading, view, change: { trends: eventfulTrends } })
  const { body } = layoutDashboard(state)
  return { body, ...placePanels(state, body) }
}

const overviewPanels = (columns: number, rows: number, focus: (typeof OVERVIEW_PANELS)[number]) =>
  bandsOf(columns, rows, { screen: { kind: 'overview' }, focus }, wellReading).bands.map(band =>
    band.map(({ panel }) => panel.name).join(' | '),
  )

test('further rows of the overview go to the slots, then to events, then to charts', () => {
  const top = ['quorum | problems', 'nodes | services', 'slots']
  assert.deepEqual(overviewPanels(120, 20, 'services'), ['problems', ...top.slice(1)])
  assert.deepEqual(overviewPanels(155, 28, 'services'), [...top, 'events'])
  assert.deepEqual(overviewPanels(156, 28, 'services'), [...top, 'events | tasks-chart'])
  assert.deepEqual(overviewPanels(120, 40, 'services'), [...top, 'events', 'tasks-chart'])
})

test('a small terminal shows nodes and services together, whichever panel has the focus', () => {
  for (const focus of OVERVIEW_PANELS) {
    assert.deepEqual(overviewPanels(80, 24, focus), ['problems', 'nodes | services', 'slots', 'events'])
  }
})

test('events with the focus replace the slots if there is no room for both', () => {
  assert.deepEqual(overviewPanels(80, 18, 'slots'), ['problems', 'nodes | services', 'slots'])
  assert.deepEqual(overviewPanels(80, 18, 'events'), ['problems', 'nodes | services', 'events'])
})

test('a terminal needs at least 60 columns and 16 rows', () => {
  assert.equal(isTerminalTooSmall({ columns: 60, rows: 16 }), false)
  assert.equal(isTerminalTooSmall({ columns: 59, rows: 16 }), true)
  assert.equal(isTerminalTooSmall({ columns: 60, rows: 15 }), true)
})

const sizes = { columns: fc.integer({ min: 60, max: 220 }), rows: fc.integer({ min: 16, max: 60 }) }

test('the panels of the overview fill the body, and each has room for a row', async () => {
  const readings = [troubledReading, ...Object.values(REPORTED_SWARMS).map(({ reading }) => reading)]
  await fc.assert(
    fc.property(
      sizes.columns,
      sizes.rows,
      fc.constantFrom(...OVERVIEW_PANELS),
      fc.constantFrom(...readings),
      (columns, rows, focus, reading) => {
        const { body, top, bands } = bandsOf(columns, rows, { screen: { kind: 'overview' }, focus }, reading)
        const heights = Object.fromEntries(bands.flat().map(({ panel, area }) => [panel.name, area.height]))
        assert.equal(top + heightOf(bands), body.height)
        assert.ok(Math.min(...Object.values(heights)) >= 3 && (heights.services ?? 4) >= 4, JSON.stringify(heights))
        assert.ok((heights[focus] ?? 0) >= (focus === 'nodes' ? 4 : 3), JSON.stringify(heights))
        assert.ok('problems' in heights && 'nodes' in heights && 'services' in heights, JSON.stringify(heights))
      },
    ),
    seeded(500),
  )
})

test('the panels of every screen fill the body, and one of them has the focus', async () => {
  const places = everyPlace()
  await fc.assert(
    fc.property(sizes.columns, sizes.rows, fc.constantFrom(...places), (columns, rows, place) => {
      const { body, top, bands } = bandsOf(columns, rows, place)
      assert.equal(top + heightOf(bands), body.height)
      for (const band of bands) assert.equal(widthOf(band), columns)
      assert.ok(bands.flat().some(({ panel }) => panel.name === place.focus))
    }),
    seeded(),
  )
})

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)
const heightOf = (bands: readonly Band[]) =>
  sum(bands.flatMap(([first]) => [first?.area.height ?? 0, ...(first?.details ?? []).map(({ height }) => height)]))
const widthOf = (band: Band) => sum(band.map(({ area }) => area.width))
