import QuickLRU from 'quick-lru'
import { isSameData } from './objects.ts'

/**
 * Caches one result for each object, until the object is garbage-collected. So a value of the cluster is computed once
 * for each reading, not for each frame. The result may depend on the object only.
 */
export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const kept = new WeakMap<K, V>()
  return key => kept.getOrInsertComputed(key, compute)
}

/** Like `memoize`, for a function of two objects. */
export function memoizePair<A extends object, B extends object, V>(
  compute: (one: A, other: B) => V,
): (one: A, other: B) => V {
  const byOne = memoize((one: A) => memoize((other: B) => compute(one, other)))
  return (one, other) => byOne(one)(other)
}

/** Like `memoize`, for short texts of which few are different. Only the recently used ones stay. */
export function memoizeText<V>(compute: (text: string) => V): (text: string) => V {
  const kept = new QuickLRU<string, V>({ maxSize: MAX_TEXTS })
  return text => kept.getOrInsertComputed(text, compute)
}

const MAX_TEXTS = 500

/** Returns an earlier copy of a frequent text, so that a store of thousands keeps it in memory once. */
export const shareText = memoizeText(text => text)

/**
 * Caches the last result for each object, and returns it while all other arguments are the same. The other arguments
 * are held weakly: the object may live much longer than they do.
 */
export function memoizeLast<K extends object, R extends readonly unknown[], V>(
  compute: (key: K, ...rest: R) => V,
): (key: K, ...rest: R) => V {
  const kept = new WeakMap<K, { readonly rest: readonly unknown[]; readonly value: V }>()
  return (key, ...rest) => {
    const found = kept.get(key)
    if (found?.rest.every((part, index) => isSameArgument(part, rest[index]))) return found.value
    const value = compute(key, ...rest)
    kept.set(key, { rest: rest.map(holdWeakly), value })
    return value
  }
}

const holdWeakly = (part: unknown): unknown => (typeof part === 'object' && part !== null ? new WeakRef(part) : part)

const isSameArgument = (kept: unknown, part: unknown): boolean =>
  kept instanceof WeakRef ? part !== undefined && kept.deref() === part : kept === part

/** Whether the present is before this time. */
export type IsBefore = (at: number) => boolean

/**
 * For a result that depends on the clock only through `isBefore`. The returned function keeps the result until one of
 * these comparisons would have another answer.
 */
export function memoizeByTime<V>(compute: (isBefore: IsBefore) => V): (now: number) => V {
  let kept: { readonly value: V; readonly from: number; readonly until: number } | null = null
  return now => {
    if (kept !== null && now >= kept.from && now < kept.until) return kept.value
    let [from, until] = [Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY]
    const value = compute(at => {
      if (now < at) until = Math.min(until, at)
      else from = Math.max(from, at)
      return now < at
    })
    kept = { value, from, until }
    return value
  }
}

/**
 * Returns a function that replaces a value by the last one if both have the same content. Results that are cached for
 * that value then stay valid.
 */
export function createReuser<V>(): (value: V) => V {
  let last: { readonly value: V } | null = null
  return value => {
    if (last === null || !isSameData(last.value, value)) last = { value }
    return last.value
  }
}

/** Returns a function that creates the value at its first call and returns the same value later. */
export function lazy<Value>(make: () => Value): () => Value {
  let created: { readonly value: Value } | null = null
  return () => {
    created ??= { value: make() }
    return created.value
  }
}
