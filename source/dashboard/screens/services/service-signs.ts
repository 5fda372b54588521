import { memoize } from '../../../basics/memoize.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { isStuckOnError } from '../../../swarm/cluster/slots/down-reason.ts'
import { findActiveTask } from '../../../swarm/cluster/slots/slot-task.ts'
import { findUpdateSlots } from '../../../swarm/cluster/updates/update-progress.ts'
import { decideActivity } from '../../../swarm/rules/task-activity.ts'
import type { Row } from '../../../text/row.ts'
import { countSigns, type SignKind, type TaskCounts, taskSignsRow } from '../../components/task-signs.ts'
import { findStoppedNodes } from '../../state/last-known.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'

/** A sign for each slot of a service. */
export function drawServiceSigns(state: State, entry: ClusterService, width: number): Row {
  if (lacksTasks(state)) return []
  return taskSignsRow(countSlots(findStoppedNodes(state))(entry), typesetterOf(state).glyphs, width)
}

const countSlots = memoize((stopped: ReadonlySet<string>) =>
  memoize((entry: ClusterService): TaskCounts => {
    const old = new Set(findUpdateSlots(entry).flatMap(({ slot, stage }) => (stage === 'new' ? [] : [slot])))
    return countSigns(
      entry.slots.map(slot => {
        const kind = chooseSign(slot, stopped)
        return kind === 'running' && old.has(slot) ? 'old' : kind
      }),
    )
  }),
)

function chooseSign(slot: Slot, stopped: ReadonlySet<string>): SignKind {
  const reason = slot.downReason?.kind
  const task = findActiveTask(slot)
  const isAbsent = reason === 'on-down-node' || reason === 'unreported' || stopped.has(task?.nodeId ?? '')
  const activity = task === null ? 'ended' : decideActivity(task, isAbsent)
  if (activity === 'unknown') return activity
  if (reason === 'failing' || reason === 'ended') return activity === 'stopping' ? activity : 'failing'
  if (reason === 'no-task' || isStuckOnError(slot.downReason)) return 'waiting'
  return slot.idleReason === null ? activity : 'completed'
}

export const countMostTasks = memoize((services: readonly ClusterService[]): number =>
  services.reduce((most, { desired }) => Math.max(most, desired), 0),
)
