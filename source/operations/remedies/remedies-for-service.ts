import { assertNever } from '../../basics/assert-never.ts'
import { lazy } from '../../basics/memoize.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import type { AdviceEffect } from '../../swarm/cluster/advice-effect.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import {
  findNodeLocalMounts,
  findPersistentMounts,
  formatMountName,
  isPath,
  type MissingData,
} from '../../swarm/cluster/local-data.ts'
import { findBindings, isWorkerEntry, listSolePorts } from '../../swarm/cluster/node-bindings.ts'
import {
  evaluatePlacement,
  findEligibleNodes,
  findPlacementObstacle,
  formatUnavailability,
  needsLabel,
} from '../../swarm/cluster/placement.ts'
import {
  canBeMissingNetwork,
  explainReferenceReplacement,
  findRemovedReference,
  RECREATE_SERVICE_ADVICE,
} from '../../swarm/cluster/removed-references.ts'
import { findBlockedSlots } from '../../swarm/cluster/shortage.ts'
import { findCurrentTask } from '../../swarm/cluster/slot-task.ts'
import { mayKeepDataInTasks } from '../../swarm/cluster/store-data.ts'
import { isOnlyForced } from '../../swarm/cluster/task-version.ts'
import { fillMountsForTasks } from '../../swarm/cluster/task-volumes.ts'
import { hasVersionToReturnTo } from '../../swarm/cluster/versions.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding } from '../../swarm/doctor/finding.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { CLI_WITHOUT_LOOKUP } from '../changes/image-resolution.ts'
import { FOLLOW_HOST_PORT } from '../data/moved-bindings.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { readLock } from '../maintenance/lock.ts'
import {
  asAlternative,
  describeUpdateOf,
  listingRemedy,
  listReturnSteps,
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

export function remediesForService(
  finding: Extract<Finding, { readonly kind: ServiceFindingKind }>,
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const target = { serviceId: service.id, name: service.name }
  const effectOfUpdate = lazy(() => (findEligibleNodes(service, cluster.nodes).length > 1 ? 'run-elsewhere' : 'other'))
  const waysAround = lazy(() => listWaysAroundOldTask(entry, cluster))
  const rollBack = (words = 'Roll back to the previous version'): readonly Proposal[] =>
    waysAround().some(({ effect }) => effect === 'go-back') ? [] : [rollbackRemedy(words, service, cluster)]
  const forceUpdate = (effect: AdviceEffect, words: string): Proposal =>
    operationRemedy(effect, words, { kind: 'force-update', ...target }, cluster)
  const showBlocker = (): Proposal =>
    viewRemedy(
      'look',
      'why',
      'Check what blocks this task',
      formatServiceCommand(['ps', '--no-trunc'], service.id, cluster),
    )
  switch (finding.kind) {
    case 'update-paused': {
      const removed = findRemovedReference(entry)
      if (removed !== null) {
        const { next, command } = explainReferenceReplacement(removed, service)
        return [replaceReferenceRemedy(next, command, service)]
      }
      const resume = (words: string): Proposal =>
        operationRemedy('other', words, { kind: 'resume-update', ...target }, cluster)
      if (finding.newTasks === 'done') return [resume('Resume it: this only ends the pause')]
      return finding.newTasks === 'working'
        ? [resume('Resume it: its new tasks have run well since'), ...rollBack('Or roll back')]
        : [...waysAround(), ...rollBack(), resume('Resume it once the cause is fixed')]
    }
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

/**
 * For a start-first update whose new task needs the room, the host port or the place that its old task holds. A forced
 * update would meet the same limit. Empty if the old task is not in the way.
 */
export function listWaysAroundOldTask(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service } = entry
  const [slot] = findBlockedSlots(entry)
  const node = slot && cluster.nodeById.get(findCurrentTask(slot)?.nodeId ?? '')
  if (slot === undefined || node === undefined) return []
  const obstacle = findPlacementObstacle(node, service, slot.liveTask, cluster)
  const stopFirst = stopFirstRemedy(entry, cluster)
  const bringBack = service.mode.kind === 'global' ? [] : offerAbsentNodes(entry, cluster)
  switch (obstacle?.kind) {
    case 'max-replicas':
      return [
        ...bringBack,
        higherLimitRemedy('Raise the limit per node', obstacle.limit + 1, service, cluster),
        stopFirst,
      ]
    case 'port':
      return obstacle.heldBy === service.name ? [...bringBack, stopFirst] : []
    case 'cpu':
    case 'memory': {
      const held = findCurrentTask(slot)?.reservation[obstacle.kind === 'cpu' ? 'nanoCpus' : 'memoryBytes'] ?? 0
      return obstacle.wanted <= obstacle.free + held ? [...bringBack, stopFirst] : []
    }
    default:
      return []
  }
}

/**
 * Changing only the order is not safe with several slots: the waiting task can take the place of another slot, and the
 * scheduler never tries it again once it has failed with an outdated spec.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode)
 */
function stopFirstRemedy({ service, desired }: ClusterService, cluster: Cluster): Proposal {
  const { settings } = service
  const reorder = (words: string, parallelism: number, ...flags: readonly string[]): Proposal => {
    const next = {
      ...service,
      settings: { ...settings, updateConfig: { ...settings.updateConfig, order: 'stop-first' as const, parallelism } },
    }
    const update = { flags: ['--update-order', 'stop-first', ...flags], tasks: 'replaced' } as const
    return {
      ...updateRemedy('other', words, service, update, cluster),
      changes: [{ ...describeUpdateOf(service, 'replaced'), next }],
    }
  }
  if (desired === 1) return reorder('Stop the old task first', 1)
  // The waiting task could open the volume of one that is still stopping.
  if (isOnlyForced(service) && sharesDataOnNode(service))
    return manualRemedy('look', 'Let it wait: its old tasks have the same version, and keep running')
  if (!hasVersionToReturnTo(service) || isOnlyForced(service))
    return reorder(
      'If it can be down for a while, stop all old tasks first, and set the parallelism back afterwards',
      0,
      '--update-parallelism',
      '0',
    )
  return rollbackRemedy('Roll back, then update with --update-order stop-first', service, cluster)
}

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
  // If all its tasks run, its data is on their nodes.
  const effect = !isBelowTarget && findNodeLocalMounts(service).length > 0 ? 'run-elsewhere' : 'bring-back'
  const remedy = listingRemedy(names, (list, count) =>
    manualRemedy(effect, `Bring back ${count === 1 ? list : `one of ${list}`}${condition}`),
  )
  return [{ ...remedy, nodeIds: absent.map(({ node }) => node.id) }]
}

/** For a single replica with a named volume. Any crash or deploy may move it, and a crash loop deletes the history of its nodes. */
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
      // The port of a single replica would move with each update.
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
  if (cluster.quorum.members.length === 1 && constraints.some(one => ON_MANAGERS.test(one)))
    return 'It must run on a manager: add two more managers, or accept the risk'
  if (findBindings(entry, cluster).needsManager) return 'Let a second manager run it: it uses the Docker socket'
  if (needsLabel(entry.service)) return 'Give a second node the label that the service needs, or relax its constraints'
  return constraints.length > 0 ? 'Add a node that meets its constraints, or relax them' : 'Add a node that can run it'
}

const ON_MANAGERS = /^\s*node\.role\s*(?:==\s*manager|!=\s*worker)\s*$/i

/** Lists the steps that bring a service back to the node with its data. Without a known home, the user has to find that node. */
export function listDataRecoverySteps(missing: MissingData, cluster: Cluster): readonly Proposal[] {
  const { entry, evidence, dataNode } = missing
  const { service } = entry
  const { node, name } = dataNode
  if (entry.desired !== 1) return [manualRemedy('look', 'Check that this replica has its data')]
  // With its new ID or role, the node may not meet the constraints.
  const isChanging =
    findRejoinedNode(node.id, cluster) !== null || (node.role === 'manager') === isWorkerEntry(dataNode)
  if (evidence !== 'home' || isChanging) return listComparisonSteps(missing)
  const preparation = listReturnSteps(dataNode, cluster)
  const words = `${preparation.length === 0 ? 'Limit' : 'Then limit'} ${service.name} to ${name}; it leaves what it has written on ${missing.currentNodeName}`
  const limit = tieRemedy(words, service, { nodeId: node.id, tasks: 'moved-to-data' }, cluster)
  // Before the node is back, the constraint would stop the service.
  return [...preparation, preparation.length === 0 ? limit : { ...limit, action: undefined }]
}

function listComparisonSteps({ entry, mounts, nodeNames }: MissingData): readonly Proposal[] {
  const differsByNode = findPersistentMounts(entry).some(({ source }) => source.includes('.Node.'))
  return [
    manualRemedy(
      'look',
      `On ${formatList(nodeNames)}, compare the size of ${formatNames(mounts.map(formatMountName))}`,
      differsByNode ? '' : formatSizeCommand(mounts),
    ),
    manualRemedy('tie', `Then limit ${entry.service.name} to the node with the right data, once that node can run it`),
  ]
}

/** Prints the sizes of the volumes, or else of the paths. `''` for a template that is not filled in. */
function formatSizeCommand(mounts: readonly Mount[]): string {
  const measure = ['sudo', 'du', '-sh']
  const sources = mounts.map(({ source }) => source)
  const volumes = mounts.flatMap(({ type, source }) => (type === 'volume' ? source : []))
  if (sources.some(source => source.includes('{{'))) return ''
  if (volumes.length === 0) return formatShellCommand(measure, sources)
  const findFolders = formatShellCommand(['docker', 'volume', 'inspect', '-f', '{{.Mountpoint}}'], volumes)
  return `${findFolders} | xargs ${formatShellCommand(measure)}`
}
