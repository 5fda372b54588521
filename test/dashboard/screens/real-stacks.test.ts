import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { listRows } from '../../../source/dashboard/screens/panels/rows.ts'
import { rowIds, selectedId, selectedRow } from '../../../source/dashboard/screens/registry.ts'
import { SERVICES } from '../../../source/dashboard/screens/services/services.tsx'
import { findShownService } from '../../../source/dashboard/screens/shown-service.ts'
import { withView } from '../../../source/dashboard/state/change-state.ts'
import { parseFilter } from '../../../source/dashboard/state/filter.ts'
import { currentView } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { openPlace } from '../../helpers/dashboard/places.ts'
import { expectFrame } from '../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { questionLines } from '../../helpers/rendering/question-card.ts'
import { readPanel, readRows } from '../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const SMALL = { columns: 80, rows: 24 }

for (const size of [SMALL, { columns: 120, rows: 36 }]) {
  test(`the frames of 60 services in real stacks at ${size.columns}x${size.rows}`, async t => {
    const program = await startDashboard(t, 'real-stacks', { ...size, preferences: { timeZone: 'utc' } })
    await program.pass(30_000)
    await program.press('\\')
    assert.equal(program.state().swarm.reading?.cluster.services.length, 60)
    for (const [name, place] of [
      ['overview', ':overview'],
      ['menu', '?'],
      ['nodes', 'esc 2'],
      ['services', '3'],
      ['updating', ':service shop_storefront'],
      ['tasks', '4'],
      ['top', ':top'],
      ['stacks', '5'],
      ['matrix', '8'],
      ['secrets', ':secrets'],
      ['networks', ':networks'],
    ] as const) {
      await (place.startsWith(':') ? program.enter(place) : program.press(place))
      expectFrame(`real-stacks-${name}.${size.columns}x${size.rows}`, program.state())
    }
  })
}

/** Moves through a list, and returns each row as the screen shows it while it is selected. */
function readEachRow<Name extends 'services' | 'tasks'>(first: State, name: Name, title: string) {
  let state = first
  return rowIds(first, name).map(() => {
    const shown = {
      row: selectedRow(state, name),
      text: readRows(frameOf(state), title).find(row => row.startsWith('›')) ?? '',
    }
    state = pressKey(state, 'j').state
    return shown
  })
}

const MEDIUM = { columns: 120, rows: 36 }

for (const size of [SMALL, MEDIUM]) {
  test(`at ${size.columns} columns, every service has its whole name`, async t => {
    const rows = readEachRow((await openPlace(t, '3', 'real-stacks', size)).state(), 'services', 'Services')
    for (const { row, text } of rows) assert.equal(text.split(' ')[1], row?.service.name)
  })
}

for (const [place, title] of [
  ['4', 'Tasks'],
  [':top', 'Top'],
  [':node prod-mgr-hel1-03', '[Tasks'],
] as const) {
  test(`at 120 columns, every task has its whole name after ${place}`, async t => {
    const rows = readEachRow((await openPlace(t, place, 'real-stacks', MEDIUM)).state(), 'tasks', title)
    assert.ok(rows.length > 10)
    for (const { row, text } of rows) assert.ok(text.includes(` ${row?.name} `), text)
  })
}

test('at 120 columns, the services have their ports on all pages, and a finished job is done', async t => {
  const program = await openPlace(t, '3', 'real-stacks', MEDIUM)
  assert.match(program.screen(), /adminer .* \*:8081->8080\/tcp/)
  assert.match(program.screen(), /billing_migrate-database +1\/1 job done/)
  await program.press('G')
  assert.match(program.screen(), /shop_rabbitmq .* \*:15672->15672\/tcp/)
})

test('the columns of the tasks stay in place while their CPU and memory change', async t => {
  const program = await startDashboard(t, 'real-stacks', MEDIUM)
  await program.press('4')
  const headings = new Set<string | undefined>()
  for (let reading = 0; reading < 4; reading++) {
    await program.pass(5_000)
    headings.add(program.screen().match(/NAME.*MEM/)?.[0])
  }
  assert.equal(headings.size, 1, [...headings].join('\n'))
  assert.ok(!headings.has(undefined))
})

test('errors take room from names only while one is in sight', async t => {
  const program = await startDashboard(t, 'real-stacks', SMALL)
  await program.press('4')
  assert.match(program.screen(), /billing-staging_migrate-database\.0 /)
  await program.enter(':scale shop_elasticsearch 9')
  await program.press('y')
  await program.pass(5_000)
  await program.press('g')
  assert.match(program.screen(), /Pending .* no suitable/)
})

test('the matrix has horizontal names of nodes, and whole names of services at 120 columns', async t => {
  const small = await openPlace(t, '8', 'real-stacks', SMALL)
  assert.deepEqual(readRows(small.screen(), 'Matrix').slice(0, 3), [
    'app app db mgr mgr mgr',
    'fsn1 nbg1 fsn1 fsn1 hel1 nbg1',
    'SERVICE 01 02 01 01 03 02 NO NODE RUNNING',
  ])
  const medium = await openPlace(t, '8', 'real-stacks', MEDIUM)
  assert.match(medium.screen(), /SERVICE +fsn1-01 +nbg1-02 .*customer-analytics_event-stream-consumer /s)
})

test('at 80 columns, every task has the number of its slot', async t => {
  const rows = readEachRow((await openPlace(t, ':top', 'real-stacks', SMALL)).state(), 'tasks', 'Top')
  for (const { row, text } of rows) if (row?.task.slot) assert.match(text, new RegExp(`^› \\S+\\.${row.task.slot} `))
})

test('at 80 columns, the page of a service has the tag of a long image, and a stack has its network', async t => {
  const program = await openPlace(t, ':service customer-analytics_event-stream-consumer', 'real-stacks', SMALL)
  assert.match(readRows(program.screen(), 'Service')[0], /consumer:20250412-c4e1f9a/)
  await program.press('tab tab')
  assert.match(readRows(program.screen(), 'Tasks')[0], /consumer:20250412-c4e1f9a/)
  await program.press('5')
  assert.equal(selectedRow(program.state(), 'stacks')?.networks, 1)
})

test('at 80 columns, the names of proxy labels are whole', async t => {
  const program = await openPlace(t, ':service nextcloud_app', 'real-stacks', SMALL)
  await program.press('tab tab')
  await program.enter('/traefik')
  const labels = Object.keys(findShownService(program.state())?.service.labels ?? {}).filter(name =>
    name.includes('.routers.'),
  )
  assert.ok(labels.length > 1)
  for (const label of labels) assert.ok(program.screen().includes(`${label}  `), label)
})

describe('a sort', () => {
  test('shows the top of a long list, also when the numbers arrive later', async t => {
    for (const command of [':sort mem desc', ':sort name desc']) {
      const program = await openPlace(t, '4 G', 'real-stacks', SMALL)
      await program.enter(command)
      await program.pass(15_000)
      assert.match(readPanel(program.screen(), 'Tasks').heading, / 1-\d+ of /, command)
    }
  })

  test('keeps the selection in a list that is visible as a whole', async t => {
    const program = await openPlace(t, '2 j')
    await program.enter(':sort hostname desc')
    assert.equal(selectedRow(program.state(), 'nodes')?.name, 'node2')
  })
})

describe('a filter', () => {
  const findNames = (state: State, text: string) =>
    listRows(withView(state, { filter: parseFilter(text) }), SERVICES).map(({ service }) => service.name)

  test('finds a published port, also without its column', async t => {
    const state = (await openPlace(t, '3', 'real-stacks', SMALL)).state()
    assert.deepEqual(findNames(state, '8081'), ['adminer'])
    assert.deepEqual(findNames(state, 'port:8081'), ['adminer'])
  })

  test('finds a digest by six characters, and not by chance', async t => {
    const state = (await openPlace(t, '3', 'real-stacks')).state()
    const { name = '', image = '' } =
      SERVICES.rows(state).find(({ service }) => service.image.includes('@'))?.service ?? {}
    assert.ok(findNames(state, image.slice(-6)).includes(name))
    assert.ok(!findNames(state, image.slice(-5)).includes(name))
  })

  for (const place of ['2', '3', '4', '5', ':top', ':networks', ':secrets', ':configs', ':volumes', ':doctor', 'B']) {
    test(`finds each word of the selected row after ${place}`, async t => {
      const program = await openPlace(t, place, 'real-stacks', { columns: 300, rows: 50 })
      const state = program.state()
      const { focus } = currentView(state)
      const shown =
        program
          .screen()
          .split('\n')
          .find(line => line.startsWith('┃ ›')) ?? ''
      const words = shown.split(/[\s┃]+/).filter(word => /^[!-~]{3,}$/.test(word))
      assert.ok(words.length > 0)
      for (const word of words) {
        const found = rowIds(withView(state, { filter: parseFilter(word) }), focus)
        assert.ok(found.includes(selectedId(state, focus) ?? ''), word)
      }
    })
  }
})

describe('the node with nine databases', () => {
  test('has a question that begins with them at 80x24, and names all in its details', async t => {
    const program = await startDashboard(t, 'real-stacks', SMALL)
    await program.enter(':drain prod-db-fsn1-01')
    assert.match(questionLines(program.state())[1], /^✗ 9 services stay down: /)
    assert.match(questionLines(program.state()).join(' '), /✗ shop_rabbitmq will start empty/)
    await program.press('?')
    await program.press('down')
    const details = questionLines(program.state()).join(' ')
    assert.equal(/TASK +EFFECT.*: down afterwards/.exec(details)[0].match(/\.1\b/g).length, 9)
  })

  test('is not called ready for a maintenance', async t => {
    const program = await startDashboard(t, 'real-stacks', SMALL)
    await program.enter(':maintenance prod-db-fsn1-01')
    assert.match(frameOf(program.state()), /│ 2 checks failed\..*9 services stay down.*Only this node can run them/s)
  })
})

for (const size of [SMALL, { columns: 120, rows: 36 }, { columns: 200, rows: 50 }]) {
  test(`at ${size.columns} columns, a service has its image once, and the doctor cuts no finding`, async t => {
    const program = await openPlace(t, ':service billing_api', 'real-stacks', size)
    assert.deepEqual(program.screen().match(/\S*api:v2\S+/g), ['registry.example.com:5000/finance/billing/api:v2.31.4'])
    for (const fact of [/Details/g, /tier == app/g]) assert.equal(program.screen().match(fact).length, 1)
    await program.press('!')
    const screens = []
    while (!screens.includes(program.screen())) {
      screens.push(program.screen())
      await program.press('down')
    }
    for (const screen of screens) assert.doesNotMatch(screen, /…/)
    assert.match(
      screens.join('\n'),
      size === SMALL ? /For adminer, authentik_worker/ : /affects +adminer, authentik_redis/,
    )
  })

  test(`at ${size.columns} columns, the slots fill their panel, and a lost node moves no panel`, async t => {
    const program = await startDashboard(t, 'real-stacks', size)
    const readCorners = () =>
      program
        .screen()
        .replace(/[^┌┏\n]/g, ' ')
        .replace(/ +$/gm, '')
    const before = readCorners()
    assert.equal(readRows(program.screen(), 'Slots').length, readPanel(program.screen(), 'Slots').rows.length)
    program.simulator.inject({ kind: 'machine', machine: 'prod-app-nbg1-02', action: 'kill' })
    await program.pass(60_000)
    assert.match(program.screen(), /node is down/)
    assert.equal(readCorners(), before)
  })
}

test('services with the same harm share a line in the plan of a maintenance', async t => {
  const program = await openPlace(t, ':maintenance prod-db-fsn1-01 --reboot', 'real-stacks', { columns: 200, rows: 50 })
  const plan = readRows(program.screen(), 'Plan').join('\n')
  assert.match(plan, /^✗ prod-db-fsn1-01: 9 services stay down: \w+_/)
  assert.match(plan, /^✗ 9 services will be down for up to \d+ s, plus the work on prod-db-fsn1-01: \w+_/m)
})
