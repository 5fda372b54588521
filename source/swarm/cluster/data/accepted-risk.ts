import { getField } from '../../../basics/objects.ts'
import type { Labels } from '../../api/field.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Cluster, ClusterService } from '../cluster.ts'

/** `true` on a service or a node accepts the effects in what-if, and a volume that is left on another node. */
export const ACCEPT_RISK_LABEL = 'swarmtop.accept-risk'

/** `true` on a service accepts a harm to its database. */
export const ACCEPT_DATA_LOSS_LABEL = 'swarmtop.accept-data-loss'

export const readAcceptance = (labels: Labels, label = ACCEPT_RISK_LABEL): string =>
  getField(labels, label)?.toLowerCase() ?? 'false'

export const acceptsDataLoss = ({ labels }: Pick<Service, 'labels'>): boolean =>
  readAcceptance(labels, ACCEPT_DATA_LOSS_LABEL) === 'true'

export const isServiceAccepted = ({ labels }: Pick<Service, 'labels'>): boolean => readAcceptance(labels) === 'true'

export const isNodeAccepted = (nodeId: string, { nodeById }: Cluster): boolean =>
  readAcceptance(nodeById.get(nodeId)?.node.labels ?? {}) === 'true'

/** Whether a label accepts that the service loses its tasks on these nodes. */
export const isLossAccepted = ({ service }: ClusterService, nodeIds: readonly string[], cluster: Cluster): boolean =>
  isServiceAccepted(service) || nodeIds.every(nodeId => isNodeAccepted(nodeId, cluster))
