import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pressKey } from '../../../../source/dashboard/input/key-press.ts'
import { rowIds, selectedRow } from '../../../../source/dashboard/screens/registry.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { clickTargetsOf } from '../../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

/** Selects each service, and reads its name as a user does: an indented name belongs to the heading above it. */
function readEachService(first: State) {
  let state = first
  return rowIds(first, 'services').map(() => {
    const frame = frameOf(state)
    const { rows } = readPanel(frame, 'Services')
    const labels = rows
      .slice(0, rows.findIndex(row => row.startsWith('›')) + 1)
      .map(row => /^ *\S+/.exec(row.slice(2))[0])
    const stack = labels.findLast(label => !label.startsWith(' '))
    const { name } = selectedRow(state, 'services').service
    state = pressKey(state, 'j').state
    return { name, frame, shown: labels.at(-1).replace(/^ +/, `${stack}_`) }
  })
}

test('at 120x36, the stack and the name of every service can be read, also beside the slots', async t => {
  const services = readEachService((await startDashboard(t, 'real-stacks')).state())
  assert.equal(services.length, 60)
  for (const { name, shown, frame } of services) {
    assert.equal(shown, name)
    for (const row of readRows(frame, 'Slots')) assert.doesNotMatch(row, /^\S*…/)
  }
})

test('at 80x24, no two services look alike', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  const names = readEachService(program.state()).map(({ shown }) => shown)
  assert.equal(new Set(names).size, 60)
  for (const name of names) assert.doesNotMatch(name, /….*…/)
})

test('a click selects the service in its line, or the first one below a heading', async t => {
  const program = await startDashboard(t, 'real-stacks')
  for (const [label, name] of [
    ['redis', 'authentik_redis'],
    ['billing-staging', 'billing-staging_api'],
  ]) {
    const row = program
      .screen()
      .split('\n')
      .findIndex(line => new RegExp(`┃ +${label} `).test(line))
    await program.dispatch({ kind: 'clicked', target: clickTargetsOf(program.state())(80, row), button: 'left' })
    assert.equal(selectedRow(program.state(), 'services').service.name, name)
  }
})

test('whole names need no headings, and a finished job counts its completions', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 200, rows: 50 })
  assert.ok(
    readRows(program.screen(), 'Services').includes('billing_migrate-database 1/1 √ job done'),
    program.screen(),
  )
})

test('a list that fits has no headings', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.enter('/stack:customer-analytics')
  const names = readRows(program.screen(), 'Services')
    .slice(1)
    .map(row => /customer-analytics_(\S+)/.exec(row)?.[1])
  assert.deepEqual(names, ['clickhouse', 'event-stream-consumer', 'metabase', 'plausible'])
})
