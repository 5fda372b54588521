import { memoize, memoizePair } from '../../../basics/memoize.ts'
import { isSameList } from '../../../basics/objects.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import type { ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { isUpdating } from '../../../swarm/cluster/update-progress.ts'
import { isJob } from '../../../swarm/snapshot/service.ts'
import { currentView } from '../../state/screen.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { MINUTE_MS } from '../../state/time-window.ts'
import { specKey } from './versions.ts'

/**
 * The slots of a service as the picture lists them. Swarm updates slots in random order. While an update is the latest
 * news, they follow that order, so that it reads as a staircase. Otherwise they follow their numbers.
 */
export function orderSlots(state: State, entry: ClusterService): readonly Slot[] {
  const { service, slots } = entry
  if (isJob(service)) return slots
  const { sorted, lastTurn } = sortByUpdate(entry, observedTasksBySlot(state.swarm.taskHistory)(entry))
  return isUpdating(service) || lastTurn > findNewsStart(state, entry) ? sorted : slots
}

/** Later changes are likely to be in a time span that follows the changes on this screen. */
export function findNewsStart(state: State, entry: ClusterService): number {
  const onScreen = currentView(state).screen.kind === 'overview' ? state.swarm.reading?.cluster.services : undefined
  return (onScreen === undefined ? findLastChange(entry) : findLastChangeOfAll(onScreen)) - NEWS_MS
}

/** About as long as an update stays in a time span that follows later events. */
const NEWS_MS = 3 * MINUTE_MS

const sortByUpdate = memoizePair(
  ({ service, slots }: ClusterService, bySlot: ReadonlyMap<string, readonly ObservedTask[]>) => {
    const turns = slots.map(slot => ({
      slot,
      turn: findTurn(bySlot.get(slot.key) ?? [], service.update?.startedAt ?? null),
    }))
    const sorted = turns
      .toSorted((one, other) => (one.turn ?? NOT_YET) - (other.turn ?? NOT_YET))
      .map(({ slot }) => slot)
    const lastTurn = turns.reduce((last, { turn }) => Math.max(last, turn ?? 0), 0)
    return { sorted: isSameList(sorted, slots) ? slots : sorted, lastTurn }
  },
)

const NOT_YET = Number.MAX_SAFE_INTEGER

/**
 * When the last update reached a slot. `tasks`: newest first. Swarm drops the start time with any later change of the
 * service, such as a scale. Then only another image or counter shows the update.
 */
function findTurn(tasks: readonly ObservedTask[], startedAt: number | null): number | null {
  if (startedAt !== null) return tasks.findLast(({ task }) => task.createdAt >= startedAt)?.task.createdAt ?? null
  const first = tasks.find(({ task }, index) => specKey(task) !== specKey(tasks[index + 1]?.task ?? task))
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
