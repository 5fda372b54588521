import assert from 'node:assert/strict'
import { test } from 'node:test'
import { serviceIdOf } from '../../../helpers/api-builders.ts'
import { troubledReading } from '../../../helpers/readings.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/render-screen.tsx'

const overview = (fields: StateFields = {}) => stateOn({ kind: 'overview' }, fields)

test('problems are above all other panels, and a healthy swarm has no panel for them', () => {
  const lines = renderScreen(overview({ reading: troubledReading }), 24)
  assert.equal(lines[0], '┌─ Problems 4 ─ /problem :doctor ─┐')
  assert.ok(lines.includes('│ ▲ agent 60 min m3 is down │'))
  assert.match(renderScreen(overview(), 24)[0], /^┌─ Nodes 5 /)
})

test('the quorum has its own panel if both tables fit, and is in the border of the nodes otherwise', () => {
  assert.match(renderScreen(overview(), 25)[0], /^┌─ Quorum /)
  assert.match(renderScreen(overview(), 24)[0], /^┌─ Nodes 5 ─ 3 of 3 managers · majority 2 · can lose 1 /)
})

test('the grid of nodes becomes a table with the focus, and keeps the advice on the quorum', () => {
  const advice = "▲ If one more manager fails, you can't change the swarm"
  const grid = renderScreen(overview({ reading: troubledReading }), 24)
  assert.ok(grid.includes('│ ● m1 * leader 2 ● m2 manager 2 ○ m3 down ? ● w1 drained 0 │'))
  assert.ok(grid.includes(`│ ${advice} │`))
  const table = renderScreen(overview({ reading: troubledReading, view: { focus: 'nodes' } }), 24)
  assert.ok(table.some(line => line.startsWith('┃ HOSTNAME STATUS')))
  assert.equal(table[table.indexOf('┗━┛') - 1], `┃ ${advice} ┃`)
})

test('the lowest panel has the slots of the selected service', () => {
  const view = { selection: { services: serviceIdOf('api') } }
  const lines = renderScreen(overview({ reading: troubledReading, view }), 24)
  assert.match(upperBorders(lines).at(-1) ?? '', /^┌─ Slots of api ─ last 15 min /)
})
