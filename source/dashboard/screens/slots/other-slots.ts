import { sum } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { rateSlotUrgency } from '../../../swarm/cluster/slot-task.ts'
import { isUpdating } from '../../../swarm/cluster/update-progress.ts'
import type { State } from '../../state/state.ts'
import { putProblemsFirst } from '../problems/problems.ts'
import { idOfService } from '../services/services.tsx'
import { findLastChange, findNewsStart, findRemovedSlots, findSlotChange, listShownSlots } from './slot-order.ts'
import type { ShownSlot } from './slot-picture.ts'
import { showSlot } from './slot-picture.ts'

/**
 * The slots of other services for `room` rows. If all fit, they keep the order of their names. Otherwise broken
 * services come first, then those that changed last.
 */
export function chooseOtherSlots(state: State, selected: ClusterService | null, room: number): readonly ShownSlot[] {
  const services = state.swarm.reading?.cluster.services ?? []
  if (room <= 0) return []
  const areAllShown = countSlots(services) - (selected?.slots.length ?? 0) <= room
  const ordered = areAllShown ? services : putProblemsFirst(sortByLastChange(services), idOfService, state)
  const others = ordered.filter(service => service !== selected).slice(0, areAllShown ? undefined : room)
  const counts = shareRows(state, others, room)
  let spare = room - sum(counts)
  return others.flatMap((service, index) => {
    const removed = spare === 0 ? [] : findRemovedSlots(state, service).slice(0, spare)
    spare -= removed.length
    const chosen = new Set([...rankSlots(service).slice(0, counts[index]), ...removed])
    return chosen.size === 0
      ? []
      : listShownSlots(state, service).flatMap(slot => (chosen.has(slot) ? showSlot(state, service, slot) : []))
  })
}

export const countSlots = memoize((services: readonly ClusterService[]): number =>
  sum(services.map(({ slots }) => slots.length)),
)

/** Slots with news get their rows first, one for each service before the others. Then the services are completed. */
function shareRows(state: State, services: readonly ClusterService[], room: number): readonly number[] {
  let left = room
  const wishes = services.map(entry => {
    const since = findNewsStart(state, entry)
    const first = rankSlots(entry).slice(0, FIRST_SHARE)
    const newsCount = first.filter(slot => slot.downReason !== null || findSlotChange(slot) > since).length
    return [Math.min(1, newsCount), newsCount, first.length, entry.slots.length]
  })
  const counts = services.map(() => 0)
  for (const round of [0, 1, 2, 3]) {
    for (const [index, count] of counts.entries()) {
      const more = Math.min(left, (wishes[index]?.[round] ?? count) - count)
      counts[index] = count + more
      left -= more
    }
  }
  return counts
}

const FIRST_SHARE = 6

/** The slots that need attention most come first, then those that changed last. */
export const rankSlots = memoize(({ slots }: ClusterService): readonly Slot[] =>
  slots.toSorted(
    (one, other) => rateSlotUrgency(other) - rateSlotUrgency(one) || findSlotChange(other) - findSlotChange(one),
  ),
)

const sortByLastChange = memoize((services: readonly ClusterService[]): readonly ClusterService[] =>
  services.toSorted((one, other) => rateNews(other) - rateNews(one)),
)

/** The steps of an update do not count, or two updates would swap their places with each step. */
const rateNews = (entry: ClusterService): number =>
  isUpdating(entry.service) ? Number.MAX_SAFE_INTEGER : findLastChange(entry)
