import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode, apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { renderScreen, stateOn, upperBorders } from '../../../helpers/rendering/render-screen.tsx'

/** All tasks of api are on m1. */
const reading = {
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
  services: [apiService({ name: 'api', replicas: 4 }), apiService({ name: 'web', replicas: 2 })],
  tasks: [...apiTasks('api', ['m1', 'm1', 'm1', 'm1']), ...apiTasks('web', ['m1', 'w1'])],
}
const uneven = stateOn({ kind: 'rebalance' }, { reading })

test('the summary is above the table, and only the chosen service is marked', () => {
  assert.deepEqual(renderScreen(uneven, 14).slice(1, 5), [
    '┃ Force update api (4 tasks): m1 has 5 tasks, w1 has 1 ┃',
    '┃ SERVICE IMBALANCE REPLACES TASKS ON NODES WHY ┃',
    '┃ ›+api 4→0 4 w1 0→2, m1 4→2 spread unevenly ┃',
    '┃ web 0 (2) m1 1, w1 1 spread evenly ┃',
  ])
})

test('the placement is below the services from 14 rows on, and a tab otherwise', () => {
  const lines = renderScreen(uneven, 14)
  assert.deepEqual(upperBorders(lines), ['┏━ Rebalance 2 ━┓', '┌─ Placement ─ 1-6 of 7 ─┐'])
  assert.ok(lines.includes('│ w1 ■■■■■····· 0 → 2 │'))
  assert.deepEqual(upperBorders(renderScreen(uneven, 13)), [
    '┏━ [Rebalance 2] Placement ━┓',
    '┌─ Placement ─ 1-5 of 7 ─┐',
  ])
})

test('the summary takes a row from the list', () => {
  assert.equal(renderScreen(uneven, 6)[0], '┏━ [Rebalance 2] Placement ━┓')
  assert.equal(renderScreen(uneven, 5)[0], '┏━ [Rebalance 2] Placement ━ 1-1 of 2 ━┓')
})

test('a swarm without services is balanced', () => {
  const lines = renderScreen(stateOn({ kind: 'rebalance' }, { reading: {} }), 5)
  assert.equal(lines[1], '┃ Already balanced: 0 tasks on each node ┃')
  assert.equal(lines[3], '┃ No services ┃')
})

test('an uneven start-first service is named and listed first, but is not chosen', () => {
  const services = [
    apiService({ name: 'api', replicas: 2 }),
    apiService({ name: 'web', replicas: 2, updateOrder: 'start-first' }),
  ]
  const tasks = [...apiTasks('api', ['m1', 'w1']), ...apiTasks('web', ['m1', 'm1'])]
  const lines = renderScreen(stateOn({ kind: 'rebalance' }, { reading: { ...reading, services, tasks } }), 14)
  assert.deepEqual(lines.slice(1, 3), [
    '┃ Nothing chosen: m1 has 3 tasks, w1 has 1 ┃',
    '┃ Unbalanced, but a force update may not help: web ┃',
  ])
  assert.match(lines.slice(4, 6).join('\n'), /› web .*\n┃ api /)
})
