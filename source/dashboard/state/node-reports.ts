import { memoizeLast } from '../../basics/memoize.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { NodeReport } from '../../recording/line.ts'
import { findNodesWithoutMemoryCgroup } from '../../swarm/cluster/engines/memory-cgroup.ts'
import { isDiskLow, type NodeHealth } from '../../swarm/nodes/health.ts'
import {
  explainNodeProblem,
  type NodeAdvice,
  type NodeProblem,
  needsManualRetry,
} from '../../swarm/nodes/node-problem.ts'
import { NOT_REPORTED, type NodeUsage, type Usage } from '../../swarm/nodes/usage.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import type { KeyBinding } from './key-bindings.ts'
import { findKeyName } from './key-hints.ts'
import { isConnectionOpen, type NodeTopic } from './node-requests.ts'
import type { NodeReports, Reported } from './observations.ts'
import { isSimulated, isSimulatedCopy } from './simulation.ts'
import type { State } from './state.ts'

export const NO_NODE_REPORTS: NodeReports = { usage: new Map(), health: new Map() }

/** Older numbers are not shown as the present use. */
const USAGE_VALID_MS = MINUTE_MS
const KEPT_MS = 15 * MINUTE_MS

/** `at`: by this machine's clock. */
export function addNodeReport(reports: NodeReports, at: number, { nodeId, usage, health }: NodeReport): NodeReports {
  const isKept = (report: Reported<unknown> | undefined) => isRecent(report, at, KEPT_MS)
  const last = reports.health.get(nodeId)
  const earlier = reports.usage.get(nodeId)?.filter(isKept) ?? []
  return {
    usage:
      usage === undefined
        ? reports.usage
        : new Map([...reports.usage].filter(([, all]) => isKept(all.at(-1)))).set(nodeId, [
            ...earlier,
            { at, value: usage },
          ]),
    health:
      health === undefined
        ? reports.health
        : new Map([...reports.health].filter(([, report]) => isKept(report))).set(nodeId, {
            at,
            value: health,
            sameDiskSince:
              last !== undefined && hasLowDisk(last.value) === hasLowDisk(health) ? last.sameDiskSince : at,
          }),
  }
}

const hasLowDisk = ({ disk }: NodeHealth): boolean => disk !== null && isDiskLow(disk)

/** A report seems to be from the future after the clock was set back. */
const isRecent = <T>(report: Reported<T> | undefined, now: number, limitMs: number): report is Reported<T> =>
  report !== undefined && Math.abs(now - report.at) < limitMs

/** `null` if the node was not measured in the last minute, if that has failed since, or if it is down. */
export function findNodeUsage(state: State, nodeId: string): NodeUsage | null {
  const { nodeReports, nodeRequests, reading } = state.swarm
  const last = nodeReports.usage.get(nodeId)?.at(-1)
  if (!isRecent(last, state.now, USAGE_VALID_MS) || nodeRequests.byNode.get(nodeId)?.usage?.problem != null) return null
  return reading?.cluster.nodeById.get(nodeId)?.node.state === 'down' ? null : last.value
}

export const findTaskUsage = (state: State, task: Task): Usage =>
  readTaskUsage(task.state === 'running' ? findNodeUsage(state, task.nodeId) : null, task)

export const readTaskUsage = (usage: NodeUsage | null, { id }: Task): Usage =>
  usage !== null && Object.hasOwn(usage.tasks, id) ? (usage.tasks[id] ?? NOT_REPORTED) : NOT_REPORTED

/** The bytes of each task at the last measurement of its node, if that was in the last minutes. By task ID. */
export function findMeasuredMemory(state: State): ReadonlyMap<string, number> {
  if (isSimulatedCopy(state)) return new Map()
  const { swarm, now } = state
  const latest = [...swarm.nodeReports.usage.values()]
    .map(all => all.at(-1))
    .filter(last => isRecent(last, now, KEPT_MS))
  return new Map(
    latest
      .flatMap(({ value }) => Object.entries(value.tasks))
      .flatMap(([id, { memoryBytes }]) => (memoryBytes === null ? [] : [[id, memoryBytes]])),
  )
}

/** The health of all nodes that were read in the last minutes, by node ID. */
export const findAllHealth = ({ swarm, now }: State): ReadonlyMap<string, NodeHealth> =>
  listValidHealth(swarm.nodeReports.health, swarm.nodeReports.health.size === 0 ? 0 : now - (now % MINUTE_MS))

const listValidHealth = memoizeLast(
  (health: NodeReports['health'], now: number): ReadonlyMap<string, NodeHealth> =>
    new Map([...health].flatMap(([id, report]) => (isRecent(report, now, KEPT_MS) ? [[id, report.value]] : []))),
)

export const lacksMemoryCgroup = (state: State, nodeId: string): boolean =>
  state.swarm.reading !== null &&
  findNodesWithoutMemoryCgroup(state.swarm.reading.cluster, findAllHealth(state)).some(({ node }) => node.id === nodeId)

/** Why the last request to the node's own engine failed; `null` if it did not. */
export const findNodeProblem = ({ swarm }: State, nodeId: string, topic: NodeTopic): NodeProblem | null =>
  swarm.nodeRequests.byNode.get(nodeId)?.[topic]?.problem ?? null

/** The advice for a problem, with the key that repeats the attempt if swarmtop does not. */
export function adviseOnNode(bindings: readonly KeyBinding[], name: string, problem: NodeProblem): NodeAdvice {
  const { text, command } = explainNodeProblem(name, problem)
  const key = findKeyName(bindings, 'read-now')
  const hint = key !== '' && needsManualRetry(problem) ? ` (${key} retries)` : ''
  return { text: text.replace(/:?$/, end => hint + end), command }
}

/**
 * Whether the overview reads CPU and memory from the nodes. It logs in to real ones only if the user has asked.
 * Simulated nodes need no login, but a request for each task, which only a small swarm makes cheap. The usage
 * in a copy is invented.
 */
export function isMeasuring(state: State): boolean {
  const { nodes = [], services = [] } = state.swarm.reading?.cluster ?? {}
  const isSmall = nodes.length + services.length <= MAX_SMALL_SWARM
  return state.ui.preferences.isMeasuring ?? (isSimulated(state) && !isSimulatedCopy(state) && isSmall)
}

const MAX_SMALL_SWARM = 20

/** Whether a node may be read without the user's request: it needs no new login, or measuring is on. */
export function mayReadNode(state: State, nodeId: string): boolean {
  const { reading, nodeRequests, polling } = state.swarm
  const isSelf = reading?.cluster.snapshot.self.nodeId === nodeId
  return isSelf || isMeasuring(state) || isConnectionOpen(nodeRequests.byNode.get(nodeId), polling.host, state.now)
}
