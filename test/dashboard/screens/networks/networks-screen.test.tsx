import assert from 'node:assert/strict'
import { test } from 'node:test'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const value = ['mon_default', 'shop_default'].map(Name => ({ Id: Name, Name, Driver: 'overlay', Scope: 'swarm' }))
const problem = { kind: 'http', status: 500, message: 'store is closed' } as const
const networks = (answer: Parameters<typeof resourcesWith>[1]) =>
  stateOn({ kind: 'networks' }, { change: resourcesWith({ kind: 'networks' }, answer) })

test('an empty list shows whether it is loading, has failed or has no networks', () => {
  assert.equal(renderScreen(networks({}), 5)[2], '┃ Loading… ┃')
  assert.equal(renderScreen(networks({ problem }), 5)[2], '┃ No data ┃')
  assert.equal(
    renderScreen(networks({ value: [] }), 5)[2],
    '┃ No networks yet: docker network create --driver overlay makes one ┃',
  )
})

test('the border has the age of the list from 15 seconds on', () => {
  assert.equal(renderScreen(networks({ value, readAgoMs: 14_999 }), 5)[0], '┏━ Networks 2 ━┓')
  assert.equal(renderScreen(networks({ value, readAgoMs: 15_000 }), 5)[0], '┏━ Networks 2 ━ data is 15 s old ━┓')
})

test('the reason for a failed request is below the border and takes a row from the list', () => {
  const lines = renderScreen(networks({ value, problem }), 5)
  assert.equal(lines[0], '┏━ Networks 2 ━ 1-1 of 2 ━┓')
  assert.match(lines[2], /^┃ › mon_default overlay swarm /)
  assert.deepEqual(lines.slice(3), [
    '┗━┛',
    ' ✗ Loading failed: The engine returned error 500: store is closed; check its log',
  ])
})
