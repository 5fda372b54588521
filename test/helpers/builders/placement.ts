import type { ApiNode } from '../../../source/swarm/api/node.ts'
import type { ApiService } from '../../../source/swarm/api/service.ts'
import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import type { ClusterVolume } from '../../../source/swarm/rules/cluster-volumes.ts'

export const withDescription = (node: ApiNode, fields: NonNullable<ApiNode['Description']>): ApiNode => ({
  ...node,
  Description: { ...node.Description, ...fields },
})

export const withTemplate = (service: ApiService, fields: ApiTaskSpec): ApiService => ({
  ...service,
  Spec: { ...service.Spec, TaskTemplate: { ...service.Spec?.TaskTemplate, ...fields } },
})

/** By default a volume that its plugin has created, and that all tasks on all nodes can share. */
export const clusterVolume = (name: string, fields: Partial<ClusterVolume> = {}): ClusterVolume => ({
  id: `volume-${name}`,
  name,
  group: '',
  driver: 'nas-csi',
  availability: 'active',
  scope: 'multi',
  sharing: 'all',
  pluginVolumeId: `nas-${name}`,
  topologies: [],
  ...fields,
})
