import { parseExactJson } from '../../basics/exact-json.ts'
import { isSameList } from '../../basics/objects.ts'

/** An object of the list, and the position of its JSON text in the last answer. */
type Entry<Item> = {
  readonly item: Item
  answer: Buffer
  start: number
  end: number
  /** The index in the whole list, and the number of the last reading that contained the object. */
  index: number
  lastReading: number
}

/**
 * Parses a list that is read repeatedly. Objects whose JSON text has not changed since the last answer are reused,
 * and so is an unchanged list. Most of a swarm does not change, so callers can compare by identity and keep what they
 * have computed.
 *
 * The cache entries are changed in place, because new ones for 10,000 objects per answer would be costly garbage.
 */
export class ListParser<Item extends { readonly ID: string }> {
  readonly #entries = new Map<string, Entry<Item>>()
  #lastOrder: readonly Entry<Item>[] = []
  #lastItems: readonly Item[] = []
  #lastAnswer: Buffer | undefined
  #readingNumber = 0

  /** The last answer with the whole list. Parsing this buffer again takes no time. */
  get lastAnswer(): Buffer | undefined {
    return this.#lastAnswer
  }

  /**
   * Parses a whole answer in steps. Returns `null` and keeps the cache if the answer is not a list of objects with an
   * ID, as the engine writes it: separated by commas without spaces. `isPart`: the answer contains only some objects of
   * the list, so the others stay in the cache.
   */
  *parse(answer: Buffer, isPart = false): Generator<undefined, readonly Item[] | null> {
    if (answer === this.#lastAnswer) return this.#lastItems
    if (answer[0] !== OPEN_LIST) return null
    const order: Entry<Item>[] = []
    let at = 1
    let likelyIndex = 0
    while (answer[at] === OPEN_OBJECT) {
      const cached = this.#findEntry(answer, at, likelyIndex)
      const entry = cached !== null && isUnchangedAt(cached, answer, at) ? cached : readObject<Item>(answer, at)
      if (entry === null) return null
      // The next object is usually the one that followed in the last answer.
      if (cached !== null) likelyIndex = cached.index + 1
      order.push(entry)
      // Entries that referred to parts would keep many old answers in memory.
      if (!isPart) moveEntry(entry, answer, at)
      at += entry.end - entry.start
      // During this pause, another reading may change the cache entries.
      if (order.length % OBJECTS_PER_STEP === 0) yield
      if (answer[at] !== COMMA) break
      at += 1
    }
    if (answer[at] !== CLOSE_LIST || answer[at - 1] === COMMA || !isBlank(answer, at + 1)) return null
    if (!isPart) return this.#replaceAll(order, answer)
    for (const entry of order) this.#entries.set(entry.item.ID, entry)
    return order.map(({ item }) => item)
  }

  /**
   * Returns the cache entry of the object at `start`. Tries the likely one first, because a lookup by ID for each
   * object would take longer than all other work.
   */
  #findEntry(answer: Buffer, start: number, likelyIndex: number): Entry<Item> | null {
    const next = this.#lastOrder[likelyIndex]
    return next !== undefined && isUnchangedAt(next, answer, start)
      ? next
      : (this.#entries.get(readIdAt(answer, start)) ?? null)
  }

  #replaceAll(order: readonly Entry<Item>[], answer: Buffer): readonly Item[] {
    this.#lastAnswer = answer
    this.#readingNumber += 1
    let index = 0
    for (const entry of order) {
      if (entry.lastReading === 0) this.#entries.set(entry.item.ID, entry)
      entry.index = index++
      entry.lastReading = this.#readingNumber
    }
    if (this.#entries.size > order.length) {
      for (const [id, { lastReading }] of this.#entries)
        if (lastReading !== this.#readingNumber) this.#entries.delete(id)
    }
    this.#lastOrder = order
    const items = order.map(({ item }) => item)
    if (!isSameList(this.#lastItems, items)) this.#lastItems = items
    return this.#lastItems
  }
}

const isUnchangedAt = ({ answer: previous, start, end }: Entry<unknown>, answer: Buffer, at: number): boolean =>
  at + end - start <= answer.length && answer.compare(previous, start, end, at, at + end - start) === 0

function moveEntry(entry: Entry<unknown>, answer: Buffer, start: number): void {
  entry.end += start - entry.start
  entry.start = start
  entry.answer = answer
}

/**
 * The number of objects in a step. A step takes less than a millisecond if nothing has changed, and a few milliseconds
 * if all objects have.
 */
const OBJECTS_PER_STEP = 100

const [QUOTE, BACKSLASH, COMMA] = [0x22, 0x5c, 0x2c]
const [OPEN_LIST, CLOSE_LIST, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d]

/** Reads the ID, which the engine writes first. Returns `''` if the object starts with another field. */
function readIdAt(answer: Buffer, start: number): string {
  const begin = start + ID_PREFIX.length
  for (let at = start; at < begin; at += 1) if (answer[at] !== ID_PREFIX[at - start]) return ''
  return answer.toString('latin1', begin, answer.indexOf(QUOTE, begin))
}

const ID_PREFIX = Buffer.from('{"ID":"')

/** Most objects end where the next ID begins. Searching for that is many times faster than following the brackets. */
function readObject<Item extends { readonly ID: string }>(answer: Buffer, start: number): Entry<Item> | null {
  const nextAt = answer.subarray(start, start + MAX_SEARCH_BYTES).indexOf(NEXT_OBJECT)
  const likely = nextAt < 0 ? null : parseObject<Item>(answer, start, start + nextAt + 1)
  return likely ?? parseObject(answer, start, findObjectEnd(answer, start))
}

const NEXT_OBJECT = Buffer.from(`},${ID_PREFIX}`)
/** If a proxy has changed the order of fields, the search would cross the whole answer for each object. */
const MAX_SEARCH_BYTES = 32_768

function parseObject<Item extends { readonly ID: string }>(
  answer: Buffer,
  start: number,
  end: number,
): Entry<Item> | null {
  try {
    const item = parseExactJson(answer.toString('utf8', start, end)) as Item
    return typeof item.ID === 'string' ? { item, answer, start, end, index: -1, lastReading: 0 } : null
  } catch {
    return null
  }
}

/** Returns the end of the object that begins at `start`, or the end of the answer if the object is incomplete. */
function findObjectEnd(answer: Buffer, start: number): number {
  let depth = 0
  for (let at = start; at < answer.length; at += 1) {
    const byte = answer[at]
    if (byte === QUOTE) at = findStringEnd(answer, at)
    else if (byte === OPEN_OBJECT || byte === OPEN_LIST) depth += 1
    else if (byte === CLOSE_OBJECT || byte === CLOSE_LIST) depth -= 1
    if (depth === 0) return at + 1
  }
  return answer.length
}

/** Returns the position of the closing quote of the string that begins at `start`. */
function findStringEnd(answer: Buffer, start: number): number {
  let at = start + 1
  while (at < answer.length && answer[at] !== QUOTE) at += answer[at] === BACKSLASH ? 2 : 1
  return at
}

function isBlank(answer: Buffer, from: number): boolean {
  return answer.toString('latin1', from).trim() === ''
}
