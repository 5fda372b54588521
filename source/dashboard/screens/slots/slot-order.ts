import { sum } from '../../../basics/amounts.ts'
import { memoize, memoizeLast, memoizePair } from '../../../basics/memoize.ts'
import { isSameList } from '../../../basics/objects.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { createEmptySlot } from '../../../swarm/cluster/build-slots.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findActiveTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { isJob } from '../../../swarm/snapshot/service.ts'
import { findLatestStart } from '../../components/slots/time-scale.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView } from '../../state/screen.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'

/** The slots that Swarm lists for a service, as the picture orders them. Those that a scale has removed come last. */
export const orderSlots = (state: State, entry: ClusterService): readonly Slot[] =>
  appendRemoved(orderPresentSlots(state, entry), listScaledAway(entry))

/** The same, with the removed slots that Swarm no longer lists, while their tasks are in the time span. */
export const listShownSlots = (state: State, entry: ClusterService): readonly Slot[] =>
  appendRemoved(orderPresentSlots(state, entry), appendRemoved(listScaledAway(entry), findRemovedSlots(state, entry)))

const appendRemoved = memoizePair((slots: readonly Slot[], removed: readonly Slot[]) =>
  removed.length === 0 ? slots : [...slots, ...removed.toSorted((one, other) => one.number - other.number)],
)

/**
 * Swarm updates slots in random order. During an update and shortly after it, they follow that order, so that it reads
 * as a staircase. Otherwise they follow their numbers.
 */
function orderPresentSlots(state: State, entry: ClusterService): readonly Slot[] {
  const { service } = entry
  if (isJob(service)) return entry.slots
  const { sorted, lastTurn } = sortByUpdate(entry, observedTasksBySlot(state.swarm.taskHistory, entry))
  const isRecent = swarmNow(state) - (service.update?.completedAt ?? lastTurn) < STAIRCASE_MS
  return hasUnfinishedUpdate(service) || isRecent ? sorted : listPresentSlots(entry)
}

const STAIRCASE_MS = 2 * MINUTE_MS

/** The slots of a service, without those that a scale has removed. */
export const listPresentSlots = memoize((entry: ClusterService): readonly Slot[] =>
  listScaledAway(entry).length === 0 ? entry.slots : entry.slots.filter(slot => !isUnused(slot)),
)

/** After a scale-down, Swarm deletes the last task of a slot and keeps the older ones. */
const listScaledAway = memoize(({ service, slots }: ClusterService): readonly Slot[] =>
  service.mode.kind === 'replicated' && slots.some(isUnused) ? slots.filter(isUnused) : NO_SLOTS,
)

const isUnused = (slot: Slot): boolean =>
  findActiveTask(slot) === null && slot.downReason === null && slot.idleReason === null

function findRemovedSlots(state: State, entry: ClusterService): readonly Slot[] {
  const deleted = state.swarm.taskHistory.services.get(entry.service.id)?.slots
  const removed = deleted === undefined ? [] : listRemovedSlots(entry, deleted)
  if (removed.length === 0) return NO_SLOTS
  const since = findSpanStart(state, entry, removed[0]?.at)
  return takeLatest(removed, removed.filter(({ at }) => at >= since).length)
}

/** Later changes are in the time span of this screen. `removedAt`: a change that the present slots do not show. */
export function findSpanStart(state: State, entry: ClusterService, removedAt = 0): number {
  const { windowMs } = state.ui.preferences
  const now = swarmNow(state)
  const lastChange = Math.max(removedAt, findNewsStart(state, entry) + NEWS_MS)
  return windowMs === 'latest' ? findLatestStart(lastChange, now) : now - (windowMs ?? now)
}

export const countRemovedSlots = (state: State): number =>
  sum(
    Array.from(state.swarm.taskHistory.services.keys(), id => {
      const entry = state.swarm.reading?.cluster.serviceById.get(id)
      return entry === undefined ? 0 : findRemovedSlots(state, entry).length
    }),
  )

const NO_SLOTS: readonly Slot[] = []

/** `at`: when the last task of the slot was deleted. */
type RemovedSlot = { readonly slot: Slot; readonly at: number }

/** `bySlot`: the deleted tasks. The latest removal comes first. */
const listRemovedSlots = memoizePair(
  (
    { service, slots }: ClusterService,
    bySlot: ReadonlyMap<string, readonly ObservedTask[]>,
  ): readonly RemovedSlot[] => {
    if (service.mode.kind !== 'replicated') return []
    const present = new Set(slots.map(({ key }) => key))
    return [...bySlot]
      .filter(([key]) => !present.has(key))
      .map(([key, tasks]) => ({
        slot: { ...createEmptySlot(key, `${service.name}.${key}`, Number(key)), downReason: null },
        at: tasks.reduce((last, { removedAt }) => Math.max(last, removedAt ?? 0), 0),
      }))
      .sort((one, other) => other.at - one.at)
  },
)

const takeLatest = memoizeLast((removed: readonly RemovedSlot[], count: number): readonly Slot[] =>
  removed.slice(0, count).map(({ slot }) => slot),
)

/** Later changes are likely to be in a time span that follows the changes on this screen. */
function findNewsStart(state: State, entry: ClusterService): number {
  const onScreen = currentView(state).screen.kind === 'overview' ? state.swarm.reading?.cluster.services : undefined
  return (onScreen === undefined ? findLastChange(entry) : findLastChangeOfAll(onScreen)) - NEWS_MS
}

/** About as long as an update stays in a time span that follows later events. */
export const NEWS_MS = 3 * MINUTE_MS

const sortByUpdate = memoizePair((entry: ClusterService, bySlot: ReadonlyMap<string, readonly ObservedTask[]>) => {
  const slots = listPresentSlots(entry)
  const turns = slots.map(slot => ({
    slot,
    turn: findTurn(bySlot.get(slot.key) ?? [], entry.service.update?.startedAt ?? null),
  }))
  const sorted = turns.toSorted((one, other) => (one.turn ?? NOT_YET) - (other.turn ?? NOT_YET)).map(({ slot }) => slot)
  const lastTurn = turns.reduce((last, { turn }) => Math.max(last, turn ?? 0), 0)
  return { sorted: isSameList(sorted, slots) ? slots : sorted, lastTurn }
})

const NOT_YET = Number.MAX_SAFE_INTEGER

/**
 * When the last update reached a slot. `tasks`: newest first. Swarm drops the start time with any later change of the
 * service, such as a scale. Then only another spec shows the update.
 */
function findTurn(tasks: readonly ObservedTask[], startedAt: number | null): number | null {
  if (startedAt !== null) return tasks.findLast(({ task }) => task.createdAt >= startedAt)?.task.createdAt ?? null
  const first = tasks.find(
    ({ task }, index) => task.template.version !== (tasks[index + 1]?.task ?? task).template.version,
  )
  return first?.task.createdAt ?? null
}

/** When the newest task of the slot was created. */
export const findSlotChange = ({ tasks: [task] }: Slot): number => task?.createdAt ?? 0

export const findLastChange = memoize(({ slots }: ClusterService): number =>
  slots.reduce((latest, slot) => Math.max(latest, findSlotChange(slot)), 0),
)

const findLastChangeOfAll = memoize((services: readonly ClusterService[]): number =>
  services.reduce((latest, entry) => Math.max(latest, findLastChange(entry)), 0),
)
