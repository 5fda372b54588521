import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { Operation } from '../operation.ts'
import type { FindMachineStatus } from './check-access.ts'
import type { CheckInput } from './check-node.ts'
import {
  changeMaintainedNode,
  type Hold,
  type HoldCause,
  type MaintainedNode,
  type Maintenance,
  type NodeCheck,
} from './maintenance.ts'
import type { CommandStage } from './node-work.ts'

/** `readAt`: the time of the last reading, in milliseconds since 1970 on this computer's clock. */
export type MaintenanceInput = CheckInput & {
  readonly cluster: Cluster
  readonly readAt: number
  /** The swarm does not answer, so `cluster` is only its last known state. */
  readonly isSwarmSilent: boolean
  /** The manager whose restart explains that; `null` if there is none. */
  readonly awaitedManagerId: string | null
  readonly session: WorkInput
}

/** The facts for commands that only this session has. */
export type WorkInput = {
  /** A status is dropped when a command may have changed it. */
  readonly findStatus: FindMachineStatus
  /** `permitted`: this session has stored the start of the current command, and has not sent it yet. */
  readonly command: 'none' | 'permitted' | 'running'
  /** The time since the last step, command or hold. */
  readonly waitedMs: number
  /** Whether the swarm answers, and was read within that time. */
  readonly isReadingFresh: boolean
}

/**
 * - `changed`: the maintenance has a new state. It must be stored in the file before anything else is done. After
 *   that, this session may send a command to `permittedNodeId`.
 * - `do`: the operation to start.
 * - `run`: the command to run on a node.
 * - `waits`: nothing to do. `text` says what the maintenance waits for. It is empty if it waits for the user.
 */
export type NextAction =
  | { readonly kind: 'changed'; readonly maintenance: Maintenance; readonly permittedNodeId?: string }
  | { readonly kind: 'do'; readonly operation: Operation }
  | { readonly kind: 'run'; readonly nodeId: string; readonly command: NodeCommand }
  | { readonly kind: 'waits'; readonly text: string; readonly needsUnlockKey?: true }

export type NodeCommand = { readonly stage: CommandStage; readonly text: string; readonly limitMs: number }

export function changeStep(
  maintenance: Maintenance,
  { nodeId }: MaintainedNode,
  change: Partial<MaintainedNode>,
): NextAction {
  return { kind: 'changed', maintenance: changeMaintainedNode(maintenance, nodeId, change) }
}

/** Recordings keep the reason, so it must not quote a command or its output. */
export function putOnHold(
  maintenance: Maintenance,
  by: Hold['by'],
  reason: string,
  accepts: Hold['accepts'] = [],
  cause?: HoldCause,
): NextAction {
  const held = { by, reason, accepts, ...(cause !== undefined && { cause }) }
  return { kind: 'changed', maintenance: { ...maintenance, held } }
}

/** A refusal stands alone, because skipping the other checks would only lead to it. */
export function holdForChecks(maintenance: Maintenance, checks: readonly NodeCheck[]): NextAction {
  const refusals = checks.filter(({ verdict }) => verdict === 'refused')
  if (refusals.length > 0) return putOnHold(maintenance, 'check', joinTexts(refusals))
  const risks = checks.flatMap(check => check.risks ?? [])
  const held = { by: 'check', reason: joinTexts(checks), accepts: checks.map(({ kind }) => kind), risks } as const
  return { kind: 'changed', maintenance: { ...maintenance, held } }
}

const joinTexts = (checks: readonly NodeCheck[]): string => checks.map(({ text }) => text).join('. ')

export const keepWaiting = (text: string): NextAction => ({ kind: 'waits', text })
