import { formatList } from '../../../basics/name-lists.ts'
import { compareTexts } from '../../../basics/text.ts'
import { VARIABLES } from '../../../operations/service-edit/settings.ts'
import type { EnvFile } from '../../../operations/service-edit/variables.ts'
import {
  listVariableChanges,
  parseTypedVariables,
  readVariables,
  type VariableChange,
} from '../../../operations/service-edit/variables.ts'
import { hasSecretPart } from '../../../swarm/masking/mask-text.ts'
import { hasPartOfMask, MASK } from '../../../swarm/masking/masking.ts'
import type { EditDraft, EditForm, VariableRow } from '../../state/form.ts'
import type { FormError, FormField } from '../forms/form.ts'

/** The field above the rows of the variables. Its text adds variables, or finds them. */
export const VARIABLES_FIELD = VARIABLES.label

const fieldOfRow = ({ name }: Pick<VariableRow, 'name'>): string => `$${name}`

export const valueOfRow = ({ values }: EditForm, row: VariableRow): string => values[fieldOfRow(row)] ?? ''

export const isRowChanged = (form: EditForm, row: VariableRow): boolean =>
  row.isRemoved || valueOfRow(form, row) !== row.stored

export const isRowAltered = (form: EditForm, row: VariableRow): boolean =>
  !row.isRemoved && valueOfRow(form, row) === row.alteredValue

export const isRowMasked = ({ masking }: VariableRow): boolean => masking === 'masked' || masking === 'masked-again'

export const wasRowRevealed = ({ masking }: VariableRow): boolean =>
  masking === 'revealed' || masking === 'masked-again'

export const maskRow = (row: VariableRow): VariableRow => ({
  ...row,
  masking: wasRowRevealed(row) ? 'masked-again' : 'masked',
})

/** Shows a value that the user has typed over the old one. A row that was revealed counts as revealed again. */
export const showTypedRow = (row: VariableRow): VariableRow => ({
  ...row,
  masking: wasRowRevealed(row) ? 'revealed' : 'typed',
})

export const findFocusedRow = ({ variables, focus }: EditForm): VariableRow | undefined =>
  variables.find(row => fieldOfRow(row) === focus)

/** Gives a form the variables of a draft. */
export function addVariableRows(form: Omit<EditForm, 'variables'>, draft: EditDraft): EditForm {
  const variables = [...readVariables(draft.before)]
    .toSorted(([one], [other]) => compareTexts(one, other))
    .map(([name, stored]) => {
      const masking = draft.revealed.includes(name) ? 'revealed' : 'masked'
      return { name, stored, masking, isRemoved: false } as const
    })
  const values = { ...form.values, ...Object.fromEntries(variables.map(row => [fieldOfRow(row), row.stored])) }
  return listVariableChanges(draft).reduce(changeVariable, { ...form, variables, values })
}

/** Replaces the row of that name, or adds it. */
export function withRow(form: EditForm, row: VariableRow, value = valueOfRow(form, row)): EditForm {
  const index = form.variables.findIndex(({ name }) => name === row.name)
  const variables = index < 0 ? [...form.variables, row] : form.variables.with(index, row)
  return { ...form, variables, values: { ...form.values, [fieldOfRow(row)]: value } }
}

export function changeVariable(form: EditForm, [name, value]: VariableChange): EditForm {
  const row = form.variables.find(one => one.name === name) ?? { ...NEW_ROW, name }
  if (value === null) return withRow(form, { ...row, isRemoved: true })
  const changed = { ...row, isRemoved: false, alteredValue: null }
  return withRow(form, hasSecretPart(name, value) ? maskRow(changed) : showTypedRow(changed), value)
}

const NEW_ROW = { stored: null, masking: 'typed', isRemoved: false } as const

export function addEnvFile(form: EditForm, { changes, alteredNames }: EnvFile): EditForm {
  const changed = changes.reduce(changeVariable, form)
  const variables = changed.variables.map(row =>
    alteredNames.includes(row.name) ? { ...row, alteredValue: valueOfRow(changed, row) } : row,
  )
  return { ...changed, variables }
}

/** Names every variable that still has its altered value, which may be masked. `null` if there are none. */
export function explainAlteredRows(form: EditForm): string | null {
  const names = form.variables.flatMap(row => (isRowAltered(form, row) ? row.name : []))
  if (names.length === 0) return null
  return `Comments, quotes or spaces were removed from ${formatList(names, names.length)}. A stack's env_file keeps them`
}

/** Moves the variables from the variables field into their rows, and ends a search. */
export function commitTypedVariables(form: EditForm): EditForm | FormError {
  const reject = (text: string): FormError => ({ error: `${VARIABLES_FIELD} ${text}`, field: VARIABLES_FIELD })
  const typed = parseTypedVariables(listFoundRows(form).length > 0 ? '' : (form.values[VARIABLES_FIELD] ?? ''))
  if (!typed.ok) return reject(typed.error)
  for (const [name, value] of typed.value) {
    if (value === null && !form.variables.some(row => row.name === name))
      return reject(`can't remove "${name}": the service doesn't have it`)
    if (hasPartOfMask(value ?? '')) return reject('needs NAME=VALUE with the whole value')
  }
  return typed.value.reduce(changeVariable, clearVariablesField(form))
}

export const clearVariablesField = (form: EditForm): EditForm => ({
  ...form,
  values: { ...form.values, [VARIABLES_FIELD]: '' },
})

/** Whether the user is at the variables, or has typed a value for one. */
export const isEditingVariables = (form: EditForm): boolean =>
  form.values[VARIABLES_FIELD] !== '' ||
  findFocusedRow(form) !== undefined ||
  form.variables.some(({ masking }) => masking === 'typed')

/** The rows whose names contain the text of the variables field. Names that begin with it are first. */
export function listFoundRows({ variables, values }: EditForm): readonly VariableRow[] {
  const text = (values[VARIABLES_FIELD] ?? '').trim()
  if (text === '' || variables.some(({ name }) => text === `${name}-`)) return []
  const found = variables.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()))
  return moveToFront(found, ({ name }) => name.toLowerCase().startsWith(text.toLowerCase()))
}

export const listRowChanges = (form: EditForm): readonly VariableChange[] =>
  form.variables
    .filter(row => (row.isRemoved ? row.stored !== null : isRowChanged(form, row)))
    .map(row => [row.name, row.isRemoved ? null : valueOfRow(form, row)])

/** New variables are first, next to the field in which they were typed. */
export function listRowFields(form: EditForm): readonly FormField[] {
  const found = listFoundRows(form)
  return (found.length > 0 ? found : moveToFront(form.variables, ({ stored }) => stored === null)).map(row => ({
    name: fieldOfRow(row),
    label: row.name,
    isItem: true,
    isChanged: isRowChanged(form, row),
    ...(isRowMasked(row) && { cover: MASK, hint: 'type to replace it' }),
    ...(row.isRemoved && { cover: '(removed)', hint: '' }),
  }))
}

const moveToFront = (rows: readonly VariableRow[], isFirst: (row: VariableRow) => boolean): readonly VariableRow[] =>
  rows.toSorted((one, other) => Number(isFirst(other)) - Number(isFirst(one)))
