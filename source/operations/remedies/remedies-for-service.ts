import { assertNever } from '../../basics/assert-never.ts'
import { lazy } from '../../basics/memoize.ts'
import type { AdviceEffect } from '../../swarm/cluster/advice-effect.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts, formatMountName, isPath } from '../../swarm/cluster/data/local-data.ts'
import { sortVolumes } from '../../swarm/cluster/data/node-volumes.ts'
import { mayKeepDataInTasks } from '../../swarm/cluster/data/store-data.ts'
import { fillMountsForTasks, listOpenedVolumes } from '../../swarm/cluster/data/task-volumes.ts'
import { findBindings, listSolePorts } from '../../swarm/cluster/placement/node-bindings.ts'
import {
  evaluatePlacement,
  findEligibleNodes,
  findPlacementObstacle,
  formatUnavailability,
  isTiedToNode,
  needsLabel,
} from '../../swarm/cluster/placement/placement.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding } from '../../swarm/doctor/finding.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { CLI_WITHOUT_LOOKUP } from '../changes/image-resolution.ts'
import { FOLLOW_HOST_PORT } from '../data/moved-bindings.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { readLock } from '../maintenance/lock.ts'
import { SAVE_DATA } from './remedies-for-data.ts'
import {
  asAlternative,
  describeUpdateOf,
  listingRemedy,
  manualRemedy,
  newNodeRemedy,
  operationRemedy,
  optional,
  type Proposal,
  tieRemedy,
  updateRemedy,
} from './remedy.ts'

type ServiceFindingKind = 'no-spare-node' | 'all-on-one-node' | 'mixed-digests' | 'moved-tag' | 'single-replica'

/** Proposes the remedies for the tips about a service's replicas and images. */
export function remediesForService(
  finding: Extract<Finding, { readonly kind: ServiceFindingKind }>,
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const target = { serviceId: service.id, name: service.name }
  const effectOfUpdate = lazy(() => (findEligibleNodes(service, cluster.nodes).length > 1 ? 'run-elsewhere' : 'other'))
  const forceUpdate = (effect: AdviceEffect, words: string): Proposal =>
    operationRemedy(effect, words, { kind: 'force-update', ...target }, cluster)
  switch (finding.kind) {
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
export function offerAbsentNodes({ service, isBelowTarget }: ClusterService, cluster: Cluster): readonly Proposal[] {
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
  if (task === undefined) return []
  const volumes = listOpenedVolumes(service, task, cluster)
  if (sortVolumes(volumes, { from: [task.nodeId], to: [] }, cluster).left.every(isPath)) return []
  const format = (names: string, count: number): string =>
    `Limit ${count === 1 ? names : `each of ${names}`} to the node with its data, ${ALSO_AT_SOURCE}, if its data matters and the volume is not shared. It then waits for that node`
  const tie = { nodeId: task.nodeId, tasks: 'kept' } as const
  return [listingRemedy([service.name], (names, count) => tieRemedy(format(names, count), service, tie, cluster))]
}

function remedyForSecondReplica(entry: ClusterService, cluster: Cluster): Proposal {
  const { service } = entry
  if (findNodeLocalMounts(service).length === 0 && mayKeepDataInTasks(service))
    return manualRemedy('other', `${SAVE_DATA}, then give it a named volume: each new task probably starts empty`)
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
