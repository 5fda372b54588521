import { memoizePair } from '../../../basics/memoize.ts'
import { isObjectOrArray } from '../../../basics/objects.ts'
import { childPath } from './document.ts'

/** How an object differs from an earlier response of the engine. */
export type DocumentChanges = {
  /** Values that are new or different, and containers that have lost a member. */
  readonly changedPaths: ReadonlySet<string>
  /** All containers around a changed value. */
  readonly parentPaths: ReadonlySet<string>
}

/** Cached for the pair of responses. */
export const findDocumentChanges = memoizePair((before: object, now: object): DocumentChanges => {
  const changedPaths = new Set<string>()
  const parentPaths = new Set<string>()
  if (before !== now) compare(before, now, '', [])
  return { changedPaths, parentPaths }

  function compare(oldValue: unknown, newValue: unknown, path: string, parents: readonly string[]): void {
    if (Object.is(oldValue, newValue) || parents.length > MAX_DEPTH) return
    if (
      !isObjectOrArray(oldValue) ||
      !isObjectOrArray(newValue) ||
      Array.isArray(oldValue) !== Array.isArray(newValue)
    ) {
      addChange(path, parents)
      return
    }
    const memberParents = [...parents, path]
    for (const name of Object.keys(newValue)) {
      const memberPath = childPath(path, name)
      if (Object.hasOwn(oldValue, name)) compare(oldValue[name], newValue[name], memberPath, memberParents)
      else addNewValue(newValue[name], memberPath, memberParents)
    }
    if (Object.keys(oldValue).some(name => !Object.hasOwn(newValue, name))) addChange(path, parents)
  }

  function addNewValue(value: unknown, path: string, parents: readonly string[]): void {
    addChange(path, parents)
    if (!isObjectOrArray(value) || parents.length > MAX_DEPTH) return
    for (const [name, item] of Object.entries(value)) addNewValue(item, childPath(path, name), [...parents, path])
  }

  function addChange(path: string, parents: readonly string[]): void {
    changedPaths.add(path)
    for (const parent of parents) parentPaths.add(parent)
  }
})

const MAX_DEPTH = 60
