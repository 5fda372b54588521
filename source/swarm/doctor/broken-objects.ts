import { memoize } from '../../basics/memoize.ts'
import { compareNodes } from '../cluster/build-nodes.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findReplacementBlocker, SLOW_STARTUP_MS } from '../cluster/down-reason.ts'
import { hasFailed } from '../cluster/task-life.ts'
import { findTroubledServices } from '../cluster/troubled.ts'
import { findTaskThatStoppedUpdate, isUpdating } from '../cluster/update-progress.ts'
import type { Finding } from './finding.ts'
import type { Subject } from './subject.ts'

/** A service, a node, a network or the swarm itself with everything that is wrong with it. Tips do not count. */
export type BrokenObject = {
  readonly kind: 'service' | 'node' | 'network' | 'swarm'
  /** `''` for the swarm. */
  readonly id: string
  /** Untrusted text. */
  readonly name: string
  readonly severity: 'critical' | 'degraded'
  /** The most severe first, each with only the subjects that belong to this object. */
  readonly findings: readonly Finding[]
  /** The slots of a service that have just failed or keep failing, or that do not run and are not simply starting. */
  readonly slots: readonly Slot[]
}

/**
 * The broken objects by their IDs: critical ones first, then services before nodes. A failed slot counts at once,
 * although the doctor waits until it lasts or repeats.
 */
export function findBrokenObjects(cluster: Cluster, findings: readonly Finding[]): ReadonlyMap<string, BrokenObject> {
  const now = cluster.snapshot.takenAt
  const byOwner = groupByOwner(findings.filter(({ severity }) => severity !== 'advice'))
  const services = findTroubledServices(cluster.services).flatMap(entry => {
    const { id, name } = entry.service
    const all = byOwner.get(id) ?? []
    const isRolledBack = hasRecentlyFailedUpdate(entry, now)
    const isSuspect =
      entry.isBelowTarget || isUpdating(entry.service) || now - findLastFailureTime(entry) < RECENT_FAILURE_MS
    if (!isSuspect && !isRolledBack && all.length === 0) return []
    const slots = findBrokenSlots(entry, all, now)
    // A new service is below its target while its tasks start.
    const own = all.filter(({ kind }) => kind !== 'short' || slots.length > 0)
    return slots.length + own.length === 0 && !isRolledBack ? [] : [createObject('service', id, name, own, slots)]
  })
  const nodes = [...byOwner.keys()]
    .flatMap(id => cluster.nodeById.get(id) ?? [])
    .toSorted(compareNodes)
    .map(({ node: { id }, name }) => createObject('node', id, name, byOwner.get(id) ?? []))
  const others = [...byOwner].flatMap(([id, own]) => {
    const subject = own[0]?.subjects[0]
    return subject?.kind === 'network' || subject?.kind === 'swarm'
      ? [createObject(subject.kind, id, subject.name, own)]
      : []
  })
  const all = [...services, ...nodes, ...others]
  const isCritical = ({ severity }: BrokenObject) => Number(severity === 'critical')
  return new Map(all.toSorted((one, other) => isCritical(other) - isCritical(one)).map(object => [object.id, object]))
}

/** Whether Swarm is rolling back a failed update, or has just done so. The service runs, but not in its new version. */
function hasRecentlyFailedUpdate(entry: ClusterService, now: number): boolean {
  const { state, completedAt = null } = entry.service.update ?? {}
  const isRecent = state === 'rollback_completed' && now - (completedAt ?? 0) < RECENT_ROLLBACK_MS
  return (state === 'rollback_started' || isRecent) && findTaskThatStoppedUpdate(entry) !== null
}

const RECENT_ROLLBACK_MS = 5 * 60_000

function createObject(
  kind: BrokenObject['kind'],
  id: string,
  name: string,
  findings: readonly Finding[],
  slots: readonly Slot[] = [],
): BrokenObject {
  return { kind, id, name, findings, slots, severity: findings[0]?.severity === 'critical' ? 'critical' : 'degraded' }
}

function groupByOwner(findings: readonly Finding[]): ReadonlyMap<string, readonly Finding[]> {
  const byOwner = new Map<string, readonly Finding[]>()
  for (const finding of findings) {
    for (const [id, [first, ...others]] of Map.groupBy(finding.subjects, findOwnerId)) {
      if (first !== undefined)
        byOwner.set(id, [...(byOwner.get(id) ?? []), { ...finding, subjects: [first, ...others] }])
    }
  }
  return byOwner
}

function findOwnerId(subject: Subject): string {
  if (subject.kind === 'slot') return subject.serviceId
  return 'id' in subject ? subject.id : ''
}

function findBrokenSlots(entry: ClusterService, findings: readonly Finding[], now: number): readonly Slot[] {
  const subjects = findings.flatMap(({ subjects }) => subjects)
  const reported = new Set(subjects.flatMap(subject => (subject.kind === 'slot' ? [subject.slot] : [])))
  return entry.slots.filter(
    slot =>
      reported.has(slot.key) ||
      now - findFailureTime(slot) < RECENT_FAILURE_MS ||
      findReplacementBlocker(slot) !== null ||
      (entry.isBelowTarget && isBroken(slot, entry, now)),
  )
}

/** A slot that runs again stays a problem for this long. Otherwise a crash loop would flicker until the doctor reports it. */
const RECENT_FAILURE_MS = 30_000

const findLastFailureTime = memoize(({ slots }: ClusterService): number =>
  slots.reduce((latest, slot) => Math.max(latest, findFailureTime(slot)), 0),
)

/** When the task before the live one failed in the same version; 0 if it did not. */
function findFailureTime({ liveTask, tasks: [, last] }: Slot): number {
  if (liveTask === null || last === undefined || !hasFailed(last)) return 0
  const isSameVersion = last.image === liveTask.image && last.forceUpdate === liveTask.forceUpdate
  // A node that returns reports its old tasks as failed, long after they were replaced.
  return isSameVersion ? Math.min(last.stateAt, liveTask.createdAt) : 0
}

function isBroken({ downReason }: Slot, { service, running }: ClusterService, now: number): boolean {
  if (downReason === null) return false
  const isSlow = now - (downReason.kind === 'no-task' ? service.updatedAt : downReason.since) >= SLOW_STARTUP_MS
  switch (downReason.kind) {
    case 'under-way':
      // A pull or a health check can take minutes. The doctor reports a task that is stuck in one of them.
      return isSlow && (running === 0 || (downReason.state !== 'preparing' && downReason.state !== 'starting'))
    case 'pending':
      return isSlow || downReason.error !== ''
    case 'waiting-to-start':
    case 'no-task':
      return isSlow
    default:
      return true
  }
}
