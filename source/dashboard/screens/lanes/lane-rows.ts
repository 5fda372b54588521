import { memoizeLast } from '../../../basics/memoize.ts'
import type { ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { countsAsFailure } from '../../../swarm/cluster/service-kind.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import { taskFields } from '../tasks/task-rows.ts'

/** A slot over time. `slot`: `null` if the service no longer has it. `tasks`: all observed tasks, newest first. */
export type Lane = {
  readonly key: string
  /** `3`, or the name of the node for a global service. */
  readonly label: string
  readonly number: number
  readonly slot: Slot | null
  readonly tasks: readonly ObservedTask[]
  readonly failures: number
}

/** A lane for each of the service's slots, then for slots that it had before. */
export const listLanes = memoizeLast(
  (service: ClusterService, slots: readonly Slot[], history: TaskHistory): readonly Lane[] => {
    const bySlot = observedTasksBySlot(history, service)
    const present = slots.map(slot => laneOf(slot.key, slot, bySlot.get(slot.key) ?? [], service))
    const known = new Set(present.map(({ key }) => key))
    const former = [...bySlot]
      .filter(([key]) => !known.has(key))
      .map(([key, tasks]) => laneOf(key, null, tasks, service))
    return [...present, ...former.toSorted((a, b) => a.number - b.number)]
  },
)

function laneOf(
  key: string,
  slot: Slot | null,
  tasks: readonly ObservedTask[],
  { service, kind }: ClusterService,
): Lane {
  const number = slot?.number ?? tasks[0]?.task.slot ?? 0
  const isByNode = slot === null ? number === 0 && key !== '0' : slot.number === 0 && key !== '0'
  const nodeName = slot === null ? key : slot.name.slice(service.name.length + 1)
  return {
    key,
    label: isByNode ? nodeName : String(number),
    number,
    slot,
    tasks,
    failures: tasks.filter(({ task }) => countsAsFailure(task, kind)).length,
  }
}

export function laneFields({ label, tasks }: Lane, state: State) {
  const cluster = state.swarm.reading?.cluster
  const newest = tasks[0]?.task
  if (newest === undefined || cluster === undefined) return { name: label, node: '', state: '' }
  return taskFields(cluster, newest, label)
}
