import { memoize } from '../../basics/memoize.ts'
import type { KeyGroup } from './key-groups.ts'

/** The part of an action that the configuration and the help use, with the user's keys. */
export type KeyBinding = {
  /** The name in the user's configuration: `drain`, `page-down`. */
  readonly name: string
  /** As in `key-pressed` events: `d`, `ctrl+d`, `enter`, `pageup`. */
  readonly keys: readonly string[]
  readonly group: KeyGroup
  /** Other groups in which the keys work. */
  readonly alsoIn?: readonly KeyGroup[]
  /** For the help: `drain: move its tasks to other nodes`. */
  readonly description: string
  /** One word for the key bar. Omitted if the key is not shown there. */
  readonly barLabel?: string
  /** The action loses a default key that the user's configuration gives to another one. Otherwise that is an error. */
  readonly yieldsKeys?: true
  /** The keys that work on the overview whichever panel has the focus, unless they have another meaning there. */
  readonly overviewKeys?: readonly string[]
}

/** The binding of a key. Earlier groups win. `group` comes before `alsoIn`, and `overviewKeys` come last. */
export function findKeyBinding(
  bindings: readonly KeyBinding[],
  key: string,
  groups: readonly KeyGroup[],
  hasOverviewKeysHere: (binding: KeyBinding) => boolean = () => false,
): KeyBinding | null {
  const candidates = bindingsByKey(bindings).get(key) ?? []
  for (const field of ['group', 'alsoIn'] as const) {
    for (const group of groups) {
      const found = candidates.find(binding =>
        field === 'group' ? binding.group === group : binding.alsoIn?.includes(group),
      )
      if (found !== undefined) return found
    }
  }
  return candidates.find(binding => binding.overviewKeys?.includes(key) && hasOverviewKeysHere(binding)) ?? null
}

/** Memoized, because the key bar looks up the key of every action for each frame. */
const bindingsByKey = memoize((bindings: readonly KeyBinding[]): ReadonlyMap<string, readonly KeyBinding[]> => {
  const byKey = new Map<string, KeyBinding[]>()
  for (const binding of bindings) for (const key of binding.keys) byKey.getOrInsert(key, []).push(binding)
  return byKey
})
