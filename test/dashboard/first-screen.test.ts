import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { startDashboard } from '../helpers/start-dashboard.ts'

const start = (t: TestContext, scenario = 'quiet-day') => startDashboard(t, scenario, { columns: 80, rows: 24 })
const listCursors = (screen: string) => [...screen.matchAll(/[│┃] › (\S+)/g)].map(([, name]) => name)

test('a narrow overview has words for the managers, the quorum and the slots', async t => {
  const { screen } = await start(t)
  assert.match(screen(), /can lose 1 manager .* ★ leader {2}\* connected .* replica history, last/s)
})

describe('the focus', () => {
  test('in the nodes makes the key bar name the service, which has no cursor', async t => {
    const { press, screen } = await start(t)
    await press('left')
    assert.match(screen(), /d drain node1 {2}p promote {2}f force update checkout /)
  })

  test('has the only cursor, and the other list shows the arrows that reach it', async t => {
    const { press, screen } = await start(t)
    assert.deepEqual(listCursors(screen()), ['checkout'])
    assert.match(screen(), /┌─ ← Nodes 5 .*┏━ Services 6/)
    await press('left')
    assert.deepEqual(listCursors(screen()), ['node1'])
    assert.match(screen(), /┏━ Nodes 5 .*┌─ → Services 6/)
    await press('right right')
    assert.match(screen(), /┌─ ←← Nodes 5 .*┌─ ← Services 6/)
    await press('left left')
    assert.deepEqual(listCursors(screen()), ['node1'])
  })

  test('shows no arrow while a confirmation or a prompt gives it another meaning', async t => {
    const { press, screen } = await start(t)
    for (const key of ['d', ':']) {
      await press(key)
      assert.match(screen(), /┌─ Nodes 5/)
      await press('esc')
    }
  })

  test('leaves a long list its position beside the arrow', async t => {
    const { press, screen } = await start(t, 'real-stacks')
    await press('end left')
    assert.match(screen(), /→ Services .*\d\d-60 of 60/)
  })

  test('is needed for a fault, whose hint names the arrow', async t => {
    const { press, screen } = await start(t)
    await press('K')
    assert.match(screen(), /K kills the machine of a node\. Go to the nodes with ← first/)
  })
})

describe('a confirmation that was opened from another panel', () => {
  for (const [keys, noun, arrow, selected] of [
    ['down down d', 'node', 'down', 'node2'],
    ['d', 'node', 'up', 'node1'],
    ['left f', 'service', 'down', 'edge-proxy'],
  ] as const) {
    test(`by "${keys}" is closed by ${arrow}, which selects ${selected}`, async t => {
      const { press, pass, screen } = await start(t)
      await press(keys)
      await pass(1000)
      assert.match(screen(), new RegExp(`↑↓ other ${noun}`))
      await press(arrow)
      assert.deepEqual(listCursors(screen()), [selected])
      assert.ok(screen().includes(`Cancelled. Choose a ${noun}, then press ${keys.at(-1)} again.`))
      await press('y')
      assert.match(screen(), /y does nothing here/)
    })
  }

  for (const [name, scenario, keys] of [
    ['that was opened from its own list', 'quiet-day', 'left d'],
    ['that has received typed text', 'quiet-day', 'd z'],
    ['whose details scroll', 'real-stacks', 'd ?'],
  ] as const) {
    test(`differs from one ${name}, which stays open`, async t => {
      const { press, pass, screen } = await start(t, scenario)
      await press(keys)
      await pass(1000)
      assert.doesNotMatch(screen(), /↑↓ other/)
      await press('down')
      assert.match(screen(), /Drain (node1|prod-app-fsn1-01)\?/)
    })
  }
})

describe('the summary of a drain', () => {
  const readSummary = async (t: TestContext, scenario: string, node: string) => {
    const { enter, pass, screen } = await start(t, scenario)
    await enter(`:drain ${node}`)
    await pass(1000)
    const rows = screen().split('\n')
    const first = rows.findIndex(row => row.includes('Moves '))
    return rows.slice(first, first + 2).map(row => row.replaceAll('┃', '').trim())
  }

  test('names the services, and a global one as usual', async t => {
    const [moves, stops = ''] = await readSummary(t, 'quiet-day', 'node1')
    assert.equal(moves, 'Moves 2 tasks: checkout, storefront')
    assert.equal(stops, 'Stops 1 global task, as usual')
  })

  test('does not call the loss of a task usual', async t => {
    assert.match((await readSummary(t, 'quiet-day', 'node4')).join(' '), /Stops 1 task: orders-db/)
  })

  test('has fewer names if a row does not fit them', async t => {
    const [moves] = await readSummary(t, 'real-stacks', 'prod-app-fsn1-01')
    assert.match(moves, /^Moves \d+ tasks: \S+.* and \d+ more$/)
  })
})

describe('with Caps Lock', () => {
  for (const [key, hint] of [
    ['D', /D does nothing here\. d drains the node\./],
    ['F', /f force-updates/],
    ['P', /p promotes/],
  ] as const) {
    test(`${key} names its small letter`, async t => {
      const { press, screen } = await start(t)
      await press(key)
      assert.match(screen(), hint)
    })
  }
})

test('a service that was rolled back shows its tag, also in a narrow column', async t => {
  for (const [columns, cell] of [
    [120, /search .* 8\.2, rolled back +┃/],
    [110, /search .* back to 8\.2 +┃/],
  ] as const) {
    const { enter, press, pass, screen } = await startDashboard(t, 'quiet-day', { columns, rows: 24 })
    for (const command of [':force search', ':rollback search']) {
      await enter(command)
      await pass(1000)
      await press('y')
      await pass(60_000)
    }
    assert.match(screen(), cell)
  }
})
