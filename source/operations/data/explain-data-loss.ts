import { ALL_NAMES, formatAlternatives, formatList, formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { formatMountName, formatSharingCaveat, isPath } from '../../swarm/cluster/local-data.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Consequence } from '../consequences/consequence.ts'
import { createClauseRisk, danger, type Risk, warning } from '../risks/risk.ts'
import type { ServiceData } from './service-data.ts'

/** Tasks of one service that start on other nodes than those with their data. */
export type TasksLeavingData = {
  readonly data: ServiceData
  readonly tasks: number
  /** Names of the nodes with the data. */
  readonly from: readonly string[]
  /** Nodes on which the tasks may start; empty if they are unknown. */
  readonly to: readonly NodeIdentity[]
  readonly isCertain: boolean
  /** A node with data certainly has no task afterwards. Tasks that swap their nodes do not cause that. */
  readonly isAbandoned?: boolean
  readonly whenTied: ResultWhenTied
  /** The service after an update. Left out if it stays the same. */
  readonly next?: Service
}

/**
 * The result if the user first ties the service to the node with its data. `stays`: it keeps running there. `waits`: it
 * is down until the node is active again. `lost`: it cannot run there again.
 */
export type ResultWhenTied = 'stays' | 'waits' | 'lost'

/** `start`: `db.1 starts`. */
export function explainEmptyStart(start: (max: number) => string, where: string, data: ServiceData): Risk {
  const explain = (max: number): string =>
    data.placeIds === null
      ? explainUnknownPlace(data, max)
      : `${start(max)} empty on ${where}: the data of ${data.name} is on ${formatPlaces(data, max)}`
  const isDown = data.nodes.every(({ tasks }) => tasks === 0)
  return { ...danger('data-left', data, explain), ...(isDown ? startWithDataRemedy(data) : {}) }
}

/** `w1 (dbdata)`. */
export const formatPlaces = (data: ServiceData, max: number): string =>
  `${formatList(listPlaceNames(data), max)} (${formatMounts(data.persistentMounts, max)})`

/** Replicas also have data on the nodes of their earlier tasks. */
export const listPlaceNames = ({ nodes, placeIds, home, desiredTasks }: ServiceData): readonly string[] =>
  home !== null
    ? [home]
    : nodes.flatMap(({ nodeId, name }) => (desiredTasks > 1 || placeIds?.includes(nodeId) ? name : []))

export const explainUnknownPlace = ({ name, persistentMounts }: ServiceData, max: number): string =>
  `${name} may start without its data (${formatMounts(persistentMounts, max)}): ${UNKNOWN_PLACE}`

const UNKNOWN_PLACE = "the task history doesn't show which node has it"

export const startWithDataRemedy = (data: ServiceData): Pick<Consequence, 'remedy'> =>
  offerTie(data, `To start ${data.name} with its data, run this first`)

function offerTie(data: ServiceData, text: string): Pick<Consequence, 'remedy'> {
  const { name, home, tieCommand, tieEffect, tieWithPreviousImage, isRolledBack } = data
  if (isRolledBack) {
    const instead = `To return ${name} to its previous image on ${data.persistentMounts.length > 0 ? 'the node with its data' : 'its node'}, run this instead:`
    return tieWithPreviousImage === null ? {} : { remedy: { text: instead, command: tieWithPreviousImage } }
  }
  const purpose = home === null ? text : `To return ${name} to its data on ${home}, run this first`
  return tieCommand === null
    ? {}
    : { remedy: { text: `${purpose}${tieEffect && `. ${tieEffect}`}:`, command: tieCommand } }
}

/** `db starts empty on node1: the data stays on node5 (dbdata)`. Contains names from the cluster: untrusted. */
export const explainTasksLeavingData = (groups: readonly TasksLeavingData[]): readonly Risk[] => [
  ...groups.filter(({ data }) => data.persistentMounts.length > 0).map(explainLeavingTasks),
  ...groups.flatMap(explainMissingFiles),
]

function explainLeavingTasks(group: TasksLeavingData): Risk {
  const { data, tasks, from, to, isCertain, isAbandoned = isCertain } = group
  const isOne = tasks === 1
  const subject = isOne && data.desiredTasks <= 1 ? data.name : `${formatCount(tasks, 'task')} of ${data.name}`
  const verb = isCertain ? (isOne ? 'starts' : 'start') : 'may start'
  const where = to.length === 0 ? 'another node' : formatAlternatives(to.map(({ name }) => name))
  const its = isOne ? 'its' : 'their'
  const start = startsEmpty(group) ? `${verb} empty on ${where}` : `${verb} without ${its} data on ${where}`
  const explain = (max: number): string => {
    if (data.placeIds === null) return explainUnknownPlace(data, max)
    return data.home !== null
      ? `${data.name} ${isCertain ? 'leaves' : 'may leave'} what it has written on ${formatList(from, max)}. Its older data is on ${formatPlaces(data, max)}`
      : `${subject} ${start}: the data stays on ${formatList(from, max)} (${formatMounts(data.persistentMounts, max)})${formatPathNote(data.persistentMounts)}`
  }
  return {
    ...danger('data-left', data, explain),
    clause: formatStartWithoutData(data, from, isAbandoned),
    isCertain: isAbandoned,
    size: tasks,
    ...remedyToTie(group),
  }
}

/** `starts without its data: its volume db stays on w1`. */
export const formatStartWithoutData = (data: ServiceData, nodes: readonly string[], isCertain: boolean): string =>
  data.placeIds === null
    ? `may start without its data: ${UNKNOWN_PLACE}`
    : `${isCertain ? 'starts' : 'may start'} without its data: ${formatStay(data.persistentMounts, nodes)}`

/** `its volume db stays on w1`. */
function formatStay(mounts: readonly Mount[], nodes: readonly string[]): string {
  const isVolume = mounts.length === 1 && mounts[0]?.dataAfterMove === 'volume'
  return `its ${isVolume ? 'volume' : 'data in'} ${formatMounts(mounts, ALL_NAMES)} stays on ${formatList(nodes, ALL_NAMES)}${formatSharingCaveat(mounts)}`
}

/** Assumes that nodes on which the service has run have the files. */
function explainMissingFiles({ data, to }: TasksLeavingData): readonly Risk[] {
  const { name, readOnlyPaths, nodes } = data
  const hasFiles =
    to.length === 0 ? nodes.length > 1 : to.every(({ nodeId }) => nodes.some(node => node.nodeId === nodeId))
  if (readOnlyPaths.length === 0 || hasFiles) return []
  const where = to.length === 0 ? 'the other node' : formatAlternatives(to.map(node => node.name))
  return [
    warning(
      'missing-files',
      data,
      max => `${name} does not start if ${where} has no ${formatMounts(readOnlyPaths, max)}`,
    ),
  ]
}

/** On a node where the service runs or has run, the volume already has other data. */
function startsEmpty({ data, from, to }: TasksLeavingData): boolean {
  if (data.persistentMounts.some(isPath)) return false
  const others = data.nodes.filter(({ name }) => !from.includes(name))
  return to.length === 0 ? others.length === 0 : !others.some(({ nodeId }) => to.some(node => node.nodeId === nodeId))
}

export const formatMounts = (mounts: readonly Mount[], max?: number): string =>
  formatNames(mounts.map(formatMountName), max)

/** The engine creates a missing volume, but rejects a task if a path is missing. A path may be on shared storage. */
function formatPathNote(mounts: readonly Mount[]): string {
  const paths = mounts.filter(isPath)
  if (paths.length === 0) return ''
  return `, unless the nodes share ${formatMounts(paths)}; no task starts where the path is missing`
}

export function remedyToTie({
  data,
  from,
  whenTied,
}: Pick<TasksLeavingData, 'data' | 'from' | 'whenTied'>): Pick<Consequence, 'remedy'> {
  if (whenTied === 'lost') return {}
  const wait = whenTied === 'waits' ? `. It is then down until ${formatList(from)} is active again` : ''
  const place = data.persistentMounts.length > 0 ? 'with its data' : `on ${formatList(from)}`
  return offerTie(data, `To keep ${data.name} ${place}, run this first${wait}`)
}

/** Anonymous volumes are deleted with their task, even if the next task starts on the same node. */
export const explainAnonymousVolumes = (services: readonly ServiceData[]): readonly Risk[] =>
  services.flatMap(data => {
    const targets = data.anonymousVolumes.map(({ target }) => target)
    const explain = (max: number): string =>
      `${data.name} loses its data at ${formatNames(targets, max)}: an anonymous volume is deleted with its task`
    const clause = `its data at ${formatNames(targets, ALL_NAMES)} is deleted with the tasks`
    return targets.length === 0 ? [] : { ...danger('data-deleted', data, explain), clause }
  })

/** The data stays behind because the service no longer mounts it. A removed service keeps no mounts. */
export function explainDroppedMounts(data: ServiceData, kept: readonly Mount[]): readonly Risk[] {
  const dropped = data.persistentMounts.filter(({ source }) => !kept.some(mount => mount.source === source))
  return explainStay(data, dropped, () => true).map(risk => ({ ...risk, kind: 'data-abandoned' }))
}

/** `isLeft`: whether no task uses these mounts on the node afterwards. */
export function explainStay(
  data: ServiceData,
  mounts: readonly Mount[],
  isLeft: (nodeId: string) => boolean,
): readonly Risk[] {
  const nodes = data.nodes.flatMap(({ nodeId, name, tasks }) => (tasks > 0 && isLeft(nodeId) ? name : []))
  if (mounts.length === 0 || nodes.length === 0) return []
  return [createClauseRisk('danger', 'data-unused', data, formatStay(mounts, nodes))]
}
