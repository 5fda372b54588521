import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NodeRequests } from '../../../../source/dashboard/state/node-requests.ts'
import { currentView } from '../../../../source/dashboard/state/screen.ts'
import { apiManager, apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { eventfulTrends, measure, measuredShop, shopReading, trendsWithCpu } from '../../../helpers/builders/trend.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { clickTargetsOf } from '../../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readPanels, readRows } from '../../../helpers/rendering/read-panels.ts'
import { renderScreen, type StateFields, stateOn } from '../../../helpers/rendering/render-screen.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

process.env.TZ = 'UTC'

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

test('each node has two graphs with its present values, and the selected one is large', () => {
  const text = textOf(measuredShop)
  assert.match(text, /^┌─ m1 last 15 min .*\n│ CPU used: 49% of 2 cores, peak 58% Memory used: 31% of 4 GiB/)
  assert.match(text, /› m1 [▁-▇·]+ 49% [▁-▇·]+ 31% ┃\n┃ w1 [▁-▇·]+ 60% .*\n┃ w2 .*\n┃ w3 down down ┃/)
  assert.match(text, /CPU \d+%, memory \d+% of all nodes/)
})

test('the services begin with the largest, and their heading names the scale', () => {
  assert.match(
    textOf(measuredShop, 'service-trends'),
    /CPU used↓, 0 to 4 cores MEM used, 0 to 4 GiB ┃\n┃ › shop_storefront [▁-▇·]+ 1\.55 [▁-▇·]+ 2\.2 GiB/,
  )
})

test('a name that leaves no room has its graphs below it, and a click on them selects it', () => {
  const name = 'ip-10-120-114-201.eu-central-1.compute.internal'
  const fields = measure({ nodes: [apiManager('a1', { isLeader: true }), apiNode({ name })] })
  const state = stateOn({ kind: 'trends' }, { ...fields, columns: 80, rows: 24 })
  const lines = frameOf(state).split('\n')
  const row = lines.findIndex(line => line.includes(name)) + 1
  assert.match(lines[row], /^┃ +[▁·]{20,} 0% /)
  assert.deepEqual(clickTargetsOf(state)(10, row), { kind: 'row', panel: 'trends', id: nodeIdOf(name) })
})

const drawCpu = (shares, depth = 1) =>
  frameOf(stateOn({ kind: 'trends' }, { reading: shopReading, change: { trends: trendsWithCpu(shares) } }), { depth })

test('a tenth fills a tenth of the chart, and the titles name the time that has numbers', () => {
  const frame = drawCpu([0.1])
  const { heading, rows } = readPanel(frame, 'm1')
  assert.deepEqual([heading, readPanel(frame, 'Nodes').heading], ['m1 last 30 s', 'Nodes last 30 s'])
  assert.match(rows[2], /^100% +100% +$/)
  assert.doesNotMatch(rows.slice(0, -2).join(), /[⠁-⣿]/)
  assert.equal(readPanel(drawCpu(Array(40).fill(0.1)), 'm1').heading, 'm1 last 15 min')
})

test('the large and the small graph of a share change their colour at 80% and at 95%', () => {
  for (const signs of ['⠁-⣿', '▁-▇']) {
    const [calm, high, full, worst] = [0.79, 0.8, 0.94, 0.95].map(
      share => drawCpu([share], 256).match(new RegExp(`38;5;(\\d+)m(?:.\\[1m)?[${signs}]`))[1],
    )
    assert.equal(high, full)
    assert.equal(new Set([calm, high, worst]).size, 3)
  }
})

test('reverse video does not turn the selected graph upside down', () => {
  const line = drawCpu([0.1], 16)
    .split('\n')
    .find(text => /›.*m1/.test(text))
  assert.match(line, /\[7m.*m1.*\[27m.*▂/)
  assert.ok(line.lastIndexOf('[27m') < line.indexOf('▂'))
})

for (const [focus, id, signs] of [
  ['trends', nodeIdOf('m1'), '↑★↓'],
  ['trends', nodeIdOf('w2'), '★'],
  ['service-trends', 'service-shop_cart', '↑★↓'],
  ['service-trends', 'service-shop_search', '★'],
  ['task-trends', 'tasks', '↑✗★✗✗↓✗✗'],
]) {
  test(`both charts of ${id} have the marks ${signs}`, () => {
    const lines = render({ ...measuredShop, view: { focus, selection: { [focus]: id } } })
    assert.equal(lines[2].replace(/[^↑★↓✗]/g, ''), signs.repeat(2))
  })
}

test('each repeated failure has a mark, only on its own service', async t => {
  const program = await startDashboard(t, 'crash-loop')
  const readMarks = () => readPanels(program.screen())[0].rows[1].replace(/[^✗]/g, '')
  await program.press('9')
  await program.pass(70_000)
  await program.press('tab')
  await program.enter('/web')
  assert.equal(readMarks(), '')
  await program.press('esc')
  await program.enter('/backup')
  assert.equal(readMarks(), '✗✗✗✗'.repeat(2))
})

test('a lost leader has its failure and the election marked, and old numbers are not called the last', async t => {
  const program = await startDashboard(t, 'lost-leader')
  await program.press('9')
  await program.pass(9000)
  assert.equal(readPanel(program.screen(), 'node1').heading, 'node1 7 s to 12:00:07')
  await program.pass(65_000)
  const { heading, rows } = readPanel(program.screen(), 'node1')
  assert.match(heading, /^node1 last 1 min 10 s ★ leader ✗ failure$/)
  assert.match(rows[1], /★ node2 .*✗ node1 down/)
})

test('a partly measured swarm says so, and says what to do', () => {
  const { reading, change } = measure(shopReading, 1)
  const fields = { reading, change: { ...change, nodeRequests: askNodes(['m1', 'w1', 'w2'], ['w1', 'w2']) } }
  assert.match(textOf(fields), /Access to w1 is not set up: add "nodes: [\s\S]*w1 \? \?[\s\S]*% on 1 of 3 nodes/)
  assert.match(textOf(fields, 'service-trends'), /only tasks on 1 of 3 nodes/)
})

test('a node whose measurement has failed has no present value, and is not preselected', () => {
  const change = { ...measuredShop.change, nodeRequests: askNodes(['m1', 'w1', 'w2'], ['m1']) }
  assert.match(textOf({ ...measuredShop, change }), /m1 [▁-▇·]+ \? .*\n┃ › w1 [\s\S]*% on 2 of 3 nodes/)
})

test('the lists stay in their place when a node cannot be measured', () => {
  const findPlace = refusing => {
    const change = { ...measuredShop.change, nodeRequests: askNodes(['m1', 'w1'], refusing) }
    return readPanel(frameOf(stateOn({ kind: 'trends' }, { ...measuredShop, change })), 'Nodes').place
  }
  assert.equal(findPlace(['w1']), findPlace([]))
})

test('in a large swarm, a service has no curve for the time in which other nodes were measured', () => {
  const nodes = [...shopReading.nodes, ...Array.from({ length: 50 }, (_, index) => apiNode({ name: `x${index}` }))]
  const reading = { ...shopReading, nodes }
  const countBlocks = earlierNodes => {
    const trends = [
      ...measure(reading, earlierNodes).change.trends.slice(0, -5),
      ...measure(reading).change.trends.slice(-5),
    ]
    return textOf({ reading, change: { trends } }, 'service-trends')
      .match(/› .*/)[0]
      .replace(/[^▁-▇]/g, '').length
  }
  assert.ok(countBlocks(44) > 30)
  assert.equal(countBlocks(43), 2)
})

test('the tasks are large when the last node has refused', () => {
  const asking = (refusing: readonly string[]) =>
    textOf({ reading: shopReading, change: { trends: eventfulTrends, nodeRequests: askNodes(['m1', 'w1'], refusing) } })
  assert.match(asking(['m1']), /Measuring used CPU and memory…/)
  assert.match(
    asking(['m1', 'w1']),
    /Running: 48\/50 ─ target Failed: 12 [\s\S]*Access to m1 is not set up: add[\s\S]*were not measured/,
  )
})

test('of a thousand nodes, those around the selection are measured', () => {
  const workers = Array.from({ length: 999 }, (_, index) => apiNode({ name: `w${index + 1}` }))
  const app = appWith({ nodes: [apiManager('m1', { isLeader: true }), ...workers] }).press('9')
  const isMeasured = name => app.state.swarm.nodeRequests.needs.usage.includes(nodeIdOf(name))
  assert.deepEqual(['m1', 'w47', 'w48', 'w999'].map(isMeasured), [true, true, false, false])
  app.press('G').pass(1000)
  assert.deepEqual(['m1', 'w47', 'w980', 'w999'].map(isMeasured), [true, false, true, true])
})

test('the lists take turns in a small terminal, and their rows can be sorted and opened', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  await program.enter(':charts')
  await program.pass(3000)
  await program.press('j')
  assert.match(program.screen(), /┌─ prod-app-nbg1-02 last[\s\S]*\[Nodes\] {2}Services {2}Swarm/)
  await program.press('tab')
  assert.match(
    program.screen(),
    /┌─ shop_catalog-api last[\s\S]*\[Services\].* 1-7 of [\s\S]*the largest of 60 services/,
  )
  await program.enter(':sort mem')
  assert.match(readRows(program.screen(), 'Nodes').slice(0, 3).join(), /MEM↓.*shop_elasticsearch.*shop_postgres/)
  for (const [key, screen] of [
    ['enter', 'service'],
    ['l', 'logs'],
    ['i', 'inspect'],
  ]) {
    await program.press(key)
    assert.equal(currentView(program.state()).screen.kind, screen)
    await program.press('esc')
  }
})

test('all six nodes are visible beside sixty services, which begin with the largest', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.press('9')
  await program.pass(12_000)
  assert.equal(readRows(program.screen(), 'Nodes').filter(row => row.includes('prod-')).length, 6)
  assert.match(readPanel(program.screen(), 'Services').heading, / 1-5 of /)
})

test('the time on another screen leaves no gap', async t => {
  const program = await startDashboard(t, 'quiet-day')
  for (const key of ['1', '7', '9']) {
    await program.press(key)
    await program.pass(key === '7' ? 80_000 : 11_000)
  }
  assert.match(readPanel(program.screen(), 'node1').heading, /last 1 min 4\d s/)
  assert.doesNotMatch(program.screen(), /not measured/)
})

test('the time after measuring was switched off is called not measured, in the large and the small graphs', async t => {
  const program = await startDashboard(t, 'quiet-day')
  for (const [key, ms] of [
    ['9', 21_000],
    ['7 %', 50_000],
    ['9', 21_000],
  ] as const) {
    await program.press(key)
    await program.pass(ms)
  }
  assert.match(readPanel(program.screen(), 'node1').heading, /· not measured/)
  for (const title of ['node1', 'Nodes', 'Services'])
    assert.match(readRows(program.screen(), title).join('\n'), /[⠁-⣿▁-▇]·+ not measured ·+[⠁-⣿▁-▇]/)
})

test('a service that had no task on measured nodes has a blank gap', () => {
  const services = { ids: [], nanoCpus: [], memoryBytes: [] }
  const trends = measuredShop.change.trends.map((sample, index) =>
    index > 20 && index < 60 ? { ...sample, usage: { ...sample.usage, services } } : sample,
  )
  assert.match(
    textOf({ reading: shopReading, change: { trends } }, 'service-trends'),
    /› \w+ [▁-▇]+ [▁-▇]+·*[▁-▇]+ 1\.55/,
  )
})

test('the graph of a dead node ends with its last measurement', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('9')
  await program.pass(21_000)
  await program.press('2 end K y 9')
  await program.pass(20_000)
  const countBlocks = name => program.screen().match(new RegExp(`${name} +([▁-▇]+)`))[1].length
  const seconds = (40 * countBlocks('node5')) / countBlocks('node4')
  assert.ok(seconds > 18 && seconds < 25, program.screen())
})

test('the services are sorted by their present CPU, and the heading marks it', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.press('9')
  await program.pass(3000)
  const [heading, ...rows] = readRows(program.screen(), 'Services')
  const cores = rows.map(row => Number(row.match(/ \d+\.\d\d /)[0]))
  assert.match(heading, /CPU used↓/)
  assert.deepEqual(
    cores,
    cores.toSorted((one, other) => other - one),
  )
})
