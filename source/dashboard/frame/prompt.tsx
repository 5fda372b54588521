import { Box } from 'ink'
import type { ReactNode } from 'react'
import { joinRows, type Row, span } from '../../text/row.ts'
import { KEY, type Look, PLAIN, QUIET, STRONG } from '../../text/theme/theme.ts'
import { useDashboardState, usePalette, useTypesetter, useWidth } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import { valueHint, valuePromptLabel } from '../features/operations/value-text.ts'
import { filterHint } from '../input/complete-prompt.ts'
import { caretOf, ghostText, listCompletions } from '../input/prompt.ts'
import { resolveCommandLine } from '../input/run-command.ts'
import type { Prompt, State } from '../state/state.ts'
import { typesetterOf } from '../state/typesetting.ts'
import { LastLine } from './key-bar.tsx'

/** Takes the place of the key bar. */
export function PromptLine({ prompt }: { readonly prompt: Prompt }): ReactNode {
  return (
    <LastLine>
      <TypedText prompt={prompt} />
    </LastLine>
  )
}

/**
 * The text that is being typed, with its caret and a hint. A long text is cut at its start, so that the caret stays
 * visible.
 */
function TypedText({ prompt }: { readonly prompt: Prompt }): ReactNode {
  const state = useDashboardState()
  const { measure, keepEnd, glyphs } = useTypesetter()
  const { depth } = usePalette()
  const width = useWidth() - 1
  const { text } = prompt
  const caret = caretOf(prompt)
  const sign = keepEnd(promptLabel(prompt), Math.floor(width / 2))
  const room = Math.max(1, width - measure(sign) - 1)
  const before = keepEnd(text.slice(0, caret), room)
  const chosen = Math.min(before.length, caret - (prompt.selectionStart ?? caret))
  // Without colours, the ghost text would look like typed text.
  const ghost = depth > 1 ? ghostText(state, prompt) : ''
  const line = [
    span(sign, KEY),
    span(before.slice(0, before.length - chosen), STRONG),
    span(before.slice(before.length - chosen), SELECTED),
    span(glyphs.caret, KEY),
    span(text.slice(caret), STRONG),
    span(ghost, QUIET),
  ]
  const left = width - measure(line)
  return (
    <Box columnGap={HINT_GAP}>
      <Line>{line}</Line>
      {left >= MIN_HINT_WIDTH && (
        <Line look={QUIET} width={left - HINT_GAP}>
          {promptHint(state, prompt)}
        </Line>
      )}
    </Box>
  )
}

const HINT_GAP = 3
/** Shorter hints are not useful. */
const MIN_HINT_WIDTH = 16

/** Typed text replaces the selection. */
const SELECTED: Look = { ...STRONG, inverse: true }
const ERROR: Look = { role: 'warning' }

type PlainPrompt = Exclude<Prompt['kind'], 'value'>

const LABELS: Readonly<Record<PlainPrompt, string>> = {
  filter: '/',
  search: '/',
  find: 'find event: ',
  command: ':',
  save: 'save to ',
  form: '',
}

/** May contain names from the cluster. */
function promptLabel({ kind, valueRequest }: Prompt): string {
  if (kind !== 'value') return LABELS[kind]
  return valueRequest === undefined ? '' : valuePromptLabel(valueRequest)
}

function promptHint(state: State, { kind, text, valueRequest }: Prompt): string {
  if (kind === 'value') {
    return valueRequest === undefined || state.swarm.reading === null
      ? ''
      : valueHint(valueRequest, state.swarm.reading.cluster)
  }
  if (kind === 'command') return commandHint(state, text)
  if (state.ui.navigation.isHelpOpen)
    return state.ui.navigation.helpSelection === null
      ? 'a key, a command or a word: drain   ↓ choose  Esc clear'
      : 'Enter run  Esc clear'
  if (kind === 'filter') return filterHint(state) || HINTS.filter
  return HINTS[kind]
}

const HINTS = {
  command: 'Tab complete  ↑↓ history  Enter run  Esc cancel',
  filter: 'text !text key:value key:one,other "a b"   Enter keep  Esc clear',
  search: 'Enter keep, then n and N jump to hits   Esc clear',
  find: 'Enter find, then n and N   Esc cancel',
  save: 'Enter save  Esc cancel',
  form: '',
} as const satisfies Record<PlainPrompt, string>

/** Says what Enter does with the text. */
function commandHint(state: State, text: string): string {
  if (text.trim() === '') return HINTS.command
  const meaning = resolveCommandLine(state, text)
  if ('refusal' in meaning) return meaning.hint
  return 'translation' in meaning ? 'opens its screen or confirmation' : meaning.command.description
}

/**
 * The row below a prompt: the error if the entered value is invalid, else the completions that fit and the number of
 * the others. Null if there is nothing to show.
 */
export function candidatesRow(state: State, width: number): Row | null {
  const { prompt } = state.ui.navigation
  if (prompt === null || prompt.kind === 'form') return null
  if (prompt.error !== undefined) return [span(prompt.error, ERROR)]
  const { texts, chosen } = listCompletions(state, prompt)
  if (texts.length === 0) return null
  const widths = texts.map(typesetterOf(state).measure)
  const all = countFitting(widths, 0, width) === texts.length
  const room = all ? width : width - ` and ${texts.length} more`.length - GAP.text.length
  const { first, count } = findPage(widths, Math.max(0, chosen), room)
  const rows = texts.slice(first, first + count).map((text, index) => candidateRow(text, first + index === chosen))
  const hidden = texts.length - count
  return [...joinRows(rows, GAP), ...(hidden > 0 ? [GAP, span(`and ${hidden} more`, QUIET)] : [])]
}

const GAP = span('  ')

/** The inserted candidate is in brackets, like the focused panel among tabs. */
const candidateRow = (text: string, isChosen: boolean): Row =>
  isChosen ? [span(`[${text}]`, KEY)] : [span(text, PLAIN)]

type Page = { readonly first: number; readonly count: number }

/** Shows the candidates in pages, so that they stay in place while Tab cycles through a page. */
function findPage(widths: readonly number[], chosen: number, room: number): Page {
  let first = 0
  for (;;) {
    const count = countFitting(widths, first, room)
    if (chosen < first + count || first + count >= widths.length) return { first, count }
    first += count
  }
}

/** The number of candidates that fit, one of them in brackets. At least one, which is cut if necessary. */
function countFitting(widths: readonly number[], first: number, room: number): number {
  let left = room - 2
  let count = 0
  for (const width of widths.slice(first, first + room)) {
    left -= width + (count > 0 ? GAP.text.length : 0)
    if (left < 0) break
    count += 1
  }
  return Math.max(1, count)
}
