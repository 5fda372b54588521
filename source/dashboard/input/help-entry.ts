import { UPGRADE_ALL_NODES } from '../../operations/maintenance/built-in-commands.ts'
import { type Row, span } from '../../text/row.ts'
import { STRONG } from '../../text/theme/theme.ts'
import { MARKER_COLUMNS } from '../components/table/list-size.ts'
import { findActiveKey } from '../features/navigation/active-keys.ts'
import { FIRST_SCREENS } from '../screens/registry.ts'
import type { PromptCommand } from '../state/action.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import { formatKey, formatKeyGroup } from '../state/key-groups.ts'
import type { State } from '../state/state.ts'
import { PROMPT_COMMANDS } from './commands.ts'
import { actionOf } from './key-actions.ts'

/** A key or a command in the help. `id`: unique on its page. `words`: its other names, which the search finds too. */
export type HelpEntry = {
  readonly id: string
  readonly keys: readonly string[]
  readonly text: string
  readonly words: readonly string[]
  readonly choice: HelpChoice
}

/**
 * The effect of Enter. `typed`: a command for the user to complete, on the screen that `after` opens. `refusal`: why
 * nothing happens.
 */
export type HelpChoice =
  | { readonly key: string }
  | { readonly command: string }
  | { readonly typed: string; readonly after?: string }
  | { readonly refusal: string }

/** An entry in its line. `keys` end with blanks. A long `label` continues in the next lines, whose `keys` are blank. */
export type HelpCell = {
  readonly entry: HelpEntry
  readonly keys: string
  readonly label: string
  readonly isPossible: boolean
}

/** A line of the help: entries side by side, or a text that cannot be selected. */
export type HelpLine = { readonly cells: readonly HelpCell[] } | { readonly row: Row }

export const titleLine = (title: string): HelpLine => ({ row: [span(title, STRONG)] })

export const BLANK_HELP_LINE: HelpLine = { row: [] }

/** The width that each column needs for its entries and the pointer. */
export const measureHelpColumns = (lines: readonly HelpLine[]): readonly number[] =>
  measureCells(lines, ({ keys, label }) => MARKER_COLUMNS + keys.length + label.length)

/** The largest measure in each column. */
export function measureCells(lines: readonly HelpLine[], measure: (cell: HelpCell) => number): readonly number[] {
  const rows = lines.flatMap(line => ('cells' in line ? [line.cells.map(measure)] : []))
  const count = Math.max(0, ...rows.map(({ length }) => length))
  return Array.from({ length: count }, (_, column) => Math.max(...rows.map(row => row[column] ?? 0)))
}

/** Common work that needs no selection. The menu has the text up to the colon. */
export const PROCEDURES: readonly HelpEntry[] = [
  { keys: [':rotate'], text: 'rotate secret: select it in the list of secrets', choice: { command: 'secrets' } },
  { keys: [':stop'], text: 'stop stack: scale its services to 0', choice: { typed: 'stop ', after: 'stacks' } },
  {
    keys: [':maint'],
    text: 'upgrade nodes: drain, update and reboot all, one at a time',
    choice: { typed: UPGRADE_ALL_NODES },
  },
].map(entry => ({ ...entry, id: entry.text, words: [] }))

export function keyEntry(state: State, binding: KeyBinding): HelpEntry {
  const { name, keys, description, barLabel = '', group } = binding
  const { name: command = '', aliases = [] } = actionOf(binding).command ?? {}
  return {
    id: `key ${name}`,
    keys: keys.map(formatKey),
    text: description,
    words: [name, barLabel, group, command, ...aliases],
    choice: chooseForKey(state, binding),
  }
}

/** A key that has another meaning here, or none, is replaced by its command. */
function chooseForKey(state: State, binding: KeyBinding): HelpChoice {
  const key = findActiveKey(state, binding.name)
  if (key !== undefined) return { key }
  const name = actionOf(binding).command?.name ?? binding.name
  const command = PROMPT_COMMANDS.find(other => other.name === name)
  if (command !== undefined) return chooseForCommand(command)
  const place = binding.group === 'everywhere' ? 'on other screens' : formatKeyGroup(binding.group)
  return { refusal: `${formatKey(binding.keys[0] ?? '')} only does this ${place}` }
}

export function commandEntry(command: PromptCommand): HelpEntry {
  const { name, aliases = [], description } = command
  const others = aliases.length === 0 ? '' : ` (${aliases.map(alias => `:${alias}`).join(' ')})`
  return {
    id: `command ${name}`,
    keys: [`:${name}`],
    text: description + others,
    words: [],
    choice: chooseForCommand(command),
  }
}

/** Without a name, a command such as `drain` would act on an object that the user cannot see. */
function chooseForCommand({ name, argument, run }: PromptCommand): HelpChoice {
  const isComplete = argument === undefined || FIRST_SCREENS.includes(name) || name === 'create'
  return run !== undefined && isComplete ? { command: name } : { typed: `${name} ` }
}
