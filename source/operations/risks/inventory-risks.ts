import { formatAlternatives, formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import {
  hasImage,
  hasJustRunImage,
  type Inventory,
  isPrivateImage,
  isPullFailing,
  runsImage,
} from '../../swarm/cluster/data/inventory.ts'
import { isShareOnSomeNode } from '../../swarm/cluster/data/node-volumes.ts'
import { findTaskData } from '../../swarm/cluster/data/store-data.ts'
import { fillMountsForTasks } from '../../swarm/cluster/data/task-volumes.ts'
import { findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { explainTaskData } from '../data/explain-data-loss.ts'
import { danger, listSubjects, type Risk, warning } from './risk.ts'
import type { RiskKind } from './risk-kinds.ts'
import { hasDigest, MAX_EXAMINED_NODES, type ServiceMove } from './service-moves.ts'

/**
 * The risks of moves that no spec shows: an image that the next node can't get, and data in a volume that the image
 * declares. Questions, the checks of a maintenance, plans of commands and what-ifs all take them from here.
 */
export function findInventoryRisks(
  moves: readonly ServiceMove[],
  cluster: Cluster,
  inventory: Inventory,
): readonly Risk[] {
  const risks = linkMoves(moves, cluster).flatMap(move => [
    ...checkImage(move, cluster, inventory),
    ...checkData(move, inventory),
  ])
  return [...risks.filter(isConfirmed), ...mergeSuspicions(risks)]
}

/** A suspicion neither holds a maintenance nor changes an exit code. */
export const isConfirmed = ({ kind }: Pick<Risk, 'kind'>): boolean => !Object.hasOwn(SUSPICIONS, kind)

/** Whether reading the nodes would confirm the risk, or rule it out. */
export const canNodesSettle = (risk: Pick<Risk, 'kind'>): boolean =>
  risk.kind === 'unchecked-volume' || (!isConfirmed(risk) && risk.kind !== 'needs-login' && risk.kind !== 'no-volume')

/** Whether a risk of the inventory is about data. All its other risks are about images. */
export const isAboutData = ({ kind }: Pick<Risk, 'kind'>): boolean =>
  ['data-deleted', 'tolerated-loss', 'image-volume', 'no-volume'].includes(kind)

const HIDDEN_LOGIN = "the API doesn't show logins"

/** The text about several services, after their names. */
const SUSPICIONS = {
  'local-image': "may not start on other nodes: the manager can't pull their images",
  'needs-login': `need their stored registry login to move: ${HIDDEN_LOGIN}`,
  'image-volume': 'probably lose their data: their images declare anonymous volumes',
  'no-volume': 'probably lose their data: they have no volume for it',
} as const

function mergeSuspicions(risks: readonly Risk[]): readonly Risk[] {
  return Object.entries(SUSPICIONS).flatMap(([kind, text]) => {
    const alike = risks.filter(risk => risk.kind === kind)
    const [first] = alike
    if (first === undefined || alike.length === 1) return alike
    const subjects = listSubjects(alike.flatMap(risk => risk.subjects))
    const names = subjects.map(({ name }) => name)
    return warning(first.kind, subjects, max => `${formatList(names, max)} ${text}`)
  })
}

type LinkedMove = Pick<ServiceMove, 'keepsTask' | 'getsAcceptance' | 'isReturn'> & {
  readonly entry: ClusterService
} & {
  readonly [Side in 'from' | 'to' | 'fallback']: readonly ClusterNode[]
}

const linkMoves = (moves: readonly ServiceMove[], { serviceById, nodeById }: Cluster): readonly LinkedMove[] =>
  moves.flatMap(({ serviceId, from, to, fallback, ...facts }) => {
    const entry = serviceById.get(serviceId)
    const link = (ids: readonly string[]) => ids.flatMap(id => nodeById.get(id) ?? [])
    return entry === undefined ? [] : { entry, from: link(from), to: link(to), fallback: link(fallback), ...facts }
  })

function checkImage(
  { entry, from, to, fallback, keepsTask }: LinkedMove,
  cluster: Cluster,
  inventory: Inventory,
): readonly Risk[] {
  const { name, image } = entry.service
  if (!isPullFailing(image, inventory)) return []
  const has = (node: ClusterNode): boolean | null =>
    hasImage(node, image, inventory) ?? (hasJustRunImage(node, entry, cluster) || null)
  const others = to.filter(node => has(node) !== true)
  if (others.length === 0) return []
  if (isPrivateImage(image, inventory)) {
    const clause = `needs its stored registry login to move: ${HIDDEN_LOGIN}`
    return [{ ...warning('needs-login', entry, `${name} ${clause}`), clause }]
  }
  const isOnSomeNode = [...to, ...fallback].some(has)
  if ((isOnSomeNode ? others : [...others, ...fallback]).some(node => has(node) === null)) {
    // A pending task is on no node, and may return to the one that it has left.
    const where = from.length === 0 ? formatAlternatives(others.map(node => node.name)) : 'another node'
    const clause = `may not start on ${where}: the manager can't pull its image ${image}`
    return [{ ...warning('local-image', entry, `${name} ${clause}`), clause }]
  }
  const names = others.map(node => node.name)
  const formatCause = (max?: number): string =>
    `the image ${image} is missing on ${formatList(names, max)}, and the manager can't pull it`
  const describe = (create: typeof danger, kind: RiskKind, result: string): Risk => ({
    ...create(kind, entry, max => `${name} ${result}: ${formatCause(max)}`),
    clause: `${result}: ${formatCause()}`,
    cause: { one: formatCause(), many: "the other nodes don't have their images" },
  })
  if (isOnSomeNode) return [describe(warning, 'rejected', 'may fail to start')]
  return [
    keepsTask
      ? describe(danger, 'rejected', 'probably stays below target')
      : describe(danger, 'may-stay-down', 'probably stays down'),
  ]
}

function checkData(
  { entry, from, getsAcceptance = false, isReturn }: LinkedMove,
  inventory: Inventory,
): readonly Risk[] {
  const data = stopsServer({ entry, from }) ? findTaskData(entry.service, inventory) : null
  const isAccepted = getsAcceptance || acceptsDataLoss(entry.service)
  return data === null ? [] : [explainTaskData(entry, data, { isAccepted, isReturn })]
}

/** A task that is meant to end leaves no data that the next one needs. */
const stopsServer = ({ entry, from }: Pick<LinkedMove, 'entry' | 'from'>): boolean =>
  from.length > 0 && entry.kind === 'server'

/** `images`: the manager asks their registries. `nodeIds`: their engines are read. */
export type InventoryNeeds = { readonly images: readonly string[]; readonly nodeIds: readonly string[] }

export const NO_INVENTORY_NEEDS: InventoryNeeds = { images: [], nodeIds: [] }

/**
 * The parts of the inventory that decide the risks of these moves, also those that it has already. Registries limit
 * their requests, so an image is needed only if a node that does not run it may get a task.
 */
export function listInventoryNeeds(
  moves: readonly ServiceMove[],
  cluster: Cluster,
  registry: Inventory['registry'],
): InventoryNeeds {
  const linked = linkMoves(moves, cluster)
  const doubtful = linked.filter(
    ({ entry: { service }, to }) => !hasDigest(service) && to.some(node => !runsImage(node, service.image)),
  )
  const receivers = doubtful.flatMap(({ entry: { service }, to, fallback }) =>
    ['pullable', 'unknown'].includes(registry.get(service.image)?.status ?? '')
      ? []
      : [...to, ...fallback].filter(node => !runsImage(node, service.image)),
  )
  // One container shows the volumes of its image, and the connected manager needs no login.
  const hosts = linked.filter(stopsServer).flatMap(({ from }) => from.find(({ isSelf }) => isSelf) ?? from.slice(0, 1))
  const sharers = linked.flatMap(move => listNodesThatNeedShare(move, cluster))
  // The nodes of a simulated copy would invent their answers.
  const nodes = cluster.snapshot.isSimulatedCopy ? [] : [...hosts, ...receivers, ...sharers]
  return {
    images: [...new Set(doubtful.map(({ entry }) => entry.service.image))],
    nodeIds: [...new Set(nodes.flatMap(({ node }) => (node.state === 'down' ? [] : node.id)))],
  }
}

/** The nodes that show whether a volume that was created by hand is the same everywhere. Empty unless one engine has it as a share. */
function listNodesThatNeedShare({ entry, from }: LinkedMove, cluster: Cluster): readonly ClusterNode[] {
  const hasShare = fillMountsForTasks(entry.service.mounts, entry, cluster).some(one => isShareOnSomeNode(one, cluster))
  return hasShare ? [...from, ...findEligibleNodes(entry.service, cluster.nodes).slice(0, MAX_EXAMINED_NODES)] : []
}
