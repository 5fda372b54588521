import { getField } from '../../basics/objects.ts'
import type { Pipeline } from '../../swarm/rules/scheduler-filters.ts'
import type { StoredNode, StoredTask } from '../state/objects.ts'
import { drawBelow } from '../state/random.ts'
import type { Swarm } from '../state/swarm.ts'
import { logChoice, pickRandomOrder, type World } from '../state/world.ts'
import type { CandidateNode } from './filters.ts'
import { countRecentFailuresByNode } from './node-info.ts'

type TaskGroup = {
  readonly pipeline: Pipeline<CandidateNode>
  /** Negative if the first node is better for these tasks. */
  readonly compare: (one: CandidateNode, other: CandidateNode) => number
  /** Like `compare`, without the tasks of other services. */
  readonly compareSpread: (one: CandidateNode, other: CandidateNode) => number
  /** The recent failures for which the scheduler avoids a node; 0 if it does not. */
  readonly countFailures: (nodeId: string) => number
  /** Assigns the next task and counts it at once, because the next choice depends on the usage. */
  readonly assignNext: (nodeId: string) => void
  /** IDs of all nodes that Swarm could have chosen; null unless the world logs random choices. */
  readonly possibleNodeIds: Set<string> | null
  readonly runnerUpIds: string[]
  readonly shuffle: <T>(items: readonly T[]) => readonly T[]
}

/**
 * Places interchangeable tasks and returns those that found no node.
 *
 * Tasks are spread evenly over the branches of the placement preferences. Within a branch, nodes with the fewest recent
 * failures come first, then those with the fewest tasks of the service, then those with the fewest tasks.
 *
 * Source: moby/swarmkit manager/scheduler/scheduler.go (scheduleNTasksOnSubtree, scheduleNTasksOnNodes)
 * Swarm's order of equal nodes is random. Measurements show a ring of the nodes with a random start, as here.
 */
export function placeTaskGroup(
  world: World,
  swarm: Swarm,
  interchangeable: readonly StoredTask[],
  candidates: readonly CandidateNode[],
  pipeline: Pipeline<CandidateNode>,
  assign: (task: StoredTask, nodeId: string) => void,
): readonly StoredTask[] {
  const tasks = pickRandomOrder(world, interchangeable)
  const [sample] = tasks
  if (sample === undefined) return []
  const ringStart = drawBelow(world.random, Math.max(1, candidates.length))
  const ring = [...candidates.slice(ringStart), ...candidates.slice(0, ringStart)]
  let placed = 0
  const countFailures = countRecentFailuresByNode(world, swarm.leaderMemory.scheduler, sample)
  const compareSpread = createSpreadComparison(sample, countFailures)
  const group: TaskGroup = {
    pipeline,
    compare: (one, other) => compareSpread(one, other) || one.usage.activeTasks - other.usage.activeTasks,
    compareSpread,
    countFailures,
    assignNext: nodeId => {
      const task = tasks[placed++]
      if (task !== undefined) assign(task, nodeId)
    },
    possibleNodeIds: world.chanceLog === undefined ? null : new Set(),
    runnerUpIds: [],
    shuffle: items => pickRandomOrder(world, items),
  }
  placeInBranch(group, buildPreferenceTree(sample, ring), tasks.length)
  if (group.possibleNodeIds !== null) {
    logChoice(world, {
      serviceId: sample.serviceId,
      taskIds: tasks.slice(0, placed).map(({ id }) => id),
      nodeIds: [...group.possibleNodeIds],
      runnerUpIds: group.runnerUpIds,
    })
  }
  return tasks.slice(placed)
}

/** Returns the number of placed tasks. If a branch is full, the other branches get its share. */
function placeInBranch(group: TaskGroup, branch: Branch, count: number): number {
  if (branch.kind === 'leaf') return placeInLeaf(group, branch.candidates, count)
  const fullBranches = new Set<Branch>()
  let usableTaskCount = branch.branches.reduce((sum, { taskCount }) => sum + taskCount, 0)
  let placed = 0
  let isConverging = true
  while (placed < count && fullBranches.size < branch.branches.length && isConverging) {
    isConverging = false
    const openBranches = group.shuffle(branch.branches.filter(child => !fullBranches.has(child)))
    const tasksPerBranch = Math.floor((usableTaskCount + count - placed) / openBranches.length)
    let remainder = (usableTaskCount + count - placed) % openBranches.length
    for (const child of openBranches) {
      if (child.taskCount > tasksPerBranch || (child.taskCount === tasksPerBranch && remainder === 0)) continue
      const wanted = tasksPerBranch - child.taskCount + (remainder > 0 ? 1 : 0)
      const placedInChild = placeInBranch(group, child, wanted)
      if (placedInChild < wanted) {
        fullBranches.add(child)
        usableTaskCount -= child.taskCount
      } else if (remainder > 0) remainder--
      child.taskCount += placedInChild
      usableTaskCount += fullBranches.has(child) ? 0 : placedInChild
      placed += placedInChild
      isConverging ||= placedInChild > 0 || placedInChild < wanted
    }
  }
  return placed
}

/** Also logs every node that ranks equal to a chosen one, because Swarm could have chosen it instead. */
function placeInLeaf(group: TaskGroup, candidates: readonly CandidateNode[], count: number): number {
  const { pipeline, compare, possibleNodeIds } = group
  const passing = candidates.filter(candidate => pipeline.findObstacle(candidate) === null)
  if (possibleNodeIds === null) return placeOnNodes(group, passing, count)
  // An update places one task at a time. Sorting all nodes for each would take most of the time of a plan.
  const [best] = count === 1 ? selectBestNodes(passing, compare, 1) : []
  const contenders = best === undefined ? passing : passing.filter(candidate => compare(candidate, best) === 0)
  if (best === undefined || contenders.length < MAX_RUNNERS_UP)
    group.runnerUpIds.push(...findRunnersUp(group, passing, count))
  const ranks = rankNodes(contenders, compare)
  const taken = new Set<number>()
  const assignNext = (nodeId: string) => {
    taken.add(ranks.get(nodeId) ?? 0)
    group.assignNext(nodeId)
  }
  const placed = placeOnNodes({ ...group, assignNext }, contenders, count)
  for (const [nodeId, rank] of ranks) if (taken.has(rank)) possibleNodeIds.add(nodeId)
  // An avoided node may still be the best: a reading lacks the failures on other nodes whose tasks Swarm has deleted.
  for (const { node } of passing) if (group.countFailures(node.id) > 0) possibleNodeIds.add(node.id)
  return placed
}

/** Only the best `count` nodes get tasks. */
function findRunnersUp(
  { compare, compareSpread }: TaskGroup,
  passing: readonly CandidateNode[],
  count: number,
): readonly string[] {
  const [last, ...others] = selectBestNodes(passing, compare, count + MAX_RUNNERS_UP).slice(count - 1)
  if (last === undefined) return []
  return others.filter(other => compareSpread(last, other) === 0 && compare(last, other) < 0).map(({ node }) => node.id)
}

const MAX_RUNNERS_UP = 20

/** Returns ranks by node ID. Equally good nodes have the same rank. */
function rankNodes(candidates: readonly CandidateNode[], compare: TaskGroup['compare']): ReadonlyMap<string, number> {
  const sorted = candidates.toSorted(compare)
  const ranks = new Map<string, number>()
  let rank = 0
  for (const [index, candidate] of sorted.entries()) {
    const before = sorted[index - 1]
    if (before !== undefined && compare(before, candidate) < 0) rank++
    ranks.set(candidate.node.id, rank)
  }
  return ranks
}

/** The first sweep moves on only when the next node is better. After the last node, tasks are placed round-robin. */
function placeOnNodes(
  { pipeline, compare, assignNext }: TaskGroup,
  passing: readonly CandidateNode[],
  count: number,
): number {
  let eligible = selectBestNodes(passing, compare, count)
  let index = 0
  let isRoundRobin = false
  let placed = 0
  while (placed < count && eligible.length > 0) {
    const here = eligible[index]
    if (here === undefined) break
    if (pipeline.findObstacle(here) !== null) {
      eligible = eligible.filter(candidate => candidate !== here)
      if (index >= eligible.length) {
        index = 0
        isRoundRobin = true
      }
      continue
    }
    assignNext(here.node.id)
    placed++
    const next = eligible[index + 1]
    if (isRoundRobin) index = (index + 1) % eligible.length
    else if (next === undefined) {
      index = 0
      isRoundRobin = true
    } else if (compare(next, here) < 0) index++
  }
  return placed
}

/** Returns the best `count` nodes, best first. Equal nodes keep their order. A few are found without sorting all. */
function selectBestNodes(
  candidates: readonly CandidateNode[],
  compare: (one: CandidateNode, other: CandidateNode) => number,
  count: number,
): readonly CandidateNode[] {
  if (count > MAX_SELECTED_NODES) return candidates.toSorted(compare).slice(0, count)
  const best: CandidateNode[] = []
  for (const candidate of candidates) {
    const worst = best[count - 1]
    if (worst !== undefined && compare(candidate, worst) >= 0) continue
    best.splice(best.findLastIndex(other => compare(other, candidate) <= 0) + 1, 0, candidate)
    if (best.length > count) best.pop()
  }
  return best
}

const MAX_SELECTED_NODES = 32

function createSpreadComparison(
  task: StoredTask,
  failuresOn: (nodeId: string) => number,
): (one: CandidateNode, other: CandidateNode) => number {
  return (one, other) =>
    failuresOn(one.node.id) - failuresOn(other.node.id) ||
    (one.usage.activeByService[task.serviceId] ?? 0) - (other.usage.activeByService[task.serviceId] ?? 0)
}

/**
 * The nodes, divided by the placement preferences. `taskCount`: active tasks of the service on all nodes of the branch.
 */
type Branch =
  | { readonly kind: 'leaf'; readonly candidates: readonly CandidateNode[]; taskCount: number }
  | { readonly kind: 'fork'; readonly branches: readonly Branch[]; taskCount: number }

/**
 * Each preference adds one level to the tree. Nodes without the label form a branch of their own. Only `spread` over a
 * label of the node or of its engine is supported; other preferences are ignored.
 *
 * Source: moby/swarmkit manager/scheduler/nodeset.go (tree), decision_tree.go
 */
function buildPreferenceTree(task: StoredTask, candidates: readonly CandidateNode[]): Branch {
  const preferences = task.spec.Placement?.Preferences ?? []
  const levels = preferences.flatMap(
    ({ Spread: spread }) => parseSpreadDescriptor(spread?.SpreadDescriptor ?? '') ?? [],
  )
  // Task counts only matter between branches, and counting takes as long as choosing a node.
  if (levels.length === 0) return { kind: 'leaf', candidates, taskCount: 0 }
  return buildBranch(task, candidates, levels)
}

type LabelReader = (node: StoredNode) => string

function buildBranch(task: StoredTask, candidates: readonly CandidateNode[], levels: readonly LabelReader[]): Branch {
  const [level, ...deeper] = levels
  const taskCount = candidates.reduce((sum, { usage }) => sum + (usage.activeByService[task.serviceId] ?? 0), 0)
  if (level === undefined) return { kind: 'leaf', candidates, taskCount }
  const byLabel = Map.groupBy(candidates, ({ node }) => level(node))
  const labels = [...byLabel.keys()].toSorted()
  return { kind: 'fork', branches: labels.map(label => buildBranch(task, byLabel.get(label) ?? [], deeper)), taskCount }
}

/** The prefix is case-insensitive, the name of the label is not. */
function parseSpreadDescriptor(descriptor: string): LabelReader | null {
  const [, prefix = '', name = ''] = /^(node|engine)\.labels\.(.+)$/i.exec(descriptor) ?? []
  switch (prefix.toLowerCase()) {
    case 'node':
      return node => getField(node.spec.labels, name) ?? ''
    case 'engine':
      return node => getField(node.description.engineLabels, name) ?? ''
    default:
      return null
  }
}
