import { newRecord } from '../../basics/objects.ts'

/**
 * A `Set` of strings as plain JSON. Controllers check the size of their queues after every commit, and V8 lists all
 * keys of an object even to find the first one.
 */
export type KeySet = { readonly keys: Record<string, true>; size: number }

export function newKeySet(): KeySet {
  return { keys: newRecord(), size: 0 }
}

export function addKey(set: KeySet, key: string): void {
  if (set.keys[key] === true) return
  set.keys[key] = true
  set.size++
}

export function deleteKey(set: KeySet, key: string): void {
  if (set.size === 0 || set.keys[key] !== true) return
  delete set.keys[key]
  set.size--
}

/** Returns a copy, in the order in which the keys were added. */
export function listKeys(set: KeySet): readonly string[] {
  return set.size === 0 ? [] : Object.keys(set.keys)
}

/** Keeps the first of equal keys. Most commits give a controller one key or none, which needs no `Set`. */
export function distinct(keys: readonly string[]): readonly string[] {
  return keys.length < 2 ? keys : [...new Set(keys)]
}
