import { assertNever } from '../../basics/assert-never.ts'
import { listValueCompletions, type ValueRequest } from '../../operations/values/value-request.ts'
import { THEME_NAMES } from '../../text/theme/themes.ts'
import { listNamed } from '../features/navigation/find-by-name.ts'
import { findShownSecretCommand } from '../features/secrets/secret-commands.ts'
import { fieldNames, focusedPanel, sortableColumns } from '../screens/registry.ts'
import type { PromptCommand } from '../state/action.ts'
import { findUnknownKeys, splitTerms } from '../state/filter.ts'
import { currentView } from '../state/screen.ts'
import type { Completion, Prompt, State } from '../state/state.ts'
import { findCommands, findNamesWithPrefix, findTypedCommand, PROMPT_COMMANDS, splitCommandLine } from './commands.ts'
import { completeFile, findTypedFile } from './complete-file.ts'

const NOTHING: Completion = { start: 0, candidates: [], suffix: '' }

/** Completes the text before the caret. Searching 10,000 names takes less than a millisecond. */
export function findCompletion(
  state: State,
  { kind, valueRequest, folder }: Pick<Prompt, 'kind' | 'valueRequest' | 'folder'>,
  text: string,
): Completion {
  switch (kind) {
    case 'command': {
      const file = findTypedFile(text)
      return file === null ? completeCommand(state, text) : completeFile(text, file, folder)
    }
    case 'filter':
      return completeFilter(state, text)
    case 'value':
      return valueRequest === undefined ? NOTHING : completeValue(state, valueRequest, text)
    case 'search':
    case 'find':
    case 'save':
    case 'form':
      return NOTHING
    default:
      return assertNever(kind)
  }
}

function completeCommand(state: State, text: string): Completion {
  const { word, argumentAt } = splitCommandLine(text)
  if (argumentAt === null) {
    const candidates = completeCommandName(word.toLowerCase())
    const [only] = candidates.length === 1 ? findCommands(candidates[0] ?? '') : []
    return { start: text.length - word.length, candidates, suffix: only?.argument == null ? '' : ' ' }
  }
  const typed = findTypedCommand(text)
  return typed === null ? NOTHING : completeArgument(state, typed.command, text, typed.argumentAt ?? argumentAt)
}

function completeArgument(state: State, command: PromptCommand, text: string, start: number): Completion {
  const argument = text.slice(start)
  if (command.listNextWords !== undefined) {
    const words = argument.split(/\s+/)
    const typed = words.pop() ?? ''
    const candidates = command.listNextWords(state, words).filter(word => word.startsWith(typed))
    return { start: text.length - typed.length, candidates, suffix: '' }
  }
  const value = completeValueAfterName(state, command, argument)
  if (value !== null) return { ...value, start: start + value.start }
  const subcommands = command.subcommands?.map(({ name }) => name) ?? []
  const shown = listArguments(state, findShownSecretCommand(state, command)?.argument)
  // Another name can follow a file or a name.
  const nameAt = (command.isFileNext ?? command.runOnAll) === undefined ? 0 : argument.search(/\S*$/)
  const candidates = [...subcommands, ...shown, ...listArguments(state, command.argument)].filter(name =>
    name.startsWith(argument.slice(nameAt)),
  )
  const hasMore =
    (command.valueRequest ?? command.isFileNext) !== undefined || subcommands.includes(candidates[0] ?? '')
  return { start: start + nameAt, candidates, suffix: hasMore ? ' ' : '' }
}

/** Completes the value after a name, as in the prompt for a value. Null while the name is incomplete. */
function completeValueAfterName(state: State, { valueRequest }: PromptCommand, argument: string): Completion | null {
  const request = valueRequest?.(state, argument) ?? null
  return request === null || !/\s/.test(argument) ? null : completeValue(state, request, argument)
}

/** Completes a value by the word before the caret. */
function completeValue({ swarm: { reading } }: State, request: ValueRequest, text: string): Completion {
  const start = text.search(/\S*$/)
  const candidates = reading === null ? [] : listValueCompletions(request, reading.cluster)
  return { start, candidates: candidates.filter(word => word.startsWith(text.slice(start))), suffix: '' }
}

/** Short forms are offered only if no full name matches. */
function completeCommandName(word: string): readonly string[] {
  const names = PROMPT_COMMANDS.map(({ name }) => name).filter(name => name.startsWith(word))
  return names.length > 0 ? names : PROMPT_COMMANDS.flatMap(command => findNamesWithPrefix(command, word))
}

function listArguments(
  state: State,
  argumentType: ReturnType<typeof findCommands>[number]['argument'],
): readonly string[] {
  if (argumentType === undefined || argumentType === 'text') return []
  if (argumentType === 'theme') return THEME_NAMES
  if (argumentType === 'switch') return ['on', 'off']
  if (argumentType === 'column') return sortableColumns(focusedPanel(state))
  return argumentType.flatMap(kind => listNamed(state, kind).map(({ name }) => name))
}

export function commonPrefix([first = '', ...others]: readonly string[]): string {
  let length = first.length
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length -= 1
  return first.slice(0, length)
}

/** Completes the filter term before the caret with the fields of the panel in focus. */
function completeFilter(state: State, text: string): Completion {
  const last = splitTerms(text).at(-1)
  const isInTerm = last !== undefined && last.start + last.written.length === text.length
  const term = isInTerm ? last.written : ''
  const typed = term.replace(/^!/, '')
  const keys = fieldNames(state).map(key => `${key}:`)
  return {
    start: text.length - typed.length,
    candidates: keys.filter(key => key.startsWith(typed.toLowerCase()) && key !== typed),
    suffix: '',
  }
}

/** Warns that the filter has an unknown field; `''` if all fields are known. */
export function filterHint(state: State): string {
  const { filter } = currentView(state)
  const fields = fieldNames(state)
  const [unknown] = fields.length === 0 ? [] : findUnknownKeys(filter, fields)
  return unknown === undefined ? '' : `"${unknown}" isn't a field here: searched as text`
}
