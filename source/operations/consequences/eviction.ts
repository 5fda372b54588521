/*
 * Predicts what happens to services when nodes stop their tasks. The *evicted* tasks are those of replicated services on
 * these nodes. An evicted task is *moving* if it gets a successor. The *staying* tasks run on other nodes.
 */

import { formatNames, formatRepeatedNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findBindings } from '../../swarm/cluster/placement/node-bindings.ts'
import { formatNamedObstacles } from '../../swarm/cluster/placement/pending-tasks.ts'
import { findAllowedNodes, findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { hasUsedAllRestarts } from '../../swarm/cluster/placement/replacement.ts'
import { findCurrentTask } from '../../swarm/cluster/slots/slot-task.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import { describeClosedPorts } from '../data/moved-bindings.ts'
import { explainSlowStop } from '../data/shared-writes.ts'
import { dropImpliedRisks } from '../risks/find-new-risks.ts'
import { type Risk, type RiskCause, warning } from '../risks/risk.ts'
import {
  describeFailingSuccessor,
  describeLastingShortage,
  describeOutageWithNodes,
  explainRestartPolicy,
  explainTie,
  FAILING_TASKS,
  findAddressRace,
  findOtherSystem,
  findRejection,
  formatLastingHarm,
  guessOutage,
} from '../risks/service-risks.ts'
import { type Consequence, guess, info } from './consequence.ts'
import { checkOtherNodes, findRoomElsewhere } from './open-nodes.ts'
import {
  findExpelled,
  hasFailingSuccessor,
  mayBeRunning,
  type TaskOnNode,
  type TasksOnNode,
  tasksOnNode,
} from './tasks-on-node.ts'

/** After a `drain` the nodes take no tasks. After a `restart` they take them again. */
type Reason = 'drain' | 'restart'

/**
 * The consequences for the services with tasks on nodes that stop them. Each service is checked alone, as if
 * no other one needed the same room. The plan shows which node gets which task.
 */
export function explainEviction(
  nodes: readonly ClusterNode[],
  cluster: Cluster,
  reason: Reason,
): readonly Consequence[] {
  const evicted = nodes.flatMap(node => listEvicted(tasksOnNode(node, cluster)))
  const closed = new Set(nodes.map(({ node }) => node.id))
  const outcomes = [...Map.groupBy(evicted, ({ service }) => service)].map(([entry, own]) =>
    predictOutcome(entry, own, { closed, cluster, reason }),
  )
  const moving = outcomes.flatMap(outcome => outcome.moving)
  return [
    ...dropImpliedRisks(outcomes.flatMap(({ risks }) => risks)).map(guess),
    ...explainGlobalOutages(nodes, cluster, reason),
    ...explainMoves(moving),
    ...explainInterruptedWork(moving),
    ...explainIgnoredStartFirst(moving),
    ...[...new Set(reason === 'drain' ? listRunningServices(moving) : [])].flatMap(entry =>
      explainSlowStop(entry, null, cluster),
    ),
  ]
}

const listEvicted = ({ moving, lost }: TasksOnNode): readonly TaskOnNode[] => [...moving, ...lost]

function explainMoves(moving: readonly TaskOnNode[]): readonly Consequence[] {
  if (moving.length === 0) return []
  const names = listNames(moving.map(({ service }) => service))
  return [
    guess(info(max => `Moves ${formatCount(names.length, 'task')} to other nodes: ${formatRepeatedNames(names, max)}`)),
  ]
}

/** Covers the tasks that are meant to end, such as a backup. */
function explainInterruptedWork(moving: readonly TaskOnNode[]): readonly Consequence[] {
  const services = listRunningServices(moving).filter(({ kind }) => kind !== 'server')
  const explain = (max: number): string =>
    `Stops the current run of ${formatNames(listNames(services), max)}, which starts again from the beginning`
  return services.length === 0 ? [] : [warning('stops-run', services, explain)]
}

function explainIgnoredStartFirst(moving: readonly TaskOnNode[]): readonly Consequence[] {
  const services = listRunningServices(moving).filter(
    ({ kind, service }) => kind === 'server' && service.settings.updateConfig.order === 'start-first',
  )
  const explain = (max: number): string =>
    `Stops old tasks before new ones start, despite start-first: ${formatNames(listNames(services), max)}`
  return services.length === 0 ? [] : [info(explain)]
}

/** The service of each task that may be running. */
const listRunningServices = (tasks: readonly TaskOnNode[]): readonly ClusterService[] =>
  tasks.filter(mayBeRunning).map(({ service }) => service)

const listNames = (services: readonly ClusterService[]): readonly string[] =>
  services.map(({ service }) => service.name)

/**
 * The services that stay down or short if nodes stop meeting their constraints. The nodes count together, because one
 * may be the only alternative to another. `changed`: the nodes as they are afterwards.
 */
export function explainStrandedTasks(changed: readonly Node[], cluster: Cluster): readonly Consequence[] {
  const evicted = changed.flatMap(node => {
    const entry = cluster.nodeById.get(node.id)
    return entry === undefined ? [] : listEvicted(findExpelled(node, entry, cluster))
  })
  return [...Map.groupBy(evicted, ({ service }) => service)].flatMap(([entry, own]) => {
    const isExcluded = (node: Node): boolean => findAllowedNodes(entry.service, [{ node }]).length === 0
    const closed = new Set(changed.filter(isExcluded).map(({ id }) => id))
    const { risks } = predictOutcome(entry, own, { closed, cluster, reason: 'drain' })
    return risks.filter(({ kind }) => kind === 'stays-down' || kind === 'stays-short').map(guess)
  })
}

/** Covers global services that run only on these nodes, or have a host port. In a plan, their tasks end as intended. */
function explainGlobalOutages(nodes: readonly ClusterNode[], cluster: Cluster, reason: Reason): readonly Risk[] {
  const running = nodes.flatMap(node => tasksOnNode(node, cluster).global).filter(mayBeRunning)
  return [...Map.groupBy(running, ({ service }) => service)].flatMap(([entry, tasks]) => {
    if (entry.kind !== 'server') return []
    if (tasks.length < entry.running) {
      const { ports } = findBindings(entry, cluster)
      return ports.length === 0 ? [] : describeClosedPorts(entry.service, ports, listNodeNames(tasks, cluster), true)
    }
    if (reason === 'restart') return describeOutageWithNodes(entry, listNodeNames(tasks, cluster))
    const cause = tasks.length < entry.desired ? null : explainTie(nodes.length)
    return describeLastingShortage(entry.service, { running: 0, desired: entry.desired }, cause)
  })
}

const listNodeNames = (tasks: readonly TaskOnNode[], cluster: Cluster): readonly string[] => [
  ...new Set(tasks.map(({ task }) => formatNodeName(task.nodeId, cluster))),
]

/** `closed`: the IDs of the nodes. */
type Eviction = { readonly closed: ReadonlySet<string>; readonly cluster: Cluster; readonly reason: Reason }

type Outcome = { readonly moving: readonly TaskOnNode[]; readonly risks: readonly Risk[] }

/**
 * The old task stops before its successor starts, whatever the service's update order says. A service without tasks on
 * other nodes is down in between.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go
 */
function predictOutcome(entry: ClusterService, evicted: readonly TaskOnNode[], eviction: Eviction): Outcome {
  const { closed, cluster, reason } = eviction
  const { service, slots, desired, kind } = entry
  const staying = slots.filter(slot => slot.isRunning && !closed.has(findCurrentTask(slot)?.nodeId ?? '')).length
  const canRestart = ({ task }: TaskOnNode): boolean =>
    service.restartCondition !== 'none' && !hasUsedAllRestarts(task, entry, cluster.snapshot.takenAt)
  const room = reason === 'drain' ? findRoomElsewhere(service, closed, 'stop-first', cluster).room : evicted.length
  const moving = evicted.filter(canRestart).slice(0, room)
  const risks: Risk[] = []
  if (moving.length < evicted.length) {
    const cause = evicted.every(canRestart) ? explainLackOfRoom(entry, eviction) : explainRestartPolicy(service)
    risks.push(describeLastingShortage(service, { running: staying + moving.length, desired }, cause))
  }
  const movingToFailure = moving.filter(task => hasFailingSuccessor(task, cluster))
  if (movingToFailure.length > 0) risks.push(describeFailingSuccessor(entry, listNodeNames(movingToFailure, cluster)))
  if (!moving.some(mayBeRunning)) return { moving, risks }
  if (kind === 'server' && staying === 0) {
    risks.push(
      movingToFailure.length > 0
        ? describeLastingShortage(service, { running: 0, desired }, FAILING_TASKS)
        : describeGap(entry, moving, eviction),
    )
  }
  return { moving, risks: [...risks, ...findStartRisksElsewhere(entry, staying > 0, eviction)] }
}

/** The time until the successors of the last running tasks run. */
function describeGap(
  entry: ClusterService,
  moving: readonly TaskOnNode[],
  { closed, cluster, reason }: Eviction,
): Risk {
  const waitsForNode = reason === 'restart' && checkOtherNodes(entry.service, closed, cluster) !== 'open'
  return waitsForNode ? describeOutageWithNodes(entry, listNodeNames(moving, cluster)) : guessOutage(entry)
}

function findStartRisksElsewhere(
  entry: ClusterService,
  hasStayingTask: boolean,
  { closed, cluster }: Eviction,
): readonly Risk[] {
  const listNodeIds = () =>
    findRoomElsewhere(entry.service, closed, 'stop-first', cluster).nodes.flatMap(({ node, obstacle }) =>
      obstacle === null ? node.node.id : [],
    )
  return [
    ...findRejection(entry, entry.service, listNodeIds, hasStayingTask, cluster),
    ...findAddressRace(entry, formatLastingHarm(hasStayingTask), cluster),
    ...findOtherSystem(entry, listNodeIds, cluster),
  ]
}

/** `null` if some of the tasks fit. Only a plan shows the obstacle of the others. */
function explainLackOfRoom({ service }: ClusterService, { closed, cluster }: Eviction): RiskCause | null {
  if (checkOtherNodes(service, closed, cluster) === 'none') return explainTie(closed.size)
  const { nodes, room } = findRoomElsewhere(service, closed, 'stop-first', cluster)
  const eligible = new Set(findEligibleNodes(service, cluster.nodes))
  const obstacles = nodes.flatMap(({ node, obstacle }) =>
    obstacle && eligible.has(node) ? { name: node.name, obstacle } : [],
  )
  const cause = room > 0 ? null : formatNamedObstacles(obstacles)
  return cause === null ? null : { one: cause, many: cause }
}
