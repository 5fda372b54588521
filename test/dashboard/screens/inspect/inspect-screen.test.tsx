import assert from 'node:assert/strict'
import { test } from 'node:test'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const SECRET = { kind: 'secret', id: 'q4n8' } as const
const value = { ID: 'q4n8', Spec: { Name: 'shop_tls' } }
const inspect = (answer: Parameters<typeof resourcesWith>[1]) =>
  stateOn({ kind: 'inspect', ref: SECRET }, { change: resourcesWith(SECRET, answer) })

test('the users of a secret are above its document and take a row from it', () => {
  assert.deepEqual(renderScreen(inspect({ value }), 7).slice(0, 4), [
    '┏━ YAML of secret shop_tls ━┓',
    '┃ used by none ┃',
    '┃ › # secret shop_tls ┃',
    '┃ ID: q4n8 ┃',
  ])
  assert.equal(renderScreen(inspect({ value }), 6)[0], '┏━ YAML of secret shop_tls ━ 1-3 of 4 ━┓')
})

test('the document of an object that cannot have users starts in the first row', () => {
  const ref = { kind: 'swarm', id: '' } as const
  const state = stateOn({ kind: 'inspect', ref }, { change: resourcesWith(ref, { value }) })
  assert.match(renderScreen(state, 6)[1], /^┃ › # swarm/)
})

test('the title has the ID until the document arrives', () => {
  const lines = renderScreen(inspect({}), 4)
  assert.deepEqual([lines[0], lines[2]], ['┏━ YAML of secret q4n8 ━┓', '┃ Loading… ┃'])
})

test('the document of a removed object stays, and the error takes a row from it', () => {
  const problem = { kind: 'http', status: 404, message: 'secret q4n8 not found' } as const
  const lines = renderScreen(inspect({ value, problem }), 7)
  assert.equal(lines[0], '┏━ YAML of secret shop_tls ━ 1-3 of 4 ━┓')
  assert.deepEqual(lines.slice(-2), ['┗━┛', ' ✗ Not found: secret q4n8 not found'])
})
