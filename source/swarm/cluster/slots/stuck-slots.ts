import { assertNever } from '../../../basics/assert-never.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { Service } from '../../snapshot/service.ts'
import { longestHealthCheckMs } from '../../snapshot/service-settings.ts'
import type { ClusterService, Slot, StartupState } from '../cluster.ts'
import { findCurrentDownReason, isStuckOnError, SLOW_STARTUP_MS } from './down-reason.ts'

/** A slot whose task stays in one startup state. */
export type StuckSlot = Slot & { readonly downReason: Extract<Slot['downReason'], { readonly kind: 'under-way' }> }

/** Finds the slots whose tasks have been in the same startup state for much longer than usual. An error shortens the wait. */
export const findStuckSlots = ({ service, slots }: ClusterService, now: number): readonly StuckSlot[] =>
  slots.flatMap(slot => {
    const reason = slot.downReason === null ? null : findCurrentDownReason(slot, now)
    // Without a timestamp, the duration is unknown.
    if (reason?.kind !== 'under-way' || reason.since === 0) return []
    const limitMs = isStuckOnError(reason) ? SLOW_STARTUP_MS : longestStartupMs(reason.state, service)
    return now - reason.since >= limitMs ? [{ ...slot, downReason: reason }] : []
  })

/** The longest time that a task normally stays in a startup state. */
function longestStartupMs(state: StartupState, { settings: { healthCheck } }: Service): number {
  switch (state) {
    case 'new':
    case 'allocated':
    case 'assigned':
    case 'accepted':
    case 'ready':
      return MINUTE_MS
    case 'preparing':
      return 10 * MINUTE_MS
    case 'starting':
      return 5 * MINUTE_MS + longestHealthCheckMs(healthCheck)
    default:
      return assertNever(state)
  }
}
