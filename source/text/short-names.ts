import { cutEnd, cutMiddle, cutStart, splitGraphemes, textWidth } from '../basics/cells.ts'
import { memoize, memoizeLast } from '../basics/memoize.ts'
import { PRINTABLE } from '../basics/visible-text.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { cutName, measureWidest } from './cut-name.ts'

/** Returns a name as it is drawn. */
export type ShortName = (name: string) => string

/** `cutSign`: replaces a part of a name. `domain`: the end that all node names share. */
export type Spelling = {
  readonly toVisible: (text: string) => string
  readonly cutSign: string
  readonly domain: string
}

/**
 * Shortens names to `width` cells, with one cut sign at most, so that no two of `names` look alike. If a name is too
 * long, all lose the domain of the nodes, and `cutName` does the rest. Names that are equal after that keep the part
 * that differs. The number of a slot is never cut.
 */
export function shortenNames(names: readonly string[], width: number, spelling: Spelling): ShortName {
  const { stems, numberWidth } = splitNumbers(names)
  if (numberWidth === 0 || width - numberWidth < MIN_STEM_WIDTH) return shortenWhole(names, width, spelling)
  const shortStem = shortenWhole(stems, width - numberWidth, spelling)
  return name => {
    const whole = dropDomainIfTooLong(name, width, spelling)
    const [number = ''] = SLOT_NUMBER.exec(name) ?? []
    return textWidth(whole) <= width ? whole : shortStem(name.replace(SLOT_NUMBER, '')) + number
  }
}

/** The name of a service has no dot, so this does not match the end of an IP address. */
const SLOT_NUMBER = /(?<=^[^.]+)\.\d+$/
const MIN_STEM_WIDTH = 3

const splitNumbers = memoize((names: readonly string[]) => {
  const stems = new Set<string>()
  let numberWidth = 0
  for (const name of names) {
    const stem = name.replace(SLOT_NUMBER, '')
    stems.add(stem)
    numberWidth = Math.max(numberWidth, name.length - stem.length)
  }
  return { stems: [...stems], numberWidth }
})

function shortenWhole(names: readonly string[], width: number, spelling: Spelling): ShortName {
  const cache = shortNamesByWidth(names, spelling)
  if (!cache.has(width) && names.length <= MAX_COMPARED) cache.set(width, shortenTogether(names, width, spelling))
  const short = cache.get(width)
  return name => short?.get(name) ?? cutName(dropDomainIfTooLong(name, width, spelling), names, width, spelling.cutSign)
}

/** One frame can show the same names in several widths. */
const shortNamesByWidth = memoizeLast(
  (_names: readonly string[], _spelling: Spelling) => new Map<number, ReadonlyMap<string, string>>(),
)

/** Comparing more names delays a frame. Only lists of tasks are longer, and their nodes are at the end. */
const MAX_COMPARED = 2_000
/** Comparing texts outside ASCII takes fifty times as long. */
const MAX_NON_ASCII = 200

/**
 * Short names are compared with the names of all nodes, so that a node has the same short name everywhere on a screen.
 */
export const nodeNames = ({ nodes }: Pick<Cluster, 'nodes'>): readonly string[] => listNames(nodes)

const listNames = memoize((nodes: Cluster['nodes']): readonly string[] => nodes.map(({ name }) => name))

/**
 * The common end of all hostnames with a domain, such as `.eu-central-1.compute.internal`. Empty if there is none, or
 * if two nodes would have the same name without it.
 */
export const nodeDomain = ({ snapshot }: Cluster): string => findDomain(snapshot.nodes)

const findDomain = memoize((nodes: Cluster['snapshot']['nodes']): string => {
  const hostnames = new Set(nodes.map(({ hostname }) => hostname))
  const [first = '', ...others] = [...hostnames].filter(name => name.includes('.'))
  const labels = first.split('.')
  for (let kept = 1; kept < labels.length; kept++) {
    const domain = `.${labels.slice(kept).join('.')}`
    if (!others.every(name => name.endsWith(domain) && name.length > domain.length)) continue
    const short = new Set([...hostnames].map(name => dropDomain(name, domain)))
    return /[a-z]/i.test(domain) && short.size === hostnames.size ? domain : ''
  }
  return ''
})

function shortenTogether(names: readonly string[], width: number, spelling: Spelling): ReadonlyMap<string, string> {
  const { cutSign, toVisible } = spelling
  const hasLongName = () => measureWidest(names.map(toVisible)) > width
  const domain = spelling.domain !== '' && hasLongName() ? spelling.domain : ''
  const texts = new Map(names.map(name => [name, dropDomain(toVisible(name), domain)]))
  const all = [...texts.values()]
  const nonAsciiCount = all.filter(text => !PRINTABLE.test(text)).length
  const short = new Map<string, string>()
  if (nonAsciiCount > MAX_NON_ASCII) return short
  for (const [name, text] of texts) short.set(name, cutName(text, all, width, cutSign))
  for (const name of findEqual(short).flat()) short.set(name, cutMiddle(texts.get(name) ?? name, width, cutSign))
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    for (const alike of findEqual(short)) {
      const parts = splitWhereEqual(alike.map(name => texts.get(name) ?? name))
      for (const [index, part] of parts.entries()) short.set(alike[index] ?? '', cutAround(part, width, cutSign))
    }
  }
  for (const [index, name] of findEqual(short).flat().toSorted().entries()) {
    const number = `#${index + 1}`
    short.set(name, cutEnd(`${texts.get(name)} `, width - number.length, cutSign) + number)
  }
  return short
}

function dropDomainIfTooLong(name: string, width: number, { toVisible, domain }: Spelling): string {
  const whole = toVisible(name)
  return textWidth(whole) <= width ? whole : dropDomain(whole, domain)
}

/** Names that share their first difference may differ in a second one. */
const MAX_PASSES = 3

const findEqual = (short: ReadonlyMap<string, string>): readonly (readonly string[])[] =>
  short.size === new Set(short.values()).size
    ? []
    : [...Map.groupBy(short.keys(), name => short.get(name)).values()].filter(names => names.length > 1)

type Parts = { readonly before: string; readonly different: string; readonly after: string }

/** Separates the common start and end of the texts from the part that differs. */
function splitWhereEqual(texts: readonly string[]): readonly Parts[] {
  const all = texts.map(text =>
    PRINTABLE.test(text) ? text.split('') : Array.from(splitGraphemes(text), ({ segment }) => segment),
  )
  const start = countEqual(all, (text, index) => text[index])
  const end = countEqual(
    all.map(text => text.slice(start)),
    (text, index) => text.at(-1 - index),
  )
  return all.map(text => ({
    before: text.slice(0, start).join(''),
    different: text.slice(start, text.length - end).join(''),
    after: text.slice(text.length - end).join(''),
  }))
}

function countEqual(
  texts: readonly (readonly string[])[],
  graphemeAt: (text: readonly string[], index: number) => string | undefined,
): number {
  const [first = []] = texts
  const shortest = Math.min(...texts.map(text => text.length))
  const index = first.findIndex((_, at) => texts.some(text => graphemeAt(text, at) !== graphemeAt(first, at)))
  return index < 0 ? shortest : Math.min(index, shortest)
}

/** Keeps the part that differs. If it is far from both ends, the common end is dropped without a second sign. */
function cutAround({ before, different, after }: Parts, width: number, cutSign: string): string {
  const whole = before + different + after
  if (textWidth(whole) <= width) return whole
  if (textWidth(before + different) < width) return cutEnd(whole, width, cutSign)
  if (textWidth(different + after) < width) return cutStart(whole, width, cutSign)
  return textWidth(different) < width
    ? cutStart(cutSign + before + different, width, cutSign)
    : cutMiddle(different, width, cutSign)
}

export const dropDomain = (text: string, domain: string): string => (domain === '' ? text : text.replaceAll(domain, ''))
