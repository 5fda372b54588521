import { assertNever } from '../../../basics/assert-never.ts'
import { memoize } from '../../../basics/memoize.ts'
import { listNames } from '../../../basics/name-lists.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { asList, asObject, asText } from '../../../swarm/snapshot/read-field.ts'
import type { CommandObjectKind, NamedRef } from '../../state/action.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'

/** Finds objects of several kinds. The first kind with an exact match wins, else the first kind with a prefix match. */
export function findByKinds(state: State, kinds: readonly CommandObjectKind[], name: string): readonly NamedRef[] {
  const found = kinds.map(kind => findByName(state, kind, name))
  const isExact = (one: NamedRef) => one.name === name || one.id === name
  return found.find(all => all.some(isExact)) ?? found.find(all => all.length > 0) ?? []
}

/** Why a name does not identify one of the found objects; `null` if it does. */
export function explainAmbiguity(found: readonly NamedRef[], name: string): string | null {
  const [first, second] = found
  if (first === undefined || second === undefined) return null
  const names = [...new Set(found.map(one => one.name))]
  return names.length > 1
    ? `"${name}" matches ${listNames(names, MAX_NAMES)}: type more`
    : `${found.length} ${first.kind}s are called "${first.name}": use an ID`
}

const MAX_NAMES = 6

/**
 * Finds an object as the docker CLI does: by the exact ID or name, else by prefix. Several results mean that the name
 * is ambiguous.
 * Source: docker/cli cli/command/idresolver, moby daemon/cluster/helpers.go
 */
export function findByName(state: State, kind: CommandObjectKind, name: string): readonly NamedRef[] {
  if (name === '') return []
  const all = listNamed(state, kind)
  const exact = all.filter(one => one.id === name || one.name === name)
  if (exact.length > 0) return exact
  const tasks = kind === 'task' ? tasksById(state, name) : []
  if (tasks.length > 0) return tasks
  return all.filter(one => one.id.startsWith(name) || one.name.startsWith(name))
}

/**
 * All known objects of a kind, in the order of their list. Networks, volumes, secrets and configs are known after their
 * first reading.
 */
export function listNamed(state: State, kind: CommandObjectKind): readonly NamedRef[] {
  const cluster = state.swarm.reading?.cluster
  switch (kind) {
    case 'service':
      return cluster === undefined ? NONE : namedServices(cluster)
    case 'node':
      return cluster === undefined ? NONE : namedNodes(cluster)
    case 'task':
      return cluster === undefined ? NONE : namedSlots(cluster)
    case 'stack':
      return cluster === undefined ? NONE : namedStacks(cluster)
    case 'network':
    case 'volume':
    case 'secret':
    case 'config':
      return namedResources(state, kind)
    case 'context':
      return (state.ui.contexts?.list ?? []).map(({ name }) => ({ kind, id: name, name }))
    default:
      return assertNever(kind)
  }
}

const NONE: readonly NamedRef[] = []

const namedServices = memoize((cluster: Cluster): readonly NamedRef[] =>
  cluster.services.map(({ service }) => ({ kind: 'service', id: service.id, name: service.name })),
)

const namedNodes = memoize((cluster: Cluster): readonly NamedRef[] =>
  cluster.nodes.map(({ node, name }) => ({ kind: 'node', id: node.id, name })),
)

/** A slot is represented by its newest task. */
const namedSlots = memoize((cluster: Cluster): readonly NamedRef[] =>
  cluster.services.flatMap(({ service, slots }) =>
    slots.map(({ key, name, liveTask, tasks }) => ({
      kind: 'task' as const,
      id: (liveTask ?? tasks[0])?.id ?? '',
      name,
      slot: { kind: 'slot', serviceId: service.id, slot: key } as const,
    })),
  ),
)

const namedStacks = memoize((cluster: Cluster): readonly NamedRef[] =>
  Array.from(servicesByStack(cluster).keys())
    .filter(name => name !== '')
    .toSorted()
    .map(name => ({ kind: 'stack', id: name, name })),
)

/** Older tasks of a slot are found only by their IDs. */
function tasksById({ swarm: { reading } }: State, id: string): readonly NamedRef[] {
  const slots = (reading?.cluster.services ?? []).flatMap(({ service, slots }) =>
    slots.flatMap(({ key, name, tasks }) =>
      tasks
        .filter(task => task.id.startsWith(id))
        .map(task => ({
          kind: 'task' as const,
          id: task.id,
          name,
          slot: { kind: 'slot' as const, serviceId: service.id, slot: key },
        })),
    ),
  )
  const exact = slots.filter(task => task.id === id)
  return exact.length > 0 ? exact : slots
}

function namedResources(state: State, kind: 'network' | 'volume' | 'secret' | 'config'): readonly NamedRef[] {
  const value = findResource(state, { kind: `${kind}s` })?.value
  return typeof value === 'object' && value !== null ? readNamed(value).map(named => ({ kind, ...named })) : NONE
}

/** The API returns volumes inside an object, with only a name. Secrets and configs have their name in the spec. */
const readNamed = memoize((value: object): readonly Omit<NamedRef, 'kind'>[] => {
  const entries: readonly unknown[] = asList(
    Array.isArray(value) ? value : (value as { readonly Volumes?: readonly unknown[] }).Volumes,
  )
  return entries.flatMap(entry => {
    const { Id, ID, Name, Spec } = asObject(entry as Entry)
    const name = asText(Name) || asText(asObject(Spec).Name)
    return name === '' ? [] : [{ id: asText(Id) || asText(ID) || name, name }]
  })
})

type Entry = {
  readonly Id?: string
  readonly ID?: string
  readonly Name?: string
  readonly Spec?: { readonly Name?: string } | null
}
