import { memoize } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import { isTerminal } from '../rules/task-states.ts'
import type { TaskTemplate } from '../snapshot/task-template.ts'
import type { Cluster } from './cluster.ts'
import { readPreviousVersion } from './updates/task-version.ts'

/**
 * The strongest reason to keep a secret or config, and the names of the services for which it holds. `spec`: they use
 * it. `task`: a task of an older spec has not ended. `rollback`: their previous spec has it. Swarm checks only the first
 * before a removal, and does not check that a rollback finds its objects.
 */
export type SecretUse = { readonly by: 'spec' | 'task' | 'rollback'; readonly services: readonly string[] }

/** `null` for an unused secret or config. */
export const findSecretUse = (id: string, cluster: Cluster): SecretUse | null => mapUses(cluster).get(id) ?? null

const mapUses = memoize(({ services, serviceById, snapshot }: Cluster): ReadonlyMap<string, SecretUse> => {
  const uses = new Map<string, { readonly by: SecretUse['by']; readonly services: string[] }>()
  const add = (by: SecretUse['by'], { secretIds }: TaskTemplate, name: string): void => {
    for (const id of secretIds) {
      const use = uses.getOrInsert(id, { by, services: [] })
      if (use.by === by && !use.services.includes(name)) use.services.push(name)
    }
  }
  for (const { service } of services) add('spec', service.template, service.name)
  for (const { state, template, serviceId } of snapshot.tasks)
    if (!isTerminal(state)) add('task', template, serviceById.get(serviceId)?.service.name ?? 'a removed service')
  for (const { service } of services)
    if (service.hasPreviousSpec) add('rollback', readPreviousVersion(service).template, service.name)
  return uses
})

/** `api and web`, `a rollback of api`. */
export const formatSecretUse = ({ by, services }: SecretUse): string =>
  `${by === 'spec' ? '' : `a ${by} of `}${formatList(services)}`
