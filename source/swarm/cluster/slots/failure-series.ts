import { memoize, memoizeText, shareText } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { SLACK_MS } from '../../life/node-times.ts'
import { hasFailed, mayHaveBeenStopped, mayHaveEndedWithEngine } from '../../life/outcome.ts'
import { isTooLateForSuccessor } from '../../life/task-times.ts'
import { isTerminal, type TaskState } from '../../rules/task-states.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Loss, Task } from '../../snapshot/task.ts'
import type { SlotOwner } from '../cluster.ts'
import { hasCrashed, hasRecycledItself } from '../service-kind.ts'
import { isSameVersion } from '../updates/task-version.ts'

/** The facts of a task, or of an event, that decide the cause. `service` and `node`: IDs or names. */
export type FailureFacts = {
  readonly at: number
  readonly service: string
  readonly node: string
  readonly state: TaskState
  readonly error: string
  readonly exitCode: number | null
  readonly lostWith: Loss | null
  /** The result of `identifyCause`, for facts that are grouped many times. */
  readonly cause?: string
}

/** An episode ends with a long break. */
export type CauseSpan = 'episode' | 'whole history'

/** The latest comes first. */
export type CauseGroup<Item> = readonly [Item, ...Item[]]

/**
 * Groups failures by their cause, for problems, events, the doctor and reports. Tasks that were lost together have one
 * cause, whatever their services. Other failures have one if their service and error are equal. The group with the latest
 * failure comes first.
 */
export function groupByCause<Item>(
  items: readonly Item[],
  describe: (item: Item) => FailureFacts,
  span: CauseSpan = 'episode',
): readonly CauseGroup<Item>[] {
  const groups: [Item, ...Item[]][] = []
  const open = new Map<string, { readonly group: Item[]; oldestAt: number }>()
  const newestFirst = items.map(item => ({ item, failure: describe(item) })).sort((a, b) => b.failure.at - a.failure.at)
  for (const { item, failure } of newestFirst) {
    const key = failure.cause ?? identifyCause(failure)
    const known = open.get(key)
    const maxBreakMs = failure.lostWith === null ? MAX_SERIES_BREAK_MS : MAX_LOSS_SPREAD_MS
    if (known !== undefined && (span === 'whole history' || known.oldestAt - failure.at < maxBreakMs)) {
      known.group.push(item)
      known.oldestAt = failure.at
    } else {
      const group: [Item] = [item]
      groups.push(group)
      open.set(key, { group, oldestAt: failure.at })
    }
  }
  return groups
}

/** Failures that are further apart do not belong to one series. */
export const MAX_SERIES_BREAK_MS = 30 * MINUTE_MS
/** Swarm gives up the tasks of a node one by one, and an update may have replaced one of them just before. */
const MAX_LOSS_SPREAD_MS = 20_000

/**
 * Whether a failure that looked like a crash belongs to the restart of an engine. A node reports its dead tasks one by one,
 * and only the last report shows that none has survived.
 */
export const belongsToRestart = (failure: FailureFacts, restart: FailureFacts): boolean =>
  restart.lostWith === 'engine' &&
  mayBelongToRestart(failure) &&
  failure.node === restart.node &&
  restart.at - failure.at < MAX_REPORT_SPREAD_MS

export const mayBelongToRestart = (failure: FailureFacts): boolean =>
  failure.lostWith === null && (mayHaveEndedWithEngine(failure) || mayHaveBeenStopped(failure))

const MAX_REPORT_SPREAD_MS = 10_000

/** Equal for failures with one cause. */
export const identifyCause = ({ service, node, state, error, exitCode, lostWith }: FailureFacts): string =>
  lostWith === null ? `${service} ${state} ${exitCode} ${normaliseError(error)}` : `${lostWith} ${node}`

/** A task that has an error of its own keeps it as the cause, even if its node was away. */
export const toFailureFacts = memoize((task: Task): FailureFacts => {
  const { stateAt, serviceId, nodeId, state, error, exitCode } = task
  const hasOwnError = hasFailed(task) && !mayHaveEndedWithEngine(task) && task.lostWith !== 'engine'
  const lostWith = hasOwnError ? null : task.lostWith
  const facts = { at: stateAt, service: serviceId, node: nodeId, state, error, exitCode, lostWith }
  return { cause: shareText(identifyCause(facts)), ...facts }
})

/**
 * The crashes of a slot since its last completed run, newest first. Only the version of the first task counts, because an
 * update may have been the fix. A quick reboot may look like an exit with 255, so such ends count only with each other.
 * `tasks`: the live task first, then the newest first.
 */
export function findFailureSeries(tasks: readonly Task[], { service, kind }: SlotOwner): readonly Task[] {
  const [current] = tasks
  const series: Task[] = []
  for (const task of tasks) {
    if (current === undefined || !isTerminal(task.state) || !isSameVersion(task, current, service)) continue
    if (task.state === 'complete' && kind !== 'server') break
    const isAlike = mayHaveEndedWithEngine(task) === mayHaveEndedWithEngine(series[0] ?? task)
    if ((hasCrashed(task, kind) || mayHaveStayedUnhealthy(task, current)) && isAlike) series.push(task)
  }
  return series
}

/**
 * Whether a scale to 0 has deleted a task between the first two of a slot, so that the second does not explain the first.
 * The change of the service confirms that. A global service can also get its next task late, as on a paused node.
 */
export function hasDeletedSuccessor([next, task]: readonly Task[], { mode, updatedAt }: Service): boolean {
  if (next === undefined || task === undefined || mode.kind !== 'replicated') return false
  return isTooLateForSuccessor(task, next) && updatedAt > next.createdAt - SLACK_MS
}

/**
 * The managers do not show a health check that only the image defines. A task that never passes it is stopped, and may exit
 * with 0. If that task was not seen running, the only sign is a successor that is starting too.
 */
const mayHaveStayedUnhealthy = (task: Task, current: Task): boolean =>
  current.state === 'starting' &&
  task.template.healthCheck === null &&
  task.seen.earlier?.state !== 'running' &&
  hasRecycledItself(task)

/**
 * Whether a count of these failures, or the age of the first one, may be too low. Swarm keeps only the last tasks of a
 * slot. `tasks`: the known tasks of one slot, newest first.
 */
export function mayLackFailures(failures: readonly Task[], tasks: readonly Task[], service: Service): boolean {
  const changeTimes = [service.createdAt, service.updatedAt, service.update?.startedAt ?? 0]
  return tasks.some((task, index) => {
    const before = tasks[index + 1]
    const followsTask = before !== undefined && task.createdAt - before.stateAt < NEXT_TASK_WITHIN_MS
    const followsChange = changeTimes.some(at => Math.abs(task.createdAt - at) < NEXT_TASK_WITHIN_MS)
    const hasRunLong = task.stateAt - task.createdAt > MAX_SERIES_BREAK_MS
    return !followsTask && !followsChange && !hasRunLong && failures.includes(task)
  })
}

const NEXT_TASK_WITHIN_MS = 5_000

/** `4`, or `4+` for a count that may be too low. */
export const formatMinimum = (count: number, isMinimum = false): string => `${count}${isMinimum ? '+' : ''}`

/** The failures of a series that have the cause of the latest one. */
export const selectLatestCause = (series: readonly Task[], span: CauseSpan): readonly Task[] =>
  groupByCause(series, toFailureFacts, span).find(group => group.includes(series[0] as Task)) ?? []

/**
 * Replaces the parts of an error that differ between tasks although the cause is the same: names of tasks, IDs,
 * digests, addresses, times and long numbers. Short numbers stay, because they are part of tags and exit codes.
 */
export const normaliseError = memoizeText(replaceVariableParts)

function replaceVariableParts(error: string): string {
  return VARIABLE_PARTS.reduce(
    (text, [pattern, placeholder]) => text.replace(pattern, placeholder),
    error.slice(0, MAX_COMPARED_LENGTH),
  )
}

/** Longer errors are compared by their beginning only. */
const MAX_COMPARED_LENGTH = 2_000

const VARIABLE_PARTS: readonly (readonly [pattern: RegExp, placeholder: string])[] = [
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.\d]*(?:Z|[+-]\d\d:?\d\d)?/g, '<time>'],
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/gi, '<id>'],
  [/\bsha256:[0-9a-f]{8,}/gi, '<digest>'],
  [/\b(?:\d{1,3}\.){3}\d{1,3}(?::\d+)?\b/g, '<address>'],
  // For a port that is taken, the engine names either `0.0.0.0:8443` or `:::8443`.
  [/\[[0-9a-f:.]*:[0-9a-f:.]*\](?::\d+)?|:::\d+/gi, '<address>'],
  [/(?<![\w.-])[\w-]+\.(?:\d+|[0-9a-z]{25})\.[0-9a-z]{25}\b/g, '<task>'],
  [/\b[0-9a-z]{25}\b/g, '<id>'],
  // The engine names endpoints and interfaces after IDs: `gateway_3f9c2b7a1d4e`, `veth1a2b3c4`.
  [/(?<![0-9a-z])(?:[0-9a-f]{12,64}|veth[0-9a-f]{7})\b/gi, '<id>'],
  [/\b\d+(?:\.\d+)?(?:ns|µs|us|ms|s)\b/g, '<duration>'],
  [/\bpid[ :=]+\d+/gi, '<pid>'],
  [/\d{5,}/g, '<number>'],
]
