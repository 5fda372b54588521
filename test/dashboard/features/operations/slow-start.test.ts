/* An image has a health check of its own, which the API shows only as a long start. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DEFAULT_BEHAVIOUR } from '../../../../source/simulator/state/images.ts'
import { questionLines } from '../../../helpers/rendering/question-card.ts'
import { driveSwarm, serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const exactly = seconds => [seconds * 1000, seconds * 1000]

/** `slow` starts beside the quick services of the scenario. `isWatched`: the dashboard reads the swarm meanwhile. */
async function startSlowService(t, behaviour, { isWatched = true, constraints = [] } = {}) {
  const dashboard = await startDashboard(t, 'maintenance', { columns: 80, rows: 24 })
  const swarm = driveSwarm(dashboard.simulator, 'node1')
  dashboard.simulator.world.images.slow = { ...DEFAULT_BEHAVIOUR, ...behaviour }
  swarm.create(serviceSpec('slow', { image: 'slow:1', constraints }))
  if (!isWatched) swarm.pass(130_000)
  await dashboard.pass(130_000)
  return { ...dashboard, swarm }
}

async function readNote(dashboard, line) {
  await dashboard.enter(line)
  await dashboard.pass(2000)
  return questionLines(dashboard.state()).find(text => text.includes('slow is down'))
}

for (const [seconds, note] of [
  [30, /^▲ slow is down for 3[1-4] s$/],
  [100, /^✗ slow is down for 1 min 40 s$/],
])
  test(`a start of ${seconds} s that the dashboard has watched replaces the estimate, without its pull`, async t => {
    const dashboard = await startSlowService(t, { startMs: exactly(seconds), pullMs: exactly(20) })
    assert.match(await readNote(dashboard, ':force slow'), note)
    assert.equal(dashboard.state().swarm.operations.question.question.confirmation.kind, 'default-no')
  })

test('another tag gets the watched start too, but another image does not', async t => {
  const dashboard = await startSlowService(t, { startMs: exactly(100) })
  assert.match(await readNote(dashboard, ':image slow :2'), /^✗ slow is down for 1 min 40 s$/)
  await dashboard.press('esc')
  assert.match(await readNote(dashboard, ':image slow redis:8'), /^▲ slow is down for \d s$/)
})

test('a quick start after a watched pull leaves no doubt', async t => {
  const dashboard = await startSlowService(t, { pullMs: exactly(100) })
  assert.match(await readNote(dashboard, ':force slow'), /^▲ slow is down for (\d s|a moment)$/)
})

test('the wait for a node is no part of a watched start', async t => {
  const dashboard = await startSlowService(t, { startMs: exactly(10) }, { constraints: ['node.labels.a==b'] })
  dashboard.swarm.changeNode('node4', { Labels: { a: 'b' } })
  await dashboard.pass(30_000)
  assert.match(await readNote(dashboard, ':force slow'), /^▲ slow is down for 1[1-4] s$/)
})

test('a slow start that the dashboard has not seen stays yellow, and may take longer', async t => {
  const dashboard = await startSlowService(t, { startMs: exactly(100) }, { isWatched: false })
  assert.match(
    await readNote(dashboard, ':force slow'),
    /^▲ slow is down for (\d s|a moment); the start may take longer$/,
  )
})
