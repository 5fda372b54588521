import { sum } from '../../basics/amounts.ts'
import { capitalise, formatCount } from '../../basics/text.ts'
import type { Area } from '../components/area.ts'
import { activeKeyGroups, findActiveKey } from '../features/navigation/active-keys.ts'
import { formatRef } from '../features/navigation/crumbs.ts'
import { listShownStacks } from '../features/operations/stack-commands.ts'
import { nodeTarget, serviceTarget, targetNodes, targetServices } from '../features/operations/targets.ts'
import { visibleRecoveryCard } from '../features/recovery/recovery.ts'
import { findShownSecretCommand } from '../features/secrets/secret-commands.ts'
import { focusedPanel, selectedId } from '../screens/registry.ts'
import { findInspectedObject, findSelectedTask } from '../screens/selection.ts'
import { findShownNodeId } from '../screens/shown-service.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import { formatKey, KEY_GROUP_TITLES } from '../state/key-groups.ts'
import { canChangeSwarm } from '../state/read-only-reason.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { findCommands, PROMPT_COMMANDS } from './commands.ts'
import {
  BLANK_HELP_LINE,
  commandEntry,
  type HelpCell,
  type HelpEntry,
  type HelpLine,
  keyEntry,
  measureCells,
  measureHelpColumns,
  PROCEDURES,
  titleLine,
} from './help-entry.ts'
import { actionOf, isUseful } from './key-actions.ts'

/**
 * The menu: the actions for the selected objects and the screen, then the most useful keys. Blank lines part the
 * sections if they fit into the area. `count`: the most columns; there are fewer if a label would be cut.
 */
export function listMenuLines(state: State, area: Area, count: number = MAX_COLUMNS): readonly HelpLine[] {
  const { width, height } = area
  const useful = { title: 'Everywhere', cells: addProcedures(state, listUsefulCells(state)) }
  const own = listOwnSections(state)
  const sections = [...(trimSections(own, count, height - countLines(useful, count)) ?? own), useful].map(
    ({ title, cells }) => [titleLine(title), ...arrangeInColumns(cells, count)],
  )
  const hasRoom = sections.flat().length + sections.length - 1 <= height
  const lines = alignKeys(sections.flatMap((own, index) => (index > 0 && hasRoom ? [BLANK_HELP_LINE, ...own] : own)))
  return count > 1 && sum(measureHelpColumns(lines)) > width ? listMenuLines(state, area, count - 1) : lines
}

const MAX_COLUMNS = 3

const countLines = ({ cells }: Section, count: number): number => 1 + Math.ceil(cells.length / count)

/** Leaves out the last entries of objects other than the selected one, until all fit. `null` if that is not enough. */
function trimSections(sections: readonly Section[], count: number, height: number): readonly Section[] | null {
  if (sum(sections.map(section => countLines(section, count))) <= height) return sections
  const [longest] = sections.slice(1).toSorted((one, other) => other.cells.length - one.cells.length)
  if (longest === undefined || longest.cells.length <= count) return null
  const trimmed = sections.map(section =>
    section === longest ? { ...section, cells: section.cells.slice(0, -1) } : section,
  )
  return trimSections(trimmed, count, height)
}

/** The cells are read from top to bottom. */
function arrangeInColumns(cells: readonly HelpCell[], count: number): readonly HelpLine[] {
  const height = Math.ceil(cells.length / count)
  return Array.from({ length: height }, (_, line) => ({ cells: cells.filter((_, index) => index % height === line) }))
}

/** Makes the keys of a column equally wide in all sections. A command without a label may be wider. */
function alignKeys(lines: readonly HelpLine[]): readonly HelpLine[] {
  const widths = measureCells(lines, ({ keys, label }) => (label === '' ? 0 : keys.length))
  const pad = (cell: HelpCell, column: number): HelpCell => ({
    ...cell,
    keys: cell.keys.padEnd((widths[column] ?? 0) + 1),
  })
  return lines.map(line => ('cells' in line ? { cells: line.cells.map(pad) } : line))
}

/** Keys by the names of their actions, and the screens that have no tab in the header. The key bar has Esc, `/` and `:`. */
const USEFUL: readonly (readonly [name: string, label: string])[] = [
  ['checks', 'checks, doctor'],
  ['what-if', 'a zone fails'],
  ['check-network', ''],
  ['networks', 'networks'],
  ['secrets', 'secrets'],
  ['top', 'tasks by CPU'],
  ['create-service', 'new service'],
  ['rebalance', 'rebalance'],
  ['measure', 'measure nodes'],
  ['read-now', 'refresh'],
  ['next-panel', 'next panel'],
  ['sort', 'sort'],
  ['step-back', 'look back'],
  ['pause-time', 'pause or resume'],
  ['quit', 'quit'],
]

/** The entries keep their places on all screens. One whose key does not work here has its command instead. */
function listUsefulCells(state: State): readonly HelpCell[] {
  return USEFUL.flatMap(([name, label]) => {
    const binding = state.settings.bindings.find(other => other.name === name)
    const command = PROMPT_COMMANDS.find(other => other.name === name)
    const entry = binding === undefined ? command && commandEntry(command) : keyEntry(state, binding)
    if (entry === undefined || ('refusal' in entry.choice && entry.keys.length === 0)) return []
    const isPossible =
      (binding ? actionOf(binding) : command)?.whyNot?.(state, '') == null && !('refusal' in entry.choice)
    return {
      entry: { ...entry, id: `useful ${name}` },
      keys: formatChoice(entry),
      ...markImpossible(label, isPossible),
    }
  })
}

/** Each of three columns begins with a procedure. */
function addProcedures(state: State, cells: readonly HelpCell[]): readonly HelpCell[] {
  if (!canChangeSwarm(state)) return cells
  const height = Math.ceil(cells.length / PROCEDURES.length)
  return PROCEDURES.flatMap((entry, column) => [
    { entry, keys: entry.keys.join(), label: entry.text.replace(/:.*/, ''), isPossible: true },
    ...cells.slice(column * height, (column + 1) * height),
  ])
}

/** The parentheses are for terminals that cannot dim a text. */
const markImpossible = (label: string, isPossible: boolean): Pick<HelpCell, 'label' | 'isPossible'> => ({
  label: isPossible || label === '' ? label : `(${label})`,
  isPossible,
})

function formatChoice({ choice, keys }: HelpEntry): string {
  if ('key' in choice) return formatKey(choice.key)
  return 'refusal' in choice ? (keys[0] ?? '') : `:${'command' in choice ? choice.command : choice.typed.trim()}`
}

type Section = { readonly title: string; readonly cells: readonly HelpCell[] }

/** A section for each object that keys act on, the marked and the selected ones first. The recovery card hides the selection. */
function listOwnSections(state: State): readonly Section[] {
  if (visibleRecoveryCard(state) !== null) return []
  const selected = findSelectedTitle(state)
  const rankOf = ({ title }: Section) => [selected, formatMarks(state)].indexOf(title)
  const ordered = state.settings.bindings.toSorted((one, other) => rankInMenu(one) - rankInMenu(other))
  const titled = ordered.flatMap(binding => {
    const title = findSectionTitle(state, binding, selected)
    const key = title === null ? undefined : findActiveKey(state, binding.name)
    return title === null || key === undefined || !isOffered(state, binding)
      ? []
      : { title, cell: keyCell(state, binding, key) }
  })
  const commands = [
    ...listCommandCells(state, 'secret').map(cell => ({ title: selected, cell })),
    ...listCommandCells(state, 'node').map(cell => ({ title: formatNodes(state) ?? selected, cell })),
    ...(targetServices(state).length === 1 ? listCommandCells(state, 'service') : []).map(cell => ({
      title: formatServices(state) ?? selected,
      cell,
    })),
    ...(findSelectedTask(state)?.state === 'running' ? listCommandCells(state, 'task') : []).map(cell => ({
      title: selected,
      cell,
    })),
    ...listCommandCells(state, 'stack').map(cell => ({ title: formatStacks(state), cell })),
  ]
  return [...Map.groupBy([...titled, ...commands], ({ title }) => title)]
    .map(([title, all]) => ({ title, cells: all.map(({ cell }) => cell) }))
    .toSorted((one, other) => rankOf(other) - rankOf(one))
}

/** Opening is harmless, so it comes first. Then come the actions of the object, then the keys that all objects have. */
const rankInMenu = ({ name }: KeyBinding): number => (name === 'open' ? -2 : ON_SELECTION.indexOf(name))

function isOffered(state: State, binding: KeyBinding): boolean {
  if (state.swarm.reading === null) return binding.group === 'everywhere' && isUseful(state, binding)
  const hasObject = targetNodes(state).length + targetServices(state).length > 0
  return (hasObject && state.past === null && OPERATIONS.includes(binding.name)) || isUseful(state, binding)
}

/** The menu has these entries even while they are impossible. In the past, its own keys need the room. */
const OPERATIONS: readonly string[] = [
  ...['drain', 'activate', 'pause', 'promote', 'demote', 'maintenance'],
  ...['force-update', 'scale', 'change-image', 'roll-back', 'why'],
]

/** The object on which a key acts. `null` for keys that are only in the complete list, or among the useful ones. */
function findSectionTitle(state: State, binding: KeyBinding, selected: string): string | null {
  const marked = formatMarks(state)
  switch (binding.group) {
    case 'node':
      if (marked !== null && currentView(state).focus === 'nodes' && !IGNORE_MARKS.includes(binding.name)) return marked
      return formatNodes(state, IGNORE_MARKS.includes(binding.name) ? undefined : targetNodes(state))
    case 'machine':
      return formatNodes(state)
    case 'service':
      if (currentView(state).focus === 'stacks') return formatStacks(state)
      return marked !== null && ['services', 'matrix'].includes(currentView(state).focus)
        ? marked
        : formatServices(state)
    case 'stack':
      return marked ?? selected
    case 'secret':
      return binding.name === 'remove-secret' ? (marked ?? selected) : selected
    case 'everywhere':
      if (!ON_SELECTION.includes(binding.name)) return null
      return binding.name === 'logs' || binding.name === 'copy' ? (marked ?? selected) : selected
    case 'overview':
      return null
    case 'time':
    case 'past':
      return state.past === null ? null : KEY_GROUP_TITLES.past
    default:
      return selected
  }
}

const IGNORE_MARKS: readonly string[] = ['join', 'leave-swarm']

/** `2 marked nodes`. `null` without marks. */
function formatMarks(state: State): string | null {
  const { focus, marks } = currentView(state)
  const count = marks[focus]?.length ?? 0
  const noun = ['nodes', 'services', 'tasks', 'stacks', 'secrets', 'configs'].includes(focus)
    ? focus.slice(0, -1)
    : 'row'
  return count === 0 ? null : formatCount(count, `marked ${noun}`)
}

const ON_SELECTION: readonly string[] = [
  'open',
  'logs',
  'why',
  'lanes',
  'inspect',
  'mark',
  'copy',
  'init',
  'revert-deploy',
]

/** The row under the cursor: `Service api`. Panels whose rows are no objects have their own name. */
function findSelectedTitle(state: State): string {
  const { focus } = currentView(state)
  if (state.swarm.reading === null) return 'Here'
  if (focus === 'stacks') return formatObjects('stack', [selectedId(state, focus) ?? ''])
  const ref = focus === 'logs' ? null : findInspectedObject(state)
  const { title } = focusedPanel(state)
  if (ref === null || ref.kind === 'swarm') return typeof title === 'string' ? title : title(state)
  return formatObjects(ref.kind, [formatRef(state, ref)])
}

/** `null` if there is no node. */
const formatNodes = (state: State, ids: readonly string[] = [findShownNodeId(state) ?? []].flat()): string | null =>
  ids.length === 0
    ? null
    : formatObjects(
        'node',
        ids.map(id => nodeTarget(state, id).name),
      )

const formatServices = (state: State): string =>
  formatObjects(
    'service',
    targetServices(state).map(id => serviceTarget(state, id).name),
  )

const formatStacks = (state: State): string =>
  (currentView(state).focus === 'stacks' && formatMarks(state)) || formatObjects('stack', listShownStacks(state))

const formatObjects = (noun: string, names: readonly string[]): string =>
  names.length > 1 ? formatCount(names.length, noun) : `${capitalise(noun)} ${names[0] ?? ''}`.trim()

function keyCell(state: State, binding: KeyBinding, key: string): HelpCell {
  const { menuLabel, formatBarLabel, barLabel, description } = actionOf(binding)
  const label = menuLabel ?? formatBarLabel?.(state) ?? barLabel ?? description
  return { entry: keyEntry(state, binding), keys: formatKey(key), ...markImpossible(label, isUseful(state, binding)) }
}

/** The actions for an object that have no key. They act on the selected one. */
function listCommandCells(state: State, group: keyof typeof OBJECT_COMMANDS): readonly HelpCell[] {
  const isShown = group === 'stack' ? listShownStacks(state).length > 0 : activeKeyGroups(state).includes(group)
  if (!canChangeSwarm(state) || !isShown) return []
  return OBJECT_COMMANDS[group].flatMap(([name, label]) => {
    const [command] = findCommands(name).map(found => findShownSecretCommand(state, found) ?? found)
    if (command === undefined || command.whyNot?.(state, '') != null) return []
    // Without an argument, this command would do the same as its key.
    const choice = name === 'maint' ? { typed: `${command.name} ` } : { command: name }
    return { entry: { ...commandEntry(command), choice }, keys: `:${name}`, label, isPossible: true }
  })
}

const OBJECT_COMMANDS = {
  node: [
    ['graceful', 'drain gently'],
    ['maint', 'run a command'],
    ['prune', 'unused images'],
  ],
  service: [['edit', 'edit as YAML']],
  secret: [['prune', 'remove unused']],
  task: [['restart-task', '']],
  stack: [
    ['stop', 'stop stack'],
    ['start', 'start stack'],
  ],
} as const
