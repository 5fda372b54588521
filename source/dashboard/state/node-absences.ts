import type { CopyOnWrite } from '../../basics/copy-on-write.ts'
import { memoize, memoizeLast } from '../../basics/memoize.ts'
import { isAwaitingFirstReport } from '../../swarm/cluster/engines/absent-node.ts'
import { dateReportedEnd, MAX_REPORT_DELAY_MS } from '../../swarm/life/node-times.ts'
import { hasEndedByItself, mayHaveEndedWithEngine } from '../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../swarm/life/task-life.ts'
import { findFirstReportTimeoutMs, findHeartbeatTimeoutMs } from '../../swarm/rules/heartbeat.ts'
import { isTerminal } from '../../swarm/rules/task-states.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { Task } from '../../swarm/snapshot/task.ts'

/** The absences of each node by its ID, oldest first. Every node in a reading has an entry. */
export type NodeAbsences = ReadonlyMap<string, readonly Absence[]>

/** A period in which Swarm could not reach a node. Times are by the managers' clocks. */
type Absence = {
  /** `doubted`: a new leader waits for the node's first report. `down`: Swarm has replaced the node's tasks. */
  readonly kind: 'doubted' | 'unreached' | 'down'
  readonly since: number
  /** How long the node was probably silent before that. */
  readonly noticeMs: number
  /** `null` while the node is away. */
  readonly until: number | null
  /** The node was drained when it left, as in a maintenance. */
  readonly wasDrained?: true
  /** Swarm's reason, if the node was down in its first reading. The journal has no entry for that. */
  readonly firstMessage?: string
}

/** The time of a reading, and the heartbeat period that the swarm had then. */
export type ReadingTime = { readonly takenAt: number; readonly swarm: { readonly heartbeatMs: number } }

type NodeStatus = Pick<Node, 'id' | 'state' | 'stateMessage' | 'manager' | 'availability' | 'updatedAt'>

/**
 * The absences after one more reading; the same object if nothing changed.
 * The API does not report since when a node is down, and the last change of a node may be a new label. So the first
 * reading in which the node is away sets the time.
 */
export function updateNodeAbsences(
  known: NodeAbsences,
  nodes: readonly NodeStatus[],
  reading: ReadingTime,
  copies: CopyOnWrite,
): NodeAbsences {
  let absences = known
  const store = (id: string, ofNode: readonly Absence[]) => {
    if (absences.get(id) !== ofNode) absences = copies.mutableMap(absences).set(id, ofNode)
  }
  const { unsettled, removed } = compareWithNodes(nodes, known)
  for (const node of unsettled) store(node.id, updateAbsences(known.get(node.id), node, reading))
  const removal = { since: reading.takenAt, noticeMs: findHeartbeatTimeoutMs(reading.swarm.heartbeatMs) }
  for (const id of removed) store(id, addAbsence(absences.get(id) ?? NO_ABSENCES, { kind: 'down', ...removal }))
  if (removed.length > MAX_REMOVED_NODES) {
    const left = copies.mutableMap(absences)
    for (const id of removed.slice(0, removed.length - MAX_REMOVED_NODES)) left.delete(id)
    absences = left
  }
  return absences
}

/**
 * `unsettled`: the nodes that are new, away or just back. Cached, because most readings have the same list of nodes as
 * the one before.
 */
const compareWithNodes = memoizeLast((nodes: readonly NodeStatus[], known: NodeAbsences) => {
  const present = new Set(nodes.map(({ id }) => id))
  return {
    unsettled: nodes.filter(
      ({ id, state }) => state !== 'ready' || !known.has(id) || known.get(id)?.at(-1)?.until === null,
    ),
    removed: [...known.keys()].filter(id => !present.has(id)),
  }
})

const NO_ABSENCES: readonly Absence[] = []

/** The entries of nodes that were removed earlier are deleted. Only the time of their removal is then unknown. */
const MAX_REMOVED_NODES = 1_000
const MAX_ABSENCES_PER_NODE = 100

/** `before`: `undefined` in the first reading of the node. */
function updateAbsences(
  before: readonly Absence[] | undefined,
  node: NodeStatus,
  { takenAt, swarm: { heartbeatMs } }: ReadingTime,
): readonly Absence[] {
  const known = before ?? NO_ABSENCES
  if (node.state !== 'ready') {
    const kind = node.state === 'down' ? 'down' : isAwaitingFirstReport(node, takenAt) ? 'doubted' : 'unreached'
    // A new leader says so when it marks a node as down that has never reported to it.
    const hasMissedLeader = kind === 'down' && node.stateMessage.includes('"unknown" state') && node.updatedAt > 0
    const since = node.updatedAt - (hasMissedLeader ? findFirstReportTimeoutMs(heartbeatMs) : 0)
    return addAbsence(known, {
      kind,
      since,
      noticeMs: hasMissedLeader || node.state === 'unknown' ? USUAL_ELECTION_MS : findHeartbeatTimeoutMs(heartbeatMs),
      ...(node.availability === 'drain' && { wasDrained: true }),
      ...(before === undefined && kind === 'down' && { firstMessage: node.stateMessage }),
    })
  }
  const last = known.at(-1)
  return last?.until === null ? known.with(-1, { ...last, until: Math.max(takenAt, node.updatedAt) }) : known
}

/** A node that misses a new leader has probably failed with the old one, whatever the heartbeat period. */
const USUAL_ELECTION_MS = 15_000

function addAbsence(known: readonly Absence[], absence: Omit<Absence, 'until'>): readonly Absence[] {
  const { kind } = absence
  const last = known.at(-1)
  if (last?.until !== null) return [...known, { ...absence, until: null }].slice(-MAX_ABSENCES_PER_NODE)
  // Another election is no sign of life.
  const isWorse = kind !== last.kind && kind !== 'doubted' && last.kind !== 'down'
  return isWorse ? known.with(-1, { ...last, kind }) : known
}

/** The starts of the absences in which a node was down without a drain, for the nodes that have some. */
export const listOutages = memoize(
  (absences: NodeAbsences): ReadonlyMap<string, readonly number[]> =>
    new Map(
      [...absences].flatMap(([id, ofNode]) => {
        const times = ofNode.flatMap(({ kind, since, wasDrained }) => (kind === 'down' && !wasDrained ? since : []))
        return times.length === 0 ? [] : [[id, times]]
      }),
    ),
)

/** The start of a node's present absence; `null` if it is present or the time is unknown. */
export function absentSince(absences: NodeAbsences, nodeId: string): number | null {
  const last = absences.get(nodeId)?.at(-1)
  return last?.until !== null || last.since === 0 ? null : last.since
}

/**
 * The start of the absence from which a task has not returned alive: the present one, or the one after which its node
 * reported a crash. A new leader lists the task as running until then, even if the crash was minutes ago.
 */
export function findSilence(absences: NodeAbsences, task: Task): number | null {
  const { storedAt } = task.seen
  const endsWithReport = ({ since, until }: Absence): boolean =>
    task.createdAt < since && since <= storedAt && until !== null && hasEndedBeforeReturn(task, until)
  const last = hasEndedByItself(task) ? absences.get(task.nodeId)?.findLast(endsWithReport) : undefined
  return last?.since ?? absentSince(absences, task.nodeId)
}

/** The absences, and the swarm's heartbeat period for the losses that no reading has shown. */
export type NodeHistory = { readonly nodeAbsences: NodeAbsences; readonly heartbeatMs: number }

/**
 * Adds when Swarm lost the node of a task. A task was not lost if it had ended before, or was still there when the node
 * returned. `removedAt`: when Swarm deleted the task.
 */
export function observeTask(history: NodeHistory, task: Task, removedAt: number | null = null): ObservedTask {
  const { nodeAbsences, heartbeatMs } = history
  const ofNode = task.nodeId === '' || nodeAbsences.size === 0 ? NO_ABSENCES : nodeAbsences.get(task.nodeId)
  const timeoutMs = findHeartbeatTimeoutMs(heartbeatMs)
  const absence = ofNode?.find(one => wasLostIn(one, task, timeoutMs) || wasDeletedIn(one, task, removedAt))
  const isNodeUnknown = ofNode === undefined && !isTerminal(task.state)
  const nodeLostAt = isNodeUnknown ? 0 : (absence?.since ?? null)
  return { task, removedAt, nodeLostAt, noticeMs: absence?.noticeMs ?? timeoutMs }
}

function wasLostIn({ kind, since, until }: Absence, task: Task, timeoutMs: number): boolean {
  const { state, createdAt, seen } = task
  if (!isTerminal(state) && until === null) return kind !== 'doubted'
  const isEndSeen = isTerminal(state) && state !== 'complete' && seen.earlier !== null
  // A node can be back, start a task and fail again in a time without readings.
  const ranMeanwhile =
    seen.earlier?.state === 'running' && (seen.shutdownRequestedAt ?? Number.POSITIVE_INFINITY) < (until ?? 0)
  if (createdAt >= since) return kind === 'down' && ranMeanwhile
  if (isTerminal(state) && (!isEndSeen || seen.storedAt < since)) return false
  const hasEnded = isEndSeen && (until === null || hasEndedBeforeReturn(task, until))
  // Swarm replaces the tasks of a node only when it is down. Before that, the node may still have them when it is back.
  if (hasEnded && (kind === 'down' || mayHaveEndedWithEngine(task))) return true
  // A node can be marked as down, and be back, between two readings.
  const mayHaveBeenDown = kind === 'down' || (until !== null && until - since >= timeoutMs)
  if (mayHaveBeenDown && hasEnded && state === 'shutdown') return true
  return (
    mayHaveBeenDown &&
    seen.shutdownRequestedAt !== null &&
    seen.shutdownRequestedAt <= (until ?? Number.POSITIVE_INFINITY)
  )
}

/** Swarm lists a dead task as running until its node reports. That can take long, so the node's own time counts too. */
function hasEndedBeforeReturn(task: Task, returnedAt: number): boolean {
  const { storedAt } = task.seen
  const endedAt = dateReportedEnd(task)
  if (endedAt === null) return storedAt <= returnedAt + MAX_REPORT_DELAY_MS
  return Math.min(endedAt, storedAt) <= returnedAt + REPORT_MS
}

/** With a low history limit, Swarm deletes a task as soon as its returning node reports the end. No reading shows that end. */
function wasDeletedIn({ since, until }: Absence, task: Task, removedAt: number | null): boolean {
  const wasRunning = task.state === 'running' && task.desired === 'running' && task.createdAt < since
  return wasRunning && removedAt !== null && (until === null || removedAt <= until + REPORT_MS)
}

/** A node usually finds and reports the ends of its tasks this soon after its return. */
const REPORT_MS = 3_000
