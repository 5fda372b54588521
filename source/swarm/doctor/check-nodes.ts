import { memoize } from '../../basics/memoize.ts'
import { listNames } from '../../basics/name-lists.ts'
import { compareNaturally, formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterNode, JoinedParts } from '../cluster/cluster.ts'
import { findTasksOfRemovedNodes, formatDockerRatio } from '../cluster/docker-format.ts'
import { findMember } from '../cluster/managers/quorum.ts'
import { findNotableNodes } from '../cluster/notable.ts'
import { formatBusyTasks, isDraining } from '../cluster/slots/find-activity.ts'
import { decideActivity } from '../rules/task-activity.ts'
import { isTerminal } from '../rules/task-states.ts'
import type { Service } from '../snapshot/service.ts'
import {
  type CheckResult,
  type DiagnosisContext,
  type Explanations,
  type FindingOf,
  groupIntoFinding,
} from './finding.ts'
import {
  afterComma,
  formatAgeAndOperator,
  formatMaintenance,
  formatMinimumAge,
  formatSubjects,
  nodeSubject,
  type SubjectDetails,
  serviceSubject,
} from './subject.ts'

/** Finds nodes that are not ready and active. */
export function checkNodes(cluster: Cluster, context: DiagnosisContext): readonly CheckResult[] {
  const nodes = findNotableNodes(cluster.nodes)
  const staleNodes = findStaleNodes(cluster.nodes).filter(({ node }) => !findMember(cluster.quorum, node.id)?.canVote)
  const availabilitySinceOf = ({ node }: ClusterNode) =>
    Math.min(context.availabilitySince.get(node.id) ?? Number.POSITIVE_INFINITY, node.updatedAt)
  const subjectsWhere = (
    matches: (node: ClusterNode) => boolean,
    detailsOf: (node: ClusterNode) => SubjectDetails = () => ({}),
  ) => nodes.filter(matches).map(node => nodeSubject(node, detailsOf(node)))
  const downWorkers = nodes.filter(
    entry => isDown(entry) && !entry.isSelf && entry.node.role === 'worker' && !staleNodes.includes(entry),
  )
  return [
    ...groupIntoFinding(
      downWorkers.map(entry => nodeSubject(entry, { since: entry.node.updatedAt })),
      {
        kind: 'node-down',
        severity: 'degraded',
        ...summarizeReplacement(downWorkers, cluster),
      },
    ),
    ...groupIntoFinding(
      subjectsWhere(
        ({ node }) =>
          UNREADY_STATES.has(node.state) &&
          cluster.snapshot.takenAt - node.updatedAt >= UNREADY_FOR_MS &&
          findMember(cluster.quorum, node.id)?.canVote !== false,
        ({ node }) => ({
          detail: node.state,
        }),
      ),
      { kind: 'node-unready', severity: 'degraded' },
    ),
    ...groupIntoFinding(
      staleNodes.map(entry => nodeSubject(entry)),
      { kind: 'dead-double', severity: 'degraded' },
    ),
    ...groupIntoFinding(
      findForgottenDrains(nodes).map(entry => {
        const operator = context.maintainedBy.get(entry.node.id)
        return nodeSubject(entry, {
          since: availabilitySinceOf(entry),
          ...(operator === undefined ? {} : { detail: operator }),
        })
      }),
      { kind: 'node-drained', severity: 'advice' },
    ),
    ...groupIntoFinding(
      subjectsWhere(isDraining, entry => ({ detail: formatBusyTasks(entry) })),
      { kind: 'drained-with-tasks', severity: 'advice' },
    ),
    ...groupIntoFinding(
      subjectsWhere(
        entry => entry.node.availability === 'pause' && !isDown(entry),
        entry => ({ since: availabilitySinceOf(entry) }),
      ),
      { kind: 'node-paused', severity: 'advice' },
    ),
  ]
}

/**
 * Finds different versions of the engine, risky tasks on managers, and tasks that `docker service ls` counts although
 * their node is down or removed.
 */
export const checkNodeSetup = (cluster: JoinedParts): readonly CheckResult[] => [
  ...findMixedEngines(cluster.nodes),
  ...findUnreservedOnManagers(cluster),
  ...findCountedTasksOnDownNodes(cluster),
  ...findCountedTasksOfRemovedNodes(cluster),
]

/** Summarizes how Swarm replaces the tasks of these nodes. */
function summarizeReplacement(downWorkers: readonly ClusterNode[], { serviceById }: Cluster) {
  const tasks = downWorkers.flatMap(entry => entry.tasks)
  const ids = new Set(tasks.map(({ serviceId }) => serviceId))
  const services = [...ids].flatMap(id => serviceById.get(id) ?? []).filter(({ kind }) => kind !== 'job')
  const movable = services.filter(({ service: { mode } }) => mode.kind !== 'global')
  const hasGlobal = movable.length < services.length
  return {
    isReplaced: movable.every(({ isBelowTarget }) => !isBelowTarget),
    modes: !hasGlobal ? ('replicated' as const) : movable.length === 0 ? ('global' as const) : ('mixed' as const),
    hasJobs: tasks.some(({ state, desired }) => desired === 'complete' && !isTerminal(state)),
  }
}

/** After a change of the leader, each node is `unknown` for some seconds. */
const UNREADY_FOR_MS = MINUTE_MS

/** Unreachable managers in these states are reported by `checkManagers`. */
const UNREADY_STATES: ReadonlySet<string> = new Set(['unknown', 'disconnected'])
const isDrained = (entry: ClusterNode): boolean => entry.node.availability === 'drain' && !isDown(entry)
const isDown = ({ node }: ClusterNode): boolean => node.state === 'down'

/** A machine that joins again becomes a new node. Its old node stays Down until it is removed. */
function findStaleNodes(nodes: readonly ClusterNode[]): readonly ClusterNode[] {
  return findNotableNodes(nodes).filter(
    entry => isDown(entry) && !entry.isSelf && isNewer(newestNodeByHostname(nodes).get(entry.node.hostname), entry),
  )
}

/** Returns the new node of a machine that has joined again; null if this node's machine has not. */
export function findRejoinedNode(nodeId: string, { nodes, nodeById, quorum }: Cluster): ClusterNode | null {
  const successor = findMember(quorum, nodeId)?.successor
  if (successor) return nodeById.get(successor.nodeId) ?? null
  const dead = nodeById.get(nodeId)
  const newest = dead === undefined ? undefined : newestNodeByHostname(nodes).get(dead.node.hostname)
  return dead !== undefined && isDown(dead) && newest !== undefined && isNewer(newest, dead) ? newest : null
}

const isNewer = (node: ClusterNode | undefined, dead: ClusterNode): boolean =>
  node !== undefined && node.node.createdAt >= dead.node.createdAt

const newestNodeByHostname = memoize((nodes: readonly ClusterNode[]): ReadonlyMap<string, ClusterNode> => {
  const connected = nodes.filter(entry => !isDown(entry) && entry.node.hostname !== '')
  return new Map(
    connected.toSorted((a, b) => a.node.createdAt - b.node.createdAt).map(entry => [entry.node.hostname, entry]),
  )
})

/** If all managers are drained, they are ignored: Docker recommends managers without tasks. */
function findForgottenDrains(nodes: readonly ClusterNode[]): readonly ClusterNode[] {
  const managers = nodes.filter(({ node }) => node.role === 'manager')
  const areAllManagersDrained = managers.every(({ node }) => node.availability === 'drain')
  return nodes.filter(
    entry => isDrained(entry) && !isDraining(entry) && !(areAllManagersDrained && entry.node.role === 'manager'),
  )
}

/** Compares with the version that most nodes run; with the newer one if two versions are equally common. */
function findMixedEngines(nodes: readonly ClusterNode[]): readonly CheckResult[] {
  const up = nodes.filter(entry => !isDown(entry) && entry.node.engineVersion !== '')
  const byVersion = Map.groupBy(up, ({ node }) => node.engineVersion)
  const [usual, ...others] = [...byVersion].toSorted(
    ([version, nodesWithVersion], [other, others]) =>
      others.length - nodesWithVersion.length || compareNaturally(other, version),
  )
  if (usual === undefined || others.length === 0) return []
  return groupIntoFinding(
    up.flatMap(entry =>
      entry.node.engineVersion === usual[0] ? [] : [nodeSubject(entry, { detail: entry.node.engineVersion })],
    ),
    { kind: 'mixed-engines', severity: 'advice', usualVersion: usual[0] },
  )
}

/** With only one node, services have no other place to run. */
function findUnreservedOnManagers({ nodes, serviceById }: JoinedParts): readonly CheckResult[] {
  if (nodes.length < 2) return []
  const managers = findNotableNodes(nodes).flatMap(entry => {
    if (entry.node.manager === null || isDown(entry)) return []
    const unbounded = new Map<string, string>()
    for (const task of entry.tasks) {
      if (decideActivity(task, entry.isAbsent) !== 'running' || unbounded.has(task.serviceId)) continue
      const service = serviceById.get(task.serviceId)?.service
      if (service !== undefined && isUnbounded(service)) unbounded.set(service.id, service.name)
    }
    return unbounded.size === 0 ? [] : [{ entry, names: [...unbounded.values()] }]
  })
  const services = new Map(managers.map(({ entry, names }) => [entry.node.id, names]))
  return groupIntoFinding(
    managers.map(({ entry, names }) => nodeSubject(entry, { detail: listNames(names, MAX_NAMED) })),
    { kind: 'unreserved-on-manager', severity: 'advice', services },
  )
}

const MAX_NAMED = 3

/** Without a reservation or a memory limit, a service can take all resources of its node. */
const isUnbounded = ({ reservation, settings }: Service): boolean =>
  reservation.memoryBytes === 0 && reservation.nanoCpus === 0 && settings.limits.memoryBytes === 0

/**
 * A task on a node that is down stays `running` for a day, and the daemon counts it.
 * Source: moby/swarmkit manager/controlapi/service.go (ListServiceStatuses)
 */
function findCountedTasksOnDownNodes({ nodes, services, serviceById }: JoinedParts): readonly CheckResult[] {
  const down = findNotableNodes(nodes).filter(entry => isDown(entry) && !entry.isSelf)
  const tasks = down.flatMap(entry => entry.tasks.filter(({ state }) => state === 'running'))
  const tasksByService = Map.groupBy(tasks, ({ serviceId }) => serviceId)
  if (tasks.length === 0) return []
  const subjects = services.flatMap(service => {
    const count = tasksByService.get(service.service.id)?.length ?? 0
    return count === 0 ? [] : [serviceSubject(service, { count, detail: formatDockerRatio(service) })]
  })
  return groupIntoFinding(subjects, {
    kind: 'dead-counted',
    severity: 'advice',
    tasks: tasks.filter(({ serviceId }) => serviceById.has(serviceId)).length,
    downNodes: down.filter(entry => entry.tasks.some(({ state }) => state === 'running')).map(({ name }) => name),
  })
}

function findCountedTasksOfRemovedNodes(cluster: JoinedParts): readonly CheckResult[] {
  const { services, nodeById, tasksByNode } = cluster
  const removedIds = [...tasksByNode.keys()].filter(id => !nodeById.has(id))
  const serviceIds = new Set(removedIds.flatMap(id => tasksByNode.get(id) ?? []).map(({ serviceId }) => serviceId))
  const subjects = services
    .filter(({ service }) => serviceIds.has(service.id))
    .flatMap(service => {
      const count = findTasksOfRemovedNodes(service, cluster).length
      return count === 0 ? [] : [serviceSubject(service, { count, detail: formatDockerRatio(service) })]
    })
  return groupIntoFinding(subjects, { kind: 'removed-counted', severity: 'advice' })
}

export const NODE_EXPLANATIONS = {
  'node-down': finding => ({
    text: formatSubjects(
      finding.subjects,
      'node',
      `is down${afterComma(formatMaintenance(finding.subjects[0]))}`,
      `are down${finding.subjects[0].detail === undefined ? '' : ', in maintenance'}`,
    ),
    why: `${finding.hasJobs ? "Swarm doesn't replace the tasks of jobs. " : ''}${explainReplacement(finding)}. This leaves less room for the next failure`,
  }),
  'node-unready': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `is ${subjects[0].detail}`, 'are not ready'),
    why: `The managers get no reports from ${subjects.length === 1 ? 'it' : 'them'}. The state of the tasks there is unknown, and Swarm does not replace them`,
  }),
  'dead-double': ({ subjects }) => ({
    text: formatSubjects(
      subjects,
      'dead node',
      'is down, and another node has the same host name',
      'share their host names with other nodes',
    ),
    why: "A machine that rejoins is a new node. The old entry stays until you remove it, and until then commands can't use the host name",
  }),
  'node-drained': ({ subjects }, now) => ({
    text: formatSubjects(
      subjects,
      'node',
      `is drained${afterComma(formatAgeAndOperator(subjects[0], now))}`,
      'are drained',
    ),
    why: "A drained node gets no tasks until you activate it, and the other nodes take its load. Tasks don't move back automatically",
  }),
  'drained-with-tasks': ({ subjects }) => ({
    text: formatSubjects(subjects, 'drained node', `is draining, ${subjects[0].detail}`, 'still run tasks'),
    why: "A drain doesn't stop jobs, and some tasks are slow to stop, so the machine is not free yet",
  }),
  'node-paused': ({ subjects }, now) => ({
    text: formatSubjects(subjects, 'node', `is paused${afterComma(formatMinimumAge(subjects[0], now))}`, 'are paused'),
    why: 'A paused node keeps its tasks but gets no new ones. Tasks that fail there start on other nodes, which fill up',
  }),
  'idle-node': ({ subjects }) => ({
    text: `${formatSubjects(subjects, 'node', 'is', 'are')} idle, and a rebalance would move tasks there`,
    why: "Swarm doesn't move running tasks to a node that joins or returns",
  }),
  'mixed-engines': ({ usualVersion, subjects }) => ({
    text: formatSubjects(
      subjects,
      'node',
      `runs Engine ${subjects[0].detail}, the others ${usualVersion}`,
      `run other Engine versions than ${usualVersion}`,
    ),
    why: 'Fine during an upgrade, not for longer: older engines, especially on managers, refuse newer features',
  }),
  'unreserved-on-manager': ({ subjects }) => ({
    text: formatSubjects(
      subjects,
      'manager',
      'runs tasks without a reservation or limit',
      'run tasks without a reservation or limit',
    ),
    why: 'A task that uses all memory or CPU can stop the manager on that node, and the swarm can lose its leader',
  }),
  'dead-counted': ({ tasks, downNodes }) => ({
    text: `${formatCount(tasks, 'task')} on ${listNames(downNodes, MAX_NAMED, 'node')} still ${tasks === 1 ? 'counts' : 'count'} as running`,
    why: 'Tasks of a node that is down stay listed as Running for a day. docker service ls counts them in REPLICAS, so services look better than they are',
  }),
  'removed-counted': ({ subjects }) => {
    const { count = 0, detail = '' } = subjects[0]
    return {
      text:
        subjects.length === 1
          ? `${subjects[0].name} shows ${detail} replicas: ${formatCount(count, 'task')} of a removed node still ${count === 1 ? 'counts' : 'count'}`
          : `${formatCount(subjects.length, 'service')} still count tasks of removed nodes`,
      why: "An old engine removed the node and left its tasks listed as Running. Nothing else is wrong, but docker service ls counts them in REPLICAS. Scaling and updates don't remove them",
    }
  },
} satisfies Partial<Explanations>

/** Source: moby/swarmkit manager/orchestrator/global/global.go: a global service has one task on each node. */
function explainReplacement({ isReplaced, modes, hasJobs, subjects }: FindingOf<'node-down'>): string {
  const back = subjects.length === 1 ? 'the node is' : 'the nodes are'
  const global = `Global services will restart there when ${back} back`
  if (modes === 'global') return global
  const isMixed = modes === 'mixed'
  const replaced = isReplaced
    ? `${isMixed || hasJobs ? 'Replicated services' : 'Services'} that ran there have all their tasks on other nodes`
    : `Swarm replaces ${isMixed || hasJobs ? 'the tasks of replicated services' : 'its tasks'} on other nodes that have room`
  return isMixed ? `${replaced}. ${global}` : replaced
}
