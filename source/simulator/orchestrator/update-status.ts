import { assertNever } from '../../basics/assert-never.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { DEFAULT_UPDATE_CONFIG } from '../../swarm/rules/service-defaults.ts'
import type { StoredService, UpdateStatus } from '../state/objects.ts'
import { transact } from '../state/store.ts'
import type { Swarm, Update } from '../state/swarm.ts'
import type { World } from '../state/world.ts'

/*
 * These functions write the update status of a service. A change of the service resets the status to null. An update
 * that started before that change no longer writes it.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (startUpdate, completeUpdate, pauseUpdate,
 * rollbackUpdate)
 */

export function markUpdateStarted(world: World, swarm: Swarm, serviceId: string): void {
  const service = swarm.services[serviceId]
  if (service === undefined || service.updateStatus !== null) return
  setUpdateStatus(world, swarm, service, {
    state: 'updating',
    startedAt: world.now,
    completedAt: null,
    message: 'update in progress',
  })
}

/** Also completes a rollback. */
export function markUpdateCompleted(world: World, swarm: Swarm, serviceId: string): void {
  const service = swarm.services[serviceId]
  if (service === undefined || service.updateStatus === null) return
  const { state, startedAt } = service.updateStatus
  const isRollback = state === 'rollback_started'
  setUpdateStatus(world, swarm, service, {
    state: isRollback ? 'rollback_completed' : 'completed',
    startedAt,
    completedAt: world.now,
    message: isRollback ? 'rollback completed' : 'update completed',
  })
}

function markUpdatePaused(world: World, swarm: Swarm, serviceId: string, message: string): void {
  const service = swarm.services[serviceId]
  if (service === undefined || service.updateStatus === null) return
  const isRollback = service.updateStatus.state === 'rollback_started'
  setUpdateStatus(world, swarm, service, {
    ...service.updateStatus,
    state: isRollback ? 'rollback_paused' : 'paused',
    message,
  })
}

/** Restores the previous spec of the service. Without a previous spec, the update stays as it is. */
function startRollback(world: World, swarm: Swarm, serviceId: string, message: string): void {
  const service = swarm.services[serviceId]
  if (service === undefined || service.updateStatus === null || service.previous === null) return
  const { previous, updateStatus } = service
  transact(world, swarm, transaction =>
    transaction.updateService(serviceId, {
      spec: previous.spec,
      specVersion: previous.specVersion,
      previous: null,
      updateStatus: { ...updateStatus, state: 'rollback_started', message },
    }),
  )
}

function setUpdateStatus(world: World, swarm: Swarm, service: StoredService, updateStatus: UpdateStatus): void {
  transact(world, swarm, transaction => transaction.updateService(service.id, { updateStatus }))
}

/**
 * `'paused-rollback'`: the failed update is itself a rollback, and its failure action is `rollback`. It is marked as
 * paused but continues.
 */
type FailureOutcome = 'none' | 'stopped' | 'paused-rollback'

/**
 * Counts a task of this update as failed if it ended too early. Applies the failure action if too many tasks have
 * failed. `windowMs`: how long after the task was seen running its end counts as a failure.
 *
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run: failureTriggersAction)
 */
export function handleUpdateFailure(
  world: World,
  swarm: Swarm,
  serviceId: string,
  update: Update,
  config: UpdateConfig,
  taskId: string,
  windowMs: number,
): FailureOutcome {
  const newTask = update.newTasks[taskId]
  if (newTask === undefined || newTask.hasFailed) return 'none'
  if (newTask.noticedAt !== null && world.now - newTask.noticedAt > windowMs) return 'none'
  newTask.hasFailed = true
  update.failureCount++
  if (Math.fround(update.failureCount / update.dirtySlotCount) <= Math.fround(config.maxFailureRatio)) return 'none'

  const cause = `due to failure or early termination of task ${taskId}`
  switch (config.failureAction) {
    case 'continue':
      return 'none'
    case 'pause':
      markUpdatePaused(world, swarm, serviceId, `update paused ${cause}`)
      return 'stopped'
    case 'rollback':
      if (update.isRollback) {
        markUpdatePaused(world, swarm, serviceId, `rollback paused ${cause}`)
        return 'paused-rollback'
      }
      startRollback(world, swarm, serviceId, `update rolled back ${cause}`)
      return 'stopped'
    default:
      return assertNever(config.failureAction)
  }
}

export type UpdateConfig = {
  /** 0: all slots at once. */
  readonly parallelism: number
  readonly delayMs: number
  readonly monitorMs: number
  readonly failureAction: 'pause' | 'continue' | 'rollback'
  readonly maxFailureRatio: number
  readonly order: 'stop-first' | 'start-first'
}

/** Fills in the defaults. */
export function readUpdateConfig(spec: ApiServiceSpec, isRollback: boolean): UpdateConfig {
  const config = isRollback ? spec.RollbackConfig : spec.UpdateConfig
  const action = config?.FailureAction
  return {
    parallelism: config == null ? DEFAULT_UPDATE_CONFIG.Parallelism : Number(config.Parallelism ?? 0),
    delayMs: Number(config?.Delay ?? 0) / MILLISECOND_NS,
    monitorMs: Number(config?.Monitor ?? DEFAULT_UPDATE_CONFIG.Monitor) / MILLISECOND_NS,
    failureAction: action === 'continue' || action === 'rollback' ? action : 'pause',
    maxFailureRatio: config?.MaxFailureRatio ?? DEFAULT_UPDATE_CONFIG.MaxFailureRatio,
    order: config?.Order === 'start-first' ? 'start-first' : 'stop-first',
  }
}
