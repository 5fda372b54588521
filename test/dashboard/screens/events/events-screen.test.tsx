import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode } from '../../../helpers/api-builders.ts'
import { appWith } from '../../../helpers/app.ts'
import { renderScreen, stateOn } from '../../../helpers/render-screen.tsx'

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
  assert.equal(renderScreen(stateOn({ kind: 'events' }), 3)[1], '┃ No events yet ┃')
})
