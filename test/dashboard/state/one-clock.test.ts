import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const [PAUSE, STEP, SLOWER] = ['\\', '.', '[']

const readSeconds = (screen, words) => Number(new RegExp(`${words} (\\d+) ?s`).exec(screen)?.[1])

function assertNear(screen, words, seconds, tolerance) {
  assert.ok(Math.abs(readSeconds(screen, words) - seconds) <= tolerance, `${words} ${seconds} s in\n${screen}`)
}

test("an outage is measured by the swarm's clock, also in the past", async t => {
  const { enter, press, pass, screen, simulator, state } = await startDashboard(t, 'tutorial', { speed: 4 })
  await enter(':machine kill leader')
  const killedAt = simulator.world.now
  await press('y')
  await pass(9000)
  // The dashboard needs up to two real seconds to notice the loss.
  assertNear(screen(), 'no quorum', 35, 5)
  assertNear(screen(), 'Data is', 40, 5)

  await enter(':machine start all')
  while (state().swarm.polling.link.kind !== 'live') await pass(250)
  const { afterMs } = state().swarm.journal.find(({ kind }) => kind === 'answers-again')
  assert.ok(Math.abs(afterMs - (simulator.world.now - killedAt)) < 9000, String(afterMs))

  await enter(`:at -${Math.round((simulator.world.now - killedAt) / 1000) - 40}s`)
  assertNear(screen(), 'no quorum', 35, 5)
  assertNear(screen(), 'Data is', 40, 5)
})

test("an operation is measured by the swarm's clock, through a pause, a step and another speed", async t => {
  const { enter, press, pass, screen, simulator } = await startDashboard(t, 'quiet-day', { speed: 4 })
  await enter(':operations')
  await enter(':force storefront')
  await pass(2000)
  const startedAt = simulator.world.now
  for (const key of ['y', PAUSE, STEP, STEP, STEP, PAUSE, SLOWER, SLOWER]) {
    await press(key)
    assertNear(screen(), 'for', (simulator.world.now - startedAt) / 1000, 1.5)
  }
})

test("a sequence is done after the swarm's time", async t => {
  const { enter, press, pass, simulator, state } = await startDashboard(t, 'maintenance', { speed: 4 })
  await enter(':drain-gracefully node4')
  await pass(2000)
  const startedAt = simulator.world.now
  await press('y')
  while (state().swarm.operations.sequences.length > 0) await pass(250)
  const { afterMs } = state().swarm.journal.find(({ kind }) => kind === 'sequence').result
  assert.ok(Math.abs(afterMs - (simulator.world.now - startedAt)) < 2000, String(afterMs))
})
