import { newRecord } from '../../basics/objects.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { normaliseImage, repositoryOf } from '../../swarm/rules/images.ts'
import { initialiseAllocator } from '../allocator/allocator.ts'
import { raftAddress } from '../membership/addresses.ts'
import { scheduleCertificateRenewal } from '../membership/certificates.ts'
import { DEFAULT_ENGINE_VERSION, describeEngine } from '../state/engine-version.ts'
import { findBehaviour, withTag } from '../state/images.ts'
import { describeMachine, type Machine, newManagerState } from '../state/machine.ts'
import { newSwarm } from '../state/new-swarm.ts'
import type { NodeSpec, StoredNode } from '../state/objects.ts'
import { deriveShortHexId, drawHex, drawId, type RandomState, seedRandom } from '../state/random.ts'
import { collectDigests } from '../state/registry.ts'
import type { Scenario, ScenarioMachine, ScenarioStep } from '../state/scenario.ts'
import type { Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import { newWorld, type World } from '../state/world.ts'

const MAX_NODES_PER_SUBNET = 50

/**
 * Returns the world at the start of the scenario's history. The machines run, and the nodes of the swarm are ready. The
 * timeline creates the services later.
 *
 * `epochMs`: simulated time 0, in milliseconds since 1970. The history comes before time 0.
 */
export function buildWorld(scenario: Scenario, seed: number, epochMs: number): World {
  const random = seedRandom(seed)
  const machines = scenario.machines.map(machine => buildMachine(scenario, machine, random))
  const swarms = scenario.machines.some(({ role }) => role !== null)
    ? [buildSwarm(scenario, machines, random, epochMs)]
    : []
  const timeline = [
    ...scenario.timeline.filter(isNeededByServices),
    ...scenario.services.map(scheduleServiceCreation(scenario)),
    ...scenario.timeline.filter(step => !isNeededByServices(step)),
  ]
  const usedImages = timeline.flatMap(listImagesOfStep)
  const world = newWorld({
    scenario: scenario.name,
    scenarioId: deriveShortHexId(
      [...machines.map(({ name }) => name), ...scenario.services.map(({ Name }) => Name)].join(),
    ),
    epochMs,
    now: 0 - scenario.historyMs,
    random,
    machines: Object.fromEntries(machines.map(machine => [machine.name, machine])),
    swarms: Object.fromEntries(swarms.map(swarm => [swarm.key, swarm])),
    images: scenario.images,
    digests: collectDigests(usedImages),
    timeline,
  })
  addBuiltImages(world, usedImages.map(normaliseImage))
  for (const swarm of swarms) {
    allocateAddresses(world, swarm)
    for (const machine of machines) if (machine.membership !== null) scheduleCertificateRenewal(world, swarm, machine)
  }
  for (const [step, { at }] of timeline.entries()) setTimer(world, at - world.now, { kind: 'timeline', step, round: 0 })
  return world
}

/** These steps come first, because they have the same time as the services if there is no history. */
const isNeededByServices = ({ action: { kind } }: ScenarioStep): boolean =>
  kind === 'create-network' || kind === 'create-secret' || kind === 'create-config'

/** Creates the services one after another, in the first minute of the history and before time 0. */
function scheduleServiceCreation({
  historyMs,
  services,
}: Scenario): (spec: ApiServiceSpec, index: number) => ScenarioStep {
  const intervalMs = Math.min(1_000, MINUTE_MS / services.length, historyMs / (services.length + 1))
  return (spec, index) => ({
    at: Math.round(intervalMs * (index + 1)) - historyMs,
    every: null,
    action: { kind: 'create-service', spec },
  })
}

function listImagesOfStep({ action }: ScenarioStep): readonly string[] {
  if (action.kind === 'create-service') return [action.spec.TaskTemplate?.ContainerSpec?.Image ?? '']
  return action.kind === 'change-image' ? action.images : []
}

/** Gives the machines the images that were built on them. A name without a tag has the used tags, or else `latest`. */
function addBuiltImages({ images, machines }: World, usedImages: readonly string[]): void {
  const usedNames = new Set(usedImages.map(repositoryOf))
  for (const image of [...usedImages, ...Object.keys(images).filter(name => !usedNames.has(name))]) {
    for (const name of findBehaviour(images, image).onlyOn ?? []) {
      const machine = machines[name]
      if (machine !== undefined) machine.images[withTag(image)] = true
    }
  }
}

function buildMachine(scenario: Scenario, machine: ScenarioMachine, random: RandomState): Machine {
  return {
    name: machine.name,
    os: machine.os,
    architecture: machine.architecture,
    address: machine.address,
    nanoCpus: machine.nanoCpus,
    memoryBytes: machine.memoryBytes,
    engine: describeEngine(machine.engineVersion ?? DEFAULT_ENGINE_VERSION),
    engineId: drawUuid(random),
    engineLabels: { ...machine.engineLabels, 'swarmtop.simulation': scenario.name },
    power: 'on',
    isUnresponsive: false,
    isNetworkCut: false,
    bootsUntil: null,
    membership: null,
    ...machine.health,
    images: Object.fromEntries((machine.images ?? []).map(image => [withTag(normaliseImage(image)), true])),
    pulls: {},
    containers: newRecord(),
    pendingReports: newRecord(),
    tasks: newRecord(),
    events: [],
  }
}

/** Returns the swarm as it is after the machines have joined one by one. */
function buildSwarm(scenario: Scenario, machines: readonly Machine[], random: RandomState, epochMs: number): Swarm {
  const at = 0 - scenario.historyMs
  const swarm = newSwarm(random, 's0', at, epochMs)
  for (const [index, machine] of machines.entries()) {
    const { role = null, availability = 'active', labels = {} } = scenario.machines[index] ?? {}
    if (role === null) continue
    const nodeId = drawId(random)
    const node = buildNode({ name: '', labels, role, availability }, machine, nodeId, swarm.commitIndex, at)
    swarm.commitIndex += 3
    swarm.nodes[nodeId] = node
    const isManager = node.role === 'manager'
    if (isManager) swarm.raft.members[nodeId] = { address: raftAddress(machine) }
    if (isManager && swarm.raft.leaderId === '') swarm.raft.leaderId = nodeId
    const manager = newManagerState({ leaderId: swarm.raft.leaderId, term: swarm.raft.term })
    machine.membership = {
      swarm: swarm.key,
      nodeId,
      state: 'active',
      manager: isManager ? manager : null,
      session: swarm.raft.term,
    }
  }
  return swarm
}

/**
 * Each node needs its own address in a network, so a large swarm gets larger subnets. The changes are dropped, so no
 * event reports them.
 */
function allocateAddresses(world: World, swarm: Swarm): void {
  if (Object.keys(swarm.nodes).length > MAX_NODES_PER_SUBNET) swarm.cluster = { ...swarm.cluster, subnetSize: 16 }
  initialiseAllocator(world, swarm)
  swarm.pendingChanges = []
}

function buildNode(spec: NodeSpec, machine: Machine, id: string, version: number, at: number): StoredNode {
  return {
    id,
    version,
    createdAt: at,
    updatedAt: at,
    spec,
    role: spec.role,
    description: describeMachine(machine),
    status: { state: 'ready', message: '', address: machine.address },
  }
}

function drawUuid(random: RandomState): string {
  return [8, 4, 4, 4, 12].map(length => drawHex(random, length)).join('-')
}
