import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { isBeforeDrain, isMachineBusy, listOtherManagers } from '../../../operations/maintenance/check-access.ts'
import {
  findNodeWork,
  type MaintainedNode,
  type Maintenance,
  mayCommandStillRun,
  workProgressOf,
} from '../../../operations/maintenance/maintenance.ts'
import type { NodeWork } from '../../../operations/maintenance/node-work.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { listNodesToRecheck } from '../../screens/maintenance/leftovers.ts'
import { withSwarm } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { MachineRequest, WorkEvent } from '../../state/node-work.ts'
import type { State } from '../../state/state.ts'
import {
  changeWorkSession,
  createMachineTarget,
  dropMachineStatus,
  setMaintenanceRun,
  takeRequestId,
} from './maintenance-run.ts'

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

/**
 * Drops statuses at the start of a step, so that the machines are read again. A status may be hours old, a reboot needs
 * the present boot ID, and another manager may have become busy.
 */
export function dropOutdatedStatus(state: State, { session }: MaintenanceRun, node: MaintainedNode): State {
  const isOld = (nodeId: string): boolean => {
    const { status, answeredAt = 0 } = session.machines.get(nodeId) ?? {}
    return status?.kind === 'reached' && !status.isBusy && state.now - answeredAt > MINUTE_MS
  }
  const mayAnswerNow = (nodeId: string): boolean => {
    const status = session.machines.get(nodeId)?.status
    return status?.kind === 'unusable' && !status.needsManualRetry
  }
  if (node.step === 'emptying' || (node.step === 'waiting' && isOld(node.nodeId)))
    return dropMachineStatus(state, [node.nodeId])
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(node.nodeId)
  const { stage, attempt } = workProgressOf(node)
  const isBeforeCommand = node.step === 'working' && stage !== 'done' && attempt === null
  if (!isBeforeCommand || cluster === undefined || entry === undefined) return state
  const managerIds = listOtherManagers(entry, cluster).map(other => other.node.id)
  return dropMachineStatus(
    state,
    managerIds.filter(id => isOld(id) || mayAnswerNow(id)),
  )
}

/** Makes the health of a restored node due, so that the result need not wait for the next interval. A refused login is not repeated. */
export const expireEarlierHealth = (before: State): State =>
  listNodesToRecheck(before).reduce((state, { nodeId, restoredAt = 0 }) => {
    const { nodeRequests } = state.swarm
    const { health, ...others } = nodeRequests.byNode.get(nodeId) ?? { pending: null }
    const isEarlier = health !== undefined && health.answeredAt < restoredAt && restoredAt <= state.now
    if (!isEarlier || health.dueAt === Number.POSITIVE_INFINITY) return state
    const byNode = new Map(nodeRequests.byNode).set(nodeId, others)
    return withSwarm(state, { nodeRequests: { ...nodeRequests, byNode } })
  }, before)

/** A busy manager stays busy for this time if its ssh fails, as during an upgrade of sshd. */
const MAX_BUSY_SILENCE_MS = 2 * MINUTE_MS

/** The node on which swarmtop runs moves to the end, because its reboot ends swarmtop. */
export function onMachineRead(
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
