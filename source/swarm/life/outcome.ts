import { EXIT_SIGKILL, EXIT_SIGTERM, EXIT_UNKNOWN } from '../../basics/exit-codes.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Task } from '../snapshot/task.ts'

/** Whether the task ended with an error. An orphaned task had none: it was lost with its node. */
export const hasFailed = ({ state }: Pick<Task, 'state'>): boolean => state === 'failed' || state === 'rejected'

/** Whether the task ended without being stopped by Swarm. */
export const hasEndedByItself = (task: Pick<Task, 'state'>): boolean => hasFailed(task) || task.state === 'complete'

/** Whether the task failed or was lost. */
export const hasFailedOrWasLost = <T extends Pick<Task, 'state'>>(
  task: T,
): task is T & { readonly state: 'failed' | 'rejected' | 'orphaned' } => hasFailed(task) || task.state === 'orphaned'

/**
 * Whether the container never ran, so that it has no log. The managers also reject running tasks, with two errors.
 * Source: moby/swarmkit manager/orchestrator/constraintenforcer, volumeenforcer
 */
export const hasFailedToStart = ({ state, error }: Pick<Task, 'state' | 'error'>): boolean =>
  state === 'rejected' ? !/^assigned node no longer meets|^attached to volume/.test(error) : isStartError(error)

/** Whether the managers rejected the task because its node or its volume changed. */
export const isEvicted = (task: Pick<Task, 'state' | 'error'>): boolean =>
  task.state === 'rejected' && !hasFailedToStart(task)

/** Whether the managers rejected the task because its node changed. */
export const isEvictedByNode = ({ state, error }: Pick<Task, 'state' | 'error'>): boolean =>
  state === 'rejected' && error.startsWith('assigned node no longer meets')

/** Whether the pull has failed, for any reason. Before 29.7, engines report all of them as `No such image`. */
export const isMissingImage = (error: string): boolean => /^No such image|^failed to resolve reference/.test(error)

export const UNHEALTHY_ERROR = /dockerexec: unhealthy container/

export const isStartError = (error: string): boolean => /^starting container failed|^failed to create task/i.test(error)

/** Whether an engine that started again found the container of the task gone. It removes them in an orderly stop. */
export const hasLostContainer = ({ state, error }: Pick<Task, 'state' | 'error'>): boolean =>
  state === 'failed' && error.startsWith('No such container')

/**
 * Whether the task may have ended with its engine. An engine gives the exit code 255 to containers that ended while it
 * did not run, but programs use that code too.
 */
export const mayHaveEndedWithEngine = (task: Pick<Task, 'state' | 'error' | 'exitCode'>): boolean =>
  hasLostContainer(task) || (task.state === 'failed' && task.exitCode === EXIT_UNKNOWN)

/**
 * Whether the task has ended as a program does that is stopped: with 0, by SIGTERM, or by the kill after the grace period.
 * In an orderly stop, an engine can end before it has removed its containers. It reports them like this at its next start.
 */
export const mayHaveBeenStopped = ({ state, exitCode }: Pick<Task, 'state' | 'exitCode'>): boolean =>
  state === 'complete' || (state === 'failed' && (exitCode === EXIT_SIGTERM || exitCode === EXIT_SIGKILL))

/** Whether the task is one of a job or a timer, or runs only once. Unlike the kind of a service, this needs no other task. */
export const isMeantToEnd = ({ desired, template }: Task): boolean =>
  desired === 'complete' || template.isNeverRestarted || template.restartDelayMs >= MIN_TIMER_DELAY_MS

/** With a shorter delay, a program that exits at once is in a crash loop. */
export const MIN_TIMER_DELAY_MS = MINUTE_MS
