import { cutEnd, cutMiddle, cutStart, takeCells, textWidth } from '../basics/cells.ts'
import { memoize } from '../basics/memoize.ts'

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

const listStacks = memoize((names: readonly string[]): readonly string[] => [
  ...new Set(names.flatMap(name => splitStack(name)?.stack ?? [])),
])

/**
 * Keeps the start of the stack and the end of the service: `inv…_mariadb`, `shop…ation-mailer`. The service stays whole
 * if the rest of the width tells the stacks apart.
 */
function cutInStack({ stack, rest }: StackParts, stacks: readonly string[], width: number, cutSign: string): string {
  const name = stack + rest
  const isShared = (start: string): boolean => stacks.some(other => other !== stack && `${other}_`.startsWith(start))
  const half = Math.floor((width - 1) / 2)
  const room = width - 1 - textWidth(rest)
  let least = Math.min(room >= MIN_STACK_WIDTH ? MIN_STACK_WIDTH : STACK_WIDTH, half)
  while (least < half && isShared(takeCells(name, least))) least += 1
  const start = takeCells(name, Math.max(least, room))
  return start + cutStart(name.slice(start.length), width - textWidth(start), cutSign)
}

/** Before a whole service, and before a cut one. */
const MIN_STACK_WIDTH = 2
const STACK_WIDTH = 4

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
  const name = image.replace(REGISTRY_AND_PATH, '')
  if (textWidth(name) <= width) return textWidth(name) < width - 1 ? `${cutSign}/${name}` : name
  const tag = findTag(name)
  const room = width - tag.length
  return room < 1 ? cutMiddle(name, width, cutSign) : cutEnd(name, room, cutSign) + tag
}

/** The registry and the path before the name. A text with blanks is no image. */
export const REGISTRY_AND_PATH = /^(?=\S+$).*\//

/** `:latest`, or `''`. */
export const findTag = (image: string): string => /:[\w.-]+$/.exec(image)?.[0] ?? ''
