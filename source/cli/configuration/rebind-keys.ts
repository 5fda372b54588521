import { getField } from '../../basics/objects.ts'
import type { KeyBinding } from '../../dashboard/state/key-bindings.ts'
import { formatKey, formatKeyGroup, GROUPS_ACTIVE_TOGETHER, type KeyGroup } from '../../dashboard/state/key-groups.ts'

/** `keys`: the new keys, by name of the binding. */
export function rebindKeys(
  bindings: readonly KeyBinding[],
  keys: Readonly<Record<string, readonly string[]>>,
): readonly KeyBinding[] {
  const findNewKeys = ({ name, keys: defaults }: KeyBinding) =>
    getField(keys, name)?.filter(key => !defaults.includes(key)) ?? []
  const chosenKeys = new Set(bindings.flatMap(findNewKeys))
  return bindings.map(binding => {
    const newKeys = getField(keys, binding.name)
    const freeKeys = binding.keys.filter(key => !chosenKeys.has(key))
    const canYield = binding.yieldsKeys || binding.overviewKeys !== undefined
    if (newKeys === undefined && (!canYield || freeKeys.length === binding.keys.length)) return binding
    const ownKeys = newKeys === undefined ? (binding.yieldsKeys ? freeKeys : binding.keys) : [...new Set(newKeys)]
    const overviewKeys = ownKeys.filter(key => freeKeys.includes(key) || !binding.keys.includes(key))
    return { ...binding, keys: ownKeys, ...(binding.overviewKeys !== undefined && { overviewKeys }) }
  })
}

/** `name`: of a binding with new keys. `text`: the error message. */
export type Clash = { readonly name: string; readonly text: string }

/**
 * Finds new keys that another action already uses in the same place. Default keys are never reported, because logs and
 * other screens replace some of them on purpose. `defaults`: the same bindings with their default keys.
 */
export function findClashes(bindings: readonly KeyBinding[], defaults: readonly KeyBinding[]): readonly Clash[] {
  const defaultKeys = new Map(defaults.map(({ name, keys }) => [name, keys]))
  const clashes = new Map<string, Clash>()
  for (const groups of GROUPS_ACTIVE_TOGETHER) {
    const activeBindings = bindings.filter(({ group }) => groups.includes(group))
    for (const binding of activeBindings) {
      const ownDefaultKeys = defaultKeys.get(binding.name) ?? []
      for (const key of binding.keys.filter(key => !ownDefaultKeys.includes(key))) {
        const other = activeBindings.find(
          other =>
            other !== binding &&
            other.keys.includes(key) &&
            !canShareKey(binding, other, activeBindings, ownDefaultKeys),
        )
        if (other === undefined || clashes.has(`${other.name} ${key}`)) continue
        clashes.set(`${binding.name} ${key}`, { name: binding.name, text: explainClash(binding, key, other) })
      }
    }
  }
  return [...clashes.values()]
}

/** A screen may use a key of an action that works everywhere, unless the action then has no key left there. */
function canShareKey(
  binding: KeyBinding,
  other: KeyBinding,
  activeBindings: readonly KeyBinding[],
  defaultKeys: readonly string[],
): boolean {
  if (binding.group !== 'everywhere' || other.group === 'everywhere' || other.group === 'time') return false
  const taken = activeBindings.filter(({ group }) => group !== 'everywhere').flatMap(({ keys }) => keys)
  const isReachable = (keys: readonly string[]) => keys.some(key => !taken.includes(key))
  return isReachable(binding.keys) || !isReachable(defaultKeys)
}

function explainClash({ name, group }: KeyBinding, key: string, other: KeyBinding): string {
  const place = formatKeyGroup(chooseNarrowerGroup(group, other.group))
  return `${formatKey(key)} is the key of both ${name} and ${other.name} ${place}: give one of them another key`
}

const chooseNarrowerGroup = (one: KeyGroup, other: KeyGroup): KeyGroup =>
  one === 'everywhere' || one === 'time' ? other : one
