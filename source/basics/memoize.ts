import { isSameData } from './objects.ts'

/**
 * Caches one result for each object, until the object is garbage-collected. So a value of the cluster is computed once
 * for each reading, not for each frame. The result may depend on the object only.
 */
export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const kept = new WeakMap<K, { readonly value: V }>()
  return key => {
    const found = kept.get(key)
    if (found !== undefined) return found.value
    const value = compute(key)
    kept.set(key, { value })
    return value
  }
}

/** Like `memoize`, for a function of two objects. */
export function memoizePair<A extends object, B extends object, V>(
  compute: (one: A, other: B) => V,
): (one: A, other: B) => V {
  const byOne = memoize((one: A) => memoize((other: B) => compute(one, other)))
  return (one, other) => byOne(one)(other)
}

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
