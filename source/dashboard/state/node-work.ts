import type { NodeCommand } from '../../operations/maintenance/action.ts'
import type { MachineStatus } from '../../operations/maintenance/check-access.ts'
import type { MaintenancePlan, MaintenancePlanRequest } from '../../operations/maintenance/maintenance-plan.ts'
import type { CommandAttempt, NodeWork } from '../../operations/maintenance/node-work.ts'
import type { MachineTarget } from '../../swarm/nodes/node-target.ts'

/** The part of a maintenance with commands that stays in memory. A `requestId` is `null` while no answer is awaited. */
export type WorkSession = {
  /** By node ID. */
  readonly machines: ReadonlyMap<string, MachineRequest>
  /** The command that may be sent, or that runs. */
  readonly command: { readonly nodeId: string; readonly requestId: number | null } | null
  /** The commands of the node that had the last one. */
  readonly output: {
    readonly nodeId: string
    readonly name: string
    readonly runs: readonly NodeCommandOutput[]
  } | null
  /** The last line of the output of each `--if` with an unusual exit code, by node ID. Untrusted. */
  readonly conditionErrors: ReadonlyMap<string, string>
  /** Back from the end of the output, or down from the start of the plan or of the result. */
  readonly scrolledRows: number
  /** `subject` changes with each step, command and hold. */
  readonly wait: { readonly subject: string; readonly since: number }
  /** While the maintenance waits for the unlock key. */
  readonly unlock: { readonly requestId: number | null } | null
  readonly plan: WorkPlan | null
}

export type MachineRequest = {
  readonly requestId: number | null
  readonly status: MachineStatus | null
  readonly answeredAt: number
  /** The last answer that said that the machine is busy. */
  readonly busyAt?: number
}

/** `lines`: untrusted. */
export type NodeCommandOutput = { readonly command: string; readonly lines: readonly string[] }

/** `result`: a string says why the simulation has failed. */
type WorkPlan = {
  readonly request: MaintenancePlanRequest
  readonly requestId: number | null
  readonly answeredAt: number
  readonly result: MaintenancePlan | string | null
}

export const NO_WORK_SESSION: WorkSession = {
  machines: new Map(),
  command: null,
  output: null,
  conditionErrors: new Map(),
  scrolledRows: 0,
  wait: { subject: '', since: 0 },
  unlock: null,
  plan: null,
}

/** Effects on the machine of a node. */
export type WorkEffect = {
  readonly requestId: number
  readonly target: MachineTarget
} & (
  | { readonly kind: 'read-machine'; readonly work: NodeWork | null; readonly isAccessCheck: boolean }
  | { readonly kind: 'run-on-machine'; readonly command: NodeCommand }
  | { readonly kind: 'unlock-machine'; readonly key: string }
)

export type WorkEvent = { readonly requestId: number } & (
  | { readonly kind: 'machine-read'; readonly nodeId: string; readonly status: MachineStatus }
  /** `lines`: the end of all output so far. `attempt`: `null` while the command runs. */
  | { readonly kind: 'machine-output'; readonly lines: readonly string[]; readonly attempt: CommandAttempt | null }
  | { readonly kind: 'unlock-answered'; readonly error: string | null }
  | { readonly kind: 'maintenance-planned'; readonly result: MaintenancePlan | string }
)
