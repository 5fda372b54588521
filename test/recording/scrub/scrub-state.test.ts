import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { RecordedState } from '../../../source/recording/line.ts'
import { createRecordingScrubber } from '../../../source/recording/scrub/scrub-recording.ts'
import { newTrustRootExpiringAt } from '../../../source/simulator/state/root-certificate.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiNetwork } from '../../../source/swarm/api/network.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import { evaluatePlacement } from '../../../source/swarm/cluster/placement/placement.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { readMounts } from '../../../source/swarm/snapshot/mount.ts'
import { readNetworkList } from '../../../source/swarm/snapshot/network.ts'
import { stackOf } from '../../../source/swarm/snapshot/service.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { apiReading, apiService } from '../../helpers/builders/api.ts'
import { EXTERNAL, IN_STACK } from '../../helpers/builders/hand-made-volumes.ts'
import { MOUNTS } from '../../helpers/builders/mounts.ts'
import { full, readingIn, recordedSwarm, recordedWhole } from '../../helpers/builders/recorded.ts'
import { seeded } from '../../helpers/properties.ts'
import { EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const rootUntil = (at: number) => newTrustRootExpiringAt('scrubbed', at).certificate

function scrubbed(state: RecordedState): RecordedState {
  const line = createRecordingScrubber(rootUntil)(full(EPOCH_MS, state))
  assert.ok(line.kind === 'full')
  return line.state
}

const createNumbering = <T>(items: readonly T[]) => {
  const known = [...new Set(items)]
  return (item: T) => known.indexOf(item)
}

/** Describes a cluster without names. Equal names become equal numbers. */
function describeShape(reading: ApiReading) {
  const cluster = buildCluster(readSnapshot(reading))
  const nodes = cluster.nodes.toSorted((one, other) => (one.node.id < other.node.id ? -1 : 1))
  const services = cluster.services.toSorted((one, other) => (one.service.id < other.service.id ? -1 : 1))
  const tasks = [...cluster.snapshot.tasks]
  const nodeNumber = createNumbering(nodes.map(({ node }) => node.id))
  const serviceNumber = createNumbering(services.map(({ service }) => service.id))
  const zone = createNumbering(cluster.quorum.members.map(member => member.zone))
  const stack = createNumbering(services.map(({ service }) => stackOf(service)))
  const image = createNumbering(services.map(({ service }) => service.image))
  return {
    quorum: {
      ...cluster.quorum,
      members: cluster.quorum.members.map(member => [nodeNumber(member.nodeId), zone(member.zone), member.isReachable]),
      leader: nodeNumber(cluster.quorum.leader?.nodeId ?? ''),
      advice: cluster.quorum.advice.map(({ kind }) => kind),
      unjoinedManagers: cluster.quorum.unjoinedManagers.length,
      recommendedChange: cluster.quorum.recommendedChange?.kind ?? null,
    },
    nodes: nodes.map(({ node, reserved }) => {
      const { role, availability, state, platform, capacity, engineVersion, labels, engineLabels } = node
      const counts = [Object.keys(labels).length, Object.keys(engineLabels).length]
      return { role, availability, state, platform, capacity, engineVersion, counts, reserved, age: node.createdAt }
    }),
    services: services.map(entry => {
      const { service, running, desired, slots } = entry
      const placement = evaluatePlacement(service, nodes)
      return {
        mode: service.mode,
        running,
        desired,
        stack: stack(stackOf(service)),
        image: image(service.image),
        ports: service.ports,
        update: service.update?.state,
        settings: [service.settings.limits, service.settings.restart, service.settings.updateConfig],
        slots: slots.map(({ downReason }) => downReason?.kind ?? null),
        open: placement.availableNodes.map(({ node }) => nodeNumber(node.id)),
        closed: placement.unavailableNodes.map(({ node }) => nodeNumber(node.id)),
        isReadable: placement.error === null,
      }
    }),
    tasks: tasks.map(({ serviceId, nodeId, slot, state, desired, exitCode, message, createdAt }) => {
      return {
        service: serviceNumber(serviceId),
        node: nodeNumber(nodeId),
        slot,
        state,
        desired,
        exitCode,
        message,
        createdAt,
      }
    }),
    // Findings of the same severity are in order of names, which are different in the copy.
    findings: diagnose(cluster)
      .map(({ kind, severity, subjects }) => `${severity} ${kind} of ${subjects.length}`)
      .toSorted(),
  }
}

const ZONES = ['eu-1', 'eu-2', 'EU-1']
const world = fc.record({
  managers: fc.integer({ min: 1, max: 5 }),
  workers: fc.integer({ min: 0, max: 4 }),
  zones: fc.array(fc.constantFrom(...ZONES), { minLength: 9, maxLength: 9 }),
  disks: fc.array(fc.constantFrom('ssd', 'SSD', 'hdd', ''), { minLength: 9, maxLength: 9 }),
  services: fc.uniqueArray(
    fc.record({
      name: fc.constantFrom('shop_api', 'shop_db', 'shopping', 'agent', 'mon_agent'),
      replicas: fc.oneof(fc.integer({ min: 0, max: 5 }), fc.constant('global' as const)),
      image: fc.constantFrom('redis:7', 'redis:8', 'registry.corp:5000/team/api:1.2', 'missing'),
      constraints: fc.subarray(
        [
          'node.labels.disk==ssd',
          'node.labels.zone != eu-1',
          'node.role==worker',
          'node.hostname!=NODE2',
          'node.ip==10.0.1.0/24',
          'node.ip!=10.0.1.3',
          'node.platform.os == Linux',
          'node.weather==fair',
          'nonsense',
        ],
        { maxLength: 2 },
      ),
      memoryBytes: fc.constantFrom(0, 1e9, 7e9),
      isOfStack: fc.boolean(),
    }),
    { selector: ({ name }) => name, maxLength: 5 },
  ),
  drained: fc.option(fc.integer({ min: 1, max: 9 })),
  struck: fc.option(fc.integer({ min: 2, max: 9 })),
  passMs: fc.constantFrom(500, 8_000, 90_000),
})

type World = typeof world extends fc.Arbitrary<infer Value> ? Value : never

function build(plan: World): SimulatedSwarm {
  const { managers, workers } = plan
  const swarm = simulatedSwarm({ managers, workers, images: { redis: {}, missing: { isMissing: true } } })
  for (let index = 0; index < managers + workers; index++) {
    const disk = plan.disks[index] ?? ''
    const labels = { zone: plan.zones[index] ?? '', ...(disk === '' ? {} : { disk }) }
    swarm.changeNode(`node${index + 1}`, { Labels: labels })
  }
  swarm.call('POST', '/networks/create', { Name: 'shop_back', Driver: 'overlay' })
  const networks = swarm.call('GET', '/networks').value as readonly ApiNetwork[]
  const back = networks.find(({ Name }) => Name === 'shop_back')?.Id ?? ''
  for (const { name, image, isOfStack, ...more } of plan.services) {
    const spec = serviceSpec(name, more)
    const isReadable = !more.constraints.includes('nonsense')
    if (!isReadable) continue
    const container = { ...spec.TaskTemplate?.ContainerSpec, Image: image }
    swarm.create({
      ...spec,
      Labels: isOfStack ? { 'com.docker.stack.namespace': name.split('_')[0] ?? '' } : {},
      TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: container, Networks: [{ Target: back }] },
    })
  }
  swarm.pass(plan.passMs)
  const isThere = (index: number | null) => index !== null && index <= managers + workers
  if (isThere(plan.drained)) swarm.changeNode(`node${plan.drained}`, { Availability: 'drain' })
  if (isThere(plan.struck) && managers > 2) swarm.strike(`node${plan.struck}`, 'kill')
  swarm.pass(plan.passMs)
  return swarm
}

test('a scrubbed swarm differs from the original only in its names', async () => {
  await fc.assert(
    fc.property(world, plan => {
      const state = recordedSwarm(build(plan))
      assert.deepEqual(describeShape(readingIn(scrubbed(state))), describeShape(readingIn(state)))
    }),
    seeded(15),
  )
})

test('a scrubbed network keeps the numbers of its addresses', () => {
  const subnets = ['10.135.7.0/24', '192.168.4.64/27', '172.20.0.0/16']
  const measured = {
    Id: 'measured',
    Name: 'measured',
    Driver: 'overlay',
    Scope: 'swarm',
    IPAM: { Config: subnets.map(Subnet => ({ Subnet })) },
    Status: {
      IPAM: {
        Subnets: Object.fromEntries(subnets.map((subnet, index) => [subnet, { DynamicIPsAvailable: index }])),
      },
    },
  }
  const state = scrubbed({ ...recordedSwarm(simulatedSwarm()), networks: { measured } })
  const [network] = readNetworkList(Object.values(state.networks ?? {}))
  assert.deepEqual(
    network?.subnets.map(({ freeAddresses }) => freeAddresses),
    [0, 1, 2],
  )
  assert.doesNotMatch(JSON.stringify(state.networks), /135|192\.168|172\.20/)
})

test('two copies of a recording are equal', () => {
  const state = recordedSwarm(simulatedSwarm())
  assert.deepEqual(scrubbed(state), scrubbed(structuredClone(state)))
})

test('a scrubbed mount has its data in the same kind of place', () => {
  for (const [mount, data] of MOUNTS) {
    const reading = { services: [apiService({ name: 'db', mounts: [mount] })] }
    const [service] = readingIn(scrubbed(recordedWhole(apiReading(reading)))).services
    assert.deepEqual(
      readMounts(service?.Spec?.TaskTemplate?.ContainerSpec?.Mounts).map(read => read.dataAfterMove),
      [data],
      JSON.stringify(mount),
    )
  }
})

test("a scrubbed copy shows which of a stack's volumes are external", () => {
  const mounts = [EXTERNAL, { ...EXTERNAL, Source: 'shop_wal', VolumeOptions: { Labels: IN_STACK } }]
  const copy = scrubbed(recordedWhole(apiReading({ services: [apiService({ name: 'db', labels: IN_STACK, mounts })] })))
  assert.deepEqual(
    readSnapshot(readingIn(copy)).services[0].mounts.map(({ mayBeShared }) => mayBeShared),
    [true, undefined],
  )
  assert.doesNotMatch(JSON.stringify(copy), /shop/)
})

test('a scheduler keeps its service if the label has the value 1', () => {
  const services = [apiService({ name: 'backup', labels: { 'swarm.cronjob.enable': '1' } })]
  const [service] = readingIn(scrubbed(recordedWhole(apiReading({ services })))).services
  assert.equal(service.Spec.Labels['swarm.cronjob.enable'], '1')
})

test('a recording and its scrubbed copy keep the labels that accept a risk', () => {
  const labels = { 'swarmtop.accept-risk': 'true', 'swarmtop.accept-data-loss': 'true' }
  const [service] = readingIn(
    scrubbed(recordedWhole(apiReading({ services: [apiService({ name: 'db', labels })] }))),
  ).services
  assert.deepEqual({ ...service.Spec.Labels }, labels)
})
