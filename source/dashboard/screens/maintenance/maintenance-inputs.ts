import { LIMITS } from '../../../basics/limits.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { MaintenanceInput, WorkInput } from '../../../operations/maintenance/action.ts'
import { isBeforeDrain } from '../../../operations/maintenance/check-access.ts'
import type { CheckedHealth } from '../../../operations/maintenance/check-health.ts'
import { type CheckedInventory, listMovesFromNode } from '../../../operations/maintenance/check-inventory.ts'
import type { NodePlan } from '../../../operations/maintenance/check-node.ts'
import { findCurrentNode, type Maintenance } from '../../../operations/maintenance/maintenance.ts'
import {
  type InventoryNeeds,
  listInventoryNeeds,
  NO_INVENTORY_NEEDS,
} from '../../../operations/risks/inventory-risks.ts'
import type { ServiceMove } from '../../../operations/risks/service-moves.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../../swarm/cluster/data/inventory.ts'
import { listReachableHosts } from '../../state/hosts.ts'
import { lacksRegistryAnswer } from '../../state/inventory.ts'
import { isStale } from '../../state/last-known.ts'
import { findNodeProblem } from '../../state/node-reports.ts'
import { MAX_READ_NODES } from '../../state/node-requests.ts'
import { NO_WORK_SESSION } from '../../state/node-work.ts'
import type { Reading } from '../../state/observations.ts'
import { MAX_DRAIN_PLAN_WAIT_MS } from '../../state/operations.ts'
import { findAwaitedManager } from '../../state/planned-outage.ts'
import type { State } from '../../state/state.ts'

/** The cluster as it was read, and data that only this session has. */
export function maintenanceInputOf(state: State, { cluster, receivedAt }: Reading): MaintenanceInput {
  return {
    cluster,
    readAt: receivedAt,
    otherHostCount: listReachableHosts(state).length - 1,
    apiVersion: state.settings.apiVersion ?? undefined,
    nodePlan: findNodePlan(state),
    health: findCheckedHealth(state),
    inventory: findCheckedInventory(state),
    isSwarmSilent: isStale(state),
    awaitedManagerId: findAwaitedManager(state)?.node.id ?? null,
    session: workInputOf(state, cluster, receivedAt),
  }
}

function workInputOf({ swarm: { maintenance, polling }, now }: State, cluster: Cluster, readAt: number): WorkInput {
  const { run } = maintenance
  const { machines, command, wait } = run?.session ?? NO_WORK_SESSION
  const isCurrent =
    run !== null && command !== null && command.nodeId === findCurrentNode(run.maintenance, cluster)?.nodeId
  return {
    findStatus: nodeId => machines.get(nodeId)?.status ?? null,
    command: isCurrent ? (command.requestId === null ? 'permitted' : 'running') : 'none',
    waitedMs: now - wait.since,
    isReadingFresh: polling.link.kind === 'live' && readAt > wait.since,
  }
}

function findNodePlan({ swarm: { maintenance }, now }: State): NodePlan | null {
  const request = maintenance.run?.planRequest ?? null
  if (request === null || request.manner !== maintenance.run?.maintenance.manner) return null
  const { nodeId, requestId, plan, requestedAt } = request
  const isAwaited = plan === null && requestId !== null && now < requestedAt + MAX_DRAIN_PLAN_WAIT_MS
  return { nodeId, plan: isAwaited ? 'awaited' : plan }
}

/** The nodes whose health the checks use: those that wait for their maintenance, then those that may get their tasks. */
export function listNodesToCheck({ swarm: { reading, maintenance } }: State): readonly string[] {
  const nodes = maintenance.run?.maintenance.nodes ?? []
  const waiting = nodes.filter(isBeforeDrain).map(({ nodeId }) => nodeId)
  if (reading === null || waiting.length === 0) return []
  const { cluster } = reading
  const active = cluster.nodes.flatMap(({ node }) => (node.availability === 'active' ? node.id : []))
  const isUp = (id: string) => (cluster.nodeById.get(id)?.node.state ?? 'down') !== 'down'
  return [...new Set([...waiting, ...active])].filter(isUp).slice(0, MAX_READ_NODES)
}

/** After this time the maintenance continues without the nodes that have not answered. */
const MAX_NODE_WAIT_MS = 8_000

/** The nodes are read every two minutes while a check needs them. */
const MAX_HEALTH_AGE_MS = 3 * MINUTE_MS

function findCheckedHealth(state: State): CheckedHealth {
  const byNode = new Map(
    [...state.swarm.nodeReports.health].flatMap(([id, { at, value }]) =>
      state.now - at < MAX_HEALTH_AGE_MS && findNodeProblem(state, id, 'health') === null ? [[id, value] as const] : [],
    ),
  )
  const isUnread = (id: string) => !byNode.has(id) && findNodeProblem(state, id, 'health') === null
  return { byNode, isAwaited: mayWaitForNodes(state) && listNodesToCheck(state).some(isUnread) }
}

const mayWaitForNodes = ({ now, swarm }: State): boolean =>
  now < (swarm.maintenance.run?.changedAt ?? 0) + MAX_NODE_WAIT_MS

/** The images and nodes that decide the risks of the next drains. A maintenance logs in to the nodes by itself. */
export function listMaintenanceNeeds({ swarm: { reading, maintenance, inventory } }: State): InventoryNeeds {
  if (reading === null || maintenance.run === null) return NO_INVENTORY_NEEDS
  return listNeedsOfDrains(maintenance.run.maintenance, reading.cluster, inventory.registry)
}

const listNeedsOfDrains = memoizeLast((maintenance: Maintenance, cluster: Cluster, registry: Inventory['registry']) => {
  const { images, nodeIds } = listInventoryNeeds(listNextMoves(maintenance, cluster), cluster, registry)
  return { images, nodeIds: nodeIds.slice(0, MAX_READ_NODES) }
})

export const listNextMoves = ({ nodes }: Maintenance, cluster: Cluster): readonly ServiceMove[] =>
  nodes
    .filter(isBeforeDrain)
    .slice(0, MAX_CHECKED_NODES)
    .flatMap(({ nodeId }) => cluster.nodeById.get(nodeId) ?? [])
    .flatMap(entry => listMovesFromNode(entry, cluster))

/** The checks of one node examine all others. */
export const MAX_CHECKED_NODES = 30

function findCheckedInventory(state: State): CheckedInventory {
  const { inventory: known } = state.swarm
  const { images, nodeIds } = listMaintenanceNeeds(state)
  const isUnread = (id: string) => !known.nodes.has(id) && findNodeProblem(state, id, 'inventory') === null
  const isAsked = (image: string): boolean => {
    const { status, at = 0 } = known.registry.get(image) ?? {}
    return status === 'asked' && state.now < at + LIMITS.callsMs.imageLookup
  }
  const isIncomplete = nodeIds.some(isUnread) || lacksRegistryAnswer(known, images)
  // Waits longer for a registry than for a node, because a slow failure to connect shows that the image can't be pulled.
  return { known, isAwaited: (isIncomplete && mayWaitForNodes(state)) || images.some(isAsked) }
}
