import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const crashesAfter = (ms: number) => ({ exit: { chance: 1, afterMs: [ms, ms], code: 1 } })

const IMAGES = {
  'crash:1s': crashesAfter(1000),
  'crash:25s': crashesAfter(25_000),
  'crash:70s': crashesAfter(70_000),
  'missing:1': { isMissing: true },
  'missing:slow': { isMissing: true, pullMs: [90_000, 90_000] },
  'late:1': { startMs: [90_000, 90_000], ...crashesAfter(1000) },
  'slow:1': { startMs: [50_000, 50_000] },
}

/** One manager and three workers. `proxy` has a replica on each node. */
function start(context: TestContext, options = {}, change = spec => spec): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers: 3, images: IMAGES })
  swarm.create(change(serviceSpec('proxy', { replicas: 4, maxReplicasPerNode: 1, ...options })))
  swarm.pass(120_000)
  return new Onlookers(context, swarm).pass(5, 5)
}

function loseNode(seen: Onlookers, node = 'node4'): Onlookers {
  seen.swarm.strike(node, 'poweroff')
  return seen.pass(90, 5)
}

function deploy(seen: Onlookers, Image: string, seconds = 400): Onlookers {
  seen.swarm.changeService('proxy', withContainer({ Image }))
  return seen.pass(seconds, 5)
}

const listNotices = ({ notices }: Onlookers) => notices.filter(({ alert }) => alert.object === 'service proxy')
const listEvents = (seen: Onlookers) => listNotices(seen).map(({ alert }) => `${alert.event} ${alert.severity}`)

describe('a service whose alert is about a lost node', () => {
  for (const [kind, options] of [
    ['update-paused', { update: { Parallelism: 2 } }],
    ['crash-loop', { update: { Parallelism: 2, FailureAction: 'continue' } }],
    ['short', { update: { Parallelism: 2, FailureAction: 'continue' }, restart: { Condition: 'none' } }],
  ]) {
    test(`gets one more message when its tasks fail: ${kind}`, context => {
      const seen = deploy(loseNode(start(context, options)), 'crash:1s')
      const [, worse, ...later] = listNotices(seen).map(({ alert }) => alert)
      assert.equal(worse.event, 'worse')
      assert.ok(worse.kinds.includes(kind), worse.kinds.join())
      assert.match(worse.summary, /non-zero exit/)
      assert.deepEqual(
        later.filter(({ severity }) => severity === worse.severity),
        [],
      )
    })
  }

  for (const image of ['crash:1s', 'crash:70s']) {
    for (const node of ['node2', 'node3', 'node4']) {
      test(`gets both causes in that message, whichever slot waits: ${image} without ${node}`, context => {
        const seen = start(context, { update: { Parallelism: 2, FailureAction: 'continue' } })
        const { alert } = listNotices(deploy(loseNode(seen, node), image))[1]
        assert.match(
          alert.text,
          new RegExp(`^proxy: \\d of 4 running; task: non-zero exit \\(1\\); ${node} is down, and the limit`),
        )
      })
    }
  }

  test('gets that message even if a task had just failed when the alert began', context => {
    const seen = start(context, { update: { Parallelism: 2 }, restart: { Delay: 20e9 } })
    seen.swarm.strike('node4', 'poweroff')
    seen.pass(30, 5).swarm.strike('node3', 'kill')
    seen.swarm.strike('node3', 'start')
    const [{ alert }] = listNotices(seen.pass(120, 5))
    assert.match(alert.text, /^proxy: 2 of 4 running; .*exit \(255\)/)
    assert.deepEqual(listEvents(deploy(seen, 'missing:1')), ['begin degraded', 'worse degraded'])
  })

  test('gets no message for a good deploy, or when the node returns', context => {
    const seen = deploy(loseNode(start(context, { update: { Parallelism: 2 } })), 'slow:1')
    seen.swarm.strike('node4', 'start')
    assert.deepEqual(listEvents(seen.pass(300, 5)), ['begin degraded', 'end degraded'])
  })

  test('gets no message for a bad deploy that is repaired within the time of --for', context => {
    const seen = deploy(loseNode(start(context, { update: { Parallelism: 2 } })), 'crash:1s', 15)
    assert.deepEqual(listEvents(deploy(seen, 'good:1')), ['begin degraded'])
  })
})

describe('one bad deploy sends one message, unless it later becomes critical:', () => {
  for (const image of ['crash:1s', 'crash:25s', 'missing:1', 'missing:slow', 'late:1']) {
    for (const replicas of [1, 4]) {
      test(`${image} with ${replicas} of 4 nodes`, context => {
        const events = listEvents(deploy(start(context, { replicas }), image)).join(', ')
        assert.match(
          events,
          replicas === 4 ? /^begin degraded(, worse critical)?$/ : /^(begin degraded, worse|begin) critical$/,
        )
      })
    }
  }
})

describe('a service with a replica on each node names the node that it lacks', () => {
  const Ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }]
  const limits = {
    'the limit of 1 replica per node': [{}],
    'no node has room': [{ maxReplicasPerNode: 0, memoryBytes: 5e9 }],
    'port 80': [{ maxReplicasPerNode: 0 }, spec => ({ ...spec, EndpointSpec: { Mode: 'vip', Ports } })],
  }
  const losses = {
    'node4 is down': swarm => swarm.strike('node4', 'poweroff'),
    'node4 is drained': swarm => swarm.changeNode('node4', { Availability: 'drain' }),
    'node1 is drained': swarm => swarm.changeNode('node1', { Availability: 'drain' }),
  }
  for (const [limit, setup] of Object.entries(limits)) {
    for (const [loss, lose] of Object.entries(losses)) {
      test(`${loss}, and ${limit}`, context => {
        const seen = start(context, ...setup)
        lose(seen.swarm)
        const [{ alert }] = listNotices(seen.pass(70, 5))
        assert.ok(alert.text.startsWith(`proxy: 3 of 4 running; ${loss}, and ${limit}`), alert.text)
        assert.match(seen.screen(), new RegExp(`▲ proxy .* ${loss}, and ${limit}`))
      })
    }
  }

  test('once, if no other node is left', context => {
    const swarm = simulatedSwarm({ managers: 1, workers: 0 })
    swarm.create(serviceSpec('proxy'))
    const seen = new Onlookers(context, swarm).pass(20, 5)
    swarm.changeNode('node1', { Availability: 'drain' })
    assert.equal(seen.pass(40, 5).notices[0].alert.text, 'proxy: 0 of 1 running; node1 is drained')
  })

  test('but not a dead node that is too small for its new reservation', context => {
    const seen = loseNode(start(context, { maxReplicasPerNode: 0, memoryBytes: 5e9 }))
    seen.swarm.changeService('proxy', () => serviceSpec('proxy', { replicas: 4, memoryBytes: 100e9 }))
    assert.match(seen.pass(30, 5).watched.at(-1).text, /^proxy: 3 of 4 running; no node has room/)
  })

  test('but not a drained manager that it has never used, or a node that is too small', context => {
    const swarm = simulatedSwarm({ managers: 1, workers: 2 })
    swarm.changeNode('node1', { Availability: 'drain' })
    swarm.create(serviceSpec('proxy', { replicas: 3, maxReplicasPerNode: 1 }))
    const seen = new Onlookers(context, swarm).pass(40, 5)
    assert.match(seen.notices[0].alert.text, /^proxy: 2 of 3 running; the limit of 1 replica/)
    swarm.changeNode('node3', { Availability: 'drain' })
    swarm.create(serviceSpec('huge', { memoryBytes: 100e9 }))
    assert.match(seen.pass(40, 5).notices[1].alert.text, /^huge: 0 of 1 running; no node has room/)
  })
})

describe('a flapping node', () => {
  function flap(seen: Onlookers): Onlookers {
    for (let count = 0; count < 3; count += 1) {
      seen.swarm.strike('node4', 'cut')
      seen.pass(25, 5).swarm.strike('node4', 'heal')
      seen.pass(60, 5)
    }
    return seen
  }
  const listKinds = ({ notices }: Onlookers) => notices.map(({ alert }) => `${alert.event} ${alert.kinds}`)

  test('has an alert until it has been steady for a while', context => {
    const seen = flap(start(context, { replicas: 1 }))
    assert.deepEqual(listKinds(seen.pass(1200, 60)), ['begin node-flapping'])
    assert.match(seen.pass(480, 60).notices[1].alert.summary, /^resolved .* node4 is ready$/)
  })

  test('gets another alert when it stays down, and neither ends before it returns', context => {
    const seen = loseNode(flap(start(context, { replicas: 1 }))).pass(3600, 120)
    assert.deepEqual(listKinds(seen), ['begin node-flapping', 'begin node-down'])
    seen.swarm.strike('node4', 'start')
    assert.deepEqual(listKinds(seen.pass(90, 5)).slice(2).toSorted(), ['end node-down', 'end node-flapping'])
  })

  test('has no alert for the outages of a maintenance', context => {
    const seen = start(context, { replicas: 1 })
    seen.swarm.changeNode('node4', { Availability: 'drain' })
    flap(seen).swarm.changeNode('node4', { Availability: 'active' })
    assert.deepEqual([seen.pass(60, 5).alerts, seen.screen().includes('was down')], [[], false])
  })
})

describe('a node whose alert is about its engine', () => {
  /** The tasks need five minutes to start, so the alert about a restart stays open. node3 is a manager, node4 a worker. */
  function restart(context: TestContext, node: string): Onlookers {
    const swarm = simulatedSwarm({ workers: 1, images: { 'agent:1': { startMs: [300_000, 300_000] } } })
    for (const name of ['agent', 'proxy']) swarm.create(serviceSpec(name, { image: 'agent:1', replicas: 'global' }))
    swarm.pass(400_000)
    return switchOff(new Onlookers(context, swarm).pass(5, 5), node, 'kill', 1).pass(60, 5)
  }

  function switchOff(seen: Onlookers, node: string, action: string, seconds: number): Onlookers {
    seen.swarm.strike(node, action)
    seen.pass(seconds, Math.min(5, seconds)).swarm.strike(node, 'start')
    return seen
  }

  const listAlerts = ({ notices }: Onlookers, node: string) =>
    notices.map(({ alert }) => alert).filter(({ object }) => object === `node ${node}`)

  for (const node of ['node3', 'node4']) {
    test(`gets one worse when ${node} then stays down, and none for its next outage`, context => {
      const seen = switchOff(restart(context, node), node, 'poweroff', 120)
      const [begin, worse, ...others] = listAlerts(seen, node)
      assert.deepEqual([begin.kinds, worse.event, worse.id, others], [['engine-restarted'], 'worse', begin.id, []])
      assert.match(worse.text, /is down/)
      switchOff(seen.pass(10, 5), node, 'poweroff', 120)
      assert.equal(listAlerts(seen, node).filter(({ event }) => event === 'worse').length, 1)
    })
  }

  test('gets none for an outage that is shorter than --for', context => {
    const seen = switchOff(restart(context, 'node4'), 'node4', 'poweroff', 30).pass(60, 5)
    assert.ok(listAlerts(seen, 'node4').every(({ event }) => event !== 'worse'))
  })
})
