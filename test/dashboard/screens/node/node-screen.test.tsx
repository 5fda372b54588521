import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTask, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { renderScreen, type StateFields, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const node = (name: string, fields: StateFields = {}) =>
  stateOn({ kind: 'node', ref: { kind: 'node', id: nodeIdOf(name) } }, { reading: troubledReading, ...fields })

test('the summary has the status, the machine and the labels from 16 rows on, and only the status with fewer', () => {
  const status = '│ Ready ≥ 2 min · Active ≥ 2 min · ★ Leader · 2 running · reserved 0 CPU, 0 B │'
  assert.deepEqual(renderScreen(node('m1'), 16).slice(0, 5), [
    '┌─ Node m1 ─ CPU reserved 0% memory reserved 0% ─┐',
    status,
    '│ 10.0.0.1 · Engine 28.2.2 · linux/x86_64 · 2 CPU, 4 GiB · node-m1 │',
    '│ labels zone=a │',
    '└─┘',
  ])
  assert.deepEqual(renderScreen(node('m1'), 15).slice(1, 3), [status, '└─┘'])
})

test('the tasks of the node and its details take turns below the summary', () => {
  const lines = renderScreen(node('m1'), 8)
  assert.equal(lines[3], '┏━ [Tasks 2] Details ━┓')
  assert.equal(lines[5], '┃ › agent.m1 agent:1 Running Running 60 min ? ? ┃')
  assert.match(renderScreen(node('m1', { view: { focus: 'node-facts' } }), 8)[3], /^┏━ Tasks 2 \[Details\] ━ 1-3 of /)
})

test('a node that is not in the swarm is reported as not found', () => {
  assert.deepEqual(renderScreen(node('w9'), 3), [
    '┌─ This node was not found ─┐',
    '│ It was removed, or is missing from the latest data. Esc goes back. │',
    '└─┘',
  ])
})

const shop = {
  ...wellReading,
  services: [apiService({ name: 'shop_api' }), apiService({ name: 'shop_search' })],
  tasks: [
    apiTask({ service: 'shop_api', slot: 1, node: 'w1', image: 'api:1', state: 'shutdown' }),
    apiTask({ service: 'shop_search', slot: 1, node: 'w1', image: 'elasticsearch:8.17.4' }),
  ],
}

test('current tasks come before those that have ended', () => {
  const names = renderScreen(node('w1', { reading: shop }), 9).flatMap(line => line.match(/shop_\w+/) ?? [])
  assert.deepEqual(names, ['shop_search', 'shop_api'])
})

test('the desired state is left out before an image is cut', () => {
  const tableAt = (columns: number) => renderScreen(node('w1', { reading: shop }), 9, columns).join('\n')
  assert.match(tableAt(100), /DESIRED.*elasticsearch:8\.17\.4/s)
  assert.match(tableAt(76), /IMAGE CURRENT STATE.*elasticsearch:8\.17\.4/s)
})
