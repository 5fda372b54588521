import { isMachineBusy, type MachineStatus } from '../../operations/maintenance/check-access.ts'
import type { Maintenance, SwarmBaseline } from '../../operations/maintenance/maintenance.ts'
import type { MaintenanceShortage } from '../../operations/maintenance/maintenance-plan.ts'
import type { Operation } from '../../operations/operation.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import type { OperationResult } from '../../recording/entry.ts'
import type { WorkSession } from './node-work.ts'

export type MaintenanceState = {
  /** The cluster whose file was requested; `null` before the first request. */
  readonly requestedClusterId: string | null
  /** The scenario of that cluster; `''` for a real one. */
  readonly scenario?: string
  readonly requestedAt: number
  /** The maintenance that is shown or running. */
  readonly run: MaintenanceRun | null
  /** A sentence about a file that could not be read. */
  readonly fileError: string | null
  /** Before the first reading: the manager that a stored maintenance waits for, or `''`. Omitted until it is looked up. */
  readonly awaitedManager?: string
  /** The ID of the last request: to save the maintenance, to plan it, or to a machine. */
  readonly lastRequestId: number
}

/** The file that older versions share among all scenarios with one cluster ID, and the swarm of the running scenario. */
export type OldScenarioFile = { readonly file: string; readonly swarm: SwarmBaseline }

export type MaintenanceRun = {
  readonly maintenance: Maintenance
  /**
   * `proposed`: not started.
   * `found`: interrupted earlier. The user decides whether it continues.
   * `elsewhere`: run by another session.
   * `going`: run by this session.
   * `over`: ended. Its result stays visible.
   */
  readonly phase: 'proposed' | 'found' | 'elsewhere' | 'going' | 'over'
  /** The user has confirmed the proposal, and it starts in this update. */
  readonly isAccepted?: true
  /** The last saved version. A step starts only after the change that leads to it is saved. */
  readonly saved: Maintenance | null
  readonly saving: { readonly requestId: number; readonly maintenance: Maintenance } | null
  /** A version that could not be saved. It is saved again only when the user asks for it. */
  readonly failedSave: { readonly maintenance: Maintenance; readonly error: string } | null
  /** The running operation. */
  readonly operation: MaintenanceOperation | null
  /** Why the next step cannot start yet; `''` if it waits for the user or for nothing. */
  readonly waitReason: string
  /** The plan for taking down the current node. */
  readonly planRequest: NodePlanRequest | null
  readonly session: WorkSession
  /** Whether the user is asked to confirm that the maintenance is aborted. */
  readonly isConfirmingAbort: boolean
  /** The session that runs the maintenance, for the phase `elsewhere`: `process 4711 on bastion`. */
  readonly otherSession: string
  /** When the maintenance last changed, by this machine's clock. */
  readonly changedAt: number
}

type MaintenanceOperation = {
  readonly id: number
  readonly operation: Operation
  /** The result, until the maintenance continues. */
  readonly result: OperationResult | null
}

/** `requestId`: `null` after the answer. */
export type NodePlanRequest = {
  readonly nodeId: string
  readonly manner: Maintenance['manner']
  readonly requestId: number | null
  readonly requestedAt: number
  readonly plan: Plan | null
}

export const NO_MAINTENANCE: MaintenanceState = {
  requestedClusterId: null,
  requestedAt: 0,
  run: null,
  fileError: null,
  lastRequestId: 0,
}

/**
 * The content of a cluster's maintenance file. `otherSession`: the session that runs it at present; `''` if there is
 * none.
 */
export type StoredMaintenance = { readonly maintenance: Maintenance; readonly otherSession: string }

/** Whether the maintenance has started and is not over, in this session or in another one. */
export const isUnderWay = (run: MaintenanceRun | null): boolean =>
  run !== null && run.phase !== 'proposed' && run.phase !== 'over'

export const findMachineStatus = ({ session }: MaintenanceRun, nodeId: string): MachineStatus | null =>
  session.machines.get(nodeId)?.status ?? null

/** Includes a command whose connection was lost. */
export function isCommandRunning(run: MaintenanceRun, nodeId: string): boolean {
  const { command } = run.session
  const status = findMachineStatus(run, nodeId)
  return (command?.nodeId === nodeId && command.requestId !== null) || isMachineBusy(status)
}

/** A clause about the effect of leaving this swarm. Only a maintenance with commands continues without the user. */
export function explainUnfinishedWork({ run }: MaintenanceState): readonly string[] {
  if (run?.phase !== 'going' || run.maintenance.work === undefined) return []
  return [`the maintenance would stop${run.session.command?.requestId == null ? '' : ', but not its command'}`]
}

/** Empty until the plan of the whole maintenance is ready. */
export const listPlannedShortages = ({ session: { plan } }: MaintenanceRun): readonly MaintenanceShortage[] =>
  typeof plan?.result === 'string' ? [] : (plan?.result?.shortages ?? [])
