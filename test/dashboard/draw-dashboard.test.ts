import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drawDashboard } from '../../source/dashboard/draw-dashboard.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { appWith } from '../helpers/app.ts'
import { troubledReading } from '../helpers/readings.ts'

/** The escape sequences that begin a style in the lines of panels. */
function listPanelStyles(state: State): ReadonlySet<string> {
  const lines = drawDashboard(state, { depth: 256, isAscii: false }).filter(line => /[│┃]/.test(line))
  return new Set(lines.flatMap(line => line.match(/\u001b\[(?!39m|22m|27m)[\d;]+m/g) ?? []))
}

test('stale data has one style, whatever its severity is', () => {
  const app = appWith(troubledReading)
  assert.ok(listPanelStyles(app.state).size > 3)
  app.pass(1000).fail({ kind: 'unreachable', address: 'm1', detail: '' })
  assert.equal(listPanelStyles(app.state).size, 1)
})
