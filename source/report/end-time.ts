/* Decides when a task has ended, by the clock of the report. A time that no reading shows is a range or an estimate. */

import type { TimeSpan } from '../dashboard/features/history/replay/visibility.ts'
import type { ComparableCluster } from '../swarm/cluster/cluster.ts'
import { dateFailure } from '../swarm/cluster/events.ts'
import { dateSeenState, exactly, mayHaveRestartedAt, SLACK_MS } from '../swarm/life/node-times.ts'
import { mayHaveBeenStopped, mayHaveEndedWithEngine } from '../swarm/life/outcome.ts'
import { findLossTime } from '../swarm/life/task-life.ts'
import { findRunning } from '../swarm/life/task-times.ts'
import { findFirstReportTimeoutMs, findHeartbeatTimeoutMs, isLongHeartbeat } from '../swarm/rules/heartbeat.ts'
import { isTerminal } from '../swarm/rules/task-states.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import type { Loss, Task } from '../swarm/snapshot/task.ts'
import type { ReportTime, TrackedReading } from './facts.ts'

export type EndTime = ReportTime & {
  readonly lostWith: Loss | null
  /** When a node that had been away reported the end; `null` if it was reported at once. */
  readonly reportedAt: number | null
}

/** For a task that has ended since the previous reading, or that was lost with its node. */
export function dateEnd(task: Task, service: Service, cluster: ComparableCluster, reading: TrackedReading): EndTime {
  const end = estimateEnd(task, service, reading)
  const { at, lostWith } = end
  if (lostWith === null && !mayHaveEndedInRestart(task, cluster)) return end
  const { heartbeatMs, clockOffsetMs } = reading
  const timeoutMs = findHeartbeatTimeoutMs(heartbeatMs)
  const running = findRunning(task)
  const lastReportAt = (running === null ? task.createdAt : dateSeenState(task, running, null).earliest) + clockOffsetMs
  const toRange = (earliest: number, latest: number): EndTime => ({
    ...end,
    earliest: Math.min(at, Math.max(lastReportAt, earliest)),
    latest,
    lostWith: lostWith ?? (mayHaveEndedWithEngine(task) ? 'engine' : null),
  })
  if (lostWith === 'node') {
    const noticedAt = at + (reading.observe(task).noticeMs ?? timeoutMs)
    const aliveAt = findTimeBeforeGaps({ from: at, to: noticedAt }, task, reading)
    return aliveAt === null ? { ...end, isEstimate: isLongHeartbeat(heartbeatMs) } : toRange(aliveAt, noticedAt)
  }
  // The end has the time of the engine's return, which can be well after that of the managers.
  const from = Math.max(lastReportAt, at - findFirstReportTimeoutMs(heartbeatMs))
  const aliveAt = findTimeBeforeGaps({ from, to: at }, task, reading)
  if (aliveAt === null && !isLongHeartbeat(heartbeatMs)) return end
  return toRange(Math.min(aliveAt ?? at, isLongHeartbeat(heartbeatMs) ? at - timeoutMs : at), at)
}

/** The end is no earlier than the previous reading, unless its node did not report. */
function estimateEnd(task: Task, service: Service, reading: TrackedReading): EndTime {
  const { clockOffsetMs } = reading
  const observed = reading.observe(task)
  const { at: endedAt, lostWith = task.lostWith } = isTerminal(task.state)
    ? dateFailure(observed, service)
    : { at: findLossTime(observed, service) ?? task.updatedAt, lostWith: 'node' as const }
  const readAt = reading.readAt ?? reading.at
  const inReading = (time: number): number => Math.min(reading.at, Math.max(readAt, time + clockOffsetMs))
  const wasAway = task.seen.shutdownRequestedAt !== null || lostWith === 'node'
  const isLate = wasAway && endedAt + clockOffsetMs < readAt - SLACK_MS
  const at = isLate ? endedAt + clockOffsetMs : inReading(endedAt)
  return { at, ...exactly(at), isEstimate: false, lostWith, reportedAt: isLate ? inReading(task.seen.at) : null }
}

/** The only task of a node proves no restart of its engine, and looks like a crash. */
const mayHaveEndedInRestart = (task: Task, { nodeById }: ComparableCluster): boolean =>
  (mayHaveEndedWithEngine(task) || mayHaveBeenStopped(task)) &&
  mayHaveRestartedAt(task.stateAt, nodeById.get(task.nodeId)?.node)

/**
 * The last time at which the node of a task was certainly alive, if data is missing in this span; otherwise `null`. The last
 * readings before a gap may list the tasks of a node that had failed, unless it was the leader, which answers them.
 */
function findTimeBeforeGaps(
  span: TimeSpan,
  { nodeId }: Task,
  { gaps, leaders, heartbeatMs }: TrackedReading,
): number | null {
  let aliveAt: number | null = null
  for (const { from, to, cause } of gaps.toReversed()) {
    if (from > span.to || to < (aliveAt ?? span.from) - SLACK_MS) continue
    const wasLeader = leaders.findLast(({ since }) => since <= from)?.nodeId === nodeId
    const unnoticedMs = findHeartbeatTimeoutMs(heartbeatMs) + (cause === 'unseen' ? 0 : STALE_LEADER_MS)
    aliveAt = wasLeader ? from : from - unnoticedMs
  }
  return aliveAt
}

/** A leader that has lost its majority answers for up to two election timeouts, and can mark no node as down. */
const STALE_LEADER_MS = 20_000
