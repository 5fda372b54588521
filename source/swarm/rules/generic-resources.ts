import { sum } from '../../basics/amounts.ts'

/** A number of resources of one kind, such as GPUs, or a single named resource. `name`: `''` without a name. */
export type GenericResource = { readonly kind: string; readonly count: number; readonly name: string }

export const countResourcesOfKind = (resources: readonly GenericResource[], kind: string): number =>
  sum(resources.map(resource => (resource.kind === kind ? resource.count : 0)))

/**
 * Chooses the resources for a task on a node that has enough of them. Named resources are claimed one by one, others as
 * a number.
 * Source: moby/swarmkit api/genericresource/resource_management.go (Claim)
 */
export function claimGenericResources(
  wanted: readonly GenericResource[],
  offered: readonly GenericResource[],
  held: readonly GenericResource[],
): readonly GenericResource[] {
  return wanted.flatMap(({ kind, count }) => {
    const named = offered.filter(resource => resource.kind === kind && resource.name !== '')
    if (named.length === 0) return [{ kind, count, name: '' }]
    return named.filter(resource => !includesResource(held, resource)).slice(0, count)
  })
}

/** Source: moby/swarmkit api/genericresource/validate.go (HasResource) */
export const includesResource = (
  resources: readonly GenericResource[],
  { kind, count, name }: GenericResource,
): boolean =>
  name === ''
    ? countResourcesOfKind(resources, kind) >= count
    : resources.some(resource => resource.kind === kind && resource.name === name)
