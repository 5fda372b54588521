import { assertNever } from '../../../basics/assert-never.ts'
import { EXIT_FAILED } from '../../../basics/exit-codes.ts'
import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import type { NextAction } from '../../../operations/maintenance/action.ts'
import { isBeforeDrain, isMachineBusy, listOtherManagers } from '../../../operations/maintenance/check-access.ts'
import {
  changeWorkProgress,
  findCurrentNode,
  findNodeWork,
  type MaintainedNode,
  type Maintenance,
  mayCommandStillRun,
  workProgressOf,
} from '../../../operations/maintenance/maintenance.ts'
import type { NodeWork } from '../../../operations/maintenance/node-work.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { findMachineStatus, type MaintenanceRun } from '../../state/maintenance.ts'
import type { MachineRequest, WorkEvent } from '../../state/node-work.ts'
import type { State } from '../../state/state.ts'
import { addMaintenanceEvents } from './maintenance-journal.ts'
import {
  changeWorkSession,
  createMachineTarget,
  dropMachineStatus,
  setMaintenanceRun,
  takeRequestId,
} from './maintenance-run.ts'
import { onUnlockAnswered } from './unlock-manager.ts'

/** Reads each machine once before the first drain, and the current one while the maintenance waits for it. */
export function readMachinesIfDue(state: State): Step {
  const { run } = state.swarm.maintenance
  const cluster = state.swarm.reading?.cluster
  if (run === null || run.maintenance.work?.isMasked || state.settings.isReadOnly) return stay(state)
  if (cluster?.snapshot.clusterId !== run.maintenance.clusterId) return stay(state)
  if (run.phase !== 'proposed' && run.phase !== 'going') return stay(state)
  const pending = [...run.session.machines.values()].filter(({ requestId }) => requestId !== null)
  const own = listNodesWithCommands(run.maintenance)
    .filter(node => cluster.nodeById.has(node.nodeId) && isReadDue(state, run, node))
    .map(node => ({
      nodeId: node.nodeId,
      work: findNodeWork(run.maintenance, node),
      isAccessCheck: isBeforeDrain(node),
    }))
  const others = listWatchedManagers(run.maintenance, cluster)
    .filter(nodeId => isWatchDue(state, run.session.machines.get(nodeId)))
    .map(nodeId => ({ nodeId, work: null, isAccessCheck: false }))
  return [...own, ...others]
    .slice(0, MAX_PENDING_READS - pending.length)
    .reduce((step, read) => andThen(step, next => readMachine(next, read)), stay(state))
}

const listNodesWithCommands = (maintenance: Maintenance): readonly MaintainedNode[] =>
  maintenance.nodes.filter(node => node.step !== 'over' && findNodeWork(maintenance, node) !== null)

/** The managers that get no commands, but must not be busy while one of this maintenance goes down. */
function listWatchedManagers(maintenance: Maintenance, cluster: Cluster): readonly string[] {
  const others = maintenance.nodes
    .flatMap(({ nodeId, step }) => (step === 'over' ? [] : (cluster.nodeById.get(nodeId) ?? [])))
    .flatMap(entry => listOtherManagers(entry, cluster).map(({ node }) => node.id))
  const own = listNodesWithCommands(maintenance)
  return [...new Set(others)].filter(id => !own.some(({ nodeId }) => nodeId === id))
}

const isWatchDue = (state: State, known: MachineRequest | undefined): boolean =>
  known === undefined || (isMachineBusy(known.status) && mayReadAgain(state, known))

const mayReadAgain = ({ now }: State, { requestId, answeredAt }: MachineRequest): boolean =>
  requestId === null && Math.abs(now - answeredAt) >= READ_INTERVAL_MS

/** sshd drops logins above 10 at a time. */
const MAX_PENDING_READS = 6

/** Each read is a login, and `ufw limit` blocks an address at its sixth one in 30 s. */
const READ_INTERVAL_MS = 8 * SECOND_MS

function isReadDue(state: State, { session, maintenance }: MaintenanceRun, node: MaintainedNode): boolean {
  const isAway =
    node.step === 'working' || node.step === 'returning' || (node.step === 'recovering' && mayCommandStillRun(node))
  const isInUse =
    (session.command?.nodeId === node.nodeId && session.command.requestId !== null) || session.unlock?.requestId != null
  if (isInUse || !(isAway || isBeforeDrain(node))) return false
  const known = session.machines.get(node.nodeId)
  if (known === undefined) return true
  const { status } = known
  if (!mayReadAgain(state, known)) return false
  if (status?.kind === 'unusable') return isAway && !status.needsManualRetry
  return status?.kind === 'reached' && (status.isBusy || (isAway && maintenance.held === null))
}

type MachineRead = { readonly nodeId: string; readonly work: NodeWork | null; readonly isAccessCheck: boolean }

function readMachine(before: State, { nodeId, work, isAccessCheck }: MachineRead): Step {
  const { state, requestId } = takeRequestId(before)
  const target = createMachineTarget(state, nodeId)
  if (target === null) return stay(before)
  const machines = new Map(state.swarm.maintenance.run?.session.machines)
  machines.set(nodeId, { status: null, answeredAt: 0, ...machines.get(nodeId), requestId })
  return {
    state: changeWorkSession(state, { machines }),
    effects: [{ kind: 'read-machine', requestId, target, work, isAccessCheck }],
  }
}

export function runOnMachine(
  before: State,
  run: MaintenanceRun,
  { nodeId, command }: NextAction & { kind: 'run' },
): Step {
  const { state, requestId } = takeRequestId(before)
  const target = createMachineTarget(state, nodeId)
  if (target === null || state.settings.isReadOnly) return stay(before)
  const { name } = target.node
  const earlier = run.session.output?.nodeId === nodeId ? run.session.output.runs.slice(-MAX_EARLIER_RUNS) : []
  const output = { nodeId, name, runs: [...earlier, { command: command.text, lines: [] }] }
  const sent = changeWorkSession(state, { command: { nodeId, requestId }, output, scrolledRows: 0 })
  const { stage } = command
  return {
    state: stage === 'condition' ? sent : addMaintenanceEvents(sent, [{ what: `${stage}-started`, nodes: [name] }]),
    effects: [{ kind: 'run-on-machine', requestId, target, command }],
  }
}

const MAX_EARLIER_RUNS = 3

/** Starts the time of a wait again with each step, command and hold. */
export function trackWait(state: State): State {
  const { maintenance, reading } = state.swarm
  const { run } = maintenance
  const node = run?.maintenance.work && reading && findCurrentNode(run.maintenance, reading.cluster)
  if (run?.phase !== 'going' || !node) return state
  const { command, wait, unlock, machines } = run.session
  const parts = [node.nodeId, node.step, workProgressOf(node).stage, node.renewing?.serviceId, command?.requestId]
  const subject = [...parts, run.maintenance.held === null, unlock === null].join()
  if (subject === wait.subject) return state
  const tracked = changeWorkSession(state, { wait: { subject, since: state.now } })
  // The machines may have been read hours before the node's turn, and a reboot needs the present boot ID.
  const isOld = (nodeId: string): boolean => state.now - (machines.get(nodeId)?.answeredAt ?? 0) > MINUTE_MS
  if (node.step === 'waiting' && findMachineStatus(run, node.nodeId)?.kind === 'reached' && isOld(node.nodeId))
    return dropMachineStatus(tracked, [node.nodeId])
  if (node.step === 'emptying') return dropMachineStatus(tracked, [node.nodeId])
  const entry = reading?.cluster.nodeById.get(node.nodeId)
  const { stage, attempt } = workProgressOf(node)
  if (node.step !== 'working' || stage === 'done' || attempt !== null || !reading || !entry) return tracked
  // Before a command, another manager may have become busy, or readable.
  const isDoubtful = (nodeId: string): boolean => {
    const status = findMachineStatus(run, nodeId)
    return status?.kind === 'unusable'
      ? !status.needsManualRetry
      : status?.kind === 'reached' && !status.isBusy && isOld(nodeId)
  }
  return dropMachineStatus(
    tracked,
    listOtherManagers(entry, reading.cluster)
      .map(other => other.node.id)
      .filter(isDoubtful),
  )
}

/** Answers to earlier requests are dropped. */
export function onWorkEvent(state: State, event: WorkEvent): State {
  const { run } = state.swarm.maintenance
  if (run === null) return state
  const { machines, command, unlock, plan } = run.session
  switch (event.kind) {
    case 'machine-read':
      return machines.get(event.nodeId)?.requestId === event.requestId ? onMachineRead(state, run, event) : state
    case 'machine-output':
      return command?.requestId === event.requestId ? onOutput(state, run, event) : state
    case 'unlock-answered':
      return unlock?.requestId === event.requestId ? onUnlockAnswered(state, event.error) : state
    case 'maintenance-planned':
      return plan?.requestId === event.requestId
        ? changeWorkSession(state, { plan: { ...plan, requestId: null, answeredAt: state.now, result: event.result } })
        : state
    default:
      return assertNever(event)
  }
}

/** A busy manager stays busy for this time if its ssh fails, as during an upgrade of sshd. */
const MAX_BUSY_SILENCE_MS = 2 * MINUTE_MS

/** The node on which swarmtop runs moves to the end, because its reboot ends swarmtop. */
function onMachineRead(
  state: State,
  run: MaintenanceRun,
  { nodeId, status }: WorkEvent & { kind: 'machine-read' },
): State {
  const node = listNodesWithCommands(run.maintenance).find(other => other.nodeId === nodeId)
  const earlier = run.session.machines.get(nodeId)
  const isBusyKept =
    node === undefined && status.kind === 'unusable' && state.now - (earlier?.busyAt ?? 0) < MAX_BUSY_SILENCE_MS
  const answer = isBusyKept ? earlier : { status, ...(isMachineBusy(status) && { busyAt: state.now }) }
  const machines = new Map(run.session.machines).set(nodeId, {
    status,
    ...answer,
    requestId: null,
    answeredAt: state.now,
  })
  if (status.kind !== 'local' || node?.before !== null) return changeWorkSession(state, { machines })
  const local: MaintainedNode = {
    ...node,
    step: 'waiting',
    work: { ...workProgressOf(node), stage: 'local', attempt: null },
  }
  const maintenance = { ...run.maintenance, nodes: [...run.maintenance.nodes.filter(other => other !== node), local] }
  return setMaintenanceRun(state, { ...run, maintenance, session: { ...run.session, machines } })
}

function onOutput(
  state: State,
  run: MaintenanceRun,
  { lines, attempt }: WorkEvent & { kind: 'machine-output' },
): State {
  const { output } = run.session
  const node = run.maintenance.nodes.find(({ nodeId }) => nodeId === output?.nodeId)
  const last = output?.runs.at(-1)
  if (output === null || node === undefined || last === undefined) return state
  const addedLines = run.session.scrolledRows === 0 ? 0 : lines.length - last.lines.length
  const session = {
    ...run.session,
    output: { ...output, runs: output.runs.with(-1, { ...last, lines }) },
    scrolledRows: Math.max(0, run.session.scrolledRows + addedLines),
  }
  if (attempt === null) return setMaintenanceRun(state, { ...run, session })
  const maintenance = changeWorkProgress(run.maintenance, node, { attempt })
  const conditionErrors = new Map(session.conditionErrors)
  if (node.step === 'testing' && (attempt.exitCode ?? 0) > EXIT_FAILED)
    conditionErrors.set(node.nodeId, lines.at(-1) ?? '')
  const ended = setMaintenanceRun(state, {
    ...run,
    maintenance,
    session: { ...session, command: null, conditionErrors },
  })
  return node.step === 'testing' && attempt.kind === 'exited' ? ended : dropMachineStatus(ended, [node.nodeId])
}
