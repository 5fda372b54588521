import { MINUTE_MS } from '../basics/time-units.ts'
import { restartDelayMs } from '../simulator/orchestrator/restart.ts'
import {
  isLiveTask,
  isReplicated,
  replicasOf,
  type StoredService,
  type StoredTask,
} from '../simulator/state/objects.ts'
import { PLAN_PROOF_MS } from '../swarm/cluster/slots/stability.ts'
import { isEvicted } from '../swarm/life/outcome.ts'
import { PREPARE_DELAY_MS } from './task-times.ts'

/** Older failures predict nothing. */
export const FAILURE_MEMORY_MS = 10 * MINUTE_MS

/**
 * Leaves out the failures that one of `tasks` has outlived. Their cause is repaired, or they did not fail by themselves:
 * their machine was switched off.
 */
export function dropOutlivedFailures(
  failed: readonly StoredTask[],
  tasks: readonly StoredTask[],
  service: StoredService | undefined,
): readonly StoredTask[] {
  if (failed.length === 0) return failed
  // The task with which a loop began may have run for days.
  const lifetimes = failed.filter(({ createdAt }) => createdAt > -FAILURE_MEMORY_MS).map(lifetimeMs)
  const proofMs = lifetimes.reduce((longest, ms) => Math.max(longest, ms), 0) + LIFETIME_TOLERANCE_MS
  if (tasks.some(task => hasRunFor(task, Math.min(proofMs, PLAN_PROOF_MS)))) return []
  if (failed.every(task => measureTimeUntilStop(task, service) > proofMs + START_ALLOWANCE_MS)) return []
  const survivors = tasks.filter(task => wasStopped(task) && lifetimeMs(task) > proofMs + START_ALLOWANCE_MS)
  return failed.filter(({ createdAt }) => survivors.every(survivor => survivor.createdAt < createdAt))
}

/** Containers that exit by themselves differ less than this in their lifetime. */
const LIFETIME_TOLERANCE_MS = 2_000
/** A task that has ended does not show how long it took to start and to stop. */
const START_ALLOWANCE_MS = 5_000

const wasStopped = ({ status }: StoredTask): boolean =>
  status.container !== null && (status.state === 'shutdown' || isEvicted(status))

/**
 * A scale to 0 deletes the running tasks, but not the failed ones. Returns how long the successor of a failed task had
 * until then, or 0 if the service is not stopped or may have had no successor.
 */
function measureTimeUntilStop(failed: StoredTask, service: StoredService | undefined): number {
  if (service === undefined || !isReplicated(service) || replicasOf(service) > 0) return 0
  const { Condition, MaxAttempts } = failed.spec.RestartPolicy ?? {}
  return Condition === 'none' || MaxAttempts ? 0 : service.updatedAt - failed.status.at - restartDelayMs(failed)
}

/** A task on a dead node keeps its last state, so only a live task counts. */
export const hasRunFor = (task: StoredTask, ms: number): boolean =>
  isLiveTask(task) && task.status.state === 'running' && -task.status.at > ms

/** The time from the start to the end, without the restart delay before the start. */
export function lifetimeMs(task: StoredTask): number {
  const delayMs = restartDelayMs(task)
  const taskMs = task.status.at - task.createdAt - PREPARE_DELAY_MS
  return Math.max(0, taskMs > delayMs ? taskMs - delayMs : taskMs)
}
