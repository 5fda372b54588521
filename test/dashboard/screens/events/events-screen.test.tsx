import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { apiManager, apiNode, apiService, apiTask, NOW } from '../../../helpers/builders/api.ts'
import { journalOf } from '../../../helpers/builders/trend.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { openPlace } from '../../../helpers/dashboard/places.ts'
import { readPanel, readPanels, readRows } from '../../../helpers/rendering/read-panels.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

process.env.TZ = 'UTC'

const withDown = (...names: readonly string[]) => ({
  nodes: [
    apiManager('m1', { isLeader: true }),
    ...['w1', 'w2'].map(name => apiNode({ name, state: names.includes(name) ? 'down' : 'ready' })),
  ],
})

const afterTwoFailures = () =>
  appWith(withDown(), {}, { screen: 'events' }).readNext(withDown('w1')).readNext(withDown('w1', 'w2'))

test('the newest event is first and selected', () => {
  assert.deepEqual(renderScreen(afterTwoFailures().state, 4), [
    '┏━ Events 2 ━┓',
    '┃ › Nov 21 12:00:02 w2 is down ┃',
    '┃ Nov 21 12:00:01 w1 is down ┃',
    '┗━┛',
  ])
})

test('the list scrolls to the selected event, and the border has the position', () => {
  assert.deepEqual(renderScreen(afterTwoFailures().press('down').state, 3), [
    '┏━ Events 2 ━ 2-2 of 2 ━┓',
    '┃ › Nov 21 12:00:01 w1 is down ┃',
    '┗━┛',
  ])
})

test('an empty list has a placeholder', () => {
  assert.equal(renderScreen(stateOn({ kind: 'events' }, { reading: withDown() }), 3)[1], '┃ No events yet ┃')
})

test('events from before the start stand among the others by their time, also if the clock of the swarm differs', () => {
  const { state } = appWith(
    {
      ...withDown(),
      services: [apiService({ name: 'web' })],
      tasks: [apiTask({ service: 'web', slot: 1, node: 'w1', createdAgoMs: 30_000 })],
    },
    {},
    { screen: 'events' },
  )
  const journal = journalOf(
    [10_000, 240_000].map(ago => ({ kind: 'leader-changed', at: NOW - ago, from: 'm2', to: 'm1' })),
  )
  const listWith = clockOffsetMs =>
    renderScreen(withSwarm(state, { journal, reading: { ...state.swarm.reading, clockOffsetMs } }), 5)
      .slice(1, -1)
      .map(row => /\d\d:\S+ \S+/.exec(row)[0])
  assert.deepEqual(listWith(0), ['11:59:50 leader', '11:59:30 web.1', '11:56:00 leader'])
  assert.deepEqual(listWith(1_400), listWith(0))
  assert.deepEqual(listWith(-300_000), ['11:59:50 leader', '11:56:00 leader', '11:54:30 web.1'])
})

test('events from before the start are in the same list, to scroll, filter and open', async t => {
  const program = await openPlace(t, '2 K', 'real-stacks')
  await program.pass(1000)
  await program.press('y 7')
  assert.equal(readPanels(program.screen()).length, 1)
  assert.match(
    readRows(program.screen(), 'Events').join('\n'),
    /^› Nov 21 12:00:01 .*\nNov 21 09:00:00 shop_order.*\nNov 20 10:00:17 shop_checkout/s,
  )
  await program.press('G')
  assert.match(readPanel(program.screen(), 'Events').heading, /-(\d+) of \1$/)
  await program.enter('/mailer failed')
  assert.deepEqual(readRows(program.screen(), 'Events'), [
    '› Nov 21 09:00:00 shop_order-confirmation-mailer.1 failed on prod-mgr-fsn1-01: task: non-zero exit (1)',
  ])
  await program.press('enter')
  assert.match(program.screen(), /Why: shop_order-confirmation-mailer\.1/)
})
