import { MILLISECOND_NS } from '../basics/time-units.ts'
import { nextCheckAgeMs, readHealthCheck, unhealthyAgeMs } from '../simulator/agent/behaviour.ts'
import { restartDelayMs } from '../simulator/orchestrator/restart.ts'
import { isTerminalTask, type StoredTask, slotKey, usesIngress } from '../simulator/state/objects.ts'
import { DEFAULT_STOP_GRACE_NS } from '../swarm/rules/service-defaults.ts'

/** From the creation of a task until its agent creates the container. */
export const PREPARE_DELAY_MS = 150

/** Measures the tasks of one service and image. Null if the reading does not show the time. */
export type TaskTimes = {
  /** The start of a container that was already created. */
  readonly startMs: (tasks: readonly StoredTask[]) => number | null
  /** Whether `startMs` has discarded the only times that these tasks show, although they are clearly longer. */
  readonly isStartDiscarded: (tasks: readonly StoredTask[]) => boolean
  /** From the start of the container to the health check that it passed; 0 without a health check. */
  readonly healthyMs: (tasks: readonly StoredTask[]) => number
  /** From the stop signal to the end. */
  readonly stopMs: (tasks: readonly StoredTask[], isStartFirst: boolean) => number | null
}

/**
 * Uses the shortest time, because longer ones include an image pull, the wait for a node or the stop of another task.
 * All images take about the same time to start, and longer with a network. So if all tasks of a service took much
 * longer than others, they waited for something else, unless swarmtop has watched one of them start.
 */
export function measureTaskTimes(tasks: readonly StoredTask[]): TaskTimes {
  const { before, after } = findSlotNeighbours(tasks)
  const slowdownOf = measureSlowdowns(tasks)
  const starts = new Map(
    tasks.filter(showsStart).map(task => {
      const { ms, healthyMs } = measureStart(task, before.get(task.id))
      return [task.id, { ms: hasMeasuredStart(task) ? ms : ms / slowdownOf(task), healthyMs }]
    }),
  )
  const shortestStartMs = (hasNetworks: boolean): number =>
    findShortest(tasks.flatMap(task => (hasNetwork(task) === hasNetworks ? (starts.get(task.id)?.ms ?? []) : []))) ?? 0
  const shortestOfAll = { withNetwork: shortestStartMs(true), without: shortestStartMs(false) }
  const findOwn = (group: readonly StoredTask[], part: 'ms' | 'healthyMs'): number | null =>
    findShortest(selectBestKnown(group).flatMap(({ id }) => starts.get(id)?.[part] ?? []))
  const startMs = (group: readonly StoredTask[]): number | null => {
    const own = findOwn(group, 'ms')
    if (own === null || group.some(hasWatchedStart)) return own
    const others = group.some(hasNetwork) ? shortestOfAll.withNetwork : shortestOfAll.without
    const ms = own > UNUSUALLY_SLOW.times * others + UNUSUALLY_SLOW.moreThanMs ? others : own
    return ms > MAX_START_MS ? null : ms
  }
  return {
    startMs,
    isStartDiscarded: group => (findOwn(group, 'ms') ?? 0) > (startMs(group) ?? 0) + NEGLIGIBLE_MS,
    healthyMs: group => findOwn(group, 'healthyMs') ?? 0,
    stopMs: (group, isStartFirst) =>
      findShortest(group.flatMap(task => measureStop(task, after.get(task.id), isStartFirst))),
  }
}

/** Creating a container takes about as long as starting it, unless the start waits for the health check of the image. */
export const estimateCreateMs = (startMs: number): number => Math.min(startMs, MAX_CREATE_MS)

const MAX_CREATE_MS = 3_000

/** Whether swarmtop has seen the task before it ran. A quick start between two readings has only an upper limit. */
export const hasWatchedStart = (task: StoredTask): boolean => showsStart(task) && task.seenStart !== undefined

/** Whether a reading has shown the task as Starting, so that the time of its start is exact. */
export const hasMeasuredStart = (task: StoredTask): boolean => showsStart(task) && (task.seenStart?.leastMs ?? 0) > 0

/** A watched start replaces the estimates for the other tasks. */
const selectBestKnown = (tasks: readonly StoredTask[]): readonly StoredTask[] =>
  tasks.some(hasWatchedStart) ? tasks.filter(hasWatchedStart) : tasks

/** If all tasks of a service took so much longer than others, they waited for something else. */
const UNUSUALLY_SLOW = { times: 3, moreThanMs: 1_000 } as const

/** A first start usually takes a few seconds longer, for the pull of the image. */
const NEGLIGIBLE_MS = 5_000

/** An image's own health check usually passes after 30 s. A longer time includes the wait for a node. */
const MAX_START_MS = 35_000

const isRunning = ({ status }: StoredTask): boolean => status.state === 'running'

const findShortest = (times: readonly number[]): number | null =>
  times.reduce((first: number | null, ms) => (first === null || ms < first ? ms : first), null)

/** A running task with the exit code −1 was dated again, so its start is not known. */
const showsStart = (task: StoredTask): boolean => isRunning(task) && task.status.container?.exitCode !== -1

/**
 * A replacement may have waited for the end of the previous task, and after a failure for the restart delay. Its
 * container was created during that time, so the rest is the start alone. For other tasks, the time includes the
 * creation. A start that swarmtop has watched limits the result.
 */
function measureStart(
  task: StoredTask,
  previous: StoredTask | undefined,
): { readonly ms: number; readonly healthyMs: number } {
  const { status, createdAt } = task
  const hasEnded = previous !== undefined && isTerminalTask(previous)
  const delayMs = hasEnded && previous.status.state !== 'shutdown' ? restartDelayMs(task) : 0
  const from = Math.max(createdAt + delayMs, hasEnded ? previous.status.at : createdAt)
  const wasPrepared = from > createdAt && from < status.at
  const estimatedMs = status.at - (wasPrepared ? from + START_DELAY_MS : createdAt + PREPARE_DELAY_MS)
  const { leastMs = 0, mostMs = Number.POSITIVE_INFINITY } = task.seenStart ?? {}
  const tookMs = Math.min(Math.max(estimatedMs, leastMs), mostMs)
  const healthyMs = lastCheckAgeMs(task, tookMs)
  const ms = tookMs - healthyMs
  return { ms: wasPrepared || hasMeasuredStart(task) ? ms : ms - estimateCreateMs(ms / 2), healthyMs }
}

/** From the end of a task until the agent starts the next container, which it has created in the meantime. */
const START_DELAY_MS = 200

/** The age of the container at its last health check within this time. */
function lastCheckAgeMs({ spec }: StoredTask, withinMs: number): number {
  const check = readHealthCheck(spec.ContainerSpec?.Healthcheck)
  if (check === null) return 0
  const first = nextCheckAgeMs(check, 0)
  // The engine would have stopped an unhealthy container, so the task waited for something else.
  if (withinMs > unhealthyAgeMs(check)) return first
  let last = 0
  for (let next = first; next <= withinMs; next = nextCheckAgeMs(check, next + 1)) last = next
  return last
}

/**
 * Swarm stops a task when its replacement is created, or with `start-first` when the replacement runs. Tasks that ended
 * in another way do not show how long a stop takes.
 */
function measureStop(task: StoredTask, replacement: StoredTask | undefined, isStartFirst: boolean): readonly number[] {
  if (replacement === undefined || task.status.state !== 'shutdown') return []
  const stoppedAt = isStartFirst && isRunning(replacement) ? replacement.status.at : replacement.createdAt
  const ms = task.status.at - stoppedAt - STOP_SIGNAL_DELAY_MS - (hasNetwork(task) ? NETWORK_DRAIN_MS : 0)
  return ms < 0 || ms > stopGraceMs(task) + KILL_MS ? [] : [ms]
}

/** A container that uses all of its grace period ends a little later. */
const KILL_MS = 3_000

/**
 * From the change of the desired state to the stop signal. Tasks with a network wait for another `NETWORK_DRAIN_MS`, so
 * that load balancers stop using them first.
 */
const STOP_SIGNAL_DELAY_MS = 1_100
const NETWORK_DRAIN_MS = 2_000

const hasNetwork = ({ spec, endpointSpec }: StoredTask): boolean =>
  (spec.Networks ?? []).length > 0 || usesIngress(endpointSpec)

const stopGraceMs = ({ spec }: StoredTask): number =>
  Number(spec.ContainerSpec?.StopGracePeriod ?? DEFAULT_STOP_GRACE_NS) / MILLISECOND_NS

/**
 * Containers that are created on a node at the same time slow each other down. An engine starts a few of them as fast
 * as one.
 */
function measureSlowdowns(tasks: readonly StoredTask[]): (task: StoredTask) => number {
  const batchSizes = new Map<string, Map<number, number>>()
  const batchOf = ({ createdAt }: StoredTask) => Math.round(createdAt / BATCH_MS)
  for (const task of tasks) {
    const sizesOnNode = batchSizes.getOrInsert(task.nodeId, new Map())
    sizesOnNode.set(batchOf(task), (sizesOnNode.get(batchOf(task)) ?? 0) + 1)
  }
  return task => Math.max(1, (batchSizes.get(task.nodeId)?.get(batchOf(task)) ?? 1) / PARALLEL_STARTS)
}

const BATCH_MS = 2_000
const PARALLEL_STARTS = 3

type SlotNeighbours = {
  readonly before: ReadonlyMap<string, StoredTask>
  readonly after: ReadonlyMap<string, StoredTask>
}

/**
 * Returns the previous and the next task in the same slot, by task ID. Slots in which no task has ended are left out.
 */
function findSlotNeighbours(tasks: readonly StoredTask[]): SlotNeighbours {
  const [before, after] = [new Map<string, StoredTask>(), new Map<string, StoredTask>()]
  const slots = new Map<string, StoredTask[]>()
  for (const task of tasks) if (isTerminalTask(task)) slots.set(slotKey(task), [])
  for (const task of slots.size === 0 ? [] : tasks) slots.get(slotKey(task))?.push(task)
  for (const slot of slots.values()) {
    const inOrder = slot.toSorted((one, other) => one.createdAt - other.createdAt)
    for (const [index, task] of inOrder.entries()) {
      const next = inOrder[index + 1]
      if (next === undefined) continue
      after.set(task.id, next)
      before.set(next.id, task)
    }
  }
  return { before, after }
}
