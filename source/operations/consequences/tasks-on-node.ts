import { memoize } from '../../basics/memoize.ts'
import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { findOverbooking, formatOverbookingCauses } from '../../swarm/cluster/placement/overbooking.ts'
import { findPlacementObstacle, nodeMeetsConstraints } from '../../swarm/cluster/placement/placement.ts'
import { findUnplacedReplacements } from '../../swarm/cluster/slots/shortage.ts'
import { isUpdateFailing } from '../../swarm/cluster/updates/update-condition.ts'
import { findUpdateSlots } from '../../swarm/cluster/updates/update-progress.ts'
import { parseConstraints } from '../../swarm/rules/constraints.ts'
import { decideActivity, type TaskActivity } from '../../swarm/rules/task-activity.ts'
import { isLive } from '../../swarm/rules/task-states.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { type Risk, warning } from '../risks/risk.ts'
import { describeFailingSuccessor, describeLastingShortage, explainTie } from '../risks/service-risks.ts'
import { type Consequence, guess } from './consequence.ts'

/** The running and starting tasks of a node, grouped by the effect of a drain. `findNextRuns` has those that wait. */
export type TasksOnNode = {
  /** Tasks of replicated services. Swarm starts another one elsewhere when such a task has stopped. */
  readonly moving: readonly TaskOnNode[]
  /** Tasks of replicated services with the restart condition none. They stop and are not replaced. */
  readonly lost: readonly TaskOnNode[]
  /** Tasks of global services. They stop, and start again when the node is active again. */
  readonly global: readonly TaskOnNode[]
  /** Tasks of jobs. A drain does not stop them. */
  readonly jobs: readonly TaskOnNode[]
}

export type TaskOnNode = { readonly task: Task; readonly service: ClusterService; readonly activity: TaskActivity }

/** A question warns of the worse case. */
export const mayBeRunning = ({ activity }: TaskOnNode): boolean => activity === 'running' || activity === 'unknown'

/**
 * Source: moby/swarmkit manager/orchestrator/replicated/tasks.go, global/global.go and restart/restart.go (shouldRestart).
 */
export function tasksOnNode(node: ClusterNode, cluster: Cluster): TasksOnNode {
  const living = findLivingTasks(node, cluster).filter(task => !isNextRun(task))
  const replicated = living.filter(isOf('replicated'))
  return {
    moving: replicated.filter(({ service }) => service.service.restartCondition !== 'none'),
    lost: replicated.filter(({ service }) => service.service.restartCondition === 'none'),
    global: living.filter(isOf('global')),
    jobs: living.filter(({ service }) => service.kind === 'job'),
  }
}

/**
 * The tasks of timers that wait for their restart delay. They run nothing, and Swarm leaves them on a drained node until
 * the delay is over. Then it replaces them on another node.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (Restart, waitRestart)
 */
export const findNextRuns = (node: ClusterNode, cluster: Cluster): readonly TaskOnNode[] =>
  findLivingTasks(node, cluster).filter(isNextRun)

const isNextRun = ({ task, service }: TaskOnNode): boolean =>
  service.kind === 'timer' && service.service.mode.kind === 'replicated' && task.desired === 'ready'

const findLivingTasks = ({ tasks, isAbsent }: ClusterNode, { serviceById }: Cluster): readonly TaskOnNode[] =>
  tasks.flatMap(task => {
    const service = serviceById.get(task.serviceId)
    const activity = decideActivity(task, isAbsent)
    return service !== undefined && isLive(task.desired) && activity !== 'ended' ? [{ task, service, activity }] : []
  })

/** Jobs last. */
export const listAllTasks = ({ moving, lost, global, jobs }: TasksOnNode): readonly TaskOnNode[] => [
  ...moving,
  ...lost,
  ...global,
  ...jobs,
]

const isOf =
  (kind: ClusterService['service']['mode']['kind']) =>
  ({ service }: TaskOnNode): boolean =>
    service.service.mode.kind === kind

/**
 * The tasks that Swarm stops because the node, changed to `changed`, does not meet the constraints of their service.
 * Swarm checks this at every change of an active node, so it also stops old tasks that an update has not reached.
 * Source: moby/swarmkit manager/orchestrator/constraintenforcer/constraint_enforcer.go
 */
export function findExpelled(changed: Node, entry: ClusterNode, cluster: Cluster): TasksOnNode {
  const { moving, lost, global, jobs } = tasksOnNode(entry, cluster)
  const expelled = (tasks: readonly TaskOnNode[]) => (changed.availability === 'active' ? tasks.filter(isExpelled) : [])
  return { moving: expelled(moving), lost: expelled(lost), global: expelled(global), jobs: expelled(jobs) }

  function isExpelled({ service }: TaskOnNode): boolean {
    const parsed = parseConstraints(service.service.constraints)
    return parsed.ok && !nodeMeetsConstraints(changed, parsed.constraints)
  }
}

export const hasExpelled = (changed: Node, entry: ClusterNode, cluster: Cluster): boolean =>
  explainExpelled(changed, entry, cluster).length > 0

/** The tasks that a change of a node stops. The plan shows where they start instead. */
export function explainExpelled(changed: Node, entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const expelled = findExpelled(changed, entry, cluster)
  const services = listAllTasks(expelled).map(({ service }) => service)
  const names = services.map(({ service }) => service.name)
  const explain = (max: number): string =>
    `Stops tasks of ${formatNames(names, max)} on ${entry.name}: it no longer meets their constraints`
  const guesses = [
    ...(services.length === 0 ? [] : [warning('stops-tasks', services, explain)]),
    ...findRenewedByChange(changed, entry, cluster).map(({ service }) =>
      describeFailingSuccessor(service, [entry.name]),
    ),
  ].map(guess)
  // In a plan, the last task of a global service ends as intended.
  const outages = expelled.global
    .filter(one => mayBeRunning(one) && one.service.kind === 'server' && one.service.running <= 1)
    .map(({ service: { service, desired } }) =>
      describeLastingShortage(service, { running: 0, desired }, desired > 1 ? null : explainTie(1)),
    )
  return [...outages, ...guesses, ...(changed.availability === 'active' ? explainOverbooking(entry, cluster) : [])]
}

/** The risk of any change that leaves this node active. A plan does not replace it, because it depends on random task IDs. */
export function explainOverbooking(entry: ClusterNode, cluster: Cluster): readonly Risk[] {
  const overbooking = findOverbooking(entry, cluster)
  if (overbooking === null) return []
  const { endangered, causes } = overbooking
  const jobs = causes.filter(({ kind }) => kind === 'job')
  const reason = `with ${formatOverbookingCauses(overbooking)}, ${entry.name} has more reservations than it can hold`
  const effects = [
    ...(endangered.length === 0 ? [] : [`stop tasks of ${formatNames(endangered.map(({ service }) => service.name))}`]),
    ...(jobs.length === 0 ? [] : ['run completed tasks again']),
  ]
  if (effects.length === 0) return []
  const text = `May ${effects.join(', and ')}: ${reason}`
  return [{ ...warning('stops-tasks', [...endangered, ...jobs], text), hasUnplannedTasks: true }]
}

/**
 * At every change of an active node, Swarm gives it the present version of each global service, even if the update of
 * that service is paused.
 * Source: moby/swarmkit manager/orchestrator/global/global.go (reconcileOneNode)
 */
function findRenewedByChange(changed: Node, entry: ClusterNode, cluster: Cluster): readonly TaskOnNode[] {
  if (changed.availability !== 'active') return []
  return tasksOnNode(entry, cluster).global.filter(one => hasFailingSuccessor(one, cluster))
}

/** Whether a task of the old version runs, and its successor would have a new version that fails or finds no node. */
export const hasFailingSuccessor = ({ task, service, activity }: TaskOnNode, { snapshot }: Cluster): boolean =>
  activity === 'running' &&
  task.createdAt < (service.service.update?.startedAt ?? 0) &&
  (isUpdateFailing(service, snapshot.takenAt) || waitsForNode(service))

const waitsForNode = memoize((entry: ClusterService): boolean =>
  findUpdateSlots(entry).some(
    slot => slot.stage === 'starting' && slot.task.state === 'pending' && slot.task.error !== '',
  ),
)

/** The slots of a service whose pending task can start on the node once it is changed to `changed`, and could not before. */
export function findAdmitted(
  changed: Node,
  entry: ClusterNode,
  waiting: ClusterService,
  cluster: Cluster,
): readonly Slot[] {
  const { service, slots } = waiting
  const pending = [
    ...slots.filter(({ downReason }) => downReason?.kind === 'pending'),
    ...findUnplacedReplacements(waiting),
  ]
  if (pending.length === 0 || findPlacementObstacle(entry, service, null, cluster) === null) return []
  return findPlacementObstacle({ ...entry, node: changed }, service, null, cluster) === null ? pending : []
}
