import { compareByTimestamp, isLiveTask, type StoredService, type StoredTask } from '../state/objects.ts'
import { tasksOfService } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { pickRandomOrder, type World } from '../state/world.ts'
import { shouldRestart } from './restart.ts'

/**
 * A slot of a service. `tasks`: all tasks of a dead slot, but only those of a runnable slot that an update must check.
 */
export type TaskSlot = { readonly number: number; readonly tasks: readonly StoredTask[] }

/**
 * Groups the tasks of a service into slots. Runnable slots count as replicas, dead slots do not. A slot whose last task
 * has ended and must not be restarted is still runnable.
 *
 * Source: moby/swarmkit manager/orchestrator/replicated/slot.go, restart/restart.go (UpdatableTasksInSlot)
 */
export function classifySlots(
  swarm: Swarm,
  service: StoredService,
): { readonly runnable: readonly TaskSlot[]; readonly dead: readonly TaskSlot[] } {
  const bySlot = Map.groupBy(tasksOfService(swarm, service.id), task => (task.isBound ? task.nodeId : task.slot))
  const runnable: TaskSlot[] = []
  const dead: TaskSlot[] = []
  for (const tasks of bySlot.values()) {
    const number = tasks[0]?.slot ?? 0
    const updatable = findUpdatableTasks(swarm, service, tasks)
    if (updatable.length > 0) runnable.push({ number, tasks: updatable })
    else dead.push({ number, tasks })
  }
  return { runnable, dead }
}

/** Returns the live tasks of a slot, or its last task if that must not be restarted. Empty for a dead slot. */
export function findUpdatableTasks(
  swarm: Swarm,
  service: StoredService,
  tasks: readonly StoredTask[],
): readonly StoredTask[] {
  const live = tasks.filter(isLiveTask)
  if (live.length > 0 || service.updateStatus?.state === 'rollback_started') return live
  const newest = tasks.toSorted(compareByTimestamp).at(-1)
  return newest === undefined || shouldRestart(swarm, newest) ? [] : [newest]
}

/** Go's `sort.Sort` is stable only for lists up to this length. */
const MAX_STABLE_SORT_LENGTH = 12

/**
 * Sorts slots so that a scale-down keeps the first ones.
 *
 * The first slot on each node comes first, then the second slot on each node, and so on. Within these, slots with a
 * running task come first, then lower numbers. Slots without a node and slots in the middle of an update come last. In
 * long lists the order within a group is random.
 *
 * Source: moby/swarmkit manager/orchestrator/replicated/{services,slot}.go
 */
export function sortSlotsForScaleDown(world: World, slots: readonly TaskSlot[]): readonly TaskSlot[] {
  const slotCountByNode = new Map<string, number>()
  const ranked = slots
    .toSorted((one, other) => Number(hasRunningTask(other)) - Number(hasRunningTask(one)) || one.number - other.number)
    .map(slot => {
      const nodeId = slot.tasks.length === 1 ? (slot.tasks[0]?.nodeId ?? '') : ''
      if (nodeId === '') return { slot, rank: Number.POSITIVE_INFINITY }
      const rank = (slotCountByNode.get(nodeId) ?? 0) + 1
      slotCountByNode.set(nodeId, rank)
      return { slot, rank }
    })
  const shuffled = ranked.length > MAX_STABLE_SORT_LENGTH ? pickRandomOrder(world, ranked) : ranked
  return shuffled.toSorted((one, other) => compareRanks(one.rank, other.rank)).map(({ slot }) => slot)
}

function hasRunningTask(slot: TaskSlot): boolean {
  return slot.tasks.some(task => task.status.state === 'running')
}

/** `Infinity - Infinity` is `NaN`, so ranks cannot be compared by their difference. */
function compareRanks(one: number, other: number): number {
  return one === other ? 0 : one < other ? -1 : 1
}
