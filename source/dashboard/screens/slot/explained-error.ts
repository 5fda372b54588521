/* The page that explains a slot prints the error of its latest failure in full. The summary and the event strip leave it out. */

import { HOUR_MS } from '../../../basics/time-units.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { normaliseError } from '../../../swarm/cluster/failure-series.ts'
import { shortenTaskError } from '../../../swarm/cluster/task-end.ts'
import { findUpdateStop, formatUpdateStop } from '../../../swarm/cluster/update-progress.ts'
import { hasFailed } from '../../../swarm/life/outcome.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { findShownSlot } from '../shown-service.ts'

/** Whether the screen shows the whole explanation of a slot, and this error in it. */
export function isErrorExplained(state: State, error: string): boolean {
  const slot = currentView(state).focus === 'story' ? findShownSlot(state) : null
  return slot !== null && isLatestError(slot, error, swarmNow(state))
}

/** Whether the error is that of the slot's latest failure, and that failure still matters. */
export function isLatestError({ tasks, downReason }: Slot, error: string, now: number): boolean {
  const latest = tasks.find(hasFailed)
  if (latest === undefined || error === '' || normaliseError(latest.error) !== normaliseError(error)) return false
  return downReason !== null || now - latest.stateAt < MAX_FAILURE_AGE_MS
}

/** Older failures of a running slot are hidden. */
export const MAX_FAILURE_AGE_MS = HOUR_MS

/** Explains why Swarm stopped an update, with a short error, or none if `isShown` accepts it. Untrusted text. */
export function explainStopBriefly(
  entry: ClusterService,
  names: Pick<Cluster, 'nodeById'>,
  isShown: (error: string) => boolean,
): string {
  const stop = findUpdateStop(entry, names)
  if (stop.kind === 'message') return stop.message
  return formatUpdateStop({ ...stop, error: isShown(stop.error) ? '' : shortenTaskError(stop.error) })
}
