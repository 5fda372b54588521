import assert from 'node:assert/strict'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator, type Simulator } from '../../../source/simulator/simulator.ts'
import { DEFAULT_BEHAVIOUR, type ImageBehaviour } from '../../../source/simulator/state/images.ts'
import type { NodeDescription, NodeStatus, StoredNode } from '../../../source/simulator/state/objects.ts'
import type { Swarm } from '../../../source/simulator/state/swarm.ts'
import type { World } from '../../../source/simulator/state/world.ts'
import type { NodeAvailability, NodeRole } from '../../../source/swarm/rules/node-spec.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, type SimulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { fillStore, type PresetService, type PresetTask } from './preset.ts'

export type StageOptions = {
  readonly nodes?: Readonly<Record<string, StageNode>>
  /** The node of the case that leads. By default, a separate manager leads. */
  readonly leader?: string
  readonly historyLimit?: number
  readonly images?: Readonly<Record<string, Partial<ImageBehaviour>>>
  readonly services?: Readonly<Record<string, PresetService>>
  readonly tasks?: readonly PresetTask[]
  readonly seed?: number
}

export type StageNode = {
  readonly role?: NodeRole
  readonly status?: NodeStatus['state']
  readonly availability?: NodeAvailability
  readonly labels?: Readonly<Record<string, string>>
  readonly memoryBytes?: number
  readonly cpus?: number
  /** Other fields that its engine reports. */
  readonly description?: Partial<NodeDescription>
  /** The node does not exist until the case calls `swarm.join`. */
  readonly joins?: 'later'
}

/** The simulator and the lookups that all parts of a stage share. */
export type StageContext = {
  readonly simulator: Simulator
  readonly world: World
  readonly swarm: Swarm
  readonly api: SimulatedSwarm
  /** Lets the components react to direct writes to the store, through a call that changes nothing. */
  readonly settle: () => void
  /** The ID of a node, even if it has been removed. */
  readonly idOf: (node: string) => string
  /** The name of a node, or its ID if it has no name. */
  readonly nameOf: (nodeId: string) => string
  /** The nodes that join later, by name. */
  readonly absent: ReadonlyMap<string, StoredNode>
}

/** Only the stop takes time. */
export const INSTANT: ImageBehaviour = {
  ...DEFAULT_BEHAVIOUR,
  pullMs: [0, 0],
  createMs: [0, 0],
  startMs: [0, 0],
  stopMs: [100, 100],
}

/** Builds the cluster and fills its store with the services and tasks of the case. */
export function buildStage(options: StageOptions): StageContext {
  const { leader = 'm', nodes = {}, historyLimit } = options
  const simulator = createSimulator(buildMachines(options))
  const { world } = simulator
  const [swarm] = Object.values(world.swarms)
  assert.ok(swarm)
  const names = new Map(Object.values(swarm.nodes).map(node => [node.id, node.description.hostname]))
  const ids = new Map([...names].map(([id, name]) => [name, id]))
  const context: StageContext = {
    simulator,
    world,
    swarm,
    api: driveSwarm(simulator, leader),
    settle: () => simulator.handle({ machine: leader, method: 'GET', path: '/_ping', headers: {}, body: '' }),
    idOf: name => ids.get(name) ?? name,
    nameOf: id => names.get(id) ?? id,
    absent: prepareNodes(world, swarm, nodes),
  }
  if (historyLimit !== undefined) {
    const Orchestration = { TaskHistoryRetentionLimit: historyLimit }
    swarm.cluster = { ...swarm.cluster, spec: { ...swarm.cluster.spec, Orchestration } }
  }
  fillStore(context, options.services ?? {}, options.tasks ?? [])
  return context
}

function buildMachines({ nodes = {}, leader, images = {}, seed = 1 }: StageOptions): World {
  // The cases follow the present SwarmKit, which older engines lack in part.
  const plain = emptyScenario({ managers: 1, workers: 0, engines: ['29.6.0'] })
  const [template] = plain.machines
  assert.ok(template)
  const machine = (name: string, { role = 'worker', cpus = 64, memoryBytes = 64e9, labels = {} }: StageNode) => ({
    ...template,
    name,
    role: name === leader ? ('manager' as const) : role,
    nanoCpus: cpus * 1e9,
    memoryBytes,
    labels,
  })
  const named = Object.entries(nodes).map(([name, node]) => machine(name, node))
  const leading = named.filter(({ name }) => name === leader)
  const others = named.filter(({ name }) => name !== leader)
  const beside = { ...machine('m', { role: 'manager' }), availability: 'drain' as const }
  const machines = leader === undefined ? [beside, ...named] : [...leading, ...others]
  const behaviours = Object.entries(images).map(([name, image]) => [name, { ...INSTANT, ...image }])
  return buildWorld({ ...plain, machines, images: { v: INSTANT, ...Object.fromEntries(behaviours) } }, seed, EPOCH_MS)
}

/** Sets the fields of nodes that a scenario cannot define. Returns the nodes that join later. */
function prepareNodes(
  world: World,
  swarm: Swarm,
  nodes: Readonly<Record<string, StageNode>>,
): ReadonlyMap<string, StoredNode> {
  const absent = new Map<string, StoredNode>()
  for (const node of Object.values(swarm.nodes)) {
    const { hostname } = node.description
    const given = nodes[hostname]
    if (given === undefined) continue
    const { status = 'ready', availability = 'active', description, joins } = given
    const prepared = {
      ...node,
      spec: { ...node.spec, availability },
      status: { ...node.status, state: status },
      description: { ...node.description, ...description },
    }
    swarm.nodes[node.id] = prepared
    const machine = world.machines[hostname]
    if (status !== 'ready' && machine !== undefined) machine.isNetworkCut = true
    if (joins !== 'later') continue
    absent.set(hostname, prepared)
    delete swarm.nodes[node.id]
  }
  return absent
}
