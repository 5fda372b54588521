import { getField } from '../../basics/objects.ts'
import type { Service } from '../snapshot/service.ts'
import type { Cluster, ClusterService } from './cluster.ts'

/** `true` on a service or a node. */
export const ACCEPT_RISK_LABEL = 'swarmtop.accept-risk'

export const readAcceptance = (labels: Readonly<Record<string, string>>): string =>
  getField(labels, ACCEPT_RISK_LABEL)?.toLowerCase() ?? 'false'

export const isServiceAccepted = ({ labels }: Pick<Service, 'labels'>): boolean => readAcceptance(labels) === 'true'

export const isNodeAccepted = (nodeId: string, { nodeById }: Cluster): boolean =>
  readAcceptance(nodeById.get(nodeId)?.node.labels ?? {}) === 'true'

/** Whether a label accepts that the service loses its tasks on these nodes. */
export const isLossAccepted = ({ service }: ClusterService, nodeIds: readonly string[], cluster: Cluster): boolean =>
  isServiceAccepted(service) || nodeIds.every(nodeId => isNodeAccepted(nodeId, cluster))
