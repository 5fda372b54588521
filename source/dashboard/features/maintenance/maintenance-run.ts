import type { Maintenance } from '../../../operations/maintenance/maintenance.ts'
import type { MachineTarget } from '../../../swarm/nodes/node-target.ts'
import { withSwarm } from '../../state/change-state.ts'
import { createNodeTarget } from '../../state/hosts.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import { NO_WORK_SESSION, type WorkSession } from '../../state/node-work.ts'
import { isSimulated } from '../../state/simulation.ts'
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
    session: NO_WORK_SESSION,
    isConfirmingAbort: false,
    otherSession: '',
    changedAt,
  }
}

export function takeRequestId(state: State): { readonly state: State; readonly requestId: number } {
  const { maintenance } = state.swarm
  const requestId = maintenance.lastRequestId + 1
  return { state: withSwarm(state, { maintenance: { ...maintenance, lastRequestId: requestId } }), requestId }
}

export function changeWorkSession(state: State, change: Partial<WorkSession>): State {
  const { run } = state.swarm.maintenance
  return run === null ? state : setMaintenanceRun(state, { ...run, session: { ...run.session, ...change } })
}

/** The machines are then read again. An answer that is under way is dropped too. */
export function dropMachineStatus(state: State, nodeIds: readonly string[]): State {
  const machines = new Map(state.swarm.maintenance.run?.session.machines)
  for (const id of nodeIds) machines.delete(id)
  return changeWorkSession(state, { machines })
}

/** `null` if the node is not in the swarm. */
export function createMachineTarget(state: State, nodeId: string): MachineTarget | null {
  const { reading, simulation } = state.swarm
  const entry = reading?.cluster.nodeById.get(nodeId)
  if (entry === undefined) return null
  const controlSocket = simulation?.controlSocket ?? null
  return { ...createNodeTarget(state, entry), isSimulated: isSimulated(state), controlSocket }
}
