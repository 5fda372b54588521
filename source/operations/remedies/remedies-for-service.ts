import { assertNever } from '../../basics/assert-never.ts'
import { lazy } from '../../basics/memoize.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import {
  findNodeLocalMounts,
  findPersistentMounts,
  formatMountName,
  type MissingData,
} from '../../swarm/cluster/local-data.ts'
import { findBindings, listSolePorts } from '../../swarm/cluster/node-bindings.ts'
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
import { fillMountsForTasks } from '../../swarm/cluster/task-volumes.ts'
import { hasVersionToReturnTo } from '../../swarm/cluster/versions.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding } from '../../swarm/doctor/finding.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatNodeConstraint, formatServiceCommand } from '../changes/docker-command.ts'
import { CLI_WITHOUT_LOOKUP } from '../changes/image-resolution.ts'
import { FOLLOW_HOST_PORT } from '../data/moved-bindings.ts'
import { sharesDataOnNode } from '../data/shared-writes.ts'
import { formatDockerCommand } from '../operation.ts'
import {
  asAlternative,
  describeUpdateOf,
  listingRemedy,
  manualRemedy,
  operationRemedy,
  optional,
  type Proposal,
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

/** On another node, a task starts without its data. For a service with such data, a backup replaces the usual remedy. */
export function remediesForService(
  finding: Extract<Finding, { readonly kind: ServiceFindingKind }>,
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const target = { serviceId: service.id, name: service.name }
  const data = formatNames(fillMountsForTasks(findNodeLocalMounts(service), entry, cluster).map(formatMountName))
  const canMove = data !== '' && findEligibleNodes(service, cluster.nodes).length > 1
  const waysAround = lazy(() => listWaysAroundOldTask(entry, cluster))
  const rollBack = (words = 'Roll back to the previous version'): readonly Proposal[] =>
    !hasVersionToReturnTo(service) || waysAround().some(({ keyAction }) => keyAction === 'roll-back')
      ? []
      : [operationRemedy(words, { kind: 'roll-back', ...target }, cluster)]
  const forceUpdate = (words: string): Proposal => operationRemedy(words, { kind: 'force-update', ...target }, cluster)
  const showBlocker = (): Proposal =>
    viewRemedy('why', 'Check what blocks this task', formatServiceCommand(['ps', '--no-trunc'], service.id, cluster))
  switch (finding.kind) {
    case 'update-paused': {
      const removed = findRemovedReference(entry)
      if (removed !== null) {
        const { next, command } = explainReferenceReplacement(removed, service)
        return [replaceReferenceRemedy(next, command, service)]
      }
      const resume = (words: string): Proposal => operationRemedy(words, { kind: 'resume-update', ...target }, cluster)
      if (finding.newTasks === 'done') return [resume('Resume it: this only ends the pause')]
      return finding.newTasks === 'working'
        ? [resume('Resume it: its new tasks have run well since'), ...rollBack('Or roll back')]
        : [...waysAround(), ...rollBack(), resume('Resume it once the cause is fixed')]
    }
    case 'update-stalled': {
      if (finding.renewed >= finding.total) return [manualRemedy('Nothing to do: the next update corrects this state')]
      if (canBeMissingNetwork(entry)) return [manualRemedy(RECREATE_SERVICE_ADVICE), showBlocker()]
      return [
        ...waysAround(),
        ...(finding.cause === '' ? [] : [showBlocker()]),
        ...(finding.isUnplaced ? [] : [forceUpdate('Start the update again: replaces all tasks')]),
        ...rollBack(),
      ]
    }
    case 'update-blocked':
      return [...waysAround(), showBlocker(), ...rollBack()]
    case 'no-spare-node':
      return remediesForSpareNode(finding.because, entry, data, cluster).map(optional)
    case 'all-on-one-node':
      return [
        data === ''
          ? optional(forceUpdate('Spread its tasks over the nodes'))
          : adviseOnData(data, names => `Keep a backup of ${names}: on another node the tasks start without it`),
      ]
    case 'mixed-digests':
      return [
        canMove
          ? adviseOnData(data, names => `Update it once its data is safe: tasks that move start without ${names}`)
          : optional(forceUpdate('Replace all tasks, so that they use the same image')),
      ]
    case 'single-replica':
      return [optional(remedyForSecondReplica(entry, data, cluster))]
    case 'moved-tag':
      return [
        canMove
          ? adviseOnData(
              data,
              names => `Use a fixed version instead of this tag; tasks that an update moves start without ${names}`,
            )
          : {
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

/** `data`: the names of the service's local volumes and paths. */
const adviseOnData = (data: string, format: (names: string) => string): Proposal =>
  listingRemedy([data], names => manualRemedy(format(names)))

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
  const bringBack = service.mode.kind === 'global' ? [] : offerAbsentNodes(service, cluster)
  switch (obstacle?.kind) {
    case 'max-replicas':
      return [
        ...bringBack,
        ...offerHigherLimit('Raise the limit per node', obstacle.limit + 1, entry, cluster),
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
  const { id: serviceId, name, settings } = service
  const reorder = (words: string, parallelism: number, ...flags: readonly string[]): Proposal => {
    const next = {
      ...service,
      settings: { ...settings, updateConfig: { ...settings.updateConfig, order: 'stop-first' as const, parallelism } },
    }
    const update = { flags: ['--update-order', 'stop-first', ...flags], tasks: 'replaced' } as const
    return {
      ...updateRemedy(words, service, update, cluster),
      changes: [{ ...describeUpdateOf(service, 'replaced'), next }],
    }
  }
  if (desired === 1) return reorder('Stop the old task first', 1)
  if (!hasVersionToReturnTo(service)) return reorder('Stop all old tasks first', 0, '--update-parallelism', '0')
  return operationRemedy(
    'Roll back, then update with --update-order stop-first',
    { kind: 'roll-back', serviceId, name },
    cluster,
  )
}

/** For a service with the log driver `none`. Unlike `json-file`, the driver `local` limits its files by default. */
export const logDriverRemedy = (service: Service, cluster: Cluster): Proposal =>
  updateRemedy(
    'Replace its tasks with ones that keep a log',
    service,
    { flags: ['--log-driver', 'local'], tasks: 'replaced' },
    cluster,
  )

/** For a service that uses a removed secret or config. */
export const replaceReferenceRemedy = (instruction: string, command: string, service: Service): Proposal => ({
  ...manualRemedy(instruction, command, describeUpdateOf(service, 'replaced')),
  replacesReference: true,
})

/** Empty if the limit keeps two replicas from writing to the same data. */
export function offerHigherLimit(
  instruction: string,
  limit: number,
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  if (sharesDataOnNode(service)) return []
  const hasData = findPersistentMounts(entry).length > 0
  const words = hasData
    ? `${instruction}; a replica of ${service.name} that moves then starts without its data`
    : instruction
  return [updateRemedy(words, service, { flags: ['--replicas-max-per-node', String(limit)], tasks: 'kept' }, cluster)]
}

/** Names the nodes that would take a task of the service if they were not down, drained or paused. */
function offerAbsentNodes(service: Service, cluster: Cluster): readonly Proposal[] {
  const names = evaluatePlacement(service, cluster.nodes).unavailableNodes.flatMap(entry => {
    const back = { ...entry, node: { ...entry.node, state: 'ready', availability: 'active' } } as const
    const helps = findPlacementObstacle(back, service, null, cluster) === null
    const isOldEntry = findRejoinedNode(entry.node.id, cluster) !== null
    return helps && !isOldEntry ? `${entry.name} (${formatUnavailability(entry.node)})` : []
  })
  return names.length === 0
    ? []
    : [listingRemedy(names, (list, count) => manualRemedy(`Bring back ${count === 1 ? list : `one of ${list}`}`))]
}

function remedyForSecondReplica(entry: ClusterService, data: string, cluster: Cluster): Proposal {
  const { service } = entry
  if (data !== '')
    return adviseOnData(data, names => `Keep a backup of ${names}: a second replica would start without it`)
  if (mayKeepDataInTasks(service))
    return manualRemedy('Give it a named volume: it probably keeps data that each new task loses')
  const shared = service.mounts.filter(
    ({ type, isReadOnly, dataAfterMove }) =>
      !isReadOnly && (type === 'volume' || type === 'cluster' || dataAfterMove === 'shared'),
  )
  if (shared.length > 0) {
    return listingRemedy(fillMountsForTasks(shared, entry, cluster).map(formatMountName), names =>
      manualRemedy(`Run two replicas only if both can write to ${names} at the same time`),
    )
  }
  const operation = { kind: 'scale', serviceId: service.id, name: service.name, replicas: 2 } as const
  return operationRemedy('Add a second replica if the service can run twice', operation, cluster)
}

function remediesForSpareNode(
  because: 'placement' | 'host-port' | 'max-replicas',
  entry: ClusterService,
  data: string,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const { id: serviceId, name, mode, maxReplicasPerNode } = service
  const replicas = mode.kind === 'replicated' ? mode.replicas : 0
  const bringBack = offerAbsentNodes(service, cluster)
  const orAddNode = (changes: readonly Proposal[]): readonly Proposal[] => [
    ...bringBack,
    ...(changes.length > 0 ? changes : [manualRemedy('Add a node')]).map(one =>
      bringBack.length > 0 ? asAlternative(one) : one,
    ),
  ]
  switch (because) {
    case 'placement':
      if (data !== '')
        return [adviseOnData(data, names => `Keep a backup of ${names}: on another node it would start without it`)]
      if (listSolePorts(entry, cluster).length > 0) return [manualRemedy(FOLLOW_HOST_PORT)]
      return bringBack.length > 0 ? bringBack : [manualRemedy(adviseSecondNode(entry, cluster))]
    case 'host-port': {
      const fewer = { kind: 'scale', serviceId, name, replicas: replicas - 1 } as const
      // The port of a single replica would move with each update.
      return orAddNode(
        replicas < 3 || data !== '' ? [] : [operationRemedy('Run one replica less, or add a node', fewer, cluster)],
      )
    }
    case 'max-replicas': {
      const remainingNodes = Math.max(1, findEligibleNodes(service, cluster.nodes).length - 1)
      const limit = Math.max(Math.ceil(replicas / remainingNodes), maxReplicasPerNode + 1)
      return orAddNode(offerHigherLimit('Raise the limit, or add a node', limit, entry, cluster))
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

/**
 * Lists the steps that bring a service back to the node with its data. With several replicas, the data has to be moved.
 * Without a known home, the user has to find that node.
 */
export function listDataRecoverySteps(missing: MissingData, cluster: Cluster): readonly Proposal[] {
  const { entry, evidence, dataNode } = missing
  const { service } = entry
  if (evidence !== 'home') return listComparisonSteps(missing)
  if (entry.desired !== 1) return [manualRemedy(`Copy the data from ${dataNode.name}, or restore a backup`)]
  const { node, name } = dataNode
  const activate = { kind: 'activate', nodeId: node.id, name } as const
  const preparation = [
    ...(node.state === 'down' ? [manualRemedy(`Start ${name}`)] : []),
    ...(node.availability === 'active'
      ? []
      : [manualRemedy(`Activate ${name}`, formatDockerCommand(activate, cluster), activate)]),
  ]
  const limit = updateRemedy(
    `${preparation.length === 0 ? 'Limit' : 'Then limit'} ${service.name} to ${name}`,
    service,
    { flags: ['--constraint-add', formatNodeConstraint(node.id, cluster)], tasks: 'moved-to-data' },
    cluster,
  )
  // Before the node is back, the constraint would stop the service.
  return [...preparation, preparation.length === 0 ? limit : { ...limit, action: undefined }]
}

function listComparisonSteps({ entry, mounts, nodeNames }: MissingData): readonly Proposal[] {
  const differsByNode = findPersistentMounts(entry).some(({ source }) => source.includes('.Node.'))
  return [
    manualRemedy(
      `On ${formatList(nodeNames)}, compare the dates and sizes of the files in ${formatNames(mounts.map(formatMountName))}`,
      differsByNode ? '' : formatListFilesCommand(mounts),
    ),
    manualRemedy(
      entry.desired === 1
        ? `Then limit ${entry.service.name} to the node with the right data`
        : 'Then copy the right data, or restore a backup',
    ),
  ]
}

/** Lists the files of the volumes, or else of the paths. `''` for a template that is not filled in. */
function formatListFilesCommand(mounts: readonly Mount[]): string {
  const list = ['sudo', 'ls', '-lAt']
  const sources = mounts.map(({ source }) => source)
  const volumes = mounts.flatMap(({ type, source }) => (type === 'volume' ? source : []))
  if (sources.some(source => source.includes('{{'))) return ''
  if (volumes.length === 0) return formatShellCommand(list, sources)
  const findFolders = formatShellCommand(['docker', 'volume', 'inspect', '-f', '{{.Mountpoint}}'], volumes)
  return `${findFolders} | xargs ${formatShellCommand(list)}`
}
