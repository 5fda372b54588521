import { PAST_SIGNS, type PastSign } from '../features/history/past-cells.ts'
import { activeKeyGroups } from '../features/navigation/active-keys.ts'
import { pageStep } from '../features/navigation/page-step.ts'
import type { PromptCommand } from '../state/action.ts'
import { withNavigation } from '../state/change-state.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import { formatKey, KEY_GROUP_TITLES, type KeyGroup } from '../state/key-groups.ts'
import type { State } from '../state/state.ts'
import { bodySize } from '../state/terminal-size.ts'
import { PROMPT_COMMANDS } from './commands.ts'
import { type HelpEntry, isHelpMatch } from './help-search.ts'
import { actionOf } from './key-actions.ts'
import { searchHelp } from './search.ts'

/** A line of the help: the title of a group, keys with their description, a sign of the time bar, or a blank line. */
export type HelpLine =
  | { readonly title: string }
  | { readonly keys: string; readonly text: string }
  | { readonly sign: PastSign; readonly text: string }

/**
 * The descriptions of all keys and commands, or of those that match the search. Keys that work here come first. In the
 * past, the keys for the past come first, and impossible actions are left out.
 */
export function listHelpLines(state: State): readonly HelpLine[] {
  const search = helpSearch(state)
  const sections = listSections(state)
  const keysWidth = Math.max(...sections.flatMap(({ entries }) => entries.map(({ keys }) => keys.join(' ').length)))
  const width = Math.max(MIN_TEXT_WIDTH, state.ui.size.columns - OTHER_COLUMNS - keysWidth)
  return sections
    .flatMap(({ title, entries, legend = [] }): readonly HelpLine[] => {
      const found = entries.filter(entry => isHelpMatch(entry, search))
      const lines = found.flatMap(entry => createLines(entry, width))
      return found.length === 0 ? [] : [{ title: '' }, { title }, ...lines, ...(search === '' ? legend : [])]
    })
    .slice(1)
}

export const helpSearch = (state: State): string => state.ui.navigation.helpSearch

type Section = { readonly title: string; readonly entries: readonly HelpEntry[]; readonly legend?: readonly HelpLine[] }

function listSections(state: State): readonly Section[] {
  const isPast = state.past !== null
  const bindings = state.settings.bindings.filter(
    binding => binding.keys.length > 0 && (!isPast || isPossibleInPast(state, binding)),
  )
  const commands = PROMPT_COMMANDS.filter(({ whyNot }) => !isPast || (whyNot?.(state, '') ?? null) === null)
  return [
    ...orderKeyGroups(state).map(group => ({
      title: KEY_GROUP_TITLES[group],
      entries: bindings.filter(({ group: own }) => (isPast && own === 'time' ? 'past' : own) === group).map(keyEntry),
      ...(isPast && group === 'past' && { legend: LEGEND }),
    })),
    { title: 'Commands', entries: commands.map(commandEntry) },
  ]
}

function keyEntry(binding: KeyBinding): HelpEntry {
  const { name, keys, description, barLabel = '', group } = binding
  const { name: command = '', aliases = [] } = actionOf(binding).command ?? {}
  return {
    keys: keys.map(formatKey),
    text: description,
    words: [name, barLabel, group, command, ...aliases],
  }
}

function commandEntry({ name, aliases = [], description }: PromptCommand): HelpEntry {
  const others = aliases.length === 0 ? '' : ` (${aliases.map(alias => `:${alias}`).join(' ')})`
  return { keys: [`:${name}`], text: description + others, words: [] }
}

/** Scrolls or closes the help. Esc clears the search first. */
export function pressHelpKey(state: State, key: string): State {
  if (key === 'esc' && helpSearch(state) !== '') return searchHelp(state, '')
  if (['esc', 'q', 'enter'].includes(key)) return withNavigation(state, { isHelpOpen: false })
  // The last line of a page stays visible.
  const by = pageStep(key, Math.max(1, helpHeight(state) - 1)) ?? 0
  const maxOffset = maxHelpOffset(state)
  const offset = Math.min(maxOffset, Math.max(0, Math.min(maxOffset, state.ui.navigation.helpOffset) + by))
  return withNavigation(state, { helpOffset: offset })
}

/** How far the help can be scrolled: until its last line is visible. */
export function maxHelpOffset(state: State): number {
  return Math.max(0, listHelpLines(state).length - helpHeight(state))
}

/** The number of visible lines. A connection problem takes a line above the help, and the past takes one below it. */
export function helpHeight(state: State): number {
  const otherRows = (state.swarm.polling.link.kind === 'live' ? 0 : 1) + (state.past === null ? 0 : 1)
  return Math.max(1, bodySize(state, false, otherRows).rows - BORDER_ROWS)
}

function isPossibleInPast(state: State, binding: KeyBinding): boolean {
  const { whyNot, isForPresent = false } = actionOf(binding)
  return !isForPresent && (whyNot?.(state) ?? null) === null
}

const LEGEND: readonly HelpLine[] = [
  { title: '' },
  { title: 'On the bar below' },
  ...PAST_SIGNS.map(([sign, text]) => ({ sign, text })),
]

const BORDER_ROWS = 2
/** The border, its padding, and the gaps around the keys. */
const OTHER_COLUMNS = 8
const MIN_TEXT_WIDTH = 20

/** The keys of a service work on its tasks too. */
function orderKeyGroups(state: State): readonly KeyGroup[] {
  const first = state.past === null ? [] : (['past'] as const)
  const active = activeKeyGroups(state).flatMap((group): KeyGroup[] =>
    group === 'task' ? [group, 'service'] : [group],
  )
  return [...new Set([...first, ...active, ...(Object.keys(KEY_GROUP_TITLES) as readonly KeyGroup[])])]
}

const createLines = ({ keys, text }: HelpEntry, width: number): readonly HelpLine[] =>
  breakWords(text, width).map((line, index) => ({ keys: index === 0 ? keys.join(' ') : '', text: line }))

/** Descriptions are ASCII, so each character is one cell wide. */
function breakWords(text: string, width: number): readonly string[] {
  const lines: string[] = ['']
  for (const word of text.split(' ')) {
    const last = lines.at(-1) ?? ''
    if (last === '') lines[lines.length - 1] = word
    else if (last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}
