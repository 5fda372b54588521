import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** The cause of an outage is the end that began it. */

const HOUR_S = 3600
const IMAGES = {
  'app:1': { healthyAfterMs: [50_000, 50_000] as const },
  'crash:1': {
    healthyAfterMs: [5000, 5000] as const,
    exit: { chance: 1, afterMs: [20_000, 20_000] as const, code: 1 },
  },
}
const SLOW_CHECK = { Test: ['CMD', 'true'], Interval: 5e9, StartPeriod: 120e9 }

/** `cart` runs on the last node, the only worker. With `isSlow`, each start takes 50 s. */
function startCart(context: TestContext, { managers = 1, isSlow = false, clockS = 0, ...options } = {}) {
  const swarm = simulatedSwarm({ managers, workers: 1, images: IMAGES })
  swarm.simulator.world.machines[`node${managers + 1}`].clockOffsetMs = clockS * 1000
  const spec = serviceSpec('cart', { image: 'app:1', ports: [80], constraints: ['node.role == worker'], ...options })
  if (isSlow) Object.assign(spec.TaskTemplate.ContainerSpec, { Healthcheck: SLOW_CHECK })
  swarm.create(spec)
  return new Onlookers(context, swarm).pass(60, 30)
}

function crash({ swarm }: Onlookers, slot = 1): void {
  const task = swarm.tasks('cart').find(({ Status, Slot = 0 }) => Status.State === 'running' && Slot === slot)
  swarm.simulator.inject({ kind: 'kill-container', taskId: task.ID, exitCode: 137 })
}

const scale = ({ swarm }: Onlookers, Replicas: number) =>
  swarm.changeService('cart', spec => ({ ...spec, Mode: { Replicated: { Replicas } } }))

const findSlot = ({ app }: Onlookers) => app.state.swarm.reading.cluster.services[0].slots[0]
const findProblem = (seen: Onlookers): string => seen.screen().match(/✗ cart +(.*?) *│/)?.[1] ?? ''

describe('a task that Swarm does not replace, hours after an older crash', () => {
  function spendAttempts(context: TestContext): Onlookers {
    const seen = startCart(context, { restart: { MaxAttempts: 1 } })
    crash(seen)
    return seen.pass(10, 5).pass(4 * HOUR_S, HOUR_S)
  }

  test('was lost with its node, and the fixes are about the node and the attempts', context => {
    const seen = spendAttempts(context)
    seen.swarm.strike('node2', 'poweroff')
    assert.match(findProblem(seen.pass(200, 5)), /^3 min +node2 is down, and cart.1 is not restarted: max_attempts/)
    seen.app.press(':', ...'why cart', 'enter')
    const page = seen.screen()
    assert.match(page, /Given up, not restarted \(3 min ago on node2\).*\n.*cause +node2 is down *┃/)
    assert.match(page, /Start node2.*force an update.*let restarts count only for an hour/s)
    assert.match(page, /earlier +Once on node2, 4 h ago: task: non-zero exit \(137\)/)
  })

  test('keeps the age of the loss when its node is back', context => {
    const seen = spendAttempts(context)
    seen.swarm.strike('node2', 'poweroff')
    seen.pass(200, 5).swarm.strike('node2', 'start')
    assert.match(findProblem(seen.pass(60, 5)), /^4 min +not restarted: exit code 255/)
  })

  test('was stopped for a drain, whatever its exit code', context => {
    const seen = spendAttempts(context)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    assert.match(
      findProblem(seen.pass(40, 2)),
      /^[34]\d s +node2 is drained, and cart.1 is not restarted: max_attempts/,
    )
    seen.swarm.changeNode('node2', { Availability: 'active' })
    assert.match(findProblem(seen.pass(2)), /Swarm has stopped its task on node2, and cart.1 is not restarted/)
  })

  test('is not confused with a slot that was scaled away', context => {
    const seen = startCart(context, { replicas: 2, restart: { Condition: 'none' } })
    crash(seen, 1)
    scale(seen.pass(10, 5), 1)
    seen.pass(4 * HOUR_S, HOUR_S).swarm.strike('node2', 'poweroff')
    assert.match(findProblem(seen.pass(60, 5)), /^\d\d s +node2 is down, and cart.2 is not restarted/)
  })
})

describe('a start after a scale to 0', () => {
  /** The reason of the slot, the alerts and the problem, 45 s into the start. */
  function stopAndStart(seen: Onlookers) {
    scale(seen.pass(40 * 60, 60), 0)
    seen.pass(300, 30).alerts.length = 0
    scale(seen, 1)
    seen.pass(45, 5)
    return [findSlot(seen).downReason.kind, seen.alerts, findProblem(seen)]
  }

  const CASES = {
    'the default settings': {},
    'a long restart delay': { restart: { Delay: 600e9 } },
    'attempts that are left': { restart: { MaxAttempts: 2 } },
    'a clock that is ahead': { clockS: 7200 },
    'a clock that is behind': { clockS: -7200 },
  }
  for (const [name, options] of Object.entries(CASES)) {
    test(`is judged like its twin without an old crash, with ${name}`, context => {
      const [crashed, twin] = [0, 1].map(() => startCart(context, { isSlow: true, ...options }))
      crash(crashed)
      const expected = stopAndStart(twin)
      assert.deepEqual(expected.slice(0, 2), ['under-way', []])
      assert.deepEqual(stopAndStart(crashed), expected)
    })
  }

  test('does not end a crash loop', context => {
    const seen = startCart(context, { image: 'crash:1', isSlow: true }).pass(60, 2)
    scale(seen, 0)
    scale(seen.pass(20, 2), 1)
    seen.pass(2)
    assert.equal(findSlot(seen).isRunning, false)
    assert.match(seen.status().text, /cart.1 keeps failing/)
  })
})

describe('a crash explains the next task', () => {
  /** A change of the service leaves only the times of the tasks as evidence. */
  function assertExplained(seen: Onlookers): void {
    seen.swarm.changeService('cart', spec => ({ ...spec, Labels: { changed: 'yes' } }))
    assert.equal(findSlot(seen.pass(1)).downReason.kind, 'failing')
  }

  test('after a long restart delay', context => {
    const seen = startCart(context, { isSlow: true, restart: { Delay: 600e9 } })
    crash(seen)
    assertExplained(seen.pass(610, 10))
  })

  for (const clockS of [-7200, -42, 7200]) {
    test(`on a node whose clock is ${clockS} s off`, context => {
      const seen = startCart(context, { isSlow: true, clockS })
      crash(seen)
      assertExplained(seen.pass(10, 5))
    })
  }

  test('that Swarm creates only after a lost quorum', context => {
    const seen = startCart(context, { isSlow: true, managers: 3 })
    for (const name of ['node2', 'node3']) seen.swarm.strike(name, 'poweroff')
    crash(seen)
    seen.swarm.pass(600_000)
    for (const name of ['node2', 'node3']) seen.swarm.strike(name, 'start')
    while (!seen.hasLeader) seen.swarm.pass(1000)
    assertExplained(seen.pass(15))
  })

  test('of a global service, which Swarm creates only when the node is active again', context => {
    const seen = startCart(context, { isSlow: true, replicas: 'global' })
    seen.swarm.changeNode('node2', { Availability: 'pause' })
    crash(seen, 0)
    seen.pass(600, 60).swarm.changeNode('node2', { Availability: 'active' })
    assertExplained(seen.pass(10, 5))
  })
})
