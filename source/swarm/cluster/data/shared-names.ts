/*
 * A service of a stack also answers to its short name, on each of its networks. If two stacks have a database `db` on one
 * network, a client of either may reach both. Plans and the doctor use this rule.
 */

import { memoize } from '../../../basics/memoize.ts'
import type { ApiServiceSpec } from '../../api/service.ts'
import { asList, asObject, asText, asTexts } from '../../snapshot/read-field.ts'
import { type Service, stackOf } from '../../snapshot/service.ts'
import { findServedFolder } from './store-data.ts'

export type SharedName = {
  readonly name: string
  readonly networkId: string
  /** Of at least two stacks. */
  readonly services: readonly Service[]
}

/** Finds well-known stores with one name on a network. Within a stack, the members of a cluster share a name on purpose. */
export function findSharedNames(services: readonly Service[]): readonly SharedName[] {
  const groups = Map.groupBy(services.flatMap(listStoreNames), ({ name, networkId }) => `${networkId} ${name}`)
  return [...groups.values()].flatMap(group => {
    const [first] = group
    const owners = [...new Set(group.map(({ service }) => service))]
    const hasOneStack = new Set(owners.map(stackOf)).size === 1
    return first === undefined || hasOneStack ? [] : { name: first.name, networkId: first.networkId, services: owners }
  })
}

type StoreName = Pick<SharedName, 'name' | 'networkId'> & { readonly service: Service }

/** Empty unless the service runs a store. DNS ignores the case of a name. */
const listStoreNames = memoize((service: Service): readonly StoreName[] => {
  if (findServedFolder(service) === null) return []
  const networks = asList((service.specs.present as ApiServiceSpec | undefined)?.TaskTemplate?.Networks)
  return networks.map(asObject).flatMap(({ Target, Aliases }) =>
    [service.name, ...asTexts(Aliases)].map(name => ({
      name: name.toLowerCase(),
      networkId: asText(Target),
      service,
    })),
  )
})
