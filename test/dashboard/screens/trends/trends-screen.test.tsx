import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { loadCharts } from '../../../../source/dashboard/components/chart/load-charts.ts'
import { renderScreen, stateOn } from '../../../helpers/render-screen.tsx'
import { eventfulTrends } from '../../../helpers/trend-builders.ts'

before(loadCharts)

const eventful = stateOn({ kind: 'trends' }, { change: { trends: eventfulTrends } })

test('the border has the time window, and each chart has its figures above it', () => {
  const lines = renderScreen(eventful, 14)
  assert.deepEqual(lines.slice(0, 2), [
    '┏━ Trends ━ last 15 min ━┓',
    '┃ Tasks ─ running 48 ·· target 50 ▲ 2 below target worst: 8 below target, 9 min ago ┃',
  ])
  assert.ok(lines.includes('┃ Failures 12 tasks failed, last just now ┃'))
  assert.ok(lines.includes('┃ Engine response time 15 ms, from 10 to 70 ms ┃'))
})

test('CPU and memory are shown from 14 rows on', () => {
  const usage = '┃ CPU used not reported Memory used not reported ┃'
  assert.ok(renderScreen(eventful, 14).includes(usage))
  assert.ok(!renderScreen(eventful, 13).includes(usage))
})

test('without samples, a placeholder replaces the charts', () => {
  assert.deepEqual(renderScreen(stateOn({ kind: 'trends' }), 13).slice(0, 2), [
    '┏━ Trends ━ last 15 min: 0 s so far ━┓',
    '┃ Not enough data yet ┃',
  ])
})
