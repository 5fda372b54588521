import { memoizeLast } from '../../basics/memoize.ts'
import type { ApiMachine } from '../../swarm/api/simulation.ts'
import { countNodeTasks } from '../../swarm/cluster/build-nodes.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import { nameTaskState } from '../../swarm/cluster/docker-format.ts'
import { findActivity } from '../../swarm/cluster/slots/find-activity.ts'
import { decideActivity, type TaskActivity } from '../../swarm/rules/task-activity.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { swarmNow } from './clock.ts'
import type { State } from './state.ts'

/** Whether the reading is only the last known one. A late reading is still on its way, unless pings get no answer. */
export function isStale(state: State): boolean {
  const { link, inFlight } = state.swarm.polling
  if (link.kind === 'late') return inFlight?.ping === 'asked' && state.now - inFlight.pingAt >= MAX_PING_MS
  return link.kind === 'no-leader' || link.kind === 'failed' || isResuming(state)
}

/** Whether the first request after a pause has no result yet. */
export const isResuming = ({ swarm: { polling } }: State): boolean =>
  polling.pause !== null && polling.link.kind === 'connecting'

const MAX_PING_MS = 5000

/** The time until which the states of tasks are known, by the swarm's clock. Their ages end there. */
export const findKnownUntil = (state: State): number =>
  (isStale(state) && state.swarm.reading?.cluster.snapshot.takenAt) || swarmNow(state)

/**
 * The IDs of the nodes of a stale reading whose simulated machines are off or booting. A live reading shows Swarm's own
 * view, also before Swarm has noticed such a machine.
 */
export function findStoppedNodes(state: State): ReadonlySet<string> {
  const { simulation, reading } = state.swarm
  const machines = state.past === null && isStale(state) ? simulation?.status?.machines : undefined
  return machines === undefined || reading === null ? NO_NODES : joinStoppedNodes(machines, reading.cluster.nodes)
}

const NO_NODES: ReadonlySet<string> = new Set()

const joinStoppedNodes = memoizeLast((machines: readonly ApiMachine[], nodes: readonly ClusterNode[]) => {
  const names = new Set(machines.flatMap(({ name, power }) => (power === 'on' ? [] : name)))
  return new Set(nodes.flatMap(({ node }) => (names.has(node.hostname) ? node.id : [])))
})

/** Like `findActivity`, but a stopped machine counts as absent. */
export function findShownActivity(state: State, task: Task): TaskActivity {
  const cluster = state.swarm.reading?.cluster
  return cluster === undefined || findStoppedNodes(state).has(task.nodeId)
    ? decideActivity(task, true)
    : findActivity(task, cluster)
}

/** The node with the counts that `findShownActivity` gives. */
export const withShownCounts = (state: State, entry: ClusterNode): ClusterNode =>
  findStoppedNodes(state).has(entry.node.id) ? { ...entry, ...countNodeTasks(entry.node, entry.tasks, true) } : entry

/** `Was running` or `Unknown` for a task of a stale reading. `null` if its state is current, or if it has ended. */
export function formatLastKnownState(state: State, task: Task): string | null {
  const activity = findShownActivity(state, task)
  if (!isStale(state) || activity === 'ended') return null
  return activity === 'unknown' ? 'Unknown' : `Was ${nameTaskState(task, activity)}`
}

/** `5 of 6 running`, or `5 of 6 were running`. */
export const formatRunningCount = (running: number, desired: number, isLastKnown: boolean): string =>
  `${running} of ${desired} ${isLastKnown ? (running === 1 ? 'was ' : 'were ') : ''}running`
