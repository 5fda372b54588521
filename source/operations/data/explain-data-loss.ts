import { ALL_NAMES, formatAlternatives, formatList, formatNames, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { ClusterService, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { formatMountName, formatSharingCaveat, isPath } from '../../swarm/cluster/data/local-data.ts'
import { selectMounted, type TaskData } from '../../swarm/cluster/data/store-data.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Consequence } from '../consequences/consequence.ts'
import { createClauseRisk, danger, type Risk, rateDeletion, rateStoreHarm, warning } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import { hasSlotVolumes, type ServiceData } from './service-data.ts'

/** Tasks of one service that start on other nodes than those with their data. */
export type TasksLeavingData = {
  readonly data: ServiceData
  readonly tasks: number
  /** The volumes whose data the tasks lose. Empty if they get the volumes of other replicas. */
  readonly left: readonly Mount[]
  /** The volumes of other replicas that these slots open. Left out in a plan, which judges all moves together. */
  readonly joined?: { readonly slots: readonly number[]; readonly volumes: readonly Mount[] }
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

/** `start`: `db.1 starts`. `to`: the nodes that it may get; empty if they are unknown. */
export function explainEmptyStart(
  start: (max: number) => string,
  to: readonly NodeIdentity[],
  data: ServiceData,
): Risk {
  const where = to.length === 0 ? 'another node' : formatAlternatives(to.map(({ name }) => name))
  const hasRunThere = data.nodes.some(({ nodeId }) => to.some(node => node.nodeId === nodeId))
  const explain = (max: number): string =>
    data.placeIds === null
      ? explainUnknownPlace(data, max)
      : `${start(max)} ${hasRunThere ? 'without its data' : 'empty'} on ${where}: the data of ${data.name} is on ${formatPlaces(data, max)}${formatVolumeCaveat(data)}`
  return { ...danger('data-left', data, explain), ...(data.isDown ? offerTieBeforeStart(data) : {}) }
}

/** The "unless" of external volumes. */
export const formatVolumeCaveat = ({ persistentMounts }: ServiceData): string =>
  persistentMounts.some(isPath) ? '' : formatSharingCaveat(persistentMounts)

/** For replicas with a volume each, if Swarm may give them each other's nodes. `start`: `may start`. */
export function explainMixedSlots(data: ServiceData, start = 'may start'): Risk {
  const explain = (max: number): string =>
    `${start} without their data: each slot has its own volume on one node (${formatMounts(data.persistentMounts, max)})`
  return {
    ...danger('data-left', data, max => `Replicas of ${data.name} ${explain(max)}`),
    clause: `replicas ${explain(MAX_SHOWN_NAMES)}`,
    isCertain: false,
  }
}

/** `w1 (dbdata)`. */
export const formatPlaces = (data: ServiceData, max: number): string =>
  `${formatList(listPlaceNames(data), max)} (${formatMounts(data.persistentMounts, max)})`

/** Replicas also have data on the nodes of their earlier tasks. */
export const listPlaceNames = ({ nodes, placeIds, home, desiredTasks }: ServiceData): readonly string[] =>
  home !== null
    ? [home]
    : nodes.flatMap(({ nodeId, name }) => (desiredTasks > 1 || placeIds?.includes(nodeId) ? name : []))

export const explainUnknownPlace = ({ name, persistentMounts, isStranded }: ServiceData, max: number): string =>
  isStranded
    ? formatEmptyStartElsewhere(name, persistentMounts, max)
    : `${name} may start without its data (${formatMounts(persistentMounts, max)}): ${UNKNOWN_PLACE}`

/** The warning of advice, and of its confirmation, that lets a service run on another node. */
export const formatEmptyStartElsewhere = (name: string, mounts: readonly Mount[], max?: number): string =>
  `${name} ${STARTS_EMPTY_ELSEWHERE} (${formatMounts(mounts, max)})${formatSharingCaveat(mounts).replace(', ', ', or ')}`

const STARTS_EMPTY_ELSEWHERE = 'starts empty unless that node has its data'
const UNKNOWN_PLACE = "the task history doesn't show which node has it"

const PROMPT_HINT = '(the : prompt takes it)'
const RUN_FIRST = `run this first ${PROMPT_HINT}`

export const offerTieBeforeStart = (data: ServiceData): Pick<Consequence, 'remedy'> =>
  offerTie(data, `To start ${data.name} with its data, ${RUN_FIRST}`)

function offerTie(data: ServiceData, text: string): Pick<Consequence, 'remedy'> {
  const { name, home, tieCommand, tieEffect, tieWithPreviousImage, isRolledBack } = data
  if (isRolledBack) {
    const instead = `To return ${name} to its previous image on ${data.persistentMounts.length > 0 ? 'the node with its data' : 'its node'}, run this instead ${PROMPT_HINT}:`
    return tieWithPreviousImage === null ? {} : { remedy: { text: instead, command: tieWithPreviousImage } }
  }
  const purpose = home === null ? text : `To return ${name} to its data on ${home}, ${RUN_FIRST}`
  return tieCommand === null
    ? {}
    : { remedy: { text: `${purpose}${tieEffect && `. ${tieEffect}`}:`, command: tieCommand } }
}

/** `db starts empty on node1: the data stays on node5 (dbdata)`. Contains names from the cluster: untrusted. */
export const explainTasksLeavingData = (groups: readonly TasksLeavingData[]): readonly Risk[] => [
  ...groups.filter(({ left }) => left.length > 0).map(explainLeavingTasks),
  ...groups.flatMap(explainMissingFiles),
]

function explainLeavingTasks(group: TasksLeavingData): Risk {
  const { data, tasks, left, from, to, isCertain, isAbandoned = isCertain } = group
  const leave = `${isCertain ? 'leaves' : 'may leave'} what it has written on ${formatList(from)}`
  if (isReturnToEarlierNode(data, to))
    return {
      ...danger('data-unused', data, `${data.name} ${leave}`),
      clause: leave,
      ...(!isCertain && offerTieBeforeMove(group)),
    }
  const isOne = tasks === 1
  const subject = isOne && data.desiredTasks <= 1 ? data.name : `${formatCount(tasks, 'task')} of ${data.name}`
  const verb = isCertain ? (isOne ? 'starts' : 'start') : 'may start'
  const isExchange = to.some(({ name }) => from.includes(name))
  const where = to.length === 0 || isExchange ? 'another node' : formatAlternatives(to.map(({ name }) => name))
  const its = isOne ? 'its' : 'their'
  const start = startsEmpty(group) ? `${verb} empty on ${where}` : `${verb} without ${its} data on ${where}`
  const explain = (max: number): string => {
    if (data.placeIds === null) return explainUnknownPlace(data, max)
    return data.home !== null
      ? `${data.name} ${leave}. Its older data is on ${formatPlaces(data, max)}`
      : `${subject} ${start}: the data stays on ${formatList(from, max)} (${formatMounts(left, max)})${formatPathNote(left)}`
  }
  return {
    ...danger('data-left', data, explain),
    clause: formatStartWithoutData(data, left, from, isAbandoned),
    isCertain: isAbandoned,
    size: tasks,
    ...offerTieBeforeMove(group),
  }
}

export const isReturnToEarlierNode = ({ earlierIds }: ServiceData, to: readonly NodeIdentity[]): boolean =>
  to.length > 0 && to.every(({ nodeId }) => earlierIds.includes(nodeId))

/** `starts without its data: its volume db stays on w1`. */
export const formatStartWithoutData = (
  data: ServiceData,
  mounts: readonly Mount[],
  nodes: readonly string[],
  isCertain: boolean,
): string => {
  if (data.placeIds === null)
    return data.isStranded ? STARTS_EMPTY_ELSEWHERE : `may start without its data: ${UNKNOWN_PLACE}`
  return `${isCertain ? 'starts' : 'may start'} without its data: ${formatDataLeftOnNodes(mounts, nodes)}`
}

/** `its volume db stays on w1`. */
function formatDataLeftOnNodes(mounts: readonly Mount[], nodes: readonly string[]): string {
  const isVolume = mounts.length === 1 && mounts[0]?.dataAfterMove === 'volume'
  return `its ${isVolume ? 'volume' : 'data in'} ${formatMounts(mounts, ALL_NAMES)} stays on ${formatList(nodes, ALL_NAMES)}${formatSharingCaveat(mounts)}`
}

/** Warns of read-only paths that the new node may lack. Assumes that the earlier nodes of the service have them. */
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

/** Whether the new volume is certainly empty. On a node where the service has run, it may have other data. */
function startsEmpty({ data, left, from, to }: TasksLeavingData): boolean {
  if (left.some(isPath) || (hasSlotVolumes(data) && to.length === 0)) return false
  if (to.length === 0) return data.nodes.every(({ name }) => from.includes(name))
  return !data.nodes.some(({ nodeId }) => to.some(node => node.nodeId === nodeId))
}

export const formatMounts = (mounts: readonly Mount[], max?: number): string =>
  formatNames(mounts.map(formatMountName), max)

/** The engine creates a missing volume, but rejects a task if a path is missing. A path may be on shared storage. */
function formatPathNote(mounts: readonly Mount[]): string {
  const paths = mounts.filter(isPath)
  if (paths.length === 0) return formatSharingCaveat(mounts)
  return `, unless the nodes share ${formatMounts(paths)}; no task starts where the path is missing`
}

export function offerTieBeforeMove({
  data,
  from,
  whenTied,
}: Pick<TasksLeavingData, 'data' | 'from' | 'whenTied'>): Pick<Consequence, 'remedy'> {
  if (whenTied === 'lost') return {}
  const wait = whenTied === 'waits' ? `. It is then down until ${formatList(from)} is active again` : ''
  const place = data.persistentMounts.length > 0 ? 'with its data' : `on ${formatList(from)}`
  return offerTie(data, `To keep ${data.name} ${place}, ${RUN_FIRST}${wait}`)
}

/** Warns of the loss of anonymous volumes: the next task gets a new one, even on the same node. */
export const explainAnonymousVolumes = (services: readonly ServiceData[], isCertain = true): readonly Risk[] =>
  services.flatMap(data => {
    const targets = data.anonymousVolumes.map(({ target }) => target)
    const isDeleted = data.anonymousVolumes.some(({ source }) => source === '')
    const cause = isDeleted ? 'an anonymous volume is deleted with its task' : 'each task gets a new volume'
    const explain = (max: number): string =>
      `${data.name} ${isCertain ? 'loses' : 'may lose'} its data at ${formatNames(targets, max)}: ${cause}`
    const fate = isDeleted ? 'deleted with the tasks' : `lost: ${cause}`
    const clause = `its data at ${formatNames(targets, ALL_NAMES)} ${isCertain ? 'is' : 'may be'} ${fate}`
    const risk = { ...danger('data-deleted', data, explain), clause }
    const hasStoreData = isCertain && targets.includes(selectMounted(data.store)?.mount.target ?? '')
    const owner = (hasStoreData && data.store?.owner) || 'other'
    return targets.length === 0 ? [] : rateDeletion(risk, owner, data.isAccepted)
  })

/** Warns that a store names its data folder after its container. Any other hostname than the present one loses the data too. */
export function explainTaskFolder(data: ServiceData): readonly Risk[] {
  if (data.taskFolder === null) return []
  const { hostname } = data.taskFolder
  const advice = hostname === null ? '' : `. Keep that name with the hostname ${hostname}, also in the stack file`
  const clause = `will start empty: its data folder is named after the container${advice}`
  return [rateStoreHarm({ ...danger('data-deleted', data, `${data.name} ${clause}`), clause }, data.isAccepted)]
}

/** Explains volumes that no task uses on these nodes afterwards. `nodes`: their names. */
export const explainUnusedData = (
  kind: RiskKind,
  data: ServiceData,
  mounts: readonly Mount[],
  nodes: readonly string[],
): readonly Risk[] =>
  mounts.length === 0 || nodes.length === 0
    ? []
    : [createClauseRisk('danger', kind, data, formatDataLeftOnNodes(mounts, nodes))]

/** Rates the data that a service loses with each task. `isAccepted`: its label accepts the loss. */
export function explainTaskData(
  entry: ClusterService,
  { kind, target: where, certainty, owner }: TaskData,
  { isAccepted, isReturn = false }: { readonly isAccepted: boolean; readonly isReturn?: boolean | undefined },
): Risk {
  const [isCertain, isInVolume] = [certainty === 'certain', kind === 'image-volume']
  const probably = isCertain ? '' : 'probably '
  const loss = `${probably}loses its data at ${where}: ${isInVolume ? 'its image declares an anonymous volume there' : 'it has no volume there'}`
  const text = `${entry.service.name} ${loss}`
  const risk = isCertain
    ? danger(isReturn ? 'tolerated-loss' : 'data-deleted', entry, text)
    : warning(isInVolume ? 'image-volume' : 'no-volume', entry, text)
  const deletion = `its data at ${where} is ${probably}deleted with the tasks: the image declares an anonymous volume there`
  const described = { ...risk, clause: isInVolume ? deletion : loss }
  return isCertain && !isReturn ? rateDeletion(described, owner, isAccepted) : described
}
