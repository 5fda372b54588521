import { removePort } from '../rules/subnets.ts'
import { isTerminal } from '../rules/task-states.ts'
import type { Node } from '../snapshot/node.ts'
import { asList, asObject, asText } from '../snapshot/read-field.ts'
import type { NetworkNode } from './network-fault.ts'
import { isServing, type NetworkTask, type Overlay } from './topology.ts'

/**
 * The part of `GET /networks/ID?verbose=true` that comes from the node's own gossip database.
 * Source: moby/moby daemon/network.go (buildPeerInfoResources, buildServiceAttachments)
 */
export type ApiNetworkTable = {
  readonly Peers?: readonly { readonly IP?: string }[] | null
  readonly Services?: Readonly<Record<string, { readonly Tasks?: readonly ApiTableTask[] | null }>> | null
}

type ApiTableTask = { readonly Name?: string; readonly EndpointIP?: string }

/** `peers`: the advertised addresses of nodes. */
export type NetworkTable = { readonly peers: ReadonlySet<string>; readonly entries: readonly TableEntry[] }

type TableEntry = { readonly service: string; readonly name: string; readonly taskId: string; readonly address: string }

/** `null` for an answer from the manager's store. Plain containers have no service, and are left out. Never throws. */
export function readNetworkTable({ Peers, Services }: ApiNetworkTable): NetworkTable | null {
  if (asList(Peers).length === 0) return null
  const entries = Object.entries(asObject(Services)).flatMap(([service, value]) =>
    asList(service === '' ? [] : asObject(value).Tasks).map(task => {
      const { Name, EndpointIP } = asObject(task)
      const parts = asText(Name).split('.')
      return { service, name: parts.slice(0, -1).join('.'), taskId: parts.at(-1) ?? '', address: asText(EndpointIP) }
    }),
  )
  return { peers: new Set(asList(Peers).map(peer => asText(asObject(peer).IP))), entries }
}

/** A difference between the table of one node and the manager's data. */
export type TableDifference = {
  /** `unidentified`: the table has peers with unknown addresses, and this node may be one of them. */
  readonly kind: 'no-table' | 'unidentified' | 'missing-peer' | 'missing-task' | 'stale-address'
  readonly networkId: string
  /** The peer, or the node of the task. The table's own node if there is none. */
  readonly nodeId: string
  readonly task: { readonly id: string; readonly label: string; readonly service: string } | null
}

/**
 * The differences that continue those of the last reading of the same node. A missing table stands for its peers, and a
 * missing peer for its tasks: after a port has opened, the peers return long before their tasks.
 */
export function findLastingDifferences(
  last: readonly TableDifference[],
  next: readonly TableDifference[],
): readonly TableDifference[] {
  const keys = new Set(
    last.flatMap(({ kind, networkId, nodeId, task }) => ['', nodeId, task?.id].map(id => `${kind} ${networkId} ${id}`)),
  )
  return next.filter(({ kind, networkId, nodeId, task }) => {
    const had = (earlier: TableDifference['kind'], id: string): boolean => keys.has(`${earlier} ${networkId} ${id}`)
    return (
      had(kind, task?.id ?? nodeId) ||
      had('no-table', '') ||
      (kind === 'missing-task' && had('missing-peer', nodeId)) ||
      (kind === 'missing-peer' && had('missing-task', nodeId))
    )
  })
}

/**
 * `advertised`: the addresses that nodes report for themselves, by node ID. The manager has only the address from which
 * a worker connects, which differs behind NAT and on machines with several interfaces.
 */
export type NodeAddresses = { readonly nodes: readonly Node[]; readonly advertised: ReadonlyMap<string, string> }

/** The tasks of a missing peer are not listed again. */
export function compareTable(
  owner: NetworkNode,
  overlay: Overlay,
  table: NetworkTable | null,
  { nodes, advertised }: NodeAddresses,
): readonly TableDifference[] {
  const networkId = overlay.network.id
  if (table === null) return [{ kind: 'no-table', networkId, nodeId: owner.id, task: null }]
  const addressOf = ({ id, manager, address }: Node): string =>
    advertised.get(id) ?? (manager === null ? address : removePort(manager.address))
  const known = new Set(nodes.map(addressOf))
  const hasStrangers = [...table.peers].some(address => !known.has(address))
  const findAbsence = (node: NetworkNode): 'unidentified' | 'missing-peer' | null => {
    if (node === owner || table.peers.has(addressOf(node))) return null
    return hasStrangers && !advertised.has(node.id) ? 'unidentified' : 'missing-peer'
  }
  const isCutOff = ({ node }: NetworkTask): boolean => node !== undefined && findAbsence(node) === 'missing-peer'

  const peers = [...overlay.members].flatMap((node): readonly TableDifference[] => {
    const kind = findAbsence(node)
    return kind === null ? [] : [{ kind, networkId, nodeId: node.id, task: null }]
  })
  const listedIds = new Set(table.entries.map(({ taskId }) => taskId))
  const missing = [...overlay.tasks.values()]
    .filter(placed => isServing(placed) && !listedIds.has(placed.task.id) && !isCutOff(placed))
    .map(({ task: { id, nodeId }, name, service, addressByNetwork }): TableDifference => {
      const task = { id, label: `${name} (${addressByNetwork.get(networkId)})`, service: service.name }
      return { kind: 'missing-task', networkId, nodeId, task }
    })
  const stale = table.entries.flatMap(({ taskId: id, name, service, address }): readonly TableDifference[] => {
    const placed = overlay.tasks.get(id)
    // A node that is down may still run its containers. It is then still a peer.
    const isCurrent =
      placed?.addressByNetwork.get(networkId) === address &&
      !isTerminal(placed.task.state) &&
      !(placed.node?.state === 'down' && isCutOff(placed))
    const task = { id, label: `${placed?.name ?? name} (${address})`, service }
    return isCurrent ? [] : [{ kind: 'stale-address', networkId, nodeId: (placed?.node ?? owner).id, task }]
  })
  return [...peers, ...missing, ...stale]
}
