import type { ApiNode } from '../../source/swarm/api/node.ts'
import type { ApiService } from '../../source/swarm/api/service.ts'
import type { ApiTaskSpec } from '../../source/swarm/api/task.ts'

export const withDescription = (node: ApiNode, fields: NonNullable<ApiNode['Description']>): ApiNode => ({
  ...node,
  Description: { ...node.Description, ...fields },
})

export const withTemplate = (service: ApiService, fields: ApiTaskSpec): ApiService => ({
  ...service,
  Spec: { ...service.Spec, TaskTemplate: { ...service.Spec?.TaskTemplate, ...fields } },
})
