/*
 * Converts between the form that edits a service and its operation. The form has a *field* for the image and for each
 * setting, and below the variables field a *row* for each variable. It opens with a *draft*: an edit that is not sent yet.
 */

import { findTagStart, parseNewImage } from '../../../operations/change-image.ts'
import { createEditOperation, type ProposedEdit } from '../../../operations/edit-service.ts'
import type { EditProblem } from '../../../operations/service-edit/check-edit.ts'
import type { SpecEdit, SpecPath } from '../../../operations/service-edit/merge-specs.ts'
import { findSettingOfFlag, imageOf, listSettingsOf } from '../../../operations/service-edit/settings.ts'
import { formatUpdateCommand, type ShowsValue } from '../../../operations/service-edit/update-command.ts'
import { applyTexts } from '../../../operations/service-edit/update-flags.ts'
import { acceptValue } from '../../../operations/values/typed-value.ts'
import { NOT_RECORDED } from '../../../swarm/masking/masking.ts'
import { removeDigest } from '../../../swarm/rules/images.ts'
import type { EditDraft, EditForm, FormPreview, FormValues } from '../../state/form.ts'
import type { State } from '../../state/state.ts'
import { type FormError, type FormField, focusField } from '../forms/form.ts'
import {
  addVariableRows,
  commitTypedVariables,
  isEditingVariables,
  isRowChanged,
  isRowMasked,
  listFoundRows,
  listRowChanges,
  listRowFields,
  VARIABLES_FIELD,
  wasRowRevealed,
} from './variable-rows.ts'

/** The fields of the form for an existing service are named by their labels. */
const IMAGE: FormField = { name: 'Image', label: 'Image', findSelection: findTagStart }

export function listEditFields(form: EditForm): readonly FormField[] {
  const { spec } = form.service
  const initial = formatValues({ before: spec, after: spec })
  const settings = listSettingsOf(spec).map(
    ({ label, hint, choices, isList }): FormField => ({
      name: label,
      label,
      hint,
      ...(choices !== undefined && { choices: [...new Set([...choices, initial[label] ?? ''])] }),
      ...(choices === undefined && !isList && { findSelection: () => 0 }),
    }),
  )
  return [IMAGE, ...settings].flatMap(field => {
    const value = form.values[field.name]?.trim()
    const marked = { ...field, isChanged: value !== NOT_RECORDED && value !== initial[field.name]?.trim() }
    return field.name === VARIABLES_FIELD ? [describeVariablesField(form, marked), ...listRowFields(form)] : marked
  })
}

/** Adds the state of the rows to the field above them. A search is no change, and the next typed text replaces it. */
function describeVariablesField(form: EditForm, field: FormField): FormField {
  const isSearch = listFoundRows(form).length > 0
  return {
    ...field,
    itemCount: form.variables.length,
    isChanged: (field.isChanged && !isSearch) || listRowChanges(form).length > 0,
    ...(isSearch && { hint: '↓ selects, =VALUE adds', findSelection: () => 0 }),
  }
}

function formatValues({ before, after }: SpecEdit): FormValues {
  const image = imageOf(after)
  const values = listSettingsOf(before).map(setting => [setting.label, setting.format(after)])
  return { [IMAGE.name]: image === imageOf(before) ? removeDigest(image) : image, ...Object.fromEntries(values) }
}

/** Opens the form with the values of a draft. The field of a problem gets the focus. */
export function showEditForm(state: State, draft: EditDraft, problem: EditProblem | null): State {
  const { serviceId, name, before } = draft
  const overlaps = (path: SpecPath) => problem?.path.every((key, index) => key === (path[index] ?? key))
  const focus = listSettingsOf(before).find(({ path }) => overlaps(path))?.label ?? IMAGE.name
  const service = { serviceId, name, spec: before }
  const form = addVariableRows({ kind: 'edit', focus, values: formatValues(draft), service }, draft)
  return focusField(state, form, listEditFields(form).find(field => field.name === focus) ?? IMAGE, problem?.text)
}

/** The operation for the values of the form. */
export function readEditForm(open: EditForm): ProposedEdit | FormError {
  const { spec, ...target } = open.service
  const typed = (open.values[IMAGE.name] ?? '').trim()
  const image = typed === removeDigest(imageOf(spec)) ? acceptValue({ image: '' }) : parseNewImage(typed, imageOf(spec))
  if (!image.ok) return { error: image.error, field: IMAGE.name }
  const form = commitTypedVariables(open)
  if ('error' in form) return form
  const applied = applyTexts(({ label }) => form.values[label] ?? '', listRowChanges(form), spec)
  if ('error' in applied) {
    const { label = '' } = findSettingOfFlag(applied.flag) ?? {}
    return { error: `${label} ${applied.error}`, field: label }
  }
  const revealed = form.variables.filter(row => wasRowRevealed(row) && isRowChanged(form, row)).map(({ name }) => name)
  return { ...createEditOperation(target, spec, applied, image.value), revealed }
}

export const NO_VARIABLE_DIFFERS = 'No variable differs from its present value'

/** The command masks the same values as the rows. `mayRecord`: for a cast, which masks more, and repeats no error. */
export function previewEdit(form: EditForm, mayRecord?: ShowsValue): FormPreview {
  const read = readEditForm(form)
  if ('error' in read) return mayRecord === undefined ? read.error : `${read.field} is not valid yet`
  if (read.image === '' && read.options.length === 0)
    return isEditingVariables(form)
      ? NO_VARIABLE_DIFFERS
      : 'Change a field, or press Enter to look for a new build of this tag. For more settings, use :edit or :update.'
  const unmasked = listUnmaskedNames(form)
  const showsValue: ShowsValue = (name, value) => unmasked.includes(name) && (mayRecord?.(name, value) ?? true)
  return { command: formatUpdateCommand({ ...read, showsValue }, form.service.name, form.service.spec) }
}

/** Includes the variables that are typed, but have no row yet. */
function listUnmaskedNames(open: EditForm): readonly string[] {
  const form = commitTypedVariables(open)
  return 'error' in form ? [] : form.variables.filter(row => !isRowMasked(row)).map(({ name }) => name)
}
