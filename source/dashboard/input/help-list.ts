import { joinRows, type Row, span, textOfRow } from '../../text/row.ts'
import { QUIET } from '../../text/theme/theme.ts'
import { slotLegend } from '../components/slots/slots.tsx'
import { signSpan } from '../features/history/past-bar.tsx'
import { PAST_SIGNS } from '../features/history/past-cells.ts'
import { activeKeyGroups } from '../features/navigation/active-keys.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import { KEY_GROUP_TITLES, type KeyGroup } from '../state/key-groups.ts'
import type { State } from '../state/state.ts'
import { typesetterOf } from '../state/typesetting.ts'
import { PROMPT_COMMANDS } from './commands.ts'
import {
  BLANK_HELP_LINE,
  commandEntry,
  type HelpEntry,
  type HelpLine,
  keyEntry,
  PROCEDURES,
  titleLine,
} from './help-entry.ts'
import { isHelpMatch } from './help-search.ts'
import { actionOf } from './key-actions.ts'

/**
 * The descriptions of all keys and commands, or of those that match the search. Keys that work here come first. In the
 * past, the keys for the past come first, and impossible actions are left out.
 */
export function listHelpLines(state: State): readonly HelpLine[] {
  const search = state.ui.navigation.helpSearch
  const sections = listSections(state)
  const keysWidth = Math.max(...sections.flatMap(({ entries }) => entries.map(({ keys }) => keys.join(' ').length)))
  const width = Math.max(MIN_TEXT_WIDTH, state.ui.size.columns - OTHER_COLUMNS - keysWidth)
  return sections
    .flatMap(({ title, entries, legend = [] }): readonly HelpLine[] => {
      const lines = entries
        .filter(entry => isHelpMatch(entry, search))
        .flatMap(entry => wrapEntry(state, entry, keysWidth, width))
      return lines.length === 0 ? [] : [BLANK_HELP_LINE, titleLine(title), ...lines, ...(search === '' ? legend : [])]
    })
    .slice(1)
}

/** The border, its padding, the pointer and the gap behind the keys. */
const OTHER_COLUMNS = 8
const MIN_TEXT_WIDTH = 20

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
      entries: bindings
        .filter(({ group: own }) => (isPast && own === 'time' ? 'past' : own) === group)
        .map(binding => keyEntry(state, binding)),
      legend: listLegend(state, group),
    })),
    { title: 'Procedures', entries: isPast ? [] : PROCEDURES },
    { title: 'Commands', entries: commands.map(commandEntry) },
  ]
}

function isPossibleInPast(state: State, binding: KeyBinding): boolean {
  const { whyNot, isForPresent = false } = actionOf(binding)
  return !isForPresent && (whyNot?.(state) ?? null) === null
}

/** The keys of a service work on its tasks too. */
function orderKeyGroups(state: State): readonly KeyGroup[] {
  const first = state.past === null ? [] : (['past'] as const)
  const active = activeKeyGroups(state).flatMap((group): KeyGroup[] =>
    group === 'task' ? [group, 'service'] : [group],
  )
  return [...new Set([...first, ...active, ...(Object.keys(KEY_GROUP_TITLES) as readonly KeyGroup[])])]
}

function listLegend(state: State, group: KeyGroup): readonly HelpLine[] {
  const { glyphs } = typesetterOf(state)
  const draw = (title: string, signs: readonly Row[]): readonly HelpLine[] => [
    BLANK_HELP_LINE,
    titleLine(title),
    ...Array.from({ length: Math.ceil(signs.length / SIGNS_PER_LINE) }, (_, line) => ({
      row: [GAP, ...joinRows(signs.slice(line * SIGNS_PER_LINE, (line + 1) * SIGNS_PER_LINE), GAP)],
    })),
  ]
  if (group === 'everywhere') return draw('Symbols in the timelines of slots', slotLegend(glyphs))
  if (group !== 'past' || state.past === null) return []
  return draw(
    'Symbols on the bar below',
    PAST_SIGNS.map(([sign, text]) => [signSpan(sign, glyphs), span(` ${text}`, QUIET)]),
  )
}

const SIGNS_PER_LINE = 3
const GAP = span('  ')

const wrapEntry = (state: State, entry: HelpEntry, keysWidth: number, width: number): readonly HelpLine[] =>
  typesetterOf(state)
    .wrap([span(entry.text)], width)
    .map((row, index) => ({
      cells: [
        {
          entry,
          keys: (index === 0 ? entry.keys.join(' ') : '').padEnd(keysWidth) + GAP.text,
          label: textOfRow(row),
          isPossible: true,
        },
      ],
    }))
