import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { isWanted } from './task-state.ts'

/**
 * Nothing is on its way: tasks run or wait for a place with a reason, what was to stop has, no update is under way, and
 * nodes are what they are meant to be. A machine that is off stays as it is. A service whose update is paused may have tasks
 * that fail again and again.
 */
export function isAtRest(reading: ApiReading): boolean {
  const { nodes, services, tasks } = reading
  const isUpdating = services.some(({ UpdateStatus }) => UNDER_WAY.has(UpdateStatus?.State ?? ''))
  const paused = new Set(services.filter(({ UpdateStatus }) => UpdateStatus?.State === 'paused').map(({ ID }) => ID))
  const isResting = (task: ApiTask): boolean =>
    isOnDownNode(reading, task) || isTaskAtRest(task) || (isWanted(task) && paused.has(task.ServiceID ?? ''))
  return !isUpdating && nodes.every(isNodeAtRest) && tasks.every(isResting)
}

const UNDER_WAY: ReadonlySet<string> = new Set(['updating', 'rollback_started'])
const ENDED: ReadonlySet<string> = new Set(['complete', 'shutdown', 'failed', 'rejected', 'orphaned'])

function isTaskAtRest(task: ApiTask): boolean {
  const { State: state = '', Err: error } = task.Status ?? {}
  if (!isWanted(task)) return ENDED.has(state)
  return task.DesiredState !== 'ready' && (state === 'running' || (state === 'pending' && error !== undefined))
}

function isNodeAtRest({ Spec, Status, ManagerStatus }: ApiNode): boolean {
  if (Status?.State === 'down') return true
  const isManager = ManagerStatus?.Reachability === 'reachable'
  return Status?.State === 'ready' && isManager === (Spec?.Role === 'manager')
}

function isOnDownNode({ nodes }: ApiReading, { NodeID }: ApiTask): boolean {
  return nodes.find(({ ID }) => ID === NodeID)?.Status?.State === 'down'
}
