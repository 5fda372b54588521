import type { KeyGroup } from './key-groups.ts'

/** The part of an action that the configuration and the help use, with the user's keys. */
export type KeyBinding = {
  /** The name in the user's configuration: `drain`, `page-down`. */
  readonly name: string
  /** As in `key-pressed` events: `d`, `ctrl+d`, `enter`, `pageup`. */
  readonly keys: readonly string[]
  readonly group: KeyGroup
  /** A second group in which the keys work. */
  readonly alsoIn?: KeyGroup
  /** For the help: `drain: move its tasks to other nodes`. */
  readonly description: string
  /** One word for the key bar. Omitted if the key is not shown there. */
  readonly barLabel?: string
  /** The action loses a default key that the user's configuration gives to another one. Otherwise that is an error. */
  readonly yieldsKeys?: true
}

/** The binding of a key in these groups. Earlier groups take precedence, and `group` does over `alsoIn`. */
export function findKeyBinding(
  bindings: readonly KeyBinding[],
  key: string,
  groups: readonly KeyGroup[],
): KeyBinding | null {
  const candidates = bindings.filter(binding => binding.keys.includes(key))
  const findBy = (field: 'group' | 'alsoIn') =>
    groups.flatMap(group => candidates.filter(one => one[field] === group))[0]
  return findBy('group') ?? findBy('alsoIn') ?? null
}
