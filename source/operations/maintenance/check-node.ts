import { memoizeLast } from '../../basics/memoize.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import { findMember } from '../../swarm/cluster/managers/quorum.ts'
import { isUnlikelyToRun } from '../../swarm/cluster/slots/slot-condition.ts'
import { isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import { isPausedState } from '../../swarm/rules/update-states.ts'
import { explainMissingVote } from '../consequences/engine-restart.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { formatTolerance, toleranceNow, toleranceWithoutHosts } from '../consequences/tolerance.ts'
import type { Plan } from '../plan/plan.ts'
import { explainNewerManager, explainOldApiVersion } from '../questions/api-version-consequences.ts'
import { gracefulDrain } from '../questions/graceful-drain.ts'
import { findRisks } from '../risks/find-risks.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import { type RiskKind, ROOM_RISKS } from '../risks/risk-kinds.ts'
import { summariseRisks } from '../risks/summarise-risks.ts'
import { failCheck, listOpenChecks } from './accepted-risks.ts'
import { checkBusyManagers, type FindMachineStatus } from './check-access.ts'
import { type CheckedHealth, checkNodeHealth } from './check-health.ts'
import { type CheckedInventory, checkInventory } from './check-inventory.ts'
import { findForeignLock, formatLock, LOCK_LABEL, listMaintainedManagers } from './lock.ts'
import type { MaintainedNode, Maintenance, NodeCheck } from './maintenance.ts'

export type CheckInput = {
  /** Number of other managers that swarmtop can use while the connected one is off. */
  readonly otherHostCount: number
  /** The API version that the user has set. Without it, swarmtop uses each engine's own version. */
  readonly apiVersion?: string | undefined
  /** The plan for taking a node down; `null` if none was requested. */
  readonly nodePlan: NodePlan | null
  /** Left out if the engines of the nodes are not read. */
  readonly health?: CheckedHealth
  readonly inventory?: CheckedInventory
  readonly session?: { readonly findStatus: FindMachineStatus }
}

/** `plan`: `awaited` while it is being computed; `null` if that has failed or takes too long. */
export type NodePlan = { readonly nodeId: string; readonly plan: Plan | 'awaited' | null }

/** Checks whether a node can be taken down now. */
export function checkNode(
  entry: ClusterNode,
  maintenance: Maintenance,
  cluster: Cluster,
  { nodePlan, otherHostCount, apiVersion, health, inventory, session }: CheckInput,
): readonly NodeCheck[] {
  const plan = nodePlan?.nodeId === entry.node.id ? nodePlan.plan : null
  return [
    ...listChecks(entry, maintenance, cluster, plan, otherHostCount, apiVersion),
    ...(session === undefined ? [] : checkBusyManagers(entry, cluster, session.findStatus)),
    ...(inventory === undefined ? [] : checkInventory(entry, cluster, inventory)),
    ...(health === undefined ? [] : checkNodeHealth(entry, cluster, health)),
  ]
}

/** Cached, because the list of a maintenance shows the checks of each node in each frame. */
const listChecks = memoizeLast(
  (
    entry: ClusterNode,
    maintenance: Maintenance,
    cluster: Cluster,
    plan: NodePlan['plan'],
    otherHostCount: number,
    apiVersion: string | undefined,
  ): readonly NodeCheck[] => [
    ...checkLock(entry, maintenance),
    checkQuorumWithoutNode(entry, maintenance, cluster),
    ...checkRisks(entry, cluster, plan),
    checkServices(entry, cluster),
    checkUpdates(entry, cluster),
    ...(isNeededForQuorum(entry, cluster) ? [] : checkConnection(entry, maintenance, otherHostCount)),
    ...checkApiVersion(entry, maintenance, cluster, apiVersion),
    ...(maintenance.manner === 'graceful' && !isOnlyNode(entry, cluster) ? checkGraceful(entry, cluster) : []),
  ],
)

function checkLock({ node, name }: ClusterNode, maintenance: Maintenance): readonly NodeCheck[] {
  const lock = findForeignLock(node, maintenance)
  if (lock === null) return []
  return [{ kind: 'lock', verdict: 'refused', text: `${name} is in maintenance ${formatLock(lock)}` }]
}

/**
 * Checks whether the node can be switched off. A drain alone does not affect the quorum. A manager in someone else's
 * maintenance counts as off.
 */
export function checkQuorumWithoutNode(entry: ClusterNode, maintenance: Maintenance, cluster: Cluster): NodeCheck {
  const { node, name } = entry
  const { quorum } = cluster
  const check = (verdict: NodeCheck['verdict'], text: string): NodeCheck => ({ kind: 'quorum', verdict, text })
  if (!quorum.hasQuorum) return check('refused', `No quorum: ${formatTolerance(toleranceNow(quorum))}`)
  const member = findMember(quorum, node.id)
  if (member === undefined) return check('good', formatTolerance(toleranceNow(quorum)))
  if (member.successor !== null)
    return check('refused', `${name} is an old entry of ${member.successor.name}: demote and remove it`)
  const locked = listMaintainedManagers(quorum.members, cluster, maintenance).filter(({ nodeId }) => nodeId !== node.id)
  const remaining = toleranceWithoutHosts(quorum, [member, ...locked])
  const [other] = locked
  if (other !== undefined && member.canVote && remaining.canLose < 0) {
    const cause = `${other.name} is in maintenance ${formatLock(other.lock)}, so the quorum needs ${name}`
    const oldLock = `take it over with :maintenance ${other.name}, or remove it with :label ${other.name} ${LOCK_LABEL}-`
    return check('refused', `${cause}. If that lock is old, ${oldLock}`)
  }
  if (isNeededForQuorum(entry, cluster)) return failCheck('quorum', [explainPlannedOutage(entry, cluster)])
  const [risk] = explainMissingVote(entry, cluster)
  if (risk !== undefined) return check('refused', risk.text)
  const names = formatList([name, ...locked.map(one => `${one.name} (${one.lock.by})`)])
  return check('good', `While ${names} ${other === undefined ? 'is' : 'are'} off: ${formatTolerance(remaining)}`)
}

/** One of two managers, or the only one: no order of steps keeps the quorum while it is off. */
export const isNeededForQuorum = ({ node }: ClusterNode, { quorum }: Cluster): boolean =>
  quorum.members.length <= 2 && findMember(quorum, node.id) !== undefined

/** Whether only tasks that start elsewhere can keep this drained node from its turn. */
export const mayAwaitStarts = (entry: ClusterNode | undefined, cluster: Cluster): boolean =>
  entry?.stopping === 0 && isNeededForQuorum(entry, cluster)

/** A drain would only stop the tasks of this node. */
export const isOnlyNode = (entry: ClusterNode, { nodes }: Cluster): boolean =>
  nodes.every(({ node }) => node.id === entry.node.id || node.state === 'down')

function explainPlannedOutage(entry: ClusterNode, cluster: Cluster): Risk {
  const { name } = entry
  if (isOnlyNode(entry, cluster)) {
    const only = `the only node${cluster.nodes.length > 1 ? ' that is up' : ''}`
    const text = `${name} is ${only}${entry.node.availability === 'drain' ? '' : ', so it is not drained'}. While it is off, all services are down`
    return { ...danger('quorum-lost', entry, text), size: 2 }
  }
  const role =
    cluster.quorum.members.length === 1 ? 'is the only manager' : 'is one of two managers, and both are needed'
  const text = `${name} ${role}. While it is off, tasks on other nodes keep running, but nothing is replaced or changed`
  return { ...danger('quorum-lost', entry, text), size: 1 }
}

/** The check of the quorum, unless it passes or the user has accepted its risk. */
export const findQuorumObstacle = (
  maintenance: Maintenance,
  node: MaintainedNode,
  entry: ClusterNode,
  cluster: Cluster,
): NodeCheck | null =>
  listOpenChecks([checkQuorumWithoutNode(entry, maintenance, cluster)], maintenance, node)[0] ?? null

/** The checks of `CHECKED_RISKS`, and `socket`. A graceful drain ends with the same tasks on the same nodes as a plain one. */
function checkRisks(entry: ClusterNode, cluster: Cluster, plan: NodePlan['plan']): readonly NodeCheck[] {
  const isDrained = !isOnlyNode(entry, cluster)
  if (plan === 'awaited' && isDrained)
    return [{ kind: 'room', verdict: 'waits', text: 'Still calculating the effects…' }]
  const drainPlan = plan === 'awaited' || !isDrained ? null : plan
  const change = { kind: isDrained ? 'drain' : 'restart-engine', nodeId: entry.node.id, name: entry.name } as const
  // Earlier drains may bring any number of a service's tasks to this node, so all of them count.
  const risks = findRisks([change], cluster, drainPlan).map(risk =>
    risk.kind === 'data-left' || risk.kind === 'shared-writes'
      ? { ...risk, size: cluster.serviceById.get(risk.subjects[0]?.id ?? '')?.desired ?? 1 }
      : risk,
  )
  const fail = (kind: keyof typeof CHECKED_RISKS): readonly NodeCheck[] => {
    const found = risks.filter(risk => CHECKED_RISKS[kind].includes(risk.kind))
    return found.length === 0 ? [] : [failCheck(kind, found)]
  }
  const room = fail('room')
  const good = { kind: 'room', verdict: 'good', text: formatRoom(entry, cluster, drainPlan) } as const
  // A guess is shown, and passes.
  const mention = (check: NodeCheck['kind'], guessed: RiskKind): readonly NodeCheck[] =>
    summariseRisks(risks.filter(({ kind }) => kind === guessed)).map(({ text }) => ({
      kind: check,
      verdict: 'good',
      text,
      isUnchecked: true,
    }))
  return [
    ...(room.length === 0 && isDrained ? [good] : room),
    ...fail('rejected'),
    ...fail('data'),
    ...fail('port'),
    ...mention('data', 'slow-stop'),
    ...mention('data', 'unchecked-volume'),
    ...mention('socket', 'worker-socket'),
    ...mention('rejected', 'other-system'),
  ]
}

const CHECKED_RISKS: Readonly<Record<'room' | 'rejected' | 'data' | 'port', readonly RiskKind[]>> = {
  room: ROOM_RISKS,
  rejected: ['rejected'],
  data: ['data-left', 'data-deleted', 'tolerated-loss', 'data-unused', 'shared-writes', 'missing-files'],
  port: ['port-moves'],
}

function formatRoom(entry: ClusterNode, cluster: Cluster, plan: Plan | null): string {
  if (plan !== null) return `Every task finds another node${formatShortages(plan)}`
  const { length } = tasksOnNode(entry, cluster).moving
  return length === 0 ? 'No tasks have to move' : `Other nodes have room for ${formatCount(length, 'task')}`
}

function formatShortages({ shortages }: Plan): string {
  if (shortages.length === 0) return ', and no service drops below target'
  return `; below target for a while: ${formatNames(shortages.map(({ service, lowestRunning, desired }) => `${service} ${lowestRunning}/${desired}`))}`
}

/** A drain would make a service that is below target worse. If its missing tasks are only starting, the check waits. */
function checkServices(entry: ClusterNode, cluster: Cluster): NodeCheck {
  const { moving, lost } = tasksOnNode(entry, cluster)
  const short = [...new Set([...moving, ...lost].map(({ service }) => service))].filter(
    ({ isBelowTarget }) => isBelowTarget,
  )
  if (short.length === 0) return { kind: 'services', verdict: 'good', text: 'Services on this node are complete' }
  const isStarting = short.every(({ slots }) => !slots.some(isUnlikelyToRun))
  const names = short.map(({ service, running, desired }) => `${service.name} ${running}/${desired}`)
  const text = `Below target: ${formatNames(names)}`
  if (isStarting) return { kind: 'services', verdict: 'waits', text }
  const risks = short.map(one => ({
    ...warning('below-target', one, `${one.service.name} is below target: ${one.running}/${one.desired}`),
    size: one.desired - one.running,
  }))
  return { ...failCheck('services', risks), text }
}

/** If a task failed during both an update and a drain, the cause would be unclear. */
function checkUpdates(entry: ClusterNode, cluster: Cluster): NodeCheck {
  const { moving, lost, global } = tasksOnNode(entry, cluster)
  const services = [...new Set([...moving, ...lost, ...global].map(({ service }) => service.service))]
  const updating = services.filter(isUpdateRunning)
  const paused = services.filter(({ update }) => isPausedState(update?.state))
  if (paused.length > 0) {
    const text = `Update paused: ${formatNames(paused.map(({ name }) => name))}`
    return failCheck('updates', [warning('paused-update', paused, text)])
  }
  return updating.length === 0
    ? { kind: 'updates', verdict: 'good', text: 'No update running on this node' }
    : { kind: 'updates', verdict: 'waits', text: `Update running: ${formatNames(updating.map(({ name }) => name))}` }
}

/** While the node that swarmtop is connected to is off, swarmtop needs another host. */
function checkConnection(entry: ClusterNode, { work }: Maintenance, otherHosts: number): readonly NodeCheck[] {
  if (!entry.isSelf) return []
  const connected = `You are connected to ${entry.name}`
  const pass = (text: string): readonly NodeCheck[] => [{ kind: 'way', verdict: 'good', text }]
  if (otherHosts > 0) return pass(`${connected}, and ${formatCount(otherHosts, 'other host')} can replace it`)
  if (work !== undefined) return pass(`${connected}: swarmtop waits while it is off`)
  const text = `${connected}, the only --host: add a second one, or you may see nothing while it is off`
  return [failCheck('way', [warning('connected', entry, text)])]
}

function checkApiVersion(
  entry: ClusterNode,
  { manner }: Maintenance,
  cluster: Cluster,
  asked: string | undefined,
): readonly NodeCheck[] {
  const drain = { kind: 'drain', nodeId: entry.node.id, name: entry.name } as const
  const operations = manner === 'graceful' ? gracefulDrain(entry, cluster).sequence.operations : [drain]
  const ofVariable =
    asked === undefined ? [] : explainOldApiVersion(operations, { asked, engine: cluster.snapshot.apiVersion })
  return [...ofVariable, ...explainNewerManager(operations, cluster)].map(risk =>
    risk.weight === 'danger'
      ? failCheck('api-version', [risk])
      : { kind: 'api-version', verdict: 'good', text: risk.text },
  )
}

function checkGraceful(entry: ClusterNode, cluster: Cluster): readonly NodeCheck[] {
  const { moved, left } = gracefulDrain(entry, cluster)
  const obstacles = left.filter(({ isObstacle, service }) => isObstacle && !isUpdateRunning(service.service))
  const [first] = obstacles
  if (first !== undefined) {
    const others =
      obstacles.length > 1
        ? `; the same for ${formatNames(obstacles.slice(1).map(({ service }) => service.service.name))}`
        : ''
    const text = `${first.service.service.name} can't move gracefully: ${first.reason}${others}`
    const services = obstacles.map(({ service }) => service)
    return [failCheck('graceful', [warning('not-graceful', services, text)])]
  }
  const names = moved.map(({ service }) => service.name)
  return names.length === 0
    ? []
    : [{ kind: 'graceful', verdict: 'good', text: `Replaced before the drain: ${formatNames(names)}` }]
}
