import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { driveSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startScenario } from '../../../helpers/simulator/scenario-run.ts'

/** node2 has been off for a minute, and these services run only there. */
function loseNode(context: TestContext, services: readonly string[], managers = 1): Onlookers {
  const swarm = simulatedSwarm({ managers, workers: 1 })
  for (const name of services) swarm.create(serviceSpec(name, { constraints: ['node.hostname == node2'] }))
  const seen = new Onlookers(context, swarm).pass(10, 5)
  swarm.strike('node2', 'poweroff')
  return seen.pass(70, 5)
}

const listSummaries = ({ notices }: Onlookers) => notices.map(({ alert }) => alert.summary.replace(/\d+ s /, 'N s '))

test('a dead node comes first, its services have the cause of the dashboard, and an end says that all is well', context => {
  const seen = loseNode(context, ['auth', 'db'])
  seen.swarm.strike('node2', 'start')
  assert.deepEqual(listSummaries(seen.pass(60, 5)), [
    'degraded [swarm node1] node2 is down: heartbeat failure; auth and db wait for it',
    'critical [swarm node1] auth: 0 of 1 running; node2 is down, and no other node meets node.hostname == node2',
    'critical [swarm node1] db: 0 of 1 running; node2 is down, and no other node meets node.hostname == node2',
    'resolved after N s [swarm node1] auth: 1 of 1 running',
    'resolved after N s [swarm node1] db: 1 of 1 running',
    'resolved after N s [swarm node1] node2 is ready',
  ])
  const [node, auth] = seen.notices
  assert.equal(auth.causeId, node.alert.id)
  assert.ok(auth.alert.summary.endsWith(`] ${auth.alert.text}`))
})

const NO_TOLERANCE = "If one more manager fails, you can't change the swarm"

test('a dead manager has its effect on the quorum, and no advice to demote it', context => {
  assert.deepEqual(listSummaries(loseNode(context, [], 3)), [
    `degraded [swarm node1] node2 is down and unreachable: heartbeat failure. ${NO_TOLERANCE}`,
  ])
})

test('a maintenance comes first', context => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('db', { constraints: ['node.hostname == node2'] }))
  swarm.changeNode('node2', { Labels: { 'swarmtop.maintenance': 'ops@bastion 2026-11-21T11:58:00Z' } })
  const seen = new Onlookers(context, swarm).pass(10, 5)
  swarm.strike('node2', 'poweroff')
  const maintenance = 'node2 is in maintenance by ops@bastion since 2026-11-21 11:58 UTC'
  assert.deepEqual(listSummaries(seen.pass(70, 5)), [
    `degraded [swarm node1] ${maintenance}; node2 is down and unreachable: heartbeat failure; db waits for it. ${NO_TOLERANCE}`,
    `critical [swarm node1] ${maintenance}; db: 0 of 1 running; node2 is down, and no other node meets node.hostname == node2`,
  ])
})

/** The summaries of the 45 s after a deploy of `web:2`, which behaves like `image`. */
function deploy(context: TestContext, image: object, options: Parameters<typeof serviceSpec>[1]) {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { 'web:2': image } })
  swarm.create(serviceSpec('web', { ...options, image: 'web:1' }))
  const seen = new Onlookers(context, swarm).pass(30, 5)
  swarm.changeService('web', () => serviceSpec('web', { ...options, image: 'web:2' }))
  return seen.pass(45, 5)
}

test('a paused update has its cause, although Swarm has deleted the task that paused it', context => {
  const seen = deploy(context, { isMissing: true }, { update: { Parallelism: 1, Order: 'start-first' } })
  assert.deepEqual(listSummaries(seen), [
    'degraded [swarm node1] The update of web is paused: web.1 rejected on node1: No such image: web:2',
  ])
  const [, taskId] = /^update paused due to .* of task (\w+)$/.exec(seen.swarm.services()[0].UpdateStatus.Message)
  assert.ok(seen.swarm.tasks().every(({ ID }) => ID !== taskId))
})

test('the error of a paused update is named once', context => {
  assert.deepEqual(listSummaries(deploy(context, { isMissing: true }, {})), [
    'critical [swarm node1] web: 0 of 1 running; No such image: web:2; the update is paused',
  ])
})

test('an update that leaves no task running does not read like a crash', context => {
  const seen = deploy(context, { startMs: [50_000, 50_000] }, {})
  assert.deepEqual(listSummaries(seen), [
    'critical [swarm node1] web: 0 of 1 running; web.1 is still Starting on node1; an update is replacing its task',
  ])
})

test('an update whose task fails is not called a replacement', context => {
  const seen = deploy(context, { isMissing: true }, { update: { FailureAction: 'continue', Monitor: 120e9 } })
  assert.deepEqual(listSummaries(seen), [
    'critical [swarm node1] web: 0 of 1 running; No such image: web:2; web:2 was deployed N s ago',
  ])
})

const CRASHING = { exit: { chance: 1, afterMs: [7000, 7000], code: 1 } }

test('tasks that fail after a deploy name it, and those that fail an hour later do not', context => {
  const options = { replicas: 2, update: { Parallelism: 0, Monitor: 5e9 } }
  const seen = deploy(context, CRASHING, options).pass(30, 5)
  assert.match(
    listSummaries(seen).join(),
    /^\w+ \[swarm node1\] .*non-zero exit \(1\); web:2 was deployed (N s|1 min) ago$/,
  )
  assert.doesNotMatch(seen.notices[0].alert.text, /deployed/)

  const later = deploy(context, {}, options).pass(3600, 120)
  Object.assign(later.swarm.simulator.world.images['web:2'], CRASHING)
  later.swarm.changeNode('node1', { Availability: 'drain' })
  later.swarm.changeNode('node1', { Availability: 'active' })
  assert.match(listSummaries(later.pass(90, 5)).join(), /^\w+ \[swarm node1\] (?!.*deployed).*non-zero exit \(1\)$/)
})

for (const [onlyOn, clause] of [
  [['node1', 'node3'], '; it fails only on node2'],
  [[], ''],
])
  test(`a global service that runs on ${onlyOn.length} of 3 nodes ${clause ? 'names the other' : 'names none'}`, context => {
    const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { 'agent:1': { onlyOn } } })
    swarm.create(serviceSpec('agent', { image: 'agent:1', replicas: 'global' }))
    const [summary] = listSummaries(new Onlookers(context, swarm).pass(60, 5))
    assert.ok(summary.endsWith(`No such image: agent:1${clause}`), summary)
  })

test('an update that a drain has paused names the drain', context => {
  const swarm = simulatedSwarm({ managers: 3, workers: 1 })
  const options = { replicas: 4, update: { Parallelism: 0, Monitor: 60e9 } }
  swarm.create(serviceSpec('web', { ...options, image: 'web:1' }))
  const seen = new Onlookers(context, swarm).pass(30, 5)
  swarm.changeService('web', () => serviceSpec('web', { ...options, image: 'web:2' }))
  seen.pass(15, 5).swarm.changeNode('node4', { Availability: 'drain' })
  assert.match(
    listSummaries(seen.pass(60, 5)).join(),
    /The update of web is paused: the drain of node4 stopped web\.\d$/,
  )
})

test('a drain long after the pause is not named', context => {
  const swarm = simulatedSwarm({ managers: 3, workers: 1 })
  const options = { replicas: 4, update: { Parallelism: 0, Monitor: 60e9 } }
  swarm.create(serviceSpec('web', { ...options, image: 'web:1' }))
  swarm.pass(30_000)
  swarm.changeService('web', () => serviceSpec('web', { ...options, image: 'web:2' }))
  for (const Availability of ['drain', 'active', 'drain']) {
    swarm.pass(Availability === 'active' ? 600_000 : 15_000)
    swarm.changeNode('node4', { Availability })
  }
  assert.match(listSummaries(new Onlookers(context, swarm).pass(60, 5)).join(), /paused: web\.\d shutdown on node4$/)
})

for (const name of ['crash-loop', 'lost-quorum', 'stuck-update', 'two-zones']) {
  test(`the first summaries of ${name} fit into 200 characters`, context => {
    const { simulator } = startScenario(name)
    const seen = new Onlookers(context, driveSwarm(simulator, Object.keys(simulator.world.machines)[0])).pass(60, 5)
    assert.ok(seen.notices.length > 0)
    for (const summary of listSummaries(seen)) assert.ok(summary.length <= 200, summary)
  })
}

test('an end says that the service was scaled to 0 or removed, or that the node was', context => {
  const seen = loseNode(context, ['auth', 'db'])
  const nodeId = seen.swarm.nodes().find(({ Description }) => Description?.Hostname === 'node2')?.ID
  seen.swarm.changeService('auth', spec => ({ ...spec, Mode: { Replicated: { Replicas: 0 } } }))
  seen.swarm.call('DELETE', '/services/db')
  seen.swarm.call('DELETE', `/nodes/${nodeId}`)
  const outcomes = ['auth was scaled to 0', 'db was removed', 'node2 was removed']
  assert.deepEqual(
    listSummaries(seen.pass(40, 5)).slice(3),
    outcomes.map(outcome => `resolved after N s [swarm node1] ${outcome}`),
  )
  const [begins, ends] = [seen.notices.slice(0, 3), seen.notices.slice(3)]
  assert.deepEqual(
    ends.map(({ line }) => line.split('; ').at(-1)),
    outcomes,
  )
  assert.deepEqual(ends.map(({ alert }) => alert.text).sort(), begins.map(({ alert }) => alert.text).sort())
})
