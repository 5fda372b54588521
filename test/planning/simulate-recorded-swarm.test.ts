import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { InitialSwarm } from '../../source/planning/initial-swarm.ts'
import { simulateRecordedSwarm } from '../../source/planning/simulate-recorded-swarm.ts'
import { buildWorld } from '../../source/simulator/scenarios/build-world.ts'
import { findBuiltInScenario } from '../../source/simulator/scenarios/parse.ts'
import { createSimulator, type Simulator } from '../../source/simulator/simulator.ts'
import type { ApiCluster } from '../../source/swarm/api/info.ts'
import type { ApiNetwork } from '../../source/swarm/api/network.ts'
import type { ApiSecret } from '../../source/swarm/api/secret.ts'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import { findNodeClock } from '../../source/swarm/life/node-times.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { readRootCertificates } from '../../source/swarm/snapshot/swarm-settings.ts'
import { readingOf } from '../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const LATER_MS = EPOCH_MS + 40 * 86_400_000
const SIMULATED_MS = 10 * 60_000

function initialSwarmOf(swarm: SimulatedSwarm, more: Partial<InitialSwarm> = {}): InitialSwarm {
  return {
    reading: readingOf(swarm),
    cluster: swarm.call('GET', '/swarm').value as ApiCluster,
    networks: swarm.call('GET', '/networks').value as readonly ApiNetwork[],
    secrets: swarm.call('GET', '/secrets').value as readonly ApiSecret[],
    configs: swarm.call('GET', '/configs').value as readonly ApiSecret[],
    hasQuorum: true,
    ...more,
  }
}

const simulate = (initial: InitialSwarm): Simulator =>
  simulateRecordedSwarm(initial, { name: 'copy', seed: 1, epochMs: LATER_MS })

/**
 * Returns the visible state, without the values that differ in a copy: versions, absolute times, and labels of the
 * simulation.
 */
function visibleStateOf(swarm: SimulatedSwarm) {
  const cluster = buildCluster(readSnapshot(readingOf(swarm)))
  const { takenAt } = cluster.snapshot
  return {
    quorum: cluster.quorum,
    nodes: cluster.nodes.map(({ node, name, tasks, reserved }) => {
      const { engineLabels: _, version: __, createdAt: ___, updatedAt: ____, issuerKey: _____, ...rest } = node
      return { ...rest, name, tasks: tasks.length, reserved }
    }),
    services: cluster.services.map(({ service, running, desired }) => {
      const { name, mode, image, constraints, update, ports, networks } = service
      const shown = update === null ? null : { state: update.state, message: update.message }
      return { name, mode, image, constraints, update: shown, ports, networks, running, desired }
    }),
    tasks: cluster.snapshot.tasks.map(task => {
      const { createdAt, stateAt, ...rest } = task
      return { ...rest, age: takenAt - createdAt, since: takenAt - stateAt }
    }),
  }
}

test('a copy is marked as one, and its tasks show no wrong clock', () => {
  const original = simulatedSwarm({ images: { redis: { startMs: [9_000, 9_000] } } })
  original.create(serviceSpec('cache', { image: 'redis:8', replicas: 5 }))
  original.pass(SIMULATED_MS)
  const { isSimulatedCopy, reportedTasks } = readSnapshot(readingOf(driveSwarm(simulate(initialSwarmOf(original)))))
  assert.equal(findNodeClock(reportedTasks), null)
  assert.deepEqual([isSimulatedCopy, readSnapshot(readingOf(original)).isSimulatedCopy], [true, false])
})

for (const name of ['quiet-day', 'two-zones', 'lost-leader', 'maintenance', 'crash-loop']) {
  test(`${name}: a simulation starts with the state of the swarm`, () => {
    const scenario = findBuiltInScenario(name) ?? assert.fail()
    const original = driveSwarm(createSimulator(buildWorld(scenario, 1, EPOCH_MS)), scenario.machines[0]?.name)
    original.pass(0)
    const simulator = simulate(initialSwarmOf(original))
    const copy = driveSwarm(simulator, scenario.machines[0]?.name)
    assert.deepEqual(visibleStateOf(copy), visibleStateOf(original))
    assert.equal(readSnapshot(readingOf(copy)).takenAt, LATER_MS)
    assert.equal(readSnapshot(readingOf(copy)).scenario, 'copy')
  })
}

test('a healthy swarm does not change, and its engines list the containers of their tasks', () => {
  const original = simulatedSwarm({ images: { redis: {} } })
  original.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay' })
  original.call('POST', '/secrets/create', { Name: 'key', Data: 'c2VjcmV0' })
  const [network] = (original.call('GET', '/networks').value as readonly ApiNetwork[]).filter(
    ({ Name }) => Name === 'back',
  )
  const spec = serviceSpec('api', { replicas: 4 })
  original.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks: [{ Target: network?.Id ?? '' }] } })
  original.create({ ...serviceSpec('web', { replicas: 2 }), EndpointSpec: { Ports: [{ TargetPort: 80 }] } })
  original.pass(SIMULATED_MS)

  const copy = driveSwarm(simulate(initialSwarmOf(original)))
  const before = visibleStateOf(copy)
  assert.deepEqual(before.tasks.length, 6)
  const services = JSON.stringify(copy.services())
  assert.deepEqual(
    copy.services().map(({ Endpoint }) => Endpoint),
    original.services().map(({ Endpoint }) => Endpoint),
  )
  copy.pass(SIMULATED_MS)
  assert.deepEqual(
    visibleStateOf(copy).tasks.map(({ id, state }) => [id, state]),
    before.tasks.map(({ id, state }) => [id, state]),
  )
  assert.equal(JSON.stringify(copy.services()), services)
  const [task] = before.tasks
  const hostname = before.nodes.find(({ id }) => id === task?.nodeId)?.hostname
  const containers = copy.call('GET', '/containers/json', undefined, hostname).value as readonly object[]
  assert.equal(containers.length, before.tasks.filter(({ nodeId }) => nodeId === task?.nodeId).length)
  assert.deepEqual(
    (copy.call('GET', '/secrets').value as readonly ApiSecret[]).map(({ Spec }) => Spec?.Name),
    ['key'],
  )
})

test('the simulated swarm can be operated: the tasks of a drained node move', () => {
  const original = simulatedSwarm({ images: { redis: {} } })
  original.create(serviceSpec('api', { replicas: 5 }))
  original.pass(SIMULATED_MS)
  const copy = driveSwarm(simulate(initialSwarmOf(original)))
  copy.changeNode('node4', { Availability: 'drain' })
  copy.pass(60_000)
  const { nodes, services } = visibleStateOf(copy)
  const drained = nodes.find(({ hostname }) => hostname === 'node4')?.id
  assert.deepEqual([services[0]?.running, services[0]?.desired], [5, 5])
  const remaining = copy.tasks().filter(({ NodeID, DesiredState }) => NodeID === drained && DesiredState === 'running')
  assert.deepEqual(remaining, [])
})

test('the machines of Down nodes are off, and can be started', () => {
  const original = simulatedSwarm()
  original.strike('node5', 'poweroff')
  original.pass(60_000)
  const copy = driveSwarm(simulate(initialSwarmOf(original)))
  assert.equal(copy.simulator.world.machines.node5?.power, 'off')
  copy.strike('node5', 'start')
  copy.pass(60_000)
  const states = visibleStateOf(copy).nodes.map(({ hostname, state }) => [hostname, state])
  assert.deepEqual(Object.fromEntries(states), {
    node1: 'ready',
    node2: 'ready',
    node3: 'ready',
    node4: 'ready',
    node5: 'ready',
  })
})

test('a swarm without quorum stays without one until its managers are started', () => {
  const original = simulatedSwarm()
  const initial = initialSwarmOf(original, { hasQuorum: false })
  const copy = driveSwarm(simulate(initial))
  const { machines } = copy.simulator.world
  assert.deepEqual(
    Object.values(machines).filter(({ power }) => power === 'off').length,
    2,
    'only as many managers as necessary are off',
  )
  assert.equal(machines.node1?.power, 'on', 'the manager that sent the reading still runs')
  assert.match(copy.call('GET', '/nodes').body, /The swarm does not have a leader/)
  for (const { name, power } of Object.values(machines)) if (power === 'off') copy.strike(name, 'start')
  copy.pass(60_000)
  assert.equal(visibleStateOf(copy).quorum.reachable, 3)
})

test('the names of machines are valid file names, whatever their hostnames are', () => {
  const original = simulatedSwarm({ managers: 1, workers: 5 })
  const reading = readingOf(original)
  const names = ['a/../b', 'twin', 'twin', 'control', '', '東京'.repeat(50)]
  const nodes = reading.nodes.map((node, index) => ({
    ...node,
    Description: { ...node.Description, Hostname: names[index] ?? '' },
  }))
  const { machines } = simulate(initialSwarmOf(original, { reading: { ...reading, nodes } })).world
  assert.equal(Object.keys(machines).length, 6)
  for (const name of Object.keys(machines)) assert.match(name, /^[\w-][\w.-]{0,60}$/)
  assert.ok(machines.control === undefined)
})

test('the root certificate expires at the same time as the real one', () => {
  const original = simulatedSwarm()
  const expiryTimes = (swarm: SimulatedSwarm) =>
    readRootCertificates(readSnapshot(readingOf(swarm)).trustRoot).map(root => root?.validUntil)
  assert.deepEqual(expiryTimes(driveSwarm(simulate(initialSwarmOf(original)))), expiryTimes(original))
})

test('a simulation starts even with missing or invalid data', () => {
  const nothing = { info: {}, version: {}, nodes: [], services: [], tasks: [] }
  const lists = { cluster: null, networks: null, secrets: null, configs: null }
  for (const reading of [
    nothing,
    {
      ...nothing,
      nodes: [{}, null, 7, { ID: 'a' }],
      services: [{}, { ID: 'b' }],
      tasks: ['x', { ID: 'c', ServiceID: 'b' }],
    },
  ]) {
    for (const hasQuorum of [true, false]) simulate({ reading, hasQuorum, ...lists } as unknown as InitialSwarm)
  }
})
