import { MILLISECOND_NS, MINUTE_MS } from '../../basics/time-units.ts'
import { DEFAULT_RESTART_POLICY } from '../../swarm/rules/service-defaults.ts'
import { isInvalidNode, isTerminalTask, type StoredNode, type StoredTask, slotKey } from '../state/objects.ts'
import { type Transaction, tasksOfNode, transact } from '../state/store.ts'
import type { LeaderMemory, StoreChange, Swarm } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { createTask, placeForReplacement } from './task.ts'

const OLD_TASK_TIMEOUT_MS = MINUTE_MS

/**
 * Shuts a task down. If its restart policy allows, creates a replacement in the same slot that starts after the delay.
 *
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (Restart)
 */
export function restartTask(world: World, swarm: Swarm, transaction: Transaction, task: StoredTask): void {
  // The task is itself a replacement that failed before its start. It is restarted when its own delay is over.
  if (swarm.leaderMemory.delayedStarts[task.id] !== undefined) return

  const service = swarm.services[task.serviceId]
  transaction.updateTask(task.id, { desiredState: 'shutdown' })
  if (service === undefined || !shouldRestart(swarm, task)) return

  const newTaskId = createTask(world, transaction, service, placeForReplacement(task), 'ready')
  const newTask = swarm.tasks[newTaskId]
  if (newTask !== undefined) recordRestart(swarm, newTask)

  const node = swarm.nodes[task.nodeId]
  const isDrained = node?.spec.availability === 'drain'
  const isDown = node?.status.state === 'down'
  delayStart(world, swarm, newTaskId, {
    delayMs: isDrained ? 0 : restartDelayMs(task),
    oldTaskId: isTerminalTask(task) || isDown ? null : task.id,
  })
}

/** The task has ended, or its node is down, drained or removed. */
export function needsRestart(swarm: Swarm, task: StoredTask): boolean {
  return isTerminalTask(task) || (task.nodeId !== '' && isInvalidNode(swarm.nodes[task.nodeId]))
}

export function restartDelayMs({ spec }: StoredTask): number {
  return Number(spec.RestartPolicy?.Delay ?? DEFAULT_RESTART_POLICY.Delay) / MILLISECOND_NS
}

/**
 * Applies the restart policy of the task's own spec, which may be older than that of the service. A completed task of a
 * job is never restarted, whatever the condition.
 *
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (shouldRestart)
 */
export function shouldRestart(swarm: Swarm, task: StoredTask): boolean {
  const policy = task.spec.RestartPolicy
  const condition = policy?.Condition || 'any'
  if (condition === 'none') return false
  const isJob = task.jobIteration !== null
  if ((condition === 'on-failure' || isJob) && task.status.state === 'complete') return false

  const maxAttempts = policy?.MaxAttempts ?? 0
  const history = swarm.leaderMemory.restartHistory[slotKey(task)]
  // SwarmKit stores restarts of global jobs by node but looks them up without it, so their limit never applies.
  if (maxAttempts === 0 || (isJob && task.isBound)) return true
  if (history === undefined || history.specVersion !== task.specVersion) return true
  const windowMs = Number(policy?.Window ?? 0) / MILLISECOND_NS
  if (windowMs === 0) return history.at.length < maxAttempts
  const endedAt = task.appliedAt ?? task.status.at
  return history.at.filter(at => at > endedAt - windowMs && at < endedAt).length < maxAttempts
}

/**
 * Adds a replacement to the restart history of its slot if its policy has a limit. A new spec version starts a new
 * history.
 *
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (RecordRestartHistory)
 */
export function recordRestart(swarm: Swarm, replacement: StoredTask): void {
  const policy = replacement.spec.RestartPolicy
  if ((policy?.MaxAttempts ?? 0) === 0) return
  const { restartHistory } = swarm.leaderMemory
  const key = slotKey(replacement)
  const { createdAt, specVersion } = replacement
  const history = restartHistory[key]?.specVersion === specVersion ? restartHistory[key].at : []
  const windowMs = Number(policy?.Window ?? 0) / MILLISECOND_NS
  const relevant = windowMs === 0 ? history : history.filter(at => at > createdAt - 2 * windowMs)
  restartHistory[key] = { specVersion, at: [...relevant, createdAt] }
}

export function clearRestartHistory(swarm: Swarm, tasks: readonly StoredTask[]): void {
  for (const task of tasks) delete swarm.leaderMemory.restartHistory[slotKey(task)]
}

/**
 * Starts a task once its delay is over and the old task, if any, has stopped. Until then its desired state is `ready`:
 * it is prepared but not started. An earlier delayed start of the task is replaced.
 *
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (DelayStart, StartNow)
 */
export function delayStart(
  world: World,
  swarm: Swarm,
  taskId: string,
  { delayMs, oldTaskId }: { readonly delayMs: number; readonly oldTaskId: string | null },
): void {
  const memory = swarm.leaderMemory
  cancelDelayedStart(swarm, taskId)
  const start = {
    waitsFor: oldTaskId ?? '',
    isDelayOver: delayMs <= 0,
    delayUntil: world.now + Math.max(0, Math.round(delayMs)),
    waitUntil: world.now + OLD_TASK_TIMEOUT_MS,
  }
  memory.delayedStarts[taskId] = start
  if (!start.isDelayOver) setLeaderTimer(world, swarm, delayMs, { kind: 'restart-delay', taskId })
  if (oldTaskId !== null) {
    memory.delayedStartsByOldTask[oldTaskId] = [...(memory.delayedStartsByOldTask[oldTaskId] ?? []), taskId]
    setLeaderTimer(world, swarm, OLD_TASK_TIMEOUT_MS, { kind: 'stop-timeout', taskId })
  }
  startIfDue(world, swarm, taskId)
}

/** The timer of an earlier, replaced start may fire first. It is ignored until this start's own delay is over. */
export function onRestartDelayOver(world: World, swarm: Swarm, taskId: string): void {
  const start = swarm.leaderMemory.delayedStarts[taskId]
  if (start === undefined || world.now < start.delayUntil) return
  start.isDelayOver = true
  startIfDue(world, swarm, taskId)
}

/** Starts the replacement although the old task has not stopped in time. */
export function onStopTimeout(world: World, swarm: Swarm, taskId: string): void {
  const start = swarm.leaderMemory.delayedStarts[taskId]
  if (start !== undefined && world.now >= start.waitUntil) stopWaitingForOldTask(world, swarm, taskId)
}

/** Releases the starts that wait for a task when the task has ended, or when its node is down or removed. */
export function releaseDelayedStarts(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  for (const change of changes) {
    if (change.kind === 'task') {
      const { before, after } = change
      if (after === null && before !== null) cancelDelayedStart(swarm, before.id)
      else if (after !== null && isTerminalTask(after)) releaseStartsAfter(world, swarm, after.id)
    } else if (change.kind === 'node' && isDownOrRemoved(change.after)) {
      for (const task of tasksOfNode(swarm, change.before?.id ?? '')) releaseStartsAfter(world, swarm, task.id)
    }
  }
}

function releaseStartsAfter(world: World, swarm: Swarm, oldTaskId: string): void {
  for (const taskId of swarm.leaderMemory.delayedStartsByOldTask[oldTaskId] ?? [])
    stopWaitingForOldTask(world, swarm, taskId)
}

function stopWaitingForOldTask(world: World, swarm: Swarm, taskId: string): void {
  const start = swarm.leaderMemory.delayedStarts[taskId]
  if (start === undefined || start.waitsFor === '') return
  removeFromStartsAfter(swarm.leaderMemory, start.waitsFor, taskId)
  start.waitsFor = ''
  startIfDue(world, swarm, taskId)
}

function startIfDue(world: World, swarm: Swarm, taskId: string): void {
  const start = swarm.leaderMemory.delayedStarts[taskId]
  if (start === undefined || !start.isDelayOver || start.waitsFor !== '') return
  delete swarm.leaderMemory.delayedStarts[taskId]
  startTask(world, swarm, taskId)
}

/** Tasks of jobs run with the desired state `complete`. */
function startTask(world: World, swarm: Swarm, taskId: string): void {
  const task = swarm.tasks[taskId]
  if (task?.desiredState !== 'ready') return
  const desired = task.jobIteration === null ? 'running' : 'complete'
  transact(world, swarm, transaction => transaction.updateTask(taskId, { desiredState: desired }))
}

function cancelDelayedStart(swarm: Swarm, taskId: string): void {
  const start = swarm.leaderMemory.delayedStarts[taskId]
  if (start === undefined) return
  delete swarm.leaderMemory.delayedStarts[taskId]
  if (start.waitsFor !== '') removeFromStartsAfter(swarm.leaderMemory, start.waitsFor, taskId)
}

function removeFromStartsAfter(memory: LeaderMemory, oldTaskId: string, taskId: string): void {
  const remaining = (memory.delayedStartsByOldTask[oldTaskId] ?? []).filter(id => id !== taskId)
  if (remaining.length > 0) memory.delayedStartsByOldTask[oldTaskId] = remaining
  else delete memory.delayedStartsByOldTask[oldTaskId]
}

function isDownOrRemoved(node: StoredNode | null): boolean {
  return node === null || node.status.state === 'down'
}
