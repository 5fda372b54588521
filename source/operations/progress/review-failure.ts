import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasEndedBadly } from '../../swarm/cluster/service-kind.ts'
import { countDownSteady, findProofMs, PROVING_RUN, STEADY_MS } from '../../swarm/cluster/slots/stability.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { asObject } from '../../swarm/snapshot/read-field.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { findCommandServices } from '../commands/follow-services.ts'
import { findCreatedService } from '../create-service.ts'
import { followOperation, isCommandOperation, listTargetServices, type Operation } from '../operation.ts'
import type { WatchedOperation } from './progress.ts'
import type { ResultDetail } from './result-detail.ts'

/** A failure that later readings may contradict. Times are by the engine's clock. */
export type FailureReview = {
  readonly failedAt: number
  /** The specs that the operation has left behind, by service ID. The verdict is about them. */
  readonly specs: ReadonlyMap<string, unknown>
  /** How long the services must be as requested before the verdict is withdrawn. */
  readonly monitorMs: number
  /** `null` while they are not as requested. */
  readonly steadySince: number | null
}

/** `final`: a service was changed again or removed, so nothing can contradict the failure any more. */
export type ReviewResult =
  | { readonly kind: 'open'; readonly review: FailureReview }
  | { readonly kind: 'withdrawn'; readonly detail: ResultDetail }
  | { readonly kind: 'final' }

/** Returns `null` for a failure that is final, such as a refusal, a rollback or a change by someone else. */
export function startReview(operation: Operation, detail: ResultDetail, watch: WatchedOperation): FailureReview | null {
  if (!PASSING_FAILURES.has(detail.kind)) return null
  const entries = findServices(operation, watch)
  const monitorMs = findMonitorMs(entries, watch.before)
  return { failedAt: watch.after.snapshot.takenAt, specs: mapSpecs(entries), monitorMs, steadySince: null }
}

/** Swarm goes on trying after these, or the user can resume the update. */
const PASSING_FAILURES: ReadonlySet<ResultDetail['kind']> = new Set([
  'task-failed',
  'update-stopped',
  'update-paused',
  'update-incomplete',
  'not-resumed',
] as const)

/** Whether the swarm has accepted the change, and its tasks are the reason for the failure. */
export const isFailureOfTasks = ({ kind }: ResultDetail): boolean =>
  PASSING_FAILURES.has(kind) || kind === 'rolled-back'

/** Judges a failed operation again by a new reading. */
export function reviewFailure(operation: Operation, review: FailureReview, watch: WatchedOperation): ReviewResult {
  const { before, after } = watch
  const now = after.snapshot.takenAt
  if (isChangedAgain(review, watch)) return { kind: 'final' }
  const entries = findServices(operation, watch)
  const monitorMs = Math.max(review.monitorMs, findMonitorMs(entries, before))
  const specs = now - review.failedAt < CATCH_UP_MS ? mapSpecs(entries) : review.specs
  const progress = followOperation(operation, { ...watch, isReview: true })
  if (progress.kind !== 'converged') return { kind: 'open', review: { ...review, specs, monitorMs, steadySince: null } }
  // A task may also have failed and been replaced between two readings.
  const since = findFailedTasks(entries, before).reduce(
    (time, { stateAt }) => Math.max(time, stateAt),
    review.steadySince ?? now,
  )
  const { steadySince, leftMs } = countDownSteady(since, now, monitorMs)
  return leftMs <= 0
    ? { kind: 'withdrawn', detail: progress.detail }
    : { kind: 'open', review: { ...review, specs, monitorMs, steadySince } }
}

/** The first readings after a failure may have begun before the last change of a command. */
export const CATCH_UP_MS = 10_000

function isChangedAgain({ specs, failedAt }: FailureReview, { before, after }: WatchedOperation): boolean {
  const isCatchingUp = after.snapshot.takenAt - failedAt < CATCH_UP_MS
  return [...specs].some(([id, spec]) => {
    const present = findUserSpec(after.serviceById.get(id))
    if (isSameSpec(present, spec)) return false
    return present === undefined || !isCatchingUp || !isSameSpec(spec, findUserSpec(before.serviceById.get(id)))
  })
}

function findServices(operation: Operation, watch: WatchedOperation): readonly ClusterService[] {
  if (isCommandOperation(operation)) return findCommandServices(operation, watch.before, watch.after)
  if (operation.kind === 'create-service') return [findCreatedService(operation, watch) ?? []].flat()
  return listTargetServices(operation).flatMap(({ serviceId }) => watch.after.serviceById.get(serviceId) ?? [])
}

const mapSpecs = (entries: readonly ClusterService[]): FailureReview['specs'] =>
  new Map(entries.map(entry => [entry.service.id, findUserSpec(entry)]))

/** The part of a spec that only users change. The scheduler of a cron service updates all but its container for each run. */
export function findUserSpec(entry: ClusterService | undefined): unknown {
  const spec = entry?.service.specs.present
  return entry?.kind === 'cron' ? asObject(asObject(spec as ApiServiceSpec).TaskTemplate).ContainerSpec : spec
}

function findMonitorMs(entries: readonly ClusterService[], before: Cluster): number {
  const servers = entries.filter(({ kind }) => kind === 'server')
  const crashed = findFailedTasks(servers, before).filter(({ state }) => state !== 'rejected')
  return crashed.length === 0 ? STEADY_MS.tasks : findProofMs(crashed, PROVING_RUN.operation)
}

/** The tasks that were created after the operation was sent, and ended although they should not have. */
const findFailedTasks = (entries: readonly ClusterService[], { snapshot }: Cluster): readonly Task[] =>
  entries.flatMap(({ kind, slots }) =>
    slots
      .flatMap(({ tasks }) => tasks.filter(({ createdAt }) => createdAt >= snapshot.takenAt))
      .filter(task => hasEndedBadly(task, kind)),
  )
