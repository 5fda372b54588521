import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { describeEntry } from '../../source/dashboard/state/journal-text.ts'
import { expectFrame } from '../helpers/rendering/expect-frame.ts'
import { questionLines } from '../helpers/rendering/question-card.ts'
import { startDashboard } from '../helpers/start-dashboard.ts'

const SMALL = { columns: 80, rows: 24 }
const card = dashboard => questionLines(dashboard.state()).join('\n')
const lastLine = dashboard => dashboard.screen().split('\n').at(-1)
const events = dashboard =>
  dashboard
    .state()
    .swarm.journal.map(entry => describeEntry(entry).text)
    .join('\n')

// The scenario updates storefront from its 3rd to its 45th second.
for (const second of [0, 12, 18]) {
  test(`after ${second} s, d, p and f ask without a warning, and make their changes`, async t => {
    const dashboard = await startDashboard(t, 'quiet-day', SMALL)
    await dashboard.pass(second * 1000)
    for (const [keys, text] of [
      [
        'd',
        /^Drain node1\?\nMoves .*\nStops 1 global task.*\nnode1 stays a manager\. M prepares it for a reboot\.\n\n\$/,
      ],
      ['p enter', /^Promote node4 .*\nManagers .*\nNo tasks are affected\n4 managers are no safer than 3/],
      ['f', /^Force update checkout\?\nReplaces 4 tasks/],
    ]) {
      await dashboard.press(keys)
      await dashboard.pass(3000)
      assert.match(card(dashboard), text)
      assert.doesNotMatch(card(dashboard), /[▲✗]/)
      await dashboard.press('y')
    }
    await dashboard.pass(40_000)
    for (const result of [
      /drain node1: \d tasks moved/,
      /promote node4: 4 of 4/,
      /force update checkout: /,
      /storefront update completed/,
    ])
      assert.match(events(dashboard), result)
  })
}

test('a drain between two slots of an update predicts no lasting shortage', async t => {
  const dashboard = await startDashboard(t, 'quiet-day', SMALL)
  await dashboard.pass(7000)
  await dashboard.enter(':drain node5')
  assert.match(card(dashboard), /^Drain node5/)
  assert.doesNotMatch(card(dashboard), /storefront stays/)
})

test('harmless changes of a healthy swarm have no colour, also in their details', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.press('\\')
  for (const [command, confirmation] of [
    ['drain node1', 'default-no'],
    ['drain-gracefully node2', 'default-no'],
    ['pause node1', 'enter'],
    ['promote node5', 'enter'],
    ['scale checkout 1', 'default-no'],
    ['image checkout :5', 'default-no'],
    ['update checkout --env-add A=1', 'default-no'],
  ]) {
    await dashboard.enter(`:${command}`)
    const { question } = dashboard.state().swarm.operations.question
    assert.deepEqual(
      question.consequences.filter(({ weight }) => weight !== 'info'),
      [],
      command,
    )
    assert.equal(question.confirmation.kind, confirmation, command)
    await dashboard.press('esc')
  }
})

test('M leads from the drain of a manager to its maintenance, unless it is part of typed text', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.enter(':drain node2')
  await dashboard.press('x M')
  assert.match(dashboard.screen(), /Typed text is ignored/)
  await dashboard.press('esc')
  await dashboard.enter(':drain node2')
  await dashboard.press('M')
  assert.match(dashboard.screen(), /Maintenance 1.*› node2 .*y start/s)
  assert.doesNotMatch(events(dashboard), /drain/)
})

describe('p on a manager', () => {
  test('offers the workers, and a second Enter promotes none', async t => {
    const dashboard = await startDashboard(t, 'quiet-day')
    await dashboard.press('2 p right')
    assert.match(dashboard.screen(), /Worker +node4 +\[node5\] +┃/)
    await dashboard.press('enter')
    assert.match(dashboard.screen(), /Promote node5/)
    await dashboard.press('enter')
    assert.match(lastLine(dashboard), /Cancelled/)
  })

  test('says how to go on without a worker', async t => {
    const dashboard = await startDashboard(t, 'quiet-day')
    for (const keys of ['p enter', 'y', 'p enter', 'y', 'p']) await dashboard.press(keys)
    assert.match(lastLine(dashboard), /No worker is Ready to be promoted\. \+ adds a node/)
  })

  test('opens nothing in a read-only session', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', { isReadOnly: true })
    await dashboard.press('p')
    assert.match(lastLine(dashboard), /read-only/i)
  })

  for (const size of [SMALL, { columns: 120, rows: 36 }]) {
    test(`fits ${size.columns} columns`, async t => {
      const dashboard = await startDashboard(t, 'real-stacks', { ...size, preferences: { timeZone: 'utc' } })
      await dashboard.press('2 G p')
      expectFrame(`promote-form.${size.columns}x${size.rows}`, dashboard.state())
    })
  }
})

test("a task without a node has its plain reason, and Docker's sentence in w", async t => {
  const dashboard = await startDashboard(t, 'quiet-day', { columns: 160 })
  await dashboard.enter(':scale search 6')
  assert.match(dashboard.screen(), /search stays at 5 of 6 tasks: the limit of 1 replica per node is reached/)
  await dashboard.press('y')
  await dashboard.pass(10_000)
  assert.match(dashboard.screen(), /▲ search .* the limit of 1 replica.*\n scale search .*pending .*the limit of 1/s)
  assert.match(events(dashboard), /search\.\d pending: the limit of 1 replica/)
  assert.doesNotMatch(dashboard.screen(), /no suitable node/)
  await dashboard.press('G up w')
  assert.match(dashboard.screen(), /no suitable node \(max replicas/)
})

describe('the key bar', () => {
  test('has one key for time until the user pauses', async t => {
    const dashboard = await startDashboard(t, 'quiet-day', { columns: 200 })
    const listTimeKeys = () => lastLine(dashboard).match(/\w+ time|look back|slower|faster|step/g)
    await dashboard.press('7')
    assert.deepEqual(listTimeKeys(), ['pause time'])
    await dashboard.press('\\ 1 7')
    assert.deepEqual(listTimeKeys(), ['resume time', 'look back', 'slower', 'faster', 'step'])
  })

  test('cuts long names before it drops e', async t => {
    const dashboard = await startDashboard(t, 'real-stacks')
    for (const keys of ['down down down down', '\\ up']) {
      await dashboard.press(keys)
      assert.match(lastLine(dashboard), /^ (…app-fsn1-01|app-…1-01): d drain .* e edit .*\/ filter/)
    }
  })
})

test('a count of failures has its span', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.pass(7000)
  assert.match(dashboard.screen(), /mailer .*✗.* 5 fails in \d+ h/)
})

test('typing replaces the old filter, and End continues it', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.enter('3/mail')
  await dashboard.enter('/sea')
  await dashboard.press('/ end r')
  assert.equal(dashboard.state().ui.navigation.prompt.text, 'sear')
})

test('the theme follows the background until the user chooses one', async t => {
  const dashboard = await startDashboard(t, 'quiet-day', { preferences: { theme: 'light' } })
  await dashboard.dispatch({ kind: 'background-reported', isLight: false })
  assert.equal(dashboard.state().ui.preferences.theme, 'safe')
  await dashboard.enter(':theme safe')
  await dashboard.dispatch({ kind: 'background-reported', isLight: true })
  assert.equal(dashboard.state().ui.preferences.theme, 'safe')
})

test('Ctrl+L leaves a confirmation as it is', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.press('d')
  await dashboard.pass(2000)
  await dashboard.press('ctrl+l')
  assert.doesNotMatch(dashboard.screen(), /Ctrl\+L/)
  assert.match(dashboard.screen(), /Drain node1\?/)
})

test('an unconfirmed copy says that the terminal was asked', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.dispatch({ kind: 'copied', isConfirmed: false, notice: { weight: 'info', text: ' checkout' } })
  assert.match(lastLine(dashboard), /^ Asked the terminal to copy checkout/)
})
