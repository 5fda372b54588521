import { memoize } from '../../basics/memoize.ts'
import { getField } from '../../basics/objects.ts'
import { type Service, stackOf } from '../snapshot/service.ts'
import type { Cluster, ClusterService } from './cluster.ts'

/** The key `''` has the services that are in no stack. */
export const servicesByStack = ({ services }: Pick<Cluster, 'services'>): ServicesByStack => groupByStack(services)

type ServicesByStack = ReadonlyMap<string, readonly ClusterService[]>

const groupByStack = memoize(
  (services: readonly ClusterService[]): ServicesByStack => Map.groupBy(services, ({ service }) => stackOf(service)),
)

export const listStackServices = (stack: string, cluster: Cluster): readonly ClusterService[] =>
  servicesByStack(cluster).get(stack) ?? []

/** `api` for `shop_api` in the stack `shop`. */
export const dropStackName = (name: string, stack: string): string =>
  stack !== '' && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name

/** The replicas that a service had before its stack was stopped. */
export const REPLICAS_LABEL = 'swarmtop.replicas'
/** The hostnames of the nodes with its local data or only host port, separated by commas. Swarm deletes the tasks that would show them. */
export const DATA_NODES_LABEL = 'swarmtop.data-nodes'

/** `null` if the label is missing, or is no number above 0. */
export function readKeptReplicas(labels: Service['labels']): number | null {
  const text = getField(labels, REPLICAS_LABEL) ?? ''
  return /^[1-9]\d{0,8}$/.test(text) ? Number(text) : null
}

export const isScaledToZero = ({ mode }: Service): boolean => mode.kind === 'replicated' && mode.replicas === 0

/** Whether the start of its stack scales the service up. */
export const isStoppedWithStack = (service: Service): boolean =>
  isScaledToZero(service) && readKeptReplicas(service.labels) !== null

/** The IDs of the nodes on which a stopped service has left its data. */
export function listKeptDataNodes(service: Service, { nodes }: Pick<Cluster, 'nodes'>): readonly string[] {
  if (!isScaledToZero(service)) return []
  const hostnames = getField(service.labels, DATA_NODES_LABEL)?.split(',') ?? []
  return nodes.flatMap(({ node }) => (hostnames.includes(node.hostname) ? node.id : []))
}
