import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { frameOf } from '../helpers/rendering/frame.tsx'
import { questionLines } from '../helpers/rendering/question-card.ts'
import { readRoles } from '../helpers/rendering/read-roles.ts'
import { startDashboard } from '../helpers/start-dashboard.ts'

const WIDE = { columns: 120, rows: 36 }
const NARROW = { columns: 80, rows: 24 }

/** Asks to drain the node of the database, or the leader of `real-stacks`. */
async function askToDrain(t: TestContext, scenario: string, size = NARROW) {
  const dashboard = await startDashboard(t, scenario, size)
  await dashboard.press(`${scenario === 'quiet-day' ? 'left' : '2'} down down down d`)
  await dashboard.pass(1000)
  return dashboard
}

describe('the screen behind a card', () => {
  test('is faint, except for the header, the quorum, the problems, the row that it is about and the events', async t => {
    const dashboard = await askToDrain(t, 'quiet-day', WIDE)
    assert.deepEqual(readRoles(dashboard, /(┌)─ (Nodes) 5/), ['faint', 'faint'])
    assert.deepEqual(readRoles(dashboard, /(node2) +(Ready)/), ['faint', 'faint'])
    assert.deepEqual(readRoles(dashboard, /(node4) +Ready/), ['selected'])
    assert.deepEqual(readRoles(dashboard, /● (live)/), ['good'])
    assert.deepEqual(readRoles(dashboard, /(can) lose 1.*(Problems)/), ['good', 'strong'])
    assert.deepEqual(readRoles(dashboard, /(┏)━ Drain/), ['key'])
    await dashboard.press('esc')
    assert.deepEqual(readRoles(dashboard, /(node2) +(Ready)/), ['plain', 'good'])
  })

  for (const [how, keys, command, lit] of [
    ['a command for another node', '', ':drain node4', ['node4']],
    ['a key for the marked nodes', 'left down space space d', '', ['node2', 'node3']],
    ['the key for the selected service', 'f', '', ['checkout']],
    ['the form of the selected service', 'e', '', ['checkout']],
    ['the form for a new service', 'n', '', []],
  ]) {
    test(`has only the rows lit that the card is about, after ${how}`, async t => {
      const dashboard = await startDashboard(t, 'quiet-day', { columns: 160, rows: 70 })
      await (command === '' ? dashboard.press(keys) : dashboard.enter(command))
      await dashboard.pass(1000)
      const isLit = name => readRoles(dashboard, new RegExp(`│ [ ·›][ +](${name}) `))[0] === 'selected'
      assert.deepEqual(['node1', 'node2', 'node3', 'node4', 'checkout', 'mailer'].filter(isLit), lit)
    })
  }

  test('has the node lit whose maintenance has risks', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', { columns: 160, rows: 70 })
    await dashboard.enter(':maintenance node4')
    await dashboard.pass(3000)
    await dashboard.press('y')
    assert.match(dashboard.screen(), /Start the maintenance with these risks/)
    assert.deepEqual(readRoles(dashboard, /› (node4) /), ['selected'])
  })

  test('has the slot lit whose task is to be restarted', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', { columns: 160, rows: 70 })
    await dashboard.press('tab')
    await dashboard.enter(':restart-task')
    await dashboard.pass(1000)
    assert.deepEqual(readRoles(dashboard, /› (checkout) +1 /), ['selected'])
  })

  for (const [key, title] of [
    ['f', 'Force update'],
    ['n', 'New service'],
    ['?', 'Help'],
  ]) {
    test(`keeps its outer borders beside "${title}", which has the only bright frame`, async t => {
      const dashboard = await startDashboard(t, 'quiet-day', WIDE)
      await dashboard.press(key)
      const rows = dashboard
        .screen()
        .split('\n')
        .filter(row => /[┏┃┗]/.test(row))
      assert.match(rows[0], new RegExp(`┏━ ${title}`))
      for (const row of rows) assert.match(row, /^[│┌└] {13}[┏┃┗].{90}[┓┃┛] {13}[│┐┘]$/)
      assert.deepEqual(readRoles(dashboard, /(Services) 6/), ['faint'])
    })
  }

  test('shows no colour of health while its data is stale', async t => {
    const dashboard = await askToDrain(t, 'quiet-day', WIDE)
    const { swarm, now } = dashboard.state()
    const polling = { ...swarm.polling, link: { kind: 'late', since: now - 3000 } }
    const stale = { state: () => ({ ...dashboard.state(), swarm: { ...swarm, polling } }) }
    assert.deepEqual(readRoles(stale, /(can) lose 1/), ['quiet'])
    assert.deepEqual(readRoles(stale, /(node4) +(Ready)/), ['quiet', 'quiet'])
  })

  test('stays as it is if the output is limited', async t => {
    const state = (await askToDrain(t, 'quiet-day', WIDE)).state()
    const limited = { state: () => ({ ...state, settings: { ...state.settings, isOutputLimited: true } }) }
    assert.deepEqual(readRoles(limited, /(node2) +(Ready)/), ['plain', 'good'])
  })

  test('leaves no letters of a log in full screen beside the card', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', WIDE)
    await dashboard.press('l')
    await dashboard.pass(1000)
    await dashboard.press('f')
    await dashboard.enter(':drain node2')
    const rows = dashboard
      .screen()
      .split('\n')
      .filter(row => row.includes('┃'))
    assert.ok(rows.length > 0)
    for (const row of rows) assert.match(row, /^ {14}┃.*┃$/)
  })
})

describe('a confirmation', () => {
  test('has one fact in a row, its duration in the border, and a blank row before the command', async t => {
    const dashboard = await askToDrain(t, 'real-stacks')
    assert.match(dashboard.screen(), /┏━ Drain prod-mgr-fsn1-01\? ━+ Takes about \d+ s ━┓/)
    assert.deepEqual(questionLines(dashboard.state()).slice(-7), [
      'Moves 10 tasks: authentik_server, authentik_worker and 8 more',
      'Stops 5 global tasks, as usual',
      'prod-mgr-fsn1-01 stays a manager. M prepares it for a reboot.',
      '',
      '$ docker node update --availability drain prod-mgr-fsn1-01',
      '',
      'y drain  Enter/Esc cancel  g graceful  ? details',
    ])
    assert.match(dashboard.screen(), /› prod-mgr-fsn1-01/)
  })

  test('has its duration in a row if the title needs the border', async t => {
    const dashboard = await startDashboard(t, 'real-stacks', { columns: 72, rows: 24 })
    await dashboard.enter(':force customer-analytics_event-stream-consumer')
    await dashboard.pass(1000)
    assert.match(dashboard.screen(), /┃ {3}Takes about /)
  })

  test('has a table of tasks in its details, in which only the effect has a colour', async t => {
    const dashboard = await askToDrain(t, 'real-stacks')
    await dashboard.press('?')
    const lines = questionLines(dashboard.state()).map(line => line.replace(/ {2,}/g, ' | ').replace(/\d+ s/, 'N s'))
    assert.deepEqual(lines.slice(3, 5), [
      'TASK | EFFECT | TARGET',
      '▲ authentik_worker.1 | down for N s | any of 5 nodes',
    ])
    assert.deepEqual(lines.slice(8, 10), [
      '▲ traefik_socket-proxy.1 | down for N s | prod-mgr-hel1-03,',
      'prod-mgr-nbg1-02',
    ])
    assert.ok(lines.includes('customer-analytics_event-stream-consumer.3'), 'a long name stays whole')
    assert.deepEqual(readRoles(dashboard, /(authentik_worker).1 +(down) .*(any)/), ['plain', 'warning', 'plain'])
    await dashboard.press('end')
    assert.match(dashboard.screen(), /lines \d+-(\d+) of \1:/)
  })

  test('keeps a further risk in sight in its details when many services stay down', async t => {
    const dashboard = await startDashboard(t, 'real-stacks', { ...NARROW, rows: 27 })
    await dashboard.enter(':drain prod-db-fsn1-01')
    await dashboard.pass(1000)
    await dashboard.press('?')
    assert.match(dashboard.screen(), /shop_rabbitmq\.1:[\s\S]*▲ traefik_crowdsec\.1 +down for/)
  })

  test('names Caps Lock after a capital Y, and still needs a small y twice', async t => {
    const dashboard = await askToDrain(t, 'quiet-day')
    await dashboard.press('Y Y')
    assert.match(dashboard.screen(), /Is Caps Lock on\? Press a small y twice/)
    await dashboard.press('y')
    assert.match(dashboard.screen(), /Press y once more/)
  })

  test('names Caps Lock after a name in capitals', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', NARROW)
    await dashboard.enter(':remove mailer')
    await dashboard.pass(1000)
    await dashboard.enter('MAILER')
    assert.match(dashboard.screen(), /"MAILER" doesn't match: turn Caps Lock off/)
  })
})

describe('each key appears once, and in one style', () => {
  for (const [what, scenario, ms, keys, pattern] of [
    ['a confirmation', 'quiet-day', 0, 'f', /(Esc) (cancel)/],
    ['a form', 'quiet-day', 0, 'n', /┃.*(Esc) (cancel)/],
    ['a proposed maintenance', 'maintenance', 0, '2 down down down M', /(Esc) (cancel)/],
    ['the recovery card', 'lost-quorum', 75_000, '', /┃.*(Esc) (close)/],
  ] as const) {
    test(`in ${what}`, async t => {
      const dashboard = await startDashboard(t, scenario, NARROW)
      await dashboard.pass(ms)
      if (keys !== '') await dashboard.press(keys)
      await dashboard.pass(1000)
      assert.deepEqual(readRoles(dashboard, pattern), ['key', 'plain'])
      assert.equal(frameOf(dashboard.state()).match(/Esc/g).length, 1)
    })
  }
})

describe('the progress line', () => {
  const readLine = dashboard => dashboard.screen().split('\n')[dashboard.state().ui.size.rows - 2].trim()

  test('is plain, has at most one time, and leaves out whole parts', async t => {
    const dashboard = await askToDrain(t, 'real-stacks')
    await dashboard.press('y')
    const lines = []
    for (let second = 0; second < 12; second += 1) {
      await dashboard.pass(1000)
      lines.push(readLine(dashboard))
    }
    for (const line of lines)
      assert.match(
        line,
        /^drain prod-mgr-fsn1-01 [■·]{10} (\d+ of 15 tasks moved or stopped · \d+ s|monitoring for \d+ s)$/,
      )
    assert.deepEqual(readRoles(dashboard, /(drain) prod\S+ (■)+ (monitoring)/), ['strong', 'good', 'plain'])
  })

  test('ends in a result that is not cut', async t => {
    const dashboard = await askToDrain(t, 'real-stacks')
    await dashboard.press('y')
    await dashboard.pass(25_000)
    assert.match(readLine(dashboard), /drain prod-mgr-fsn1-01: 10 tasks moved, now on \d nodes$/)
    await dashboard.enter(':promote prod-app-fsn1-01')
    await dashboard.pass(1000)
    await dashboard.press('y')
    await dashboard.pass(3000)
    assert.match(readLine(dashboard), /promote prod-app-fsn1-01: 4 of 4 managers reachable, can lose 1$/)
  })

  test('has a colour only for trouble, which comes before the count', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', NARROW)
    await dashboard.enter(':drain node4')
    await dashboard.pass(1000)
    await dashboard.press('y')
    await dashboard.pass(15_000)
    await dashboard.enter(':scale orders-db 2')
    await dashboard.pass(1000)
    await dashboard.press('y')
    await dashboard.pass(3000)
    assert.deepEqual(readRoles(dashboard, /(scale) orders-db to 2.* (▲) (orders-db).\d pending/), [
      'strong',
      'warning',
      'warning',
    ])
    assert.doesNotMatch(readLine(dashboard), /…/)
  })
})
