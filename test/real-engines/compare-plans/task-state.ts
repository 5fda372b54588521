import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'

export function isWanted({ DesiredState = '' }: ApiTask): boolean {
  return ['ready', 'running', 'complete'].includes(DesiredState)
}

export function isRunning({ nodes }: ApiReading, { NodeID, Status }: ApiTask): boolean {
  return Status?.State === 'running' && nodes.find(({ ID }) => ID === NodeID)?.Status?.State !== 'down'
}
