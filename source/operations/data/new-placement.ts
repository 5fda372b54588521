import { memoize } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { sortVolumes } from '../../swarm/cluster/data/node-volumes.ts'
import type { NodeBindings } from '../../swarm/cluster/placement/node-bindings.ts'
import {
  findBindings,
  formatHostPorts,
  isWorkerEntry,
  listSolePorts,
} from '../../swarm/cluster/placement/node-bindings.ts'
import { canTakeTasks, findAllowedNodes, findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatKeepOnNodeCommand, formatNodeConstraint } from '../changes/docker-command.ts'
import { formatUpdateSideEffects } from '../consequences/any-update.ts'
import { createClauseRisk, type Risk, warning } from '../risks/risk.ts'
import { describeLastingShortage } from '../risks/service-risks.ts'
import { explainWorkerSocket } from './moved-bindings.ts'
import { findDataOfService } from './service-data.ts'

/** A node as it is after a change of its role or labels. */
type ChangedNode = { readonly name: string; readonly node: Node }

/**
 * Explains the harm that a change allows later, because the constraints allow other nodes afterwards. Pipelines and crashes
 * move tasks without a confirmation. `nodes`: all nodes afterwards. `next`: the service afterwards.
 */
export function explainNewPlacement(
  entry: ClusterService,
  next: Service,
  nodes: readonly ChangedNode[],
  cluster: Cluster,
): readonly Risk[] {
  const untied = findUntied(entry, next, nodes, cluster)
  return [
    ...(untied === null ? [] : [explainUntied(untied, cluster)]),
    ...explainNewWorkers(entry, next, nodes, cluster),
  ]
}

/** Warns if a global service loses its last node. A plan does not, because its tasks end as intended. */
export function explainLastNode(entry: ClusterService, next: Service, nodes: readonly ChangedNode[]): readonly Risk[] {
  const isGlobalServer = entry.service.mode.kind === 'global' && entry.kind === 'server' && entry.running > 0
  const keepsTask = ({ node }: ChangedNode): boolean =>
    canTakeTasks(node) || entry.slots.some(({ isRunning, key }) => isRunning && key === node.id)
  if (!isGlobalServer || findAllowedNodes(next, nodes).some(keepsTask)) return []
  const cause = 'no available node meets its constraints'
  return [describeLastingShortage(entry.service, { running: 0, desired: entry.desired }, { one: cause, many: cause })]
}

/** Warns if a change of nodes leaves a service no spare one. `nodes`: all nodes afterwards. */
export function explainLostSpareNode(
  entry: ClusterService,
  nodes: readonly ChangedNode[],
  cluster: Cluster,
): readonly Risk[] {
  const { service, kind, desired } = entry
  if (kind !== 'server' || service.mode.kind !== 'replicated' || desired === 0 || service.constraints.length === 0)
    return []
  const [last, second] = findEligibleNodes(service, nodes)
  if (last === undefined || second !== undefined || findEligibleNodes(service, cluster.nodes).length < 2) return []
  return [
    createClauseRisk(
      'warning',
      'last-node',
      service,
      `only ${last.name} can run it afterwards, so it has no spare node`,
    ),
  ]
}

/** A service with local data or a host port. Its constraints allowed only `home`, and also allow `others` afterwards. */
type UntiedService = Pick<NodeBindings, 'data' | 'ports'> & {
  readonly entry: ClusterService
  readonly home: ClusterNode
  readonly others: readonly string[]
  /** Its constraints change, not only the nodes. */
  readonly isByEdit: boolean
}

function findUntied(
  entry: ClusterService,
  next: Service,
  nodes: readonly ChangedNode[],
  cluster: Cluster,
): UntiedService | null {
  const { data, ports } = findBindings(entry, cluster, next)
  // With several tasks, a service needs more nodes for its port, or for the replicas that wait.
  const hasSolePort = ports.length > 0 && listSolePorts(entry, cluster).length > 0
  const needsNodes = entry.desired > 1 && entry.isBelowTarget
  const isBound = (data.length > 0 || hasSolePort) && !needsNodes
  if (!isBound || entry.kind === 'job') return null
  const [home, second] = findAllowedNodes(entry.service, cluster.nodes)
  if (home === undefined || second !== undefined) return null
  const placeIds = findDataOfService(entry, cluster)?.placeIds ?? []
  const hasRunOnlyElsewhere = placeIds.length > 0 && !placeIds.includes(home.node.id)
  if (hasRunOnlyElsewhere) return null
  // More tasks are the purpose of a new placement for a global service, or for more replicas with a host port.
  const wantsNodes = next.mode.kind !== 'replicated' || (data.length === 0 && next.mode.replicas > 1)
  const allowedAsBefore = findAllowedNodes(entry.service, nodes)
  const allowed = findAllowedNodes(next, wantsNodes ? allowedAsBefore : nodes)
  const successorId = findRejoinedNode(home.node.id, cluster)?.node.id
  const otherNodes = allowed.filter(({ node }) => node.id !== home.node.id && node.id !== successorId)
  const { left } = sortVolumes(data, { from: [home.node.id], to: otherNodes.map(({ node }) => node.id) }, cluster)
  if (left.length === 0 && !hasSolePort) return null
  const others = otherNodes.map(({ name }) => name)
  const isByEdit = allowed.some(node => !allowedAsBefore.includes(node))
  return others.length > 0 && others.length < allowed.length
    ? { entry, home, others, isByEdit, data: left, ports }
    : null
}

function explainUntied(untied: UntiedService, cluster: Cluster): Risk {
  const { entry, home, others } = untied
  const { id, name } = entry.service
  const allow = `constraints then also allow ${formatList(others)}`
  const [harm, constraint] = [formatLaterHarm(untied), formatNodeConstraint(home.node.id, cluster)]
  const risk = {
    ...warning('untied', entry, `${name} ${harm}: its ${allow}`),
    cause: { one: `its ${allow}`, many: `their ${allow}` },
  }
  // The edit would remove a constraint that is added first.
  if (untied.isByEdit) return { ...risk, clause: `${harm}: the new spec needs the constraint ${constraint}` }
  const effects = formatUpdateSideEffects(entry, cluster)
  return {
    ...risk,
    clause: `${harm}: first add the constraint ${constraint}, ${ALSO_AT_SOURCE}`,
    remedy: {
      text: `To keep ${name} on ${home.name}, first add this constraint, ${ALSO_AT_SOURCE}${effects && `. ${effects}`}:`,
      command: formatKeepOnNodeCommand(id, home.node.id, cluster),
    },
  }
}

/** The next deploy sends the whole spec, and so removes a constraint that only Swarm has. */
export const ALSO_AT_SOURCE = 'also in the stack file or deploy tool'

function formatLaterHarm({ entry, home, data, ports }: UntiedService): string {
  if (entry.service.mode.kind === 'global') return `gets more tasks, without its data on ${home.name}`
  if (data.length === 0) return `may later take ${formatHostPorts(ports)} away from ${home.name}`
  return `may later leave its data on ${home.name}${ports.length > 0 ? `, and take ${formatHostPorts(ports)} away` : ''}`
}

/** The first step of advice that adds managers without naming them. `null` if no service needs that. */
export const adviseTiesBeforeNewManager = memoize((cluster: Cluster): string | null => {
  const { node } = cluster.nodes.find(entry => !isWorkerEntry(entry)) ?? {}
  if (node === undefined) return null
  const added = { name: '', node: { ...node, id: 'new', hostname: '', address: '', labels: {}, engineLabels: {} } }
  const nodes = [...cluster.nodes, added]
  const untied = cluster.services.flatMap(entry => findUntied(entry, entry.service, nodes, cluster) ?? [])
  const ties = [...Map.groupBy(untied, ({ home }) => home.node.id)].map(
    ([id, group]) =>
      `${formatNodeConstraint(id, cluster)} to ${formatList(group.map(({ entry }) => entry.service.name))}`,
  )
  return ties.length === 0
    ? null
    : `First add the constraint ${ties.join(', and ')}, ${ALSO_AT_SOURCE}: on a new manager, a task has neither its data nor its address`
})

/** Covers a task whose node is demoted, and a service that no worker could run before. */
function explainNewWorkers(
  entry: ClusterService,
  next: Service,
  nodes: readonly ChangedNode[],
  cluster: Cluster,
): readonly Risk[] {
  if (!findBindings(entry, cluster, next).needsManager) return []
  const workers = findAllowedNodes(next, nodes).filter(isWorkerEntry)
  const hasTask = ({ node }: ChangedNode): boolean => entry.slots.some(({ liveTask }) => liveTask?.nodeId === node.id)
  const wasOnlyOnManagers = !findAllowedNodes(entry.service, cluster.nodes).some(isWorkerEntry)
  const isDemoted = ({ node }: ChangedNode): boolean => cluster.nodeById.get(node.id)?.node.manager !== null
  return explainWorkerSocket(entry, wasOnlyOnManagers ? workers : workers.filter(isDemoted).filter(hasTask))
}
