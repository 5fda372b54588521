/* A node that is added or labelled for one service also takes the tasks of others. */

import { memoize, memoizeText } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts } from '../../swarm/cluster/data/local-data.ts'
import { findAllowedNodes, isTiedToNode, needsLabel } from '../../swarm/cluster/placement/placement.ts'
import { hasServiceRun } from '../../swarm/cluster/placement/replacement.ts'

/** Whether the service has local data, and may have worked before. */
export const mayHaveData = memoize(
  (entry: ClusterService): boolean => findNodeLocalMounts(entry.service).length > 0 && hasServiceRun(entry),
)

/** The services with data that these constraints hold on their nodes. Any later restart may move them to one more such node. */
export const listUntiedServices = (constraints: readonly string[], cluster: Cluster): readonly ClusterService[] =>
  listMovableServices(cluster).held.filter(
    entry =>
      entry.service.constraints.some(text => isAmong(text, constraints)) && mayAdmit(entry, constraints, cluster),
  )

/** The services whose pending tasks may start on a new node that meets these constraints. */
export const listWaitingServices = (constraints: readonly string[], cluster: Cluster): readonly ClusterService[] =>
  listMovableServices(cluster).waiting.filter(entry => mayAdmit(entry, constraints, cluster))

export const adviseAgainstNewNode = (endangered: readonly ClusterService[]): string =>
  `Don't add or label a node while ${formatList(endangered.map(({ service }) => service.name))} could start empty there`

const listMovableServices = memoize(({ services, nodes }: Cluster) => {
  const movable = services.filter(({ service }) => service.mode.kind === 'replicated' && !isTiedToNode(service))
  const isHeld = ({ service, desired }: ClusterService): boolean =>
    needsLabel(service) || findAllowedNodes(service, nodes).length <= desired
  return {
    held: movable.filter(mayHaveData).filter(isHeld),
    waiting: movable.filter(({ slots }) => slots.some(({ liveTask }) => liveTask?.state === 'pending')),
  }
})

/** Whether one more node that meets these constraints may also meet the other ones of the service. */
function mayAdmit({ service }: ClusterService, constraints: readonly string[], { nodes }: Cluster): boolean {
  const rest = { ...service, constraints: service.constraints.filter(text => !isAmong(text, constraints)) }
  if (namesRole(constraints) && namesRole(rest.constraints)) return false
  // A new node has no other label, but a node that gets the missing one may have the others.
  return !needsLabel(rest) || findAllowedNodes(rest, nodes).length > findAllowedNodes(service, nodes).length
}

const namesRole = (constraints: readonly string[]): boolean =>
  constraints.some(text => normalise(text).startsWith('node.role'))

const isAmong = (text: string, constraints: readonly string[]): boolean =>
  constraints.some(other => normalise(other) === normalise(text))

const normalise = memoizeText(text =>
  text
    .replaceAll(' ', '')
    .toLowerCase()
    .replace('role!=manager', 'role==worker')
    .replace('role!=worker', 'role==manager'),
)
