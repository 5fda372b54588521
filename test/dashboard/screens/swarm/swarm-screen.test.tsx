import assert from 'node:assert/strict'
import { test } from 'node:test'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const value = { ID: 'x7k2mq9w4hfz', Spec: {} }
const problem = { kind: 'http', status: 500, message: 'store is closed' } as const
const swarm = (answer: Parameters<typeof resourcesWith>[1]) =>
  stateOn({ kind: 'swarm' }, { change: resourcesWith({ kind: 'swarm' }, answer) })

test('the settings replace the placeholder when they arrive', () => {
  assert.equal(renderScreen(swarm({}), 4)[1], '┃ Loading… ┃')
  const [border, ...rows] = renderScreen(swarm({ value }), 4)
  assert.match(border, /^┏━ Swarm ━ 1-2 of \d+ ━┓$/)
  assert.deepEqual(rows, ['┃ › ID x7k2mq9w4hfz ┃', '┃ created unknown ┃', '┗━┛'])
})

test('after a failed request, the last settings stay, and the reason takes a row from them', () => {
  const [border, ...rows] = renderScreen(swarm({ value, problem }), 5)
  assert.match(border, /^┏━ Swarm ━ 1-2 of \d+ ━┓$/)
  assert.deepEqual(rows.slice(1), [
    '┃ created unknown ┃',
    '┗━┛',
    ' ✗ Loading failed: The engine returned error 500: store is closed; check its log',
  ])
})

test('the border has the age of old settings', () => {
  assert.match(renderScreen(swarm({ value, readAgoMs: 20_000 }), 4)[0], /^┏━ Swarm ━ data is 20 s old /)
})

test('from 9 rows on, a selected setting that is cut is repeated below the border', () => {
  const change = resourcesWith({ kind: 'swarm' }, { value: { ...value, ID: 'x7k2mq9w4hfz0b5tn8c3rj6yd' } })
  const state = stateOn({ kind: 'swarm' }, { change, view: { selection: { 'swarm-facts': 'id' } } })
  const lines = renderScreen(state, 9, 34)
  assert.match(lines[0], /^┏━ Swarm ━ 1-6 of /)
  assert.deepEqual(lines.slice(-2), ['┗━┛', ' x7k2mq9w4hfz0b5tn8c3rj6yd'])
  assert.equal(renderScreen(state, 8, 34).at(-1), '┗━┛')
})
