import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createBaseline } from '../../../source/planning/what-if/baseline.ts'
import { simulateOutage } from '../../../source/planning/what-if/simulate-outage.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { ACCEPTED, changeTemplate, formatCase, runService, setZones, VOLUME, whatIf } from '../../helpers/what-if.ts'

const lose = (swarm, words, memory?) => formatCase(whatIf(swarm, words, memory).cases[0])
const on = ['node4']
const PINNED = { constraints: ['node.hostname == node4'] }
const HOST_PORT = {
  EndpointSpec: { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }] },
}
const NFS = [
  { ...VOLUME[0], VolumeOptions: { DriverConfig: { Name: 'local', Options: { type: 'nfs', device: ':/db' } } } },
]

for (const [what, options, expected, remedy] of [
  ['replicas on all nodes', { replicas: 5 }, /^survives$/],
  ['a task on each node', { replicas: 'global', container: { Mounts: VOLUME } }, /^survives$/],
  ['a job', { ...PINNED, spec: { Mode: { ReplicatedJob: {} } } }, /^survives$/],
  ['one replica', { on, image: 'app:1' }, /^degraded \| db is down for 2\d s: it has one replica$/, /second replica/],
  ['data in its container', { on, image: 'elasticsearch:8' }, /^degraded \| db is down for/, /^Move the data/],
  ['a shared volume', { on, container: { Mounts: NFS } }, /^degraded \| db is down for/, /second replica/],
  [
    'a long restart delay',
    { on, image: 'app:1', restart: { Delay: 600e9 } },
    /^degraded \| db is down for 10 min/,
    /second replica/,
  ],
  ['all replicas there', { on, replicas: 3 }, /^degraded .*: all its tasks are on node4$/, /with :rebalance$/],
  [
    'no room',
    { replicas: 5, memoryBytes: 5e9 },
    /^degraded \| db keeps 4 of 5 tasks: no node has room, 4.7 GiB asked/,
    /less memory/,
  ],
  ['a limit per node', { replicas: 5, maxReplicasPerNode: 1 }, /^degraded .*the limit of 1 replica/, /raise the limit/],
  ['a host port', { replicas: 5, spec: HOST_PORT }, /^degraded .*port 80\/tcp is used by db/, /routing mesh/],
  ['a constraint', PINNED, /^harmful \| db stays down: it needs node.hostname == node4$/, /relax/],
  [
    'a constraint and data',
    { ...PINNED, container: { Mounts: VOLUME } },
    /^harmful \| db stays down/,
    /^Move the data/,
  ],
  ['one global task', { ...PINNED, replicas: 'global' }, /^harmful \| db stays down: it needs/, /relax/],
  ['no restarts', { on, restart: { Condition: 'none' } }, /^harmful .*restart condition is none$/, /to any/],
  ['a restart delay of a day', { on, restart: { Delay: 86_400e9 } }, /^harmful .*its restart delay is/, /Shorten/],
  [
    'a local volume',
    { on, container: { Mounts: VOLUME } },
    /^harmful \| db starts without its data: dbdata stays on node4$/,
    /tie the service/,
  ],
  ['an accepted risk', { ...PINNED, labels: ACCEPTED }, /^degraded \| db stays down \(accepted\)/, /relax/],
]) {
  test(`the loss of a worker, for a service with ${what}`, () => {
    const swarm = simulatedSwarm()
    runService(swarm, 'db', options)
    const [found] = whatIf(swarm, 'node4').cases
    assert.match(formatCase(found), expected)
    assert.match(found.services[0]?.remedy ?? '', remedy ?? /^$/)
  })
}

const WORKERS = { on, constraints: ['node.role == worker'] }

for (const [what, options, words, expected] of [
  ['one replica', { on }, 'node4', 'one-replica'],
  ['one replica and a long restart delay', { on, restart: { Delay: 600e9 } }, 'node4', null],
  ['one replica and data', { on, container: { Mounts: VOLUME } }, 'node4', null],
  ['one allowed node', PINNED, 'node4', 'tied'],
  ['two allowed nodes', WORKERS, 'node4 node5', null],
  ['no quorum', { on }, 'node1 node2 node4', 'no-quorum'],
]) {
  test(`the obvious cause of an effect, with ${what}`, () => {
    const swarm = simulatedSwarm()
    runService(swarm, 'db', options)
    assert.equal(whatIf(swarm, words).cases[0].services[0].obviousCause, expected)
  })
}

const spreadBy = label => ({ Preferences: [{ Spread: { SpreadDescriptor: `node.labels.${label}` } }] })

for (const [what, Placement, remedy] of [
  ['a preference that its tasks do not follow', spreadBy('zone'), /^Spread the tasks with :rebalance$/],
  ['a preference for another label', spreadBy('rack'), /^Add a replica for another node$/],
  ['no preference', {}, /^Add a placement preference and force an update/],
]) {
  test(`the remedy for all tasks in one zone, with ${what}`, () => {
    const swarm = simulatedSwarm()
    setZones(swarm, 'abcaa')
    runService(swarm, 'web', { replicas: 2, on: ['node4', 'node5'] })
    changeTemplate(swarm, 'web', { Placement })
    swarm.pass(60_000)
    assert.match(whatIf(swarm, 'zone=a').cases[0].services[0].remedy, remedy)
  })
}

test('each node and each zone is a case, and a lost quorum replaces nothing', () => {
  const swarm = simulatedSwarm()
  setZones(swarm, 'aabab')
  runService(swarm, 'web', { replicas: 5 })
  assert.deepEqual(
    whatIf(swarm).cases.map(one => `${one.name} (${one.quorum.reachable}): ${formatCase(one)}`),
    [
      ...['node1 (2)', 'node2 (2)', 'node3 (2)', 'node4 (3)', 'node5 (3)'].map(node => `${node}: survives`),
      'zone a (1): harmful | quorum lost (1 of 3 managers): Swarm needs 2 to replace tasks | web keeps 2 of 5 tasks',
      'zone b (2): survives',
    ],
  )
  setZones(swarm, 'aaaaa')
  assert.equal(whatIf(swarm).cases.length, 5)
})

test('named nodes and labels fail together, and a mistake is one sentence', () => {
  const swarm = simulatedSwarm()
  setZones(swarm, 'abcab')
  swarm.strike('node5', 'poweroff')
  swarm.pass(60_000)
  for (const words of ['zone=b node4', 'node.labels.zone==B node4 node4'])
    assert.deepEqual(
      whatIf(swarm, words).cases.map(({ lost }) => lost),
      [['node2', 'node4']],
    )
  assert.throws(() => whatIf(swarm, 'nod4'), /There is no node "nod4": did you mean node4/)
  assert.throws(() => whatIf(swarm, 'engine.labels.zone=a'), /No node has the label/)
  assert.throws(() => whatIf(swarm, 'node5'), /node5 is already down/)
})

test('the loss of the leader takes longer, and costs the quorum while another manager is off', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'cache', { on: ['node1'] })
  assert.ok(whatIf(swarm, 'node1').cases[0].services[0].downMs > 45_000)
  swarm.strike('node3', 'poweroff')
  swarm.pass(60_000)
  const { cases, presumptions } = whatIf(swarm, 'node1')
  assert.match(`${cases[0].result} ${cases[0].quorum.remedy}`, /^harmful Bring back/)
  assert.ok(presumptions.includes('Nodes that are down or unreachable now stay so: node3'))
})

test('the label of a single manager accepts its loss, but not the risks of other nodes', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 4 })
  runService(swarm, 'db', PINNED)
  runService(swarm, 'cache', { on: ['node2'] })
  runService(swarm, 'proxy', { constraints: ['node.role == manager'] })
  const listResults = () =>
    ['node1', 'node1 node2', 'node1 node4'].map(words => whatIf(swarm, words).cases[0].result).join()
  swarm.changeNode('node1', { Labels: { 'swarmtop.accept-risk': 'yes' } })
  assert.equal(listResults(), 'harmful,harmful,harmful')
  assert.match(whatIf(swarm, 'node1').presumptions.join(), /ignored unless it is true or false: node1/)
  swarm.changeNode('node1', { Labels: ACCEPTED })
  assert.equal(listResults(), 'degraded,degraded,harmful')
})

test('the label of one node excuses neither the managers nor the tasks that are lost with it', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'web', { replicas: 2, constraints: ['node.role == worker'] })
  const listResults = () => ['node1 node2', 'node4 node5'].map(words => whatIf(swarm, words).cases[0].result).join()
  for (const node of ['node1', 'node4']) swarm.changeNode(node, { Labels: ACCEPTED })
  assert.equal(listResults(), 'harmful,harmful')
  for (const node of ['node2', 'node5']) swarm.changeNode(node, { Labels: ACCEPTED })
  assert.equal(listResults(), 'degraded,degraded')
})

test('a label on the containers or on an engine accepts nothing, and is named', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'db', { ...PINNED, container: { Labels: ACCEPTED } })
  runService(swarm, 'both', { ...PINNED, container: { Labels: ACCEPTED }, labels: ACCEPTED })
  swarm.simulator.world.machines.node4.engineLabels = ACCEPTED
  swarm.strike('node4', 'stop')
  swarm.pass(30_000)
  swarm.strike('node4', 'start')
  swarm.pass(120_000)
  const { cases, presumptions } = whatIf(swarm, 'node4')
  assert.equal(cases[0].result, 'harmful')
  assert.match(presumptions.join('\n'), /accept-risk is ignored on containers.*deploy\.labels: db$/m)
  assert.match(presumptions.join('\n'), /accept-risk is ignored on engines.*docker node update: node4$/m)
})

test('if two services compete for the last room, each may stay down', () => {
  const swarm = simulatedSwarm()
  const options = { memoryBytes: 3e9, constraints: ['node.role == worker'] }
  for (const name of ['api', 'shop']) runService(swarm, name, { ...options, on })
  runService(swarm, 'search', options)
  assert.match(lose(swarm, 'node4'), /^harmful \| api may stay down: no node has room.* \| shop may stay down/)
  assert.deepEqual(whatIf(swarm), whatIf(swarm))
})

test('measured memory is added to the node that receives the task', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'web', { replicas: 2, constraints: ['node.role == worker'] })
  const measure = (bytes, count = 2) =>
    new Map(
      swarm
        .tasks()
        .slice(0, count)
        .map(({ ID }) => [ID, bytes]),
    )
  assert.equal(lose(swarm, 'node4', measure(3.5e9)), 'survives')
  for (const count of [1, 2]) {
    const { cases, presumptions } = whatIf(swarm, 'node4', measure(4.16e9, count))
    assert.equal(formatCase(cases[0]), 'survives | node5 would use 104% of its memory: it receives 3.9 GiB')
    assert.match(presumptions.join(), new RegExp(`measured on ${count} of 2 nodes`))
  }
})

test('a task counts although an update is about to replace it', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'db', {
    replicas: 2,
    constraints: ['node.role == worker'],
    container: { Mounts: VOLUME },
    update: { Parallelism: 1, Delay: 600e9 },
  })
  changeTemplate(swarm, 'db', { ForceUpdate: 1 })
  swarm.pass(60_000)
  for (const node of ['node4', 'node5']) assert.match(lose(swarm, node), /^harmful \| db starts without its data/)
})

test('a task that still starts does not keep its service up', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'web', { on, container: { Healthcheck: { Test: ['CMD', 'true'], Interval: 60e9 } } })
  swarm.changeService('web', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } }))
  swarm.pass(8_000)
  assert.match(lose(swarm, 'node4'), /^degraded \| web is down for .*: its other tasks do not run now$/)
})

for (const minutes of [2, 30]) {
  test(`the replacement gets the broken image of an update that paused ${minutes} minutes ago`, () => {
    const swarm = simulatedSwarm({ images: { 'web:2': { isMissing: true } } })
    runService(swarm, 'web', { on, replicas: 2, restart: { MaxAttempts: 3 } })
    changeTemplate(swarm, 'web', { ContainerSpec: { Image: 'web:2' } })
    swarm.pass(minutes * 60_000)
    assert.match(lose(swarm, 'node4'), /^harmful \| web stays down: new tasks fail \(.*web:2/)
  })
}

test('a service that fails already is named once, and is no harm of a case', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'mailer', { ...PINNED, labels: { 'swarmtop.sim.exit-after': '2s' } })
  const { cases, presumptions } = whatIf(swarm, 'node4')
  assert.equal(cases[0].result, 'survives')
  assert.match(presumptions.join(), /down or failing now are left out: mailer/)
})

/** The task on node5 has crashed twice, and runs again. */
function createCrashingService(options) {
  const swarm = simulatedSwarm()
  runService(swarm, 'mailer', { replicas: 2, constraints: ['node.role == worker'], ...options })
  for (const _ of [1, 2]) {
    const { Status } = swarm
      .tasks('mailer')
      .find(({ NodeID, Status }) => NodeID === findNode(swarm, 'node5').ID && Status.State === 'running')
    swarm.call('POST', `/containers/${Status.ContainerStatus.ContainerID}/kill`, undefined, 'node5')
    swarm.pass(20_000)
  }
  return swarm
}

const findNode = (swarm, name) => swarm.nodes().find(({ Description }) => Description.Hostname === name)

test('the downtime of a service is not predicted if its other task fails by itself', () => {
  const { cases, presumptions } = whatIf(createCrashingService(), 'node4')
  assert.equal(formatCase(cases[0]), 'survives')
  assert.match(presumptions.join(), /not predicted: mailer/)
  assert.match(lose(createCrashingService(), 'node4 node5'), /^harmful \| mailer stays down/)
  assert.match(lose(createCrashingService({ maxReplicasPerNode: 1 }), 'node4'), /^harmful \| mailer may stay down/)
})

test('nodes that have not reported to a new leader yet count as up, and are named', () => {
  const first = simulatedSwarm()
  runService(first, 'cache', { on })
  first.strike('node1', 'poweroff')
  const [{ raft }] = Object.values(first.simulator.world.swarms)
  for (const { term } = raft; raft.term === term;) first.pass(100)
  const swarm = driveSwarm(first.simulator, 'node2')
  assert.equal(findNode(swarm, 'node4').Status.State, 'unknown')
  const { cases, presumptions } = whatIf(swarm, 'node4')
  assert.match(formatCase(cases[0]), /^degraded \| cache is down for \d+ s: it has one replica$/)
  assert.match(presumptions.join('\n'), /are reconnecting.*: node2, node3, node4 and node5$/m)
})

test('equal workers of a large swarm share samples, unless a task makes them special', () => {
  const swarm = simulatedSwarm({ workers: 99 })
  runService(swarm, 'web', { replicas: 102 })
  runService(swarm, 'busy', { replicas: 20, on: ['node4', 'node5', 'node6', 'node7'] })
  runService(swarm, 'db', { constraints: ['node.hostname == node50'] })
  runService(swarm, 'files', { replicas: 2, on: ['node60', 'node61'], container: { Mounts: VOLUME } })
  runService(swarm, 'cache', { on: ['node70'] })
  runService(swarm, 'search', { replicas: 2, on: ['node80', 'node81'] })
  swarm.changeNode('node90', { Labels: { disk: 'ssd' } })
  const measure = (service, bytes) => swarm.tasks(service).map(({ ID }) => [ID, bytes])
  const { cases, presumptions } = whatIf(swarm, '', new Map([...measure('busy', 1e8), ...measure('search', 3e8)]))
  const list = isMeant =>
    cases
      .filter(isMeant)
      .map(({ name }) => Number(name.slice(4)))
      .toSorted((a, b) => a - b)
  assert.deepEqual(
    list(({ sampledFrom }) => sampledFrom.length === 0),
    [1, 2, 3, 4, 5, 50, 60, 61, 70, 80, 90],
  )
  assert.deepEqual(
    list(({ result }) => result !== 'survives'),
    [50, 60, 61, 70],
  )
  assert.equal(presumptions.at(-1), '3 sampled nodes stand for 91 more with equal role, labels and size')
})

test('a run changes nothing in the swarm that it was forked from', () => {
  const swarm = simulatedSwarm()
  runService(swarm, 'web', { replicas: 9, ports: [80] })
  changeTemplate(swarm, 'web', { ForceUpdate: 1 })
  swarm.pass(3_000)
  const baseline = createBaseline(readingOf(swarm), new Map())
  const before = JSON.stringify(baseline.world)
  for (const { ID } of swarm.nodes())
    assert.ok(simulateOutage(baseline, [ID], 1).fates.every(({ kind }) => kind === 'replaced'))
  assert.equal(JSON.stringify(baseline.world), before)
})
