import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { Operation } from '../../../operations/operation.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { listServiceContainers, listTaskContainers } from '../../../swarm/cluster/data/inventory.ts'
import { withNodeVolumes } from '../../../swarm/cluster/data/node-volumes.ts'
import { listEndedTaskIds } from '../../../swarm/cluster/engines/leftover-containers.ts'
import {
  hasNodeRefusedLogin,
  isSshFailure,
  type NodeProblem,
  type NodeResult,
  needsManualRetry,
} from '../../../swarm/nodes/node-problem.ts'
import { listNeededImages } from '../../../swarm/nodes/unused-images.ts'
import { listUnreadTasks } from '../../screens/slot/shown-slot.ts'
import { listAllNodes } from '../../screens/usage/usage-table.ts'
import { withPolling, withSwarm } from '../../state/change-state.ts'
import { andThen, type Effect, type Step, stay } from '../../state/effect.ts'
import { createNodeTarget } from '../../state/hosts.ts'
import { isQuorumLost } from '../../state/lost-quorum.ts'
import { addNodeReport, isMeasuring } from '../../state/node-reports.ts'
import {
  isConnectionOpen,
  MAX_READ_NODES,
  NODE_TOPICS,
  type NodeAnswer,
  type NodeAttempt,
  type NodeNeeds,
  type NodeTopic,
  type RequestsToNode,
} from '../../state/node-requests.ts'
import type { Reading } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'

const INTERVALS_MS: Readonly<Record<NodeTopic, number>> = {
  usage: 10_000,
  health: 2 * MINUTE_MS,
  inventory: 15_000,
  container: 2_000,
}
/** For the trends, while no screen shows the use of a node. */
const SLOW_USAGE_INTERVAL_MS = 30_000
const MIN_RETRY_MS = 10_000
const MAX_LIMITED_REQUESTS = 4
const MAX_KEPT_ENDS = 50

/** Sends the requests that are due for these needs, and for the trends. Nothing is sent to other nodes. */
export function readNodesIfDue(before: State, needs: NodeNeeds): Step {
  const { nodeRequests, reading, polling } = before.swarm
  const isSame = NODE_TOPICS.every(topic => needs[topic].join() === nodeRequests.needs[topic].join())
  const state = isSame ? before : withSwarm(before, { nodeRequests: { ...nodeRequests, needs } })
  if (reading?.host !== polling.host) return stay(state)
  // Without a leader, the connected engine still answers for its own machine.
  const selfId = reading.cluster.snapshot.self.nodeId
  if (isQuorumLost(state) && needs.health.includes(selfId)) return readIfDue(state, reading, selfId, 'health')
  if (polling.link.kind !== 'live') return stay(state)
  // A node that refuses again stops all further logins, so it comes last.
  const hasRefused = (nodeId: string): boolean => {
    const problem = nodeRequests.byNode.get(nodeId)?.usage?.problem
    return problem != null && hasNodeRefusedLogin(problem)
  }
  const all = { ...needs, usage: [...needs.usage, ...listDueForTrends(state, needs.usage)] }
  return NODE_TOPICS.flatMap(topic => all[topic].map(nodeId => ({ topic, nodeId })))
    .toSorted((one, other) => Number(hasRefused(one.nodeId)) - Number(hasRefused(other.nodeId)))
    .reduce((step, { topic, nodeId }) => andThen(step, next => readIfDue(next, reading, nodeId, topic)), stay(state))
}

/**
 * The nodes that are measured only so that their graphs have no gaps. Of a large swarm, these are the nodes that a screen
 * has measured last. `shown`: those that the screen measures anyway.
 */
function listDueForTrends(state: State, shown: readonly string[]): readonly string[] {
  const { keepsTrends, byNode } = state.swarm.nodeRequests
  if (!keepsTrends && !isMeasuring(state)) return []
  const ageOf = (nodeId: string): number => Math.abs(state.now - (byNode.get(nodeId)?.usage?.answeredAt ?? 0))
  const up = listAllNodes(state)
  return (up.length <= MAX_READ_NODES ? up : up.filter(id => byNode.get(id)?.usage !== undefined))
    .filter(id => !shown.includes(id))
    .toSorted((one, other) => ageOf(one) - ageOf(other))
    .slice(0, MAX_READ_NODES - shown.length)
    .filter(id => ageOf(id) >= SLOW_USAGE_INTERVAL_MS)
}

export const setKeepsTrends = (state: State, keepsTrends: boolean): State =>
  withSwarm(state, { nodeRequests: { ...state.swarm.nodeRequests, keepsTrends } })

function readIfDue(state: State, reading: Reading, nodeId: string, topic: NodeTopic): Step {
  const { now } = state
  const { byNode } = state.swarm.nodeRequests
  const entry = reading.cluster.nodeById.get(nodeId)
  const requests = byNode.get(nodeId) ?? { pending: null }
  if (entry === undefined || (entry.node.state === 'down' && !entry.isSelf) || requests.pending !== null)
    return stay(state)
  if (isWaiting(requests[topic], now)) return stay(state)
  const isLimited = topic === 'health' || !isConnectionOpen(requests, reading.host, now)
  const limitedCount = [...byNode.values()].filter(({ pending }) => pending?.isLimited).length
  if (isLimited && limitedCount >= MAX_LIMITED_REQUESTS) return stay(state)
  const requestId = state.swarm.polling.lastRequestId + 1
  const pending = { requestId, topic, host: reading.host, sentAt: now, isLimited }
  return {
    state: withRequests(withPolling(state, { lastRequestId: requestId }), nodeId, { ...requests, pending }),
    effects: [createEffect(state, reading, entry, pending)],
  }
}

/** An answer from the future means that the clock was set back. */
const isWaiting = (attempt: NodeAttempt | undefined, now: number): boolean =>
  attempt !== undefined &&
  now < attempt.dueAt &&
  (attempt.answeredAt <= now || attempt.dueAt === Number.POSITIVE_INFINITY)

function createEffect(
  state: State,
  { cluster }: Reading,
  entry: ClusterNode,
  { requestId, topic }: NonNullable<RequestsToNode['pending']>,
): Effect {
  const request = { requestId, target: createNodeTarget(state, entry) }
  if (topic === 'health') {
    const endedTaskIds = listEndedTaskIds(entry.node.id, cluster)
    return { kind: 'read-health', ...request, neededImages: listNeededImages(cluster.snapshot), endedTaskIds }
  }
  if (topic === 'container') {
    const tasks = listUnreadTasks(state).filter(({ nodeId }) => nodeId === entry.node.id)
    return { kind: 'read-containers', ...request, tasks: tasks.map(({ id, containerId }) => ({ id, containerId })) }
  }
  if (topic === 'inventory') return { kind: 'read-inventory', ...request, containers: listServiceContainers(entry) }
  return { kind: 'read-usage', ...request, tasks: listTaskContainers(entry), capacity: entry.node.capacity }
}

/** Stores the answer, and lets the next node have its turn. Late answers are dropped. */
export function onNodeAnswered(state: State, requestId: number, nodeId: string, result: NodeResult<NodeAnswer>): Step {
  const { nodeRequests } = state.swarm
  const requests = nodeRequests.byNode.get(nodeId)
  if (requests?.pending?.requestId !== requestId) return stay(state)
  const { topic, host, sentAt } = requests.pending
  const idle = withRequests(state, nodeId, { ...requests, pending: null })
  if (!result.ok) return readNodesIfDue(storeProblem(idle, nodeId, topic, result.problem), nodeRequests.needs)
  const dueAt = Math.min(sentAt, state.now) + INTERVALS_MS[topic]
  const attempt = { answeredAt: state.now, dueAt, problem: null, failureCount: 0 }
  return readNodesIfDue(
    withRequests(storeAnswer(state, result.value), nodeId, { ...requests, host, pending: null, [topic]: attempt }),
    nodeRequests.needs,
  )
}

function storeAnswer(state: State, answer: NodeAnswer): State {
  const { nodeReports, inventory, containerEnds, reading } = state.swarm
  if (answer.containerEnds !== undefined)
    return withSwarm(state, {
      containerEnds: new Map([...containerEnds, ...answer.containerEnds].slice(-MAX_KEPT_ENDS)),
    })
  if (answer.inventory === undefined)
    return withSwarm(state, { nodeReports: addNodeReport(nodeReports, state.now, answer) })
  const nodes = new Map(inventory.nodes).set(answer.nodeId, { ...answer.inventory, at: state.now })
  // A confirmation or a maintenance may go on before the next reading.
  const updated = reading && { ...reading, cluster: withNodeVolumes(reading.cluster, answer.nodeVolumes) }
  return withSwarm(state, { inventory: { ...inventory, nodes }, ...(answer.nodeVolumes && { reading: updated }) })
}

/**
 * For logins that fail without a refusal, and for answers without an end, which close their connection. Firewalls limit
 * new connections, so the pauses grow quickly.
 */
const LOGIN_PAUSES_MS = [MINUTE_MS, 3 * MINUTE_MS, 9 * MINUTE_MS]
const LONGEST_LOGIN_PAUSE_MS = 15 * MINUTE_MS

/** A failed login counts for all topics. */
function storeProblem(state: State, nodeId: string, topic: NodeTopic, problem: NodeProblem): State {
  const requests = state.swarm.nodeRequests.byNode.get(nodeId) ?? { pending: null }
  const fail = (pauseMs: number, failureCount: number): NodeAttempt => ({
    answeredAt: state.now,
    dueAt: state.now + pauseMs,
    problem,
    failureCount,
  })
  const failAll = (attempt: NodeAttempt): State =>
    withRequests(state, nodeId, { ...requests, ...Object.fromEntries(NODE_TOPICS.map(other => [other, attempt])) })
  if (needsManualRetry(problem)) return failAll(fail(Number.POSITIVE_INFINITY, 0))
  const failureCount = requests[topic]?.failureCount ?? 0
  const paused = fail(LOGIN_PAUSES_MS[failureCount] ?? LONGEST_LOGIN_PAUSE_MS, failureCount + 1)
  if (problem.kind === 'other-node' || isSshFailure(problem)) return failAll(paused)
  const isEndless = problem.kind === 'engine' && problem.problem.kind === 'over-limit'
  const retry = fail(Math.max(INTERVALS_MS[topic], MIN_RETRY_MS), 0)
  return withRequests(state, nodeId, { ...requests, [topic]: isEndless ? paused : retry })
}

/** Reads the needed nodes at once, even those that have failed, when the user asks for it. */
export function readNodesNow(state: State): Step {
  const { needs, byNode } = state.swarm.nodeRequests
  const stopped = [...byNode].flatMap(([id, { usage }]) => (usage?.dueAt === Number.POSITIVE_INFINITY ? id : []))
  return readNodesIfDue(expireNodeRequests(state, [...Object.values(needs).flat(), ...stopped]), needs)
}

/** Without this, the doctor and a recording would keep the disk and images from before. */
export function readAfterPrune(state: State, operation: Operation): Step {
  const { reading } = state.swarm
  if (operation.kind !== 'prune' || reading === null) return stay(state)
  return readIfDue(expireNodeRequests(state, [operation.nodeId]), reading, operation.nodeId, 'health')
}

function expireNodeRequests(state: State, nodeIds: readonly string[]): State {
  return nodeIds.reduce((next, nodeId) => {
    const requests = next.swarm.nodeRequests.byNode.get(nodeId)
    if (requests === undefined) return next
    const expired = NODE_TOPICS.flatMap(topic => (requests[topic] ? [[topic, { ...requests[topic], dueAt: 0 }]] : []))
    return withRequests(next, nodeId, { ...requests, ...Object.fromEntries(expired) })
  }, state)
}

/** A new node drops the ended requests of removed ones. */
function withRequests(state: State, nodeId: string, requests: RequestsToNode): State {
  const { nodeRequests, reading } = state.swarm
  const { byNode } = nodeRequests
  const kept =
    reading === null || byNode.has(nodeId)
      ? byNode
      : [...byNode].filter(([id, { pending }]) => pending !== null || reading.cluster.nodeById.has(id))
  return withSwarm(state, { nodeRequests: { ...nodeRequests, byNode: new Map(kept).set(nodeId, requests) } })
}
