import assert from 'node:assert/strict'
import { test } from 'node:test'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const troubled = stateOn({ kind: 'matrix' }, { reading: troubledReading })

test('the nodes and their states are above the services', () => {
  assert.deepEqual(renderScreen(troubled, 10).slice(1, 4), [
    '┃ SERVICE m1 m2 m3 w1 w2 NO NODE RUNNING ┃',
    '┃ down drained ┃',
    '┃ › agent ● ● ! ● ▲ 3/4 ┃',
  ])
})

test('the sums and the legend stay at the bottom, whether the list is shorter or longer than its room', () => {
  for (const height of [9, 14]) {
    assert.deepEqual(renderScreen(troubled, height).slice(-3), [
      '┃ running 2 2 ? 0 2 6/10 ┃',
      '┃ ● running ◐ starting · waiting ! node down ✗ failed ┃',
      '┗━┛',
    ])
  }
})

test('the list has the rows between the nodes and the sums', () => {
  assert.equal(renderScreen(troubled, 10)[0], '┏━ Matrix 4 ━┓')
  assert.equal(renderScreen(troubled, 9)[0], '┏━ Matrix 4 ━ 1-3 of 4 ━┓')
})

test('an empty list names the command that creates a service', () => {
  const lines = renderScreen(stateOn({ kind: 'matrix' }, { reading: {} }), 6)
  assert.equal(lines[2], '┃ No services yet: docker service create makes one ┃')
})
