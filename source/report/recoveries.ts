import { slotKeyOf } from '../dashboard/state/task-history.ts'
import type { ClusterService, ComparableCluster, Slot } from '../swarm/cluster/cluster.ts'
import { type Bounds, exactly, SLACK_MS } from '../swarm/life/node-times.ts'
import { findRunning, hasCertainlyRun, isTooLateForSuccessor, mayHaveRun } from '../swarm/life/task-times.ts'
import { isTerminal } from '../swarm/rules/task-states.ts'
import type { Task } from '../swarm/snapshot/task.ts'
import type { TrackedReading } from './facts.ts'
import type { ClusterDiff } from './incremental-cluster.ts'

/** What became of a slot after one of its tasks. Later readings fill it in. */
export type Recovery = {
  readonly task: Task
  /** When another task ran, by the clock of the report. That may be before this one ended. `null` until one does. */
  ranAt: Bounds | null
  /** The slot needs no other task: the service or the slot was removed, or the job is complete. */
  isFinal: boolean
  /** A later task, even one that Swarm has deleted, may have run in a gap. `ranAt` is then only an upper bound. */
  mayHaveRunUnseen: boolean
}

/** Finds out when slots ran again. */
export function trackRecoveries() {
  /** By service ID and slot key. Only these are checked at each reading, because one slot may fail a thousand times. */
  const open = new Map<string, Map<string, Recovery[]>>()
  return {
    follow(task: Task, cluster: ComparableCluster): Recovery {
      const recovery = { task, ranAt: null, isFinal: false, mayHaveRunUnseen: false }
      open.getOrInsert(task.serviceId, new Map()).getOrInsert(slotKeyOf(task, cluster), []).push(recovery)
      return recovery
    },
    add({ before, after }: ClusterDiff, reading: TrackedReading): void {
      for (const { service } of [...before.services, ...after.services]) {
        const slots = open.get(service.id)
        if (slots !== undefined) closeRecoveries(slots, after.serviceById.get(service.id), reading)
        if (slots?.size === 0) open.delete(service.id)
      }
    },
  }
}

/** Closes the recoveries whose slot has run again or needs no other task. */
function closeRecoveries(
  open: Map<string, Recovery[]>,
  service: ClusterService | undefined,
  reading: TrackedReading,
): void {
  const slots = new Map(service?.slots.map(slot => [slot.key, slot]))
  // A task that runs only between two close readings does not count.
  const isAfterBreak = reading.at - (reading.readAt ?? 0) > MAX_EXACT_MS
  const isAfterGap = reading.gaps.some(({ from, to }) => from < reading.at && to > (reading.readAt ?? 0))
  // The slot of a global service needs no task while its node is away, and gets one again afterwards.
  const maySlotsReturn = service?.service.mode.kind === 'global'
  for (const [key, recoveries] of open) {
    const [slot, oldest] = [slots.get(key), recoveries[0] as Recovery]
    const isFinal = slot === undefined || needsNoTask(slot)
    const isLaterRun = (task: Task): boolean => task.createdAt > oldest.task.createdAt && hasCertainlyRun(task)
    const hasRun = slot !== undefined && (slot.isRunning || (isAfterBreak && slot.tasks.some(isLaterRun)))
    if (!hasRun && !isFinal && !oldest.isFinal && !isAfterGap) continue
    for (const recovery of recoveries) {
      recovery.mayHaveRunUnseen ||= isAfterGap && slot !== undefined && mayHideRun(recovery.task, slot)
      recovery.ranAt = hasRun ? dateNextRun(recovery, slot, isAfterBreak, reading) : null
      recovery.isFinal = isFinal
    }
    const left = isFinal && !maySlotsReturn ? [] : recoveries.filter(({ ranAt }) => ranAt === null)
    if (left.length === 0) open.delete(key)
    else open.set(key, left)
  }
}

/** A time that is known this well counts as exact. It is a little more than the interval of `watch`. */
const MAX_EXACT_MS = 7_000

/** The service was scaled down, or the task of the job is complete. */
const needsNoTask = ({ liveTask, downReason, isRunning }: Slot): boolean =>
  !isRunning && (liveTask === null ? downReason === null : liveTask.state === 'complete')

/**
 * The start of the first task that has run after this one, or beside it; `null` if there is none. A start that is not known
 * has only an upper bound.
 */
function dateNextRun(
  { task, mayHaveRunUnseen }: Recovery,
  slot: Slot,
  isAfterBreak: boolean,
  reading: TrackedReading,
): Bounds | null {
  const oldestFirst = slot.tasks.toSorted((one, other) => one.createdAt - other.createdAt)
  const hasRun = (other: Task): boolean =>
    slot.runningTasks.includes(other) || (isAfterBreak && other.createdAt > task.createdAt && hasCertainlyRun(other))
  const next = oldestFirst.find(other => other.id !== task.id && hasRun(other))
  if (next === undefined) return null
  const toReportTime = (at: number): number => Math.min(reading.at, at + reading.clockOffsetMs)
  const latest = findRunning(next)?.storedAt ?? next.stateAt
  const earliest = next.state === 'running' ? next.stateAt : next.createdAt
  if (mayHaveRunUnseen || latest - earliest > MAX_EXACT_MS) return { earliest: 0, latest: toReportTime(latest) }
  // A start that was watched has the time of its reading, like the end of the shortage.
  const { state } = slot.tasks.find(({ id }) => id === task.id) ?? task
  const isWatched = !isAfterBreak && isTerminal(state) && toReportTime(latest) >= (reading.readAt ?? 0) - SLACK_MS
  return exactly(isWatched ? reading.at : toReportTime(latest - earliest <= SLACK_MS ? earliest : latest))
}

/** Whether a later task may have run without proof, before the first one that has certainly run. */
function mayHideRun(task: Task, { tasks }: Slot): boolean {
  let before = tasks.find(({ id }) => id === task.id) ?? task
  const later = tasks.filter(({ createdAt }) => createdAt > task.createdAt)
  for (const next of later.sort((one, other) => one.createdAt - other.createdAt)) {
    if (isTooLateForSuccessor(before, next)) return true
    if (hasCertainlyRun(next)) return false
    if (isTerminal(next.state) && mayHaveRun(next)) return true
    before = next
  }
  return false
}
