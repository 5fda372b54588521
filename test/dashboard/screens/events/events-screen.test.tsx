import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode } from '../../../helpers/builders/api.ts'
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
    '┃ › 12:00:02 w2 is down ┃',
    '┃ 12:00:01 w1 is down ┃',
    '┗━┛',
  ])
})

test('the list scrolls to the selected event, and the border has the position', () => {
  assert.deepEqual(renderScreen(afterTwoFailures().press('down').state, 3), [
    '┏━ Events 2 ━ 2-2 of 2 ━┓',
    '┃ › 12:00:01 w1 is down ┃',
    '┗━┛',
  ])
})

test('an empty list has a placeholder', () => {
  assert.equal(renderScreen(stateOn({ kind: 'events' }, { reading: withDown() }), 3)[1], '┃ No events yet ┃')
})

test('events from before the start are in the same list, to scroll, filter and open', async t => {
  const program = await openPlace(t, '2 K', 'real-stacks')
  await program.pass(1000)
  await program.press('y 7')
  assert.equal(readPanels(program.screen()).length, 1)
  assert.match(readRows(program.screen(), 'Events').join('\n'), /^› \d\d:\d\d:\d\d .*\n3 h ago shop_order/s)
  await program.press('G')
  assert.match(readPanel(program.screen(), 'Events').heading, /-(\d+) of \1$/)
  await program.enter('/mailer failed')
  assert.deepEqual(readRows(program.screen(), 'Events'), [
    '› 3 h ago shop_order-confirmation-mailer.1 failed on prod-mgr-fsn1-01: task: non-zero exit (1)',
  ])
  await program.press('enter')
  assert.match(program.screen(), /Why: shop_order-confirmation-mailer\.1/)
})
