import { compareNaturally } from '../../basics/text.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { Cluster, ClusterNode, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { findZone, listZoneLabels } from '../../swarm/cluster/managers/quorum.ts'
import { type Node, readNode } from '../../swarm/snapshot/node.ts'
import { selectNodes } from '../values/select-nodes.ts'

/** Nodes that fail together. `name`: `w2`, `zone a`, or the user's words; untrusted text. */
export type Outage = {
  readonly kind: 'node' | 'zone' | 'named'
  readonly name: string
  readonly nodes: readonly NodeIdentity[]
}

/** Each node, then each zone. A zone with all nodes needs `hasSoleZone`, because no swarm survives its loss. */
export function listSingleOutages(
  cluster: Cluster,
  zoneLabel: string,
  { hasSoleZone = false } = {},
): readonly Outage[] {
  const nodes = listWorkingNodes(cluster)
  const zones = [...Map.groupBy(nodes, ({ node }) => findZone(node, listZoneLabels(zoneLabel)))]
    .filter(([zone, members]) => zone !== '' && (hasSoleZone || members.length < nodes.length))
    .toSorted(([one], [other]) => compareNaturally(one, other))
  return [
    ...nodes.map(entry => createOutage('node', entry.name, [entry])),
    ...zones.map(([zone, members]) => createOutage('zone', `zone ${zone}`, members)),
  ]
}

/** All outages if there are no words, and else one of the named nodes. Returns a mistake as a sentence. */
export function selectOutages(
  words: readonly string[],
  cluster: Cluster,
  zoneLabel: string,
): readonly Outage[] | string {
  if (words.length === 0) return listSingleOutages(cluster, zoneLabel)
  const named = selectNodes(words, cluster)
  if (typeof named === 'string') return named
  const nodes = listWorkingNodes(cluster).filter(entry => named.includes(entry))
  const name = [...new Set(words)].join(' ')
  return nodes.length === 0 ? `${name} is already down: name a node that is up` : [createOutage('named', name, nodes)]
}

/** A copy of the swarm starts without the other nodes: workers that are down, and managers that neither vote nor are Ready. */
export function listWorkingNodes({ nodes, quorum }: Cluster): readonly ClusterNode[] {
  const members = new Map(quorum.members.map(member => [member.nodeId, member]))
  return nodes.filter(({ node }) => {
    const member = members.get(node.id)
    if (member === undefined) return node.state !== 'down'
    return member.canVote || (node.state === 'ready' && member.successor === null)
  })
}

/**
 * Marks the nodes as Ready that are registering with the leader, as all do after an election. In a copy they would have
 * no heartbeat timeout, so their loss would never be detected.
 */
export const assumeReconnected = (reading: ApiReading): ApiReading => ({
  ...reading,
  nodes: reading.nodes.map(node =>
    isReconnecting(readNode(node)) ? { ...node, Status: { ...node.Status, State: 'ready' } } : node,
  ),
})

export const isReconnecting = ({ state, manager }: Node): boolean =>
  state !== 'ready' && state !== 'down' && manager?.reachability !== 'unreachable'

const createOutage = (kind: Outage['kind'], name: string, nodes: readonly ClusterNode[]): Outage => ({
  kind,
  name,
  nodes: nodes.map(entry => ({ nodeId: entry.node.id, name: entry.name })),
})
