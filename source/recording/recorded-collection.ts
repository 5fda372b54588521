import type { Collection } from './line.ts'
import { applyPatch, type Patch } from './patch.ts'

/**
 * The nodes, services, tasks or task templates of a recorded state, by ID. Patches change the collection in place:
 * copying ten thousand tasks for each patch would be slow. `copy` is cheap, because the entries are copied only when
 * one of the two collections changes. The items themselves are immutable.
 */
export class RecordedCollection<Item extends object> {
  #items = new Map<string, Item>()
  #isShared = false

  constructor(items: Collection<Item> = {}) {
    // `Object.entries` takes twice as long for 100,000 tasks.
    for (const id of Object.keys(items)) this.#items.set(id, items[id] as Item)
  }

  get size(): number {
    return this.#items.size
  }

  get(id: string): Item | undefined {
    return this.#items.get(id)
  }

  values(): Iterable<Item> {
    return this.#items.values()
  }

  toCollection(): Collection<Item> {
    return Object.fromEntries(this.#items)
  }

  patch(patch: Patch): void {
    const items = this.#ensureOwnItems()
    if ('is' in patch) {
      items.clear()
      for (const [id, item] of Object.entries(patch.is as unknown as Collection<Item>)) items.set(id, item)
      return
    }
    for (const [id, inner] of Object.entries(patch.set ?? {})) items.set(id, applyPatch(items.get(id) as Item, inner))
    for (const id of patch.gone ?? []) items.delete(id)
  }

  /** The IDs of the items that the patch may add, change or remove. */
  idsChangedBy(patch: Patch): ReadonlySet<string> {
    if ('is' in patch) return new Set([...this.#items.keys(), ...Object.keys(patch.is as object)])
    return new Set([...Object.keys(patch.set ?? {}), ...(patch.gone ?? [])])
  }

  copy(): RecordedCollection<Item> {
    const copy = new RecordedCollection<Item>()
    copy.#items = this.#items
    copy.#isShared = true
    this.#isShared = true
    return copy
  }

  #ensureOwnItems(): Map<string, Item> {
    if (this.#isShared) this.#items = new Map(this.#items)
    this.#isShared = false
    return this.#items
  }
}
