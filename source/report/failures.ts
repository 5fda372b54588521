import { compareNaturally, sortUnique } from '../basics/text.ts'
import { diffTasks } from '../swarm/cluster/build-cluster.ts'
import { countsAsFailure } from '../swarm/cluster/service-kind.ts'
import {
  belongsToRestart,
  type CauseGroup,
  type CauseSpan,
  groupByCause,
  toFailureFacts,
} from '../swarm/cluster/slots/failure-series.ts'
import { createFailureKey, describeGroup } from '../swarm/cluster/slots/failures.ts'
import { hasProbablyFailedHealthCheck } from '../swarm/cluster/slots/task-end.ts'
import { isLive, isTerminal } from '../swarm/rules/task-states.ts'
import { formatTaskName, type Task } from '../swarm/snapshot/task.ts'
import { dateEnd, type EndTime } from './end-time.ts'
import { type FailureGroup, measureBetween, type ReportFacts, type TrackedReading } from './facts.ts'
import type { ClusterDiff } from './incremental-cluster.ts'
import { type Recovery, trackRecoveries } from './recoveries.ts'

/** Collects failures, with the times at which their slots ran again. */
export function trackFailures() {
  const failures: Failure[] = []
  const recoveries = trackRecoveries()
  /** By task ID. A node that is down reports the failures of its tasks only when it is back, long after their recovery. */
  const givenUp = new Map<string, Recovery>()
  const taskLosses: ReportFacts['taskLosses'][number][] = []
  return {
    /** The failures in the first reading are older than the span. Tasks of removed services are left out. */
    add(diff: ClusterDiff, reading: TrackedReading): void {
      const { before, after } = diff
      const isComparable = reading.readAt !== null && before.snapshot.clusterId === after.snapshot.clusterId
      for (const { before: previous, after: task } of diffTasks(before.snapshot, after.snapshot)) {
        const entry = task === null ? undefined : after.serviceById.get(task.serviceId)
        const known = previous === null ? undefined : givenUp.get(previous.id)
        if (previous !== null && (task === null || isTerminal(task.state))) givenUp.delete(previous.id)
        if (task === null || entry === undefined) continue
        const { service, kind } = entry
        if (known === undefined && !isLive(task.desired) && !isTerminal(task.state)) {
          givenUp.set(task.id, recoveries.follow(task, after))
          const isLost = isComparable && reading.observe(task).nodeLostAt !== null
          if (isLost) taskLosses.push({ ...dateEnd(task, service, after, reading), serviceId: service.id })
        }
        if (!isComparable || !countsAsFailure(task, kind) || (previous !== null && countsAsFailure(previous, kind)))
          continue
        const end = dateEnd(task, service, after, reading)
        failures.push({
          task: { ...task, stateAt: end.at, lostWith: end.lostWith },
          serviceId: service.id,
          service: service.name || service.id,
          slot: formatTaskName(task, after),
          end,
          recovery: known ?? recoveries.follow(task, after),
        })
      }
      recoveries.add(diff, reading)
    },
    result(nodeNames: ReadonlyMap<string, string>): Pick<ReportFacts, 'failures' | 'failureEpisodes' | 'taskLosses'> {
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
        taskLosses: [...taskLosses, ...failures.map(({ end, serviceId }) => ({ ...end, serviceId }))],
      }
    },
  }
}

type Failure = {
  /** Its `stateAt` is by the clock of the report. */
  task: Task
  readonly serviceId: string
  readonly service: string
  readonly slot: string
  readonly end: EndTime
  readonly recovery: Recovery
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

function sumUpFailures(members: CauseGroup<Failure>, lastNodeNames: ReadonlyMap<string, string>): FailureGroup {
  const tasks = members.map(({ task }) => task)
  const [last, first = last] = [members[0].end, members.at(-1)?.end]
  const hasRange = members.some(({ end }) => end.earliest < end.latest)
  return {
    ...describeGroup(createFailureKey(members[0].task), tasks, { nodeById: new Map(), lastNodeNames }),
    ...(tasks.every(hasProbablyFailedHealthCheck) && { isProbablyUnhealthy: true }),
    ...(hasRange && { typicalIntervalMs: null, typicalRuntimeMs: null }),
    service: members[0].service,
    reportedAt: first.reportedAt,
    slots: sortUnique(members.map(({ slot }) => slot)),
    first,
    last,
    recovery: sumUpRecoveries(members),
  }
}

function sumUpRecoveries(failures: readonly Failure[]): FailureGroup['recovery'] {
  const all = failures.flatMap(({ end, recovery: { ranAt } }) =>
    ranAt === null ? [] : { ...measureBetween(end, ranAt), isEstimate: end.isEstimate },
  )
  const durations = all.filter(({ maxMs }) => maxMs > 0).sort((one, other) => one.minMs - other.minMs)
  const open = failures.filter(({ recovery }) => recovery.ranAt === null)
  const { unseen = [], down = [] } = Object.groupBy(open, ({ recovery }) =>
    recovery.mayHaveRunUnseen ? 'unseen' : 'down',
  )
  const stillDown = sortUnique(down.flatMap(({ recovery, slot }) => (recovery.isFinal ? [] : slot)))
  return { replacedCount: all.length - durations.length, durations, unseenCount: unseen.length, stillDown }
}
