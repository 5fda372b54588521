import { formatRoundedDuration } from '../basics/durations.ts'
import { formatList } from '../basics/name-lists.ts'
import { compareNaturally, formatCount, sortUnique } from '../basics/text.ts'
import { slotKeyOf } from '../dashboard/state/task-history.ts'
import { diffTasks } from '../swarm/cluster/build-cluster.ts'
import type { ClusterService, ComparableCluster, Slot } from '../swarm/cluster/cluster.ts'
import { dateFailure } from '../swarm/cluster/events.ts'
import { countsAsFailure } from '../swarm/cluster/service-kind.ts'
import {
  belongsToRestart,
  type CauseGroup,
  type CauseSpan,
  groupByCause,
  toFailureFacts,
} from '../swarm/cluster/slots/failure-series.ts'
import { createFailureKey, describeGroup, formatFailureTiming } from '../swarm/cluster/slots/failures.ts'
import { findCurrentTask } from '../swarm/cluster/slots/slot-task.ts'
import { formatFailureReason, hasProbablyFailedHealthCheck } from '../swarm/cluster/slots/task-end.ts'
import { SLACK_MS } from '../swarm/life/node-times.ts'
import { mayHaveBeenStopped } from '../swarm/life/outcome.ts'
import type { TaskState } from '../swarm/rules/task-states.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import { formatTaskName, type Task } from '../swarm/snapshot/task.ts'
import type { FailureGroup, ReportFacts, TrackedReading } from './facts.ts'
import type { ClusterDiff } from './incremental-cluster.ts'
import { codeSpan, type TimeFormat } from './markdown.ts'

/** Collects failures, and finds out when their slots ran again. */
export function trackFailures() {
  const failures: Failure[] = []
  /**
   * Failures whose slot has not run again yet, by service ID and slot key. Only these are checked at each reading,
   * because one slot may fail a thousand times.
   */
  const open = new Map<string, Map<string, Failure[]>>()
  return {
    /** The failures in the first reading are older than the span. */
    add(diff: ClusterDiff, reading: TrackedReading): void {
      const { at } = reading
      for (const { task, previous, service } of reading.readAt === null ? [] : findNewFailures(diff)) {
        const { at: failedAt, lostWith = task.lostWith } = dateFailure(reading.observe(task), service)
        const failure = createFailure({ ...task, lostWith }, failedAt, diff.after, reading)
        failures.push(failure)
        const successor = previous === null ? null : findRunningSuccessor(failure, diff.before)
        if (successor === null) addOpenFailure(open, failure)
        else failure.ranAgainAt = failure.at + Math.max(0, successor.stateAt - failedAt)
      }
      for (const { service } of [...diff.before.services, ...diff.after.services]) {
        const slots = open.get(service.id)
        if (slots !== undefined) closeFailures(slots, diff.after.serviceById.get(service.id), at)
        if (slots?.size === 0) open.delete(service.id)
      }
    },
    result(nodeNames: ReadonlyMap<string, string>): Pick<ReportFacts, 'failures' | 'failureEpisodes'> {
      markRestarts(failures)
      const group = (all: readonly Failure[], span: CauseSpan) =>
        groupByCause(all, ({ task }) => toFailureFacts(task), span).map(members => sumUpFailures(members, nodeNames))
      return {
        failures: [...Map.groupBy(failures, ({ serviceId }) => serviceId).values()]
          .map(ofService => ({
            service: ofService.at(-1)?.service ?? '',
            count: ofService.length,
            groups: group(ofService, 'whole history').sort((a, b) => b.count - a.count || a.firstAt - b.firstAt),
          }))
          .sort((one, other) => other.count - one.count || compareNaturally(one.service, other.service)),
        failureEpisodes: group(failures, 'episode').sort((one, other) => one.firstAt - other.firstAt),
      }
    },
  }
}

type Failure = {
  /** Its `stateAt` is by the clock of the report. */
  task: Task
  readonly serviceId: string
  readonly service: string
  readonly slotKey: string
  readonly slot: string
  readonly at: number
  /** When a node that had been away reported the failure; `null` if it was reported at once. */
  readonly reportedAt: number | null
  /** When the slot ran again. Equal to `at` if another task was already running there; `null` until the slot runs. */
  ranAgainAt: number | null
  /** No other task will follow: the service or the slot was removed, or the job is complete. */
  isFinal: boolean
}

/** Marks the failures that a later one of their node has shown to be the restart of its engine. */
function markRestarts(failures: readonly Failure[]): void {
  const nextRestarts = new Map<string, Task>()
  for (const failure of failures.toReversed()) {
    const { task } = failure
    const restart = nextRestarts.get(task.nodeId)
    if (task.lostWith === 'engine') nextRestarts.set(task.nodeId, task)
    else if (restart !== undefined && belongsToRestart(toFailureFacts(task), toFailureFacts(restart)))
      failure.task = { ...task, lostWith: 'engine' }
  }
}

function addOpenFailure(open: Map<string, Map<string, Failure[]>>, failure: Failure): void {
  open.getOrInsert(failure.serviceId, new Map()).getOrInsert(failure.slotKey, []).push(failure)
}

/** Finds the tasks that failed between two readings. Tasks of removed services are left out. */
function findNewFailures({ before, after }: ClusterDiff): readonly NewFailure[] {
  if (before.snapshot.clusterId !== after.snapshot.clusterId) return []
  return diffTasks(before.snapshot, after.snapshot).flatMap(({ before: previous, after: task }) => {
    const entry = task === null ? undefined : after.serviceById.get(task.serviceId)
    if (task === null || entry === undefined) return []
    const isNew = countsAsFailure(task, entry.kind) && (previous === null || !countsAsFailure(previous, entry.kind))
    return isNew ? [{ task, previous, service: entry.service }] : []
  })
}

type NewFailure = { readonly task: Task; readonly previous: Task | null; readonly service: Service }

/**
 * Converts the time of the failure from the engine's clock to the clock of the report. The failure is no earlier than the
 * previous reading, unless its node reported it late.
 */
function createFailure(task: Task, failedAt: number, cluster: ComparableCluster, reading: TrackedReading): Failure {
  const { clockOffsetMs } = reading
  const readAt = reading.readAt ?? reading.at
  const inReading = (time: number) => Math.min(reading.at, Math.max(readAt, time + clockOffsetMs))
  const wasAway = task.seen.shutdownRequestedAt !== null || task.lostWith === 'node'
  const isLate = wasAway && failedAt + clockOffsetMs < readAt - SLACK_MS
  const at = isLate ? failedAt + clockOffsetMs : inReading(failedAt)
  return {
    task: { ...task, stateAt: at },
    serviceId: task.serviceId,
    service: cluster.serviceById.get(task.serviceId)?.service.name || task.serviceId,
    slotKey: slotKeyOf(task, cluster),
    slot: formatTaskName(task, cluster),
    at,
    reportedAt: isLate ? inReading(task.seen.at) : null,
    ranAgainAt: null,
    isFinal: false,
  }
}

/**
 * The task that was running in the slot before the failure was reported. Tasks on a node that was down are reported as
 * failed only when the node is back.
 */
function findRunningSuccessor({ task, serviceId, slotKey }: Failure, before: ComparableCluster): Task | null {
  const slot = before.serviceById.get(serviceId)?.slots.find(({ key }) => key === slotKey)
  return slot?.isRunning === true && slot.liveTask?.id !== task.id ? findCurrentTask(slot) : null
}

/** Closes the failures whose slot runs again or needs no other task. */
function closeFailures(open: Map<string, Failure[]>, service: ClusterService | undefined, at: number): void {
  const slots = new Map(service?.slots.map(slot => [slot.key, slot]))
  for (const [key, failures] of open) {
    const slot = slots.get(key)
    const isFinal = slot === undefined || needsNoTask(slot)
    if (!isFinal && !slot.isRunning) continue
    for (const failure of failures) {
      if (slot?.isRunning) failure.ranAgainAt = at
      else failure.isFinal = true
    }
    open.delete(key)
  }
}

/** The service was scaled down, or the task of the job is complete. */
const needsNoTask = ({ liveTask, downReason, isRunning }: Slot): boolean =>
  !isRunning && (liveTask === null ? downReason === null : liveTask.state === 'complete')

function sumUpFailures(members: CauseGroup<Failure>, lastNodeNames: ReadonlyMap<string, string>): FailureGroup {
  const tasks = members.map(({ task }) => task)
  return {
    ...describeGroup(createFailureKey(members[0].task), tasks, { nodeById: new Map(), lastNodeNames }),
    ...(tasks.every(hasProbablyFailedHealthCheck) && { isProbablyUnhealthy: true }),
    service: members[0].service,
    reportedAt: members.at(-1)?.reportedAt ?? null,
    slots: sortUnique(members.map(({ slot }) => slot)),
    recovery: measureRecovery(members),
  }
}

function measureRecovery(failures: readonly Failure[]): FailureGroup['recovery'] {
  const allDurationsMs = failures.flatMap(({ at, ranAgainAt }) => (ranAgainAt === null ? [] : [ranAgainAt - at]))
  const durationsMs = allDurationsMs.filter(ms => ms > 0).toSorted((a, b) => a - b)
  const down = failures.filter(({ ranAgainAt, isFinal }) => ranAgainAt === null && !isFinal).map(({ slot }) => slot)
  return {
    replacedCount: allDurationsMs.length - durationsMs.length,
    recoveredCount: durationsMs.length,
    medianMs: durationsMs[Math.floor((durationsMs.length - 1) / 2)] ?? 0,
    longestMs: durationsMs.at(-1) ?? 0,
    stillDown: sortUnique(down),
  }
}

/**
 * Formats the failures of each service by cause: how often, when and where they happened, and how the slots recovered.
 */
export function formatFailures({ failures }: ReportFacts, time: TimeFormat): readonly string[] {
  if (failures.length === 0) return []
  const shown = failures.slice(0, MAX_SERVICES)
  const hiddenCount = failures.length - shown.length
  return [
    '## Failures',
    '',
    ...shown.flatMap(({ service, count, groups }) => [
      `### ${codeSpan(service)}: ${formatCount(count, 'failure')}`,
      '',
      ...groups.slice(0, MAX_CAUSES).flatMap(group => formatCause(group, time)),
      ...(groups.length > MAX_CAUSES ? [`- and ${formatCount(groups.length - MAX_CAUSES, 'more cause')}`] : []),
      '',
    ]),
    ...(hiddenCount > 0 ? [`And ${formatCount(hiddenCount, 'more service')} with fewer failures.`] : []),
  ]
}

const MAX_SERVICES = 50
const MAX_CAUSES = 10

/** The task of a server that is `complete` has failed too. */
export const formatEndState = (state: TaskState): string => (state === 'complete' ? 'exited' : state)

function formatGroupEnd(group: FailureGroup): string {
  if (group.lostWith === 'node') return 'lost with its node'
  if (group.lostWith === 'engine')
    return `${mayHaveBeenStopped(group) ? 'probably ' : ''}ended by a restart of its engine`
  return `${formatEndState(group.state)}: ${codeSpan(formatFailureReason(group))}`
}

function formatCause(group: FailureGroup, time: TimeFormat): readonly string[] {
  const { count, lostWith, firstAt, lastAt, slots, nodes, images } = group
  const timing = formatFailureTiming(count > 2 ? group : { ...group, typicalIntervalMs: null })
  const onNodes = nodes.length === 0 ? '' : ` on ${formatList(nodes.map(codeSpan))}`
  const withImages =
    images.length === 0 ? '' : `, ${images.length === 1 ? 'image' : 'images'} ${formatList(images.map(codeSpan))}`
  const when =
    count === 1 || (lostWith !== null && lastAt - firstAt < SLACK_MS)
      ? `${count === 1 ? 'once' : `${count} tasks`}, at ${time.format(firstAt)}`
      : `${count} times, first at ${time.format(firstAt)}, last at ${time.format(lastAt)}`
  return [
    `- ${formatGroupEnd(group)}`,
    `  - ${when}${timing === '' ? '' : `, ${timing}`}`,
    `  - ${formatList(slots.map(codeSpan))}${onNodes}${withImages}`,
    `  - ${formatRecovery(group)}`,
  ]
}

/** Based on readings: a task that ran for less than a second between two readings is missing. */
function formatRecovery({ count, recovery }: FailureGroup): string {
  const { replacedCount, recoveredCount, medianMs, longestMs, stillDown } = recovery
  const formatFrequency = (part: number) =>
    count === 1 ? '' : part === count ? ' each time' : ` ${part} of ${count} times`
  const [usual, longest] = [formatRoundedDuration(medianMs), formatRoundedDuration(longestMs)]
  const delay = usual === longest ? `after ${usual}` : `usually after ${usual}, at most ${longest}`
  const frequency = formatFrequency(recoveredCount)
  const parts = [
    ...(recoveredCount === 0 ? [] : [`running again${frequency}${frequency && ','} ${delay}`]),
    ...(replacedCount === 0 ? [] : [`another task was already running${formatFrequency(replacedCount)}`]),
    ...(stillDown.length === 0 ? [] : [`${formatList(stillDown.map(codeSpan))} not running again in this time span`]),
  ]
  return parts.length === 0 ? 'not replaced' : parts.join('; ')
}
