import { sum } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { rateSlotUrgency } from '../../../swarm/cluster/slots/slot-task.ts'
import { listStackServices } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { problemsOf, putProblemsFirst } from '../problems/problems.ts'
import { idOfService } from '../services/services.tsx'
import { isGroupedByStack } from '../services/stack-groups.ts'
import {
  findLastChange,
  findSlotChange,
  findSpanStart,
  listPresentSlots,
  listShownSlots,
  NEWS_MS,
} from './slot-order.ts'
import { type ShownSlot, showSlot } from './slot-picture.ts'

/** The number of rows for each service, in the order of the picture. */
export type RowShares = ReadonlyMap<ClusterService, number>

/**
 * Shares the rows of the overview's slots between the selected service, which gets at least `minOwn`, and the others. If
 * all slots fit, the services keep the order of their names. Otherwise broken services come first, then those that
 * changed last.
 */
export function shareRows(state: State, selected: ClusterService, room: number, minOwn: number): RowShares {
  const services = state.swarm.reading?.cluster.services ?? []
  const areAllShown = countSlots(services) <= room
  const ordered = areAllShown ? services : putProblemsFirst(sortByLastChange(services), idOfService, state)
  const others = ordered.filter(entry => entry !== selected && (areAllShown || !hasEndedLongAgo(state, entry)))
  const first = others.slice(0, areAllShown ? undefined : room).map(entry => createClaim(state, entry))
  const own = [createClaim(state, selected)]
  const related = [...own, ...(isGroupedByStack(state) ? keepToStack(state, selected, first, room) : first)]
  const unrelated = first.filter(({ entry }) => entry.kind === 'server' && related.every(one => one.entry !== entry))
  const urgent = related.filter(({ isUrgent }) => isUrgent)
  const shares = new Map([...related, ...unrelated].map(({ entry }) => [entry, 0]))
  let left = room
  function grant(claims: readonly Claim[], rowsOf: (claim: Claim) => number): void {
    for (const claim of claims) {
      const share = shares.get(claim.entry) ?? 0
      const more = Math.min(left, Math.max(0, rowsOf(claim) - share))
      shares.set(claim.entry, share + more)
      left -= more
    }
  }
  grant(own, ({ changed }) => Math.max(1, minOwn, Math.min(changed, Math.floor(room / 2))))
  grant(urgent, ({ present }) => Math.min(1, present))
  grant(urgent, ({ changed }) => changed)
  grant(urgent, ({ folded }) => folded)
  grant(own, ({ whole }) => whole)
  for (const claims of [related, unrelated])
    for (const size of ['folded', 'present', 'whole'] as const) grant(claims, claim => claim[size])
  return shares
}

/** The services with trouble or changes, and the rest of the selected stack. Others get only the rows that these leave. */
function keepToStack(state: State, selected: ClusterService, claims: readonly Claim[], room: number): readonly Claim[] {
  const news = claims.filter(({ entry, isUrgent, changed }) => isUrgent || (changed > 0 && entry.kind !== 'job'))
  const listed = new Set([selected, ...news.map(({ entry }) => entry)])
  const cluster = state.swarm.reading?.cluster
  const stack = cluster === undefined ? [] : listStackServices(stackOf(selected.service), cluster)
  const rest = stack.filter(entry => !listed.has(entry) && !hasEndedLongAgo(state, entry)).slice(0, room)
  return [...news, ...rest.map(entry => createClaim(state, entry))]
}

/**
 * The rows that a service can use: for its first changed slots, with one more for the other slots, for each present
 * slot, and with the removed ones. `isUrgent`: it is broken, is being updated or has just changed.
 */
type Claim = Readonly<Record<'changed' | 'folded' | 'present' | 'whole', number>> & {
  readonly entry: ClusterService
  readonly isUrgent: boolean
}

function createClaim(state: State, entry: ClusterService): Claim {
  const slots = listPresentSlots(entry)
  const { service } = entry
  const first = rankSlots(entry).slice(0, FIRST_SHARE)
  // An update gets its rows at the start, so that the staircase does not push other services down with each step.
  const changed = hasUnfinishedUpdate(service) ? first.length : first.filter(createChangeTest(state, entry)).length
  return {
    entry,
    isUrgent: problemsOf(state).has(service.id) || rateNews(entry) > swarmNow(state) - NEWS_MS,
    changed,
    folded: Math.min(slots.length, changed + 1),
    present: slots.length,
    whole: listShownSlots(state, entry).length,
  }
}

const FIRST_SHARE = 6

/** The slots of a service in `count` rows. If they do not fit, the last row stands for all that have not changed. */
export function fitSlots(state: State, entry: ClusterService, count: number): readonly ShownSlot[] {
  const show = (slot: Slot) => showSlot(state, entry, slot)
  const listed = listShownSlots(state, entry)
  if (count === 0 || count >= listPresentSlots(entry).length) return listed.slice(0, count).map(show)
  const ranked = rankSlots(entry)
  const showFirst = (length: number) => {
    const chosen = new Set(ranked.slice(0, length))
    return listed.filter(slot => chosen.has(slot)).map(show)
  }
  const rest = ranked.slice(count - 1)
  const [youngest] = rest
  const hasChanged = createChangeTest(state, entry)
  if (youngest === undefined || rest.some(slot => hasChanged(slot) || !areAlike(slot, youngest)))
    return showFirst(count)
  return [...showFirst(count - 1), { ...show(youngest), foldedCount: rest.length }]
}

const areAlike = (one: Slot, other: Slot): boolean =>
  one.isRunning === other.isRunning && one.tasks[0]?.template.version === other.tasks[0]?.template.version

/** Whether the line of a slot shows more than the first start of its service. */
function createChangeTest(state: State, entry: ClusterService): (slot: Slot) => boolean {
  const since = findSpanStart(state, entry)
  const firstStartsEnd = findFirstChange(entry) + MINUTE_MS
  return slot =>
    isUnsettled(slot) ||
    (findSlotChange(slot) >= since && (slot.tasks.length > 1 || findSlotChange(slot) > firstStartsEnd))
}

const isUnsettled = ({ downReason, stoppingTasks, runningTasks }: Slot): boolean =>
  downReason !== null || stoppingTasks.length > 0 || runningTasks.length > 1

const findFirstChange = memoize(({ slots }: ClusterService): number =>
  slots.reduce((first, slot) => Math.min(first, findSlotChange(slot)), Number.POSITIVE_INFINITY),
)

/** The lines of such a job would be empty. */
function hasEndedLongAgo(state: State, entry: ClusterService): boolean {
  if (entry.kind === 'server' || problemsOf(state).has(entry.service.id)) return false
  const since = findSpanStart(state, entry)
  return entry.slots.every(
    ({ idleReason, tasks }) => idleReason !== null && tasks.every(({ stateAt }) => stateAt < since),
  )
}

export const countSlots = memoize((services: readonly ClusterService[]): number =>
  sum(services.map(({ slots }) => slots.length)),
)

/** The slots that need attention most come first, then those that changed last. */
export const rankSlots = memoize((entry: ClusterService): readonly Slot[] =>
  listPresentSlots(entry).toSorted(
    (one, other) =>
      rateSlotUrgency(other) - rateSlotUrgency(one) ||
      Number(isUnsettled(other)) - Number(isUnsettled(one)) ||
      findSlotChange(other) - findSlotChange(one),
  ),
)

const sortByLastChange = memoize((services: readonly ClusterService[]): readonly ClusterService[] =>
  services.toSorted((one, other) => rateNews(other) - rateNews(one)),
)

/** The steps of an update do not count, or two updates would swap their places with each step. */
const rateNews = (entry: ClusterService): number =>
  hasUnfinishedUpdate(entry.service) ? Number.MAX_SAFE_INTEGER : findLastChange(entry)
