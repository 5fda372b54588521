import { compareNaturally } from '../../basics/text.ts'

/** In Swarm's order (`moby/swarmkit api/types.proto`, TaskState). A task's state only moves forward in this list. */
export const TASK_STATES = [
  'new',
  'allocated',
  'pending',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'remove',
  'orphaned',
] as const

export type TaskState = (typeof TASK_STATES)[number]

/** The position of an observed or desired state in `TASK_STATES`. −1 for an unknown state. */
export const stateRank = (state: string): number => RANKS.get(state) ?? -1

const RANKS: ReadonlyMap<string, number> = new Map(TASK_STATES.map((state, rank) => [state, rank]))

const ASSIGNED = stateRank('assigned')
const RUNNING = stateRank('running')
const COMPLETE = stateRank('complete')

/** True if a task in this observed state has ended. */
export const isTerminal = (state: string): boolean => stateRank(state) > RUNNING

/**
 * False if Swarm is stopping or removing a task with this desired state. The tasks of a job have the desired state
 * `complete`.
 */
export const isLive = (desired: string): boolean => stateRank(desired) <= COMPLETE

/** True if a task in this observed state has not been assigned to a node by the scheduler. */
export const isUnassigned = (state: string): boolean => stateRank(state) < ASSIGNED

/** True if a task in this observed state reserves CPU and memory: from its assignment to a node until it has ended. */
export const holdsResources = (state: string): boolean => stateRank(state) >= ASSIGNED && stateRank(state) <= RUNNING

/** Whether a leader with this engine counts the reservations of completed job tasks when it checks a changed node. */
export const countsCompletedJobs = (engineVersion: string): boolean => compareNaturally(engineVersion, '29.6') < 0
