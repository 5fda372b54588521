import { cutEnd, cutMiddle, cutStart, takeCells, textWidth } from '../../../basics/cells.ts'
import { memoize } from '../../../basics/memoize.ts'

/**
 * Cuts a visible name once, where it says the least among `names`: in the prefix of its stack (`inv…_mariadb`), in the
 * start that all names share (`…app-01`), or else in its middle. All names lose the same shared words, even those that fit.
 */
export function cutName(name: string, names: readonly string[], width: number, cutSign: string): string {
  if (width < MIN_WIDTH) return cutMiddle(name, width, cutSign)
  const parts = splitStack(name)
  if (parts !== null) return textWidth(name) <= width ? name : cutInStack(parts, listStacks(names), width, cutSign)
  const starts = listSharedStarts(names)
  const shared = starts.at(-1)
  if (shared === undefined || !name.startsWith(shared)) return cutMiddle(name, width, cutSign)
  const excess = Math.max(measureWidest(names), textWidth(name)) - width
  if (excess <= 0) return name
  const dropped = starts.find(start => textWidth(start) > excess)
  return dropped === undefined
    ? cutMiddle(name.slice(shared.length), width, cutSign)
    : cutSign + name.slice(dropped.length)
}

export const measureWidest = memoize((texts: readonly string[]): number =>
  texts.reduce((widest, text) => Math.max(widest, textWidth(text)), 0),
)

const MIN_WIDTH = 3

/** `rest`: begins with the underscore. */
type StackParts = { readonly stack: string; readonly rest: string }

function splitStack(name: string): StackParts | null {
  const end = name.indexOf('_')
  return end <= 0 ? null : { stack: name.slice(0, end), rest: name.slice(end) }
}

type Stacks = { readonly names: readonly string[]; readonly byRest: ReadonlyMap<string, readonly StackParts[]> }

const listStacks = memoize((names: readonly string[]): Stacks => {
  const parts = [...new Set(names)].flatMap(name => splitStack(name) ?? [])
  return { names: [...new Set(parts.map(({ stack }) => stack))], byRest: Map.groupBy(parts, ({ rest }) => rest) }
})

/** Cuts the stack if the remainder identifies the service. Otherwise a short stack stays, and the service is cut. */
function cutInStack({ stack, rest }: StackParts, stacks: Stacks, width: number, cutSign: string): string {
  const room = width - textWidth(rest)
  const start = takeCells(stack, Math.max(0, room - 1))
  const looksAlike = (other: string) => other !== stack && `${other}-`.startsWith(start)
  // `…staging` for `billing-staging`, because `billing…` would look like the stack `billing`.
  if (room >= MIN_PART_WIDTH && stack.includes('-') && stacks.names.some(looksAlike))
    return keepLastWords(stack, room, cutSign) + rest
  const isAmbiguous = stacks.byRest.get(rest)?.some(other => looksAlike(other.stack)) ?? false
  if (!isAmbiguous && room >= 0) return start + cutSign + (start === '' ? rest.slice(1) : rest)
  const restRoom = width - textWidth(stack)
  const cutRest = NUMBER_OR_NODE.test(rest) ? cutMiddle : cutEnd
  if (restRoom >= (isAmbiguous ? MIN_PART_WIDTH : width / 2)) return stack + cutRest(rest, restRoom, cutSign)
  return (isAmbiguous ? cutMiddle : cutStart)(stack + rest, width, cutSign)
}

const MIN_PART_WIDTH = 5
const NUMBER_OR_NODE = /[\d.]/

function keepLastWords(name: string, width: number, cutSign: string): string {
  const words = name.split('-')
  const end = words.map((_, index) => words.slice(index).join('-')).find(end => textWidth(end) < width)
  return end === undefined ? cutStart(name, width, cutSign) : cutSign + end
}

/** The words with which all names begin: `prod-`, `prod-app-`. A part of a number would be another number. */
export const listSharedStarts = memoize((names: readonly string[]): readonly string[] => {
  const [first = ''] = names
  if (names.every(name => name === first)) return []
  const starts = Array.from(first.matchAll(/-/g), ({ index }) => first.slice(0, index + 1))
  return starts.filter(start => names.every(name => name.startsWith(start) && name !== start))
})

/** Cuts a visible image: its registry and path first, then the end of its name. A text with blanks loses its middle. */
export function cutImage(image: string, width: number, cutSign: string): string {
  if (image.includes(' ') || textWidth(image) <= width) return cutMiddle(image, width, cutSign)
  const name = image.slice(image.lastIndexOf('/') + 1)
  if (textWidth(name) <= width) return textWidth(name) < width - 1 ? `${cutSign}/${name}` : name
  const tag = findTag(name)
  const room = width - tag.length
  return room < 1 ? cutMiddle(name, width, cutSign) : cutEnd(name, room, cutSign) + tag
}

/** `:latest`, or `''`. */
export const findTag = (image: string): string => /:[\w.-]+$/.exec(image)?.[0] ?? ''
