import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { type EndedTaskGroup, groupFailures } from '../../../swarm/cluster/slots/failures.ts'
import { hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import { fixedWindowMs } from '../../state/time-window.ts'

/**
 * Groups the failures of a service by error, the latest first. Only failures in the time span of the time lines count. This
 * time span ends with the last reading, so the groups are cached for each reading.
 */
export function groupRecentFailures(state: State, service: ClusterService): readonly EndedTaskGroup[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return []
  const windowMs = fixedWindowMs(state)
  const cached = cachedGroups(state.swarm.taskHistory)(cluster)
  const key = `${service.service.id} ${windowMs}`
  const found = cached.get(key)
  if (found !== undefined) return found
  const since = windowMs === null ? 0 : cluster.snapshot.takenAt - windowMs
  const slots = Array.from(observedTasksBySlot(state.swarm.taskHistory, service).values(), observed =>
    observed.map(({ task }) => task),
  )
  const groups = groupFailures(
    slots,
    service.service,
    cluster,
    task => hasFailedOrWasLost(task) && task.stateAt >= since,
  )
  cached.set(key, groups)
  return groups
}

/** By service ID and time span. */
const cachedGroups = memoize((_history: TaskHistory) =>
  memoize((_cluster: Cluster) => new Map<string, readonly EndedTaskGroup[]>()),
)
