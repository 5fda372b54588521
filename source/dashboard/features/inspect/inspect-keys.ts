import { type DocumentLine, isWithin, pathOfValue } from '../../screens/inspect/document.ts'
import { findObjectName, maskedDocumentOf, unfoldedLines } from '../../screens/inspect/document-lines.ts'
import { documentText } from '../../screens/inspect/document-text.ts'
import {
  findInspectedDocument,
  type InspectedDocument,
  listDocumentLines,
} from '../../screens/inspect/inspected-document.ts'
import { findNextHit, unfoldPath } from '../../screens/inspect/search-document.ts'
import { selectedId } from '../../screens/registry.ts'
import { findInspectedObject } from '../../screens/selection.ts'
import type { Action } from '../../state/action.ts'
import { notify, notifyNoEffect, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView, type DocumentOptions } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { push } from '../navigation/views.ts'
import { REVEAL } from './reveal-values.ts'

/** Shows the selected object as the engine sends it. */
export function openInspect(state: State): State {
  const { focus } = currentView(state)
  if (focus === 'inspect') return notify(state, 'info', 'You are already looking at the raw object')
  const object = findInspectedObject(state)
  return object === null
    ? notifyNoEffect(state, 'No YAML here. Nodes, services and tasks have it.')
    : push(state, { kind: 'inspect', ref: object })
}

function documentKey(
  name: string,
  key: string,
  texts: Pick<Action, 'description' | 'barLabel' | 'menuLabel'>,
  run: (state: State, shown: InspectedDocument, object: object) => Step,
): Action {
  const isUseful = (state: State) => findInspectedDocument(state)?.object != null
  return { name, keys: [key], group: 'inspect', ...texts, run: state => withDocument(state, run), isUseful }
}

export const INSPECT_KEYS: readonly Action[] = [
  {
    ...documentKey('fold', 'space', { description: 'fold or unfold', barLabel: 'fold' }, toggleFold),
    isUseful: state => findFoldableLine(state) !== undefined,
  },
  documentKey('fold-all', 'z', { description: 'fold or unfold everything', barLabel: 'fold all' }, foldOrUnfoldAll),
  REVEAL,
  documentKey('format', 'y', { description: 'YAML or JSON', barLabel: 'format' }, changeFormat),
  documentKey('pager', 'P', { description: 'open in $PAGER' }, (state, shown, object) =>
    openInProgram(state, shown, object, 'pager'),
  ),
]

export const OPEN_COPY: Action = documentKey(
  'editor',
  'e',
  { description: 'open a copy in $EDITOR; changes are not sent', menuLabel: 'open in $EDITOR' },
  (state, shown, object) => openInProgram(state, shown, object, 'editor'),
)

/** Folds the selected part, or unfolds it. */
export const foldSelected = (state: State): Step => withDocument(state, toggleFold)

function withDocument(state: State, run: (state: State, shown: InspectedDocument, object: object) => Step): Step {
  const shown = findInspectedDocument(state)
  return shown?.object == null ? stay(notify(state, 'info', 'Nothing to show yet')) : run(state, shown, shown.object)
}

/** Scrolls long lines sideways. */
export function shiftInspect(state: State, direction: 1 | -1): State {
  const shown = findInspectedDocument(state)
  if (shown === null) return state
  return withOptions(state, shown, {
    hiddenColumns: Math.max(0, shown.options.hiddenColumns + direction * SHIFT_COLUMNS),
  })
}

const SHIFT_COLUMNS = 16

export function goToInspectHit(state: State, direction: 1 | -1): State {
  const shown = findInspectedDocument(state)
  if (shown === null) return state
  if (shown.options.search === '')
    return notifyNoEffect(state, `No search yet${keyHint(state, 'filter', key => `: press ${key} first`)}`)
  const hit = findNextHit(shown, selectedId(state, 'inspect'), direction)
  return hit === null ? notify(state, 'info', `"${shown.options.search}" not found`) : select(state, shown, hit)
}

/** Applies the search text while the user types it, and goes to the first hit from here. */
export function searchInspect(state: State, text: string): State {
  const shown = findInspectedDocument(state)
  if (shown === null) return state
  const searching = withOptions(state, shown, { search: text })
  const document = findInspectedDocument(searching)
  const hit = document === null ? null : findNextHit(document, selectedId(state, 'inspect'), 1, 'here')
  return hit === null || document === null ? searching : select(searching, document, hit)
}

export function inspectSearch(state: State): string {
  return findInspectedDocument(state)?.options.search ?? ''
}

function withOptions(state: State, { options }: InspectedDocument, change: Partial<DocumentOptions>): State {
  return withView(state, { documentOptions: { ...options, ...change } })
}

/** Selects a line, and unfolds the parts that hide it. */
function select(state: State, shown: InspectedDocument, path: string): State {
  const { selection } = currentView(state)
  const chosen = withView(state, { selection: { ...selection, inspect: path } })
  return withOptions(chosen, shown, { foldedPaths: unfoldPath(shown.options.foldedPaths, path) })
}

/** On a line without parts, folds the part that contains it. */
function toggleFold(state: State, shown: InspectedDocument): Step {
  const line = findFoldableLine(state)
  if (line === undefined) return stay(notify(state, 'info', 'Nothing to fold on this line'))
  const { foldedPaths } = shown.options
  const changed = line.fold === 'closed' ? foldedPaths.filter(fold => fold !== line.path) : [...foldedPaths, line.path]
  return stay(withOptions(selectLine(state, line.path), shown, { foldedPaths: changed }))
}

function findFoldableLine(state: State): DocumentLine | undefined {
  const path = selectedId(state, 'inspect') ?? ''
  return listDocumentLines(state).findLast(
    line => line.fold !== 'none' && (line.path === path || isWithin(path, line.path)),
  )
}

function foldOrUnfoldAll(state: State, shown: InspectedDocument, object: object): Step {
  const foldable = unfoldedLines(object, shown.view).filter(({ fold }) => fold === 'open')
  const outermost = listDocumentLines(state).filter(({ fold }) => fold === 'open')
  if (outermost.length === 0) return stay(withOptions(state, shown, { foldedPaths: [] }))
  const foldedPaths = foldable.map(({ path }) => path)
  const path = selectedId(state, 'inspect') ?? ''
  const holder = foldedPaths.find(fold => isWithin(path, fold)) ?? path
  return stay(withOptions(selectLine(state, holder), shown, { foldedPaths }))
}

function selectLine(state: State, path: string): State {
  return withView(state, { selection: { ...currentView(state).selection, inspect: path } })
}

/** Switches the format, and keeps the selected value. */
function changeFormat(state: State, shown: InspectedDocument): Step {
  const path = pathOfValue(selectedId(state, 'inspect') ?? '')
  const format = shown.options.format === 'yaml' ? 'json' : 'yaml'
  return stay(withOptions(selectLine(state, path), shown, { format }))
}

function openInProgram(state: State, shown: InspectedDocument, object: object, program: 'pager' | 'editor'): Step {
  const { ref, view } = shown
  const name = findObjectName(maskedDocumentOf(object, view).value)
  const fileName = [ref.kind, name]
    .filter(Boolean)
    .join('-')
    .replace(/[^\w.-]+/g, '_')
    .slice(0, MAX_FILE_NAME_LENGTH)
  const file = { name: `${fileName}.${view.format}`, text: documentText(object, view) }
  return { state, effects: [{ kind: 'open-elsewhere', program, ...file }] }
}

const MAX_FILE_NAME_LENGTH = 100

/** `problem`: why the program could not start. */
export function onProgramClosed(state: State, program: 'pager' | 'editor', problem: string | null): State {
  if (problem !== null) return notify(state, 'warning', problem)
  return program === 'pager' ? state : notify(state, 'info', 'That was a copy: your changes are not sent to the swarm')
}
