import { assertNever } from '../../basics/assert-never.ts'
import { expandHome } from '../../basics/typed-words.ts'
import { isFormPrompt, withoutCopyNote } from '../features/forms/form.ts'
import { pasteIntoForm, pressFormKey } from '../features/forms/form-keys.ts'
import { findEvent } from '../features/history/past-keys.ts'
import { saveLog } from '../features/logs/log-keys.ts'
import { type EditLine, editLine, insertText } from '../features/navigation/line-edit.ts'
import { enterValue } from '../features/operations/ask-value.ts'
import { addToCommandHistory, withNavigation } from '../state/change-state.ts'
import { type Step, stay } from '../state/effect.ts'
import type { AppEvent } from '../state/event.ts'
import type { Prompt, State } from '../state/state.ts'
import { findTypedCommand, splitCommandLine, toHistoryEntry } from './commands.ts'
import { findTypedFile } from './complete-file.ts'
import { commonPrefix, findCompletion } from './complete-prompt.ts'
import { findFormDefinition } from './forms.ts'
import { resolveCommandLine, runTypedCommand } from './run-command.ts'
import { applyTyped } from './search.ts'

/** Handles a key while a prompt is open. Filters and searches apply while the user types, commands on Enter. */
export function pressPromptKey(state: State, prompt: Prompt, key: string, isBatched = false): Step {
  if (isFormPrompt(prompt))
    return (
      pressFormKey(state, prompt, findFormDefinition(prompt), key, isBatched) ?? stay(editPrompt(state, prompt, key))
    )
  switch (key) {
    case 'enter':
      return enterPrompt(state, prompt)
    case 'esc':
      return stay(applyTyped(withNavigation(state, { prompt: null }), prompt.kind, ''))
    case 'tab':
      return pressTab(state, prompt, 1)
    case 'shift+tab':
      return pressTab(state, prompt, -1)
    case 'up':
      return stay(recallEntry(state, prompt, 1))
    case 'down':
      return stay(recallEntry(state, prompt, -1))
    default:
      return stay(editPrompt(state, prompt, key))
  }
}

/**
 * Pastes text. Its line breaks become spaces, except in a script. A line of a command that ends with `\` continues, as
 * in a shell.
 */
export function typeIntoPrompt(state: State, prompt: Prompt, text: string): Step {
  const pasted = isFormPrompt(prompt) ? pasteIntoForm(state, prompt, findFormDefinition(prompt), text) : null
  if (pasted !== null) return stay(pasted)
  const line = removeSelection(prompt)
  const isCommand = prompt.kind === 'command'
  const lines = text.replace(/\r\n?/g, '\n')
  const joined = (isCommand ? lines.replaceAll('\\\n', '') : lines).trimEnd()
  const isScript = isCommand && findTypedCommand(insertText(line, joined).text)?.command.takesScript === true
  return stay(setLine(state, prompt, insertText(line, joined.replace(isScript ? /[\t\u00a0]+/g : /[\n\t]+/g, ' '))))
}

/** The position of the caret in UTF-16 units. */
export const caretOf = ({ text, caret = text.length }: Prompt): number => Math.min(caret, text.length)

/** The completions of the text before the caret. `chosen`: the index of the one that Tab has inserted, or -1. */
export function listCompletions(
  state: State,
  prompt: Prompt,
): { readonly texts: readonly string[]; readonly chosen: number } {
  const before = prompt.completion?.typedText ?? prompt.text.slice(0, caretOf(prompt))
  return { texts: findCompletion(state, prompt, before).candidates, chosen: prompt.completion?.index ?? -1 }
}

/** The rest of the first completion, which `→` inserts. Empty if the caret is not at the end. */
function findCompletionRest(state: State, prompt: Prompt): string {
  const { text, completion } = prompt
  if (caretOf(prompt) < text.length || completion !== undefined || text.trim() === '') return ''
  const { start, candidates } = findCompletion(state, prompt, text)
  return candidates[0]?.slice(text.length - start) ?? ''
}

/**
 * The rest of the first completion, as it is shown behind the caret. Empty if Enter would run something else: `dr` is
 * the doctor, and `drain node` names no node.
 */
export function ghostText(state: State, prompt: Prompt): string {
  const { text } = prompt
  const rest = findCompletionRest(state, prompt)
  if (prompt.kind !== 'command' || rest === '') return rest
  const { candidates } = findCompletion(state, prompt, text)
  const isAmbiguous = splitCommandLine(text).argumentAt !== null && new Set(candidates).size > 1
  return isAmbiguous || findRunName(state, text) !== findRunName(state, text + rest) ? '' : rest
}

/** The name of the command that Enter runs. `null` for a docker command or a mistake. */
function findRunName(state: State, text: string): string | null {
  const meaning = resolveCommandLine(state, text)
  return 'command' in meaning ? meaning.command.name : null
}

const lineOf = (prompt: Prompt): EditLine => ({ text: prompt.text, caret: caretOf(prompt) })

function removeSelection(prompt: Prompt): EditLine {
  const caret = caretOf(prompt)
  const { text, selectionStart = caret } = prompt
  return { text: text.slice(0, selectionStart) + text.slice(caret), caret: selectionStart }
}

/** Right and End accept the ghost text if the caret is at the end. */
function editPrompt(state: State, prompt: Prompt, key: string): State {
  if (prompt.selectionStart !== undefined) return editSelection(state, prompt, key)
  const isAtEnd = caretOf(prompt) === prompt.text.length
  const line =
    isAtEnd && (key === 'right' || key === 'end')
      ? insertText(lineOf(prompt), findCompletionRest(state, prompt))
      : editLine(lineOf(prompt), key)
  return line === null ? state : setLine(state, prompt, line)
}

/** Typed text replaces the selection, and Backspace and Delete remove it. Other keys only clear the selection. */
function editSelection(state: State, prompt: Prompt, key: string): State {
  const without = removeSelection(prompt)
  const { selectionStart, ...rest } = prompt
  if (key === 'backspace' || key === 'delete') return setLine(state, prompt, without)
  const typed = editLine(without, key)
  const isTyped = typed !== null && typed.text.length > without.text.length
  return isTyped ? setLine(state, prompt, typed) : editPrompt(withNavigation(state, { prompt: rest }), rest, key)
}

/** Changes the text. Filters and searches apply at once. */
function setLine(
  state: State,
  { kind, text: before, valueRequest, form, folder }: Prompt,
  { text, caret }: EditLine,
  more: Partial<Prompt> = {},
): State {
  const needs = kind === 'command' ? findTypedCommand(text)?.command.needs : undefined
  const prompt: Prompt = {
    kind,
    text,
    ...(needs !== undefined && { needs }),
    ...(folder !== undefined && { folder }),
    ...(valueRequest !== undefined && { valueRequest }),
    ...(form !== undefined && { form: withoutCopyNote(form) }),
    ...(caret === text.length ? {} : { caret }),
    ...more,
  }
  const written = withNavigation(state, { prompt })
  return text === before ? written : applyTyped(written, kind, text)
}

/** A folder is read only for Tab, so that a cast does not show the user's files unasked. */
function pressTab(state: State, prompt: Prompt, direction: 1 | -1): Step {
  const text = prompt.text.slice(0, caretOf(prompt))
  const canList = prompt.kind === 'command' && prompt.completion === undefined && state.past === null
  const file = canList ? findTypedFile(text) : null
  if (file === null) return stay(completeAtCaret(state, prompt, direction))
  const path = expandHome(file.folder, state.settings.homeFolder) || '.'
  return { state, effects: [{ kind: 'list-folder', path, text, direction }] }
}

/** Completes the file name, unless the user has typed on. */
export function onFolderListed(
  state: State,
  { text, names, direction }: AppEvent & { readonly kind: 'folder-listed' },
): State {
  const { prompt } = state.ui.navigation
  if (prompt?.kind !== 'command' || (prompt.completion?.typedText ?? prompt.text.slice(0, caretOf(prompt))) !== text)
    return state
  const listed = { ...prompt, folder: { path: findTypedFile(text)?.folder ?? '', names } }
  const completed = completeAtCaret(state, listed, direction)
  // The user must see the names before Tab cycles through them.
  const isTooEarly =
    prompt.folder?.path !== listed.folder.path && completed.ui.navigation.prompt?.completion !== undefined
  return isTooEarly ? withNavigation(state, { prompt: listed }) : completed
}

/** Completes as shells do: Tab inserts the common prefix of all completions, then cycles through them. */
function completeAtCaret(state: State, prompt: Prompt, direction: 1 | -1): State {
  const caret = caretOf(prompt)
  const before = prompt.completion?.typedText ?? prompt.text.slice(0, caret)
  const after = prompt.text.slice(caret)
  const { start, candidates, suffix } = findCompletion(state, prompt, before)
  const insertCandidate = (candidate: string, more: Partial<Prompt> = {}) => {
    const text = before.slice(0, start) + candidate
    return setLine(state, prompt, { text: text + after, caret: text.length }, more)
  }
  const [only] = candidates
  if (only === undefined) return state
  if (candidates.length === 1) return insertCandidate(only + suffix)
  const shared = commonPrefix(candidates)
  if (prompt.completion === undefined && shared.length > before.length - start) return insertCandidate(shared)
  const current = prompt.completion?.index ?? (direction === 1 ? -1 : 0)
  const index = (current + direction + candidates.length) % candidates.length
  return insertCandidate(candidates[index] ?? only, { completion: { typedText: before, index } })
}

/** Moves through the earlier entries of this session, and back to the text that was being typed. */
function recallEntry(state: State, prompt: Prompt, direction: 1 | -1): State {
  const entered = earlierEntries(state, prompt)
  const { stepsBack, typedText: typed } = prompt.recalledCommand ?? { stepsBack: 0, typedText: prompt.text }
  const nextStep = Math.min(entered.length, Math.max(0, stepsBack + direction))
  if (nextStep === stepsBack) return state
  const text = nextStep === 0 ? typed : (entered[entered.length - nextStep] ?? '')
  const recalled = nextStep === 0 ? {} : { recalledCommand: { stepsBack: nextStep, typedText: typed } }
  return setLine(state, prompt, { text, caret: text.length }, recalled)
}

function earlierEntries({ ui: { navigation }, past }: State, { kind }: Prompt): readonly string[] {
  if (kind === 'command') return navigation.commandHistory
  return kind !== 'find' || past === null || past.searchText === '' ? [] : [past.searchText]
}

function enterPrompt(state: State, prompt: Prompt): Step {
  const { kind, text } = prompt
  const closed = withNavigation(state, { prompt: null })
  switch (kind) {
    case 'command':
      return runTypedCommand(addToCommandHistory(closed, toHistoryEntry(text)), text)
    case 'save':
      return saveLog(closed, text)
    case 'find':
      return text.trim() === '' ? stay(closed) : findEvent(closed, text.trim())
    case 'value':
      return enterValue(state, prompt)
    case 'filter':
    case 'search':
    case 'form':
      return stay(closed)
    default:
      return assertNever(kind)
  }
}
