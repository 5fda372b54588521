import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { loadCharts } from '../../../../source/dashboard/components/chart/load-charts.ts'
import type { NodeRequests } from '../../../../source/dashboard/state/node-requests.ts'
import { nodeIdOf } from '../../../helpers/api-builders.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/render-screen.tsx'
import { startSimulatedProgram } from '../../../helpers/simulated-program.ts'
import { eventfulTrends, measure, measuredShop, shopReading } from '../../../helpers/trend-builders.ts'

process.env.TZ = 'UTC'

before(loadCharts)

const render = (fields: StateFields, height = 21, width = 100) =>
  renderScreen(stateOn({ kind: 'trends' }, fields), height, width)
const textOf = (fields: StateFields, focus = 'trends') => render({ ...fields, view: { focus } }, 21, 80).join('\n')

/** Requests to these nodes, of which `refusing` cannot be reached. */
function askNodes(names: readonly string[], refusing: readonly string[]): NodeRequests {
  const usage = { answeredAt: 0, dueAt: 0, problem: { kind: 'no-rule' }, failureCount: 0 } as const
  return {
    needs: { usage: names.map(nodeIdOf), health: [] },
    byNode: new Map(refusing.map(name => [nodeIdOf(name), { pending: null, usage }])),
  }
}

test('the legend of the nodes is sorted by use, and says which node is down', () => {
  const text = textOf(measuredShop)
  assert.match(text, /CPU used by node ─ \d+% of all nodes/)
  assert.match(text, /● w1 ■+·+ 60% │\n.*● w2 .*\n.*● m1 .*\n.* w3 down │/)
  assert.doesNotMatch(text, /reserved/i)
})

test('the five largest services are named, and the smallest is not', () => {
  const text = textOf(measuredShop, 'service-trends')
  assert.match(text, /Memory used by service ─ 5 largest of 6 .*\n.*● shop_storefront .* GiB │/)
  assert.doesNotMatch(text, /Memory used[\s\S]*● shop_cart/)
})

test('updates, rollbacks and leaders have their own signs on every chart', () => {
  for (const focus of ['trends', 'service-trends', 'task-trends']) {
    assert.equal(
      textOf(measuredShop, focus).match(/↑[^↑\n]*★[^↑\n]*↓/g)?.length,
      focus === 'task-trends' ? 3 : 2,
      focus,
    )
  }
  assert.match(textOf(measuredShop), /↑ update shop_cart ★ (leader )?m1[\s\S]*11:54 ★ m1/)
})

test('a partly measured swarm says so, and says what to do', () => {
  const { reading, change } = measure(shopReading, 1)
  const fields = { reading, change: { ...change, nodeRequests: askNodes(['m1', 'w1', 'w2'], ['w1', 'w2']) } }
  assert.match(textOf(fields), /% on 1 of 3 nodes[\s\S]*w1 unmeasured[\s\S]*Can't reach w1: add "nodes: /)
  assert.match(textOf(fields, 'service-trends'), /3 largest on 1 of 3 nodes/)
})

test('a node has no present value once its measurement has failed', () => {
  const change = { ...measuredShop.change, nodeRequests: askNodes(['m1', 'w1', 'w2'], ['w2']) }
  assert.match(textOf({ ...measuredShop, change }), /% on 2 of 3 nodes[\s\S]*● w2 unmeasured/)
})

test('the tasks take the room when the last node has refused', () => {
  const asking = (refusing: readonly string[]) =>
    textOf({ reading: shopReading, change: { trends: eventfulTrends, nodeRequests: askNodes(['m1', 'w1'], refusing) } })
  assert.match(asking(['m1']), /Measuring used CPU and memory…/)
  assert.match(asking(['m1', 'w1']), /were not measured ┃\n┃ Can't reach m1: add "nodes: [\s\S]*running 48 ─ target 50/)
})

test('the tasks have their figures in the border', () => {
  const lines = render({ ...measuredShop, view: { focus: 'task-trends' } })
  assert.match(
    upperBorders(lines).join(),
    /Tasks ─ running 48 ─ target 50 ▲ 2 below .*Failures ─ 12 failed, last 12:00:00/,
  )
})

test('Tab shows the next section in a small terminal, and a large one shows all', async t => {
  const small = await startSimulatedProgram(t, 'quiet-day', { columns: 80, rows: 24 })
  await small.press('9')
  await small.pass(3000)
  assert.match(small.screen(), /\[Nodes\] {2}Services {2}Tasks[\s\S]*used by node[\s\S]*● node5/)
  await small.press('tab')
  assert.match(small.screen(), /\[Services\][\s\S]*used by service[\s\S]*● storefront/)
  const large = await startSimulatedProgram(t, 'quiet-day', { columns: 120, rows: 36 })
  await large.enter(':charts')
  await large.pass(3000)
  assert.match(large.screen(), /used by node[\s\S]*used by service[\s\S]*Failures[\s\S]*Engine response time/)
})
