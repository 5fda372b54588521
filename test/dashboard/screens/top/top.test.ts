import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listRows } from '../../../../source/dashboard/screens/panels/rows.ts'
import { rowIds, selectedId, selectedRow } from '../../../../source/dashboard/screens/registry.ts'
import { TASKS } from '../../../../source/dashboard/screens/tasks/tasks.tsx'
import { findTaskUsage } from '../../../../source/dashboard/state/node-reports.ts'
import { currentView } from '../../../../source/dashboard/state/screen.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import type { Usage } from '../../../../source/swarm/nodes/usage.ts'
import { openPlace } from '../../../helpers/dashboard/places.ts'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const listUse = (state: State, resource: keyof Usage) =>
  listRows(state, TASKS).map(({ task }) => findTaskUsage(state, task)[resource] ?? -1)

function expectLargestFirst(state: State, resource: keyof Usage): void {
  const use = listUse(state, resource)
  assert.ok(
    use.every(amount => amount >= 0),
    'all are measured',
  )
  assert.deepEqual(
    use,
    use.toSorted((one, other) => other - one),
  )
}

test(':top lists the running tasks by CPU, and m switches to memory and back', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 100, rows: 24 })
  await program.enter(':top')
  assert.equal(listRows(program.state(), TASKS).length, program.state().swarm.reading?.cluster.running)
  for (const [title, resource, key] of [
    ['by CPU', 'nanoCpus', 'm by memory'],
    ['by memory', 'memoryBytes', 'm by CPU'],
    ['by CPU', 'nanoCpus', 'm by memory'],
  ] as const) {
    expectLargestFirst(program.state(), resource)
    assert.match(readPanel(program.screen(), 'Top').heading, new RegExp(`^Top 97 ${title} 1-`))
    assert.match(readRows(program.screen(), 'Top')[1] ?? '', /^›.*[■·]{10}/)
    assert.ok(program.screen().includes(key))
    await program.press('G m')
  }
})

test('a bar shows the share of the limit, or of the node for a task without a limit', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.enter(':top')
  assert.match(program.screen(), /CPU↓ +OF LIMIT +MEM +OF LIMIT/)
  assert.match(program.screen(), /shop_postgres\.1 .* \d+% +■·{9} +[\d.]+G\/12G +■{6}·{4} /)
})

test('the first row stays selected while the order changes, until the user selects a task', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.enter(':top')
  await program.pass(40_000)
  assert.equal(selectedId(program.state(), 'tasks'), rowIds(program.state(), 'tasks')[0])
  await program.press('j j j j')
  const chosen = selectedId(program.state(), 'tasks')
  await program.pass(20_000)
  assert.equal(selectedId(program.state(), 'tasks'), chosen)
})

test('the keys of tasks work, and the list of all tasks keeps its own order', async t => {
  const program = await openPlace(t, ':top')
  const service = selectedRow(program.state(), 'tasks')?.name.split('.')[0]
  await program.press('f')
  assert.match(program.screen(), new RegExp(`docker service update --force ${service}`))
  await program.press('esc 4')
  assert.deepEqual(currentView(program.state()).sorts, {})
})

test('tasks on a node that is down are left out', async t => {
  const program = await startDashboard(t, 'quiet-day')
  await program.pass(270_000)
  await program.enter(':top')
  assert.doesNotMatch(readRows(program.screen(), 'Top').join(), /node5/)
})
