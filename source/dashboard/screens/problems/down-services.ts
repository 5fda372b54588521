import { formatNames } from '../../../basics/name-lists.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findIrregularServices } from '../../../swarm/cluster/notable.ts'
import { hasServiceRun } from '../../../swarm/cluster/placement/replacement.ts'
import { isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'

/**
 * Names the services that have run and should keep running, but have no running task; `null` if there are none. While
 * their tasks start as usual they are no problem, and this text replaces "No problems".
 */
export function formatDownServices(state: State, services = state.swarm.reading?.cluster.services): string | null {
  const down = services === undefined || lacksTasks(state) ? [] : findIrregularServices(services).filter(isDown)
  const [first, second] = down
  if (first === undefined) return null
  const [ofOneTask, ofSeveral] = REASONS[findReason(down)]
  if (second === undefined) return `${first.service.name} is down ${first.desired === 1 ? ofOneTask : ofSeveral('its')}`
  const names = down.map(({ service }) => service.name)
  return `${down.length} services are down ${ofSeveral('their')}: ${formatNames(names, 2)}`
}

const isDown = (entry: ClusterService): boolean =>
  entry.kind === 'server' && entry.running === 0 && entry.desired > 0 && hasServiceRun(entry)

const REASONS = {
  update: ['while its task is replaced', (whose: string) => `while ${whose} tasks are replaced`],
  move: ['while its task moves', (whose: string) => `while ${whose} tasks move`],
  other: ['until its new task runs', (whose: string) => `until ${whose} new tasks run`],
} as const

function findReason(down: readonly ClusterService[]): keyof typeof REASONS {
  if (down.every(({ service }) => isUpdateRunning(service))) return 'update'
  return down.every(({ slots }) => slots.some(isMoving)) ? 'move' : 'other'
}

const isMoving = ({ liveTask, tasks: [, last] }: Slot): boolean =>
  Boolean(liveTask?.nodeId && last?.nodeId) && liveTask?.nodeId !== last?.nodeId
