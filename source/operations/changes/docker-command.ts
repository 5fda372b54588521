import { memoize } from '../../basics/memoize.ts'
import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { parseConstraints } from '../../swarm/rules/constraints.ts'

/** `docker node …` for these nodes. */
export const formatNodeCommand = (words: readonly ShellWord[], nodeIds: readonly string[], cluster: Cluster): string =>
  formatShellCommand(
    ['docker', 'node', ...words],
    nodeIds.map(id => nodeWord(id, cluster)),
  )

/** `docker service …` for this service. */
export const formatServiceCommand = (words: readonly ShellWord[], serviceId: string, cluster: Cluster): string =>
  formatShellCommand(['docker', 'service', ...words], [formatServiceArgument(serviceId, cluster)])

/** Swarm ensures that the names of services are unique and have only safe characters, but a broken server may not. */
export const formatServiceArgument = (serviceId: string, cluster: Cluster): string =>
  nameOrId(cluster.serviceById.get(serviceId)?.service.name ?? '', serviceId)

function nodeWord(nodeId: string, cluster: Cluster): string {
  const hostname = cluster.nodeById.get(nodeId)?.node.hostname ?? ''
  const others = cluster.nodes.filter(({ node }) => node.id !== nodeId)
  const isAmbiguous = others.some(({ node }) => node.hostname === hostname || node.id === hostname)
  // The CLI replaces `self` with the node that it is connected to.
  return nameOrId(isAmbiguous || hostname === 'self' ? '' : hostname, nodeId)
}

/** Limits a service to a node. */
export function formatKeepOnNodeCommand(
  serviceId: string,
  nodeId: string,
  cluster: Cluster,
  flags: readonly string[] = [],
): string {
  return formatServiceCommand(
    ['update', ...flags, '--constraint-add', formatNodeConstraint(nodeId, cluster)],
    serviceId,
    cluster,
  )
}

/** Swarm ignores upper and lower case in host names. */
export function formatNodeConstraint(nodeId: string, cluster: Cluster): string {
  const hostname = cluster.nodeById.get(nodeId)?.node.hostname ?? ''
  const byName = `node.hostname==${hostname}`
  const isUnique = nodesByHostname(cluster.nodes).get(hostname.toLowerCase())?.length === 1
  return isUnique && parseConstraints([byName]).ok ? byName : `node.id==${nodeId}`
}

const nodesByHostname = memoize((nodes: Cluster['nodes']) =>
  Map.groupBy(nodes, ({ node }) => node.hostname.toLowerCase()),
)

/** Returns the ID if the CLI would read the name as an option, or if users can't see or type the whole name. */
const nameOrId = (name: string, id: string): string => (/^[ -~]+$/.test(name) && !name.startsWith('-') ? name : id)
