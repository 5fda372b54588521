import { MASKED_VALUE } from '../../../basics/shell-command.ts'
import { formatCount } from '../../../basics/text.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import { MASK } from '../../../swarm/masking/masking.ts'
import { documentText } from '../../screens/inspect/document-text.ts'
import { findInspectedDocument, isRevealed } from '../../screens/inspect/inspected-document.ts'
import { COMMAND_FIELDS } from '../../screens/inspect/mask-document.ts'
import { filterLogLines } from '../../screens/logs/log-lines.ts'
import { logOptionsOf } from '../../screens/logs/log-options.ts'
import { logArea, maxTopIndex, topIndex } from '../../screens/logs/log-size.ts'
import type { PanelDefinition } from '../../screens/panels/panel.ts'
import { findSelectedId, findSelectedRow, listRows } from '../../screens/panels/rows.ts'
import { findPanel, selectedId } from '../../screens/registry.ts'
import { findInspectedObject } from '../../screens/selection.ts'
import { notify, notifyNoEffect, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import type { Notice, State } from '../../state/state.ts'

/** The text for the clipboard, and its description in the notice: `api`, `3 names`. */
type Copied = {
  readonly text: string
  readonly label: string
  /** Set if the text is the name of an object that also has an ID. */
  readonly name?: string
  /** The label repeats the text. */
  readonly isLine?: true
  /** The text is a fix with these warnings. */
  readonly warnings?: readonly Consequence[]
}

/**
 * Copies the names of the marked or selected items. A second press copies the ID instead. On a
 * page it copies the selected line. In inspect it copies the part of the object at the selected line; on the first
 * line, the whole object.
 */
export function copySelected(state: State): Step {
  const { focus } = currentView(state)
  const copied = findTextToCopy(state, focus)
  if (copied === null || copied.text === '') return stay(notifyNoEffect(state, 'Nothing to copy here'))
  // Casts have the notice, so it must not repeat a revealed value.
  const label = copied.isLine && isRevealed(state) ? 'the line' : copied.label
  const bytes = new TextEncoder().encode(copied.text).length
  if (bytes > MAX_BYTES) {
    return stay(
      notify(
        state,
        'warning',
        `Can't copy ${label}: a terminal takes at most ${MAX_BYTES} bytes` +
          (focus === 'inspect' ? keyHint(state, 'pager', key => `; ${key} opens it`) : ''),
      ),
    )
  }
  const isMasked = copied.text.includes(MASK) || copied.text.includes(MASKED_VALUE)
  const remembered = withNavigation(state, { copiedName: copied.name ?? null })
  const masks = isMasked ? `; masked values stay masked${formatRevealHint(state, focus)}` : ''
  const warnings = (copied.warnings ?? []).map(({ text }) => text)
  if (warnings.length === 0) return copyText(remembered, copied.text, ` ${label}${masks}`)
  const ending = ` a fix with ${formatCount(warnings.length, 'warning')}${masks}. ${warnings.join('. ')}`
  return copyText(remembered, copied.text, ending, 'warning')
}

/** `ending`: the rest of the notice, after "Copied". */
export const copyText = (state: State, text: string, ending: string, weight: Notice['weight'] = 'info'): Step => ({
  state,
  effects: [{ kind: 'copy', text, notice: { weight, text: ending } }],
})

/** Claims a copy only if it is confirmed, because some terminals ignore the request without an answer. */
export function onCopied(state: State, isConfirmed: boolean, notice: Notice | null): State {
  const verb = isConfirmed ? 'Copied' : 'Asked the terminal to copy'
  if (notice !== null) return notify(state, notice.weight, verb + notice.text, notice.command)
  const { prompt } = state.ui.navigation
  if (prompt?.form === undefined) return state
  return withNavigation(state, { prompt: { ...prompt, form: { ...prompt.form, copyNote: `${verb} the command` } } })
}

/** The key that shows masked values, if this panel has one. */
function formatRevealHint(state: State, panel: string): string {
  const name = { inspect: 'reveal', 'swarm-facts': 'reveal-tokens' }[panel as string]
  return name === undefined ? '' : keyHint(state, name, key => ` (${key} shows them)`)
}

/**
 * Many terminals accept a sequence of 100,000 bytes, which holds this much in base64.
 * Source: chromium hterm osc52.sh
 */
const MAX_BYTES = 74_994

function findTextToCopy(state: State, name: string): Copied | null {
  if (name === 'inspect') return copyDocumentPart(state)
  if (name === 'logs') return copyLogLines(state)
  const panel = findPanel(name)
  const row = findSelectedRow(state, panel)
  if (panel.copies === undefined) return copyNames(state, panel)
  if (row === null) return null
  return { ...copyLine(toOneLine(panel.copies(row, state))), warnings: panel.warningsOf?.(row) ?? [] }
}

function copyLogLines(state: State): Copied | null {
  const [first, ...others] = visibleLogLines(state)
  if (first === undefined) return null
  return others.length === 0
    ? copyLine(first)
    : { text: [first, ...others].join('\n'), label: formatCount(others.length + 1, 'visible line') }
}

const copyLine = (text: string): Copied => ({
  text,
  isLine: true,
  label: text.length > MAX_LABEL_LENGTH ? `${text.slice(0, MAX_LABEL_LENGTH)}…` : text,
})

const MAX_LABEL_LENGTH = 60

/**
 * Names and errors come from the cluster and are pasted into shells, where a second line would run as a command.
 * Control characters become their Unicode pictures, as on the screen.
 */
const toOneLine = (text: string): string =>
  text.replace(/[\p{Cc}\p{Zl}\p{Zp}]/gu, character =>
    character < ' ' ? String.fromCharCode(PICTURES + character.charCodeAt(0)) : '\ufffd',
  )

/** The first of Unicode's pictures for control characters, which have the same order. */
const PICTURES = 0x2400

function copyDocumentPart(state: State): Copied | null {
  const shown = findInspectedDocument(state)
  if (shown?.object == null) return null
  const path = selectedId(state, 'inspect') ?? ''
  // A command is copied as on the screen only if the user has selected the command itself.
  const hidesCommands = !path.split('/').some(name => COMMAND_FIELDS.includes(name))
  const text = documentText(shown.object, { ...shown.view, hidesCommands }, path)
  if (path === '') return { text, label: `the whole ${shown.ref.kind} as ${shown.view.format.toUpperCase()}` }
  const lines = text.trimEnd().split('\n').length
  return lines === 1 ? copyLine(text.trimEnd()) : { text, label: `${formatCount(lines, 'line')} at ${path}` }
}

/** Names are useful in commands. For a single item, the second press copies the ID. */
function copyNames(state: State, panel: PanelDefinition): Copied | null {
  const marked = currentView(state).marks[panel.name] ?? []
  const chosen: readonly (string | null)[] = marked.length > 0 ? marked : [findSelectedId(state, panel)]
  const picked = listRows(state, panel).filter(row => chosen.includes(panel.idOf(row)))
  const names = picked.map(row => toOneLine(panel.fieldsOf(row, state).name ?? panel.idOf(row)))
  const [name] = names
  if (name === undefined) return null
  if (names.length > 1) return { text: names.join('\n'), label: formatCount(names.length, 'name') }
  const id = toOneLine(findInspectedObject(state)?.id ?? name)
  if (id === name) return copyLine(name)
  return state.ui.navigation.copiedName === name
    ? { text: id, label: `the ID ${id}` }
    : { text: name, name, label: `${copyLine(name).label}; press again for its ID` }
}

/**
 * The selected search hit, or else the lines on the screen, as plain text to copy. Removes escape sequences and control
 * characters, since the text may be pasted into a terminal.
 */
function visibleLogLines(state: State): readonly string[] {
  const { log } = state.swarm
  if (log === null) return []
  const shown = filterLogLines(log, logOptionsOf(state))
  const isAtHit = log.currentHit !== null
  const first =
    log.currentHit === null ? topIndex(log, shown, maxTopIndex(state, log, shown)) : shown.indexOf(log.currentHit)
  const indexes = Array.from({ length: isAtHit ? 1 : logArea(state, log).rows }, (_, index) => first + index)
  return indexes.flatMap(index => shown.at(index)?.line.text.replace(SEQUENCES, '').replace(CONTROLS, '') ?? [])
}

const SEQUENCES = /\u001b\[[\d;:?]*[A-Za-z]|\u001b\][^\u0007\u001b]*(?:\u0007|\u001b\\)/g

const CONTROLS = /[^\P{Cc}\t]/gu
