import assert from 'node:assert/strict'
import { test } from 'node:test'
import { targetAt } from '../../../../source/dashboard/frame/mouse-target.ts'
import { onWheeled } from '../../../../source/dashboard/input/mouse.ts'
import { NODES_SCREEN } from '../../../../source/dashboard/screens/details/list-screens.ts'
import { shareFairly } from '../../../../source/dashboard/screens/panels/layout.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { apiManager, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { openPlace } from '../../../helpers/dashboard/places.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readPanels, readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const listTitles = (frame: string) => readPanels(frame).map(({ heading }) => heading)

test('the details are those of the selected row', async t => {
  for (const [place, title, text] of [
    ['2 j', 'Tasks on node2', /^edge-proxy /m],
    ['2 j', 'Node node2', /address 10\.0\.1\.2/],
    ['3 G', 'Service storefront', /image shop\/storefront/],
    ['3 G', 'Slots of storefront', /^6 .* node\d/m],
    ['5', 'Services of shop', /orders-db 1\/1/],
    ['8 j', 'Slots of edge-proxy', /node5/],
    ['4 enter', 'Task checkout.1', /container \w{12}/],
    [':secrets', 'Used by', /checkout.*\norders-db/],
    [':doctor', 'Details', /orders-db/],
    ['2 G M', 'Tasks on node5', /^edge-proxy /m],
  ] as const) {
    assert.match(readRows((await openPlace(t, place)).screen(), title).join('\n'), text, place)
  }
})

test('spare rows stay blank, also in a large terminal', async t => {
  for (const [place, titles] of [
    [':secrets', ['Secrets', 'Secret', 'Used']],
    [':doctor', ['[Doctor', 'Details']],
    ['4', ['Tasks', 'Task']],
    ['6', ['Swarm']],
  ] as const) {
    const frame = (await openPlace(t, place, 'quiet-day', { columns: 200, rows: 70 })).screen()
    assert.deepEqual(
      listTitles(frame).map(title => title.split(' ')[0]),
      titles,
    )
  }
})

test('the rows that the details of a node do not need show its CPU and memory over time', async t => {
  const program = await openPlace(t, '2 j', 'quiet-day', { columns: 200, rows: 50 })
  await program.pass(3000)
  assert.match(listTitles(program.screen()).at(-1), /^node2 since \d\d:/)
  assert.match(program.screen(), /CPU used: \d+% of 4 cores.*Memory used: \d+% of 8 GiB/)
  assert.equal(NODES_SCREEN.hasCharts(program.state(), { width: 200, height: 47 }), true)
})

test('the charts of a node take no row from its other details', async t => {
  const program = await openPlace(t, '2', 'real-stacks', { columns: 200, rows: 44 })
  await program.pass(3000)
  assert.deepEqual(
    listTitles(program.screen()).map(title => title.split(' ')[0]),
    ['Nodes', 'Tasks', 'Node'],
  )
  assert.equal(NODES_SCREEN.hasCharts(program.state(), { width: 200, height: 41 }), false)
})

test('a node that is not measured has no charts', async t => {
  const program = await openPlace(t, '2 G', 'quiet-day', { columns: 200, rows: 50 })
  await program.pass(3000)
  const state = program.state()
  const nodeReports = { ...state.swarm.nodeReports, usage: new Map() }
  assert.match(frameOf(state), /CPU used: /)
  assert.doesNotMatch(frameOf(withSwarm(state, { nodeReports })), /CPU used: /)
})

const readFocus = (frame: string) => /┏(.*)┓/.exec(frame)?.[1]?.replace(/[━ ]+/g, ' ').trim() ?? ''

test('Tab reaches the details that can scroll, and the list keeps its selection', async t => {
  const program = await openPlace(t, '2', 'real-stacks', { columns: 100, rows: 36 })
  for (const [keys, focus, text] of [
    ['tab', /^Tasks on prod-app-fsn1-01 1-/, /staging_api\.1/],
    ['j j k', /^Tasks on prod-app-fsn1-01 2-/, /^(?!.*staging_api\.1)/s],
    ['G j', /-17 of 17$/, /storefront/],
    ['k', /-16 of 17$/, /· prod-app-fsn1-01/],
    ['tab G', /^Node prod-app-fsn1-01 \d+-(\d+) of \1$/, /tier +app/],
    ['tab j', /^Nodes/, /› prod-app-nbg1-02/],
    ['shift+tab', /^Node prod-app-nbg1-02 1-/, /platform/],
    ['/', /^Nodes/, /› prod-app-nbg1-02/],
  ] as const) {
    await program.press(keys)
    assert.match(readFocus(program.screen()), focus, keys)
    assert.match(program.screen(), text, keys)
  }
})

test('the slots below a stack scroll', async t => {
  const program = await openPlace(t, '5 / s h o p enter shift+tab G', 'real-stacks')
  assert.match(readFocus(program.screen()), /^Slots .*-(\d+) of \1$/)
  assert.match(readRows(program.screen(), 'Slots').join(), /storefront/)
})

test('Tab passes over details that show all their rows', async t => {
  const program = await openPlace(t, '2 tab', 'quiet-day', { columns: 200, rows: 50 })
  assert.match(readFocus(program.screen()), /^Nodes/)
})

test('the wheel scrolls the detail under the pointer', async t => {
  const state = (await openPlace(t, '2', 'real-stacks')).state()
  assert.match(readFocus(frameOf(onWheeled(state, targetAt(state, new Map(), 10, 14), 1))), /^Tasks on \S+ 4-/)
})

test('a long list keeps the whole screen, until a filter shortens it', async t => {
  const program = await openPlace(t, '3', 'real-stacks')
  assert.equal(listTitles(program.screen()).length, 1)
  await program.enter('/shop_redis')
  assert.ok(listTitles(program.screen()).some(title => title.startsWith('Service shop_redis')))
})

test('the list does not move with its selection', async t => {
  const program = await openPlace(t, '3')
  const { place } = readPanel(program.screen(), 'Services')
  await program.press('G')
  assert.equal(readPanel(program.screen(), 'Services').place, place)
})

test('arguments of a container, which can be passwords, are only on the Details tab of their service', () => {
  const db = apiService({ name: 'db' })
  const TaskTemplate = { ContainerSpec: { Image: 'redis:7', Args: ['pin-4711'] } }
  const reading = {
    nodes: [apiManager('m1', { isLeader: true })],
    services: [{ ...db, Spec: { ...db.Spec, TaskTemplate } }],
    tasks: [apiTask({ service: 'db', slot: 1, node: 'm1' })],
  }
  const show = (keys: string) =>
    frameOf(
      appWith(reading)
        .happen({ kind: 'resized', columns: 120, rows: 60 })
        .press(...keys.split(' ')).state,
    )
  for (const keys of ['3', '3 enter', '3 t', '8']) {
    assert.match(show(keys), keys === '3 enter' ? /replicated \d/ : /mode +replicated/, keys)
    assert.doesNotMatch(show(keys), /pin-/, keys)
  }
  assert.match(show('3 enter tab tab'), /pin-4711/)
})

test('a service opens on its progress while it is updating, and on its tasks afterwards', async t => {
  const program = await startDashboard(t, 'quiet-day', { columns: 80, rows: 24 })
  await program.pass(5000)
  await program.press('3 G')
  assert.match(program.screen(), /Slots of storefront/)
  await program.press('enter')
  assert.match(program.screen(), /\[Progress\]/)
  await program.press('esc')
  await program.pass(60_000)
  await program.press('enter')
  assert.match(program.screen(), /\[Tasks \d+\]/)
})

for (const [wishes, total, shares] of [
  [[3, 4], 10, [3, 4]],
  [[20, 3, 20], 14, [5, 3, 6]],
  [[9, 9], 1, [0, 1]],
  [[], 5, []],
] as const) {
  test(`${total} rows are shared as [${shares}] among [${wishes}]`, () =>
    assert.deepEqual(shareFairly(wishes, total), shares))
}
