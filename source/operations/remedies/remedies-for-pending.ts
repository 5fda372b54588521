import { sum } from '../../basics/amounts.ts'
import { assertNever } from '../../basics/assert-never.ts'
import { memoizeLast } from '../../basics/memoize.ts'
import { formatAlternatives, formatList } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { findLargestPassing } from '../../basics/sorted-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, findPersistentMounts, hasRun } from '../../swarm/cluster/data/local-data.ts'
import {
  formatOsAndArchitecture,
  formatPlugin,
  formatTopologies,
} from '../../swarm/cluster/placement/format-obstacle.ts'
import {
  findUnusedNode,
  isOnlyUnavailable,
  listRejectedNodes,
  mayBeDropped,
  type RejectedNode,
  ROOM_OBSTACLES,
} from '../../swarm/cluster/placement/pending-tasks.ts'
import { evaluatePlacement, findAllowedNodes, findHeadroom } from '../../swarm/cluster/placement/placement.ts'
import { readTaskNeeds, viewCluster } from '../../swarm/cluster/placement/scheduler-view.ts'
import { createWantedFilter, readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import { readVolumeGroup } from '../../swarm/rules/cluster-volumes.ts'
import { isArmMismatch } from '../../swarm/rules/platforms.ts'
import { lacksPlugin } from '../../swarm/rules/plugins.ts'
import {
  countAllowedReplicas,
  countFittingTasks,
  type PlacementObstacle,
  type RefusedVolume,
} from '../../swarm/rules/scheduler-filters.ts'
import { holdsResources } from '../../swarm/rules/task-states.ts'
import { readStackLabel } from '../../swarm/snapshot/service.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { CLI_WITHOUT_LOOKUP } from '../changes/image-resolution.ts'
import { checkOtherNodes } from '../consequences/open-nodes.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { readLock } from '../maintenance/lock.ts'
import { harmsService } from './guard-remedies.ts'
import { judgeRollback } from './judge-rollback.ts'
import { constraintRemedy, followRenamedNode, remediesForConstraint, restoreLabel } from './remedies-for-constraint.ts'
import { higherLimitRemedy } from './remedies-for-service.ts'
import {
  activationRemedy,
  asAlternative,
  describeUpdateOf,
  manualRemedy,
  newNodeRemedy,
  offerNewNode,
  operationRemedy,
  type Proposal,
  returnRemedy,
  rollbackRemedy,
  updateRemedy,
} from './remedy.ts'

/**
 * Returns the remedies for a slot whose live task no node accepts. They are meant for all tasks of the service that are
 * pending with the same message. Empty if the reading does not show the reason.
 */
export function remediesForPendingSlot(
  { liveTask, downReason }: Slot,
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  if (liveTask?.state !== 'pending' || liveTask.error === '' || downReason?.kind === 'stopping') return []
  return findRemediesOnce(entry, cluster, liveTask.error)
}

type PendingService = {
  readonly entry: ClusterService
  readonly tasks: readonly Task[]
  /** Each task has its node already, as in a global service. All of these nodes need a remedy, not just any one. */
  readonly isBound: boolean
  /** The effect of removing an obstacle. `run-elsewhere` adds the warnings about local data, unless only one node is possible. */
  readonly effect: 'run-elsewhere' | 'other'
  readonly cluster: Cluster
}

/** Cached: `status` asks for each of the slots, and each answer examines all nodes. */
const findRemediesOnce = memoizeLast((entry: ClusterService, cluster: Cluster, error: string): readonly Proposal[] => {
  const tasks = entry.slots.flatMap(({ liveTask }) =>
    liveTask?.state === 'pending' && liveTask.error === error ? [liveTask] : [],
  )
  if (isDroppedFromQueue(tasks, entry, cluster)) {
    const force = { kind: 'force-update', serviceId: entry.service.id, name: entry.service.name } as const
    return [
      operationRemedy('other', 'Force an update if it stays pending: Swarm then schedules a new task', force, cluster),
    ]
  }
  const isBound = tasks.some(({ nodeId }) => nodeId !== '')
  const hasFixedNode = isBound || findAllowedNodes(entry.service, cluster.nodes).length === 1
  const pending: PendingService = { entry, tasks, isBound, effect: hasFixedNode ? 'other' : 'run-elsewhere', cluster }
  const rejected = listRejectedNodes(entry.service, tasks, cluster)
  const unavailable = preferDataNodes(rejected.filter(isOnlyUnavailable), entry)
  const unfit = (isBound ? rejected : keepFewestObstacles(rejected)).filter(node => !isOnlyUnavailable(node))
  const bringBack = proposeForNodes(unavailable, pending)
  const restored = followRenamedNode(entry, cluster) ?? restoreLabel(entry, tasks, cluster)
  if (restored !== null) return [restored, ...bringBack.map(asAlternative)]
  const makeFit = proposeForNodes(unfit, pending)
  const isBringingBackEnough = !isBound && bringBack.length > 0
  const isCrowded = !isBound && unfit.some(({ obstacles }) => obstacles.some(isCrowding))
  const changes = [
    ...(isBringingBackEnough ? makeFit.map(asAlternative) : makeFit),
    ...(isCrowded ? proposeFewerReplicas(entry, cluster).map(asAlternative) : []),
  ]
  return bringBack.length > 0 ? [...bringBack, ...changes] : addRollback(changes, entry, cluster)
})

/** Offers the rollback if a node would take the previous version. It comes first, unless it may leave the data behind. */
export function addRollback(others: readonly Proposal[], entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service } = entry
  if (judgeRollback(entry, cluster) === 'none') return others
  if (checkOtherNodes(readPreviousVersion(service), new Set(), cluster) !== 'open') return others
  const rollback = rollbackRemedy('Roll back: a node can run the previous version', service, cluster)
  return harmsService(rollback, cluster)
    ? [...others, asAlternative(rollback)]
    : [rollback, ...others.map(asAlternative)]
}

/** Whether a node has room, but the scheduler no longer tries the task. That happens to a pending task after an update. */
function isDroppedFromQueue(tasks: readonly Task[], { service }: ClusterService, cluster: Cluster): boolean {
  const dropped = tasks.find(task => mayBeDropped(task, service))
  return dropped !== undefined && findUnusedNode(dropped, service, cluster) !== null
}

/** Keeps only the nodes where the waiting slots have left their data, if there are any. */
function preferDataNodes(nodes: readonly RejectedNode[], entry: ClusterService): readonly RejectedNode[] {
  const ids = entry.slots.flatMap(({ isRunning, tasks }) =>
    isRunning ? [] : tasks.filter(hasRun).map(({ nodeId }) => nodeId),
  )
  const withData = nodes.filter(({ node }) => ids.includes(node.node.id))
  return withData.length > 0 && findPersistentMounts(entry).length > 0 ? withData : nodes
}

function proposeForNodes(rejected: readonly RejectedNode[], pending: PendingService): readonly Proposal[] {
  const blocks = rejected.flatMap(({ node, obstacles }) => obstacles.map(obstacle => ({ node, obstacle })))
  return [...Map.groupBy(blocks, ({ obstacle }) => obstacle.kind).values()].flatMap(group =>
    proposeForObstacle(group, pending).map((remedy, index) => (index === 0 ? remedy : asAlternative(remedy))),
  )
}

type Block<Obstacle = PlacementObstacle> = { readonly node: ClusterNode; readonly obstacle: Obstacle }

type ObstacleOf<Kind extends PlacementObstacle['kind']> = Extract<PlacementObstacle, { readonly kind: Kind }>

/** Keeps the nodes that are easiest to fix: removing one obstacle does not help on a node that has a second one. */
function keepFewestObstacles(rejected: readonly RejectedNode[]): readonly RejectedNode[] {
  const fewest = rejected.reduce((least, { obstacles }) => Math.min(least, obstacles.length), Number.POSITIVE_INFINITY)
  return rejected.filter(({ obstacles }) => obstacles.length === fewest)
}

/** Whether the obstacle is due to the number of tasks. */
const isCrowding = (obstacle: PlacementObstacle): boolean =>
  obstacle.kind === 'volume'
    ? obstacle.refused.some(({ problem }) => problem.kind === 'in-use')
    : ROOM_OBSTACLES.includes(obstacle.kind)

/** All obstacles of `blocks` have the same kind. */
function proposeForObstacle(blocks: readonly Block[], pending: PendingService): readonly Proposal[] {
  const obstacle = blocks[0]?.obstacle
  const nodes = blocks.map(({ node }) => node)
  switch (obstacle?.kind) {
    case undefined:
      return []
    case 'state':
      return proposeForDownNodes(nodes, pending)
    case 'availability':
      return proposeActivation(nodes, pending)
    case 'cpu':
    case 'memory':
      return proposeForAmount(obstacle.kind, obstacle.wanted, nodes, pending)
    case 'generic':
      return proposeForGenericResource(obstacle, blocks, pending)
    case 'plugin':
      return proposeForPlugins(obstacle, blocks, pending)
    case 'constraint':
      return remediesForConstraint(obstacle.constraint, pending.entry, pending.tasks, pending.cluster)
    case 'platform':
      return proposeForPlatform(obstacle, blocks, pending)
    case 'port':
      return proposeForPort(obstacle, blocks, pending)
    case 'max-replicas':
      return proposeHigherLimit(obstacle, nodes, pending)
    case 'volume':
      return proposeForVolume(obstacle, pending)
    default:
      return assertNever(obstacle)
  }
}

const mayShareNode = ({ entry, isBound }: PendingService): boolean =>
  !isBound && entry.desired > 1 && entry.service.maxReplicasPerNode !== 1

const nameNodes = (nodes: readonly ClusterNode[], { isBound }: PendingService): string =>
  (isBound ? formatList : formatAlternatives)(nodes.map(({ name }) => name))

/** A `docker service update` with these flags. */
function proposeUpdate(
  instruction: string,
  flags: readonly string[],
  { entry, effect, cluster }: PendingService,
): Proposal {
  return updateRemedy(effect, instruction, entry.service, { flags, tasks: 'replaced' }, cluster)
}

function proposeForDownNodes(nodes: readonly ClusterNode[], pending: PendingService): readonly Proposal[] {
  const { cluster } = pending
  const mayReturn = nodes.filter(({ node }) => findRejoinedNode(node.id, cluster) === null)
  const [old] = nodes
  const successor = old && findRejoinedNode(old.node.id, cluster)
  if (mayReturn.length === 0 && successor) return proposeForRejoinedNode(old, successor, pending)
  return [returnRemedy(`Bring ${nameNodes(mayReturn, pending)} back`, ...mayReturn.map(({ node }) => node.id))]
}

/** The machine of `old` has joined again as `successor`, with a new ID and without the labels. The old node never comes back. */
function proposeForRejoinedNode(
  old: ClusterNode,
  successor: ClusterNode,
  pending: PendingService,
): readonly Proposal[] {
  const { service } = pending.entry
  const { node, name } = successor
  // With another address, it may be a cloned machine that only shares the hostname.
  if (node.address !== old.node.address) {
    const words = `If its machine is now ${name} at ${node.address}, let that node meet the constraints`
    return [manualRemedy('bring-back', `Bring ${old.name} back`), newNodeRemedy(words, service.constraints)]
  }
  const { constraints } = evaluatePlacement(service, [successor])
  const unmet = constraints.flatMap(({ text, met }) => (met.length === 0 ? text : []))
  const tieToOldId = unmet.find(text => /^\s*node\.id\s*==/i.test(text))
  if (tieToOldId === undefined)
    return [
      newNodeRemedy(`Make ${name}, the new entry of its machine, meet ${formatList(unmet) || 'its needs'}`, unmet),
    ]
  const flags = ['--constraint-rm', tieToOldId, '--constraint-add', `node.id==${node.id}`]
  const words = `Replace the ID in its constraint: the machine has joined again as ${name}`
  return [constraintRemedy(words, flags, service, pending.cluster)]
}

/** Activates one node, if possible a worker outside of maintenance. Managers are often drained on purpose. */
function proposeActivation(nodes: readonly ClusterNode[], { cluster }: PendingService): readonly Proposal[] {
  const unlocked = nodes.filter(({ node }) => readLock(node) === null)
  const chosen = unlocked.find(({ node }) => node.role === 'worker') ?? unlocked[0] ?? nodes[0]
  // The key acts on the selected node, and here a slot is selected.
  return chosen === undefined ? [] : [{ ...activationRemedy(chosen, cluster), keyAction: null }]
}

/** `step`: the unit of a proposed reservation. `least`: Swarm refuses less than 4 MiB. */
const AMOUNTS = {
  cpu: { noun: 'CPU', need: 'nanoCpus', step: 1e7, least: 1, format: (steps: number) => String(steps / 100) },
  memory: { noun: 'memory', need: 'memoryBytes', step: 2 ** 20, least: 4, format: (steps: number) => `${steps}M` },
} as const

function proposeForAmount(
  kind: 'cpu' | 'memory',
  wanted: number,
  nodes: readonly ClusterNode[],
  pending: PendingService,
): readonly Proposal[] {
  const { noun, need, step, least, format } = AMOUNTS[kind]
  const { service } = pending.entry
  const fitting = findLargestPassing(Math.floor(wanted / step), count => hasRoomFor(kind, count * step, nodes, pending))
  const steps = Math.floor(capForManagers(kind, fitting * step, nodes, pending.cluster) / step)
  const flags = [`--reserve-${kind}`, format(steps)]
  const joinsReplicas = mayShareNode(pending)
  const words = `Reserve less ${noun}, if that is enough for its tasks`
  // The largest amount that fits is no good guess for a value that was just mistyped.
  const isRaised = service.hasPreviousSpec && readPreviousVersion(service).reservation[need] < service.reservation[need]
  const lower = isRaised
    ? manualRemedy(pending.effect, words, '', describeUpdateOf(service, 'replaced'))
    : proposeUpdate(words, flags, pending)
  return [
    ...(steps < least ? [] : [{ ...lower, joinsReplicas }]),
    ...(joinsReplicas && sharesDataOnNode(service)
      ? offerNewNode(service, 'Add a node that can run it')
      : [manualRemedy(pending.effect, `Add ${noun} to ${nameNodes(nodes, pending)}`)]),
  ]
}

/**
 * Whether all pending tasks fit with a lower reservation while the others keep theirs: the update may begin with any
 * slot, and waits until its task runs. With start-first, it needs room for one more task. Each node keeps its headroom.
 */
function hasRoomFor(
  kind: 'cpu' | 'memory',
  amount: number,
  nodes: readonly ClusterNode[],
  { entry: { service, running }, tasks, isBound, cluster }: PendingService,
): boolean {
  const needs = { ...readTaskNeeds(service, null, cluster), [AMOUNTS[kind].need]: amount }
  const whole = viewCluster(cluster)
  const view: typeof whole = {
    ...whole,
    ...(kind === 'cpu'
      ? { freeNanoCpusOf: node => whole.freeNanoCpusOf(node) - findHeadroom(node.node).nanoCpus }
      : { freeMemoryBytesOf: node => whole.freeMemoryBytesOf(node) - findHeadroom(node.node).memoryBytes }),
  }
  const rooms = nodes.map(node =>
    Math.min(
      countFittingTasks(needs, view, node),
      countAllowedReplicas(needs.maxReplicas, view.countActiveTasks(node, service.id)),
    ),
  )
  const extraTasks = running > 0 && service.settings.updateConfig.order === 'start-first' ? 1 : 0
  return isBound ? rooms.every(room => room > 0) : sum(rooms) >= tasks.length + extraTasks
}

/**
 * Lowers a reservation so that it leaves each manager its headroom, the part that the engine needs. The scheduler ignores that.
 * The manager with the most room comes first, because a lowered amount may then fit on a smaller one.
 */
function capForManagers(
  kind: 'cpu' | 'memory',
  amount: number,
  nodes: readonly ClusterNode[],
  cluster: Cluster,
): number {
  const { freeNanoCpusOf, freeMemoryBytesOf } = viewCluster(cluster)
  const freeOn = kind === 'cpu' ? freeNanoCpusOf : freeMemoryBytesOf
  const managers = nodes.filter(({ node }) => node.role === 'manager')
  let capped = amount
  for (const manager of managers.toSorted((one, other) => freeOn(other) - freeOn(one))) {
    const free = freeOn(manager)
    const fits = capped <= free
    if (fits) capped = Math.min(capped, free - findHeadroom(manager.node)[AMOUNTS[kind].need])
  }
  return capped
}

function proposeForGenericResource(
  { resource, wanted }: ObstacleOf<'generic'>,
  blocks: readonly Block[],
  pending: PendingService,
): readonly Proposal[] {
  const holders = blocks
    .flatMap(({ obstacle }) =>
      obstacle.kind === 'generic' && obstacle.resource === resource && obstacle.total >= wanted ? obstacle.heldBy : [],
    )
    .filter(name => name !== pending.entry.service.name)
  const scaleDown = `If ${formatAlternatives([...new Set(holders)])} is not needed, scale it down to free ${resource}`
  const add = `Add ${resource} to a node: list it under node-generic-resources in daemon.json, and restart the engine (use :maintenance)`
  const remove = `Remove the reservation, if it can run without ${resource}`
  return [
    ...(holders.length === 0 ? [] : [manualRemedy(pending.effect, scaleDown)]),
    manualRemedy(pending.effect, add),
    proposeUpdate(remove, ['--generic-resource-rm', resource], pending),
  ]
}

function proposeForPlugins(
  { plugins }: ObstacleOf<'plugin'>,
  blocks: readonly Block[],
  pending: PendingService,
): readonly Proposal[] {
  // Names only the first missing plugin, because a second would read as an alternative. It appears once the first is installed.
  const [plugin] = plugins
  if (plugin === undefined) return []
  const nodes = blocks.flatMap(({ node }) => (lacksPlugin(node.node.plugins, plugin) ? [node] : []))
  const words = `Install or enable ${formatPlugin(plugin)} on ${nameNodes(nodes, pending)}`
  const install = ['docker', 'plugin', 'install']
  return [
    // A short name is an alias, which does not show where the plugin comes from.
    plugin.name.includes('/')
      ? manualRemedy(pending.effect, words, formatShellCommand(install, [plugin.name]))
      : manualRemedy(pending.effect, `${words}: ${formatShellCommand([...install, '--alias', plugin.name])} PLUGIN`),
    ...(plugin.type === 'Log' && plugin.name !== 'json-file'
      ? [proposeUpdate('Keep the logs on the nodes', ['--log-driver', 'json-file'], pending)]
      : []),
  ]
}

/**
 * No flag of `docker service update` removes the platforms, not even `--no-resolve-image`. With `--image`, the CLI
 * reads them from the registry again and leaves out the architecture `arm`, except in `CLI_WITHOUT_LOOKUP`.
 * A stack deploy sends a whole new spec.
 * Source: moby/moby client/service_create.go (imageDigestAndPlatforms), docker/cli cli/command/service/update.go
 */
function proposeForPlatform(
  { platform, supported }: ObstacleOf<'platform'>,
  blocks: readonly Block[],
  pending: PendingService,
): readonly Proposal[] {
  const arm = blocks.find(({ node }) => isArmMismatch(supported, node.node.platform))?.node.node.platform
  if (arm === undefined) {
    const name = formatOsAndArchitecture(platform)
    const words = `Use an image that is built for ${name}`
    if (pending.isBound) return [manualRemedy('other', `${words}, or exclude ${name} with a constraint`)]
    return [
      manualRemedy(pending.effect, words),
      ...offerNewNode(pending.entry.service, 'Add a node that the image supports'),
    ]
  }
  const { image, labels } = pending.entry.service
  const words = `Swarm doesn't match arm with ${arm.architecture}: set the image again, but not with ${CLI_WITHOUT_LOOKUP}`
  return [
    // swarmtop itself refuses an unchanged image.
    { ...proposeUpdate(words, ['--image', image], pending), action: undefined },
    ...(readStackLabel(labels) === ''
      ? []
      : [manualRemedy(pending.effect, 'Deploy its stack with --resolve-image never')]),
  ]
}

function proposeForPort(
  { port }: ObstacleOf<'port'>,
  blocks: readonly Block[],
  pending: PendingService,
): readonly Proposal[] {
  const { entry, effect } = pending
  const heldByOthers = blocks.flatMap(({ obstacle }) =>
    obstacle.kind === 'port' && obstacle.heldBy !== entry.service.name ? [obstacle] : [],
  )
  const [taken] = heldByOthers
  if (taken !== undefined) {
    const holders = new Set(heldByOthers.flatMap(other => (other.port === taken.port ? other.heldBy : [])))
    return [
      manualRemedy(effect, `Publish another port than ${taken.port}, which is in use by ${formatList([...holders])}`),
    ]
  }
  return [
    ...offerNewNode(entry.service),
    {
      ...manualRemedy('run-elsewhere', `Publish ${port} in ingress mode, which opens it on every node`),
      joinsReplicas: mayShareNode(pending),
    },
  ]
}

function proposeHigherLimit(
  { limit }: ObstacleOf<'max-replicas'>,
  nodes: readonly ClusterNode[],
  pending: PendingService,
): readonly Proposal[] {
  const higher = limit + Math.ceil(pending.tasks.length / nodes.length)
  const { service } = pending.entry
  return [higherLimitRemedy('Raise the limit per node', higher, service, pending.cluster), ...offerNewNode(service)]
}

function proposeForVolume({ source, refused }: ObstacleOf<'volume'>, pending: PendingService): readonly Proposal[] {
  const group = readVolumeGroup(source)
  const problems = [...Map.groupBy(refused, ({ problem }) => problem.kind).values()].flatMap(same => same.slice(0, 1))
  const remedies = problems.flatMap(problem => proposeForVolumeProblem(problem, pending))
  if (group !== null) return [...remedies, manualRemedy('other', `Create a cluster volume with --group ${group}`)]
  return refused.length > 0
    ? remedies
    : [manualRemedy('other', `Create the cluster volume ${source}, or correct the mount`)]
}

function proposeForVolumeProblem(
  { volume, problem }: RefusedVolume,
  { entry, cluster }: PendingService,
): readonly Proposal[] {
  const { name, driver, topologies } = volume
  switch (problem.kind) {
    case 'not-created':
      return [
        manualRemedy(
          'look',
          `On each manager, check that the plugin ${driver} is enabled, and read the engine's log`,
          'docker plugin ls',
        ),
      ]
    case 'unavailable': {
      const command = formatShellCommand(['docker', 'volume', 'update', '--availability', 'active'], [name])
      return [manualRemedy('other', `Activate the volume ${name}`, command)]
    }
    case 'read-only':
      return [manualRemedy('other', `Mount ${name} read-only`)]
    case 'out-of-reach':
      return offerNewNode(entry.service, `Add a node in ${formatTopologies(topologies)}`)
    case 'in-use':
      if (cluster.nodeById.get(problem.user.nodeId)?.node.state === 'down')
        return [
          manualRemedy(
            'bring-back',
            `Bring ${problem.user.node} back: a task there holds ${name}. Remove the node only if its machine is off`,
          ),
        ]
      return [
        manualRemedy(
          'other',
          problem.user.service === entry.service.name
            ? 'Give each further replica its own volume'
            : `If ${problem.user.service} is not needed, stop it to free ${name}`,
        ),
      ]
    default:
      return assertNever(problem)
  }
}

/**
 * Scales down to the replicas that have a node, if the present version fits at all. Swarm removes the slots without a node
 * first. An old task with a lower reservation does not show that its successor will fit.
 */
function proposeFewerReplicas(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service, slots } = entry
  const { id: serviceId, name, mode, reservation: wanted } = service
  const placed = slots.flatMap(
    ({ liveTask, runningTasks: [running] }) =>
      (liveTask !== null && holdsResources(liveTask.state) ? liveTask : running) ?? [],
  )
  const reservesAsMuch = ({ reservation }: Task): boolean =>
    reservation.memoryBytes >= wanted.memoryBytes && reservation.nanoCpus >= wanted.nanoCpus
  const replicas = placed.some(createWantedFilter(entry)) ? placed.filter(reservesAsMuch).length : 0
  if (mode.kind !== 'replicated' || replicas === 0 || replicas >= mode.replicas) return []
  if (findNodeLocalMounts(service).length > 0) return []
  const scale = { kind: 'scale', serviceId, name, replicas } as const
  // The key acts on the selected service, and here a slot is selected.
  return [
    { ...operationRemedy('other', `Run only ${formatCount(replicas, 'replica')}`, scale, cluster), keyAction: null },
  ]
}
