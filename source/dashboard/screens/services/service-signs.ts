import { memoize } from '../../../basics/memoize.ts'
import type { ClusterService, DownReason } from '../../../swarm/cluster/cluster.ts'
import { findCurrentTask } from '../../../swarm/cluster/slot-task.ts'
import { findUpdateSlots } from '../../../swarm/cluster/update-progress.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { TaskCounts } from '../../components/task-signs.ts'
import { taskSignsRow } from '../../components/task-signs.ts'
import type { Row } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { findStoppedNodes } from '../../state/last-known.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'

/** A sign for each task of a service. */
export function drawServiceSigns(state: State, entry: ClusterService, width: number): Row {
  if (lacksTasks(state)) return []
  return taskSignsRow(countTasks(findStoppedNodes(state))(entry), typesetterOf(state).glyphs, width)
}

const countTasks = memoize((stopped: ReadonlySet<string>) =>
  memoize((entry: ClusterService) => countSigns(entry, stopped)),
)

function countSigns(entry: ClusterService, stopped: ReadonlySet<string>): TaskCounts {
  const old = new Set(findUpdateSlots(entry).flatMap(({ slot, stage }) => (stage === 'new' ? [] : [slot])))
  const kinds = entry.slots.flatMap((slot): readonly (keyof TaskCounts)[] => {
    const task = findCurrentTask(slot)
    if (task !== null && !isTerminal(task.state) && stopped.has(task.nodeId)) return ['lost']
    if (slot.isRunning) return [old.has(slot) ? 'old' : 'running']
    if (slot.downReason === null) return slot.idleReason === null ? [] : ['completed']
    return [slot.downReason.kind === 'on-down-node' ? 'lost' : hasStopped(slot.downReason) ? 'failing' : 'starting']
  })
  return Object.fromEntries([...Map.groupBy(kinds, kind => kind)].map(([kind, all]) => [kind, all.length]))
}

const hasStopped = ({ kind }: DownReason): boolean => kind === 'failing' || kind === 'ended'

export const countMostTasks = memoize((services: readonly ClusterService[]): number =>
  services.reduce((most, { desired }) => Math.max(most, desired), 0),
)
