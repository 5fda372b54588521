import type { ApiGenericResource } from '../../swarm/api/node.ts'
import { hasReservations, type Node, type Task } from '../state/objects.ts'
import { tasksOfNode } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'

/**
 * Returns the generic resources that a task would claim on a node, or null if too few are free. Named resources are
 * claimed one by one, counted ones as a number.
 *
 * Source: moby/swarmkit api/genericresource/{resource_management,helpers,validate}.go
 */
export function selectGenericResources(swarm: Swarm, task: Task, node: Node): readonly ApiGenericResource[] | null {
  const wanted = task.spec.Resources?.Reservations?.GenericResources ?? []
  if (wanted.length === 0) return []
  const held = tasksOfNode(swarm, node.id)
    .filter(other => other.id !== task.id && hasReservations(other))
    .flatMap(other => other.assignedGenericResources ?? [])
  const claims: ApiGenericResource[] = []
  for (const { DiscreteResourceSpec: request } of wanted) {
    const { Kind: kind = '', Value: count = 0 } = request ?? {}
    const named = findFreeNames(node, kind, held)
    if (named.length > 0 || hasNamedResources(node, kind)) {
      if (named.length < count) return null
      claims.push(...named.slice(0, Number(count)).map(Value => ({ NamedResourceSpec: { Kind: kind, Value } })))
    } else {
      if (sumCounts(node.description.genericResources, kind) - sumCounts(held, kind) < count) return null
      claims.push({ DiscreteResourceSpec: { Kind: kind, Value: count } })
    }
  }
  return claims
}

/** Compares the claims of one task with the whole node. Claims of other tasks are not subtracted. */
export function hasGenericResources(node: Node, claims: readonly ApiGenericResource[]): boolean {
  const available = node.description.genericResources
  return claims.every(({ NamedResourceSpec: named, DiscreteResourceSpec: counted }) => {
    if (named !== undefined) return listNames(available, named.Kind ?? '').includes(named.Value ?? '')
    return sumCounts(available, counted?.Kind ?? '') >= (counted?.Value ?? 0)
  })
}

function findFreeNames(node: Node, kind: string, held: readonly ApiGenericResource[]): readonly string[] {
  const taken = new Set(listNames(held, kind))
  return listNames(node.description.genericResources, kind).filter(name => !taken.has(name))
}

function hasNamedResources(node: Node, kind: string): boolean {
  return listNames(node.description.genericResources, kind).length > 0
}

function listNames(resources: readonly ApiGenericResource[] | undefined, kind: string): readonly string[] {
  return (resources ?? []).flatMap(({ NamedResourceSpec: named }) =>
    named?.Kind === kind && named.Value !== undefined ? [named.Value] : [],
  )
}

function sumCounts(resources: readonly ApiGenericResource[] | undefined, kind: string): number {
  return (resources ?? []).reduce(
    (sum, { DiscreteResourceSpec: counted }) => sum + (counted?.Kind === kind ? Number(counted.Value ?? 0) : 0),
    0,
  )
}
