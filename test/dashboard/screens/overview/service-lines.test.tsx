import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pressKey } from '../../../../source/dashboard/input/key-press.ts'
import { rowIds, selectedRow } from '../../../../source/dashboard/screens/registry.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { apiService } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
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
      .map(row => /^ *\S+/.exec(row.slice(2).replace(/^[▸▾] /, ''))[0])
    const stack = labels.findLast(label => !label.startsWith(' '))
    const { name } = selectedRow(state, 'services').service
    state = pressKey(state, 'j').state
    return { name, frame, shown: labels.at(-1).replace(/^ +/, `${stack}_`) }
  })
}

test('at 120x36, the stack and the name of every service can be read', async t => {
  const services = readEachService((await startDashboard(t, 'real-stacks')).state())
  assert.equal(services.length, 60)
  for (const { name, shown, frame } of services) {
    assert.equal(shown, name)
    assert.ok(frame.includes(`Slots of ${name} `))
  }
})

test('at 80x24, no two services look alike', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  const names = readEachService(program.state()).map(({ shown }) => shown)
  assert.equal(new Set(names).size, 60)
  for (const name of names) assert.doesNotMatch(name, /…[^_]*…/)
})

test('a click selects the service in its line, or the first one below a heading', async t => {
  const program = await startDashboard(t, 'real-stacks')
  for (const [label, name] of [
    ['▸ authentik', 'authentik_postgresql'],
    ['redis', 'authentik_redis'],
    ['▾ authentik', 'authentik_postgresql'],
    ['▸ billing-staging', 'billing-staging_api'],
  ]) {
    const row = program
      .screen()
      .split('\n')
      .findIndex(line => new RegExp(`┃ +${label} `).test(line))
    await program.dispatch({ kind: 'clicked', target: clickTargetsOf(program.state())(80, row), button: 'left' })
    assert.equal(selectedRow(program.state(), 'services').service.name, name)
  }
})

test('a wide terminal has stacks too, and a finished job counts its completions', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 200, rows: 50 })
  await program.press('pagedown pagedown')
  assert.match(program.screen(), /┃ +migrate-database +1\/1 +√ .*job done/)
})

test('a list that fits has no headings', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.enter('/stack:customer-analytics')
  const names = readRows(program.screen(), 'Services')
    .slice(1)
    .map(row => /customer-analytics_(\S+)/.exec(row)?.[1])
  assert.deepEqual(names, ['clickhouse', 'event-stream-consumer', 'metabase', 'plausible'])
})

const readStacks = program => readRows(program.screen(), 'Services').filter(row => /^\+? ?[▸▾]/.test(row))
const readSelected = program => selectedRow(program.state(), 'services').service.name

async function drainDatabases(program) {
  await program.enter(':drain prod-db-fsn1-01')
  await program.press('y')
  await program.pass(10_000)
}

test('the first screen has the health of all stacks, and a broken service stays in its stack', async t => {
  const program = await startDashboard(t, 'real-stacks')
  const order = rowIds(program.state(), 'services')
  assert.equal(readStacks(program).length, 10)
  assert.equal(readStacks(program)[2], '▸ billing 7/7 ●●√■●●')
  await drainDatabases(program)
  assert.equal(readStacks(program).length, 10)
  assert.equal(readStacks(program)[2], '▸ billing ✗ 6/7 ●●√■●✗ 1 down')
  assert.deepEqual(rowIds(program.state(), 'services'), order)
  await program.press('end pageup')
  assert.match(readRows(program.screen(), 'Services').join('\n'), /^▾ shop ✗ \d+\/23 .*✗✗✗.*^postgres ✗ 0\/1/ms)
})

test('the border names or counts the trouble that is out of sight', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  assert.doesNotMatch(program.screen(), /above|below/)
  // Its volume stays on the drained node, which would be a second problem.
  await program.enter(':label traefik_crowdsec swarmtop.accept-risk=true')
  await program.press('y')
  await drainDatabases(program)
  assert.match(program.screen(), /┗━ ✗ below: nextcloud, shop ━/)
  await program.press('end pageup')
  assert.match(program.screen(), /┗━ ✗ 6 above · 3 below ━/)
})

test('PgDn and PgUp go from stack to stack, and only the selected stack is unfolded', async t => {
  const program = await startDashboard(t, 'real-stacks')
  for (const [keys, name] of [
    ['pagedown', 'authentik_postgresql'],
    ['down pagedown', 'billing-staging_api'],
    ['up', 'authentik_worker'],
    ['pagedown pagedown down pageup', 'billing-staging_api'],
    ['pageup pageup', 'adminer'],
  ]) {
    await program.press(keys)
    assert.equal(readSelected(program), name)
    const unfolded = readStacks(program).flatMap(row => /^▾ (\S+)/.exec(row)?.[1] ?? [])
    assert.deepEqual(unfolded, name.split('_').slice(0, -1))
  }
})

test('a folded stack shows that it has a marked service', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.press('down down space home')
  assert.match(program.screen(), /\+▸ authentik/)
})

test('a filter with many matches unfolds all stacks', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.enter('/mode:replicated')
  assert.deepEqual(
    readStacks(program).map(row => row[0]),
    ['▾', '▾'],
  )
})

test('the slots have the selected service, then changes, then the rest of its stack, then others', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.press('down down')
  assert.deepEqual(
    readRows(program.screen(), 'Slots').flatMap(row => /^[a-z]\S+/.exec(row) ?? []),
    [
      'authentik_redis',
      'shop…der-confirmation-mailer',
      'authentik_postgresql',
      'authentik_server',
      'authentik_worker',
      'shop_storefront',
      'shop_checkout',
      'adminer',
      'registry-mirror',
      'ops_gitlab-runner',
    ],
  )
})

test('PgDn pages through many services without a stack, and a large stack has counts', () => {
  const create = (prefix, labels) =>
    Array.from({ length: 40 }, (_, index) => apiService({ name: prefix + index, replicas: 0, labels }))
  const services = [...create('single', {}), ...create('zoo_', { 'com.docker.stack.namespace': 'zoo' })]
  const app = appWith({ services, tasks: [] }).press('pagedown')
  assert.match(selectedRow(app.state, 'services').service.name, /^single1\d/)
  assert.match(frameOf(app.press('pagedown', 'pagedown').state), /▾ zoo +0\/0 +40■/)
})

test('stacks stay unfolded while ten slots fit below them', () => {
  const labels = index => ({ 'com.docker.stack.namespace': `stack${index % 3}` })
  const show = length => {
    const services = Array.from({ length }, (_, index) =>
      apiService({ name: `s${index}`, replicas: 0, labels: labels(index) }),
    )
    return readRows(
      frameOf(appWith({ services, tasks: [] }).happen({ kind: 'resized', columns: 200, rows: 50 }).state),
      'Services',
    )
  }
  assert.equal(show(27).length, 1 + 27)
  assert.match(show(28).join(), /SERVICES.*▸ stack1/)
})
