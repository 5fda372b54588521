import { compareTexts } from './text.ts'

/**
 * Immutable lists that are sorted by ID, and whose versions share their unchanged items. These functions compare shared
 * items by identity and never read them. That takes a fraction of a millisecond for 100,000 items, so their cost depends
 * on the number of changes.
 */

/** An item that was added, replaced or removed. */
export type Change<Item> =
  | { readonly before: null; readonly after: Item }
  | { readonly before: Item; readonly after: Item | null }

type IdOf<Item> = (item: Item) => string

/** The changes between two versions of a list, in the order of their IDs. */
export function diffLists<Item>(
  before: readonly Item[],
  after: readonly Item[],
  idOf: IdOf<Item>,
): readonly Change<Item>[] {
  const changes: Change<Item>[] = []
  if (before === after) return changes
  let index = 0
  for (const item of after) {
    if (before[index] === item) {
      index += 1
      continue
    }
    const id = idOf(item)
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

/** The next version of a list. `changes`: in the order of their IDs. */
export function applyChanges<Item>(
  list: readonly Item[],
  changes: readonly Change<Item>[],
  idOf: IdOf<Item>,
): readonly Item[] {
  if (changes.length === 0) return list
  const result: Item[] = []
  let index = 0
  for (const change of changes) {
    const position = index === list.length ? index : findPosition(list, idOf(changedItem(change)), index, idOf)
    while (index < position) result.push(list[index++] as Item)
    if (change.before !== null) index += 1
    if (change.after !== null) result.push(change.after)
  }
  while (index < list.length) result.push(list[index++] as Item)
  return result
}

/** The new version of the item, or the last one if it was removed. */
export const changedItem = <Item>({ before, after }: Change<Item>): Item => (after ?? before) as Item

/** The index of the first item from `start` on whose ID is not lower than `id`. */
function findPosition<Item>(list: readonly Item[], id: string, start: number, idOf: IdOf<Item>): number {
  let [low, high] = [start, list.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (idOf(list[middle] as Item) < id) low = middle + 1
    else high = middle
  }
  return low
}

/** The items of a list by a key. Each group is sorted by ID and has at least one item. */
export type Groups<Item> = ReadonlyMap<string, readonly Item[]>

/** The groups after the changes, and the keys of those that changed. All other groups stay the same objects. */
export function updateGroups<Item>(
  before: Groups<Item>,
  changes: readonly Change<Item>[],
  keyOf: (item: Item) => string,
  idOf: IdOf<Item>,
): { readonly groups: Groups<Item>; readonly changedKeys: readonly string[] } {
  if (changes.length === 0) return { groups: before, changedKeys: [] }
  const changesByKey = new Map<string, Change<Item>[]>()
  const add = (change: Change<Item>) => {
    const key = keyOf(changedItem(change))
    const others = changesByKey.get(key)
    if (others === undefined) changesByKey.set(key, [change])
    else others.push(change)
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

/** Two items that are neighbours in `known` too are in order. */
function isSorted<Item>(list: readonly Item[], idOf: IdOf<Item>, known: readonly Item[]): boolean {
  let next = 0
  let isPreviousKnown = true
  for (let index = 0; index < list.length; index += 1) {
    const item = list[index] as Item
    if (!isPreviousKnown || next === known.length || known[next] !== item) {
      const id = idOf(item)
      if (id <= (index === 0 ? '' : idOf(list[index - 1] as Item))) return false
      while (next < known.length && idOf(known[next] as Item) < id) next += 1
      isPreviousKnown = next < known.length && known[next] === item
    }
    if (isPreviousKnown) next += 1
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
  const results: Result[] = []
  let index = 0
  let count = 0
  const keepUntil = (end: number) => {
    while (index < end) results.push(before.results[index++] as Result)
  }
  for (const change of diffLists(before.sorted, sorted, idOf)) {
    keepUntil(findPosition(before.sorted, idOf(changedItem(change)), index, idOf))
    const previous = change.before === null ? undefined : before.results[index++]
    if (change.after !== null) results.push(convert(change.after, previous))
    else onRemoved?.(changedItem(change), previous as Result)
    if (++count % ITEMS_PER_STEP === 0) yield
  }
  if (count === 0) return { ...before, source }
  keepUntil(before.results.length)
  return { source, sorted, results }
}

/** Converting this many objects of an engine takes about a millisecond. */
const ITEMS_PER_STEP = 50
