import type { Labels } from '../../swarm/api/field.ts'
import type { ApiEvent } from '../../swarm/api/info.ts'
import { repositoryOf } from '../../swarm/rules/images.ts'

/** An object must match all keys. For one key, any of the values is enough, except that all labels must match. */
export type Filters = Readonly<Record<string, readonly string[]>>

/** A key without values matches everything. */
export function matchesFilter(filters: Filters, key: string, isMet: (value: string) => boolean): boolean {
  const values = filters[key] ?? []
  return values.length === 0 || values.some(isMet)
}

/** `wanted` is `key` or `key=value`. */
export function hasLabel(labels: Labels, wanted: string): boolean {
  const at = wanted.indexOf('=')
  const name = at < 0 ? wanted : wanted.slice(0, at)
  return Object.hasOwn(labels, name) && (at < 0 || labels[name] === wanted.slice(at + 1))
}

/** Filters that match a prefix of the actor's ID or name, for events of every type. */
const ACTOR_FILTERS = ['container', 'volume', 'network', 'node', 'service', 'secret', 'config', 'plugin', 'daemon']
/** Actions that end in a detail, such as `health_status: healthy`. The filter matches without it. */
const ACTIONS_WITH_DETAIL = ['health_status', 'exec_create', 'exec_start']

/** Unknown filters are ignored. Source: moby/moby daemon/events/filter.go (Include) */
export function matchesEventFilters(filters: Filters, event: ApiEvent): boolean {
  const { ID = '', Attributes = {} } = event.Actor ?? {}
  const isActor = (text: string) => ID.startsWith(text) || (Attributes.name ?? '').startsWith(text)
  const image = (event.Type === 'image' ? Attributes.name : Attributes.image) ?? ''
  const images = [ID, image, repositoryOf(ID), repositoryOf(image)]
  const hasDetail = (filters.event ?? []).some(action => ACTIONS_WITH_DETAIL.includes(action))
  const { Action = '' } = event
  return (
    matchesFilter(filters, 'event', action => Action === action || (hasDetail && Action.startsWith(action))) &&
    matchesFilter(filters, 'type', type => event.Type === type) &&
    matchesFilter(filters, 'scope', scope => event.scope === scope) &&
    ACTOR_FILTERS.every(key => matchesFilter(filters, key, isActor)) &&
    matchesFilter(filters, 'image', wanted => images.includes(wanted)) &&
    (filters.label ?? []).every(label => hasLabel(Attributes, label))
  )
}
