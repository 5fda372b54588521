import { assertNever } from '../../basics/assert-never.ts'
import { lazy } from '../../basics/memoize.ts'
import type { AdviceEffect } from '../../swarm/cluster/advice-effect.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, findPersistentMounts, formatMountName, isPath } from '../../swarm/cluster/local-data.ts'
import { findBindings, listSolePorts } from '../../swarm/cluster/node-bindings.ts'
import {
  evaluatePlacement,
  findEligibleNodes,
  findPlacementObstacle,
  formatUnavailability,
  isTiedToNode,
  needsLabel,
} from '../../swarm/cluster/placement.ts'
import {
  canBeMissingNetwork,
  explainReferenceReplacement,
  findRemovedReference,
  RECREATE_SERVICE_ADVICE,
} from '../../swarm/cluster/removed-references.ts'
import { findUnplacedReplacements } from '../../swarm/cluster/shortage.ts'
import { findCurrentTask } from '../../swarm/cluster/slot-task.ts'
import { mayKeepDataInTasks } from '../../swarm/cluster/store-data.ts'
import { hasOnlyNewImage, isOnlyForced } from '../../swarm/cluster/task-version.ts'
import { fillMountsForTasks } from '../../swarm/cluster/task-volumes.ts'
import { judgePauseOutlook } from '../../swarm/cluster/update-condition.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding } from '../../swarm/doctor/finding.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { CLI_WITHOUT_LOOKUP } from '../changes/image-resolution.ts'
import { FOLLOW_HOST_PORT } from '../data/moved-bindings.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { readLock } from '../maintenance/lock.ts'
import { judgeRollback } from './judge-rollback.ts'
import {
  asAlternative,
  describeUpdateOf,
  isRollback,
  listingRemedy,
  manualRemedy,
  newNodeRemedy,
  operationRemedy,
  optional,
  type Proposal,
  rollbackRemedy,
  tieRemedy,
  updateRemedy,
  viewRemedy,
} from './remedy.ts'

type ServiceFindingKind =
  | 'update-paused'
  | 'update-stalled'
  | 'update-blocked'
  | 'no-spare-node'
  | 'all-on-one-node'
  | 'mixed-digests'
  | 'moved-tag'
  | 'single-replica'

/** Proposes the remedies for an update that does not finish, and for the tips about a service's replicas and images. */
export function remediesForService(
  finding: Extract<Finding, { readonly kind: ServiceFindingKind }>,
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const target = { serviceId: service.id, name: service.name }
  const effectOfUpdate = lazy(() => (findEligibleNodes(service, cluster.nodes).length > 1 ? 'run-elsewhere' : 'other'))
  const waysAround = lazy(() => listWaysAroundOldTask(entry, cluster))
  const rollBack = (): readonly Proposal[] =>
    waysAround().some(isRollback) ? [] : [rollbackRemedy('Roll back to the previous version', service, cluster)]
  const forceUpdate = (effect: AdviceEffect, words: string): Proposal =>
    operationRemedy(effect, words, { kind: 'force-update', ...target }, cluster)
  const showBlocker = (): Proposal => {
    const command = formatServiceCommand(['ps', '--no-trunc'], service.id, cluster)
    return viewRemedy('look', 'why', 'Check what blocks this task', command)
  }
  switch (finding.kind) {
    case 'update-paused':
      return remediesForPausedUpdate(entry, cluster)
    case 'update-stalled': {
      if (finding.renewed >= finding.total)
        return [manualRemedy('look', 'Nothing to do: the next update corrects this state')]
      if (canBeMissingNetwork(entry)) return [manualRemedy('other', RECREATE_SERVICE_ADVICE), showBlocker()]
      return [
        ...waysAround(),
        ...(finding.cause === '' ? [] : [showBlocker()]),
        ...(finding.isUnplaced ? [] : [forceUpdate('other', 'Start the update again: replaces all tasks')]),
        ...rollBack(),
      ]
    }
    case 'update-blocked':
      return [...waysAround(), showBlocker(), ...rollBack()]
    case 'no-spare-node':
      return remediesForSpareNode(finding.because, entry, cluster).map(optional)
    case 'all-on-one-node':
      return [optional(forceUpdate('run-elsewhere', 'Spread its tasks over the nodes'))]
    case 'mixed-digests':
      return [optional(forceUpdate(effectOfUpdate(), 'Replace all tasks, so that they use the same image'))]
    case 'single-replica':
      return [...offerTie(entry, cluster), remedyForSecondReplica(entry, cluster)].map(optional)
    case 'moved-tag':
      return [
        {
          effect: effectOfUpdate(),
          keyAction: 'change-image',
          instruction: `Use a fixed version, or pin the newest build of this tag (not with ${CLI_WITHOUT_LOOKUP})`,
          command: formatServiceCommand(['update', '--image', finding.image], service.id, cluster),
          changes: [{ kind: 'change-image', ...target, image: finding.image }],
          action: { kind: 'update', serviceId: service.id, flags: ['--image', finding.image] },
          isOptional: true,
        },
      ]
    default:
      return assertNever(finding)
  }
}

/** `fixes`: the remedies for the failure that has paused the update. */
export function remediesForPausedUpdate(
  entry: ClusterService,
  cluster: Cluster,
  fixes: readonly Proposal[] = [],
): readonly Proposal[] {
  const { service } = entry
  const removed = findRemovedReference(entry)
  if (removed !== null) {
    const { next, command } = explainReferenceReplacement(removed, service)
    return [replaceReferenceRemedy(next, command, service)]
  }
  const resume = (words: string): Proposal =>
    operationRemedy('other', words, { kind: 'resume-update', serviceId: service.id, name: service.name }, cluster)
  const rollBack = (words: string): Proposal => rollbackRemedy(words, service, cluster)
  switch (judgePauseOutlook(entry, cluster.snapshot.takenAt)) {
    case 'done':
      return [resume('Resume it: this only ends the pause')]
    case 'working':
      return [resume('Resume it: its new tasks have run well since'), rollBack('Or roll back')]
    case 'promising':
      return [resume('Resume it if the new version works'), rollBack('Or roll back')]
    default: {
      const waysAround = listWaysAroundOldTask(entry, cluster)
      const cure = [...waysAround, ...fixes]
      const wayBack = cure.some(isRollback) ? [] : [rollBack('Roll back first')]
      return [...wayBack, ...cure, resume('Or resume it once the cause is fixed')]
    }
  }
}

/**
 * For a start-first update whose old task blocks the new one: by its reservation, its host port or the replica limit per node.
 * A forced update would be blocked too. Empty if the old task is not in the way.
 */
export function listWaysAroundOldTask(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service } = entry
  const [slot] = findUnplacedReplacements(entry)
  const node = slot && cluster.nodeById.get(findCurrentTask(slot)?.nodeId ?? '')
  if (slot === undefined || node === undefined) return []
  const obstacle = findPlacementObstacle(node, service, slot.liveTask, cluster)
  const freeNode = remediesForBlockingTask(entry, cluster)
  const bringBack = service.mode.kind === 'global' ? [] : offerAbsentNodes(entry, cluster)
  switch (obstacle?.kind) {
    case 'max-replicas':
      return [
        ...bringBack,
        higherLimitRemedy('Raise the limit per node', obstacle.limit + 1, service, cluster),
        ...freeNode,
      ]
    case 'port':
      return obstacle.heldBy === service.name ? [...bringBack, ...freeNode] : []
    case 'cpu':
    case 'memory': {
      const held = findCurrentTask(slot)?.reservation[obstacle.kind === 'cpu' ? 'nanoCpus' : 'memoryBytes'] ?? 0
      return obstacle.wanted <= obstacle.free + held ? [...bringBack, ...freeNode] : []
    }
    default:
      return []
  }
}

/**
 * Switches a single replica to stop-first. Several slots need a rollback first, or must all stop at once: the waiting task can
 * take the room that another slot frees. The scheduler never tries a task again that has found no node with an outdated spec,
 * so `--force` replaces the waiting ones.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode)
 */
function remediesForBlockingTask(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service, desired } = entry
  const { settings } = service
  const stopFirst = (words: string, parallelism: number, ...flags: readonly string[]): Proposal => {
    const next = {
      ...service,
      settings: { ...settings, updateConfig: { ...settings.updateConfig, order: 'stop-first' as const, parallelism } },
    }
    const update = { flags: [...STOP_FIRST, ...flags, '--force'], tasks: 'replaced' } as const
    return {
      ...updateRemedy('other', words, service, update, cluster),
      changes: [{ ...describeUpdateOf(service, 'replaced'), next }],
    }
  }
  if (desired === 1) return [stopFirst('Or stop the old task first', 1)]
  // A force update is not worth stopping all at once: the waiting task could open a volume that an old task still writes to.
  if (isOnlyForced(service) && sharesDataOnNode(service))
    return [manualRemedy('look', 'Let it wait: its old tasks have the same version, and keep running')]
  if (judgeRollback(entry, cluster) !== 'none')
    return [rollbackRemedy('Or roll back', service, cluster), deployAgain(service, cluster)]
  const words = 'If it can be down for a while, stop all old tasks first, and set the parallelism back afterwards'
  return [stopFirst(words, ALL_AT_ONCE, '--update-parallelism', String(ALL_AT_ONCE))]
}

/** The step after a rollback. It has no action, because it is wrong before that, and no screen shows it afterwards. */
function deployAgain(service: Service, cluster: Cluster): Proposal {
  const risk = `if the new tasks fail, ${service.name} may stay down`
  if (!hasOnlyNewImage(service))
    return manualRemedy('other', `Then make the same change with ${STOP_FIRST.join(' ')}; ${risk}`)
  const command = formatServiceCommand(['update', ...STOP_FIRST, '--image', service.image], service.id, cluster)
  return manualRemedy('other', `Then deploy it with stop-first; ${risk}`, command)
}

const STOP_FIRST = ['--update-order', 'stop-first'] as const
const ALL_AT_ONCE = 0

/** For a service with the log driver `none`. Unlike `json-file`, the driver `local` limits its files by default. */
export const logDriverRemedy = (service: Service, cluster: Cluster): Proposal =>
  updateRemedy(
    'other',
    'Replace its tasks with ones that keep a log',
    service,
    { flags: ['--log-driver', 'local'], tasks: 'replaced' },
    cluster,
  )

/** For a service that uses a removed secret or config. */
export const replaceReferenceRemedy = (instruction: string, command: string, service: Service): Proposal => ({
  ...manualRemedy('other', instruction, command, describeUpdateOf(service, 'replaced')),
  replacesReference: true,
})

export function higherLimitRemedy(instruction: string, limit: number, service: Service, cluster: Cluster): Proposal {
  const update = { flags: ['--replicas-max-per-node', String(limit)], tasks: 'kept' } as const
  return { ...updateRemedy('run-elsewhere', instruction, service, update, cluster), joinsReplicas: true }
}

/** Names the nodes that would take a task of the service if they were not down, drained or paused. */
function offerAbsentNodes({ service, isBelowTarget }: ClusterService, cluster: Cluster): readonly Proposal[] {
  const absent = evaluatePlacement(service, cluster.nodes).unavailableNodes.filter(entry => {
    const back = { ...entry, node: { ...entry.node, state: 'ready', availability: 'active' } } as const
    const mayReturn = findRejoinedNode(entry.node.id, cluster) === null && readLock(entry.node) === null
    return mayReturn && findPlacementObstacle(back, service, null, cluster) === null
  })
  if (absent.length === 0) return []
  const names = absent.map(({ name, node }) => `${name} (${formatUnavailability(node)})`)
  const condition = absent.some(({ node }) => node.availability === 'drain') ? ' if its work is finished' : ''
  // Below its target, the service may be waiting for the absent node because its data is there.
  const hasDataOnCurrentNodes = !isBelowTarget && findNodeLocalMounts(service).length > 0
  // A node that returns without the data is as risky as a new node.
  const effect = hasDataOnCurrentNodes ? 'run-elsewhere' : 'bring-back'
  const remedy = listingRemedy(names, (list, count) =>
    manualRemedy(effect, `Bring back ${count === 1 ? list : `one of ${list}`}${condition}`),
  )
  return [{ ...remedy, nodeIds: absent.map(({ node }) => node.id) }]
}

/**
 * Offers to tie a single replica with a named volume to its node, by a constraint. Any crash or deploy may move it, and in a
 * crash loop Swarm deletes the old tasks that show where its data is.
 */
function offerTie(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service, slots } = entry
  const [task] = slots.flatMap(({ runningTasks }) => runningTasks)
  if (task === undefined || findPersistentMounts(entry).every(isPath)) return []
  const format = (names: string, count: number): string =>
    `Limit ${count === 1 ? names : `each of ${names}`} to the node with its data, ${ALSO_AT_SOURCE}, if its data matters and the volume is not shared. It then waits for that node`
  const tie = { nodeId: task.nodeId, tasks: 'kept' } as const
  return [listingRemedy([service.name], (names, count) => tieRemedy(format(names, count), service, tie, cluster))]
}

function remedyForSecondReplica(entry: ClusterService, cluster: Cluster): Proposal {
  const { service } = entry
  if (findNodeLocalMounts(service).length === 0 && mayKeepDataInTasks(service))
    return manualRemedy(
      'other',
      'Save its data from the running task, then give it a named volume: each new task probably starts empty',
    )
  const shared = service.mounts.filter(
    ({ type, isReadOnly, dataAfterMove }) =>
      !isReadOnly && (type === 'volume' || type === 'cluster' || dataAfterMove === 'shared'),
  )
  if (shared.length > 0) {
    return listingRemedy(fillMountsForTasks(shared, entry, cluster).map(formatMountName), names =>
      manualRemedy('run-elsewhere', `Run two replicas only if both can write to ${names} at the same time`),
    )
  }
  const operation = { kind: 'scale', serviceId: service.id, name: service.name, replicas: 2 } as const
  return operationRemedy('run-elsewhere', 'Add a second replica if the service can run twice', operation, cluster)
}

function remediesForSpareNode(
  because: 'placement' | 'host-port' | 'max-replicas',
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const { id: serviceId, name, mode, maxReplicasPerNode } = service
  const replicas = mode.kind === 'replicated' ? mode.replicas : 0
  const bringBack = offerAbsentNodes(entry, cluster)
  const orAddNode = (changes: readonly Proposal[]): readonly Proposal[] => [
    ...bringBack,
    ...(changes.length > 0 ? changes : [newNodeRemedy('Add a node', service.constraints)]).map(one =>
      bringBack.length > 0 ? asAlternative(one) : one,
    ),
  ]
  switch (because) {
    case 'placement':
      if (listSolePorts(entry, cluster).length > 0) return [manualRemedy('run-elsewhere', FOLLOW_HOST_PORT)]
      return bringBack.length > 0 ? bringBack : [newNodeRemedy(adviseSecondNode(entry, cluster), service.constraints)]
    case 'host-port': {
      const fewer = { kind: 'scale', serviceId, name, replicas: replicas - 1 } as const
      // At least two replicas remain: the port of a single one would move with each update.
      return orAddNode(
        replicas < 3 ? [] : [operationRemedy('run-elsewhere', 'Run one replica less, or add a node', fewer, cluster)],
      )
    }
    case 'max-replicas': {
      const remainingNodes = Math.max(1, findEligibleNodes(service, cluster.nodes).length - 1)
      const limit = Math.max(Math.ceil(replicas / remainingNodes), maxReplicasPerNode + 1)
      return orAddNode([higherLimitRemedy('Raise the limit, or add a node', limit, service, cluster)])
    }
    default:
      return assertNever(because)
  }
}

/** For a service that only one node can run, also if all nodes are active. */
function adviseSecondNode(entry: ClusterService, cluster: Cluster): string {
  const { constraints } = entry.service
  if (isTiedToNode(entry.service)) return 'Remove the constraint that names its node, if it can run elsewhere'
  if (cluster.quorum.members.length === 1 && constraints.some(one => ON_MANAGERS.test(one)))
    return 'It must run on a manager: add two more managers, or accept the risk'
  if (findBindings(entry, cluster).needsManager) return 'Let a second manager run it: it uses the Docker socket'
  if (needsLabel(entry.service)) return 'Give a second node the label that the service needs, or relax its constraints'
  return constraints.length > 0 ? 'Add a node that meets its constraints, or relax them' : 'Add a node that can run it'
}

const ON_MANAGERS = /^\s*node\.role\s*(?:==\s*manager|!=\s*worker)\s*$/i
