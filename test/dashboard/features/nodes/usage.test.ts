import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DEFAULT_PREFERENCES } from '../../../../source/dashboard/state/initial-state.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { row } from '../../../helpers/terminal/dashboard-screen.ts'

/** The nodes that were asked for CPU and memory. */
const listAsked = (program: Awaited<ReturnType<typeof startDashboard>>) =>
  [...program.state().swarm.nodeRequests.byNode].flatMap(([id, { usage }]) => (usage === undefined ? [] : [id]))

const takeUsageReads = ({ nodeReads }: App) => nodeReads.splice(0).filter(({ kind }) => kind === 'read-usage')

test('a task shows its use beside its limit, and a mark near the limit', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('4')
  assert.match(program.screen(), /api\.1 .* \d\d%\/100% +! 2[34]\dM\/256M/)
  assert.match(program.screen(), /search\.1 .* [\d.]+% +3\d\dM /)
  assert.match(program.screen(), /api\.1 .*Shutdown 30 min +┃/)
})

test('a node shows its use beside its reservations', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('2')
  assert.match(
    program.screen(),
    row('node1', 'Ready', 'Active', 'Leader', '2', '63% / 78%', '\\S+', '\\d\\d%', '\\S+', '19%'),
  )
  assert.match(program.screen(), /CPU reserved +[\d.]+ of \d+ .*\n.*CPU used +[\d.]+ of \d+ /)
  assert.match(program.screen(), /memory reserved +[\d.]+ .iB of .*\n.*memory used +[\d.]+ .iB of /)
})

test('a simulated machine uses more than its tasks, and its page has both', async t => {
  const program = await startDashboard(t, 'full-disk', { columns: 200, rows: 60 })
  await program.enter(':node node1')
  for (const label of ['CPU', 'memory']) {
    const [, machine, tasks] = new RegExp(`${label} used .* (\\d+)% .* of .* tasks (\\d+)%`).exec(program.screen())
    assert.ok(machine - tasks > 0 && machine - tasks < 10, `${machine} and ${tasks}`)
  }
  assert.doesNotMatch(program.screen(), /≥ \d+%/)
})

test('tasks are sorted by their use, and tasks without a number come last', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('4')
  await program.enter(':sort mem desc')
  const services = Array.from(program.screen().matchAll(/^┃[ ›]+(\\_|\w+)[. ]/gm), ([, name]) => name)
  assert.deepEqual([...new Set(services)], ['NAME', 'search', 'api', 'edge', '\\_'])
})

test(':sort c lists the columns that it matches, and :sort cp means the CPU', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('4')
  await program.enter(':sort c')
  assert.match(program.screen(), /"c" matches current, cpu: type more/)
  await program.enter(':sort cp')
  assert.match(program.screen(), /CPU↓/)
})

test('the selected task has a trend after a few measurements', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('4')
  await program.pass(30_000)
  assert.match(program.screen(), /CPU used [▁-█]{3,4} peak \d+% +MEM used [▁-█]{3,4} peak 2\d\dM/)
})

test('a node that stops answering shows a question mark and the reason, not zero or its last numbers', async t => {
  const program = await startDashboard(t, 'full-disk')
  await program.press('2 end K y')
  await program.pass(10_000)
  assert.match(program.screen(), /node5 .* \? +\? +28\.2\.2/)
  assert.match(program.screen(), /The engine of node5 does not answer/)
})

test('no node is asked while no screen shows these numbers', async t => {
  const program = await startDashboard(t, 'full-disk', { preferences: { isMeasuring: false } })
  for (const screen of '135678') await program.press(screen)
  await program.pass(30_000)
  assert.deepEqual(listAsked(program), [])
})

test('the overview of a real swarm asks no node', () => {
  const app = appWith(wellReading).pass(1000).readNext(wellReading)
  assert.equal(app.state.swarm.nodeRequests.byNode.size, 0)
})

for (const [way, keys] of [
  ['%', ['%']],
  [':measure', [...':measure', 'enter']],
] as const) {
  test(`${way} makes the overview of a real swarm ask the nodes, and stops that again`, () => {
    const app = appWith(wellReading).press(...keys)
    assert.notDeepEqual(takeUsageReads(app), [])
    assert.equal(app.press(...keys).notice, 'The overview has stopped measuring')
    for (let second = 0; second < 60; second += 1) app.readNext(wellReading)
    assert.deepEqual(app.nodeReads, [])
  })
}

test('the overview of a real swarm asks the nodes from the start if the configuration says so', () => {
  const app = appWith(wellReading, {}, { preferences: { ...DEFAULT_PREFERENCES, isMeasuring: true } }).pass(1000)
  assert.notDeepEqual(takeUsageReads(app), [])
})

test('the overview of a simulation measures until % is pressed, and again after the next %', async t => {
  const program = await startDashboard(t, 'full-disk')
  const readTimes = () => [...program.state().swarm.nodeRequests.byNode.values()].map(({ usage }) => usage)
  assert.match(program.screen(), /CPU used/)
  await program.press('%')
  const stopped = readTimes()
  await program.pass(60_000)
  assert.deepEqual(readTimes(), stopped)
  assert.match(program.screen(), /MEM reserved/)
  await program.press('%')
  assert.match(program.screen(), /CPU used/)
})

test('no node is asked if the configuration leaves the columns out', async t => {
  const columns = { nodes: ['hostname', 'status'], tasks: ['name', 'node'] }
  const program = await startDashboard(t, 'full-disk', { preferences: { columns, isMeasuring: false } })
  for (const screen of '24') await program.press(screen)
  assert.deepEqual(listAsked(program), [])
})

test('only the nodes of the rows on the screen are asked', async t => {
  const program = await startDashboard(t, 'full-disk', { preferences: { isMeasuring: false } })
  await program.enter(':node node4')
  assert.equal(listAsked(program).length, 1)
})

test('the past shows the numbers of its time', async t => {
  const program = await startDashboard(t, 'full-disk')
  const readCpu = () => /api\.1 .* (\d+)%\/100%/.exec(program.screen())?.[1]
  await program.press('4')
  await program.pass(14_000)
  const earlier = readCpu()
  await program.pass(60_000)
  assert.notEqual(readCpu(), earlier)
  await program.enter(':at 12:00:16')
  assert.equal(readCpu(), earlier)
})

test('with 16 colours, the meters and graphs of a node have one colour for CPU and one for memory on all screens', async t => {
  const program = await startDashboard(t, 'quiet-day', { columns: 160, rows: 40 })
  for (const key of ['1', '2', '9']) {
    await program.press(key)
    await program.pass(12_000)
    const lines = frameOf(program.state(), { depth: 16 }).split('\n')
    const line = lines.find(text => /node4.*[■▁-█]/.test(text))
    assert.deepEqual(
      Array.from(line.matchAll(/\[(3\d)m[■▁-█]/g), ([, colour]) => colour).slice(0, 2),
      ['36', '35'],
      key,
    )
  }
})

test('the trend of a task has a gap only for the time in which measuring is off', async t => {
  for (const [keys, bars] of [
    ['4 7', /CPU used [▁-█]{5,} peak/],
    ['% 4 7', /CPU used [▁-█]+·+[▁-█] peak/],
  ] as const) {
    const program = await startDashboard(t, 'full-disk')
    await program.press(keys)
    await program.pass(80_000)
    await program.press('4')
    assert.match(program.screen(), bars)
  }
})
