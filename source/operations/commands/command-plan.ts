import { HOUR_MS } from '../../basics/time-units.ts'
import type { Tolerance } from '../consequences/tolerance.ts'
import type { Risk } from '../risks/risk.ts'
import type { ServiceMove } from '../risks/service-moves.ts'
import type { EditedService } from '../service-edit/edit-risks.ts'
import type { WhatIfComparison } from '../what-if/what-if-case.ts'

/**
 * The effects of a command, found by running it on a simulated copy of the swarm. Values of variables and secrets are
 * masked. Texts contain names from the cluster: untrusted. `swarmtop plan --json` prints this object, so its fields and
 * words never change.
 */
export type CommandPlan = {
  /** As a shell would take it, without the arguments of a container. */
  readonly command: string
  /** `null` if the command was stopped: at a limit, or while it waited for something that never happens on the copy. */
  readonly exitCode: number | null
  /** The limit at which the command was stopped. */
  readonly exceededLimit: 'output' | 'time' | null
  /** Standard output and standard error, in the order of writing. Only the error of a command that prints specs. */
  readonly output: string
  /** The number of requests that the copy received. */
  readonly requestCount: number
  /** Requests that only a real engine can answer: `POST /volumes/create`. */
  readonly unansweredRequests: readonly string[]
  /** The objects that the command sends, and the services whose tasks it affects. */
  readonly objects: readonly PlannedObject[]
  readonly quorum: { readonly before: Tolerance; readonly after: Tolerance }
  /** False if the swarm was still changing at the limit of the plan. */
  readonly isSettled: boolean
  /** From the first change until the swarm has settled, or until the limit. */
  readonly durationMs: number
  /** Everything that the plan cannot predict, each in one phrase. */
  readonly unknowns: readonly string[]
  readonly advice: readonly PlanAdvice[]
  /** Only with `--what-if`. `null` if the command fails or leaves no quorum. */
  readonly whatIf?: WhatIfComparison | null
  /** The dashboard measures the tasks of these services. `toPlanJson` leaves them out. */
  readonly loweredLimits?: readonly EditedService[]
  /** For `addInventoryProblems`. `toPlanJson` leaves them out. */
  readonly moves?: readonly ServiceMove[]
}

/** A warning that never changes the result of a plan. Each kind has one entry, and `existing-problem` one per service. */
export type PlanAdvice = {
  readonly kind:
    | 'ignored-address'
    | 'shared-name'
    | 'empty-variable'
    | 'no-node'
    | 'old-network-options'
    | 'memory-limit'
    | 'unpinned-volume'
    | 'relative-path'
    | 'ignored-key'
    | 'left-service'
    | 'existing-problem'
  readonly services: readonly string[]
  /** The ports, names, variables, constraints, networks, limits, volumes, paths, keys, or the error. */
  readonly details: readonly string[]
  /** Follows the names of the services. */
  readonly text: string
}

/** A swarm that has not settled after this time is stopped. */
export const MAX_SIMULATED_MS = HOUR_MS

export type PlannedObject = {
  readonly kind: PlannedKind
  readonly name: string
  /** `refused`: the swarm refuses to create the object. */
  readonly change: 'created' | 'changed' | 'removed' | 'unchanged' | 'refused'
  readonly fields: readonly PlannedField[]
  /** For a service: the fields as people read them. `toPlanJson` leaves them out. */
  readonly outline?: readonly PlannedField[]
  /** Whether none of the running tasks of a service stays. `toPlanJson` leaves it out. */
  readonly keepsNoTask?: boolean
  /** `null` if no task starts or stops. */
  readonly tasks: PlannedTasks | null
  readonly problems: readonly PlannedProblem[]
}

/** In the order of a plan. */
export const PLANNED_KINDS = ['swarm', 'node', 'service', 'network', 'secret', 'config'] as const
export type PlannedKind = (typeof PLANNED_KINDS)[number]

/** `null`: not set. `''`: set without a value, as a constraint is. */
export type PlannedField = {
  readonly name: string
  readonly from: string | null
  readonly to: string | null
  /** For a command in an `outline`: its words for a confirmation, with only the recognised passwords masked. */
  readonly onScreen?: Pick<PlannedField, 'from' | 'to'>
}

export type PlannedTasks = {
  readonly slots: readonly PlannedSlot[]
  /** The lowest number of running tasks at any time. */
  readonly lowestRunning: number
  /** The number of tasks that an update replaces at a time; 0 for all. `null` if no update runs. */
  readonly parallelism: number | null
  readonly durationMs: number
}

export type PlannedSlot = {
  /** `api.3`, or `api.w1` for a global service. */
  readonly task: string
  /** `moved`: replaced on another node. `replaced`: on the same node, or on one that Swarm chooses by chance. */
  readonly change: 'started' | 'replaced' | 'moved' | 'stopped' | 'unplaced'
  /** False if Swarm chooses by chance between this slot and another one of the service. */
  readonly isCertain: boolean
  /** Names of nodes. A list has several if chance decides, and is cut after `MAX_LISTED_NODES`. */
  readonly from: readonly string[]
  readonly to: readonly string[]
}

export const MAX_LISTED_NODES = 20

/** An `error` means that the command would do harm. */
export type PlannedProblem = {
  readonly severity: 'error' | 'warning'
  readonly kind:
    | 'refused'
    | 'unplaced'
    | 'failing'
    | 'update'
    | 'downtime'
    | 'data'
    | 'port'
    | 'quorum'
    | 'job'
    | 'engine'
    | 'image'
  readonly text: string
  /** The data of the risk behind the problem, for the question. `toPlanJson` leaves it out. */
  readonly risk?: Pick<Risk, 'kind' | 'durationMs' | 'isCertain' | 'harmsStore'>
  /** The service had this problem before, so the advice has it too. `toPlanJson` leaves it out. */
  readonly isExisting?: true
  /** The registry has refused the image, and the command has sent no login. `toPlanJson` leaves it out. */
  readonly lacksLogin?: true
}

/** `failed`: the plan does not show all that the command would do. `harmful`: it would do harm. */
export type PlanResult = 'unchanged' | 'changes' | 'harmful' | 'failed'

/** The plan as `swarmtop plan --json` prints it. */
export const toPlanJson = ({
  loweredLimits,
  moves,
  ...plan
}: CommandPlan): CommandPlan & { readonly result: PlanResult } => ({
  result: judgePlan(plan),
  ...plan,
  objects: plan.objects.map(({ outline, keepsNoTask, ...object }) => ({
    ...object,
    problems: object.problems.map(({ risk, isExisting, lacksLogin, ...problem }) => problem),
  })),
})

export function judgePlan(plan: CommandPlan): PlanResult {
  const { exitCode, exceededLimit, requestCount, unansweredRequests, objects, isSettled } = plan
  const hasFailed = (exitCode ?? 0) !== 0 || exceededLimit !== null
  if (hasFailed || requestCount === 0 || unansweredRequests.length > 0) return 'failed'
  if (!isSettled || exitCode === null || objects.some(hasError)) return 'harmful'
  if (plan.whatIf?.cases.some(({ hasNewHarm }) => hasNewHarm)) return 'harmful'
  return objects.some(isAffected) ? 'changes' : 'unchanged'
}

export const hasError = ({ problems }: PlannedObject): boolean => problems.some(({ severity }) => severity === 'error')

/** Whether the object or one of its tasks changes. The copy shows no tasks for some jobs or for lost settings. */
export const isAffected = ({ change, tasks, problems }: PlannedObject): boolean =>
  tasks !== null ||
  problems.some(({ kind }) => kind === 'job' || kind === 'engine') ||
  (change !== 'unchanged' && change !== 'refused')

/** Whether the time that its tasks need to start is unknown. The durations of the plan are then only an assumption. */
export const hasUnknownStart = ({ problems }: PlannedObject): boolean =>
  problems.some(({ risk }) => risk?.kind === 'unknown-start')
