import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMaintenanceRun } from '../../../../source/dashboard/features/maintenance/maintenance-run.ts'
import { NO_MAINTENANCE } from '../../../../source/dashboard/state/maintenance.ts'
import { type Maintenance, proposeMaintenance } from '../../../../source/operations/maintenance/maintenance.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, wellReading } from '../../../helpers/builders/cluster.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

function proposed(names: readonly string[], manner: Maintenance['manner'] = 'plain') {
  const cluster = clusterOf(wellReading)
  const nodes = names.map(name => nodeNamed(cluster, name))
  const maintenance = proposeMaintenance(nodes, { clusterId: 'cluster', manner, by: 'ops@bastion', startedAt: NOW })
  const run = createMaintenanceRun(maintenance, 'proposed', NOW)
  return stateOn({ kind: 'maintenance' }, { change: { maintenance: { ...NO_MAINTENANCE, run } } })
}

test('the border has the kind of drain and the operator', () => {
  assert.equal(renderScreen(proposed(['w1']), 12)[0], '┏━ Maintenance 1 ━ plain drain, by ops@bastion ━┓')
  assert.equal(
    renderScreen(proposed(['w1'], 'graceful'), 12)[0],
    '┏━ Maintenance 1 ━ graceful drain, by ops@bastion ━┓',
  )
})

test('the list takes the rows that its nodes need, up to half of the screen', () => {
  const state = proposed(['m2', 'm3', 'w1', 'w2'])
  const listHeightAt = (height: number) => renderScreen(state, height).indexOf('┌─ Now ─┐')
  assert.deepEqual([20, 14, 13].map(listHeightAt), [7, 7, 6])
})

test('without a maintenance, the lower panel explains how to start one', () => {
  const lines = renderScreen(stateOn({ kind: 'maintenance' }), 10)
  assert.equal(lines[2], '┃ No maintenance running ┃')
  assert.deepEqual(lines.slice(4, 6), [
    '┌─ Now ─┐',
    '│ You have no maintenance running. Select or mark nodes, then press M. │',
  ])
})
