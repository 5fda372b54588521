import { formatCount } from '../../basics/text.ts'
import {
  type ClusterMount,
  type ClusterVolume,
  findVolumeProblem,
  matchesMountSource,
  type VolumeNode,
  type VolumeProblem,
  type VolumeUser,
} from './cluster-volumes.ts'
import { type PlacementNode, prepareConstraints } from './constraints.ts'
import { countResourcesOfKind, type GenericResource } from './generic-resources.ts'
import type { NodeAvailability } from './node-spec.ts'
import { type Platform, supportsPlatform } from './platforms.ts'
import { lacksPlugin, type Plugin } from './plugins.ts'

/** The requirements of a task for its node. Zeros and empty lists require nothing. */
export type TaskNeeds = {
  readonly serviceId: string
  readonly nanoCpus: number
  readonly memoryBytes: number
  readonly genericResources: readonly GenericResource[]
  readonly plugins: readonly Plugin[]
  readonly constraints: readonly string[]
  readonly platforms: readonly Platform[]
  readonly hostPorts: readonly string[]
  readonly maxReplicas: number
  readonly clusterMounts: readonly ClusterMount[]
}

export const NO_NEEDS: TaskNeeds = {
  serviceId: '',
  nanoCpus: 0,
  memoryBytes: 0,
  genericResources: [],
  plugins: [],
  constraints: [],
  platforms: [],
  hostPorts: [],
  maxReplicas: 0,
  clusterMounts: [],
}

/** The host ports and generic resources that a task holds until it has ended. `service` is a name. */
export type TaskClaims = Pick<TaskNeeds, 'hostPorts' | 'genericResources'> & { readonly service: string }

/**
 * Gives the filters access to a swarm whose nodes have the type `N`. The simulator and a reading store their objects
 * differently, and converting each node for each task would be slow.
 */
export type SchedulerView<N> = {
  readonly stateOf: (node: N) => 'unknown' | 'down' | 'ready' | 'disconnected'
  readonly availabilityOf: (node: N) => NodeAvailability
  /** Negative on an overbooked node. */
  readonly freeNanoCpusOf: (node: N) => number
  readonly freeMemoryBytesOf: (node: N) => number
  readonly genericResourcesOf: (node: N) => readonly GenericResource[]
  readonly pluginsOf: (node: N) => readonly Plugin[]
  readonly placementNodeOf: (node: N) => PlacementNode
  readonly volumeNodeOf: (node: N) => VolumeNode
  readonly listClaims: (node: N) => readonly TaskClaims[]
  /** Counts the tasks that hold their resources and are meant to keep running. */
  readonly countActiveTasks: (node: N, serviceId: string) => number
  /** `null` if the volumes are unknown. Then every cluster mount passes. */
  readonly listVolumes: () => readonly ClusterVolume[] | null
  readonly listVolumeUsers: (volumeId: string) => readonly VolumeUser[]
}

/** The reason why a node cannot take a task. `heldBy` has names of services. */
export type PlacementObstacle =
  | { readonly kind: 'state'; readonly state: 'unknown' | 'down' | 'disconnected' }
  | { readonly kind: 'availability'; readonly availability: 'pause' | 'drain' }
  | { readonly kind: 'cpu' | 'memory'; readonly wanted: number; readonly free: number }
  | {
      readonly kind: 'generic'
      readonly resource: string
      readonly wanted: number
      readonly free: number
      readonly total: number
      readonly heldBy: readonly string[]
    }
  | { readonly kind: 'plugin'; readonly plugins: readonly Plugin[] }
  | { readonly kind: 'constraint'; readonly constraint: string }
  | { readonly kind: 'platform'; readonly platform: Platform; readonly supported: readonly Platform[] }
  | { readonly kind: 'port'; readonly port: string; readonly heldBy: string }
  | { readonly kind: 'max-replicas'; readonly limit: number }
  /** `refused`: all volumes that match the source. Empty if there is none. */
  | { readonly kind: 'volume'; readonly source: string; readonly refused: readonly RefusedVolume[] }

export type RefusedVolume = { readonly volume: ClusterVolume; readonly problem: VolumeProblem }

/** The filters that apply to one task. */
export type Pipeline<N> = {
  /** Returns the first obstacle. The scheduler counts a node only for that one. */
  readonly findObstacle: Check<N>
  /** Returns one obstacle for each filter that the node fails. */
  readonly listObstacles: (node: N) => readonly PlacementObstacle[]
  /** The scheduler's message: `insufficient resources on 2 nodes; 1 node not available for new tasks`. */
  readonly explain: (nodes: readonly N[]) => string
}

/** Source: moby/swarmkit manager/scheduler/pipeline.go (Process, Explain) */
export function preparePipeline<N>(needs: TaskNeeds, view: SchedulerView<N>): Pipeline<N> {
  const steps: { readonly check: Check<N>; readonly explain: Explain }[] = []
  for (const { prepare, explain } of FILTERS) {
    const check = prepare(needs, view)
    if (check !== null) steps.push({ check, explain })
  }
  return {
    // Called for every node and task. `find` would allocate a function each time.
    findObstacle: node => {
      for (const { check } of steps) {
        const obstacle = check(node)
        if (obstacle !== null) return obstacle
      }
      return null
    },
    listObstacles: node => steps.flatMap(({ check }) => check(node) ?? []),
    explain: nodes => {
      const counts = new Map<Explain, number>()
      let remaining = nodes
      for (const { check, explain } of steps) {
        const passing = remaining.filter(node => check(node) === null)
        counts.set(explain, (counts.get(explain) ?? 0) + remaining.length - passing.length)
        remaining = passing
      }
      return [...counts]
        .filter(([, count]) => count > 0)
        .toSorted(([, one], [, other]) => other - one)
        .map(([explain, count]) => explain(formatCount(count, 'node')))
        .join('; ')
    },
  }
}

/** Whether a node passes the filters that apply to every task. */
export const acceptsNewTasks = (state: string, availability: string): boolean =>
  state === 'ready' && availability === 'active'

/** Returns the needs that do not depend on other tasks: a node meets them or not, however full it is. */
export const keepFixedNeeds = ({ plugins, constraints, platforms }: TaskNeeds): TaskNeeds => ({
  ...NO_NEEDS,
  plugins,
  constraints,
  platforms,
})

/** Counts the tasks for which a node has free resources and host ports. Infinity if a task needs none of them. */
export function countFittingTasks<N>(needs: TaskNeeds, view: SchedulerView<N>, node: N): number {
  return Math.min(
    countFitting(view.freeNanoCpusOf(node), needs.nanoCpus),
    countFitting(view.freeMemoryBytesOf(node), needs.memoryBytes),
    ...needs.genericResources.map(({ kind, count }) => countFitting(measureResource(kind, view, node).free, count)),
    needs.hostPorts.length === 0 ? Number.POSITIVE_INFINITY : findUsedPort(needs, view, node) === null ? 1 : 0,
  )
}

/** Counts the tasks that get their cluster volumes on these nodes. Infinity if they can share the volumes. */
export function countVolumeRoom<N>({ clusterMounts }: TaskNeeds, view: SchedulerView<N>, nodes: readonly N[]): number {
  const counts = (view.listVolumes() === null ? [] : clusterMounts).map(mount => {
    const checked = nodes.flatMap(node => checkVolumes(mount, view, node))
    const usable = [...new Set(checked.flatMap(({ volume, problem }) => (problem === null ? [volume] : [])))]
    const isShared = ({ sharing }: ClusterVolume) => sharing === 'all' || (sharing !== 'none' && mount.isReadOnly)
    return usable.some(isShared) ? Number.POSITIVE_INFINITY : usable.length
  })
  return Math.min(...counts)
}

/** Counts the tasks that a limit per node allows in addition to the `active` ones. */
export const countAllowedReplicas = (limit: number, active: number): number =>
  limit === 0 ? Number.POSITIVE_INFINITY : Math.max(0, limit - active)

/** The name of a host-mode port, such as `80/tcp`. `null` for other ports, and if the engine chooses the number. */
export const nameHostPort = (mode: string, published: number, protocol: string): string | null =>
  mode === 'host' && published > 0 ? `${published}/${protocol || 'tcp'}` : null

/** Finds the first volume that a task on the node can have for a mount. */
export const chooseVolume = <N>(mount: ClusterMount, view: SchedulerView<N>, node: N): ClusterVolume | undefined =>
  checkVolumes(mount, view, node).find(({ problem }) => problem === null)?.volume

type Check<N> = (node: N) => PlacementObstacle | null

/** `nodes`: `1 node`, `2 nodes`. */
type Explain = (nodes: string) => string

type Filter = {
  /** Returns `null` if the filter does not apply to the task. */
  readonly prepare: <N>(needs: TaskNeeds, view: SchedulerView<N>) => Check<N> | null
  /** The scheduler counts the nodes of filters that share this function together. */
  readonly explain: Explain
}

const explainUnavailable: Explain = nodes => `${nodes} not available for new tasks`
const explainResources: Explain = nodes => `insufficient resources on ${nodes}`

/**
 * In the scheduler's order.
 * Source: moby/swarmkit manager/scheduler/filter.go, pipeline.go
 * Leaves out: Swarm lets a node pass if one of several cluster mounts has a volume, and then fails to attach them.
 */
const FILTERS: readonly Filter[] = [
  { prepare: prepareStateCheck, explain: explainUnavailable },
  { prepare: prepareAvailabilityCheck, explain: explainUnavailable },
  {
    prepare: ({ nanoCpus }, view) => prepareAmountCheck('cpu', nanoCpus, view.freeNanoCpusOf),
    explain: explainResources,
  },
  {
    prepare: ({ memoryBytes }, view) => prepareAmountCheck('memory', memoryBytes, view.freeMemoryBytesOf),
    explain: explainResources,
  },
  { prepare: prepareGenericCheck, explain: explainResources },
  { prepare: preparePluginCheck, explain: nodes => `missing plugin on ${nodes}` },
  { prepare: prepareConstraintCheck, explain: nodes => `scheduling constraints not satisfied on ${nodes}` },
  { prepare: preparePlatformCheck, explain: nodes => `unsupported platform on ${nodes}` },
  { prepare: preparePortCheck, explain: nodes => `host-mode port already in use on ${nodes}` },
  { prepare: prepareReplicaCheck, explain: () => 'max replicas per node limit exceed' },
  { prepare: prepareVolumeCheck, explain: nodes => `cannot fulfill requested CSI volume mounts on ${nodes}` },
]

function prepareStateCheck<N>(_: TaskNeeds, view: SchedulerView<N>): Check<N> {
  return node => {
    const state = view.stateOf(node)
    return state === 'ready' ? null : { kind: 'state', state }
  }
}

function prepareAvailabilityCheck<N>(_: TaskNeeds, view: SchedulerView<N>): Check<N> {
  return node => {
    const availability = view.availabilityOf(node)
    return availability === 'active' ? null : { kind: 'availability', availability }
  }
}

function prepareAmountCheck<N>(kind: 'cpu' | 'memory', wanted: number, freeOf: (node: N) => number): Check<N> | null {
  if (wanted === 0) return null
  return node => {
    const free = freeOf(node)
    return wanted <= free ? null : { kind, wanted, free: Math.max(0, free) }
  }
}

/** Source: moby/swarmkit api/genericresource/validate.go (HasEnough) */
function prepareGenericCheck<N>({ genericResources }: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  if (genericResources.length === 0) return null
  return node => {
    for (const { kind, count } of genericResources) {
      const amounts = measureResource(kind, view, node)
      if (count > amounts.free) return { kind: 'generic', resource: kind, wanted: count, ...amounts }
    }
    return null
  }
}

type ResourceAmounts = { readonly total: number; readonly free: number; readonly heldBy: readonly string[] }

function measureResource<N>(kind: string, view: SchedulerView<N>, node: N): ResourceAmounts {
  const total = countResourcesOfKind(view.genericResourcesOf(node), kind)
  const heldBy: string[] = []
  let free = total
  for (const { service, genericResources } of total === 0 ? [] : view.listClaims(node)) {
    const held = countResourcesOfKind(genericResources, kind)
    if (held > 0) heldBy.push(service)
    free -= held
  }
  return { total, free: Math.max(0, free), heldBy }
}

function preparePluginCheck<N>({ plugins }: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  if (plugins.length === 0) return null
  // Most nodes of the simulator share one list.
  let last: { readonly installed: readonly Plugin[]; readonly obstacle: PlacementObstacle | null } | null = null
  return node => {
    const installed = view.pluginsOf(node)
    if (installed !== last?.installed) {
      const missing = plugins.filter(plugin => lacksPlugin(installed, plugin))
      last = { installed, obstacle: missing.length === 0 ? null : { kind: 'plugin', plugins: missing } }
    }
    return last.obstacle
  }
}

function prepareConstraintCheck<N>({ constraints }: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  if (constraints.length === 0) return null
  const findUnmet = prepareConstraints(constraints)
  return node => {
    const constraint = findUnmet(view.placementNodeOf(node))
    return constraint === null ? null : { kind: 'constraint', constraint }
  }
}

function preparePlatformCheck<N>({ platforms }: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  if (platforms.length === 0) return null
  return node => {
    const { platform } = view.placementNodeOf(node)
    return supportsPlatform(platforms, platform) ? null : { kind: 'platform', platform, supported: platforms }
  }
}

function preparePortCheck<N>(needs: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  return needs.hostPorts.length === 0 ? null : node => findUsedPort(needs, view, node)
}

function findUsedPort<N>(needs: TaskNeeds, view: SchedulerView<N>, node: N): PlacementObstacle | null {
  for (const { service, hostPorts } of view.listClaims(node)) {
    const port = hostPorts.find(held => needs.hostPorts.includes(held))
    if (port !== undefined) return { kind: 'port', port, heldBy: service }
  }
  return null
}

function prepareReplicaCheck<N>({ serviceId, maxReplicas: limit }: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  if (limit === 0) return null
  return node =>
    countAllowedReplicas(limit, view.countActiveTasks(node, serviceId)) > 0 ? null : { kind: 'max-replicas', limit }
}

function prepareVolumeCheck<N>({ clusterMounts }: TaskNeeds, view: SchedulerView<N>): Check<N> | null {
  if (clusterMounts.length === 0 || view.listVolumes() === null) return null
  return node => {
    for (const mount of clusterMounts) {
      const checked = checkVolumes(mount, view, node)
      const refused = checked.flatMap(({ volume, problem }) => (problem === null ? [] : [{ volume, problem }]))
      if (refused.length === checked.length) return { kind: 'volume', source: mount.source, refused }
    }
    return null
  }
}

type CheckedVolume = { readonly volume: ClusterVolume; readonly problem: VolumeProblem | null }

const checkVolumes = <N>(mount: ClusterMount, view: SchedulerView<N>, node: N): readonly CheckedVolume[] =>
  (view.listVolumes() ?? [])
    .filter(volume => matchesMountSource(volume, mount.source))
    .map(volume => ({
      volume,
      problem: findVolumeProblem(volume, view.listVolumeUsers(volume.id), mount, view.volumeNodeOf(node)),
    }))

const countFitting = (free: number, wanted: number): number =>
  wanted === 0 ? Number.POSITIVE_INFINITY : Math.max(0, Math.floor(free / wanted))
