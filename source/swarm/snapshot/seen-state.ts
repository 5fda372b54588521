import { parseTime } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import type { ApiReading } from '../api/info.ts'
import type { ApiTask } from '../api/task.ts'
import { isLive, isTerminal, stateRank, type TaskState } from '../rules/task-states.ts'
import { asObject, asText } from './read-field.ts'

/**
 * The state of a task as swarmtop first saw it. Swarm keeps only the last state, and overwrites its times. These are raw
 * facts: `life/` decides what they mean. Times are milliseconds since 1970.
 */
export type SeenState = {
  readonly state: TaskState
  /** `Status.Timestamp`, by the clock of the node or manager that set the state. */
  readonly at: number
  /** `UpdatedAt`, by the leader's clock: the state began no later. 0 if it is missing. */
  readonly storedAt: number
  /** The time of the last reading that showed `earlier`; 0 without one. */
  readonly unseenSince: number
  /** The node has dated the running task again, because it reconnected or began to stop the task. */
  readonly isDatedAgain: boolean
  /** When Swarm told the task to stop, at the latest. `null` if the task was not seen between that and its end. */
  readonly shutdownRequestedAt: number | null
  /** `null` if the task had this state when swarmtop first saw it. */
  readonly earlier: SeenState | null
}

/**
 * A node that stops waiting for a container reports the exit code −1. That changes the status, so it gets a new time.
 * Source: moby/swarmkit agent/exec/controller.go (Do), moby/moby daemon/cluster/executor/container/controller.go (Wait)
 */
export function readSeenState(task: Partial<ApiTask>, state: TaskState, desired: TaskState): SeenState {
  const status = asObject(task.Status)
  const storedAt = parseTime(asText(task.UpdatedAt))
  return {
    state,
    at: parseTime(asText(status.Timestamp)),
    storedAt,
    unseenSince: 0,
    isDatedAgain: state === 'running' && asObject(status.ContainerStatus).ExitCode === -1,
    shutdownRequestedAt: isLive(desired) || isTerminal(state) || storedAt === 0 ? null : storedAt,
    earlier: null,
  }
}

/** Adds a later state. The first times of each state stay. `lastReadAt`: the time of the reading that showed `known`. */
export function addSeenState(known: SeenState, next: SeenState, lastReadAt: number): SeenState {
  const shutdownRequestedAt = known.shutdownRequestedAt ?? next.shutdownRequestedAt
  if (next.state === known.state)
    return shutdownRequestedAt === known.shutdownRequestedAt ? known : { ...known, shutdownRequestedAt }
  // A manager that was cut off answers with older data.
  if (stateRank(next.state) < stateRank(known.state))
    return known.earlier === null ? next : addSeenState(known.earlier, next, lastReadAt)
  if (isTerminal(known.state)) return { ...known, state: next.state }
  return { ...next, unseenSince: lastReadAt, shutdownRequestedAt, earlier: known }
}

/** All seen states up to this one, oldest first. */
export const listSeenStates = (seen: SeenState): readonly SeenState[] =>
  seen.earlier === null ? [seen] : [...listSeenStates(seen.earlier), seen]

/** A reading for a worker thread, which has not seen the earlier ones. `seenStates`: by task ID. */
export type WatchedReading = ApiReading & { readonly seenStates?: ReadonlyMap<string, SeenState> | undefined }

/** The seen states that a single reading can't supply, by task ID. */
export const listEarlierStates = memoize(
  (tasks: readonly { readonly id: string; readonly seen: SeenState }[]): ReadonlyMap<string, SeenState> =>
    new Map(tasks.filter(({ seen }) => seen.earlier !== null).map(({ id, seen }) => [id, seen])),
)
