import { memoizeLast } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { MAX_SERIES_BREAK_MS, mayLackFailures, normaliseError } from '../../../swarm/cluster/slots/failure-series.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { TaskEndEvent } from '../../state/journal.ts'
import { serviceOfTaskName } from '../../state/journal-text.ts'
import type { RepeatedFailure } from '../../state/observations.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import type { EventRow } from './earlier-events.ts'
import { findRowFailure } from './fold-failures.ts'

/** Marks the count of a repeated failure if it may be too low: the journal begins with the first reading. */
export function markShortCount<Row extends EventRow>({ swarm: { reading, taskHistory } }: State, row: Row): Row {
  if (reading === null || !('repeated' in row) || row.repeated === undefined) return row
  const { repeated } = row
  const last = findRowFailure(row, reading.cluster)
  const name = serviceOfTaskName(last?.task ?? '')
  const owner = reading.cluster.services.find(({ service }) => service.name === name)
  const isMinimum = last !== null && owner !== undefined && mayBeShort(repeated, last, owner, taskHistory)
  return isMinimum ? { ...row, repeated: { ...repeated, isMinimum } } : row
}

const mayBeShort = memoizeLast(
  ({ times, firstAt }: RepeatedFailure, last: TaskEndEvent, owner: ClusterService, history: TaskHistory): boolean => {
    const slots = Array.from(observedTasksBySlot(history, owner).values(), all => all.map(({ task }) => task))
    const isAlike = ({ state, error, stateAt }: Task): boolean =>
      state === last.state &&
      stateAt <= last.at &&
      stateAt > firstAt - MAX_SERIES_BREAK_MS &&
      normaliseError(error) === normaliseError(last.error)
    const alike = slots.flatMap(tasks => tasks.filter(isAlike)).toSorted((one, other) => other.stateAt - one.stateAt)
    // An update begins a new count.
    const known = alike.filter(({ template }) => template.version === alike[0]?.template.version)
    return known.length > times || slots.some(tasks => mayLackFailures(known, tasks, owner.service))
  },
)
