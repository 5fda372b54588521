import { formatCount } from './text.ts'

/** `api, db and 3 more`: each name once, in the order given. Lists are cut after `max` names. */
export const formatNames = (names: Iterable<string>, max = MAX_SHOWN_NAMES): string =>
  listNames([...new Set(names)], max)

/** Lists the first names: `w1, w2 and 3 more`, or with a noun `w1, w2 and 3 more nodes`. */
export function listNames(names: readonly string[], max: number, noun = ''): string {
  const rest = names.length - max
  if (rest <= 0) return names.join(', ')
  return `${names.slice(0, max).join(', ')} and ${noun === '' ? `${rest} more` : formatCount(rest, `more ${noun}`)}`
}

/** ` on w1, w2`, or ` on 5 nodes`: more names would push the cause off the line. `''` without nodes. */
export function formatOnNodes(names: readonly string[]): string {
  if (names.length === 0) return ''
  return ` on ${names.length > 2 ? formatCount(names.length, 'node') : names.join(', ')}`
}

/** `api (2), db and 3 more`: like `formatNames`, with the number of repeats. */
export const formatRepeatedNames = (names: readonly string[], max = MAX_SHOWN_NAMES): string =>
  formatNameCounts(countNames(names), max)

/** Each name once, in the order given, with how often it occurs. */
export function countNames(names: readonly string[]): readonly NameCount[] {
  const counts = new Map<string, number>()
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1)
  return Array.from(counts, ([name, count]) => ({ name, count }))
}

export type NameCount = { readonly name: string; readonly count: number }

export const formatNameCounts = (tallies: readonly NameCount[], max = MAX_SHOWN_NAMES): string =>
  formatNames(
    tallies.map(({ name, count }) => (count > 1 ? `${name} (${count})` : name)),
    max,
  )

/** `w1 or w2`, `w1, w2 or w3`: any of them. A long list becomes their number. */
export function formatAlternatives(names: readonly string[]): string {
  const last = names.at(-1) ?? ''
  if (names.length < 2) return last
  return names.length > MAX_SHOWN_NAMES ? formatOneOf(names) : `${names.slice(0, -1).join(', ')} or ${last}`
}

/** `one of w1, w2 and w3`: Swarm chooses one of these nodes by chance. */
export function formatOneOf(names: readonly string[]): string {
  if (names.length < 2) return names[0] ?? ''
  if (names.length > MAX_SHOWN_NAMES) return `one of ${names.length} nodes (${names.slice(0, 3).join(', ')} …)`
  return `one of ${formatList(names)}`
}

/** `api, db and web`: names in a sentence. Long lists are cut as in `formatNames`. */
export function formatList(names: readonly string[], max = MAX_SHOWN_NAMES): string {
  const last = names.at(-1) ?? ''
  return names.length < 2 || names.length > max
    ? formatNames(names, max)
    : `${names.slice(0, -1).join(', ')} and ${last}`
}

/** `api stays down`, `api and db stay down`. Empty without names. */
export const formatClause = (names: readonly string[] | undefined, one: string, many: string): readonly string[] =>
  names?.length ? [`${formatList(names)} ${names.length === 1 ? one : many}`] : []

/** Longer lists of names are cut. */
export const MAX_SHOWN_NAMES = 5

/** The `max` of a list that is never cut. */
export const ALL_NAMES = Number.POSITIVE_INFINITY
