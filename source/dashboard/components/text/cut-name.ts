import { memoize } from '../../../basics/memoize.ts'
import { cutEnd, cutMiddle, takeCells, textWidth } from './cells.ts'

/**
 * Cuts a visible name where it says the least among `names`: in the prefix of its stack (`inv…_mariadb`), in the start
 * that all names share (`…app-01`), or else in its middle.
 */
export function cutName(name: string, names: readonly string[], width: number, cutSign: string): string {
  if (width < MIN_WIDTH || textWidth(name) <= width) return cutMiddle(name, width, cutSign)
  const parts = splitStack(name)
  if (parts !== null) return cutInStack(parts, listStacks(names), width, cutSign)
  const shared = findSharedStart(names)
  if (shared === '' || !name.startsWith(shared)) return cutMiddle(name, width, cutSign)
  const rest = name.slice(shared.length)
  return textWidth(rest) < width ? keepLastWords(name, width, cutSign) : cutMiddle(rest, width, cutSign)
}

/** A part of a number would be another number. */
function keepLastWords(name: string, width: number, cutSign: string): string {
  const words = name.split('-')
  const ends = words.map((_, index) => words.slice(index).join('-'))
  return cutSign + (ends.find(end => textWidth(end) < width) ?? '')
}

const MIN_WIDTH = 3

/** `rest`: begins with the underscore. */
type StackParts = { readonly stack: string; readonly rest: string }

function splitStack(name: string): StackParts | null {
  const end = name.indexOf('_')
  return end <= 0 ? null : { stack: name.slice(0, end), rest: name.slice(end) }
}

/** `repeated`: the rests that occur in several stacks. */
type Stacks = { readonly names: readonly string[]; readonly repeated: ReadonlySet<string> }

const listStacks = memoize((names: readonly string[]): Stacks => {
  const parts = [...new Set(names)].flatMap(name => splitStack(name) ?? [])
  const repeated = [...Map.groupBy(parts, ({ rest }) => rest)].flatMap(([rest, all]) => (all.length > 1 ? rest : []))
  return { names: [...new Set(parts.map(({ stack }) => stack))], repeated: new Set(repeated) }
})

/** The same service in several stacks keeps a part of its prefix. */
function cutInStack({ stack, rest }: StackParts, stacks: Stacks, width: number, cutSign: string): string {
  const minRoom = stacks.repeated.has(rest) ? Math.min(MIN_PREFIX_WIDTH, Math.floor(width / 2)) : 0
  const room = Math.max(minRoom, width - textWidth(rest))
  if (room <= 1) return cutSign + cutMiddle(rest.slice(1), width - 1, cutSign)
  const prefix = cutPrefix(stack, stacks.names, room, cutSign)
  return prefix + cutMiddle(rest, width - textWidth(prefix), cutSign)
}

const MIN_PREFIX_WIDTH = 5

/** `…staging` for `billing-staging`, because `billing…` would look like the stack `billing`. */
function cutPrefix(stack: string, stacks: readonly string[], room: number, cutSign: string): string {
  if (textWidth(stack) <= room) return stack
  const start = takeCells(stack, room - 1)
  const lastWord = stack.slice(stack.lastIndexOf('-') + 1)
  const isAmbiguous = stacks.some(
    other => other !== stack && (other.startsWith(start) || `${other}-`.startsWith(start.slice(0, -1))),
  )
  if (!isAmbiguous || lastWord === stack || room <= MIN_WIDTH) return start + cutSign
  return textWidth(lastWord) < room
    ? keepLastWords(stack, room, cutSign)
    : cutSign + cutEnd(lastWord, room - 1, cutSign)
}

/** The words with which all names begin: `prod-`. */
const findSharedStart = memoize(([first = '', ...others]: readonly string[]): string => {
  const starts = Array.from(first.matchAll(/-/g), ({ index }) => first.slice(0, index + 1))
  return (others.length > 0 && starts.findLast(start => others.every(name => name.startsWith(start)))) || ''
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
