import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import { memoize } from '../../basics/memoize.ts'
import { HOUR_MS, MINUTE_MS } from '../../basics/time-units.ts'
import { isTerminal, stateRank, type TaskState } from '../rules/task-states.ts'
import type { Node } from '../snapshot/node.ts'
import type { SeenState } from '../snapshot/seen-state.ts'
import type { Task } from '../snapshot/task.ts'
import { isEvicted, isMeantToEnd, mayHaveBeenStopped, mayHaveEndedWithEngine } from './outcome.ts'

/** A time by the leader's clock, in milliseconds since 1970. Both limits are equal if the time is known. */
export type Bounds = { readonly earliest: number; readonly latest: number }

export const exactly = (at: number): Bounds => ({ earliest: at, latest: at })

/** The clocks of a healthy swarm, and an event and its report, can differ by this much. */
export const SLACK_MS = 2_000

/**
 * Our clock minus the swarm's. An engine tells its time at some moment of a reading, so the clocks count as equal if
 * the duration of the reading allows that.
 */
export const estimateClockOffset = (receivedAt: number, roundTripMs: number, takenAt: number): number =>
  Math.min(receivedAt - takenAt, Math.max(0, receivedAt - roundTripMs - takenAt))

/** A node reports late while it looks for a new leader. */
export const MAX_REPORT_DELAY_MS = MINUTE_MS

/** A node's clock minus the leader's is between `minMs` and `maxMs`. `provenAt`: when its newest task was created. */
export type NodeClock = { readonly minMs: number; readonly maxMs: number; readonly provenAt: number }

/**
 * Converts the time of a state to the leader's clock. A state begins after the task was created, after the last reading
 * that did not show it, and before the leader stored it. A time outside of that is of no use.
 */
export function dateSeenState(task: Task, seen: SeenState, clock: NodeClock | null): Bounds {
  const { at, storedAt, unseenSince, earlier } = seen
  if (storedAt === 0 || at === 0) return exactly(at)
  const earliest = Math.max(task.createdAt, Math.min(unseenSince, storedAt))
  const latest = Math.max(earliest, storedAt)
  // Only a known clock tells a late report from a wrong time.
  const wasRight = earlier !== null && Math.abs(earlier.at - earlier.storedAt) <= SLACK_MS
  const isClockKnown = clock === null ? wasRight : clock.minMs === clock.maxMs
  const floor = Math.max(task.createdAt, earliest - (isClockKnown ? MAX_REPORT_DELAY_MS : 0))
  const clamp = (time: number) => Math.min(latest, Math.max(floor, time))
  const isPossible = (from: number, to: number) => to >= floor - SLACK_MS && from <= latest + SLACK_MS
  if (clock !== null && isDatedByNode(task, seen) && isPossible(at - clock.maxMs, at - clock.minMs))
    return { earliest: clamp(at - clock.maxMs), latest: clamp(at - clock.minMs) }
  return isPossible(at, at) ? exactly(at) : { earliest, latest }
}

/**
 * The time that a node has given to the end of a task, by the leader's clock, however late it was reported. The state
 * before the end shows a wrong clock. `null` if the time is impossible, because the clock was set in between.
 */
export function dateReportedEnd(task: Task): number | null {
  const { at, storedAt, earlier } = task.seen
  const clock = earlier && measureClock(task, earlier)
  const endedAt = at - (clock !== null && isWrong(clock) ? clock.minMs : 0)
  const isPossible = at >= (earlier?.at ?? 0) - SLACK_MS && endedAt <= storedAt + SLACK_MS
  return isPossible ? endedAt : null
}

/** The managers date a task until its node has accepted it, and when they take it from the node. */
const isDatedByNode = (task: Task, { state, storedAt }: SeenState): boolean =>
  storedAt !== 0 &&
  stateRank(state) > stateRank('assigned') &&
  state !== 'orphaned' &&
  !isEvicted({ state, error: task.error })

/**
 * Finds a wrong clock from all tasks of one node: a time before the creation of its task, or after the leader stored it,
 * proves one. The newest tasks count, because the clock may have been set since. `null` if nothing is proven.
 */
export const findNodeClock = memoize((tasks: readonly Task[]): NodeClock | null => {
  if (!tasks.some(task => isWrong(measureClock(task)))) return null
  const [newest, ...older] = tasks.flatMap(task => measureClock(task) ?? []).sort((a, b) => b.provenAt - a.provenAt)
  if (newest === undefined) return null
  let { minMs, maxMs } = newest
  for (const other of older) {
    if (other.minMs > maxMs + SLACK_MS || other.maxMs < minMs - SLACK_MS) break
    minMs = Math.max(minMs, other.minMs)
    maxMs = Math.min(maxMs, other.maxMs)
  }
  // The leader stores most states at once, so the lower limit is the better one.
  const clock = { ...newest, minMs, maxMs: maxMs - minMs <= MAX_CLOCK_ERROR_MS ? minMs : maxMs }
  return isWrong({ ...newest, minMs, maxMs }) ? clock : null
})

const MAX_CLOCK_ERROR_MS = 10_000

function measureClock(task: Task, seen: SeenState = task.seen): NodeClock | null {
  const { createdAt, nodeId } = task
  if (nodeId === '' || seen.at === 0 || createdAt === 0 || !isDatedByNode(task, seen)) return null
  return { minMs: seen.at - seen.storedAt, maxMs: seen.at - createdAt, provenAt: createdAt }
}

const isWrong = (clock: NodeClock | null): boolean =>
  clock !== null && (clock.minMs > SLACK_MS || clock.maxMs < -SLACK_MS)

/**
 * The IDs of the tasks whose first seen state got its time in the same instant, when their node reconnected or restarted.
 * Tasks of one age start and end together by chance, but not hours after their creation.
 */
function findDatedTogether(
  tasks: readonly Task[],
  isWanted: (state: TaskState) => boolean,
  { maxGapMs, clockMs }: { readonly maxGapMs: number; readonly clockMs: number },
): ReadonlySet<string> {
  const byTime = tasks
    .flatMap(task => {
      const first = findFirstState(task.seen)
      const at = first.at - clockMs
      const isSuspect = isWanted(first.state) && at - task.createdAt > SHORT_LIFE_MS && isDatedByNode(task, first)
      return isSuspect ? [{ id: task.id, createdAt: task.createdAt, at, hasEnded: isTerminal(first.state) }] : []
    })
    .sort((a, b) => a.at - b.at)
  const ids = byTime.flatMap((one, index) => {
    const other = byTime[index - 1]
    if (other === undefined || one.at - other.at > maxGapMs || one.hasEnded !== other.hasEnded) return []
    const isChance = Math.abs(one.createdAt - other.createdAt) <= SLACK_MS && one.at - one.createdAt < LONG_WAIT_MS
    return isChance ? [] : [other.id, one.id]
  })
  return new Set(ids)
}

/**
 * Whether the time of a completed run may be that of a later start of its engine, which dates its ended tasks again.
 * A task that Swarm restarts is dated by its successor.
 */
export function isCompletionTimeUnknown(task: Task, node: Node | undefined): boolean {
  const { state, desired, template, seen, createdAt, stateAt } = task
  const isLastRun = state === 'complete' && (desired === 'complete' || !template.isAlwaysRestarted)
  if (!isLastRun || seen.earlier !== null || stateAt - createdAt <= SHORT_LIFE_MS) return false
  return mayHaveRestartedAt(stateAt, node)
}

/**
 * Whether the engine may have started at this time. An engine registers its node when it starts, which changes the node.
 * `node`: `undefined` if it was removed.
 */
export const mayHaveRestartedAt = (at: number, node: Node | undefined): boolean =>
  node === undefined || node.updatedAt >= at - SHORT_LIFE_MS

const findFirstState = (seen: SeenState): SeenState => (seen.earlier === null ? seen : findFirstState(seen.earlier))

const SHORT_LIFE_MS = 30_000
const LONG_WAIT_MS = HOUR_MS

/** An engine dates all its tasks within about two milliseconds. */
export const findDatedTogetherOnNode = memoize((tasks: readonly Task[]) =>
  findDatedTogether(tasks, state => stateRank(state) >= stateRank('running'), {
    maxGapMs: 3,
    clockMs: findNodeClock(tasks)?.minMs ?? 0,
  }),
)

/** After an election, all nodes reconnect. */
export const findDatedTogetherInService = memoize((tasks: readonly Task[]) =>
  findDatedTogether(tasks, state => state === 'running', { maxGapMs: 0, clockMs: 0 }),
)

/**
 * The IDs of the tasks that an engine found dead when it started, although their start was seen. Replicas of one program
 * may exit together, so it takes tasks of two services. Killed tasks prove nothing: a node without memory kills several.
 */
export const findEndedTogether = memoize((tasks: readonly Task[]): ReadonlySet<string> => {
  const isSuspect = (task: Task): boolean =>
    mayHaveEndedWithEngine(task) || (mayHaveBeenStopped(task) && !isMeantToEnd(task))
  const suspects = tasks
    .filter(task => isSuspect(task) && task.seen.storedAt - task.createdAt > SHORT_LIFE_MS)
    .sort((one, other) => one.seen.at - other.seen.at)
  const groups: Task[][] = []
  for (const [index, task] of suspects.entries()) {
    const gapMs = task.seen.at - (suspects[index - 1]?.seen.at ?? Number.NEGATIVE_INFINITY)
    if (gapMs <= MAX_END_GAP_MS) groups.at(-1)?.push(task)
    else groups.push([task])
  }
  const hasSeveralServices = (group: readonly Task[]): boolean =>
    new Set(group.filter(({ exitCode }) => exitCode !== EXIT_SIGKILL).map(({ serviceId }) => serviceId)).size > 1
  const together = groups.filter(hasSeveralServices)
  return new Set(together.flat().map(({ id }) => id))
})

/** Whether a task that still runs on the node is clearly older than the end of this one. Its engine did not stop then. */
export const hasSurvivor = ({ seen }: Task, tasksOnNode: readonly Task[]): boolean =>
  findOldestRunning(tasksOnNode) < seen.storedAt - SHORT_LIFE_MS

const findOldestRunning = memoize((tasks: readonly Task[]): number =>
  tasks.reduce(
    (oldest, task) => (task.state === 'running' ? Math.min(oldest, task.createdAt) : oldest),
    Number.POSITIVE_INFINITY,
  ),
)

/** An overloaded engine needs up to half of this between two of its dead tasks. */
const MAX_END_GAP_MS = 250
