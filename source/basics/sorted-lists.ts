import { compareTexts } from './text.ts'

/**
 * Immutable lists that are sorted by ID, and whose versions share their unchanged items. These functions compare shared
 * items by identity and never read them. That takes a fraction of a millisecond for 100,000 items, so their cost depends
 * on the number of changes.
 */

/** An item that was added, replaced or removed. */
export type ItemChange<Item> =
  { readonly before: null; readonly after: Item } | { readonly before: Item; readonly after: Item | null }

type IdOf<Item> = (item: Item) => string

/** The changes between two versions of a list, in the order of their IDs. */
export function diffLists<Item>(
  before: readonly Item[],
  after: readonly Item[],
  idOf: IdOf<Item>,
): readonly ItemChange<Item>[] {
  const changes: ItemChange<Item>[] = []
  if (before === after) return changes
  let index = 0
  for (let position = 0; position < after.length; position += 1) {
    const shared = countShared(before, index, after, position)
    index += shared
    position += shared
    if (position === after.length) break
    const item = after[position] as Item
    const id = index < before.length ? idOf(item) : ''
    while (index < before.length && idOf(before[index] as Item) < id) {
      changes.push({ before: before[index++] as Item, after: null })
    }
    const was = before[index]
    if (was === undefined || idOf(was) !== id) changes.push({ before: null, after: item })
    else if (before[index++] !== item) changes.push({ before: was, after: item })
  }
  for (const item of before.slice(index)) changes.push({ before: item, after: null })
  return changes
}

/** The number of items that are the same in both lists, from these positions on. */
function countShared(one: readonly unknown[], start: number, other: readonly unknown[], otherStart: number): number {
  const limit = Math.min(one.length - start, other.length - otherStart)
  let count = 0
  while (count < limit && one[start + count] === other[otherStart + count]) count += 1
  return count
}

/** The next version of a list. `changes`: in the order of their IDs. */
export function applyChanges<Item>(
  list: readonly Item[],
  changes: readonly ItemChange<Item>[],
  idOf: IdOf<Item>,
): readonly Item[] {
  if (changes.length === 0) return list
  const growth = changes.reduce((sum, { before, after }) => sum + Number(before === null) - Number(after === null), 0)
  const result = new ListWriter(list, list.length + growth)
  for (const change of changes) {
    result.keepUntil(findPosition(list, changedItem(change), result.index, idOf))
    if (change.before !== null) result.skip()
    if (change.after !== null) result.add(change.after)
  }
  return result.finish()
}

/** Writes the next version of a list. Its length is known at the start, because a long list is slow to grow. */
class ListWriter<Item> {
  readonly #old: readonly Item[]
  readonly #items: Item[]
  #count = 0
  /** The next item of the old list. */
  index = 0

  constructor(old: readonly Item[], length: number) {
    this.#old = old
    this.#items = new Array(length)
  }

  keepUntil(end: number): void {
    const [old, items, offset] = [this.#old, this.#items, this.#count - this.index]
    for (let index = this.index; index < end; index += 1) items[index + offset] = old[index] as Item
    this.#count = end + offset
    this.index = end
  }

  skip(): Item {
    return this.#old[this.index++] as Item
  }

  add(item: Item): void {
    this.#items[this.#count++] = item
  }

  finish(): readonly Item[] {
    this.keepUntil(this.#old.length)
    return this.#items
  }
}

/** The new version of the item, or the last one if it was removed. */
export const changedItem = <Item>({ before, after }: ItemChange<Item>): Item => (after ?? before) as Item

/** The index of the first item from `start` on whose ID is not lower than that of `item`. */
function findPosition<Item>(list: readonly Item[], item: Item, start: number, idOf: IdOf<Item>): number {
  if (start === list.length) return start
  const id = idOf(item)
  let [low, high] = [start, list.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (idOf(list[middle] as Item) < id) low = middle + 1
    else high = middle
  }
  return low
}

/** Returns the largest number up to `max` that passes, or 0. All numbers below one that passes must pass. */
export function findLargestPassing(max: number, passes: (count: number) => boolean): number {
  let [low, high] = [0, max]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (passes(middle)) low = middle
    else high = middle - 1
  }
  return low
}

/** The items of a list by a key. Each group is sorted by ID and has at least one item. */
export type Groups<Item> = ReadonlyMap<string, readonly Item[]>

/** The groups after the changes, and the keys of those that changed. All other groups stay the same objects. */
export function updateGroups<Item>(
  before: Groups<Item>,
  changes: readonly ItemChange<Item>[],
  keyOf: (item: Item) => string,
  idOf: IdOf<Item>,
): { readonly groups: Groups<Item>; readonly changedKeys: readonly string[] } {
  if (changes.length === 0) return { groups: before, changedKeys: [] }
  const changesByKey = new Map<string, ItemChange<Item>[]>()
  const add = (change: ItemChange<Item>) => {
    const key = keyOf(changedItem(change))
    changesByKey.getOrInsert(key, []).push(change)
  }
  for (const change of changes) {
    if (change.before === null || change.after === null || keyOf(change.before) === keyOf(change.after)) add(change)
    else {
      add({ before: change.before, after: null })
      add({ before: null, after: change.after })
    }
  }
  const groups = new Map(before)
  for (const [key, inGroup] of changesByKey) {
    const group = applyChanges(before.get(key) ?? [], inGroup, idOf)
    if (group.length === 0) groups.delete(key)
    else groups.set(key, group)
  }
  return { groups, changedKeys: [...changesByKey.keys()] }
}

/**
 * Sorts any list by ID, and leaves out items with an empty or a repeated ID. Returns the list itself if it is in order,
 * as the lists of an engine are. `known`: an earlier result, which makes this check faster.
 */
export function sortById<Item>(list: readonly Item[], idOf: IdOf<Item>, known: readonly Item[] = []): readonly Item[] {
  if (list === known || isSorted(list, idOf, known)) return list
  const byId = new Map<string, Item>()
  for (const item of list) {
    const id = idOf(item)
    if (id !== '' && !byId.has(id)) byId.set(id, item)
  }
  return [...byId.keys()].sort(compareTexts).map(id => byId.get(id) as Item)
}

/** A run of items that `known` has too is in order. */
function isSorted<Item>(list: readonly Item[], idOf: IdOf<Item>, known: readonly Item[]): boolean {
  let next = 0
  let previousId = ''
  for (let index = 0; index < list.length; index += 1) {
    const id = idOf(list[index] as Item)
    if (id <= previousId) return false
    while (next < known.length && idOf(known[next] as Item) < id) next += 1
    const shared = countShared(known, next, list, index)
    next += shared
    index += Math.max(0, shared - 1)
    previousId = shared > 1 ? idOf(list[index] as Item) : id
  }
  return true
}

/** A list and the result of a conversion for each of its items. `sorted` and `results` have the same order. */
export type ConvertedList<Item, Result> = {
  readonly source: readonly Item[]
  readonly sorted: readonly Item[]
  readonly results: readonly Result[]
}

export const NOTHING_CONVERTED: ConvertedList<never, never> = { source: [], sorted: [], results: [] }

type Conversion<Item, Result> = {
  readonly idOf: IdOf<Item>
  /** `previous`: the result for the item that had this ID before. */
  readonly convert: (item: Item, previous: Result | undefined) => Result
  readonly onRemoved?: (item: Item, result: Result) => void
}

/** Applies `sortById` to any list, and converts the items that `before` does not have. Yields between small steps. */
export function* convertList<Item, Result>(
  before: ConvertedList<Item, Result>,
  source: readonly Item[],
  { idOf, convert, onRemoved }: Conversion<Item, Result>,
): Generator<undefined, ConvertedList<Item, Result>> {
  if (source === before.source) return before
  const sorted = sortById(source, idOf, before.sorted)
  const changes = diffLists(before.sorted, sorted, idOf)
  if (changes.length === 0) return { ...before, source }
  const results = new ListWriter(before.results, sorted.length)
  let count = 0
  for (const change of changes) {
    results.keepUntil(findPosition(before.sorted, changedItem(change), results.index, idOf))
    const previous = change.before === null ? undefined : results.skip()
    if (change.after !== null) results.add(convert(change.after, previous))
    else onRemoved?.(changedItem(change), previous as Result)
    if (++count % ITEMS_PER_STEP === 0) yield
  }
  return { source, sorted, results: results.finish() }
}

/** Converting this many objects of an engine takes about a millisecond. */
const ITEMS_PER_STEP = 50
