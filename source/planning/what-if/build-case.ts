import { sum } from '../../basics/amounts.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { toleranceWithoutHosts } from '../../operations/consequences/tolerance.ts'
import { adviseTiesBeforeNewManager } from '../../operations/data/new-placement.ts'
import type { Outage } from '../../operations/what-if/outage.ts'
import {
  type CauseAndRemedy,
  compareEffects,
  compareImpacts,
  judgeCase,
  type MemoryImpact,
  measureMemoryShare,
  type ObviousCause,
  type QuorumImpact,
  type ServiceImpact,
  type WhatIfCase,
} from '../../operations/what-if/what-if-case.ts'
import type { StoredTask } from '../../simulator/state/objects.ts'
import { tasksOfNode } from '../../simulator/state/store.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { isLossAccepted, isNodeAccepted } from '../../swarm/cluster/data/accepted-risk.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement/placement.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import type { Baseline } from './baseline.ts'
import {
  explainFate,
  explainLeftData,
  explainLostBindings,
  type FateContext,
  sortLostVolumes,
  warnOfUncheckedVolumes,
} from './explain-fate.ts'
import { countOpenNodes } from './limit-work.ts'
import { listLostTasks, type OutageRun, type SlotFate, simulateOutage } from './simulate-outage.ts'

/** The swarm, or several placements of its tasks that a planned command may lead to. */
export type Baselines = readonly [Baseline, ...Baseline[]]

/** Simulates an outage with each seed on each baseline. Every service and node gets the worst of its results. */
export function buildCase(baselines: Baselines, outage: Outage, seeds: readonly number[]): WhatIfCase {
  const nodeIds = outage.nodes.map(({ nodeId }) => nodeId)
  const quorum = findQuorumImpact(baselines[0].cluster, nodeIds)
  const impacts = baselines.flatMap(baseline =>
    seeds.map(seed => {
      const run = quorum.hasQuorum ? simulateOutage(baseline, nodeIds, seed) : abandonTasks(baseline, nodeIds)
      const warnings = warnOfUncheckedVolumes(run.fates, baseline.cluster)
      return { services: listServiceImpacts(baseline, run, quorum), memory: listMemoryImpacts(baseline, run), warnings }
    }),
  )
  const services = keepWorstOfServices(impacts.map(impact => impact.services))
  const unchecked = new Map(impacts.flatMap(({ warnings }) => warnings).map(warning => [warning.text, warning]))
  return {
    kind: outage.kind,
    name: outage.name,
    lost: outage.nodes.map(({ name }) => name),
    isOnlyNode: baselines[0].cluster.nodes.length === 1,
    result: judgeCase({ quorum, services }),
    quorum,
    services,
    memory: keepFullestOfNodes(impacts.map(({ memory }) => memory)),
    sampledFrom: [],
    warnings: [...explainLostBindings(services, outage, baselines[0].cluster), ...unchecked.values()],
  }
}

/** Without a quorum, the other tasks keep running and Swarm changes nothing. */
const abandonTasks = (baseline: Baseline, nodeIds: readonly string[]): OutageRun => ({
  world: baseline.world,
  swarm: baseline.swarm,
  lostIds: nodeIds,
  fates: listLostTasks(baseline, nodeIds).map(lost => ({ lost, kind: 'abandoned' })),
})

function findQuorumImpact(cluster: Cluster, nodeIds: readonly string[]): QuorumImpact {
  const lost = cluster.quorum.members.filter(({ nodeId }) => nodeIds.includes(nodeId))
  const { canLose, ...counts } = toleranceWithoutHosts(cluster.quorum, lost)
  const hasQuorum = canLose >= 0
  return {
    hasQuorum,
    ...counts,
    losesLeader: lost.some(({ isLeader }) => isLeader),
    isAccepted: !hasQuorum && lost.length > 0 && lost.every(({ nodeId }) => isNodeAccepted(nodeId, cluster)),
    cause: hasQuorum
      ? ''
      : `${counts.reachable === 0 ? 'no manager is left' : `Swarm needs ${counts.majority}`} to replace tasks`,
    remedy: hasQuorum ? '' : suggestManagers(cluster),
  }
}

function suggestManagers(cluster: Cluster): string {
  const { members, reachable } = cluster.quorum
  if (reachable < members.length) return 'Bring back the managers that are unreachable now, or replace them'
  return members.length < 3
    ? ['Run three managers', adviseTiesBeforeNewManager(cluster)].filter(Boolean).join('. ')
    : 'Spread the managers so that fewer than half can fail together, for example over three zones'
}

function listServiceImpacts(baseline: Baseline, run: OutageRun, quorum: QuorumImpact): readonly ServiceImpact[] {
  const { cluster, tasksByService, failingTasksByService } = baseline
  return [...Map.groupBy(run.fates, ({ lost }) => lost.serviceId)].flatMap(([id, fates]) => {
    const entry = cluster.serviceById.get(id)
    if (entry === undefined) return []
    const { service } = entry
    const hasTaskVolume = service.mounts.some(({ dataAfterMove }) => dataAfterMove === 'task-volume')
    const hasData = hasTaskVolume || sortLostVolumes(fates, entry, cluster).left.length > 0
    const counts = countTasks(tasksByService.get(id) ?? [], fates, run)
    const effect = findEffect(counts, fates, hasData)
    // A task that fails by itself on another node serves at times that the copy cannot predict.
    const hasFailingSpare = (failingTasksByService.get(id) ?? []).some(({ nodeId }) => !run.lostIds.includes(nodeId))
    if (effect === null || (effect === 'interrupted' && hasFailingSpare)) return []
    const isCertain = effect !== 'stays-down' || !hasFailingSpare || fates.some(({ kind }) => kind === 'failing')
    const nodeIds = [...new Set(fates.map(({ lost }) => lost.nodeId))]
    const lostOn = nodeIds.map(nodeId => formatNodeName(nodeId, cluster))
    const explained = quorum.hasQuorum
      ? explainEffect(effect, fates, { entry, cluster, swarm: run.swarm, lostIds: run.lostIds, lostOn })
      : { cause: 'no task is replaced without a quorum', remedy: quorum.remedy }
    // An accepted loss of the quorum covers only the services that could move with one.
    const isAccepted =
      (quorum.isAccepted && !hasData && countOpenNodes(entry, cluster, run.lostIds) > 0) ||
      isLossAccepted(entry, nodeIds, cluster)
    const obviousCause = quorum.hasQuorum
      ? findObviousCause({ effect, ...counts }, entry, cluster, run.lostIds)
      : 'no-quorum'
    return { name: service.name, effect, ...counts, isCertain, isAccepted, obviousCause, ...explained }
  })
}

/** An election and a slow start fit into this time. */
const MAX_USUAL_DOWN_MS = 3 * MINUTE_MS

/** Every effect without a rule here is a surprise. */
function findObviousCause(
  { effect, downMs }: Pick<ServiceImpact, 'effect' | 'downMs'>,
  { service, desired }: ClusterService,
  { nodes }: Cluster,
  lostIds: readonly string[],
): ObviousCause | null {
  if (effect === 'interrupted') return desired === 1 && (downMs ?? 0) <= MAX_USUAL_DOWN_MS ? 'one-replica' : null
  if (effect !== 'stays-down') return null
  const allowed = findAllowedNodes(service, nodes)
  return allowed.length === 1 && allowed.every(({ node }) => lostIds.includes(node.id)) ? 'tied' : null
}

type TaskCounts = Pick<ServiceImpact, 'before' | 'after' | 'downMs'>

/** A spared task that is still starting serves only from the moment at which it runs. */
function countTasks(tasks: readonly StoredTask[], fates: readonly SlotFate[], { world, swarm }: OutageRun): TaskCounts {
  const lostTasks = new Set(fates.map(({ lost }) => lost))
  const findStartTime = (task: StoredTask): number => {
    const { status } = isRunning(task) ? task : (swarm.tasks[task.id] ?? task)
    return status.state === 'running' ? status.at : world.now
  }
  const spared = tasks.filter(task => !lostTasks.has(task))
  const remaining = [...spared, ...fates.flatMap(fate => (fate.kind === 'replaced' ? fate.successor : []))]
  const counts = { before: tasks.length, after: remaining.length }
  if (remaining.length === 0) return { ...counts, downMs: null }
  const isUndisturbed = spared.some(isRunning) || (spared.length > 0 && !tasks.some(isRunning))
  return { ...counts, downMs: isUndisturbed ? 0 : Math.max(0, Math.min(...remaining.map(findStartTime))) }
}

const isRunning = ({ status }: StoredTask): boolean => status.state === 'running'

/** A global service is meant to have fewer tasks on fewer nodes. */
function findEffect(
  { before, after, downMs }: TaskCounts,
  fates: readonly SlotFate[],
  hasData: boolean,
): ServiceImpact['effect'] | null {
  if (after === 0) return 'stays-down'
  if (fates.some(({ lost }) => lost.isBound)) return null
  if (hasData && fates.some(({ kind }) => kind === 'replaced')) return 'without-data'
  if (after < before) return 'stays-short'
  return downMs === 0 ? null : 'interrupted'
}

function explainEffect(
  effect: ServiceImpact['effect'],
  fates: readonly SlotFate[],
  context: FateContext,
): CauseAndRemedy {
  const fate = fates.reduce((worst, other) => (worst.kind === 'replaced' ? other : worst))
  if (effect !== 'without-data') return explainFate(fate, context)
  const { cause, remedy } = explainLeftData(fates, context)
  return { cause: fate.kind === 'replaced' ? cause : `${cause}; ${explainFate(fate, context).cause}`, remedy }
}

function listMemoryImpacts({ swarm, cluster, memoryBytesOf }: Baseline, { fates }: OutageRun): readonly MemoryImpact[] {
  const moves = fates.flatMap(fate =>
    fate.kind === 'replaced' ? { nodeId: fate.successor.nodeId, bytes: memoryBytesOf(fate.lost) } : [],
  )
  return [...Map.groupBy(moves, ({ nodeId }) => nodeId)].flatMap(([nodeId, received]) => {
    const addedBytes = sum(received.map(({ bytes }) => bytes))
    const totalBytes = swarm.nodes[nodeId]?.description.memoryBytes ?? 0
    if (addedBytes === 0 || totalBytes === 0) return []
    const running = tasksOfNode(swarm, nodeId).filter(isRunning)
    return {
      node: formatNodeName(nodeId, cluster),
      addedBytes,
      usedBytes: addedBytes + sum(running.map(memoryBytesOf)),
      totalBytes,
      isCertain: true,
    }
  })
}

function keepWorstOfServices(runs: readonly (readonly ServiceImpact[])[]): readonly ServiceImpact[] {
  return [...Map.groupBy(runs.flat(), ({ name }) => name).values()]
    .map(impacts => {
      const worst = impacts.reduce((one, other) => (compareRuns(one, other) <= 0 ? one : other))
      const equal = impacts.filter(({ effect, after }) => effect === worst.effect && after === worst.after)
      return { ...worst, isCertain: worst.isCertain && equal.length === runs.length }
    })
    .toSorted(compareImpacts)
}

const compareRuns = (one: ServiceImpact, other: ServiceImpact): number =>
  compareEffects(one, other) || one.after - other.after || (other.downMs ?? 0) - (one.downMs ?? 0)

function keepFullestOfNodes(runs: readonly (readonly MemoryImpact[])[]): readonly MemoryImpact[] {
  const sorted = runs.flat().toSorted((one, other) => measureMemoryShare(other) - measureMemoryShare(one))
  return [...Map.groupBy(sorted, ({ node }) => node).values()].flatMap(ofNode =>
    ofNode.slice(0, 1).map(fullest => ({
      ...fullest,
      isCertain: ofNode.filter(({ addedBytes }) => addedBytes === fullest.addedBytes).length === runs.length,
    })),
  )
}
