import { isInvalidNode, isLiveTask, isTaskBefore, isTerminalTask, type StoredTask, slotKey } from '../state/objects.ts'
import { transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'
import { reconcileGlobalService, restartGlobalTasks } from './global.ts'
import { reconcileJob } from './jobs.ts'
import { reconcileReplicatedService, restartReplicatedTasks } from './replicated.ts'
import { delayStart, needsRestart, recordRestart, restartDelayMs } from './restart.ts'
import { shutDownTasks } from './task.ts'

/**
 * Lets a new leader take over the tasks in the store. Tasks of removed services are deleted. Delayed starts are set up
 * again, and restart histories are rebuilt from the remaining tasks. Every service is then reconciled, which also
 * resumes its update.
 *
 * Source: moby/swarmkit manager/orchestrator/taskinit/init.go (CheckTasks) and the orchestrators' FixTask
 */
export function initialiseTasks(world: World, swarm: Swarm): void {
  deleteTasksWithoutService(world, swarm)
  const tasks = Object.values(swarm.tasks)
  shutDownBoundTasks(world, swarm, tasks)
  resumeDelayedStarts(world, swarm, tasks)
  rebuildRestartHistories(swarm, tasks)

  const live = tasks.filter(isLiveTask)
  restartReplicatedTasks(world, swarm, idsOf(live.filter(task => needsRestart(swarm, task))))
  restartGlobalTasks(
    world,
    swarm,
    idsOf(live.filter(task => task.isBound && task.jobIteration === null && isTerminalTask(task))),
  )
  for (const service of Object.values(swarm.services)) {
    reconcileReplicatedService(world, swarm, service)
    reconcileGlobalService(world, swarm, service)
    reconcileJob(world, swarm, service)
  }
}

function idsOf(tasks: readonly StoredTask[]): readonly string[] {
  return tasks.map(({ id }) => id)
}

/** Deletes the tasks even if their containers still run. */
function deleteTasksWithoutService(world: World, swarm: Swarm): void {
  const tasks = Object.values(swarm.tasks).filter(task => swarm.services[task.serviceId] === undefined)
  if (tasks.length === 0) return
  transact(world, swarm, transaction => {
    for (const task of tasks) transaction.deleteTask(task.id)
  })
}

/** Tasks that are bound to a node cannot move when the node is down, drained or removed. */
function shutDownBoundTasks(world: World, swarm: Swarm, tasks: readonly StoredTask[]): void {
  const tasksToStop = tasks.filter(task => task.isBound && isInvalidNode(swarm.nodes[task.nodeId]))
  transact(world, swarm, transaction => shutDownTasks(transaction, tasksToStop))
}

/** The delay counts from the last report of the task. A new leader does not wait for the old task to stop. */
function resumeDelayedStarts(world: World, swarm: Swarm, tasks: readonly StoredTask[]): void {
  for (const { id } of tasks) {
    const task = swarm.tasks[id]
    if (task?.desiredState !== 'ready' || !isTaskBefore(task, 'shutdown')) continue
    const delayMs = restartDelayMs(task)
    const elapsedMs = world.now - (task.appliedAt ?? task.status.at)
    delayStart(world, swarm, id, { delayMs: Math.min(delayMs, delayMs - elapsedMs), oldTaskId: null })
  }
}

/** Restarts are counted only for tasks with a limit. */
const hasRestartLimit = ({ spec }: StoredTask): boolean => (spec.RestartPolicy?.MaxAttempts ?? 0) > 0

/** In each slot, every task of the latest spec version except the first counts as a restart. */
function rebuildRestartHistories(swarm: Swarm, tasks: readonly StoredTask[]): void {
  if (!tasks.some(hasRestartLimit)) return
  for (const slot of Map.groupBy(tasks, slotKey).values()) {
    const latest = Math.max(...slot.map(({ specVersion }) => specVersion))
    const [, ...restarts] = slot
      .filter(({ specVersion }) => specVersion === latest)
      .toSorted((one, other) => one.createdAt - other.createdAt)
    for (const task of restarts) recordRestart(swarm, task)
  }
}
