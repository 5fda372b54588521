import { CopyOnWrite } from '../../basics/copy-on-write.ts'
import { memoize } from '../../basics/memoize.ts'
import { isSameList } from '../../basics/objects.ts'
import { sortUnique } from '../../basics/text.ts'
import { definitionOf } from '../../operations/operation.ts'
import type { RecordedEntry } from '../../recording/entry.ts'
import type { ClusterNode, SwarmEvent } from '../../swarm/cluster/cluster.ts'
import { isNodeLoss, nameJoinedNode } from '../../swarm/cluster/events.ts'
import {
  belongsToRestart,
  type FailureFacts,
  groupByCause,
  identifyCause,
  mayBelongToRestart,
} from '../../swarm/cluster/slots/failure-series.ts'
import { isUpdatingState } from '../../swarm/rules/update-states.ts'
import { serviceOfTaskName } from './journal-text.ts'
import type { JournalEntry, RepeatedFailure } from './observations.ts'

/**
 * Adds entries that have their time already.
 * Deletes old entries every `MERGED_WITHIN` entries, not only at the end: one reading may bring thousands, and each of
 * them is compared with those that exist.
 */
export function appendEntries(
  journal: readonly JournalEntry[],
  entries: readonly RecordedEntry[],
): readonly JournalEntry[] {
  let kept = [...journal]
  let highest = newestEntryNumber(journal)
  const copies = new CopyOnWrite()
  const append = (entry: RecordedEntry): void => {
    const recent = kept.slice(-MERGED_WITHIN)
    const merge = mergeWithRecent(isLossEntry(entry) ? kept : recent, entry, copies)
    const replaced =
      merge?.existing ??
      findWithdrawnFailure(kept, entry) ??
      findWithdrawnSuccess(kept, entry) ??
      findOutdatedEntry(recent, entry)
    if (merge === null) highest += 1
    if (replaced !== null) kept.splice(kept.lastIndexOf(replaced), 1)
    const added = merge?.merged ?? ({ ...entry, number: highest } as JournalEntry)
    kept.splice(findPlace(kept, added), 0, added)
    if (kept.length > MAX_ENTRIES + MERGED_WITHIN) kept = dropOldEntries(kept)
  }
  for (const entry of entries) {
    for (const corrected of takeBackFailures(kept, entry)) append(corrected)
    append(entry)
  }
  return dropOldEntries(kept)
}

/** If the entry shows the restart of an engine, removes the entries with its other tasks, and returns them corrected. */
function takeBackFailures(journal: JournalEntry[], entry: RecordedEntry): readonly RecordedEntry[] {
  if (!isTaskEnd(entry) || entry.happening.lostWith !== 'engine') return []
  const restart = toEventFacts(entry.happening)
  const isOfRestart = (part: RecordedEntry): part is TaskEndEntry =>
    isTaskEnd(part) && belongsToRestart(toEventFacts(part.happening), restart)
  const wrong = journal.slice(-MERGED_WITHIN).filter(other => listParts(other).some(isOfRestart))
  for (const other of wrong) journal.splice(journal.lastIndexOf(other), 1)
  return wrong
    .flatMap(listParts)
    .map(part => (isOfRestart(part) ? { ...part, happening: { ...part.happening, lostWith: 'engine' } } : part))
}

type TaskEndEntry = RecordedEntry & { readonly kind: 'happening'; readonly happening: { readonly kind: 'task-ended' } }

const isTaskEnd = (entry: RecordedEntry): entry is TaskEndEntry =>
  entry.kind === 'happening' && entry.happening.kind === 'task-ended'

const listParts = (entry: JournalEntry): readonly RecordedEntry[] =>
  entry.repeated === undefined ? [entry] : (entry.repeated.parts ?? [])

/** More equal failures are a crash loop. */
const MAX_PARTS = 100

/** A node reports its lost tasks when it returns, but their entry belongs before its absence. */
function findPlace(journal: readonly JournalEntry[], entry: JournalEntry): number {
  const isLate = entry.kind === 'happening' && isNodeLoss(entry.happening)
  return isLate ? journal.findLastIndex(({ at }) => at <= entry.at) + 1 : journal.length
}

const isLoss = (happening: SwarmEvent): boolean => 'lostWith' in happening
const isLossEntry = (entry: RecordedEntry): boolean => entry.kind === 'happening' && isLoss(entry.happening)

/**
 * A node has only its ID until its first report. Gives the entries of joins the names of their nodes, and drops those of
 * tasks that waited for this report. Returns the same list if nothing changes.
 */
export function nameJoinedNodes(
  journal: readonly JournalEntry[],
  names: ReadonlyMap<string, string>,
): readonly JournalEntry[] {
  const named = journal.flatMap(entry => {
    if (entry.kind !== 'happening') return entry
    const happening = nameJoinedNode(entry.happening, names)
    return happening === entry.happening ? entry : happening === null ? [] : { ...entry, happening }
  })
  return isSameList(named, journal) ? journal : named
}

const MAX_ENTRIES = 1000
/** How many entries are searched for a similar one. */
const MERGED_WITHIN = 100

/** 0 if the journal is empty. */
export const newestEntryNumber = (journal: readonly JournalEntry[]): number =>
  journal.reduce((newest, { number }) => Math.max(newest, number), 0)

function dropOldEntries(journal: JournalEntry[]): JournalEntry[] {
  const kept = dropRoutineEntries(journal)
  return kept.length > MAX_ENTRIES ? kept.slice(-MAX_ENTRIES) : kept
}

/** Tasks that started or ended normally. They matter only to users who follow a service. */
export const isRoutine = (entry: RecordedEntry): boolean => entry.kind === 'happening' && 'count' in entry.happening

/** Routine entries are deleted first, so that they never displace others. */
function dropRoutineEntries(journal: JournalEntry[]): JournalEntry[] {
  const excess = journal.reduce((count, entry) => (isRoutine(entry) ? count + 1 : count), -MAX_ROUTINE_ENTRIES)
  if (excess <= 0) return journal
  let seen = 0
  return journal.filter(entry => !isRoutine(entry) || ++seen > excess)
}

const MAX_ROUTINE_ENTRIES = 300

/** `merged`: the entry that replaces the existing one. */
type Merge = { readonly existing: JournalEntry; readonly merged: JournalEntry }

/**
 * Finds the existing entry that a new one can be merged with; `null` if there is none. `copies`: shared by all entries
 * of a reading.
 */
function mergeWithRecent(recent: readonly JournalEntry[], entry: RecordedEntry, copies: CopyOnWrite): Merge | null {
  if (entry.kind !== 'happening') return null
  const { at, happening } = entry
  // Entries with and without a known time stay apart.
  const similar = recent.slice(recent.findLastIndex(other => isInPause(other) !== isInPause(entry)) + 1)
  if ('count' in happening) return mergeRoutineEvent(similar, at, happening)
  if (!isFailure(happening)) return null
  const candidates = isLoss(happening) ? recent : entriesSinceLastChange(similar, serviceOfTaskName(happening.task))
  return mergeFailure(candidates, at, happening, copies)
}

export const isInPause = (entry: RecordedEntry): boolean => entry.kind === 'happening' && entry.isInPause === true

/** Whether this is the time of the first reading after a pause. A status with this time may be older. */
export const isEndOfPause = (journal: readonly JournalEntry[], at: number): boolean =>
  journal.some(entry => entry.kind === 'resumed' && entry.at === at)

/** Whether the user has taken the node out of the swarm. To the managers, a node that has left looks like one that has failed. */
export const hasLeftSwarm = (journal: readonly JournalEntry[], { name, node }: ClusterNode): boolean =>
  journal.some(
    entry =>
      entry.kind === 'membership' &&
      entry.action === 'leave' &&
      entry.result.kind === 'done' &&
      entry.name === name &&
      entry.at > node.createdAt,
  )

type EventEntry<Of extends SwarmEvent> = JournalEntry & { readonly kind: 'happening'; readonly happening: Of }
type RoutineEvent = Extract<SwarmEvent, { readonly count: number }>

/** Tasks that start shortly after each other, as in an update, share one entry. It has the time of the latest start. */
function mergeRoutineEvent(recent: readonly JournalEntry[], at: number, happening: RoutineEvent): Merge | null {
  const { kind, service } = happening
  const existing = entriesSinceLastChange(recent, service).findLast(
    (other): other is EventEntry<RoutineEvent> =>
      other.kind === 'happening' && other.happening.kind === kind && serviceOfEvent(other.happening) === service,
  )
  if (existing === undefined || at - existing.at > MAX_GAP_MS) return null
  const merged = {
    ...happening,
    count: existing.happening.count + happening.count,
    nodes: sortUnique([...existing.happening.nodes, ...happening.nodes]),
  }
  return { existing, merged: { ...existing, at, happening: merged } }
}

/** Usually longer than the restart delay and the start of a container whose image is already on the node. */
const MAX_GAP_MS = 30_000

export type TaskEndEvent = Extract<SwarmEvent, { readonly kind: 'task-ended' }>
type FailureEvent = Extract<SwarmEvent, { readonly kind: 'task-ended' | 'task-pending' }>

const isFailure = (happening: SwarmEvent): happening is FailureEvent =>
  happening.kind === 'task-ended' || happening.kind === 'task-pending'

/**
 * Failures with one cause share an entry, whatever their slots and nodes. Otherwise a crash loop would hide everything
 * else. `candidates`: the entries that may have this cause.
 */
function mergeFailure(
  candidates: readonly JournalEntry[],
  at: number,
  happening: FailureEvent,
  copies: CopyOnWrite,
): Merge | null {
  const existing = candidates.findLast(
    (other): other is EventEntry<FailureEvent> =>
      other.kind === 'happening' && isFailure(other.happening) && haveOneCause(other.happening, happening),
  )
  if (existing === undefined) return null
  const before = existing.repeated ?? countOnce(existing.happening)
  const keepsParts = before.times < MAX_PARTS && mayBelongToRestart(toEventFacts(happening))
  const repeated: RepeatedFailure = {
    times: before.times + 1,
    firstAt: before.firstAt,
    tasks: addName(before.tasks, happening.task, copies),
    nodes: addName(before.nodes, toEventFacts(happening).node, copies),
    ...(keepsParts && { parts: [...listParts(existing), { kind: 'happening', at, happening }] }),
  }
  const merged = isLoss(happening) ? { ...existing, repeated } : { ...existing, at, happening, repeated }
  return { existing, merged }
}

/** The cheap comparison comes first, because each new event is compared with a hundred entries. */
const haveOneCause = (one: FailureEvent, other: FailureEvent): boolean =>
  causeOf(one) === causeOf(other) && groupByCause([one, other], toEventFacts).length === 1

const causeOf = memoize((happening: FailureEvent) => identifyCause(toEventFacts(happening)))

/** A task that finds no node counts as a failure here. */
export function toEventFacts(happening: FailureEvent): FailureFacts {
  const { at, task, error } = happening
  const pending = { node: '', state: 'pending', exitCode: null, lostWith: null } as const
  const end = happening.kind === 'task-ended' ? { lostWith: null, ...happening } : pending
  return { ...end, at, service: serviceOfTaskName(task), error }
}

export const countOnce = (happening: FailureEvent): RepeatedFailure => ({
  times: 1,
  firstAt: happening.at,
  tasks: new Set([happening.task]),
  nodes: new Set('node' in happening && happening.node !== '' ? [happening.node] : []),
})

/** Adds names in place: thousands of tasks can fail between two readings. */
const addName = (known: ReadonlySet<string>, name: string, copies: CopyOnWrite): ReadonlySet<string> =>
  name === '' || known.has(name) ? known : copies.mutableSet(known).add(name)

/** The entries after the last change of a service. Earlier failures belong to another version of it. */
function entriesSinceLastChange(recent: readonly JournalEntry[], service: string): readonly JournalEntry[] {
  return recent.slice(recent.findLastIndex(entry => findChangedService(entry) === service) + 1)
}

/** The name of the service that the entry changes; `null` if it changes none. */
export function findChangedService(entry: JournalEntry): string | null {
  if (entry.kind === 'operation')
    return entry.result.kind === 'asked' && 'serviceId' in entry.operation ? entry.operation.name : null
  return entry.kind === 'happening' && isServiceChange(entry.happening) ? serviceOfEvent(entry.happening) : null
}

/**
 * Checked before the names of services are compared, because few events are changes and each new event is compared with
 * a hundred entries.
 */
function isServiceChange(happening: SwarmEvent): boolean {
  if (happening.kind === 'update-changed') return isUpdatingState(happening.to)
  return happening.kind === 'service-scaled' || happening.kind === 'service-image-changed'
}

function serviceOfEvent(happening: SwarmEvent): string | null {
  if ('service' in happening) return happening.service
  return 'task' in happening ? serviceOfTaskName(happening.task) : null
}

/** The failure of an operation, if the new entry says that the operation has succeeded after all. */
function findWithdrawnFailure(journal: readonly JournalEntry[], entry: RecordedEntry): JournalEntry | null {
  if (entry.kind !== 'operation' || entry.result.kind !== 'converged' || !entry.result.isAfterFailure) return null
  const key = JSON.stringify(entry.operation)
  const isFailure = (other: JournalEntry): boolean =>
    other.kind === 'operation' && other.result.kind === 'failed' && JSON.stringify(other.operation) === key
  return journal.findLast(isFailure) ?? null
}

/** The success of a sequence, if the new entry says that one of its services has failed afterwards. */
function findWithdrawnSuccess(journal: readonly JournalEntry[], entry: RecordedEntry): JournalEntry | null {
  if (entry.kind !== 'sequence' || entry.result.kind !== 'broken-off' || !entry.result.isAfterDone) return null
  const key = JSON.stringify(entry.title)
  const isSuccess = (other: JournalEntry): boolean =>
    other.kind === 'sequence' && other.result.kind === 'converged' && JSON.stringify(other.title) === key
  return journal.findLast(isSuccess) ?? null
}

/** The entry about the end of an update, if the new entry is the result of the operation that started this update. */
function findOutdatedEntry(recent: readonly JournalEntry[], entry: RecordedEntry): JournalEntry | null {
  if (entry.kind !== 'operation' || definitionOf(entry.operation).followsUpdate !== true) return null
  if (entry.result.kind !== 'converged' && entry.result.kind !== 'failed') return null
  const { name } = entry.operation
  return (
    entriesSinceLastChange(recent, name).findLast(
      other =>
        other.kind === 'happening' && other.happening.kind === 'update-changed' && other.happening.service === name,
    ) ?? null
  )
}
