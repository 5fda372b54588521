import { parseEnvFile, USUAL_ASSIGNMENT } from '../../../operations/service-edit/variables.ts'
import { hasSecretPart } from '../../../swarm/masking/mask-text.ts'
import type { KeyHint } from '../../components/key-hints.tsx'
import { withNavigation } from '../../state/change-state.ts'
import { type EditForm, REVEAL_KEY, type VariableRow } from '../../state/form.ts'
import { formatKey } from '../../state/key-groups.ts'
import type { State } from '../../state/state.ts'
import { findNextField, focusField, showForm } from '../forms/form.ts'
import { editLine, insertText } from '../navigation/line-edit.ts'
import { listEditFields } from './edit-fields.ts'
import {
  addEnvFile,
  changeVariable,
  clearVariablesField,
  commitTypedVariables,
  findFocusedRow,
  isRowChanged,
  isRowMasked,
  listFoundRows,
  maskRow,
  showTypedRow,
  VARIABLES_FIELD,
  valueOfRow,
  withRow,
} from './variable-rows.ts'

export const REMOVE_VARIABLE_KEY = 'ctrl+x'

/** Handles a key for the variables of the form. `null` if the key has its usual meaning. */
export function pressVariableKey(state: State, form: EditForm, key: string): State | null {
  const row = findFocusedRow(form)
  if (key === REVEAL_KEY) return keepCaret(state, toggleRowMasks(form))
  if (row === undefined && form.focus !== VARIABLES_FIELD) return null
  const isSearch = listFoundRows(form).length > 0
  if (key === 'esc' && isSearch) return showForm(state, clearVariablesField(form))
  const opensFound = key === 'enter' && row === undefined && isSearch
  const moved = moveFocus(state, maskTypedPassword(form, row), opensFound ? 'down' : key)
  if (moved !== null) return moved
  if (row === undefined)
    return key === REMOVE_VARIABLE_KEY ? showForm(state, form, 'Select a variable with ↓ first') : null
  if (key === REMOVE_VARIABLE_KEY) return showForm(state, toggleRemoval(form, row))
  return isRowMasked(row) || row.isRemoved ? typeOverRow(state, form, row, key) : null
}

/** Typed variables get their rows when the focus moves. A search lasts until the focus leaves the variables. */
function moveFocus(state: State, form: EditForm, key: string): State | null {
  const next = findNextField(listEditFields(form), form.focus, key)
  if (next === null) return null
  const committed = commitTypedVariables(form)
  if ('error' in committed) return focusField(state, form, next)
  if (listFoundRows(form).length > 0)
    return focusField(state, next.isItem || next.name === VARIABLES_FIELD ? form : committed, next)
  return focusField(state, committed, findNextField(listEditFields(committed), form.focus, key) ?? next)
}

/** A password that was typed into a row is visible only while the row has the focus. */
const maskTypedPassword = (form: EditForm, row: VariableRow | undefined): EditForm =>
  row?.masking === 'typed' && hasSecretPart(row.name, valueOfRow(form, row)) ? withRow(form, maskRow(row)) : form

function keepCaret(state: State, form: EditForm): State {
  const { error: _, ...prompt } = state.ui.navigation.prompt ?? { kind: 'form', text: '' }
  return withNavigation(state, { prompt: { ...prompt, form } })
}

/** The rows that the key for the masks acts on: the one in focus, or else all listed ones. */
function listTargetRows(form: EditForm): readonly VariableRow[] {
  const [focused, found] = [findFocusedRow(form), listFoundRows(form)]
  const listed = found.length > 0 ? found : form.variables
  return (focused === undefined ? listed : [focused]).filter(({ isRemoved }) => !isRemoved)
}

/** Reveals the rows if any is masked, and masks them otherwise. An unchanged row then counts as never revealed. */
function toggleRowMasks(form: EditForm): EditForm {
  const rows = listTargetRows(form)
  const reveal = (row: VariableRow): VariableRow => ({ ...row, masking: 'revealed' })
  const mask = (row: VariableRow): VariableRow =>
    isRowChanged(form, row) ? maskRow(row) : { ...row, masking: 'masked' }
  return rows.map(rows.some(isRowMasked) ? reveal : mask).reduce((next, row) => withRow(next, row), form)
}

/** A restored variable has its stored value again, so pressing the key twice undoes a change. */
function toggleRemoval(form: EditForm, row: VariableRow): EditForm {
  if (!row.isRemoved || row.stored === null) return withRow(form, { ...row, isRemoved: !row.isRemoved })
  return withRow(form, { ...row, isRemoved: false, masking: 'masked' }, row.stored)
}

/** A value that the user can't see is replaced as a whole. */
function typeOverRow(state: State, form: EditForm, row: VariableRow, key: string): State | null {
  const line = editLine({ text: '', caret: 0 }, key)
  if (line === null) return null
  if (row.isRemoved)
    return showForm(state, form, `${row.name} is removed: ${formatKey(REMOVE_VARIABLE_KEY)} restores it`)
  return line.text !== '' || ['backspace', 'delete', 'ctrl+u'].includes(key)
    ? showForm(state, withRow(form, showTypedRow(row), line.text))
    : showForm(state, form, `Press ${formatKey(REVEAL_KEY)} to see and edit the value, or type a new one`)
}

/** Pastes a `.env` file from any field, or a value with its line breaks. `null` if the text is pasted as in any field. */
export function pasteVariables(state: State, form: EditForm, pasted: string): State | null {
  const lines = pasted.replace(/\r\n?/g, '\n')
  const value = lines.replace(/\n$/, '')
  const file = parseEnvFile(lines)
  const row = findFocusedRow(form)
  const typed = (form.values[VARIABLES_FIELD] ?? '').trim()
  const isOwnLine = row !== undefined && lines.startsWith(`${row.name}=`)
  const isFileAnywhere = LOOKS_LIKE_FILE.test(lines) && USUAL_ASSIGNMENT.test(lines)
  const isFileHere = form.focus === VARIABLES_FIELD && LOOKS_LIKE_FILE.test(typed === '' ? lines : `${typed}${value}`)
  if (!isOwnLine && !isFileAnywhere && !isFileHere)
    return row === undefined ? null : pasteIntoRow(state, form, row, value)
  const committed = commitTypedVariables(form)
  if ('error' in committed) return showForm(state, form, `Nothing was pasted: ${committed.error}`)
  if (AWAITS_VALUE.test(typed)) return showForm(state, changeVariable(committed, [typed.slice(0, -1), value]))
  return file.ok ? showForm(state, addEnvFile(committed, file.value)) : showForm(state, form, file.error)
}

const LOOKS_LIKE_FILE = /\n|^\s*(?:#|export )/
const AWAITS_VALUE = /^[^\s=]+=$/

function pasteIntoRow(state: State, form: EditForm, row: VariableRow, pasted: string): State {
  if (isRowMasked(row) || row.isRemoved) return showForm(state, changeVariable(form, [row.name, pasted]))
  const text = valueOfRow(form, row)
  const line = insertText({ text, caret: state.ui.navigation.prompt?.caret ?? text.length }, pasted)
  return withNavigation(state, { prompt: { kind: 'form', form, ...line } })
}

export function listVariableKeys(form: EditForm): readonly KeyHint[] {
  const [row, targets] = [findFocusedRow(form), listTargetRows(form)]
  const reveal: KeyHint = [formatKey(REVEAL_KEY), targets.some(isRowMasked) ? 'reveal' : 'mask']
  const remove: KeyHint = [formatKey(REMOVE_VARIABLE_KEY), row?.isRemoved ? 'restore' : 'remove']
  return [...(targets.length === 0 ? [] : [reveal]), ...(row === undefined ? [] : [remove])]
}
