import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export const ROOT = join(import.meta.dirname, '..', '..')

/** Fails on an empty list. A check of moved or rewritten pages would otherwise pass without checking anything. */
export function requireSome<T>(what: string, found: readonly T[]): readonly T[] {
  assert.ok(found.length > 0, `Found no ${what}`)
  return found
}

export const findFiles = (pattern: string) => requireSome(pattern, globSync(pattern, { cwd: ROOT }).toSorted())

export const readText = (file: string) => readFileSync(join(ROOT, file), 'utf8')
