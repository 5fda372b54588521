import { formatShortDuration } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { DAY_MS, HOUR_MS } from '../../basics/time-units.ts'
import { stateRank } from '../rules/task-states.ts'
import type { Mount } from '../snapshot/mount.ts'
import type { Service } from '../snapshot/service.ts'
import { formatNodeName, type Task } from '../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from './cluster.ts'
import { findAllowedNodes } from './placement.ts'
import { findHome, findHomeToKeep, isGap, listStays, type Stay, sumWorkMs, wasStopped } from './slot-home.ts'
import { isPersistent, listOpenedVolumes } from './task-volumes.ts'

/** A slot that runs on one node, and has data on another. */
export type MissingData = {
  readonly entry: ClusterService
  readonly slot: Slot
  /** The volumes and paths that the slot has left, by their names on `dataNode`. */
  readonly mounts: readonly Mount[]
  /**
   * `home`: the slot should return to `dataNode`. `left`: it has left data there, but its home may be elsewhere.
   * `visited`: it has worked there too, and the right data may be where it runs.
   */
  readonly evidence: 'home' | 'left' | 'visited'
  readonly dataNode: ClusterNode
  /** Untrusted text, like all names here. */
  readonly currentNodeName: string
  /** The nodes where it has worked, including the current one. */
  readonly nodeNames: readonly string[]
  /** When it began to work on the current node. */
  readonly movedAt: number
  /** The name of the node where it worked before that. */
  readonly movedFrom: string
  /** Swarm may have deleted its first tasks on the current node. */
  readonly mayHaveMovedEarlier: boolean
}

/**
 * Finds the data that a running slot has on another node, for a day after its move. Nodes that the constraints of the
 * service exclude don't count, because the service was then moved on purpose.
 */
export function findMissingData(slot: Slot, cluster: Cluster): MissingData | null {
  const { liveTask, isRunning } = slot
  const entry = liveTask === null || !isRunning ? undefined : cluster.serviceById.get(liveTask.serviceId)
  if (liveTask === null || entry?.service.mode.kind !== 'replicated' || !mayHaveLeftData(entry)) return null
  const { nodeId } = liveTask
  const stays = listStaysOfSlot(slot, entry, cluster)
  const move = findLastMove(stays, nodeId, cluster)
  if (move === null || cluster.snapshot.takenAt - move.movedAt >= DAY_MS) return null
  const wasNodeUsed = entry.slots.some(
    other =>
      other.key !== slot.key &&
      other.tasks.some(task => task.nodeId === nodeId && hasRun(task) && task.createdAt < move.movedAt),
  )
  const workedOn = [...new Set(stays.flatMap(stay => cluster.nodeById.get(stay.nodeId ?? '') ?? []))]
  const allowed = findAllowedNodes(entry.service, workedOn)
  const others = allowed.filter(({ node }) => node.id !== nodeId)
  const found = chooseDataNode(stays, nodeId, others)
  if (found === null || (found.evidence === 'visited' && entry.desired > 1)) return null
  const left = listOpenedVolumes(entry.service, { slot: slot.number, nodeId: found.dataNode.node.id }, cluster)
  // If another slot ran on this node before, the volumes that they share already have data.
  const mounts = left.filter(({ isPerSlot }) => isPerSlot || !wasNodeUsed)
  if (mounts.length === 0) return null
  const currentNodeName = formatNodeName(nodeId, cluster)
  const nodeNames = [...others.map(({ name }) => name), currentNodeName]
  return { entry, slot, mounts, ...found, currentNodeName, nodeNames, ...move }
}

export const listStaysOfSlot = (slot: Slot, entry: ClusterService, cluster: Cluster): readonly Stay[] =>
  listStays(slot, entry, findPersistentMounts(entry), cluster)

/** The move to this node after the last stay elsewhere. `null` if the slot has not yet worked here since. */
function findLastMove(
  stays: readonly Stay[],
  nodeId: string,
  cluster: Cluster,
): Pick<MissingData, 'movedAt' | 'movedFrom' | 'mayHaveMovedEarlier'> | null {
  const index = stays.findLastIndex(stay => !isGap(stay) && stay.nodeId !== nodeId)
  const later = stays.slice(index + 1)
  const arrival = later.find(stay => stay.nodeId === nodeId)
  if (arrival === undefined) return null
  const movedFrom = formatNodeName(stays[index]?.nodeId ?? '', cluster)
  return { movedAt: arrival.since, movedFrom, mayHaveMovedEarlier: arrival !== later[0] }
}

/** `nodeId`: where the slot runs. `others`: the other nodes where it has worked and may run. */
function chooseDataNode(
  stays: readonly Stay[],
  nodeId: string,
  others: readonly ClusterNode[],
): Pick<MissingData, 'evidence' | 'dataNode'> | null {
  const homeId = findHome(stays)?.nodeId ?? null
  const home = others.find(({ node }) => node.id === homeId)
  if (homeId === nodeId) {
    const dataNode = others.findLast(({ node }) => sumWorkMs(stays, node.id) > MAX_VISIT_MS)
    return dataNode === undefined ? null : { evidence: 'visited', dataNode }
  }
  if (homeId !== null && home === undefined) return null
  if (home !== undefined && findHomeToKeep(stays) !== null) return { evidence: 'home', dataNode: home }
  const leftId = findLeftNode(stays, nodeId)
  const wasLongAtHome = stays.some(stay => stay.nodeId === homeId && stay.mostMs > MAX_VISIT_MS)
  const left = others.find(({ node }) => node.id === leftId) ?? (wasLongAtHome ? home : undefined)
  const dataNode = left ?? others.at(-1)
  return dataNode === undefined ? null : { evidence: left === undefined ? 'visited' : 'left', dataNode }
}

/** The last node where the slot has worked for over an hour, if it has then moved to `nodeId` for the first time. */
function findLeftNode(stays: readonly Stay[], nodeId: string): string | null {
  const index = stays.findLastIndex(
    stay => stay.nodeId !== null && stay.nodeId !== nodeId && sumWorkMs(stays, stay.nodeId) > MAX_VISIT_MS,
  )
  const [left, ...later] = index < 0 ? [] : stays.slice(index)
  const isBack = stays.slice(0, index).some(stay => stay.nodeId === nodeId)
  // The deleted tasks of a long gap may have worked on `nodeId`.
  const mayBeOldMove = later.some(stay => isGap(stay) && stay.mostMs > MAX_VISIT_MS)
  return left === undefined || isBack || mayBeOldMove ? null : left.nodeId
}

/** A shorter stay is only a visit, such as during the maintenance of the home. */
const MAX_VISIT_MS = HOUR_MS

/** Whether a service with local data was stopped, or has a slot that ran on several nodes. Only then can its data be missing. */
export const mayHaveLeftData = memoize(
  (entry: ClusterService): boolean =>
    findPersistentMounts(entry).length > 0 && (wasStopped(entry) || entry.slots.some(hasChangedNode)),
)

const hasChangedNode = ({ tasks }: Slot): boolean =>
  new Set(tasks.flatMap(task => (task.containerId === '' && !hasRun(task) ? [] : task.nodeId))).size > 1

/** Whether each slot that ran on the node has worked there only briefly, and is back at its known home. */
export function hasOnlyVisited(entry: ClusterService, nodeId: string, cluster: Cluster): boolean {
  const visitors = entry.slots.filter(({ tasks }) => tasks.some(task => task.nodeId === nodeId))
  const isBackHome = (slot: Slot): boolean => {
    const stays = listStaysOfSlot(slot, entry, cluster)
    const homeId = findHome(stays)?.nodeId
    const isBrief = stays.every(stay => stay.nodeId !== nodeId || stay.mostMs < MAX_VISIT_MS)
    return isBrief && homeId !== undefined && homeId !== nodeId && homeId === slot.liveTask?.nodeId
  }
  return visitors.length > 0 && visitors.every(isBackHome)
}

/** `db runs on node4, its volume dbdata stayed on node5`. Contains untrusted text from the cluster. */
export function explainMissingData(missing: MissingData, now: number): string {
  const { entry, slot, mounts, evidence, dataNode, currentNodeName, movedAt, movedFrom } = missing
  const age = `${missing.mayHaveMovedEarlier ? 'at least ' : ''}${formatShortDuration(now - movedAt)}`
  const name = entry.desired === 1 ? entry.service.name : slot.name
  const [data, caveat] = [formatDataInMounts(mounts), formatSharingCaveat(mounts)]
  return evidence === 'visited'
    ? `${name} moved from ${movedFrom} to ${currentNodeName} ${age} ago; each has its own ${data}${caveat}`
    : `${name} runs on ${currentNodeName}, its ${data} stayed on ${dataNode.name}${caveat}`
}

/** `, unless the nodes share this path`, or `''` if one of the mounts is a volume of the node. */
export function formatSharingCaveat(mounts: readonly Mount[]): string {
  if (!mounts.every(isPath)) return ''
  return `, unless the nodes share ${mounts.length === 1 ? 'this path' : 'these paths'}`
}

export const isPath = ({ dataAfterMove }: Mount): boolean => dataAfterMove === 'path'

/** `volume dbdata`, `data in /srv/db`, `2 volumes`. Contains untrusted text from the cluster. */
function formatDataInMounts(mounts: readonly Mount[]): string {
  if (mounts.length > 1) return areVolumes(mounts) ? `${mounts.length} volumes` : 'data'
  return `${areVolumes(mounts) ? 'volume' : 'data in'} ${mounts.map(formatMountName).join()}`
}

/** Whether the task may have written data. A rejected task has never run. */
export const hasRun = ({ nodeId, state }: Task): boolean =>
  nodeId !== '' && state !== 'rejected' && stateRank(state) >= stateRank('running')

/** The mounts of the spec with local data that outlives a task. `listOpenedVolumes` has their names on a node. */
export const findPersistentMounts = memoize(({ service }: ClusterService) => service.mounts.filter(isPersistent))

const areVolumes = (mounts: readonly Mount[]): boolean =>
  mounts.every(({ dataAfterMove }) => dataAfterMove === 'volume')

/**
 * Mounts whose data stays on the node when the task moves: local volumes, volumes without a name and bind mounts.
 * `Mount.dataAfterMove` describes what the task finds on another node instead.
 */
export const findNodeLocalMounts = ({ mounts }: Pick<Service, 'mounts'>): readonly Mount[] =>
  mounts.filter(({ dataAfterMove }) => ['volume', 'task-volume', 'path'].includes(dataAfterMove))

/** `dbdata`, `/srv/db`, or `the volume at /data` if each task has its own. Contains untrusted text from the cluster. */
export const formatMountName = ({ source, target, dataAfterMove }: Mount): string =>
  source === '' || dataAfterMove === 'task-volume' ? `the volume at ${target}` : source
