import { SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'

export type FailureFields = {
  readonly error: string
  readonly state?: string
  readonly message?: string
  readonly healthCheck?: object
  /** If it differs from that of the failed tasks. */
  readonly serviceHealthCheck?: object
  readonly node?: string
  readonly image?: string
  readonly limits?: object
  /** If they differ from those of the failed tasks. */
  readonly serviceLimits?: object
  readonly service?: Partial<Parameters<typeof apiService>[0]>
  /** Further slots of the service, which run. */
  readonly running?: readonly { readonly node: string; readonly image?: string }[]
}

/** A reading in which the first slot of `api` has failed three times with this error, and waits for its next attempt. */
export function readingWithFailure(fields: FailureFields): Pick<ApiReading, 'nodes' | 'services' | 'tasks'> {
  const { error, message, healthCheck, node = 'w1', limits = {}, running = [] } = fields
  const { image = /^No such image: (.*)/.exec(error)?.[1] ?? 'registry.example.com/shop/api:1.4' } = fields
  const { state = /^(?:starting container|task: )/.test(error) ? 'failed' : 'rejected' } = fields
  const exitCode = Number(/exit \((\d+)/.exec(error)?.[1] ?? (/no such file/i.test(error) ? 127 : 128))
  const base = { service: 'api', slot: 1, node, image }
  const extend = (spec: ApiTaskSpec, Limits: object, Healthcheck?: object): ApiTaskSpec => ({
    ...spec,
    ContainerSpec: { ...spec.ContainerSpec, ...(Healthcheck && { Healthcheck }) },
    Resources: { Limits },
  })
  const failed = [4, 14, 24].map(seconds =>
    apiTask({
      ...base,
      state,
      error,
      message,
      createdAgoMs: seconds * SECOND_MS,
      ...(state === 'failed' && { exitCode }),
    }),
  )
  const service = apiService({ name: 'api', image, replicas: 1 + running.length, ...fields.service })
  const TaskTemplate = extend(
    service.Spec.TaskTemplate,
    fields.serviceLimits ?? limits,
    fields.serviceHealthCheck ?? healthCheck,
  )
  return {
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
    services: [{ ...service, Spec: { ...service.Spec, TaskTemplate } }],
    tasks: [
      ...failed.map(task => ({ ...task, Spec: extend(task.Spec, limits, healthCheck) })),
      apiTask({ ...base, state: 'ready', desired: 'ready', createdAgoMs: 3 * SECOND_MS }),
      ...running.map((other, index) => apiTask({ ...base, slot: index + 2, ...other })),
    ],
  }
}
