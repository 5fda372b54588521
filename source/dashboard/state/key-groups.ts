/**
 * The place where a key works.
 * `overview`: on the overview and in the list of services, but not in the past, where `n` goes to the next hit.
 * `machine`: on a node of a simulation, in addition to the keys of all nodes or of the maintenance.
 * `time`: everywhere, but few of these keys have a use on a real swarm in the present.
 * `past`: everywhere while the user looks at the past. These keys take precedence over `everywhere`.
 */
export type KeyGroup =
  | 'everywhere'
  | 'overview'
  | 'node'
  | 'service'
  | 'stack'
  | 'secret'
  | 'task'
  | 'top'
  | 'logs'
  | 'inspect'
  | 'swarm'
  | 'rebalance'
  | 'maintenance'
  | 'operation'
  | 'machine'
  | 'time'
  | 'past'

export const KEY_GROUP_TITLES: Readonly<Record<KeyGroup, string>> = {
  everywhere: 'Everywhere',
  overview: 'On the overview and the services',
  node: 'On a node',
  service: 'On a service',
  stack: 'On a stack',
  secret: 'On a secret or config',
  task: 'On a task',
  top: 'In :top',
  logs: 'In logs',
  inspect: 'In YAML',
  swarm: 'On the swarm screen',
  rebalance: 'On the rebalance screen',
  maintenance: 'On the maintenance screen',
  operation: 'On an operation',
  machine: 'On a simulated node',
  time: 'In simulations, replays and the past',
  past: 'In replays and the past',
}

/** The group's title within a sentence: `on a node`. */
export const formatKeyGroup = (group: KeyGroup): string =>
  KEY_GROUP_TITLES[group].replace(/^./, first => first.toLowerCase())

const ALSO_ACTIVE: Readonly<Partial<Record<KeyGroup, readonly KeyGroup[]>>> = {
  node: ['task', 'machine', 'overview'],
  service: ['task', 'overview'],
  top: ['task'],
}

/**
 * Sets of groups whose keys work at the same time: each group with `time` and `everywhere`. On nodes and services, the
 * keys of the selected task work too. A configuration may give `maintenance` a key of `machine`: the maintenance wins.
 */
export const GROUPS_ACTIVE_TOGETHER: readonly (readonly KeyGroup[])[] = [
  ...(Object.keys(KEY_GROUP_TITLES) as readonly KeyGroup[])
    .filter(group => !['everywhere', 'machine', 'time', 'past'].includes(group))
    .map((group): readonly KeyGroup[] => [group, ...(ALSO_ACTIVE[group] ?? []), 'time', 'everywhere']),
  ['past', 'time'],
]

/** The name of a key as shown to the user: `Ctrl+C`, `↑`, `PgDn`. */
export function formatKey(key: string): string {
  return KEY_NAMES[key] ?? key.replace(/^ctrl\+(.)/, (_, letter: string) => `Ctrl+${letter.toUpperCase()}`)
}

const KEY_NAMES: Readonly<Record<string, string>> = {
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
  enter: 'Enter',
  esc: 'Esc',
  tab: 'Tab',
  'shift+tab': 'Shift+Tab',
  'shift+left': 'Shift+←',
  'shift+right': 'Shift+→',
  pageup: 'PgUp',
  pagedown: 'PgDn',
  home: 'Home',
  end: 'End',
  ...Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`f${index + 1}`, `F${index + 1}`])),
  space: 'Space',
  backspace: 'Backspace',
  delete: 'Delete',
}

/** Keys with a name instead of a character, without combinations with Ctrl. */
export const SPECIAL_KEYS: readonly string[] = Object.keys(KEY_NAMES)
