import { formatNames, formatRepeatedNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findBindings } from '../../swarm/cluster/node-bindings.ts'
import { formatNamedObstacles } from '../../swarm/cluster/pending-tasks.ts'
import { findAllowedNodes, findEligibleNodes } from '../../swarm/cluster/placement.ts'
import { hasUsedAllRestarts } from '../../swarm/cluster/replacement.ts'
import { findCurrentTask } from '../../swarm/cluster/slot-task.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import { describeClosedPorts } from '../data/moved-bindings.ts'
import { dropImpliedRisks } from '../risks/find-new-risks.ts'
import { type Risk, type RiskCause, warning } from '../risks/risk.ts'
import {
  describeFailingSuccessor,
  describeLastingShortage,
  describeOutage,
  describeOutageWithNodes,
  explainRestartPolicy,
  explainTie,
  FAILING_TASKS,
  findOtherSystem,
  findRejection,
} from '../risks/service-risks.ts'
import { type Consequence, guess, info } from './consequence.ts'
import { checkOtherNodes, findRoomElsewhere } from './open-nodes.ts'
import { findExpelled, hasFailingSuccessor, mayBeRunning, type TaskOnNode, tasksOnNode } from './tasks-on-node.ts'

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
  const tasks = nodes.flatMap(node => {
    const { moving, lost } = tasksOnNode(node, cluster)
    return [...moving, ...lost]
  })
  const closed = new Set(nodes.map(({ node }) => node.id))
  const outcomes = [...Map.groupBy(tasks, ({ service }) => service)].map(([entry, own]) =>
    predictOutcome(entry, own, { closed, cluster, reason }),
  )
  const moving = outcomes.flatMap(outcome => outcome.moving)
  const running = moving.filter(mayBeRunning).map(({ service }) => service)
  const runs = running.filter(({ kind }) => kind !== 'server')
  const startFirst = running.filter(
    ({ kind, service }) => kind === 'server' && service.settings.updateConfig.order === 'start-first',
  )
  const moved = listNames(moving.map(({ service }) => service))
  return [
    ...dropImpliedRisks(outcomes.flatMap(({ risks }) => risks)).map(guess),
    ...explainGlobalOutages(nodes, cluster, reason),
    ...(moved.length === 0
      ? []
      : [
          guess(
            info(
              max => `Moves ${formatCount(moved.length, 'task')} to other nodes: ${formatRepeatedNames(moved, max)}`,
            ),
          ),
        ]),
    ...(runs.length === 0
      ? []
      : [
          warning(
            'stops-run',
            runs,
            max =>
              `Stops the current run of ${formatNames(listNames(runs), max)}, which starts again from the beginning`,
          ),
        ]),
    ...(startFirst.length === 0
      ? []
      : [
          info(
            max =>
              `Stops old tasks before new ones start, despite start-first: ${formatNames(listNames(startFirst), max)}`,
          ),
        ]),
  ]
}

const listNames = (services: readonly ClusterService[]): readonly string[] =>
  services.map(({ service }) => service.name)

/**
 * The services that stay down or short if nodes stop meeting their constraints. The nodes count together, because one
 * may be the only alternative to another. `changed`: the nodes as they are afterwards.
 */
export function explainStrandedTasks(changed: readonly Node[], cluster: Cluster): readonly Consequence[] {
  const tasks = changed.flatMap(node => {
    const entry = cluster.nodeById.get(node.id)
    const { moving = [], lost = [] } = entry === undefined ? {} : findExpelled(node, entry, cluster)
    return [...moving, ...lost]
  })
  return [...Map.groupBy(tasks, ({ service }) => service)].flatMap(([entry, own]) => {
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

/** `moving`: the tasks that get a successor. */
type Outcome = { readonly moving: readonly TaskOnNode[]; readonly risks: readonly Risk[] }

/**
 * The old task stops before its successor starts, whatever the service's update order says. A service without tasks on
 * other nodes is down in between.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go
 */
function predictOutcome(entry: ClusterService, tasks: readonly TaskOnNode[], eviction: Eviction): Outcome {
  const { closed, cluster, reason } = eviction
  const { service, slots, desired, kind } = entry
  const staying = slots.filter(slot => slot.isRunning && !closed.has(findCurrentTask(slot)?.nodeId ?? '')).length
  const replaced = tasks.filter(
    ({ task }) => service.restartCondition !== 'none' && !hasUsedAllRestarts(task, entry, cluster.snapshot.takenAt),
  )
  const moving =
    reason === 'drain' ? replaced.slice(0, findRoomElsewhere(service, closed, 'stop-first', cluster).room) : replaced
  const outdated = moving.filter(task => hasFailingSuccessor(task, cluster))
  const risks: Risk[] = []
  if (moving.length < tasks.length) {
    const cause = replaced.length < tasks.length ? explainRestartPolicy(service) : explainLackOfRoom(entry, eviction)
    risks.push(describeLastingShortage(service, { running: staying + moving.length, desired }, cause))
  }
  if (outdated.length > 0) risks.push(describeFailingSuccessor(entry, listNodeNames(outdated, cluster)))
  if (!moving.some(mayBeRunning)) return { moving, risks }
  if (kind === 'server' && staying === 0) {
    risks.push(
      outdated.length > 0
        ? describeLastingShortage(service, { running: 0, desired }, FAILING_TASKS)
        : describeGap(entry, moving, eviction),
    )
  }
  return { moving, risks: [...risks, ...findStartRisksElsewhere(entry, staying > 0, eviction)] }
}

/** The time until the successors of the last running tasks run. */
function describeGap(entry: ClusterService, tasks: readonly TaskOnNode[], { closed, cluster, reason }: Eviction): Risk {
  const waitsForNode = reason === 'restart' && checkOtherNodes(entry.service, closed, cluster) !== 'open'
  return waitsForNode
    ? describeOutageWithNodes(entry, listNodeNames(tasks, cluster))
    : describeOutage(entry.service, 0, entry.service.settings.stopGraceMs)
}

function findStartRisksElsewhere(
  entry: ClusterService,
  keepsTask: boolean,
  { closed, cluster }: Eviction,
): readonly Risk[] {
  const listNodeIds = () =>
    findRoomElsewhere(entry.service, closed, 'stop-first', cluster).nodes.flatMap(({ node, obstacle }) =>
      obstacle === null ? node.node.id : [],
    )
  return [...findRejection(entry, listNodeIds, keepsTask, cluster), ...findOtherSystem(entry, listNodeIds, cluster)]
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
