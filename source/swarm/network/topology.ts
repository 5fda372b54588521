import { parseTime } from '../../basics/durations.ts'
import { compareNaturally, sortUnique } from '../../basics/text.ts'
import type { ApiReading } from '../api/info.ts'
import type { ApiTask } from '../api/task.ts'
import { DEFAULT_DATA_PATH_PORT } from '../rules/overlay.ts'
import { isSwarmOverlay, type Network } from '../snapshot/network.ts'
import { type Node, readNode } from '../snapshot/node.ts'
import { asCount, asList, asObject, asText } from '../snapshot/read-field.ts'
import { readService, type Service } from '../snapshot/service.ts'
import { formatTaskName, readTask, type Task } from '../snapshot/task.ts'
import { type CheckScope, isNetworkNamed } from './network-check.ts'
import type { NetworkNode } from './network-fault.ts'
import { PROBE_LABEL } from './probes.ts'

/** The manager's data about the nodes and networks of a check. Unlike a snapshot, it has the addresses of the tasks. */
export type NetworkTopology = {
  readonly takenAt: number
  readonly selfId: string
  readonly dataPathPort: number
  readonly nodes: readonly NetworkNode[]
  /** Also the nodes that are not checked. */
  readonly allNodes: readonly Node[]
  /** Also the networks that are not checked. */
  readonly networks: readonly Network[]
  readonly overlays: readonly Overlay[]
  /** The tasks of all services. */
  readonly tasks: readonly NetworkTask[]
}

/** `members`: the nodes that must have a table of this network. `tasks`: by ID, including ended ones. */
export type Overlay = {
  readonly network: Network
  readonly members: ReadonlySet<NetworkNode>
  readonly tasks: ReadonlyMap<string, NetworkTask>
}

export type NetworkTask = {
  readonly task: Task
  readonly name: string
  readonly service: Service
  /** `undefined` if the node is not part of the check. */
  readonly node: NetworkNode | undefined
  readonly addressByNetwork: ReadonlyMap<string, string>
}

export function buildTopology(reading: ApiReading, networks: readonly Network[], scope: CheckScope): NetworkTopology {
  const known = new Map<string, Node>(reading.nodes.map(raw => [raw.ID, readNode(raw)]))
  const nodes = scope.nodes.flatMap(({ id, name }) => {
    const node = known.get(id)
    return node === undefined ? [] : { ...node, name }
  })
  const tasks = placeTasks(reading, nodes)
  const { NodeID, Cluster } = asObject(reading.info.Swarm)
  const isChecked = (network: Network): boolean =>
    scope.network === null ? !(PROBE_LABEL in network.labels) : isNetworkNamed(network, scope.network)
  return {
    takenAt: parseTime(asText(reading.info.SystemTime)),
    selfId: asText(NodeID),
    dataPathPort: asCount(asObject(Cluster).DataPathPort) || DEFAULT_DATA_PATH_PORT,
    nodes,
    allNodes: [...known.values()],
    networks,
    overlays: networks
      .filter(network => isSwarmOverlay(network) && isChecked(network))
      .toSorted((one, other) => compareNaturally(one.name, other.name))
      .map(network => buildOverlay(network, nodes, tasks))
      .filter(
        ({ network, tasks: own }) =>
          own.size > 0 || network.isIngress || network.isAttachable || scope.network !== null,
      ),
    tasks,
  }
}

/** A task enters the tables when it is healthy, and leaves them before it stops. */
export const isServing = (placed: NetworkTask): placed is NetworkTask & { readonly node: NetworkNode } =>
  isAttached(placed) && placed.task.state === 'running'

/** A task that waits for its health check uses the network too, and may wait because of it. */
const isAttached = (placed: NetworkTask): placed is NetworkTask & { readonly node: NetworkNode } =>
  ['starting', 'running'].includes(placed.task.state) &&
  placed.task.desired === 'running' &&
  placed.node?.state === 'ready'

/** By network ID, without the prefix length. */
export function readTaskAddresses({ NetworksAttachments }: Partial<ApiTask>): ReadonlyMap<string, string> {
  return new Map(
    asList(NetworksAttachments).flatMap(attachment => {
      const { Network, Addresses } = asObject(attachment)
      const [address = ''] = asText(asList(Addresses)[0]).split('/')
      return address === '' ? [] : [[asText(asObject(Network).ID), address]]
    }),
  )
}

/** The services with a task at one end of these pairs, in a network that both ends use. */
export function listServicesBetween(
  overlays: readonly Overlay[],
  pairs: readonly { readonly from: NetworkNode; readonly to: NetworkNode }[],
): readonly string[] {
  const names = overlays.flatMap(({ members, tasks }) => {
    const ends = new Set(pairs.flatMap(({ from, to }) => (members.has(from) && members.has(to) ? [from, to] : [])))
    return [...tasks.values()]
      .filter(task => isAttached(task) && ends.has(task.node))
      .map(({ service }) => service.name)
  })
  return sortUnique(names)
}

function placeTasks({ services, tasks }: ApiReading, nodes: readonly NetworkNode[]): readonly NetworkTask[] {
  const nodeById = new Map(nodes.map(node => [node.id, node]))
  const serviceById = new Map(services.map(raw => [raw.ID, { service: readService(raw) }]))
  return tasks.flatMap(raw => {
    const task = readTask(raw)
    const service = serviceById.get(task.serviceId)?.service
    if (service === undefined) return []
    const name = formatTaskName(task, { nodeById, serviceById })
    return { task, name, service, node: nodeById.get(task.nodeId), addressByNetwork: readTaskAddresses(raw) }
  })
}

/** Every node is part of the ingress network. */
function buildOverlay(network: Network, nodes: readonly NetworkNode[], all: readonly NetworkTask[]): Overlay {
  const tasks = all.filter(({ addressByNetwork }) => addressByNetwork.has(network.id))
  const used = new Set(tasks.filter(isAttached).map(({ node }) => node))
  return {
    network,
    members: new Set(nodes.filter(node => (network.isIngress ? node.state === 'ready' : used.has(node)))),
    tasks: new Map(tasks.map(placed => [placed.task.id, placed])),
  }
}
