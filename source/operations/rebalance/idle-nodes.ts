import { memoize } from '../../basics/memoize.ts'
import { isSameList } from '../../basics/objects.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { findIrregularSlots, findNotableServices } from '../../swarm/cluster/notable.ts'
import { isStuckOnError } from '../../swarm/cluster/slots/down-reason.ts'
import { isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import { checkFailures } from '../../swarm/doctor/check-failures.ts'
import { type CheckResult, groupIntoFinding } from '../../swarm/doctor/finding.ts'
import { nodeSubject } from '../../swarm/doctor/subject.ts'
import { isLive } from '../../swarm/rules/task-states.ts'
import { formatTaskName } from '../../swarm/snapshot/task.ts'
import { findOpenNodes } from '../consequences/open-nodes.ts'
import { checkEligibility } from './candidate.ts'
import {
  collectNodeIds,
  countTasksByNode,
  findNodesForService,
  findTaskCountDifference,
  listTaskNodeIds,
} from './spread.ts'
import { suggestRebalance } from './suggest-rebalance.ts'

/**
 * Finds the nodes without replicas to which the suggested rebalance would move tasks. Finds none while tasks move.
 * The slots of a crash loop do not count, because the tip would come and go with each attempt.
 */
export const checkIdleNodes = memoize((cluster: Cluster): readonly CheckResult[] => {
  const notable = findNotableServices(cluster.services).filter(hasReplicas)
  const loops = notable.flatMap(entry => checkFailures(entry, cluster)).filter(({ kind }) => kind === 'crash-loop')
  const loopingSlots = new Set(loops.flatMap(({ subjects }) => subjects.map(({ name }) => name)))
  const isMoving = (entry: ClusterService) =>
    isUpdateRunning(entry.service) ||
    findIrregularSlots(entry).some(slot => !loopingSlots.has(slot.name) && isSlotMoving(slot))
  if (notable.some(isMoving)) return []
  const isIdle = ({ tasks }: ClusterNode) =>
    !tasks.some(task => {
      const entry = isLive(task.desired) ? cluster.serviceById.get(task.serviceId) : undefined
      return entry !== undefined && hasReplicas(entry) && !loopingSlots.has(formatTaskName(task, cluster))
    })
  const idle = findOpenNodes(cluster).filter(isIdle)
  if (idle.length === 0) return []
  const loopingServices = new Set(loops.map(loop => 'spec' in loop && loop.spec.id))
  const steady = cluster.services.filter(entry => hasReplicas(entry) && !loopingServices.has(entry.service.id))
  const targetIds = findTargetNodeIds(cluster, steady, idle)
  const subjects = idle.filter(({ node }) => targetIds.has(node.id)).map(entry => nodeSubject(entry))
  return groupIntoFinding(subjects, { kind: 'idle-node', severity: 'advice' })
})

const hasReplicas = ({ service, kind }: ClusterService): boolean =>
  kind === 'server' && service.mode.kind === 'replicated'

/** A slot that no node accepts, that an error holds, or that Swarm does not restart, can stay down for days. */
function isSlotMoving({ downReason, stoppingTasks }: Slot): boolean {
  if (downReason === null) return stoppingTasks.length > 0
  if (isStuckOnError(downReason)) return false
  return downReason.kind === 'pending' ? downReason.error === '' : downReason.kind !== 'ended'
}

/**
 * The IDs of the nodes that the rebalanced services can use; none if no idle node would get a task. Swarm chooses among
 * equal nodes by chance. The result is kept until a node or one of `services` changes: jobs and crash loops change tasks
 * all the time.
 */
function findTargetNodeIds(
  cluster: Cluster,
  services: readonly ClusterService[],
  idle: readonly ClusterNode[],
): ReadonlySet<string> {
  const inputs = [...cluster.snapshot.nodes, ...idle.map(({ node }) => node), ...services]
  if (!isSameList(cache.inputs, inputs)) {
    const { rows } = suggestRebalance({ ...cluster, services: chooseSample(cluster, services, idle) })
    const moving = rows.filter(({ isChosen, spread }) => isChosen && idle.some(({ node }) => spread.after.has(node.id)))
    cache = { inputs, nodeIds: collectNodeIds(moving.flatMap(({ nodes }) => nodes)) }
  }
  return cache.nodeIds
}

let cache: { readonly inputs: readonly object[]; readonly nodeIds: ReadonlySet<string> } = {
  inputs: [],
  nodeIds: new Set(),
}

/**
 * The most uneven services that may move to an idle node. A prediction for all services of a large swarm takes seconds,
 * and a few are enough to show that tasks would move.
 */
function chooseSample(
  cluster: Cluster,
  services: readonly ClusterService[],
  idle: readonly ClusterNode[],
): readonly ClusterService[] {
  const movable = services.flatMap(entry => {
    const nodes = findNodesForService(entry.service, cluster)
    const nodeIds = collectNodeIds(nodes)
    if (!idle.some(({ node }) => nodeIds.has(node.id)) || checkEligibility(entry, nodes, cluster).kind !== 'open')
      return []
    return { entry, difference: findTaskCountDifference(nodes, countTasksByNode(listTaskNodeIds(entry))) }
  })
  const sample: ClusterService[] = []
  let placements = 0
  for (const { entry } of movable.sort((one, other) => other.difference - one.difference)) {
    if (sample.length >= MAX_SAMPLE_SERVICES || placements >= MAX_SAMPLE_PLACEMENTS) break
    sample.push(entry)
    placements += entry.desired * cluster.nodes.length
  }
  return sample
}

const MAX_SAMPLE_SERVICES = 10
/** A prediction tries each task on each node. */
const MAX_SAMPLE_PLACEMENTS = 5_000
