import { isDeepStrictEqual } from 'node:util'
import { assertNever } from '../../basics/assert-never.ts'
import { formatDuration } from '../../basics/durations.ts'
import { EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND, EXIT_OK } from '../../basics/exit-codes.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import { changeStep, holdForChecks, keepWaiting, type MaintenanceInput, type NextAction, putOnHold } from './action.ts'
import { expandCommand } from './built-in-commands.ts'
import {
  checkBusyManagers,
  formatBusyMachine,
  listOpenAccessChecks,
  listOtherManagers,
  type MachineStatus,
  type ReachedMachine,
} from './check-access.ts'
import { findQuorumObstacle } from './check-node.ts'
import { changeWorkProgress, type MaintainedNode, type Maintenance, workProgressOf } from './maintenance.ts'
import {
  type CommandAttempt,
  type CommandStage,
  chooseRebootCommand,
  type NodeWork,
  type RebootSettings,
  type WorkProgress,
} from './node-work.ts'

/** The current node of a maintenance with commands. */
export type WorkTurn = {
  readonly maintenance: Maintenance
  readonly work: NodeWork
  readonly node: MaintainedNode
  readonly entry: ClusterNode
  readonly input: MaintenanceInput
}

/** No node is drained until commands can run on all remaining nodes. `null` if they can. */
export function awaitAccess({ maintenance, input }: WorkTurn): NextAction | null {
  const open = listOpenAccessChecks(maintenance, input.session.findStatus).filter(({ node }) =>
    input.cluster.nodeById.has(node.nodeId),
  )
  const pending = open.find(({ check }) => check.verdict === 'waits')
  const [refused, withoutSudo] = ['refused', 'bad'].map(verdict =>
    formatNames(open.flatMap(({ node, check }) => (check.verdict === verdict ? node.name : []))),
  )
  if (pending !== undefined) return keepWaiting(pending.check.text)
  if (refused !== '') return putOnHold(maintenance, 'access', `commands can't run on ${refused}`)
  return withoutSudo === '' ? null : putOnHold(maintenance, 'access', `sudo fails on ${withoutSudo}`, ['sudo'])
}

/** Like `if` in a shell, except that a command which could not run is a failure. */
export function testCondition(turn: WorkTurn): NextAction {
  const { maintenance, work, node } = turn
  const exitCode = work.condition === '' ? EXIT_OK : workProgressOf(node).attempt?.exitCode
  if (exitCode === undefined || exitCode >= EXIT_NOT_EXECUTABLE)
    return runOnce(turn, 'condition', status => expandCommand(work.condition, status))
  if (exitCode === EXIT_OK) return changeStep(maintenance, node, { step: 'checks', work: atStage(node, 'command') })
  const progress: WorkProgress = { ...workProgressOf(node), stage: 'not-needed' }
  return changeStep(maintenance, node, { step: 'over', outcome: 'skipped', work: progress })
}

/** Runs the command on the empty node, and then the reboot. */
export function workOnNode(turn: WorkTurn): NextAction {
  const { maintenance, work, node } = turn
  const { stage, attempt } = workProgressOf(node)
  if (stage === 'command') {
    const isCommandDone = work.command === '' || attempt?.exitCode === EXIT_OK
    if (!isCommandDone) return runOnce(turn, stage, status => expandCommand(work.command, status))
    return changeStep(maintenance, node, { work: atStage(node, work.reboot === null ? 'done' : 'reboot') })
  }
  if (stage === 'reboot' && work.reboot !== null) return rebootNode(turn, work.reboot)
  return changeStep(maintenance, node, { step: 'returning', steadySince: null })
}

const atStage = (node: MaintainedNode, stage: WorkProgress['stage']): WorkProgress => ({
  ...workProgressOf(node),
  stage,
  attempt: null,
})

/** A reboot cuts ssh, so the boot ID decides, and not the exit code. */
function rebootNode(turn: WorkTurn, reboot: RebootSettings): NextAction {
  const { maintenance, node, input } = turn
  const { findStatus, command, waitedMs } = input.session
  const { attempt, bootId } = workProgressOf(node)
  const status = findStatus(node.nodeId)
  const isReached = status?.kind === 'reached'
  const hasRebooted = isReached && bootId !== null && status.bootId !== bootId
  if (hasRebooted) return changeStep(maintenance, node, { work: atStage(node, 'done') })
  const hasAttemptEnded = attempt !== null && command === 'none'
  if (!hasAttemptEnded) return runOnce(turn, 'reboot', ({ isRoot }) => chooseRebootCommand(reboot, isRoot))
  const { kind, exitCode = EXIT_OK } = attempt
  const hasFailed = kind === 'unreached' || (exitCode !== EXIT_OK && exitCode <= EXIT_NOT_FOUND)
  if (isReached && hasFailed && waitedMs >= FAILED_REBOOT_WAIT_MS) return holdAfterAttempt(turn, 'reboot', attempt)
  if (status?.kind === 'unusable' && status.needsManualRetry) return holdForAccess(turn)
  if (status === null || waitedMs < reboot.limitMs) return keepWaiting(`Waiting for a new boot ID of ${node.name}`)
  const limit = formatDuration(reboot.limitMs)
  if (isReached) return putOnHold(maintenance, 'command', `${node.name} has not rebooted after ${limit}`, ['command'])
  return putOnHold(maintenance, 'access', `${node.name} is not back after ${limit}`)
}

/** `reboot` can report an error because the machine is already going down. */
const FAILED_REBOOT_WAIT_MS = 15 * SECOND_MS

/**
 * The start of a command is stored before it is sent, and only the session that stored it may send it. After a crash
 * between the two, the user is asked about a command that never ran, which is the harmless mistake.
 */
function runOnce(turn: WorkTurn, stage: CommandStage, chooseText: (status: ReachedMachine) => string): NextAction {
  const { maintenance, work, node, input } = turn
  const { command, findStatus, waitedMs } = input.session
  const { attempt } = workProgressOf(node)
  if (command === 'running') return keepWaiting(`Running ${STAGE_NAMES[stage]} on ${node.name}`)
  if (attempt !== null && command === 'none') return holdAfterAttempt(turn, stage, attempt)
  const status = findStatus(node.nodeId)
  if (status === null) return keepWaiting(`Connecting to ${node.name}`)
  if (status.kind !== 'reached') return holdForAccess(turn)
  if (status.isBusy && !node.accepted.includes('busy')) {
    const busy = formatBusyMachine(node.name, status)
    return waitedMs < work.limitMs ? keepWaiting(busy) : putOnHold(maintenance, 'check', busy, ['busy'])
  }
  const wait = stage === 'condition' ? null : (awaitOtherManagers(turn) ?? awaitQuorum(turn, status))
  if (wait !== null) return wait
  if (attempt !== null)
    return { kind: 'run', nodeId: node.nodeId, command: { stage, text: chooseText(status), limitMs: work.limitMs } }
  const { systemBefore = status.system } = workProgressOf(node)
  const bootId = stage === 'reboot' ? status.bootId : null
  const started = { attempt: { kind: 'started' }, bootId, systemBefore } as const
  return { kind: 'changed', maintenance: changeWorkProgress(maintenance, node, started), permittedNodeId: node.nodeId }
}

/** A command may take a manager down, so no other one may be busy. A machine that can't be read is no obstacle. */
function awaitOtherManagers({ maintenance, entry, input: { cluster, session } }: WorkTurn): NextAction | null {
  const unread = listOtherManagers(entry, cluster).find(({ node }) => session.findStatus(node.id) === null)
  if (unread !== undefined) return keepWaiting(`Connecting to ${unread.name}`)
  const busy = checkBusyManagers(entry, cluster, session.findStatus)
  return busy.length === 0 ? null : holdForChecks(maintenance, busy)
}

const STAGE_NAMES: Readonly<Record<CommandStage, string>> = {
  condition: 'the test of --if',
  command: 'the command',
  reboot: 'the reboot command',
}

/** Checks the quorum again, because another manager may have failed during a long command. `null` to continue. */
function awaitQuorum(turn: WorkTurn, status: ReachedMachine): NextAction | null {
  const { maintenance, node, entry, input } = turn
  const { isReadingFresh, waitedMs } = input.session
  const obstacle = isReadingFresh ? findQuorumObstacle(maintenance, node, entry, input.cluster) : null
  if (isReadingFresh && obstacle === null) return null
  const mayWorkWithoutReading = node.accepted.includes('way')
  if (!isReadingFresh && mayWorkWithoutReading) return null
  if (status.engine === 'locked') return awaitUnlockKey(node)
  if (waitedMs < MAX_ELECTION_WAIT_MS) return keepWaiting(obstacle?.text ?? AWAITED_READING)
  if (obstacle !== null) return holdForChecks(maintenance, [obstacle])
  return putOnHold(maintenance, 'check', "the swarm does not answer, so its quorum can't be checked", ['way'])
}

/** A command that restarts the leader's engine causes an election. */
const MAX_ELECTION_WAIT_MS = 2 * MINUTE_MS

export const AWAITED_READING = 'Waiting for new data from the swarm'

/** The swarm reports a node as Ready for 15 s after its end, so the node's own engine is asked. `null` if it runs. */
export function awaitEngine(turn: WorkTurn): NextAction | null {
  const { maintenance, node, input } = turn
  const { findStatus, isReadingFresh } = input.session
  const status = findStatus(node.nodeId)
  const obstacle = explainMissingEngine(node, status) ?? (isReadingFresh ? null : AWAITED_READING)
  if (obstacle === null) return status?.kind === 'reached' ? recordSystem(turn, status) : null
  if (node.steadySince !== null) return changeStep(maintenance, node, { steadySince: null })
  if (status?.kind === 'unusable' && status.needsManualRetry) return holdForAccess(turn)
  return status?.kind === 'reached' && status.engine === 'locked' ? awaitUnlockKey(node) : keepWaiting(obstacle)
}

function recordSystem({ maintenance, node }: WorkTurn, { system }: ReachedMachine): NextAction | null {
  if (isDeepStrictEqual(workProgressOf(node).systemAfter, system)) return null
  return { kind: 'changed', maintenance: changeWorkProgress(maintenance, node, { systemAfter: system }) }
}

function explainMissingEngine({ name, accepted }: MaintainedNode, status: MachineStatus | null): string | null {
  if (status?.kind !== 'reached') return `Connecting to ${name}`
  if (status.isBusy && !accepted.includes('busy')) return formatBusyMachine(name, status)
  return status.engine === 'active' ? null : `Waiting for the engine of ${name}`
}

const awaitUnlockKey = ({ name }: MaintainedNode): NextAction => ({
  kind: 'waits',
  text: `${name} is locked and needs the unlock key`,
  needsUnlockKey: true,
})

const holdForAccess = ({ maintenance, node }: WorkTurn): NextAction =>
  putOnHold(maintenance, 'access', `commands can't run on ${node.name}`)

function holdAfterAttempt(
  { maintenance, work, node }: WorkTurn,
  stage: CommandStage,
  attempt: CommandAttempt,
): NextAction {
  const reason = `${STAGE_NAMES[stage]} on ${node.name} ${formatAttempt(attempt, work)}`
  return putOnHold(maintenance, 'command', reason, ['command'])
}

function formatAttempt({ kind, exitCode }: CommandAttempt, { limitMs }: NodeWork): string {
  switch (kind) {
    case 'exited':
      return `failed with exit code ${exitCode}`
    case 'timed-out':
      return `exceeded its time limit of ${formatDuration(limitMs)}`
    case 'lost':
      return 'lost its connection, so its result is unknown'
    case 'started':
      return 'was started earlier, and its result is unknown'
    case 'unreached':
      return 'did not report its start, because ssh failed'
    default:
      return assertNever(kind)
  }
}
