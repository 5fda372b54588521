import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, setHistoryLimit, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const crashesAfter = (ms: number) => ({ exit: { chance: 1, afterMs: [ms, ms] as const, code: 1 } })

const IMAGES = {
  'warm:1': { healthyAfterMs: [90_000, 90_000] as const },
  'huge:1': { pullMs: [3600_000, 3600_000] as const },
  'recycled:1': {
    startMs: [25_000, 25_000] as const,
    exit: { chance: 1, afterMs: [70_000, 130_000] as const, code: 0 },
  },
  'brief:1': { startMs: [70_000, 70_000] as const, exit: { chance: 1, afterMs: [20_000, 20_000] as const, code: 0 } },
  'done:1': { exit: { chance: 1, afterMs: [60_000, 60_000] as const, code: 0 } },
  'missing:1': { isMissing: true },
  'crash:3m': crashesAfter(180_000),
  'crash:3s': crashesAfter(3000),
}

const Healthcheck = { Test: ['CMD', 'true'], Interval: 5e9, StartPeriod: 120e9 }

function watch(context: TestContext, image: string, replicas: number, historyLimit = 5): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers: 2, images: IMAGES })
  setHistoryLimit(swarm, historyLimit)
  const spec = serviceSpec('shop', { image, replicas, constraints: ['node.role == worker'] })
  swarm.create(image === 'warm:1' ? withContainer({ Healthcheck })(spec) : spec)
  return new Onlookers(context, swarm)
}

const scale = ({ swarm }: Onlookers, Replicas: number) =>
  swarm.changeService('shop', spec => ({ ...spec, Mode: { Replicated: { Replicas } } }))

function findNodeOfTask({ swarm }: Onlookers): string {
  const task = swarm.tasks('shop').find(({ DesiredState }) => DesiredState === 'running')
  return swarm.nodes().find(({ ID }) => ID === task?.NodeID)?.Description?.Hostname ?? assert.fail('no task')
}

const drainOneTask = (seen: Onlookers) => seen.swarm.changeNode(findNodeOfTask(seen), { Availability: 'drain' })

describe('a service that needs 90 s to become healthy', () => {
  test('raises no alert when it is created, scaled or drained, and status keeps its exit codes', context => {
    const seen = watch(context, 'warm:1', 2)
    assert.equal(seen.pass(80, 5).status().code, 2)
    scale(seen.pass(40, 5), 3)
    assert.equal(seen.pass(80, 5).status().code, 1)
    drainOneTask(seen.pass(40, 5))
    assert.equal(seen.pass(80, 5).status().code, 1)
    scale(seen.pass(40, 5), 0)
    scale(seen.pass(40, 5), 2)
    assert.deepEqual(seen.pass(120, 5).alerts, [])
  })

  test('raises no alert if a drain interrupts its first start', context => {
    const seen = watch(context, 'warm:1', 1).pass(60, 5)
    drainOneTask(seen)
    assert.deepEqual(seen.pass(120, 5).alerts, [])
  })

  test('raises an alert when it has lost all its tasks', context => {
    const seen = watch(context, 'warm:1', 1).pass(120, 5)
    drainOneTask(seen)
    assert.deepEqual(seen.pass(150, 5).alerts, ['begin critical service shop', 'end critical service shop'])
  })

  test('keeps an open alert until its tasks run', context => {
    const seen = watch(context, 'warm:1', 2).pass(120, 5)
    seen.swarm.changeService('shop', spec => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, Placement: { ...spec.TaskTemplate?.Placement, MaxReplicas: 1 } },
    }))
    drainOneTask(seen.pass(240, 5))
    seen.pass(60, 5)
    for (const name of ['node2', 'node3']) seen.swarm.changeNode(name, { Availability: 'active' })
    assert.deepEqual(seen.pass(80, 5).alerts, ['begin degraded service shop'])
    assert.match(seen.pass(20, 5).notices[1]?.alert.summary, /shop: 2 of 2 running$/)
  })

  test('raises an alert for a replacement if Swarm keeps no history, which would hide a crash loop', context => {
    const seen = watch(context, 'warm:1', 2, 1).pass(120, 5)
    scale(seen, 3)
    assert.deepEqual(seen.pass(120, 5).alerts, [])
    drainOneTask(seen)
    assert.deepEqual(seen.pass(60, 5).alerts, ['begin degraded service shop'])
  })
})

test('a new service raises an alert when its task fails, or is stuck', context => {
  assert.deepEqual(watch(context, 'missing:1', 1).pass(45, 5).alerts, ['begin critical service shop'])
  const stuck = watch(context, 'huge:1', 1)
  assert.deepEqual(stuck.pass(600, 20).alerts, [])
  assert.deepEqual(stuck.pass(60, 5).alerts, ['begin critical service shop'])
})

test('a new service raises an alert if a long restart delay holds up its first start', context => {
  const seen = watch(context, 'huge:1', 1)
  seen.swarm.changeService('shop', spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, RestartPolicy: { Delay: 1800e9 } },
  }))
  seen.pass(20, 5).swarm.strike(findNodeOfTask(seen), 'poweroff')
  assert.ok(seen.pass(100, 5).alerts.includes('begin critical service shop'))
})

test('two updates in a row are no first start, even if Swarm has deleted the task that ran', context => {
  const seen = watch(context, 'good:1', 1, 2).pass(20, 5)
  for (const Env of [['A=1'], ['A=2']]) {
    seen.swarm.changeService('shop', withContainer({ Image: 'huge:1', Env }))
    seen.pass(20, 5)
  }
  assert.deepEqual(seen.pass(20, 5).alerts, ['begin critical service shop'])
  assert.match(seen.notices[0].alert.summary, /shop: 0 of 1 running; an update is replacing its task$/)
})

test('the alert of a pool of recycling workers ends, although one of them is always starting', context => {
  const seen = watch(context, 'recycled:1', 20).pass(300, 10)
  seen.swarm.changeService('shop', spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, Placement: { ...spec.TaskTemplate?.Placement, MaxReplicas: 15 } },
  }))
  scale(seen, 31)
  scale(seen.pass(60, 10), 20)
  assert.deepEqual(seen.pass(120, 10).alerts, ['begin degraded service shop', 'end degraded service shop'])
})

test('tasks that exit with 0 soon after a slow start have not recycled themselves', context => {
  assert.match(watch(context, 'brief:1', 1).pass(300, 5).notices[0]?.alert.summary, /shop: 0 of 1 running; exit code 0/)
})

test('a single replica with on-failure that soon exits with 0 has an alert only with its label', context => {
  const listAlerts = (Labels: Record<string, string>) => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0, images: IMAGES })
    swarm.create({ ...serviceSpec('shop', { image: 'done:1', restart: { Condition: 'on-failure' } }), Labels })
    return new Onlookers(context, swarm).pass(120, 5).alerts
  }
  assert.deepEqual(listAlerts({}), [])
  assert.deepEqual(listAlerts({ 'swarmtop.keeps-running': 'true' }), ['begin critical service shop'])
})

test('the alert of a task that is not restarted names the restart condition, or the limit of attempts', context => {
  const readAlert = (image: string, restart: object) => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0, images: IMAGES })
    swarm.create(serviceSpec('shop', { image, replicas: 2, restart }))
    return new Onlookers(context, swarm).pass(120, 2).notices[0].alert.text
  }
  assert.match(
    readAlert('done:1', { Condition: 'on-failure' }),
    /shop.1 is not restarted: exit code 0, and the restart condition is on-failure$/,
  )
  assert.match(readAlert('crash:3s', { Condition: 'none' }), /non-zero exit \(1\), and the restart condition is none$/)
  assert.match(
    readAlert('crash:3s', { Condition: 'any', MaxAttempts: 1 }),
    /non-zero exit \(1\), and max_attempts is used up/,
  )
})

test('a global on-failure service alerts ten minutes after one of three tasks has exited with 0', context => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  const Labels = {
    'swarmtop.sim.exit-after': '60s',
    'swarmtop.sim.exit-code': '0',
    'swarmtop.sim.exit-pattern': 'exit,run,run',
  }
  swarm.create({ ...serviceSpec('agent', { replicas: 'global', restart: { Condition: 'on-failure' } }), Labels })
  const seen = new Onlookers(context, swarm).pass(660, 30)
  assert.deepEqual([seen.alerts, seen.status().code], [[], 0])
  assert.deepEqual([seen.pass(60, 10).alerts, seen.status().code], [['begin degraded service agent'], 1])
  assert.match(seen.notices[0].alert.text, /^agent: 2 of 3 running; agent.node\d is not restarted: exit code 0/)
})

describe('the alert of a crash loop', () => {
  test('stays open between crashes, and ends when a task has run twice as long', context => {
    const seen = watch(context, 'crash:3m', 1).pass(1500, 10)
    assert.deepEqual(seen.alerts, ['begin degraded service shop'])
    seen.swarm.changeService('shop', withContainer({ Image: 'good:1' }))
    assert.equal(seen.pass(360, 10).alerts.length, 1)
    assert.equal(seen.pass(30, 10).alerts.at(-1), 'end degraded service shop')
  })

  test('ends soon after the repair of a quick loop', context => {
    const seen = watch(context, 'crash:3s', 1).pass(90, 3)
    seen.swarm.changeService('shop', withContainer({ Image: 'good:1' }))
    assert.match(seen.pass(60, 3).alerts.at(-1) ?? '', /^end /)
  })

  test('ends when the service is scaled to 0', context => {
    const seen = watch(context, 'crash:3m', 1).pass(640, 10)
    scale(seen, 0)
    assert.deepEqual(seen.pass(50, 10).alerts, ['begin degraded service shop', 'end degraded service shop'])
  })
})
