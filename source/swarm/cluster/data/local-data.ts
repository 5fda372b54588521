/*
 * Local volumes and paths stay on their node when a slot moves. A stay is a period in which a slot has worked on one node.
 * A gap is a period whose tasks Swarm may have deleted. The home is the node with the slot's data: see `slot-home.ts`.
 */

import { formatShortDuration } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import { DAY_MS, HOUR_MS } from '../../../basics/time-units.ts'
import { isEvictedByNode } from '../../life/outcome.ts'
import { guessStore } from '../../rules/data-folders.ts'
import { stateRank } from '../../rules/task-states.ts'
import type { Mount } from '../../snapshot/mount.ts'
import type { Service } from '../../snapshot/service.ts'
import { formatNodeName, type Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../cluster.ts'
import { findAllowedNodes } from '../placement/placement.ts'
import { sortVolumes } from './node-volumes.ts'
import { listSlotHistory } from './remembered-tasks.ts'
import { findHome, findHomeToKeep, isGap, listStays, type Stay, sumWorkMs, wasStopped } from './slot-home.ts'
import { isPersistent, listOpenedVolumes } from './task-volumes.ts'

/** A slot that runs on one node, and has data on another. */
export type MissingData = {
  readonly entry: ClusterService
  readonly slot: Slot
  /** The volumes and paths that the slot has left, by their names on `dataNode`. */
  readonly mounts: readonly Mount[]
  /**
   * How certain it is that `dataNode` has the right data, from strong to weak.
   * - `home`: it is the slot's home, and the slot should return.
   * - `left`: the slot has left it after a long stay, but the home may be elsewhere.
   * - `visited`: the slot has worked there too, but the right data may be on the current node.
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

/** Finds the data that a running slot has on another node. Volumes that an engine shows as shared are left out. */
export const findMissingData = (slot: Slot, cluster: Cluster): MissingData | null =>
  selectMounts(findMovedData(slot, cluster), 'left', cluster)

/** Finds the shared volumes that a slot has moved with, and that its new node may lack. */
export const findUncheckedVolumes = (slot: Slot, cluster: Cluster): MissingData | null =>
  selectMounts(findMovedData(slot, cluster), 'unchecked', cluster)

function selectMounts(moved: MissingData | null, group: 'left' | 'unchecked', cluster: Cluster): MissingData | null {
  if (moved === null) return null
  const move = { from: [moved.dataNode.node.id], to: [moved.slot.liveTask?.nodeId ?? ''] }
  const mounts = sortVolumes(moved.mounts, move, cluster)[group]
  return mounts.length === 0 ? null : { ...moved, mounts }
}

/**
 * Finds the mounts that a running slot has opened on another node, for a day after its move. Nodes that the constraints of the
 * service exclude don't count, because the service was then moved on purpose.
 */
function findMovedData(slot: Slot, cluster: Cluster): MissingData | null {
  const { liveTask, isRunning } = slot
  const entry = liveTask === null || !isRunning ? undefined : cluster.serviceById.get(liveTask.serviceId)
  if (liveTask === null || entry?.service.mode.kind !== 'replicated' || !mayHaveLeftData(slot, entry, cluster))
    return null
  const { nodeId } = liveTask
  const stays = listStaysOfSlot(slot, entry, cluster)
  const move = findLastMove(stays, nodeId, cluster)
  if (move === null || cluster.snapshot.takenAt - move.movedAt >= DAY_MS) return null
  const usedNodes = [...new Set(stays.flatMap(stay => cluster.nodeById.get(stay.nodeId ?? '') ?? []))]
  const otherNodes = findAllowedNodes(entry.service, usedNodes).filter(
    ({ node }) => !isSameMachine(node.id, nodeId, cluster),
  )
  const choice = chooseDataNode(stays, nodeId, otherNodes)
  // Several replicas may copy their data to each other, so the weakest evidence is not enough for them.
  if (choice === null || (choice.evidence === 'visited' && entry.desired > 1)) return null
  const dataMounts = listOpenedVolumes(entry.service, { slot: slot.number, nodeId: choice.dataNode.node.id }, cluster)
  const ranHereBeforeMove = (task: Task) => task.nodeId === nodeId && hasRun(task) && task.createdAt < move.movedAt
  const wasOtherSlotHere = entry.slots.some(
    other => other.key !== slot.key && listSlotHistory(other, entry, cluster).some(ranHereBeforeMove),
  )
  // If another slot ran on this node before, the volumes that they share already have data.
  const mounts = dataMounts.filter(({ isPerSlot }) => isPerSlot || !wasOtherSlotHere)
  if (mounts.length === 0) return null
  const currentNodeName = formatNodeName(nodeId, cluster)
  const machines = otherNodes.filter(
    one => otherNodes.findLast(({ node }) => isSameMachine(node.id, one.node.id, cluster)) === one,
  )
  const nodeNames = [...machines.map(({ name }) => name), currentNodeName]
  return { entry, slot, mounts, ...choice, currentNodeName, nodeNames, ...move }
}

/** Whether two node IDs belong to one machine. A machine that leaves and joins again gets a new ID, and keeps its data. */
export function isSameMachine(oneId: string, otherId: string, { nodeById }: Pick<Cluster, 'nodeById'>): boolean {
  if (oneId === otherId) return true
  const [one, other] = [oneId, otherId].map(id => nodeById.get(id)?.node)
  if (one === undefined || other === undefined || (one.state !== 'down' && other.state !== 'down')) return false
  return one.hostname === other.hostname && one.address === other.address
}

/** Remembered tasks count as if Swarm still listed them. */
export const listStaysOfSlot = (slot: Slot, entry: ClusterService, cluster: Cluster): readonly Stay[] =>
  listStays({ ...slot, tasks: listSlotHistory(slot, entry, cluster) }, entry, findPersistentMounts(entry), cluster)

/**
 * The node with the data of a single replica: the home that it should keep, or else its last node, if it has worked long
 * there and nowhere else. `null` if the known tasks don't show one.
 */
export function findCertainDataNode(entry: ClusterService, cluster: Cluster): ClusterNode | null {
  const slot = entry.slots.find(({ liveTask }) => liveTask !== null) ?? entry.slots.find(({ number }) => number === 1)
  if (entry.desired !== 1 || slot === undefined) return null
  const stays = listStaysOfSlot(slot, entry, cluster)
  const homeId = findHomeToKeep(stays)
  if (homeId !== null) return cluster.nodeById.get(homeId) ?? null
  const lastId = stays.findLast(stay => !isGap(stay) || mayBeLong(stay))?.nodeId
  const longIds = stays.flatMap(({ nodeId }) => (nodeId !== null && hasWorkedLong(stays, nodeId) ? nodeId : []))
  const isOnlyNode = longIds.length > 0 && longIds.every(id => id === lastId)
  return isOnlyNode ? (cluster.nodeById.get(lastId ?? '') ?? null) : null
}

/** The last move from another node to `nodeId`. `null` if there is none, or if the slot has not yet worked there since. */
function findLastMove(
  stays: readonly Stay[],
  nodeId: string,
  cluster: Cluster,
): Pick<MissingData, 'movedAt' | 'movedFrom' | 'mayHaveMovedEarlier'> | null {
  const previous = stays.findLast(stay => !isGap(stay) && stay.nodeId !== nodeId)
  if (previous === undefined) return null
  const later = stays.slice(stays.indexOf(previous) + 1)
  const arrival = later.find(stay => stay.nodeId === nodeId)
  if (arrival === undefined) return null
  const movedFrom = formatNodeName(previous.nodeId ?? '', cluster)
  return { movedAt: arrival.since, movedFrom, mayHaveMovedEarlier: arrival !== later[0] }
}

/** Chooses among `otherNodes`, where the slot has worked and may still run. It runs on `nodeId`. */
function chooseDataNode(
  stays: readonly Stay[],
  nodeId: string,
  otherNodes: readonly ClusterNode[],
): Pick<MissingData, 'evidence' | 'dataNode'> | null {
  const choose = (evidence: MissingData['evidence'], dataNode: ClusterNode | undefined) =>
    dataNode === undefined ? null : { evidence, dataNode }
  const homeId = findHome(stays)?.nodeId ?? null
  // A slot that is at home lacks only the data of long work elsewhere.
  const longUsedNode = otherNodes.findLast(({ node }) => hasWorkedLong(stays, node.id))
  if (homeId === nodeId) return choose('visited', longUsedNode)
  const home = otherNodes.find(({ node }) => node.id === homeId)
  const isHomeExcludedOrRemoved = homeId !== null && home === undefined
  if (isHomeExcludedOrRemoved) return null
  // The slot should return home, unless it has been away for longer than it has worked there.
  if (findHomeToKeep(stays) !== null) return choose('home', home)
  const leftNodeId = findNodeLeftBehind(stays, nodeId)
  const leftNode = otherNodes.find(({ node }) => node.id === leftNodeId)
  if (leftNode !== undefined) return choose('left', leftNode)
  const mayHaveBeenLongAtHome = home !== undefined && stays.some(stay => stay.nodeId === homeId && mayBeLong(stay))
  return mayHaveBeenLongAtHome ? choose('left', home) : choose('visited', otherNodes.at(-1))
}

/** The ID of the last other node where the slot has worked long. `null` unless the slot is new on `nodeId` since then. */
function findNodeLeftBehind(stays: readonly Stay[], nodeId: string): string | null {
  const last = stays.findLast(({ nodeId: id }) => id !== null && id !== nodeId && hasWorkedLong(stays, id))
  if (last === undefined) return null
  const index = stays.indexOf(last)
  const hasWorkedHereBefore = stays.slice(0, index).some(stay => stay.nodeId === nodeId)
  const mayHaveWorkedHereInGap = stays.slice(index + 1).some(stay => isGap(stay) && mayBeLong(stay))
  return hasWorkedHereBefore || mayHaveWorkedHereInGap ? null : last.nodeId
}

/** Whether the stays on the node are certainly long when added up. */
const hasWorkedLong = (stays: readonly Stay[], nodeId: string): boolean => sumWorkMs(stays, nodeId) > LONG_STAY_MS

/** `mostMs` is the upper bound for the length of a stay. */
const mayBeLong = ({ mostMs }: Stay): boolean => mostMs > LONG_STAY_MS

/** A shorter stay, such as during the maintenance of the home, leaves little data. */
const LONG_STAY_MS = HOUR_MS

/**
 * A quick check for `findMissingData`: the service has local data, and the slot has moved. The stop of a stack deletes the
 * tasks that would show a move, so a service that was started again afterwards counts too.
 */
const mayHaveLeftData = (slot: Slot, entry: ClusterService, cluster: Cluster): boolean =>
  findPersistentMounts(entry).length > 0 && (wasStopped(entry) || hasChangedNode(listSlotHistory(slot, entry, cluster)))

const hasChangedNode = memoize(
  (tasks: readonly Task[]): boolean => new Set(tasks.filter(mayHaveOpenedVolumes).map(({ nodeId }) => nodeId)).size > 1,
)

/** A container may have started after the last report of its node. */
const mayHaveOpenedVolumes = (task: Task): boolean => hasRun(task) || task.containerId !== ''

/** Whether each slot with a task on the node has had only short stays there, and is back at its known home. */
export function hasOnlyStayedBriefly(entry: ClusterService, nodeId: string, cluster: Cluster): boolean {
  const slots = entry.slots.filter(slot => listSlotHistory(slot, entry, cluster).some(task => task.nodeId === nodeId))
  const isBackHome = (slot: Slot): boolean => {
    const stays = listStaysOfSlot(slot, entry, cluster)
    const homeId = findHome(stays)?.nodeId
    const isBrief = stays.every(stay => stay.nodeId !== nodeId || stay.mostMs < LONG_STAY_MS)
    return isBrief && homeId !== undefined && homeId !== nodeId && homeId === slot.liveTask?.nodeId
  }
  return slots.length > 0 && slots.every(isBackHome)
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

/** A guess from names. A store such as Redis often has a volume named `cache`, and may still be the only copy of its data. */
export const isOnlyCache = ({ entry, mounts }: MissingData): boolean =>
  guessStore(entry.service.image) === null &&
  mounts.every(({ source, target }) => CACHE.test(source) && CACHE.test(target))

const CACHE = /cache/i

/** `, unless the nodes share this path`, or `''` if one of the mounts is a volume of the node. */
export function formatSharingCaveat(mounts: readonly Mount[]): string {
  if (mounts.length === 0 || !mounts.every(mayNodesShare)) return ''
  const noun = mounts.every(isPath) ? 'path' : 'volume'
  return `, unless the nodes share ${mounts.length === 1 ? `this ${noun}` : `these ${noun}s`}`
}

export const mayNodesShare = (mount: Mount): boolean => isPath(mount) || mount.mayBeShared === true

/** `shared volume pg_nfs`. Contains untrusted text from the cluster. */
export const formatSharedVolumes = (mounts: readonly Mount[]): string =>
  `shared ${mounts.length === 1 ? 'volume' : 'volumes'} ${formatList(mounts.map(formatMountName))}`

/** Contains untrusted text from the cluster. */
export const explainUncheckedMove = ({ entry, slot, mounts, currentNodeName }: MissingData): string =>
  `${entry.desired === 1 ? entry.service.name : slot.name} runs on ${currentNodeName}: its ${formatSharedVolumes(mounts)} may be missing there`

/** `volume dbdata`, `data in /srv/db`, `2 volumes`. Contains untrusted text from the cluster. */
function formatDataInMounts(mounts: readonly Mount[]): string {
  const areVolumes = mounts.every(({ dataAfterMove }) => dataAfterMove === 'volume')
  if (mounts.length > 1) return areVolumes ? `${mounts.length} volumes` : 'data'
  return `${areVolumes ? 'volume' : 'data in'} ${mounts.map(formatMountName).join()}`
}

/** `dbdata`, `/srv/db`, or `the volume at /data` if each task has its own. Contains untrusted text from the cluster. */
export const formatMountName = ({ source, target, dataAfterMove }: Mount): string =>
  source === '' || dataAfterMove === 'task-volume' ? `the volume at ${target}` : source

/** The mounts whose data does not move with a task: local volumes, paths, and volumes that only one task uses. */
export const findNodeLocalMounts = ({ mounts }: Pick<Service, 'mounts'>): readonly Mount[] =>
  mounts.filter(({ dataAfterMove }) => ['volume', 'task-volume', 'path'].includes(dataAfterMove))

/** Like `findNodeLocalMounts`, but only those that the next task on the node opens again: no anonymous volumes. */
export const findPersistentMounts = memoize(({ service }: ClusterService) => service.mounts.filter(isPersistent))

export const isPath = ({ dataAfterMove }: Mount): boolean => dataAfterMove === 'path'

/** Whether the task may have written data. Swarm also rejects a running task, if its node no longer meets the constraints. */
export function hasRun(task: Task): boolean {
  const { nodeId, state, containerId } = task
  if (state === 'rejected') return isEvictedByNode(task) && containerId !== ''
  return nodeId !== '' && stateRank(state) >= stateRank('running')
}
