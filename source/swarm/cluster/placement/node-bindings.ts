import { memoize } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { Mount } from '../../snapshot/mount.ts'
import type { Node } from '../../snapshot/node.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Cluster, ClusterService } from '../cluster.ts'
import { findNodeLocalMounts, findPersistentMounts, hasRun } from '../data/local-data.ts'
import { findAllowedNodes, findEligibleNodes } from './placement.ts'
import { listHostPorts } from './scheduler-view.ts'

/**
 * The parts of a service that Swarm does not take along when it moves a task. Confirmations, plans, tips, maintenances
 * and what-if all ask here.
 */
export type NodeBindings = {
  /** Volumes and paths that outlive a task. */
  readonly data: readonly Mount[]
  /** Ports in host mode, such as `443` or `53/udp`. Clients reach them only on a node with a task. */
  readonly ports: readonly string[]
  /** It uses the Docker socket, and nothing shows that a worker's socket is enough. This is a guess. */
  readonly needsManager: boolean
}

/** The settings of a service that can bind it to a node. */
export type BindingSettings = Pick<Service, 'mounts' | 'ports' | 'constraints'>

/** `next`: the settings after a change. Bindings that it removes are left out. */
export function findBindings(
  entry: ClusterService,
  cluster: Cluster,
  next: BindingSettings = entry.service,
): NodeBindings {
  const { service, kind } = entry
  const ports = kind === 'server' ? listHostPorts(service).filter(port => listHostPorts(next).includes(port)) : []
  return {
    data: findPersistentMounts(entry).filter(({ source }) => next.mounts.some(mount => mount.source === source)),
    ports: ports.map(port => port.replace('/tcp', '')),
    needsManager: kind !== 'job' && mountsSocket(service) && mountsSocket(next) && !hasRunOnWorker(entry, cluster),
  }
}

/** The host ports that no second task serves. */
export const listSolePorts = (entry: ClusterService, cluster: Cluster): readonly string[] =>
  entry.service.mode.kind === 'replicated' && entry.desired <= 1 ? findBindings(entry, cluster).ports : []

/** Whether a move of its tasks may do lasting harm, so that swarmtop does not advise one. */
export const isBoundToNode = (entry: ClusterService, cluster: Cluster): boolean =>
  findNodeLocalMounts(entry.service).length + listSolePorts(entry, cluster).length > 0 || mayLoseManager(entry, cluster)

/** Whether a service that probably needs a manager may get a worker. */
export const mayLoseManager = (entry: ClusterService, cluster: Cluster): boolean =>
  findBindings(entry, cluster).needsManager && findEligibleNodes(entry.service, cluster.nodes).some(isWorkerEntry)

export const isWorkerEntry = ({ node }: { readonly node: Node }): boolean => node.manager === null

/** `port 443`, `ports 80 and 443`. */
export const formatHostPorts = (ports: readonly string[]): string =>
  `${ports.length === 1 ? 'port' : 'ports'} ${formatList(ports)}`

const mountsSocket = memoize(({ mounts }: BindingSettings): boolean =>
  mounts.some(({ type, source }) => type === 'bind' && source.endsWith('/docker.sock')),
)

/** A worker that the constraints exclude may have been a manager when the task ran. */
function hasRunOnWorker({ service, slots }: ClusterService, { nodeById }: Cluster): boolean {
  const tasks = slots.flatMap(slot => slot.tasks).filter(task => hasRun(task) && task.state !== 'failed')
  const nodes = tasks.flatMap(({ nodeId }) => nodeById.get(nodeId) ?? [])
  return findAllowedNodes(service, nodes).some(isWorkerEntry)
}
