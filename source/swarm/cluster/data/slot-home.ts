/* The rule for where the data of a slot is. The doctor, alerts, confirmations and `:stop` all use it. */

import { sum } from '../../../basics/amounts.ts'
import { DAY_MS, MINUTE_MS } from '../../../basics/time-units.ts'
import { MAX_REPORT_DELAY_MS, SLACK_MS } from '../../life/node-times.ts'
import { hasEndedByItself, isEvicted } from '../../life/outcome.ts'
import {
  findEnding,
  findStart,
  isTooLateForSuccessor,
  mayHaveOutlastedSuccessor,
  type TaskInSlot,
  toTaskInSlot,
} from '../../life/task-times.ts'
import type { Mount } from '../../snapshot/mount.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, Slot } from '../cluster.ts'
import { hasCrashed, type ServiceKind } from '../service-kind.ts'
import { isStoppedWithStack, listKeptDataNodes } from '../stacks.ts'
import { readPreviousVersion } from '../updates/task-version.ts'

/** A period in which a slot has worked on one node. A task that fails within a minute has not worked. */
export type Stay = {
  /** `null` for a gap: Swarm may have deleted the tasks of this period. */
  readonly nodeId: string | null
  readonly since: number
  /** Bounds for the time that its tasks ran. Swarm keeps only the last state of each. */
  readonly leastMs: number
  readonly mostMs: number
}

/** The stays of a slot, oldest first. `mounts`: the local data of its service. */
export function listStays(
  slot: Slot,
  entry: ClusterService,
  mounts: readonly Mount[],
  cluster: Cluster,
): readonly Stay[] {
  const { service } = entry
  const stop = findStayOfStop(entry, cluster)
  const beganAt = stop === null ? service.createdAt : service.updatedAt
  const tasks = slot.tasks
    .filter(task => stop === null || task === slot.liveTask || task.createdAt >= beganAt)
    .toSorted((one, other) => one.createdAt - other.createdAt)
  const tasksOfService = cluster.tasksByService.get(service.id) ?? []
  const { historyLimit } = cluster.snapshot.swarm
  const surroundings = { service, tasksOfService, tasksByNode: cluster.tasksByNode, historyLimit }
  const firstAt = tasks[0]?.createdAt ?? beganAt
  const periods = [
    ...(stop === null ? [] : [stop]),
    ...(firstAt - beganAt > SLACK_MS ? [createGap(beganAt, firstAt)] : []),
    ...tasks.flatMap((_, index) => listPeriods(toTaskInSlot(surroundings, tasks, index), entry, mounts, cluster)),
  ]
  const stays: Stay[] = []
  for (const period of periods) {
    const last = stays.at(-1)?.nodeId === period.nodeId ? stays.pop() : undefined
    stays.push(last ? { ...last, leastMs: last.leastMs + period.leastMs, mostMs: last.mostMs + period.mostMs } : period)
  }
  return stays
}

/**
 * The home of a slot is the last node where it has worked for a day, or else the first node where it has worked.
 * Returns the stay that made it so, or `null` if the listed tasks don't show it.
 */
export function findHome(stays: readonly Stay[]): Stay | null {
  const index = Math.max(
    0,
    stays.findLastIndex(({ mostMs }) => mostMs >= DAY_MS),
  )
  const [home, ...later] = stays.slice(index)
  if (home === undefined || home.nodeId === null || (index > 0 && home.leastMs < DAY_MS)) return null
  const mayHideDay = later.some(isGap) && sum(later.map(({ mostMs }) => mostMs)) >= DAY_MS
  return mayHideDay ? null : home
}

/** The known home, unless the slot has since been away for longer than it has worked there. */
export function findHomeToKeep(stays: readonly Stay[]): string | null {
  const home = findHome(stays)
  if (home?.nodeId == null) return null
  const { nodeId } = home
  const away = stays.slice(stays.indexOf(home)).filter(stay => stay.nodeId !== nodeId)
  return sum(away.map(({ mostMs }) => mostMs)) <= sumWorkMs(stays, nodeId) ? nodeId : null
}

/** The time for which the slot has certainly worked on a node. */
export const sumWorkMs = (stays: readonly Stay[], nodeId: string): number =>
  sum(stays.map(stay => (stay.nodeId === nodeId ? stay.leastMs : 0)))

export const isGap = ({ nodeId }: Stay): boolean => nodeId === null

const createGap = (since: number, until: number): Stay => ({
  nodeId: null,
  since,
  leastMs: 0,
  mostMs: Math.max(0, until - since),
})

/** Whether the last update has started a service with one replica after the stop of its stack. */
export const wasStopped = ({ service, desired }: ClusterService): boolean =>
  desired === 1 && service.hasPreviousSpec && isStoppedWithStack(readPreviousVersion(service))

/** The stay before `:stop`, which stores the node in a label. Until the next update, the previous spec has that label. */
function findStayOfStop(entry: ClusterService, cluster: Cluster): Stay | null {
  const [nodeId, other] = wasStopped(entry) ? listKeptDataNodes(readPreviousVersion(entry.service), cluster) : []
  return nodeId === undefined || other !== undefined ? null : { nodeId, since: 0, leastMs: DAY_MS, mostMs: DAY_MS }
}

/** The work of a task, if it has done any, and the gap after it. */
function listPeriods(
  inSlot: TaskInSlot,
  entry: ClusterService,
  mounts: readonly Mount[],
  cluster: Cluster,
): readonly Stay[] {
  const { task, slot, index } = inSlot
  const ending = findEnding(inSlot)
  const start = findStart(inSlot, ending)
  const now = cluster.snapshot.takenAt
  const endAt = ending === null && task.desired === 'running' ? now : Math.min(ending?.latest ?? now, task.updatedAt)
  const hasGap = mayLackSuccessor(inSlot, entry)
  const isEndCertain = !hasGap || hasReliableEndTime(task, cluster)
  const gap = hasGap ? [createGap(isEndCertain ? endAt : task.createdAt, slot[index + 1]?.createdAt ?? now)] : []
  if (start === null || predatesMounts(task, slot.at(-1) ?? task, mounts)) return gap
  const leastMs = isEndCertain ? Math.max(0, endAt - start.latest) : 0
  const mostMs = Math.max(0, endAt - start.earliest)
  if (isFalseStart(task, slot[index - 1], mostMs, entry.kind)) return gap
  return [{ nodeId: task.nodeId, since: start.earliest, leastMs, mostMs }, ...gap]
}

/**
 * Whether a task that ran for `runMs` has not worked. After a crash of its version, a task that runs or was stopped would
 * probably fail too.
 */
export function isFalseStart(task: Task, previous: Task | undefined, runMs: number, kind: ServiceKind): boolean {
  const tries = previous?.template.unforcedVersion === task.template.unforcedVersion ? [task, previous] : [task]
  return runMs < MINUTE_MS && tries.some(one => hasCrashed(one, kind) && !isEvicted(one))
}

/** False if the node has connected again and reported the end with a new time, or if Swarm has orphaned the task. */
function hasReliableEndTime({ nodeId, state, updatedAt }: Task, { nodeById }: Cluster): boolean {
  if (state === 'running') return true
  const nodeChangedAt = nodeById.get(nodeId)?.node.updatedAt ?? updatedAt
  return state !== 'orphaned' && nodeChangedAt < updatedAt - MAX_REPORT_DELAY_MS
}

/**
 * Whether Swarm may have deleted the task that replaced this one. A scale to 0 deletes the running task. A full history
 * loses the ended task with the oldest report, and so keeps a task whose node was away or has restarted.
 */
function mayLackSuccessor(inSlot: TaskInSlot, { service, desired }: ClusterService): boolean {
  const { task, slot, index } = inSlot
  const next = slot[index + 1]
  if (next === undefined) return desired === 0
  if (isTooLateForSuccessor(task, next)) return true
  // Swarm changes a task again when it has stopped.
  const delayMs = task.updatedAt - next.createdAt
  const usualMs = hasEndedByItself(task) ? MAX_RESTART_MS : task.template.stopGraceMs + MAX_REPORT_DELAY_MS
  if (delayMs < usualMs || task.nodeId === next.nodeId) return false
  return service.updatedAt > next.createdAt - SLACK_MS || mayHaveOutlastedSuccessor(inSlot, task.updatedAt)
}

/** From the creation of its successor to the last change of a task that has ended by itself. */
const MAX_RESTART_MS = 10_000

/** Whether an update between the two tasks has added all these mounts. The old task has then written nothing to them. */
export const predatesMounts = (old: Task, task: Task, mounts: readonly Mount[]): boolean =>
  mounts.every(
    ({ source }) => task.template.mountSources.includes(source) && !old.template.mountSources.includes(source),
  )
