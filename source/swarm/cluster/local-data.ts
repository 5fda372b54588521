import { memoize } from '../../basics/memoize.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../basics/time-units.ts'
import { parseConstraints } from '../rules/constraints.ts'
import { isTerminal, stateRank } from '../rules/task-states.ts'
import type { Mount } from '../snapshot/mount.ts'
import type { Service } from '../snapshot/service.ts'
import { formatNodeName, formatTaskName, type Task } from '../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService, ComparableCluster, Slot, SwarmEvent } from './cluster.ts'
import { nodeMeetsConstraints } from './placement.ts'
import { isStoppedWithStack, listKeptDataNodes } from './stacks.ts'
import { readPreviousVersion } from './task-version.ts'

/** A slot that runs on one node while its data is on another. */
export type MissingData = {
  readonly entry: ClusterService
  readonly slot: Slot
  readonly mounts: readonly Mount[]
  readonly dataNode: ClusterNode
  /** Untrusted text. */
  readonly dataNodeName: string
  readonly currentNodeName: string
  /** When the first task on the current node was created. */
  readonly movedAt: number
  /** False if a deleted task may have run on the current node before. */
  readonly isMoveSeen: boolean
}

type ClusterParts = Pick<Cluster, 'snapshot' | 'nodes' | 'nodeById' | 'serviceById'>

/**
 * Finds the data that a running slot left on another node, judging by its old tasks. Returns `null` if the constraints
 * of the service exclude that node, because the service was then moved on purpose.
 */
export function findMissingData(slot: Slot, cluster: ClusterParts): MissingData | null {
  const { liveTask, isRunning } = slot
  const entry = liveTask === null || !isRunning ? undefined : cluster.serviceById.get(liveTask.serviceId)
  if (liveTask === null || entry?.service.mode.kind !== 'replicated') return null
  const mounts = findPersistentMounts(entry)
  if (mounts.length === 0) return null
  const sinceStop = findStaysSinceStop(slot, entry, cluster)
  const stays = sinceStop ?? findStays(slot.tasks.filter(task => !predatesMounts(task, liveTask, mounts)))
  const last = stays.at(-1)
  const home = cluster.nodeById.get(findDataNode(stays, cluster.snapshot.takenAt))
  if (last === undefined || home === undefined || home.node.id === liveTask.nodeId || last.nodeId !== liveTask.nodeId)
    return null
  const parsed = parseConstraints(entry.service.constraints)
  if (!parsed.ok || !nodeMeetsConstraints(home.node, parsed.constraints)) return null
  // Slots on one node share its volumes. If another slot ran there before, the data is already there.
  const isShared = entry.slots.some(
    other =>
      other.key !== slot.key && other.tasks.some(task => hasRunOn(last.nodeId, task) && task.createdAt < last.since),
  )
  if (isShared) return null
  return {
    entry,
    slot,
    mounts,
    dataNode: home,
    dataNodeName: home.name,
    currentNodeName: formatNodeName(last.nodeId, cluster),
    movedAt: last.since,
    isMoveSeen: sinceStop !== null || !(hasGapBefore(last.since, slot) || mayHaveReturned(stays, slot, entry, cluster)),
  }
}

/** Whether a service with local data was stopped, or has a slot that ran on several nodes. Only then can its data be missing. */
export const mayHaveLeftData = memoize(
  (entry: ClusterService): boolean =>
    findPersistentMounts(entry).length > 0 &&
    (wasStopped(entry) || entry.slots.some(({ tasks }) => findStays(tasks).length > 1)),
)

/** Whether each slot that ran on the node has left it soon, and is back where it ran before. */
export function hasOnlyVisited({ slots }: ClusterService, nodeId: string): boolean {
  const histories = slots.map(({ tasks }) => findStays(tasks))
  const visits = histories.flatMap(stays =>
    stays.flatMap((stay, index) => (stay.nodeId === nodeId ? isVisit(stays, index) : [])),
  )
  return visits.length > 0 && visits.every(Boolean)
}

function isVisit(stays: readonly Stay[], index: number): boolean {
  const [stay, next] = stays.slice(index)
  const isBack = stays.slice(0, index).some(({ nodeId }) => nodeId === stays.at(-1)?.nodeId)
  return isBack && stay !== undefined && next !== undefined && next.since - stay.since < MAX_VISIT_MS
}

/** Enough for the maintenance of another node. */
const MAX_VISIT_MS = HOUR_MS

const hasRunOn = (nodeId: string, task: Task): boolean => task.nodeId === nodeId && hasRun(task)

/** A period in which all tasks of a slot ran on the same node. `since`: when the first of them was created. */
type Stay = { readonly nodeId: string; readonly since: number }

/** Oldest first. */
function findStays(tasks: readonly Task[]): readonly Stay[] {
  const ran = tasks.filter(hasRun).toSorted((one, other) => one.createdAt - other.createdAt)
  return ran
    .filter(({ nodeId }, index) => nodeId !== ran[index - 1]?.nodeId)
    .map(({ nodeId, createdAt }) => ({ nodeId, since: createdAt }))
}

const wasStopped = ({ service, desired }: ClusterService): boolean =>
  desired === 1 && service.hasPreviousSpec && isStoppedWithStack(readPreviousVersion(service))

/**
 * A stop deletes the running task, and may leave older ones. Until the next update, the previous spec has the label with
 * the node of that task. `null` without that label.
 */
function findStaysSinceStop(
  { tasks, liveTask }: Slot,
  entry: ClusterService,
  cluster: ClusterParts,
): readonly Stay[] | null {
  const { service } = entry
  const [nodeId, other] = wasStopped(entry) ? listKeptDataNodes(readPreviousVersion(service), cluster) : []
  const [first, ...later] = findStays(tasks.filter(task => task === liveTask || task.createdAt >= service.updatedAt))
  if (first === undefined || nodeId === undefined || other !== undefined) return null
  // Swarm may have deleted the first tasks after the start, too.
  return [{ nodeId, since: 0 }, { ...first, since: Math.min(first.since, service.updatedAt) }, ...later]
}

/** Whether the slot seems to have had no task for a long time before this one. Scaling to 0 deletes the running task. */
const hasGapBefore = (time: number, { tasks }: Slot): boolean =>
  tasks.every(({ createdAt, state, stateAt }) => createdAt >= time || (isTerminal(state) && time - stateAt > HOUR_MS))

/** Whether the history begins with a short stay after a stop. The slot may be back where its deleted task ran. */
function mayHaveReturned(
  [first, next]: readonly Stay[],
  { tasks }: Slot,
  { service }: ClusterService,
  { snapshot }: ClusterParts,
): boolean {
  const isCutByStop =
    tasks.length < snapshot.swarm.historyLimit &&
    tasks.every(({ createdAt }) => createdAt - service.createdAt > MINUTE_MS)
  return isCutByStop && first !== undefined && next !== undefined && next.since - first.since < MAX_VISIT_MS
}

/** Whether an update between the two tasks has added all these mounts. The old task has then written nothing to them. */
const predatesMounts = (old: Task, task: Task, mounts: readonly Mount[]): boolean =>
  mounts.every(
    ({ source }) => task.template.mountSources.includes(source) && !old.template.mountSources.includes(source),
  )

/** The last node where the slot stayed for `SETTLED_MS`, or else its first node. */
function findDataNode(stays: readonly Stay[], now: number): string {
  const settled = stays.findLast(({ since }, index) => (stays[index + 1]?.since ?? now) - since >= SETTLED_MS)
  return (settled ?? stays[0])?.nodeId ?? ''
}

/** After this time on a node, the data there counts as the data of the service. */
const SETTLED_MS = DAY_MS

/** `db runs on node4, its volume dbdata stayed on node5`. Contains untrusted text from the cluster. */
export function explainMissingData(missing: MissingData): string {
  const { entry, slot, dataNodeName, currentNodeName } = missing
  const { service } = entry
  const name = service.mode.kind === 'replicated' && service.mode.replicas === 1 ? service.name : slot.name
  return `${name} runs on ${currentNodeName}, ${formatMissingMounts(missing)} stayed on ${dataNodeName}${formatSharingCaveat(missing.mounts)}`
}

/** `, unless the nodes share this path`, or `''` if one of the mounts is a volume of the node. */
export function formatSharingCaveat(mounts: readonly Mount[]): string {
  if (!mounts.every(isPath)) return ''
  return `, unless the nodes share ${mounts.length === 1 ? 'this path' : 'these paths'}`
}

export const isPath = ({ dataAfterMove }: Mount): boolean => dataAfterMove === 'path'

/** `its volume dbdata`, `its data in /srv/db`, `its 2 volumes`. Contains untrusted text from the cluster. */
function formatMissingMounts({ mounts }: Pick<MissingData, 'mounts'>): string {
  if (mounts.length > 1) return areVolumes(mounts) ? `its ${mounts.length} volumes` : 'its data'
  return `its ${areVolumes(mounts) ? 'volume' : 'data in'} ${mounts.map(formatMountName).join()}`
}

/** Returns an event if a task started on another node than its predecessor, whose local data stayed behind. */
export function findDataLeftEvents(
  task: Task,
  before: ComparableCluster,
  after: ComparableCluster,
): readonly SwarmEvent[] {
  const { serviceId, nodeId, slot, createdAt, stateAt } = task
  const entry = after.serviceById.get(serviceId)
  if (entry?.service.mode.kind !== 'replicated') return []
  const mounts = findPersistentMounts(entry)
  if (mounts.length === 0) return []
  // With a short task history, Swarm may already have deleted the predecessor. The earlier reading still has it.
  const histories = [entry, before.serviceById.get(serviceId)].flatMap(one => (one === undefined ? [] : findRuns(one)))
  const [previous] = histories
    .flatMap(({ tasksInSlot }) => tasksInSlot.get(slot) ?? [])
    .filter(other => other.createdAt < createdAt)
    .toSorted((one, other) => other.createdAt - one.createdAt)
  if (previous === undefined || previous.nodeId === nodeId || predatesMounts(previous, task, mounts)) return []
  // The stop has deleted the real predecessor.
  if (wasStopped(entry) && previous.createdAt < entry.service.updatedAt) return []
  return [
    {
      at: stateAt,
      kind: 'data-left',
      task: entry.service.mode.replicas === 1 ? entry.service.name : formatTaskName(task, after),
      from: formatNodeName(previous.nodeId, after),
      to: formatNodeName(nodeId, after),
      what: mounts.every(isPath) ? 'data' : 'volume',
      isBack: histories.some(({ firstOnNode }) => (firstOnNode.get(nodeId) ?? createdAt) < createdAt),
    },
  ]
}

/** Memoized, because an update can start thousands of tasks of one service between two readings. */
const findRuns = memoize(({ slots }: ClusterService) => {
  const firstOnNode = new Map<string, number>()
  for (const { nodeId, createdAt } of slots.flatMap(({ tasks }) => tasks.filter(hasRun))) {
    firstOnNode.set(nodeId, Math.min(createdAt, firstOnNode.get(nodeId) ?? createdAt))
  }
  return { tasksInSlot: new Map(slots.map(({ number, tasks }) => [number, tasks.filter(hasRun)])), firstOnNode }
})

/** Whether the task may have written data. A rejected task has never run. */
export const hasRun = ({ nodeId, state }: Task): boolean =>
  nodeId !== '' && state !== 'rejected' && stateRank(state) >= stateRank('running')

/** Local data that outlives the task. */
export const findPersistentMounts = memoize(({ service }: ClusterService) =>
  findNodeLocalMounts(service).filter(({ dataAfterMove }) => dataAfterMove !== 'task-volume'),
)

const areVolumes = (mounts: readonly Mount[]): boolean =>
  mounts.every(({ dataAfterMove }) => dataAfterMove === 'volume')

/**
 * Mounts whose data stays on the node when the task moves: local volumes, volumes without a name and bind mounts.
 * `Mount.dataAfterMove` describes what the task finds on another node instead.
 */
export const findNodeLocalMounts = ({ mounts }: Pick<Service, 'mounts'>): readonly Mount[] =>
  mounts.filter(({ dataAfterMove }) => ['volume', 'task-volume', 'path'].includes(dataAfterMove))

/** `dbdata`, `/srv/db`, or `the volume at /data` if it has no name. Contains untrusted text from the cluster. */
export const formatMountName = ({ source, target }: Mount): string =>
  source === '' ? `the volume at ${target}` : source
