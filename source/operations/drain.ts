import { sum } from '../basics/amounts.ts'
import { formatList, formatNames, formatRepeatedNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterNode, QuorumMember } from '../swarm/cluster/cluster.ts'
import { type AvailabilityChange, defineAvailabilityChange } from './changes/availability.ts'
import { type Consequence, guess, info, toDetailLine } from './consequences/consequence.ts'
import { explainEviction } from './consequences/eviction.ts'
import { explainRepeatedJobs } from './consequences/new-leader.ts'
import { checkOtherNodes, findOpenNodes } from './consequences/open-nodes.ts'
import { findNextRuns, listAllTasks, type TaskOnNode, tasksOnNode } from './consequences/tasks-on-node.ts'
import { formatTolerance, toleranceWithoutHosts } from './consequences/tolerance.ts'
import { findDataLeftBehind } from './data/data-effect.ts'
import type { OperationDefinition } from './definition.ts'
import { listMaintainedManagers } from './maintenance/lock.ts'
import { followDrain } from './progress/follow-drain.ts'
import { danger, isRisk, note, SWARM, sideNote, warning } from './risks/risk.ts'

export type Drain = { readonly kind: 'drain' } & AvailabilityChange

export const drain: OperationDefinition<Drain> = {
  ...defineAvailabilityChange('drain', followDrain),
  title: ({ name }) => `Drain ${name}?`,
  consequences: (_, node, cluster) => explainDrains([node], cluster),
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

/** The consequences that the reading shows. The plan adds which node gets which task. */
export function explainDrains(nodes: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  const tasks = nodes.map(node => tasksOnNode(node, cluster))
  const nextRuns = nodes.flatMap(node => findNextRuns(node, cluster))
  const closed = new Set(nodes.map(({ node }) => node.id))
  const names = nodes.map(({ name }) => name)
  const stopping = sum(nodes.map(node => node.stopping))
  const isEmpty = stopping + nextRuns.length === 0 && tasks.every(own => listAllTasks(own).length === 0)
  return [
    ...explainEviction(nodes, cluster, 'drain'),
    ...(findOpenNodes(cluster).every(({ node }) => closed.has(node.id))
      ? [danger('no-open-node', SWARM, 'No other node is ready and active: no task can start until one is')]
      : []),
    ...(isEmpty ? [guess(info(`No service has a task on ${nodes.length === 1 ? 'this node' : 'these nodes'}`))] : []),
    ...explainTasks(
      tasks.flatMap(({ global }) => global),
      count => `Stops ${count} of global services while the node is drained`,
    ).map(guess),
    ...explainTasks(
      tasks.flatMap(({ jobs }) => jobs),
      count => `Leaves ${count} of jobs running here`,
    ),
    ...(stopping === 0
      ? []
      : [info(`Waits for ${formatCount(stopping, 'task')} that ${stopping === 1 ? 'is' : 'are'} already stopping`)]),
    ...nodes.flatMap(node => explainNextRuns(node, closed, cluster)),
    ...explainShutdown(nodes, cluster).map(one => (isRisk(one) ? { ...one, assumesShutdown: true } : one)),
    ...nodes
      .flatMap(({ node }) => explainRepeatedJobs(node.id, cluster))
      .map(risk => ({ ...risk, weight: 'info' as const, assumesShutdown: true })),
    toDetailLine(max => `Containers started outside the swarm keep running on ${formatList(names, max)}`),
  ]
}

/** Explains the next runs of timers on this node, because a plan ends before they are due. */
function explainNextRuns(node: ClusterNode, closed: ReadonlySet<string>, cluster: Cluster): readonly Consequence[] {
  const nextRuns = findNextRuns(node, cluster)
  const tied = nextRuns.filter(({ service }) => checkOtherNodes(service.service, closed, cluster) === 'none')
  const free = nextRuns.filter(task => !tied.includes(task))
  const nameRuns = (tasks: readonly TaskOnNode[], max: number): string =>
    `The next run of ${formatNames(serviceNames(tasks), max)}`
  return [
    ...(tied.length === 0
      ? []
      : [
          warning(
            'misses-run',
            tied.map(({ service }) => service),
            max => `${nameRuns(tied, max)} can't start until ${node.name} is active again`,
          ),
        ]),
    ...(free.length === 0
      ? []
      : [info(max => `${nameRuns(free, max)} starts on another node if ${node.name} is still drained`)]),
  ]
}

function explainTasks(tasks: readonly TaskOnNode[], formatEffect: (count: string) => string): readonly Consequence[] {
  const effect = formatEffect(formatCount(tasks.length, 'task'))
  return tasks.length === 0 ? [] : [info(max => `${effect}: ${formatRepeatedNames(serviceNames(tasks), max)}`)]
}

const serviceNames = (tasks: readonly TaskOnNode[]): readonly string[] =>
  tasks.map(({ service }) => service.service.name)

/** Explains the next step of many drains: the machine is switched off. A drained manager still votes in the raft. */
function explainShutdown(nodes: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  const ids = new Set(nodes.map(({ node }) => node.id))
  const members = cluster.quorum.members.filter(({ nodeId }) => ids.has(nodeId))
  const unreachable = members.filter(({ canVote }) => !canVote)
  return [
    ...unreachable.map(({ nodeId: id, name, successor }) =>
      successor === null
        ? warning(
            'missing-vote',
            { id, name },
            `${name} stays a manager. It is unreachable, and counts against the majority until you demote it.`,
          )
        : danger(
            'old-entry',
            { id, name },
            `${name} is an old entry. Its machine runs as ${successor.name}, which this does not drain.`,
          ),
    ),
    ...explainMembers(
      members.filter(({ canVote }) => canVote),
      cluster,
    ),
    ...nodes
      .filter(({ isSelf }) => isSelf)
      .map(node =>
        sideNote(
          'connected',
          node,
          `You are connected to ${node.name}: if you switch it off, you need another manager`,
        ),
      ),
  ]
}

/** Other managers in maintenance count as off. */
function explainMembers(members: readonly QuorumMember[], cluster: Cluster): readonly Consequence[] {
  const { quorum } = cluster
  const [first, ...others] = members
  if (first === undefined) return []
  const isOne = others.length === 0
  const stays = `${formatList(members.map(({ name }) => name))} ${isOne ? 'stays a manager' : 'stay managers'}`
  if (quorum.members.length === 1) {
    return [
      warning('quorum-if-off', SWARM, `${stays}, the only one: while it is off, you can't see or change the swarm`),
    ]
  }
  const maintained = listMaintainedManagers(
    quorum.members.filter(member => !members.includes(member)),
    cluster,
  )
  const after = toleranceWithoutHosts(quorum, [...members, ...maintained])
  const during =
    maintained.length === 0 ? '' : ` during the maintenance of ${formatList(maintained.map(({ name }) => name))}`
  const switched = `${isOne ? 'it' : 'them all'} off${during}`
  if (after.canLose < 0)
    return [
      warning('quorum-if-off', SWARM, `${stays}. Switching ${switched} loses the quorum: ${formatTolerance(after)}`),
    ]
  const tolerance = `If you switch ${switched}: ${formatTolerance(after)}`
  return [
    note(
      'stays-manager',
      members.map(({ nodeId: id, name }) => ({ id, name })),
      stays,
    ),
    after.canLose === 0 ? sideNote('quorum-if-off', SWARM, tolerance) : toDetailLine(tolerance),
    ...members
      .filter(({ isLeader }) => isLeader)
      .map(({ nodeId: id, name }) =>
        sideNote(
          'leader-change',
          { id, name },
          `${name} is the leader: if you switch it off, an election usually takes 10 to 20 s`,
        ),
      ),
  ]
}
