import { memoize } from '../../basics/memoize.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findOpenNodes } from '../consequences/open-nodes.ts'
import {
  type Candidate,
  createCandidate,
  type PredictedUpdate,
  predictForceUpdate,
  type RebalanceEligibility,
} from './candidate.ts'
import {
  collectNodeIds,
  findNodeOccupancy,
  findTaskCountDifference,
  measureOccupancy,
  type TaskSpread,
} from './spread.ts'
import { type SuggestionReasons, suggestServices } from './suggest-services.ts'

/** IDs of the services that the user has added to the suggestions or removed from them. */
export type RebalanceChoice = { readonly added: readonly string[]; readonly refused: readonly string[] }

export const UNCHANGED_SUGGESTIONS: RebalanceChoice = { added: [], refused: [] }

/** The services to force update so that tasks are spread evenly again, and the predicted result. */
export type Rebalance = {
  /**
   * All services: suggested ones, then others that the user can choose, uneven ones first, then the rest. A choice does not
   * reorder them.
   */
  readonly rows: readonly RebalanceRow[]
  /** All nodes that accept tasks now, with their total number of tasks. */
  readonly nodes: readonly NodeTaskCount[]
  /** Number of tasks of all chosen services, because a force update replaces every task. */
  readonly restartCount: number
}

export type RebalanceRow = {
  readonly entry: ClusterService
  /** The nodes that can run the service, and others that still have tasks of it. */
  readonly nodes: readonly ClusterNode[]
  readonly spread: { readonly now: TaskSpread; readonly after: TaskSpread }
  /** The largest difference between the task counts of two nodes that can run the service. */
  readonly difference: { readonly now: number; readonly after: number }
  readonly restartCount: number
  readonly eligibility: RebalanceEligibility
  /** `service`: its own tasks are spread unevenly. `nodes`: it would fill nodes with far fewer tasks than others. */
  readonly suggestedFor: 'service' | 'nodes' | null
  readonly isChosen: boolean
  /** Whether its tasks could be spread more evenly, also considering its placement preferences. */
  readonly isUneven: boolean
  /**
   * Whether `after` is a prediction. Otherwise it equals `now`: an update would not finish, or there is no need for one.
   */
  readonly hasPrediction: boolean
}

/** Number of tasks on a node, either of one service or in total. */
export type NodeTaskCount = { readonly node: ClusterNode; readonly now: number; readonly after: number }

/**
 * Suggests which services to force update after nodes have returned or joined. Services that the user has added are
 * updated last. If a row is not chosen, its `after` predicts an update that follows all chosen ones.
 */
export function suggestRebalance(cluster: Cluster, choice: RebalanceChoice = UNCHANGED_SUGGESTIONS): Rebalance {
  const currentOccupancy = measureOccupancy(cluster.nodes)
  const candidates = cluster.services.map(entry => createCandidate(entry, cluster, currentOccupancy))
  const suggested = suggestServices(candidates, cluster, currentOccupancy)
  const ordered = orderCandidates(candidates, suggested)
  const chosen = ordered.filter(candidate => isChosen(candidate, suggested, choice))

  let occupancy = currentOccupancy
  const predictions = new Map<Candidate, PredictedUpdate>()
  for (const candidate of chosen) {
    const prediction = predictForceUpdate(candidate, cluster, occupancy)
    if (prediction === null) continue
    predictions.set(candidate, prediction)
    occupancy = prediction.occupancy
  }
  const rows = ordered.map(candidate => {
    const after =
      predictions.get(candidate) ??
      (needsPrediction(candidate) ? predictForceUpdate(candidate, cluster, occupancy) : null)
    return createRow(candidate, after, suggested.get(idOf(candidate)) ?? null, chosen.includes(candidate), cluster)
  })
  return {
    rows,
    nodes: findOpenNodes(cluster).map(node => ({
      node,
      now: findNodeOccupancy(currentOccupancy, node.node.id).active,
      after: findNodeOccupancy(occupancy, node.node.id).active,
    })),
    restartCount: chosen.reduce((sum, { taskNodeIds }) => sum + taskNodeIds.length, 0),
  }
}

/** The rebalance without any choice of the user. */
export const findDefaultRebalance = memoize((cluster: Cluster): Rebalance => suggestRebalance(cluster))

/** The services that a rebalance selects by default. */
export const findUnevenServices = (cluster: Cluster): readonly string[] =>
  findDefaultRebalance(cluster).rows.flatMap(({ isChosen, entry }) => (isChosen ? [entry.service.name] : []))

const idOf = ({ entry }: Candidate): string => entry.service.id

function orderCandidates(candidates: readonly Candidate[], suggested: SuggestionReasons): readonly Candidate[] {
  const ids = [...suggested.keys()]
  const rankOf = (candidate: Candidate) =>
    suggested.has(idOf(candidate))
      ? ids.indexOf(idOf(candidate))
      : ids.length + (candidate.eligibility.kind === 'never' ? 2 : isUneven(candidate) ? 0 : 1)
  return candidates.toSorted((one, other) => rankOf(one) - rankOf(other))
}

function isChosen(candidate: Candidate, suggested: SuggestionReasons, { added, refused }: RebalanceChoice): boolean {
  const id = idOf(candidate)
  return candidate.eligibility.kind !== 'never' && !refused.includes(id) && (suggested.has(id) || added.includes(id))
}

/** Uneven services have a prediction even if they are not chosen. */
const needsPrediction = (candidate: Candidate): boolean => candidate.eligibility.kind !== 'never' && isUneven(candidate)

const isUneven = ({ difference }: Candidate): boolean => difference > 1

function createRow(
  candidate: Candidate,
  prediction: PredictedUpdate | null,
  suggestedFor: RebalanceRow['suggestedFor'],
  isChosen: boolean,
  cluster: Cluster,
): RebalanceRow {
  const { entry, taskNodeIds, spread, nodes, eligibility } = candidate
  const after = prediction?.spread ?? spread
  const ids = collectNodeIds(nodes)
  const others = [...spread.keys()].flatMap(id => (ids.has(id) ? [] : (cluster.nodeById.get(id) ?? [])))
  return {
    entry,
    nodes: others.length === 0 ? nodes : [...nodes, ...others],
    spread: { now: spread, after },
    difference: { now: findTaskCountDifference(nodes, spread), after: findTaskCountDifference(nodes, after) },
    restartCount: taskNodeIds.length,
    eligibility,
    suggestedFor,
    isChosen,
    isUneven: isUneven(candidate),
    hasPrediction: prediction !== null,
  }
}

/** Returns the task counts of one service by node. Not part of the row, because only visible rows need it. */
export const listNodeTaskCounts = ({ nodes, spread }: RebalanceRow): readonly NodeTaskCount[] =>
  nodes.map(node => ({ node, now: spread.now.get(node.node.id) ?? 0, after: spread.after.get(node.node.id) ?? 0 }))
