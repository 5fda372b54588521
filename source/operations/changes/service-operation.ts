import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ClusterService } from '../../swarm/cluster/cluster.ts'
import { AWAITING_READING, failed, type Progress, type WatchedOperation } from '../progress/progress.ts'
import { type Calls, type SpecChange, updateSpec } from './calls.ts'
import { addDelay, type WithDelay } from './update-delay.ts'

/** `name`: for texts; only the ID decides which service is changed. */
export type OnService = { readonly serviceId: string; readonly name: string }

export const servicePath = ({ serviceId }: OnService): string => `/services/${encodeURIComponent(serviceId)}`

/**
 * An update replaces the whole spec, so `change` must return all other fields as they were. `registryAuthFrom=spec`:
 * new tasks pull their image with the present credentials of the service, as in the docker CLI. The CLI leaves it out
 * for scaling and rollbacks, where it is the default.
 */
export const updateService = (operation: OnService & WithDelay, change: (spec: ApiServiceSpec) => SpecChange): Calls =>
  updateSpec(servicePath(operation), spec => {
    const changed = change(spec as ApiServiceSpec)
    if (!('body' in changed)) return changed
    return { query: { registryAuthFrom: 'spec' }, ...changed, body: addDelay(operation, changed.body) }
  })

/** `follow` gets the service as soon as a reading shows the change. */
export function followService(
  { serviceId, name }: OnService,
  { after, version }: WatchedOperation,
  follow: (entry: ClusterService) => Progress,
): Progress {
  const entry = after.serviceById.get(serviceId)
  if (entry === undefined) return failed({ kind: 'service-removed', service: name })
  return entry.service.version <= version ? AWAITING_READING : follow(entry)
}
