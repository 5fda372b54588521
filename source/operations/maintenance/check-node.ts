import { memoizeLast } from '../../basics/memoize.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, Quorum } from '../../swarm/cluster/cluster.ts'
import { findMember, listMissingManagers, listOldEntries } from '../../swarm/cluster/quorum.ts'
import { isUpdateRunning } from '../../swarm/cluster/update-progress.ts'
import { findOtherOpenNodes, findRoomElsewhere } from '../consequences/open-nodes.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { formatTolerance, toleranceNow, toleranceWithoutHosts } from '../consequences/tolerance.ts'
import { explainDataEffects } from '../data/explain-data-effects.ts'
import { explainPlannedData } from '../data/explain-planned-data.ts'
import { findDataOfAllServices } from '../data/service-data.ts'
import type { Plan } from '../plan/plan.ts'
import { isStuck } from '../progress/slot-state.ts'
import { explainNewerManager, explainOldApiVersion } from '../questions/api-version-consequences.ts'
import { gracefulDrain } from '../questions/graceful-drain.ts'
import { type CheckedHealth, checkHealth } from './check-health.ts'
import { findForeignLock, formatLock } from './lock.ts'
import type { Maintenance, NodeCheck } from './maintenance.ts'

export type CheckInput = {
  /** Number of other managers that swarmtop can use while the connected one is off. */
  readonly otherHostCount: number
  /** The API version that the user has set. Without it, swarmtop uses each engine's own version. */
  readonly apiVersion?: string | undefined
  /** The plan for taking a node down; `null` if none was requested. */
  readonly nodePlan: NodePlan | null
  /** Left out if the engines of the nodes are not read. */
  readonly health?: CheckedHealth
}

/** `plan`: `awaited` while it is being computed; `null` if that has failed or takes too long. */
export type NodePlan = { readonly nodeId: string; readonly plan: Plan | 'awaited' | null }

/** Checks whether a node can be taken down now. */
export function checkNode(
  entry: ClusterNode,
  maintenance: Maintenance,
  cluster: Cluster,
  { nodePlan, otherHostCount, apiVersion, health }: CheckInput,
): readonly NodeCheck[] {
  const plan = nodePlan?.nodeId === entry.node.id ? nodePlan.plan : null
  const checks = listChecks(entry, maintenance, cluster, plan, otherHostCount, apiVersion)
  return health === undefined ? checks : [...checks, ...checkHealth(entry, cluster, health)]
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
    checkQuorumWithoutNode(entry, cluster),
    checkRoom(entry, cluster, plan),
    ...checkData(entry, cluster, plan),
    checkServices(entry, cluster),
    checkUpdates(entry, cluster),
    ...checkConnection(entry, otherHostCount),
    ...checkApiVersion(entry, maintenance, cluster, apiVersion),
    ...(maintenance.manner === 'graceful' ? checkGraceful(entry, cluster) : []),
  ],
)

function checkLock({ node, name }: ClusterNode, maintenance: Maintenance): readonly NodeCheck[] {
  const lock = findForeignLock(node, maintenance)
  if (lock === null) return []
  return [{ kind: 'lock', verdict: 'refused', text: `${name} is in maintenance ${formatLock(lock)}` }]
}

/** Checks whether the node can be switched off. A drain alone does not affect the quorum. */
export function checkQuorumWithoutNode({ node, name }: ClusterNode, { quorum }: Cluster): NodeCheck {
  const check = (verdict: NodeCheck['verdict'], text: string): NodeCheck => ({ kind: 'quorum', verdict, text })
  if (!quorum.hasQuorum) return check('refused', `No quorum: ${formatTolerance(toleranceNow(quorum))}`)
  const member = findMember(quorum, node.id)
  if (member === undefined) return check('good', formatTolerance(toleranceNow(quorum)))
  if (member.successor !== null)
    return check('refused', `${name} is an old entry of ${member.successor.name}: demote and remove it`)
  if (quorum.members.length === 1) {
    return check('refused', `${name} is the only manager: promote another node first`)
  }
  const remaining = toleranceWithoutHosts(quorum, [member])
  if (remaining.canLose >= 0) return check('good', `While ${name} is off: ${formatTolerance(remaining)}`)
  return check(
    'refused',
    `Without ${name} you lose the quorum: ${formatTolerance(remaining)}; ${adviseMoreTolerance(quorum)} first`,
  )
}

function adviseMoreTolerance(quorum: Quorum): string {
  const oldEntries = listOldEntries(quorum).map(({ name }) => name)
  if (oldEntries.length > 0) return `demote ${formatNames(oldEntries)}`
  const missing = listMissingManagers(quorum).map(({ name }) => name)
  return missing.length === 0 ? 'promote another node' : `bring back ${formatNames(missing)}`
}

/** Without a plan, each service is checked alone, as if no other service needed the same room. */
function checkRoom(entry: ClusterNode, cluster: Cluster, plan: NodePlan['plan']): NodeCheck {
  const check = (verdict: NodeCheck['verdict'], text: string): NodeCheck => ({ kind: 'room', verdict, text })
  if (plan === 'awaited') return check('waits', 'Still working out the effects…')
  if (plan !== null) {
    const [first] = plan.pendingTasks
    return first === undefined
      ? check('good', `Every task finds another node${formatShortages(plan)}`)
      : check('bad', `No other node can run ${formatNames(plan.pendingTasks.map(({ task }) => task))}: ${first.reason}`)
  }
  const { moving } = tasksOnNode(entry, cluster)
  if (moving.length === 0) return check('good', 'No tasks have to move')
  if (findOtherOpenNodes(entry, cluster).length === 0) return check('bad', 'No other node is ready and active')
  const crowded = [...Map.groupBy(moving, ({ service }) => service)].filter(
    ([{ service }, tasks]) => findRoomElsewhere(service, entry, 'stop-first', cluster).room < tasks.length,
  )
  return crowded.length === 0
    ? check('good', `Other nodes have room for ${formatCount(moving.length, 'task')}`)
    : check(
        'bad',
        `Other nodes don't have room for all tasks of ${formatNames(crowded.map(([{ service }]) => service.name))}`,
      )
}

/** Lists services that would start on other nodes without their data, with the commands that prevent this. */
function checkData(entry: ClusterNode, cluster: Cluster, plan: NodePlan['plan']): readonly NodeCheck[] {
  if (plan === 'awaited') return []
  const drain = { kind: 'drain', nodeId: entry.node.id, name: entry.name } as const
  const consequences =
    plan === null ? explainDataEffects([drain], cluster) : explainPlannedData(plan, findDataOfAllServices(cluster))
  if (consequences.length === 0) return []
  const text = consequences.map(consequence => consequence.text).join('. ')
  return [{ kind: 'data', verdict: 'bad', text, remedies: consequences.flatMap(({ remedy }) => remedy ?? []) }]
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
  const isStarting = short.every(({ slots }) => !slots.some(isStuck))
  const names = short.map(({ service, running, desired }) => `${service.name} ${running}/${desired}`)
  return { kind: 'services', verdict: isStarting ? 'waits' : 'bad', text: `Below target: ${formatNames(names)}` }
}

/** If a task failed during both an update and a drain, the cause would be unclear. */
function checkUpdates(entry: ClusterNode, cluster: Cluster): NodeCheck {
  const { moving, lost, global } = tasksOnNode(entry, cluster)
  const services = [...new Set([...moving, ...lost, ...global].map(({ service }) => service.service))]
  const updating = services.filter(isUpdateRunning)
  const paused = services.filter(({ update }) => update?.state === 'paused' || update?.state === 'rollback_paused')
  if (paused.length > 0) {
    return { kind: 'updates', verdict: 'bad', text: `Update paused: ${formatNames(paused.map(({ name }) => name))}` }
  }
  return updating.length === 0
    ? { kind: 'updates', verdict: 'good', text: 'No update running on this node' }
    : { kind: 'updates', verdict: 'waits', text: `Update running: ${formatNames(updating.map(({ name }) => name))}` }
}

/** While the node that swarmtop is connected to is off, swarmtop needs another host. */
function checkConnection({ isSelf, name }: ClusterNode, otherHosts: number): readonly NodeCheck[] {
  if (!isSelf) return []
  return [
    otherHosts > 0
      ? {
          kind: 'way',
          verdict: 'good',
          text: `You are connected to ${name}, and ${formatCount(otherHosts, 'other host')} can replace it`,
        }
      : {
          kind: 'way',
          verdict: 'bad',
          text: `You are connected to ${name}, the only --host: add a second one, or you may see nothing while it is off`,
        },
  ]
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
  return [...ofVariable, ...explainNewerManager(operations, cluster)].map(({ weight, text }) => ({
    kind: 'api-version',
    verdict: weight === 'danger' ? 'bad' : 'good',
    text,
  }))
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
    return [
      {
        kind: 'graceful',
        verdict: 'bad',
        text: `${first.service.service.name} can't move gracefully: ${first.reason}${others}`,
      },
    ]
  }
  const names = moved.map(({ service }) => service.name)
  return names.length === 0
    ? []
    : [{ kind: 'graceful', verdict: 'good', text: `Replaced before the drain: ${formatNames(names)}` }]
}
