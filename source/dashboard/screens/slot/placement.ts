/* The nodes and networks that a task waits for. */

import { formatCores } from '../../../basics/amounts.ts'
import { listNames } from '../../../basics/name-lists.ts'
import type { Cluster, ClusterNode, Slot } from '../../../swarm/cluster/cluster.ts'
import { type AddressUse, findAddressUse } from '../../../swarm/cluster/placement/address-use.ts'
import { formatGibibytes, formatPlacementObstacle } from '../../../swarm/cluster/placement/format-obstacle.ts'
import { findPlacementObstacle, findPlacementObstacles } from '../../../swarm/cluster/placement/placement.ts'
import { readTaskNeeds } from '../../../swarm/cluster/placement/scheduler-view.ts'
import { findReplacementBlocker } from '../../../swarm/cluster/slots/down-reason.ts'
import type { PlacementObstacle, TaskNeeds } from '../../../swarm/rules/scheduler-filters.ts'
import { holdsResources } from '../../../swarm/rules/task-states.ts'
import type { Network } from '../../../swarm/snapshot/network.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { span } from '../../../text/row.ts'
import { DANGER, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { screenOf } from '../../state/screen.ts'
import type { SlotContext } from './slot-context.ts'

/**
 * Why no node can run the task. The scheduler's message only counts nodes for each reason; this names them. The nodes
 * that come closest are first, and those that a constraint excludes are last.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode)
 */
export function slotPlacementFacts({ service: { service }, slot, cluster }: SlotContext): readonly Fact[] {
  const downReason = findReplacementBlocker(slot) ?? slot.downReason
  if (downReason?.kind !== 'pending' || downReason.error === '') return []
  const needs = readTaskNeeds(service, slot.liveTask, cluster)
  const verdicts = findPlacementObstacles(service, slot.liveTask, cluster)
    .toSorted((one, other) => rateCloseness(other.obstacle) - rateCloseness(one.obstacle))
    .map(({ node, obstacle }) => ({
      node,
      holders: formatHolders(node, obstacle, cluster),
      ...(obstacle === null
        ? explainNoObstacle(node, needs, cluster)
        : { label: UNSUITABLE, text: formatPlacementObstacle(obstacle) }),
    }))
  return [...Map.groupBy(verdicts, ({ text, holders }) => text + holders).values()].flatMap(members => {
    const [first] = members
    if (first === undefined) return []
    const { node, label, text, holders } = first
    const names = members.map(member => member.node.name)
    return {
      id: `nodes-${text}${holders}`,
      label,
      parts: [
        span(listNames(names, MAX_NAMED_NODES), STRONG),
        span(`: ${text}`, label === UNSUITABLE ? WARNING : QUIET),
        span(holders),
      ],
      opens: screenOf({ kind: 'node', id: node.node.id }),
    }
  })
}

/** A lack of room counts by the part that is free. */
function rateCloseness(obstacle: PlacementObstacle | null): number {
  if (obstacle === null) return 1
  if (obstacle.kind === 'constraint') return -2
  if (obstacle.kind === 'state' || obstacle.kind === 'availability') return -1
  return 'free' in obstacle ? obstacle.free / obstacle.wanted : 0
}

/** `, 700 MiB held by web`, the largest holder first. Empty if the whole node would be too small. */
function formatHolders(
  { node, tasks, reserved }: ClusterNode,
  obstacle: PlacementObstacle | null,
  cluster: Cluster,
): string {
  if (obstacle?.kind !== 'memory' && obstacle?.kind !== 'cpu') return ''
  const resource = obstacle.kind === 'memory' ? 'memoryBytes' : 'nanoCpus'
  if (obstacle.wanted > node.capacity[resource]) return ''
  const names = tasks
    .filter(({ state, reservation }) => holdsResources(state) && reservation[resource] > 0)
    .toSorted((one, other) => other.reservation[resource] - one.reservation[resource])
    .map(({ serviceId }) => cluster.serviceById.get(serviceId)?.service.name ?? 'a removed service')
  const amount = (obstacle.kind === 'memory' ? formatGibibytes : formatCores)(reserved[resource])
  return `, ${amount} held by ${listNames([...new Set(names)], MAX_NAMED_HOLDERS)}`
}

const MAX_NAMED_HOLDERS = 2
const MAX_NAMED_NODES = 8
const UNSUITABLE = 'unsuitable'

type NodeVerdict = { readonly label: string; readonly text: string }

function explainNoObstacle({ node }: ClusterNode, needs: TaskNeeds, { snapshot }: Cluster): NodeVerdict {
  if (needs.plugins.length > 0 && node.plugins.length === 0) {
    return { label: 'unknown', text: 'the list of plugins is missing' }
  }
  if (needs.clusterMounts.length > 0 && snapshot.clusterVolumes === null) {
    return { label: 'unknown', text: 'the list of cluster volumes is missing' }
  }
  return { label: 'may fit', text: "passes all of the scheduler's filters now" }
}

/** A global service runs one task on each node that is ready, active and suitable. `null` without an obstacle. */
export function explainNodeObstacle(service: Service, slot: Slot, cluster: Cluster): string | null {
  const node = cluster.nodeById.get(slot.key)
  if (node === undefined) return `${slot.name} is not needed: its node is no longer in the swarm`
  const obstacle = findPlacementObstacle(node, service, slot.tasks[0] ?? null, cluster)
  switch (obstacle?.kind) {
    case 'state':
      return `${node.name} is ${formatPlacementObstacle(obstacle)}, so the state of ${slot.name} is unknown. Swarm starts it again when ${node.name} is back.`
    case 'availability':
      return `${slot.name} is not running while ${node.name} is ${formatPlacementObstacle(obstacle)}`
    case 'constraint':
    case 'platform':
      return `${slot.name} is not needed: ${node.name} ${formatPlacementObstacle(obstacle)}`
    default:
      return null
  }
}

/**
 * The networks that a task in state New waits for, with their free addresses. A taken port is not visible here.
 * Source: moby/swarmkit manager/allocator/network.go (allocateTask)
 */
export const networkFacts = (context: SlotContext): readonly Fact[] =>
  factList(
    'networks',
    findNetworks(context).map(({ target, network, use }): FactLine => {
      const opens = { kind: 'inspect', ref: { kind: 'network', id: network?.id ?? target } } as const
      if (network === null) {
        // The list has no entry for a node's own networks, such as host.
        return { name: target, parts: [span(`${target} was removed, or is the network host`, WARNING)] }
      }
      return { name: target, parts: [use === null ? span(network.name) : addressUsePiece(use)], opens }
    }),
  )

/** A network without free addresses certainly keeps the task in state New. */
export const hasExhaustedNetwork = (context: SlotContext): boolean =>
  findNetworks(context).some(({ use }) => use?.free === 0)

/** `network`: `null` if the list has no network with this ID or name. */
type TargetNetwork = {
  readonly target: string
  readonly network: Network | null
  readonly use: AddressUse | null
}

function findNetworks({ service, slot, networks, cluster }: SlotContext): readonly TargetNetwork[] {
  if (slot.liveTask?.state !== 'new' || networks === null) return []
  const uses = findAddressUse(networks, cluster)
  const { networks: serviceNetworks, ports } = service.service
  const ingress = ports.some(({ mode }) => mode === 'ingress') ? networks.filter(({ isIngress }) => isIngress) : []
  return [...serviceNetworks, ...ingress.map(({ id }) => id)].map(target => {
    const network = networks.find(({ id, name }) => id === target || name === target) ?? null
    return { target, network, use: network === null ? null : (uses.get(network.id) ?? null) }
  })
}

function addressUsePiece({ name, subnets, total, free, isEstimated }: AddressUse) {
  const where = `${name} (${subnets.join(', ')})`
  if (free === 0) return span(`${where} has no free address`, DANGER)
  if (free === Number.POSITIVE_INFINITY) return span(`${where} has free addresses`)
  return span(`${where}: ${isEstimated ? 'about ' : ''}${free} of ${total} addresses free`)
}
