import { countAllowedReplicas } from '../../swarm/rules/scheduler-filters.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { NodeRoom, PreferenceBranch, TaskSpread } from './spread.ts'

/**
 * Simulates a force update of a service whose tasks run on the nodes `places`. `tree` has the nodes with room. Swarm
 * takes slots and equal nodes in random order, so there may be several results. `null` if a task would find no node.
 */
export function simulateForceUpdate(
  service: Service,
  tree: PreferenceBranch,
  places: readonly string[],
): readonly [TaskSpread, ...TaskSpread[]] | null {
  const indexes = new Map(tree.rooms.map(({ node, index }) => [node.node.id, index]))
  const oldTasks = places.map(place => indexes.get(place) ?? NOT_ELIGIBLE)
  // If stop-first replaces one task at a time, the random order does not change the result.
  const { order, parallelism } = service.settings.updateConfig
  const isCertain = order === 'stop-first' && parallelism === 1
  const randomOrders = isCertain ? RANDOM_ORDERS.slice(0, 1) : RANDOM_ORDERS
  const [first, ...others] = randomOrders.map(randomOrder => simulateUpdate(service, tree, oldTasks, randomOrder))
  if (first == null || !others.every(spread => spread !== null)) return null
  return [first, ...others]
}

/** For old tasks on a node that is not in the tree. */
const NOT_ELIGIBLE = -1

/**
 * `isBackwards`: the last slot is updated first. `prefersEmptied`: equal nodes with fewer old tasks are chosen first.
 */
type RandomOrder = { readonly isBackwards: boolean; readonly prefersEmptied: boolean }

const RANDOM_ORDERS: readonly RandomOrder[] = [
  { isBackwards: false, prefersEmptied: false },
  { isBackwards: true, prefersEmptied: false },
  { isBackwards: false, prefersEmptied: true },
  { isBackwards: true, prefersEmptied: true },
]

/**
 * Replaces tasks in batches, as the update's parallelism says. With stop-first, an old task no longer counts when the
 * new one is placed, but it keeps its reservation until it has ended. With start-first, it counts until the new task
 * runs.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (updateTask), manager/scheduler/scheduler.go
 */
function simulateUpdate(
  service: Service,
  tree: PreferenceBranch,
  places: readonly number[],
  randomOrder: RandomOrder,
): TaskSpread | null {
  const { order, parallelism } = service.settings.updateConfig
  const isStopFirst = order === 'stop-first'
  const oldTasks = randomOrder.isBackwards ? places.toReversed() : places
  const batchSize = parallelism === 0 ? Math.max(1, oldTasks.length) : parallelism
  const size = tree.rooms.length
  const counts = {
    active: countByRoom(oldTasks, size),
    held: countByRoom(oldTasks, size),
    old: countByRoom(oldTasks, size),
  }
  for (let start = 0; start < oldTasks.length; start += batchSize) {
    const batch = oldTasks.slice(start, start + batchSize)
    if (isStopFirst) for (const place of batch) add(counts.active, place, -1)
    if (!placeTasks(batch, { service, tree, counts, randomOrder, isStopFirst })) return null
    for (const place of batch) {
      add(counts.old, place, -1)
      add(counts.held, place, -1)
      if (!isStopFirst) add(counts.active, place, -1)
    }
  }
  return new Map(
    tree.rooms.flatMap(({ node, index }) => {
      const count = counts.active[index] ?? 0
      return count > 0 ? [[node.node.id, count] as const] : []
    }),
  )
}

/**
 * Number of tasks in each room. `active`: tasks that should run. `held`: tasks that have not ended. `old`: tasks that
 * are not replaced yet.
 */
type Counts = { readonly active: Int32Array; readonly held: Int32Array; readonly old: Int32Array }

type UpdateRun = {
  readonly service: Service
  readonly tree: PreferenceBranch
  readonly counts: Counts
  readonly randomOrder: RandomOrder
  readonly isStopFirst: boolean
}

type HasRoom = (room: NodeRoom) => boolean

/**
 * If no node has room, new tasks wait until old tasks have ended. With start-first, the old tasks wait for the new
 * ones, so the update does not finish.
 */
function placeTasks(batch: readonly number[], run: UpdateRun): boolean {
  const { service, tree, counts, randomOrder, isStopFirst } = run
  const maxPerNode = countAllowedReplicas(service.maxReplicasPerNode, 0)
  const ending = countByRoom(batch, tree.rooms.length)
  const hasRoom: HasRoom = ({ index, maxTasks }) =>
    countOf(counts.held, index) < maxTasks && countOf(counts.active, index) < maxPerNode
  const hasRoomLater: HasRoom = ({ index, maxTasks }) =>
    countOf(counts.held, index) - countOf(ending, index) < maxTasks && countOf(counts.active, index) < maxPerNode
  return batch.every(() => {
    const room =
      chooseInBranch(tree, counts, randomOrder, hasRoom) ??
      (isStopFirst ? chooseInBranch(tree, counts, randomOrder, hasRoomLater) : null)
    if (room === null) return false
    add(counts.active, room.index, 1)
    add(counts.held, room.index, 1)
    return true
  })
}

/** Chooses the branch with the fewest tasks of the service. In it, `chooseRoom` chooses the node. */
function chooseInBranch(
  branch: PreferenceBranch,
  counts: Counts,
  randomOrder: RandomOrder,
  hasRoom: HasRoom,
): NodeRoom | null {
  if (branch.branches.length === 0) return chooseRoom(branch.rooms, counts, randomOrder, hasRoom)
  const sorted = branch.branches
    .map(subBranch => ({
      subBranch,
      weight: subBranch.rooms.reduce((sum, { index }) => sum + countOf(counts.active, index), 0),
    }))
    .toSorted((one, other) => one.weight - other.weight)
  for (const { subBranch } of sorted) {
    const room = chooseInBranch(subBranch, counts, randomOrder, hasRoom)
    if (room !== null) return room
  }
  return null
}

/** Chooses the node with the fewest tasks of the service. If several are equal, the total number of tasks decides. */
function chooseRoom(
  rooms: readonly NodeRoom[],
  { active, old }: Counts,
  { prefersEmptied }: RandomOrder,
  hasRoom: HasRoom,
): NodeRoom | null {
  const sign = prefersEmptied ? 1 : -1
  let best: NodeRoom | null = null
  for (const room of rooms) {
    if (!hasRoom(room)) continue
    const isBetter =
      best === null ||
      (countOf(active, room.index) - countOf(active, best.index) ||
        room.otherTasks + countOf(active, room.index) - best.otherTasks - countOf(active, best.index) ||
        sign * (countOf(old, room.index) - countOf(old, best.index))) < 0
    if (isBetter) best = room
  }
  return best
}

function countByRoom(places: readonly number[], size: number): Int32Array {
  const counts = new Int32Array(size)
  for (const place of places) add(counts, place, 1)
  return counts
}

const countOf = (counts: Int32Array, index: number): number => counts[index] ?? 0

function add(counts: Int32Array, index: number, more: number): void {
  if (index !== NOT_ELIGIBLE) counts[index] = countOf(counts, index) + more
}
