import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListedContext } from '../../../../source/swarm/connection/docker-context.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const CONTEXTS: readonly ListedContext[] = [
  { name: 'default', description: '', endpoint: 'unix:///var/run/docker.sock', isCurrent: true, problem: '' },
  { name: 'prod', description: '', endpoint: 'ssh://ops@prod', isCurrent: false, problem: '' },
]

const contexts = (list: readonly ListedContext[] | null) =>
  stateOn(
    { kind: 'contexts' },
    {
      settings: { source: { kind: 'engine', name: 'prod (ssh://ops@prod)', context: 'prod' } },
      change: { contexts: { list, isRequesting: list === null, requestedAt: 0 } },
    },
  )

test('the context of docker has a star, and the context of the dashboard is in use', () => {
  assert.deepEqual(renderScreen(contexts(CONTEXTS), 5).slice(2, 4), [
    '┃ › default * unix:///var/run/docker.sock ┃',
    '┃ prod in use ssh://ops@prod ┃',
  ])
})

test('the border has the key that switches, and the position if some contexts are hidden', () => {
  assert.equal(renderScreen(contexts(CONTEXTS), 5)[0], '┏━ Docker contexts 2 ━ Enter switches ━┓')
  assert.equal(renderScreen(contexts(CONTEXTS), 4)[0], '┏━ Docker contexts 2 ━ Enter switches 1-1 of 2 ━┓')
})

test('an empty list shows whether it is still loading', () => {
  assert.equal(renderScreen(contexts(null), 4)[2], '┃ Loading docker contexts… ┃')
  assert.equal(renderScreen(contexts([]), 4)[2], '┃ No docker contexts ┃')
})
