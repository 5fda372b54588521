import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { apiNode, apiService, apiTask, NOW } from '../../helpers/builders/api.ts'
import { clusterOf, problemsIn, wellReading } from '../../helpers/builders/cluster.ts'
import { App } from '../../helpers/dashboard/app.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { checkAdvice } from '../../helpers/operations/check-advice.ts'
import { onNode, rehearseOn } from '../../helpers/planning-builders.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { driveSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

describe('a drain of tasks that take 40 s to stop', () => {
  function start(context: TestContext, StopGracePeriod = 40e9): Onlookers {
    const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { queue: { stopMs: 'ignores-signal' } } })
    swarm.changeNode('node1', { Availability: 'pause' })
    swarm.create({
      ...serviceSpec('queue', { replicas: 2 }),
      TaskTemplate: { ContainerSpec: { Image: 'queue:1', StopGracePeriod } },
    })
    const seen = new Onlookers(context, swarm).pass(60, 60)
    swarm.changeNode('node1', { Availability: 'active' })
    return seen.pass(1)
  }

  function ask({ app, swarm }: Onlookers, node: string): string {
    app.type(`:drain ${node}`).press('enter')
    return frameOf(app.plan(rehearseOn(swarm, [onNode(swarm, 'drain', node)])).state)
  }

  test('shows the tasks as stopping everywhere, until they have ended', context => {
    const seen = start(context)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    const overview = seen.pass(35).screen()
    assert.match(overview, /node2 +Draining +worker +↓↓/)
    assert.match(overview, /Draining, 2 stopping on node2/)
    assert.match(overview, /queue +✗ 0\/2 +↓↓/)
    assert.match(overview, /queue\.1 is still stopping on node2/)
    assert.match(overview, /1 .*━↓{5,} node2 +Stopping 3\d s/)
    assert.match(seen.screen('2'), /node2 +Ready +Draining +2 stopping/)
    assert.match(seen.screen('4'), /node2 +Shutdown +Stopping 3\d s/)
    assert.match(seen.screen('8'), /draining.*queue +·· +↓↓/s)
    assert.match(seen.status().text, /Drain +0 \(2 stopping\).*node2 is draining, 2 stopping/s)
    const {
      nodes: [, node],
      services: [service],
    } = seen.json()
    assert.deepEqual([node.tasks, node.stopping, service.running, service.stopping], [0, 2, 0, 2])
    assert.match(seen.pass(15).screen(), /node2 +Drained/)
  })

  test('is announced with the grace period, if no task has stopped before', context => {
    assert.match(ask(start(context), 'node2'), /queue is down for up to 4\d s if it stops slowly/)
    assert.match(ask(start(context, 10e9), 'node2'), /queue is down for \d s/)
    assert.match(ask(start(context, 600e9), 'node2'), /queue is down for up to 1 min /)
  })

  test('is announced with the time of the last stop', context => {
    const seen = start(context)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    seen.pass(60, 60).swarm.changeNode('node2', { Availability: 'active' })
    assert.match(ask(seen.pass(1), 'node1'), /queue is down for 4\d s/)
  })
})

describe('after the leader has failed together with a worker', () => {
  function start(context: TestContext): Onlookers {
    const swarm = driveSwarm(simulatedSwarm().simulator, 'node2')
    swarm.create(serviceSpec('web', { replicas: 5 }))
    swarm.create(serviceSpec('db', { constraints: ['node.hostname == node1'] }))
    const seen = new Onlookers(context, swarm).pass(30, 30)
    swarm.strike('node1', 'poweroff')
    swarm.strike('node5', 'poweroff')
    while (!seen.pass(1).hasLeader);
    return seen.pass(1)
  }

  test('the tasks of the leader are unknown at once, and no outage until it is down', context => {
    const seen = start(context)
    assert.match(seen.screen(), /node1 +Unknown .*manager +\?\? /)
    assert.match(seen.screen(), /web +▲ 4\/5 +●●●●\? /)
    assert.match(seen.status().text, /degraded.*db: 0 of 1 running; node1 does not report/s)
    assert.equal(seen.pass(40).status().code, 2)
  })

  test('the tasks of the worker are unknown when it has missed its time to report', async context => {
    const seen = start(context).pass(10)
    assert.match(seen.screen(), /web +▲ 3\/5 +●●●\?\? /)
    assert.match(await seen.report(), /web: 4 of 5 running; node1 does not report/)
  })
})

describe('a task too many', () => {
  const task = fields => apiTask({ service: 'mailer', slot: 1, ...fields })
  const readingWith = (tasks, service = {}) => ({
    ...wellReading,
    services: [apiService({ name: 'mailer', replicas: 1, ...service })],
    tasks,
  })
  const textsOf = reading => problemsIn(clusterOf(reading)).map(({ text }) => text)
  const screenOf = (reading, ...keys: string[]) =>
    frameOf(
      new App({}, { columns: 120, rows: 36 })
        .pass(1000)
        .answer(reading)
        .press(...keys).state,
    )
  const stoppingFor = (stateAgoMs: number) =>
    readingWith([
      { ...task({ node: 'w1', desired: 'shutdown', createdAgoMs: 9 * HOUR_MS, stateAgoMs }), ID: 'old' },
      task({ node: 'w2', createdAgoMs: stateAgoMs }),
    ])
  const twiceFor = (createdAgoMs: number) =>
    readingWith([
      { ...task({ node: 'w1', createdAgoMs: 9 * HOUR_MS }), ID: 'old' },
      { ...task({ node: 'w2', createdAgoMs }), ID: 'new' },
    ])

  test('is a problem two minutes after its grace period', () => {
    assert.deepEqual(textsOf(stoppingFor(129 * SECOND_MS)), [])
    assert.deepEqual(textsOf(stoppingFor(130 * SECOND_MS)), ['mailer.1 does not stop on w1 (task old)'])
    assert.match(screenOf(stoppingFor(HOUR_MS)), /▲ mailer .* mailer\.1 does not stop on w1 \(task old\) +│/)
    assert.match(screenOf(stoppingFor(HOUR_MS), 'w'), /On w1, stop the container/)
    checkAdvice('an old task runs', clusterOf(stoppingFor(HOUR_MS)))
  })

  test('gets that time again on a node that has just returned', () => {
    const reading = stoppingFor(HOUR_MS)
    const back = { ...apiNode({ name: 'w1' }), UpdatedAt: new Date(NOW - MINUTE_MS).toISOString() }
    assert.deepEqual(textsOf({ ...reading, nodes: reading.nodes.map(node => (node.ID === back.ID ? back : node)) }), [])
  })

  test('is a problem after two minutes beside another running task, and no move', () => {
    assert.deepEqual(textsOf(twiceFor(119 * SECOND_MS)), [])
    assert.deepEqual(textsOf(twiceFor(120 * SECOND_MS)), ['mailer.1 has 2 running tasks on w2 and w1 (tasks new, old)'])
    assert.match(screenOf(twiceFor(HOUR_MS)), /2 tasks run/)
    assert.doesNotMatch(screenOf(twiceFor(HOUR_MS)), /moved|◆/)
    checkAdvice('a slot runs twice', clusterOf(twiceFor(HOUR_MS)))
  })

  test('is explained by w, whichever slot has it', () => {
    const tasks = [
      task({ node: 'w1' }),
      task({ slot: 2, node: 'w1' }),
      task({ slot: 2, node: 'w2', createdAgoMs: 5 * MINUTE_MS }),
    ]
    assert.match(screenOf(readingWith(tasks, { replicas: 2 }), 'w'), /problem +▲ mailer\.2 has 2 running tasks/)
  })

  test('does not leave a global service below its target', () => {
    const tasks = ['a', 'b'].map(ID => ({ ...task({ slot: 0, node: 'w1' }), ID }))
    assert.deepEqual(textsOf(readingWith(tasks, { mode: { Global: {} }, status: [2, 2] })), [
      'mailer.w1 has 2 running tasks on w1 (tasks a, b)',
    ])
  })
})

describe('a node that goes down again and again', () => {
  function flap(seen: Onlookers, times: number): Onlookers {
    for (let count = 0; count < times; count++) {
      seen.swarm.strike('node2', 'cut')
      seen.pass(25, 5).swarm.strike('node2', 'heal')
      seen.pass(95, 5)
    }
    return seen
  }
  const start = (context: TestContext) => new Onlookers(context, simulatedSwarm({ managers: 1, workers: 1 })).pass(1)

  test('is a problem from the third time in half an hour, with the usual causes', async context => {
    const seen = start(context)
    assert.match(flap(seen, 2).screen(), /No problems/)
    assert.match(flap(seen, 1).screen(), /▲ node2 +was down 3 times in 6 min/)
    assert.match(seen.screen('w'), /Usual causes: packet loss/)
    assert.deepEqual(seen.alerts, ['begin degraded node node2'])
    assert.match(await seen.report(), /not ended: `node2/)
    assert.match(seen.pass(24 * 60, 60).screen(), /was down 3 times in 30 min/)
    assert.match(seen.pass(60, 60).screen(), /No problems/)
  })

  test('is no problem while it is drained', context => {
    const seen = start(context)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    assert.match(flap(seen, 3).screen(), /No problems/)
  })
})
