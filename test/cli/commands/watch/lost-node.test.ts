import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import {
  driveSwarm,
  LOCAL_IMAGE,
  serviceSpec,
  setHistoryLimit,
  simulatedSwarm,
} from '../../../helpers/simulated-swarm.ts'

const SEEDS = Array.from({ length: 50 }, (_, index) => index + 1)
const GIB = 2 ** 30

/** Three managers and a worker, watched through node2. Each service has a replica on each node. */
function start(context: TestContext, seed: number, options: Parameters<typeof serviceSpec>[1] = {}): Onlookers {
  const { simulator } = simulatedSwarm({ workers: 1, seed, memoryBytes: 8 * GIB })
  const swarm = driveSwarm(simulator, 'node2')
  for (const name of ['api', 'shop', 'web']) swarm.create(serviceSpec(name, { replicas: 4, ...options }))
  swarm.pass(20_000)
  return new Onlookers(context, swarm).pass(5, 5)
}

/** Returns the seconds of the first readings in which node1 is not ready, and Down. */
function loseLeader(seen: Onlookers, ...others: string[]) {
  for (const name of ['node1', ...others]) seen.swarm.strike(name, 'poweroff')
  const readState = () => seen.reading.nodes.find(node => node.Description.Hostname === 'node1').Status.State
  const states = Array.from({ length: 60 }, () => ({ seconds: seen.pass(2, 2).seconds, state: readState() }))
  return {
    electedAt: states.find(({ state }) => state !== 'ready').seconds,
    downAt: states.find(({ state }) => state === 'down').seconds,
  }
}

const findAlert = ({ notices }: Onlookers, object: string) => notices.find(({ alert }) => alert.object === object)

/** With this seed, Swarm needs more than 30 s to mark the leader as Down. */
const SLOW_SEED = 3

describe('a lost leader', () => {
  test('sends one message with each of 50 seeds, if Swarm replaces its tasks', context => {
    for (const seed of SEEDS) {
      const seen = start(context, seed)
      loseLeader(seen)
      assert.deepEqual(seen.alerts, ['begin degraded node node1'], `seed ${seed}`)
    }
  })

  test('names the services that wait for it', context => {
    const seen = start(context, SLOW_SEED)
    loseLeader(seen)
    assert.match(seen.notices[0].alert.summary, /Manager node1 is unreachable; api, shop and web wait for it/)
  })

  test('sends one message if Swarm keeps no history, so that a replacement looks like a crash loop', context => {
    const seen = start(context, SLOW_SEED)
    setHistoryLimit(seen.swarm, 1)
    loseLeader(seen)
    assert.deepEqual(seen.alerts, ['begin degraded node node1'])
  })

  test('and a worker that is lost with it send one message each', context => {
    for (const seed of SEEDS.slice(0, 10)) {
      const seen = start(context, seed)
      const { electedAt } = loseLeader(seen, 'node4')
      assert.deepEqual(seen.alerts, ['begin degraded node node1', 'begin degraded node node4'], `seed ${seed}`)
      // The tasks of a worker count as unknown 10 s after the election.
      assert.equal(findAlert(seen, 'node node4').seconds, electedAt + 40)
    }
  })
})

describe('after a lost leader, a service alerts', () => {
  test('as soon as it finds no room', context => {
    const seen = start(context, SLOW_SEED, { maxReplicasPerNode: 1 })
    const { downAt } = loseLeader(seen)
    const { seconds, alert } = findAlert(seen, 'service web')
    assert.ok(seconds <= downAt + 2, `${seconds} ${downAt}`)
    assert.match(alert.text, /^web: 3 of 4 running; .*limit of 1 replica per node/)
  })

  test('30 s after the election if none of its tasks runs', context => {
    const seen = start(context, SLOW_SEED)
    seen.swarm.create(serviceSpec('db', { constraints: ['node.hostname == node1'] }))
    const { electedAt } = loseLeader(seen.pass(10, 5))
    assert.equal(findAlert(seen, 'service db').seconds, electedAt + 30)
    assert.equal(findAlert(seen, 'service web'), undefined)
  })

  test('as soon as its restart condition rules out a new task', context => {
    const seen = start(context, SLOW_SEED, { restart: { Condition: 'none' } })
    const { downAt } = loseLeader(seen)
    const { seconds, alert } = findAlert(seen, 'service web')
    assert.equal(seconds, downAt)
    assert.match(alert.text, /; node1 is down, and web.\d is not restarted: the restart condition is none$/)
    assert.match(seen.screen(), /▲ web .* node1 is down, and web.\d is not restarted/)
  })

  test('if it is still short 30 s after the node is Down', context => {
    const seen = start(context, SLOW_SEED, { restart: { Delay: 300e9 } })
    setHistoryLimit(seen.swarm, 1)
    const { downAt } = loseLeader(seen)
    const { seconds, alert } = findAlert(seen, 'service web')
    assert.equal(seconds, downAt + 30)
    assert.match(alert.text, /^web: 3 of 4 running; node1 is down/)
  })

  test('at that time even if the node is changed meanwhile', context => {
    const seen = start(context, SLOW_SEED, { restart: { Delay: 300e9 } })
    setHistoryLimit(seen.swarm, 1)
    seen.swarm.strike('node1', 'poweroff')
    seen.pass(60, 2).swarm.changeNode('node1', { Availability: 'drain' })
    assert.ok(findAlert(seen.pass(20, 2), 'service web'))
  })

  test('30 s after the election if it has a problem of its own', context => {
    const seen = start(context, SLOW_SEED)
    seen.swarm.simulator.world.images['web:2'] = { ...LOCAL_IMAGE, isMissing: true }
    seen.swarm.changeService('web', () =>
      serviceSpec('web', { replicas: 4, image: 'web:2', update: { Parallelism: 1, Order: 'start-first' } }),
    )
    const { electedAt } = loseLeader(seen.pass(4, 2))
    assert.ok(findAlert(seen, 'service web').seconds <= electedAt + 30)
  })
})

function restartEngine(swarm, node: string): void {
  swarm.strike(node, 'stop')
  swarm.pass(4000)
  swarm.strike(node, 'start')
}

describe('the alert of a slow replacement names its cause:', () => {
  for (const [title, strike, template] of [
    ['a dead node', (swarm, node) => swarm.strike(node, 'poweroff'), 'NODE is down'],
    ['a drain', (swarm, node) => swarm.changeNode(node, { Availability: 'drain' }), 'NODE is drained'],
    ['a removed node', (swarm, node) => swarm.call('DELETE', `/nodes/${node}?force=true`), 'NODE was removed'],
    ['a restarted engine', restartEngine, 'the engine of NODE restarted'],
  ]) {
    test(title, context => {
      const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { 'mail:1': { startMs: [90_000, 90_000] } } })
      swarm.create(serviceSpec('mail', { image: 'mail:1', constraints: ['node.role == worker'] }))
      const seen = new Onlookers(context, swarm).pass(100, 20)
      const node = swarm.nodes().find(({ ID }) => ID === swarm.tasks()[0].NodeID).Description.Hostname
      const cause = template.replace('NODE', node)
      strike(swarm, node)
      const { text, summary } = findAlert(seen.pass(70, 2), 'service mail').alert
      assert.ok(text.startsWith(`mail: 0 of 1 running; ${cause}`) && summary.includes(text), summary)
      assert.match(seen.screen(), new RegExp(`✗ mail .* ${cause}, and mail.1 is still Starting on node`))
    })
  }
})

test('a node that was lost long ago is not the cause of a later start', context => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { 'mail:1': { startMs: [90_000, 90_000] } } })
  swarm.create(serviceSpec('mail', { image: 'mail:1', constraints: ['node.role == worker'] }))
  swarm.pass(100_000)
  swarm.strike(swarm.nodes().find(({ ID }) => ID === swarm.tasks()[0].NodeID).Description.Hostname, 'poweroff')
  for (const Replicas of [0, 1]) {
    swarm.pass(3600_000)
    swarm.changeService('mail', spec => ({ ...spec, Mode: { Replicated: { Replicas } } }))
  }
  const [{ text }] = new Onlookers(context, swarm).pass(50, 5).json().problems
  assert.match(text, /^mail: 0 of 1 running; mail.1 is still Starting on node\d$/)
})
