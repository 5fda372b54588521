import { isId, newRecord } from '../basics/objects.ts'
import { describeEngine, type EngineVersion, isVersionBelow } from '../simulator/state/engine-version.ts'
import { type Machine, newManagerState } from '../simulator/state/machine.ts'
import type { NodeDescription, NodePlugin, StoredNode } from '../simulator/state/objects.ts'
import type { Raft } from '../simulator/state/swarm.ts'
import type { ApiReading, ApiVersion } from '../swarm/api/info.ts'
import type { ApiGenericResource, ApiNode } from '../swarm/api/node.ts'
import { judgeVotes, type Vote } from '../swarm/cluster/managers/votes.ts'
import { readNode, readTopologies } from '../swarm/snapshot/node.ts'
import { asCount, asLabels, asList, asObject, asOneOf, asText } from '../swarm/snapshot/read-field.ts'
import type { ReadingClock } from './initial-swarm.ts'

type CopiedNodes = {
  readonly nodes: Record<string, StoredNode>
  /** By name. */
  readonly machines: Record<string, Machine>
  /** By node ID, for machines whose name differs from the hostname of their node. */
  readonly machineNameByNodeId: Record<string, string>
  readonly raft: Raft
}

type ReadingWithNodes = Pick<ApiReading, 'nodes' | 'info' | 'version'>

export const SWARM_KEY = 's0'

/**
 * Copies the nodes, and creates a machine for each, except for the old entry of a manager. The machine is off if a worker
 * is Down, or if a manager can't vote and is not Ready. A Ready one has no vote, but runs its tasks, as for up to 70 s after
 * its start. Two machines are always on: the leader's, and the one whose engine sent the
 * reading. The order in which raft members joined is unknown, so it is the order of the reading.
 */
export function copyNodes(
  { nodes: apiNodes, info, version }: ReadingWithNodes,
  clock: ReadingClock,
  nameMachine: NameMachine,
): CopiedNodes {
  const answeringNodeId = asText(asObject(info.Swarm).NodeID)
  const copied: CopiedNodes = {
    nodes: newRecord(),
    machines: newRecord(),
    machineNameByNodeId: newRecord(),
    raft: { members: newRecord(), leaderId: '', term: TERM, leaderSince: 0, unreachableNoticedAt: newRecord() },
  }
  const votes = judgeVotes(apiNodes.filter(entry => asObject(entry).ManagerStatus != null).map(readNode))
  for (const entry of apiNodes) {
    if (isId(asObject(entry).ID) && copied.nodes[entry.ID] === undefined)
      copyNode(
        copied,
        entry,
        { isAnswering: entry.ID === answeringNodeId, vote: votes.get(entry.ID), version },
        clock,
        nameMachine,
      )
  }
  for (const { membership } of Object.values(copied.machines)) {
    if (membership?.manager != null) membership.manager.leaderId = copied.raft.leaderId
  }
  return copied
}

const TERM = 1

/** `version`: of the engine that sent the reading. */
type NodeContext = { readonly isAnswering: boolean; readonly vote: Vote | undefined; readonly version: ApiVersion }

function copyNode(
  { nodes, machines, machineNameByNodeId, raft }: CopiedNodes,
  apiNode: ApiNode,
  { isAnswering, vote, version }: NodeContext,
  clock: ReadingClock,
  nameMachine: NameMachine,
): void {
  const node = toSimulatedNode(apiNode, clock)
  nodes[node.id] = node
  const { Leader, Reachability, Addr } = asObject(apiNode.ManagerStatus)
  const isMember = apiNode.ManagerStatus != null
  const isRunning = Leader === true || isAnswering
  const hasNoVote = !isRunning && vote?.canVote === false
  const isOff =
    !isRunning && (vote === undefined ? node.status.state === 'down' : hasNoVote && node.status.state !== 'ready')
  if (isMember) raft.members[node.id] = { address: asText(Addr) }
  if (hasNoVote && Reachability !== 'reachable') raft.unreachableNoticedAt[node.id] = 0
  if (Leader === true) raft.leaderId = node.id
  if (hasNoVote && vote?.successorId) return
  const machine = createMachine(
    node,
    nameMachine(node, name => machines[name] !== undefined),
    copyEngine(node.description.engineVersion, asObject(version), isAnswering),
    isOff,
    isMember,
  )
  if (hasNoVote && !isOff && machine.membership !== null) machine.membership.isManagerLost = true
  machines[machine.name] = machine
  if (machine.name !== node.description.hostname) machineNameByNodeId[node.id] = machine.name
}

/** Returns a unique name for the machine of a node. */
export type NameMachine = (node: StoredNode, isTaken: (name: string) => boolean) => string

/** A node that replaced a dead one may have the same hostname. */
export const nameAsHost: NameMachine = ({ id, description: { hostname } }, isTaken) =>
  hostname === '' || isTaken(hostname) ? `${hostname}#${id}` : hostname

function toSimulatedNode(apiNode: ApiNode, clock: ReadingClock): StoredNode {
  const spec = asObject(apiNode.Spec)
  const status = asObject(apiNode.Status)
  return {
    id: apiNode.ID,
    version: asCount(asObject(apiNode.Version).Index),
    createdAt: clock.at(apiNode.CreatedAt),
    updatedAt: clock.at(apiNode.UpdatedAt),
    spec: {
      name: asText(spec.Name),
      labels: asLabels(spec.Labels),
      role: asOneOf(spec.Role, ['worker', 'manager']),
      availability: asOneOf(spec.Availability, ['active', 'pause', 'drain']),
    },
    // The API does not show the current role. Raft members are managers.
    role: apiNode.ManagerStatus != null ? 'manager' : 'worker',
    description: readDescription(apiNode.Description),
    status: {
      state: asOneOf(status.State, ['unknown', 'down', 'ready', 'disconnected']),
      message: asText(status.Message),
      address: asText(status.Addr),
    },
  }
}

function readDescription(apiDescription: ApiNode['Description']): NodeDescription {
  const { Hostname, Platform, Resources, Engine } = asObject(apiDescription)
  const { NanoCPUs, MemoryBytes, GenericResources } = asObject(Resources)
  const { EngineVersion, Labels, Plugins } = asObject(Engine)
  const plugins = asList(Plugins).map(
    (plugin): NodePlugin => ({ Type: asText(asObject(plugin).Type), Name: asText(asObject(plugin).Name) }),
  )
  const generic = asList(GenericResources).filter(isGenericResource)
  const topologies = readTopologies(asObject(apiDescription))
  return {
    hostname: asText(Hostname),
    os: asText(asObject(Platform).OS),
    architecture: asText(asObject(Platform).Architecture),
    nanoCpus: asCount(NanoCPUs),
    memoryBytes: asCount(MemoryBytes),
    engineVersion: asText(EngineVersion),
    engineLabels: asLabels(Labels),
    plugins,
    ...(generic.length > 0 && { genericResources: generic }),
    ...(topologies.length > 0 && { topologies }),
  }
}

function isGenericResource(value: unknown): value is ApiGenericResource {
  return typeof value === 'object' && value !== null
}

/**
 * Only the answering engine reports its API versions. They can differ from those of its release, because the minimum is
 * a setting. Engines of the same version are presumed to have the same ones.
 */
function copyEngine(nodeVersion: string, reported: ApiVersion, isAnswering: boolean): EngineVersion {
  const version = (isAnswering && asText(reported.Version)) || nodeVersion
  // The version is sent in an HTTP header.
  const release = describeEngine(version.replace(/[^ -~]/g, '?'))
  if (!isAnswering && version !== reported.Version) return release
  const apiVersion = asApiVersion(reported.ApiVersion) ?? release.apiVersion
  const minimum = asApiVersion(reported.MinAPIVersion) ?? release.minApiVersion
  return { ...release, apiVersion, minApiVersion: isVersionBelow(apiVersion, minimum) ? apiVersion : minimum }
}

const asApiVersion = (value: unknown): string | undefined => /^\d+\.\d+$/.exec(asText(value))?.[0]

function createMachine(
  { id, description, status }: StoredNode,
  name: string,
  engine: EngineVersion,
  isOff: boolean,
  isManager: boolean,
): Machine {
  // Ready nodes have a session with the leader. All others must register first.
  const session = !isOff && status.state === 'ready' ? TERM : null
  return {
    name,
    address: status.address,
    os: description.os,
    architecture: description.architecture,
    nanoCpus: description.nanoCpus,
    memoryBytes: description.memoryBytes,
    engine,
    engineId: id,
    engineLabels: description.engineLabels,
    descriptionOverride: description,
    power: isOff ? 'off' : 'on',
    isUnresponsive: isOff,
    isNetworkCut: false,
    membership: {
      swarm: SWARM_KEY,
      nodeId: id,
      state: 'active',
      manager: isManager ? newManagerState({ term: TERM }) : null,
      session,
      ...(!isOff && status.state === 'down' && { isAgentLost: true }),
    },
    bootsUntil: null,
    images: newRecord(),
    pulls: newRecord(),
    containers: newRecord(),
    pendingReports: newRecord(),
    tasks: newRecord(),
    events: [],
  }
}
