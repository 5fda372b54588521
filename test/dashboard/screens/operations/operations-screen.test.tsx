import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

/** Pauses this number of workers one by one, and opens the operations. */
function afterPauses(count: number) {
  const workers = Array.from({ length: count }, (_, index) => apiNode({ name: `w${index + 1}` }))
  const app = appWith({ nodes: [apiManager('m1', { isLeader: true }), ...workers] }, {}, { screen: 'nodes' })
  for (const _ of workers) app.press('down', 'b').consider().press('y')
  return app.press(':').type('operations').press('enter')
}

test('the details of the selected operation are at the bottom of the panel', () => {
  const lines = renderScreen(afterPauses(2).press('down').state, 12)
  assert.match(lines[3], /^┃ › for \d s pause w1 running /)
  assert.deepEqual(lines.slice(-4), [
    '┃ pause w1: running ┃',
    '┃ sent ┃',
    '┃ $ docker node update --availability pause w1 ┃',
    '┗━┛',
  ])
})

test('the details take rows from the list from 12 rows on, and are left out with fewer', () => {
  const { state } = afterPauses(7)
  assert.equal(renderScreen(state, 12)[0], '┏━ Operations 7 ━ 1-5 of 7 ━┓')
  const lines = renderScreen(state, 11)
  assert.equal(lines[0], '┏━ Operations 7 ━┓')
  assert.equal(lines.at(-2), '┃ ┃')
})

test('an empty list has a placeholder', () => {
  assert.equal(
    renderScreen(stateOn({ kind: 'operations' }), 12)[2],
    '┃ No operations yet: drains, updates and your other changes appear here ┃',
  )
})
