import { formatRoughDuration } from '../../basics/durations.ts'
import { formatList, formatNames, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { capitalise, formatCount } from '../../basics/text.ts'
import { MILLISECOND_NS, MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findAddressQueues } from '../../swarm/cluster/placement/address-use.ts'
import {
  formatSystemConstraint,
  listSystems,
  listUsedSystems,
  mayChangeSystem,
} from '../../swarm/cluster/placement/operating-systems.ts'
import { findRejectingNodes } from '../../swarm/cluster/placement/replacement.ts'
import { wouldBeRejectedToo } from '../../swarm/cluster/updates/task-version.ts'
import { measureSeenStart } from '../../swarm/life/task-life.ts'
import { MAX_STOP_WAIT_MS } from '../../swarm/life/task-times.ts'
import { DEFAULT_STOP_GRACE_NS } from '../../swarm/rules/service-defaults.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import type { RiskSubject } from '../consequences/consequence.ts'
import { createClauseRisk, danger, type Risk, type RiskCause, warning } from './risk.ts'

/** The tasks that run afterwards. `mostRunning`: if chance decides. */
type RemainingTasks = { readonly running: number; readonly mostRunning?: number; readonly desired: number }

/** A service keeps fewer tasks than it should. `cause`: `null` if it is unknown. */
export function describeLastingShortage(
  subject: RiskSubject,
  { running, mostRunning = running, desired }: RemainingTasks,
  cause: RiskCause | null,
): Risk {
  const isDown = running === 0
  const isCertain = mostRunning === running
  const result = `${isCertain ? 'stays' : 'may stay'} ${isDown ? 'down' : `at ${running} of ${formatCount(desired, 'task')}`}`
  return {
    ...danger(
      isDown ? 'stays-down' : 'stays-short',
      subject,
      `${subject.name} ${result}${cause ? `: ${cause.one}` : ''}`,
    ),
    size: desired - running,
    ...(!isCertain && { isCertain }),
    ...(cause !== null && { cause }),
  }
}

/**
 * A service runs no task for a while. `durationMs`: 0 for a moment. Nothing shows how fast a container will stop, but a
 * grace period above the default suggests that it needs the time.
 */
export function describeOutage(subject: RiskSubject, durationMs: number, stopGraceMs: number | null): Risk {
  const stopMs = Math.min(stopGraceMs ?? 0, MAX_STOP_WAIT_MS)
  const describe = (span: string) => danger(rateOutage(durationMs), subject, `${subject.name} is down for ${span}`)
  if (stopMs <= Math.max(durationMs, DEFAULT_STOP_GRACE_NS / MILLISECOND_NS))
    return { ...describe(formatRoughDuration(durationMs)), durationMs }
  const maxDurationMs = durationMs + stopMs
  return { ...describe(`up to ${formatRoughDuration(maxDurationMs)} if it stops slowly`), durationMs, maxDurationMs }
}

/** An outage without a plan. It lasts for the quickest start that swarmtop has watched, after `delayMs`. */
export function guessOutage({ service, slots }: ClusterService, delayMs = 0): Risk {
  const starts = slots.flatMap(({ runningTasks }) =>
    runningTasks.flatMap(task => measureSeenStart(task)?.leastMs ?? []),
  )
  const startMs = starts.length === 0 ? 0 : Math.min(...starts)
  return describeOutage(service, delayMs + startMs, service.settings.stopGraceMs)
}

/** Follows the duration of a shortage, if the plan has discarded a slow start. */
export const formatDoubt = ({ mayTakeLonger }: { readonly mayTakeLonger?: true }): string =>
  mayTakeLonger ? '; the start may take longer' : ''

/** `nodes`: the names of the only nodes on which the service runs. */
export const describeOutageWithNodes = (entry: ClusterService, nodes: readonly string[]): Risk =>
  danger(
    'down-with-node',
    entry,
    max => `${entry.service.name} is down until ${formatList(nodes, max)} ${nodes.length === 1 ? 'is' : 'are'} back`,
  )

export const rateOutage = (durationMs: number): 'outage' | 'long-outage' =>
  durationMs > LONG_SHORTAGE_MS ? 'long-outage' : 'outage'

/** A user who was told of "a moment" is not prepared for more than this. */
export const LONG_SHORTAGE_MS = MINUTE_MS

/** `nodes`: the names of the nodes with old tasks. */
export const describeFailingSuccessor = (entry: ClusterService, nodes: readonly string[]): Risk =>
  danger(
    'failing',
    entry,
    max =>
      `The working version of ${entry.service.name} on ${formatNames(nodes, max)} is replaced by the new one, which does not run`,
  )

export const FAILING_TASKS: RiskCause = { one: 'its new tasks fail', many: 'their new tasks fail' }

/** `nodeCount`: the nodes that the tasks have to leave. */
export function explainTie(nodeCount: number): RiskCause {
  const only = `only ${nodeCount === 1 ? 'this node' : 'these nodes'} can run`
  return { one: `${only} it`, many: `${only} them` }
}

/** Why Swarm does not replace a task that stops. `null` if the restart policy is no reason. */
export function explainRestartPolicy({ restartCondition, settings }: Service): RiskCause | null {
  if (restartCondition === 'none')
    return { one: 'its restart condition is none', many: 'their restart condition is none' }
  const { maxAttempts, windowMs } = settings.restart
  if (maxAttempts === 0) return null
  const advice = `Every move counts; ${windowMs === 0 ? 'set' : 'shorten'} --restart-window to let old ones expire`
  return {
    one: `it has used its ${formatCount(maxAttempts, 'restart')} (max_attempts). ${advice}`,
    many: `they have used their restarts (max_attempts). ${advice}`,
  }
}

/**
 * Returns the IDs of the nodes that new tasks may get. It examines all nodes, and remedies judge each service of hundreds of
 * nodes, so it is called only when needed.
 */
type PossibleNodes = () => readonly string[]

/**
 * The risk that new tasks of a service get a node that has rejected its version before. A plan presumes that they start
 * there. `next`: the version of the new tasks. `keepsTask`: another task of the service keeps running.
 */
export function findRejection(
  entry: ClusterService,
  next: Service,
  listNodeIds: PossibleNodes,
  keepsTask: boolean,
  cluster: Cluster,
): readonly Risk[] {
  const rejecting = findRejectingNodes(entry)
  const nodeIds = rejecting.size === 0 ? [] : listNodeIds()
  const { service } = entry
  const keepsVersion = next.image === service.image && next.template.version === service.template.version
  const rejectsNext = (task: Task | undefined): boolean =>
    task !== undefined && (keepsVersion || wouldBeRejectedToo(task, service, next))
  const names = nodeIds.filter(id => rejectsNext(rejecting.get(id))).flatMap(id => cluster.nodeById.get(id)?.name ?? [])
  if (names.length === 0) return []
  const { name } = service
  const explain = (result: string) => (max: number) => `${formatList(names, max)} rejected this version: ${result}`
  if (names.length < nodeIds.length) return [warning('rejected', entry, explain(`new tasks of ${name} may fail there`))]
  return [
    keepsTask
      ? danger('rejected', entry, explain(`${name} may stay below target`))
      : { ...danger('may-stay-down', entry, explain(`${name} may stay down`)), cause: REJECTED },
  ]
}

const REJECTED: RiskCause = {
  one: 'the other nodes rejected its version',
  many: 'the other nodes rejected their versions',
}

/**
 * The risk that the new tasks of a service get no address: Swarm gives a freed one to any task that waits. A plan presumes
 * that networks have room. `result`: the harm if it happens.
 * Source: moby/swarmkit manager/allocator/network.go (procTasksNetwork)
 */
export function findAddressRace({ service, slots }: ClusterService, result: string, cluster: Cluster): readonly Risk[] {
  const queues = findAddressQueues(cluster)
  if (queues.size === 0) return []
  const networkIds = new Set(slots.flatMap(({ runningTasks }) => runningTasks.flatMap(task => task.networkIds)))
  const rivals = [...networkIds].flatMap(id => queues.get(id) ?? []).filter(({ id }) => id !== service.id)
  if (rivals.length === 0) return []
  const names = formatList([...new Set(rivals.map(({ name }) => name))], MAX_SHOWN_NAMES)
  const clause = `may ${result}: a network is full, and ${names} may take the next free address`
  return [{ ...danger('no-address', service, `${service.name} ${clause}`), clause }]
}

/** The `result` of `findAddressRace` if the old task stops first. */
export const formatLastingHarm = (keepsTask: boolean): string => (keepsTask ? 'stay below target' : 'stay down')

/** The risk that new tasks of a service get another operating system than all its earlier tasks. */
export function findOtherSystem(entry: ClusterService, listNodeIds: PossibleNodes, cluster: Cluster): readonly Risk[] {
  const [used, ...others] = mayChangeSystem(entry, cluster) ? listUsedSystems(entry, cluster) : []
  if (used === undefined || others.length > 0) return []
  const nodes = listNodeIds().flatMap(id => cluster.nodeById.get(id) ?? [])
  const foreign = nodes.filter(({ node }) => ![used, ''].includes(node.platform.os))
  const [system] = listSystems(foreign)
  if (system === undefined) return []
  const place = `${formatNames(foreign.map(({ name }) => name))} (${capitalise(system)})`
  const clause = `may fail on ${place}; earlier tasks ran only on ${capitalise(used)}. Add the constraint ${formatSystemConstraint(used)}`
  return [createClauseRisk('warning', 'other-system', entry.service, clause)]
}
