import type { ApiInfo, ApiReading } from '../../swarm/api/info.ts'

export type ListName = 'nodes' | 'services' | 'tasks'
export type ItemOf<Name extends ListName> = ApiReading[Name][number]

export type QueryFilters = Readonly<Record<string, readonly string[]>>

/** A GET call to a manager. A list without `filters` is read as a whole. */
export type Query = { readonly name: 'info' } | { readonly name: ListName; readonly filters?: QueryFilters }

/** Work that yields queries and continues with their answers. The caller sends them, and stops after a failure. */
export type Queries<Result> = Generator<Query, Result, unknown>

export function* queryInfo(): Queries<ApiInfo> {
  return (yield { name: 'info' }) as ApiInfo
}

/** A proxy may remove the filters, so the answer may have other objects too. */
export function* queryList<Name extends ListName>(
  name: Name,
  filters?: QueryFilters,
): Queries<readonly ItemOf<Name>[]> {
  return (yield { name, ...(filters !== undefined && { filters }) }) as readonly ItemOf<Name>[]
}

/** Reads the objects with these IDs that still exist. */
export function* queryByIds<Name extends ListName>(
  name: Name,
  ids: ReadonlySet<string>,
  filters: QueryFilters = {},
): Queries<readonly ItemOf<Name>[]> {
  const prefixes = Array.from(ids, id => id.slice(0, PREFIX_LENGTH))
  const answers: (readonly ItemOf<Name>[])[] = []
  for (const id of splitList(prefixes, PREFIXES_PER_CALL)) answers.push(yield* queryList(name, { id, ...filters }))
  return answers.flatMap(answer => answer.filter(({ ID }) => ids.has(ID)))
}

/** The engine refuses the call if one of the services does not exist. */
export function* queryTasksOfServices(ids: ReadonlySet<string>): Queries<ApiReading['tasks']> {
  const answers: ApiReading['tasks'][] = []
  for (const service of splitList([...ids], IDS_PER_CALL)) answers.push(yield* queryList('tasks', { service }))
  return answers.flat().filter(({ ServiceID = '' }) => ids.has(ServiceID))
}

/** The filter `id` matches prefixes. Another object with the same prefix only makes the answer longer. */
const PREFIX_LENGTH = 6

/** Both keep a URL below 8 kB, the default limit of nginx. */
const PREFIXES_PER_CALL = 500
const IDS_PER_CALL = 200

/** An empty list has no parts: an empty filter would match all objects. */
const splitList = <Item>(list: readonly Item[], size: number): readonly (readonly Item[])[] =>
  Array.from({ length: Math.ceil(list.length / size) }, (_, index) => list.slice(index * size, (index + 1) * size))
