import type { Maintenance } from '../../../operations/maintenance/maintenance.ts'
import { withSwarm } from '../../state/change-state.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'

export const setMaintenanceRun = (state: State, run: MaintenanceRun | null): State =>
  withSwarm(state, { maintenance: { ...state.swarm.maintenance, run } })

/** A maintenance in which this session has not started any step. */
export function createMaintenanceRun(
  maintenance: Maintenance,
  phase: MaintenanceRun['phase'],
  changedAt: number,
): MaintenanceRun {
  return {
    maintenance,
    phase,
    saved: null,
    saving: null,
    failedSave: null,
    operation: null,
    waitReason: '',
    planRequest: null,
    isConfirmingAbort: false,
    otherSession: '',
    changedAt,
  }
}
