import { memoize } from '../../basics/memoize.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { LogTailRef, ObjectKind, Ref, ResourceRef } from '../../swarm/api/references.ts'
import type { LogTail } from '../../swarm/logs/tail.ts'
import { asObject } from '../../swarm/snapshot/read-field.ts'
import type { PastMoment, Resource } from './observations.ts'
import type { PastState, State } from './state.ts'

export function resourceKey(ref: ResourceRef): string {
  if (ref.kind === 'log-tail') return `${ref.kind}/${ref.taskId}${ref.end === null ? '/running' : ''}`
  return isObject(ref) ? `${ref.kind}/${ref.id}` : ref.kind
}

export type LogTailResource = Resource & { readonly ref: LogTailRef }

export const isLogTail = (resource: Resource): resource is LogTailResource => resource.ref.kind === 'log-tail'

/** Has no lines before the answer. */
export const tailOf = ({ value }: Resource): LogTail =>
  (value as LogTail | null) ?? { lines: [], errorIndex: -1, missingLogs: '' }

/** The swarm has no ID, so it is the same resource as an object and as a list. */
type ObjectRef = Ref<Exclude<ObjectKind, 'swarm'>>

const isObject = (ref: ResourceRef): ref is ObjectRef => 'id' in ref && ref.kind !== 'swarm'

/** In the past, single objects are taken from the recorded lists. */
export function findResource(state: State, ref: ResourceRef): Resource | null {
  const known = state.swarm.resources[resourceKey(ref)] ?? null
  if (known !== null || state.past === null || !isObject(ref)) return known
  return findRecordedObject(state.past, ref)
}

/**
 * An object of the engine at the moment that the user looks at, without the fields that are never recorded. `null` if
 * the object did not exist, or if its list was not recorded.
 */
function findRecordedObject({ moment }: PastState, ref: ObjectRef): Resource | null {
  const found = moment === null ? null : findObject(moment, ref)
  if (found === null) return null
  const { value, receivedAt } = found
  return { ref, requestId: null, requestedAt: receivedAt, value, receivedAt, problem: null }
}

type FoundObject = { readonly value: object; readonly receivedAt: number }

function findObject({ reading, resources }: PastMoment, { kind, id }: ObjectRef): FoundObject | null {
  switch (kind) {
    case 'node':
    case 'service':
    case 'task': {
      const value = reading === null ? undefined : objectsById(reading.api)[kind].get(id)
      return value === undefined || reading === null ? null : { value, receivedAt: reading.receivedAt }
    }
    default:
      return findIn(resources[`${kind}s`], value => toItems(value).find(item => namesOf(item).includes(id)))
  }
}

function findIn(
  resource: PastMoment['resources'][string] | undefined,
  find: (value: unknown) => object | undefined,
): FoundObject | null {
  const value = resource === undefined ? undefined : find(resource.value)
  return resource === undefined || value === undefined ? null : { value, receivedAt: resource.receivedAt }
}

type Item = Readonly<Record<string, unknown>>

/** The names and IDs that the engine accepts for an object. */
const namesOf = ({ ID, Id, Name, Spec }: Item): readonly unknown[] => [ID, Id, Name, toItem(Spec).Name]

const toItem = (value: unknown): Item => asObject(value as Item)

/** The API wraps the list of volumes in an object. */
function toItems(value: unknown): readonly Item[] {
  const list = Array.isArray(value) ? value : toItem(value).Volumes
  return Array.isArray(list) ? list.map(toItem) : []
}

const objectsById = memoize(({ nodes, services, tasks }: ApiReading) => ({
  node: mapById(nodes),
  service: mapById(services),
  task: mapById(tasks),
}))

const mapById = (items: readonly { readonly ID?: string }[]): ReadonlyMap<string, object> =>
  new Map(items.map(item => [item.ID ?? '', item]))
