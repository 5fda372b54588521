import { formatAlternatives, formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import type { BindingSettings } from '../../swarm/cluster/placement/node-bindings.ts'
import {
  findBindings,
  formatHostPorts,
  isWorkerEntry,
  mayLoseManager,
} from '../../swarm/cluster/placement/node-bindings.ts'
import { findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import type { RiskSubject } from '../consequences/consequence.ts'
import { guess } from '../consequences/consequence.ts'
import { createClauseRisk, note, type Risk, warning } from '../risks/risk.ts'
import type { TasksLeavingData } from './explain-data-loss.ts'
import { offerTieBeforeMove } from './explain-data-loss.ts'

/** The tasks of one service that may start on other nodes. */
type BindingMove = Pick<TasksLeavingData, 'data' | 'from' | 'isCertain' | 'whenTied'> & {
  /** The other nodes that they may get. */
  readonly to: readonly ClusterNode[]
  readonly isOnlyTask: boolean
  /** Left out if the service stays the same. */
  readonly next?: BindingSettings | undefined
}

/** Explains what a move does to host ports and to a manager's socket. `explain-data-loss.ts` has the data. */
export function explainMovedBindings(move: BindingMove, cluster: Cluster): readonly Risk[] {
  const entry = cluster.serviceById.get(move.data.id)
  if (entry === undefined || move.to.length === 0) return []
  const { ports, needsManager } = findBindings(entry, cluster, move.next)
  // `explainNewPlacement` covers a service that no worker could run before.
  const workers = needsManager && mayLoseManager(entry, cluster) ? move.to.filter(isWorkerEntry) : []
  // A tie to the old node may contradict the new constraints.
  const hasNewConstraint = move.next?.constraints.some(one => !entry.service.constraints.includes(one))
  return [
    ...explainPorts(hasNewConstraint ? { ...move, whenTied: 'lost' } : move, ports),
    ...explainWorkerSocket(entry, workers),
  ]
}

/** The same by the last reading. */
export const guessMovedBindings = (groups: readonly TasksLeavingData[], cluster: Cluster): readonly Risk[] =>
  groups.flatMap(group => {
    const { data, from, next = cluster.serviceById.get(data.id)?.service } = group
    const to =
      next === undefined ? [] : findEligibleNodes(next, cluster.nodes).filter(({ name }) => !from.includes(name))
    return explainMovedBindings({ ...group, to, isOnlyTask: data.desiredTasks <= 1 }, cluster).map(guess)
  })

function explainPorts(move: BindingMove, ports: readonly string[]): readonly Risk[] {
  const { data, from, to, isCertain, isOnlyTask } = move
  if (ports.length === 0 || from.length === 0) return []
  if (!isOnlyTask) return [describeClosedPorts(data, ports, from, isCertain)]
  const where = formatAlternatives(to.map(({ name }) => name))
  const clause = `${formatPortsWithVerb(ports, 'move', isCertain)} from ${formatList(from)} to ${where}`
  // The return to its data is a repair.
  const weight = where === data.home ? 'info' : 'danger'
  // The risk to its data has the same remedy.
  const remedy = data.persistentMounts.length > 0 ? {} : offerTieBeforeMove(move)
  return [{ ...createClauseRisk(weight, 'port-moves', data, clause), isCertain, ...remedy }]
}

/** For a service that keeps tasks on other nodes. `nodes`: their names. */
export function describeClosedPorts(
  service: RiskSubject,
  ports: readonly string[],
  nodes: readonly string[],
  isCertain: boolean,
): Risk {
  const where = isCertain ? formatList(nodes) : formatAlternatives(nodes)
  return note('port-closes', service, `${service.name}: ${formatPortsWithVerb(ports, 'close', isCertain)} on ${where}`)
}

/** `port 443 moves`, `ports 80 and 443 may move`. */
export function formatPortsWithVerb(ports: readonly string[], verb: 'move' | 'close', isCertain: boolean): string {
  const certain = ports.length === 1 ? `${verb}s` : verb
  return `${formatHostPorts(ports)} ${isCertain ? certain : `may ${verb}`}`
}

export const FOLLOW_HOST_PORT =
  'Its host port moves with its task: put a load balancer or a floating address in front of the nodes that may run it'

export const WORKER_SOCKET = "a worker's Docker socket can't read the swarm"

/** A guess, because some programs need only their own engine. Empty without workers. */
export function explainWorkerSocket(
  entry: ClusterService,
  workers: readonly { readonly name: string }[],
): readonly Risk[] {
  if (workers.length === 0) return []
  const clause = `may stop working on ${formatAlternatives(workers.map(({ name }) => name))}: ${WORKER_SOCKET}`
  const cause = { one: WORKER_SOCKET, many: WORKER_SOCKET }
  return [{ ...warning('worker-socket', entry, `${entry.service.name} ${clause}`), clause, cause }]
}
