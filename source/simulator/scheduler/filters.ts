import { memoize } from '../../basics/memoize.ts'
import type { ApiPort } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { type Constraint, meetsConstraints, parseConstraints } from '../../swarm/rules/constraints.ts'
import {
  type ClusterVolume,
  ENGINE_PLUGINS,
  hasReservations,
  isAvailableNode,
  isIngressPort,
  type Node,
  type NodePlugin,
  publishedPortKey,
  type Task,
  type VolumeAttachment,
} from '../state/objects.ts'
import { tasksOfNode } from '../state/store.ts'
import type { NodeUsage, Swarm } from '../state/swarm.ts'
import { selectGenericResources } from './generic-resources.ts'

export type CandidateNode = { readonly node: Node; readonly usage: NodeUsage }

/** The filters that apply to a task. */
export type Pipeline = {
  readonly passes: (candidate: CandidateNode) => boolean
  /** Such as `insufficient resources on 2 nodes; 1 node not available for new tasks`. */
  readonly explain: (candidates: readonly CandidateNode[]) => string
}

/** Source: moby/swarmkit manager/scheduler/pipeline.go (Process, Explain) */
export function preparePipeline(task: Task, swarm: Swarm): Pipeline {
  const checks: { readonly passes: Pipeline['passes']; readonly explain: Filter['explain'] }[] = []
  for (const { prepare, explain } of FILTERS) {
    const passes = prepare(task, swarm)
    if (passes !== null) checks.push({ passes, explain })
  }
  return {
    // Called for every node and task. `every` would allocate a function each time.
    passes: candidate => {
      for (const check of checks) if (!check.passes(candidate)) return false
      return true
    },
    explain: candidates => {
      const rejectedCounts = checks.map(() => 0)
      for (const candidate of candidates) {
        const index = checks.findIndex(check => !check.passes(candidate))
        if (index >= 0) rejectedCounts[index] = (rejectedCounts[index] ?? 0) + 1
      }
      return checks
        .map((check, index) => ({ check, nodes: rejectedCounts[index] ?? 0 }))
        .filter(({ nodes }) => nodes > 0)
        .toSorted((one, other) => other.nodes - one.nodes)
        .map(({ check, nodes }) => check.explain(nodes))
        .join('; ')
    },
  }
}

export function matchesConstraints(template: ApiTaskSpec | undefined, node: Node): boolean {
  return prepareConstraints(template)?.(node) ?? true
}

/**
 * Returns a volume for each cluster mount of the task, or null if the swarm has no volume for one of them. Volumes have
 * no availability, scope or sharing here.
 *
 * Source: moby/swarmkit manager/scheduler/volumes.go
 * Leaves out: the CSI plugin's own work, and where it can reach; every volume can be used on every node.
 */
export function chooseVolumes(swarm: Swarm, task: Task): readonly VolumeAttachment[] | null {
  const attachments: VolumeAttachment[] = []
  for (const { Type, Source = '', Target = '' } of task.spec.ContainerSpec?.Mounts ?? []) {
    if (Type !== 'cluster') continue
    const volume = Object.values(swarm.volumes).find(candidate => matchesMountSource(candidate, Source))
    if (volume === undefined) return null
    attachments.push({ id: volume.id, source: Source, target: Target })
  }
  return attachments
}

/** A condition that a node must meet to run a task. */
type Filter = {
  /** Returns a check for nodes, or null if the filter does not apply to the task. */
  readonly prepare: (task: Task, swarm: Swarm) => ((candidate: CandidateNode) => boolean) | null
  readonly explain: (nodes: number) => string
}

/**
 * The order matters for explanations: a node counts only for the first filter that it fails.
 *
 * Source: moby/swarmkit manager/scheduler/filter.go, pipeline.go
 */
const FILTERS: readonly Filter[] = [
  {
    prepare: () => candidate => isAvailableNode(candidate.node),
    explain: nodes =>
      nodes === 1 ? '1 node not available for new tasks' : `${nodes} nodes not available for new tasks`,
  },
  {
    prepare: (task, swarm) => {
      const { NanoCPUs: nanoCpus = 0, MemoryBytes: memoryBytes = 0, GenericResources: generic } = readReservations(task)
      const hasGeneric = (generic ?? []).length > 0
      if (nanoCpus === 0 && memoryBytes === 0 && !hasGeneric) return null
      return ({ node, usage }) =>
        nanoCpus <= node.description.nanoCpus - usage.nanoCpus &&
        memoryBytes <= node.description.memoryBytes - usage.memoryBytes &&
        (!hasGeneric || selectGenericResources(swarm, task, node) !== null)
    },
    explain: nodes => `insufficient resources on ${formatNodeCount(nodes)}`,
  },
  {
    prepare: (task, swarm) => {
      const needed = findNeededPlugins(swarm, task).map(pluginKey)
      return needed.length === 0 ? null : ({ node }) => hasPlugins(node, needed)
    },
    explain: nodes => `missing plugin on ${formatNodeCount(nodes)}`,
  },
  {
    prepare: task => {
      const matches = prepareConstraints(task.spec)
      return matches && (({ node }) => matches(node))
    },
    explain: nodes => `scheduling constraints not satisfied on ${formatNodeCount(nodes)}`,
  },
  {
    prepare: task => {
      const platforms = task.spec.Placement?.Platforms ?? []
      if (platforms.length === 0) return null
      return ({ node: { description } }) =>
        platforms.some(
          platform =>
            matchesPlatformField(platform.OS, description.os) &&
            matchesPlatformField(
              normaliseArchitecture(platform.Architecture),
              normaliseArchitecture(description.architecture),
            ),
        )
    },
    explain: nodes => `unsupported platform on ${formatNodeCount(nodes)}`,
  },
  {
    prepare: (task, swarm) => {
      const wanted = findHostPorts(task)
      if (wanted.length === 0) return null
      return ({ node }) => {
        const held = new Set(tasksOfNode(swarm, node.id).filter(hasReservations).flatMap(findHostPorts))
        return !wanted.some(port => held.has(port))
      }
    },
    explain: nodes => `host-mode port already in use on ${formatNodeCount(nodes)}`,
  },
  {
    prepare: task => {
      const limit = task.spec.Placement?.MaxReplicas ?? 0
      if (limit === 0) return null
      return ({ usage }) => (usage.activeByService[task.serviceId] ?? 0) < limit
    },
    explain: () => 'max replicas per node limit exceed',
  },
  {
    prepare: (task, swarm) => (chooseVolumes(swarm, task) === null ? () => false : null),
    explain: nodes => `cannot fulfill requested CSI volume mounts on ${formatNodeCount(nodes)}`,
  },
]

function readReservations(task: Task) {
  return task.spec.Resources?.Reservations ?? {}
}

function formatNodeCount(nodes: number): string {
  return nodes === 1 ? '1 node' : `${nodes} nodes`
}

/** The keys of the fixed host-mode ports. Ports without a number are left out: the engine picks a free one. */
function findHostPorts(task: Task): readonly string[] {
  return (task.endpointSpec?.Ports ?? []).filter(isFixedHostPort).map(publishedPortKey)
}

function isFixedHostPort(port: ApiPort): boolean {
  return !isIngressPort(port) && (port.PublishedPort ?? 0) !== 0
}

/** An empty field in the image's platform matches every node. */
function matchesPlatformField(wanted: string | undefined, found: string | undefined): boolean {
  return wanted === undefined || wanted === '' || wanted === found
}

function normaliseArchitecture(architecture: string | undefined): string | undefined {
  if (architecture === 'x86_64') return 'amd64'
  return architecture === 'aarch64' ? 'arm64' : architecture
}

/** Returns a check for nodes, or null if there are no constraints. Constraints that cannot be parsed never match. */
function prepareConstraints(template: ApiTaskSpec | undefined): ((node: Node) => boolean) | null {
  const texts = template?.Placement?.Constraints ?? []
  if (texts.length === 0) return null
  const parsed = parseConstraints(texts)
  return node => parsed.ok && nodeMeetsConstraints(node, parsed.constraints)
}

function nodeMeetsConstraints(node: Node, constraints: readonly Constraint[]): boolean {
  const { hostname, os, architecture, engineLabels } = node.description
  return meetsConstraints(
    {
      id: node.id,
      hostname,
      ip: node.status.address,
      role: node.role,
      platform: { os, architecture },
      labels: node.spec.labels,
      engineLabels,
    },
    constraints,
  )
}

/** Every engine has these drivers, so the filter does not check them. */
const BUILT_IN_VOLUME_DRIVERS = ['', 'local']
const NO_LOG_DRIVERS = ['', 'none']

/** Source: moby/swarmkit manager/scheduler/filter.go (PluginFilter) */
function findNeededPlugins(swarm: Swarm, task: Task): readonly NodePlugin[] {
  const plugins: NodePlugin[] = []
  for (const { Type, VolumeOptions } of task.spec.ContainerSpec?.Mounts ?? []) {
    const Name = VolumeOptions?.DriverConfig?.Name ?? ''
    if (Type === 'volume' && !BUILT_IN_VOLUME_DRIVERS.includes(Name)) plugins.push({ Type: 'Volume', Name })
  }
  for (const { Target = '' } of task.spec.Networks ?? []) {
    const Name = swarm.networks[Target]?.driver ?? ''
    if (Name !== '') plugins.push({ Type: 'Network', Name })
  }
  const logDriver = task.spec.LogDriver?.Name ?? ''
  if (!NO_LOG_DRIVERS.includes(logDriver)) plugins.push({ Type: 'Log', Name: logDriver })
  return plugins
}

/** A node that lists no log plugins at all passes for every log driver. */
function hasPlugins(node: Node, neededKeys: readonly string[]): boolean {
  const { keys, listsLogs } = indexPlugins(node.description.plugins ?? ENGINE_PLUGINS)
  return neededKeys.every(key => keys.has(key) || (!listsLogs && key.startsWith('Log ')))
}

const indexPlugins = memoize((plugins: readonly NodePlugin[]) => ({
  keys: new Set(plugins.map(pluginKey)),
  listsLogs: plugins.some(({ Type }) => Type === 'Log'),
}))

const pluginKey = ({ Type, Name }: NodePlugin): string => `${Type} ${addDefaultTag(Name)}`

function addDefaultTag(name: string): string {
  return name.includes(':') ? name : `${name}:latest`
}

const GROUP_PREFIX = 'group:'

function matchesMountSource(volume: ClusterVolume, source: string): boolean {
  return source.startsWith(GROUP_PREFIX) ? volume.group === source.slice(GROUP_PREFIX.length) : volume.name === source
}
