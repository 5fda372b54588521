import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { renderScreen, type StateFields, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const nodes = (fields: StateFields = {}) => stateOn({ kind: 'nodes' }, fields)

test('the selected node has a pointer, and a marked node has a plus sign', () => {
  const view = { selection: { nodes: nodeIdOf('m3') }, marks: { nodes: [nodeIdOf('m2')] } }
  assert.deepEqual(renderScreen(nodes({ view }), 8, 50).slice(2, 5), [
    '┃ m1 * Ready Active Leader 1 ┃',
    '┃ +m2 Ready Active Reachable 0 ┃',
    '┃ › m3 Ready Active Reachable 0 ┃',
  ])
})

test('the border has the position only if some nodes are hidden', () => {
  assert.equal(renderScreen(nodes(), 8)[0], '┏━ Nodes 5 ━┓')
  assert.equal(renderScreen(nodes(), 7)[0], '┏━ Nodes 5 ━ 1-4 of 5 ━┓')
})

test('from 10 rows on, a footer explains missing usage and takes its rows from the list', () => {
  const workers = ['w3', 'w4'].map(name => apiNode({ name }))
  const app = appWith({ ...wellReading, nodes: [...(wellReading.nodes ?? []), ...workers] }, {}, { screen: 'nodes' })
  for (const { requestId, target } of app.pass(1000).nodeReads) {
    const result = { ok: false, problem: { kind: 'no-rule' } } as const
    app.happen({ kind: 'node-answered', requestId, nodeId: target.node.id, result })
  }
  assert.equal(renderScreen(app.state, 10).at(-1), '┗━┛', 'the user has not asked for the numbers')
  const lines = renderScreen(app.type(':measure').press('enter').state, 10)
  assert.equal(lines[0], '┏━ Nodes 7 ━ 1-6 of 7 ━┓')
  assert.deepEqual(lines.slice(-2), [
    '┗━┛',
    ` Access to m1 is not set up: add "nodes: ssh://USER@{address}" to the configuration`,
  ])
  assert.equal(renderScreen(app.state, 9).at(-1), '┗━┛')
})
