import { formatList, formatNames, formatRepeatedNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService, QuorumMember } from '../swarm/cluster/cluster.ts'
import { isLive } from '../swarm/rules/task-states.ts'
import { type AvailabilityChange, defineAvailabilityChange } from './changes/availability.ts'
import { type Consequence, danger, guess, info, remark, warning } from './consequences/consequence.ts'
import { checkOtherNodes, findOpenNodes, findOtherOpenNodes } from './consequences/open-nodes.ts'
import {
  findNextRuns,
  listAllTasks,
  type TaskOnNode,
  type TasksOnNode,
  tasksOnNode,
} from './consequences/tasks-on-node.ts'
import { formatTolerance, toleranceWithoutHosts } from './consequences/tolerance.ts'
import { findDataLeftBehind } from './data/data-effect.ts'
import type { OperationDefinition } from './definition.ts'
import { followDrain } from './progress/follow-drain.ts'

export type Drain = { readonly kind: 'drain' } & AvailabilityChange

export const drain: OperationDefinition<Drain> = {
  ...defineAvailabilityChange('drain', followDrain),
  title: ({ name }) => `Drain ${name}?`,
  consequences: (_, node, cluster) => explainDrain(node, cluster),
  consequencesTogether: explainDrains,
  data: (_, node, context) => {
    const { moving, global } = tasksOnNode(node, context.cluster)
    return findDataLeftBehind([...moving, ...global], node, 'waits', context)
  },
  mayStopTasks: (_, node, cluster) => {
    const { moving, lost, global } = tasksOnNode(node, cluster)
    return moving.length + lost.length + global.length > 0
  },
  closesNode: true,
}

/** The plan shows which node gets which task. */
export function explainDrain(node: ClusterNode, cluster: Cluster): readonly Consequence[] {
  return [...explainTasksOf(node, [node], cluster), ...explainShutdown([node], cluster), explainContainers([node])]
}

/** Explains a drain of several nodes, without the `info` lines of each node: they would be many similar lines. */
function explainDrains(nodes: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  return [
    ...explainShutdown(nodes, cluster),
    ...nodes.flatMap(node => explainTasksOf(node, nodes, cluster)).filter(({ weight }) => weight !== 'info'),
    explainContainers(nodes),
  ]
}

const explainContainers = (nodes: readonly ClusterNode[]): Consequence =>
  remark(`Containers started outside the swarm keep running on ${formatList(nodes.map(({ name }) => name))}`)

function explainTasksOf(node: ClusterNode, drained: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  const tasks = tasksOnNode(node, cluster)
  const nextRuns = findNextRuns(node, cluster)
  const tied = findTied(tasks.moving, drained, cluster)
  const others = { ...tasks, moving: tasks.moving.filter(task => !tied.includes(task)) }
  return [
    ...explainMissingRoom(node, tasks, cluster),
    ...explainTasks(
      tied,
      text => guess(danger(text)),
      count =>
        `Stops ${count} until ${node.name} is active again, since no other node can run ${tied.length === 1 ? 'it' : 'them'}`,
    ),
    ...(tied.length + nextRuns.length > 0 && tied.length === listAllTasks(tasks).length
      ? []
      : explainOtherTasks(others)),
    ...explainGaps(node, others, cluster),
    ...explainNextRuns(node, nextRuns, findTied(nextRuns, drained, cluster)),
  ]
}

/** A plan ends before these runs are due, so it does not show them. */
function explainNextRuns(
  { name }: ClusterNode,
  nextRuns: readonly TaskOnNode[],
  tied: readonly TaskOnNode[],
): readonly Consequence[] {
  const free = nextRuns.filter(task => !tied.includes(task))
  return [
    ...(tied.length === 0
      ? []
      : [warning(`The next run of ${formatNames(serviceNames(tied))} can't start until ${name} is active again`)]),
    ...(free.length === 0
      ? []
      : [
          info(`The next run of ${formatNames(serviceNames(free))} starts on another node if ${name} is still drained`),
        ]),
  ]
}

/** Tasks that no other node can run. If no other node is open at all, `explainMissingRoom` covers all tasks. */
function findTied(
  moving: readonly TaskOnNode[],
  drained: readonly ClusterNode[],
  cluster: Cluster,
): readonly TaskOnNode[] {
  const closed = new Set(drained.map(({ node }) => node.id))
  if (findOpenNodes(cluster).every(({ node }) => closed.has(node.id))) return []
  const services = new Set(moving.map(({ service }) => service))
  const tied = new Set([...services].filter(({ service }) => checkOtherNodes(service, closed, cluster) === 'none'))
  return moving.filter(({ service }) => tied.has(service))
}

function explainMissingRoom(node: ClusterNode, { moving }: TasksOnNode, cluster: Cluster): readonly Consequence[] {
  if (findOtherOpenNodes(node, cluster).length > 0) return []
  const effect = moving.length === 0 ? 'no task can start' : 'stopped tasks stay pending'
  return [guess(danger(`No other node is ready and active: ${effect} until one is`))]
}

function explainOtherTasks({ moving, lost, global, jobs }: TasksOnNode): readonly Consequence[] {
  if (moving.length + lost.length + global.length + jobs.length === 0)
    return [guess(info('No service has a task on this node'))]
  return [
    ...explainTasks(
      moving,
      text => guess(info(text)),
      count => `Moves ${count} to other nodes`,
    ),
    ...explainTasks(
      lost,
      text => guess(danger(text)),
      count => `Stops ${count} for good, since the restart condition is none`,
    ),
    ...explainTasks(
      global,
      text => guess(info(text)),
      count => `Stops ${count} of global services while the node is drained`,
    ),
    ...explainTasks(jobs, info, count => `Leaves ${count} of jobs running here`),
  ]
}

function explainTasks(
  tasks: readonly TaskOnNode[],
  weigh: (text: string) => Consequence,
  formatEffect: (count: string) => string,
): readonly Consequence[] {
  return tasks.length === 0
    ? []
    : [weigh(`${formatEffect(formatCount(tasks.length, 'task'))}: ${formatRepeatedNames(serviceNames(tasks))}`)]
}

/**
 * A drain stops the old task before its successor starts, whatever the service's update order says
 * (moby/swarmkit manager/orchestrator/restart/restart.go). A service without tasks on other nodes is down in between.
 */
function explainGaps(node: ClusterNode, { moving }: TasksOnNode, cluster: Cluster): readonly Consequence[] {
  const active = moving.filter(({ task }) => task.state === 'running')
  const running = active.filter(({ service }) => service.kind === 'server')
  const runs = active.filter(({ service }) => service.kind !== 'server')
  const interrupted = running.filter(({ service }) => !runsElsewhere(service, node, cluster))
  const startFirst = running.filter(({ service }) => service.service.settings.updateConfig.order === 'start-first')
  return [
    ...(interrupted.length === 0
      ? []
      : [
          guess(
            warning(
              `Down for a moment, since no other node runs a task of it: ${formatNames(serviceNames(interrupted))}`,
            ),
          ),
        ]),
    ...(runs.length === 0
      ? []
      : [
          warning(`Stops the current run of ${formatNames(serviceNames(runs))}, which starts again from the beginning`),
        ]),
    ...(startFirst.length === 0
      ? []
      : [info(`Stops old tasks before new ones start, despite start-first: ${formatNames(serviceNames(startFirst))}`)]),
  ]
}

const runsElsewhere = ({ slots }: ClusterService, { node }: ClusterNode, { nodeById }: Cluster): boolean =>
  slots
    .flatMap(({ tasks }) => tasks)
    .some(
      task =>
        task.nodeId !== node.id &&
        task.state === 'running' &&
        isLive(task.desired) &&
        nodeById.get(task.nodeId)?.node.state !== 'down',
    )

const serviceNames = (tasks: readonly TaskOnNode[]): readonly string[] =>
  tasks.map(({ service }) => service.service.name)

/** Explains the next step of many drains: the machine is switched off. A drained manager still votes in the raft. */
function explainShutdown(nodes: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  const ids = new Set(nodes.map(({ node }) => node.id))
  const members = cluster.quorum.members.filter(({ nodeId }) => ids.has(nodeId))
  const unreachable = members.filter(({ canVote }) => !canVote)
  return [
    ...unreachable.map(({ name, successor }) =>
      successor === null
        ? warning(`${name} stays a manager. It is unreachable, and counts against the majority until you demote it.`)
        : danger(`${name} is an old entry. Its machine runs as ${successor.name}, which this does not drain.`),
    ),
    ...explainMembers(
      members.filter(({ canVote }) => canVote),
      cluster,
    ),
    ...nodes
      .filter(({ isSelf }) => isSelf)
      .map(({ name }) => warning(`You are connected to ${name}: if you switch it off, you need another manager`)),
  ]
}

function explainMembers(members: readonly QuorumMember[], { quorum }: Cluster): readonly Consequence[] {
  const [first, ...others] = members
  if (first === undefined) return []
  const isOne = others.length === 0
  const stays = `${formatList(members.map(({ name }) => name))} ${isOne ? 'stays a manager' : 'stay managers'}`
  if (quorum.members.length === 1) {
    return [danger(`${stays}, the only one: while it is off, you can't see or change the swarm`)]
  }
  const after = toleranceWithoutHosts(quorum, members)
  const them = isOne ? 'it' : 'them all'
  if (after.canLose < 0) return [danger(`${stays}. Switching ${them} off loses the quorum: ${formatTolerance(after)}`)]
  return [
    (after.canLose === 0 ? danger : info)(`${stays}. If you switch ${them} off: ${formatTolerance(after)}`),
    ...members
      .filter(({ isLeader }) => isLeader)
      .map(({ name }) =>
        warning(`${name} is the leader: if you switch it off, the swarm has no leader for 10 to 20 s`),
      ),
  ]
}
