import { formatMemory } from '../../basics/amounts.ts'
import { formatCount } from '../../basics/text.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ClusterService } from '../../swarm/cluster/cluster.ts'
import { stackOf } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { danger, note, type Risk, warning } from '../risks/risk.ts'

/** `memoryBytes`: the memory limit to check; 0 if there is none to check. */
export type EditedService = { readonly serviceId: string; readonly memoryBytes: number }

/** Whether the tasks of the service must be measured to judge the edit. */
export function lowersMemoryLimit({ memoryBytes }: EditedService, { service }: ClusterService): boolean {
  const present = service.settings.limits.memoryBytes
  return memoryBytes > 0 && (present === 0 || memoryBytes < present)
}

/** `measure`: the bytes that a task uses; `null` if that is unknown. */
export function findMemoryRisks(
  edited: EditedService,
  entry: ClusterService,
  measure: (task: Task) => number | null,
): readonly Risk[] {
  if (!lowersMemoryLimit(edited, entry)) return []
  const limit = formatMemory(edited.memoryBytes)
  const tasks = entry.slots.flatMap(({ name, runningTasks }) =>
    runningTasks.map(task => ({ name, bytes: measure(task) })),
  )
  const [largest] = tasks.toSorted((one, other) => (other.bytes ?? 0) - (one.bytes ?? 0))
  if (largest?.bytes != null && largest.bytes > edited.memoryBytes) {
    const text = `${largest.name} uses ${formatMemory(largest.bytes)}, above the new limit of ${limit}: it may be killed`
    return [danger('out-of-memory', entry, text)]
  }
  const unknown = tasks.filter(({ bytes }) => bytes === null).length
  const text = `The memory of ${formatCount(unknown, 'task')} of ${entry.service.name} is not measured, so ${limit} may be too little`
  return unknown === 0 ? [] : [warning('unmeasured', entry, text)]
}

export function findStackRisks(entry: ClusterService): readonly Risk[] {
  const stack = stackOf(entry.service)
  const text = `The next deploy of ${stack} undoes this edit: change the stack file too`
  return stack === '' ? [] : [note('undone-by-deploy', entry, text)]
}

export const memoryLimitOf = (spec: ApiServiceSpec): number =>
  Number(spec.TaskTemplate?.Resources?.Limits?.MemoryBytes ?? 0)
