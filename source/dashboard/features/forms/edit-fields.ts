import { findTagStart, parseNewImage } from '../../../operations/change-image.ts'
import { createEditOperation, type ProposedEdit } from '../../../operations/edit-service.ts'
import type { EditProblem } from '../../../operations/service-edit/check-edit.ts'
import type { SpecEdit, SpecPath } from '../../../operations/service-edit/merge-specs.ts'
import { findSettingOfFlag, listSettingsOf } from '../../../operations/service-edit/settings.ts'
import { applyTexts, formatUpdateCommand, imageOf } from '../../../operations/service-edit/update-flags.ts'
import { acceptValue } from '../../../operations/values/typed-value.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import { removeDigest } from '../../../swarm/rules/images.ts'
import type { EditDraft, FormPreview, FormService, FormValues } from '../../state/form.ts'
import type { State } from '../../state/state.ts'
import { type FormError, type FormField, type FormPrompt, selectText, showForm } from './form.ts'

/** The fields of the form for an existing service are named by their labels. */
const IMAGE_FIELD = 'Image'

export function listEditFields(spec: ApiServiceSpec): readonly FormField[] {
  const values = formatValues({ before: spec, after: spec })
  const fields = [
    { label: IMAGE_FIELD, hint: '', findSelection: findTagStart },
    ...listSettingsOf(spec).map(({ label, hint, choices, isList }) => ({
      label,
      hint,
      ...(choices !== undefined && { choices: [...new Set([...choices, values[label] ?? ''])] }),
      ...(choices === undefined && !isList && { findSelection: () => 0 }),
    })),
  ]
  return fields.map(field => ({ ...field, name: field.label, initial: values[field.label] ?? '' }))
}

function formatValues(edit: SpecEdit): FormValues {
  const image = imageOf(edit.after)
  const values = listSettingsOf(edit.before).map(setting => [setting.label, setting.format(edit)])
  return { [IMAGE_FIELD]: image === imageOf(edit.before) ? removeDigest(image) : image, ...Object.fromEntries(values) }
}

/** Opens the form with the values of an edit. The field of a problem gets the focus. */
export function showEditForm(
  state: State,
  { serviceId, name, before, after }: EditDraft,
  problem: EditProblem | null,
): State {
  const overlaps = (path: SpecPath) => problem?.path.every((key, index) => key === (path[index] ?? key))
  const focus = listSettingsOf(before).find(({ path }) => overlaps(path))?.label ?? IMAGE_FIELD
  const values = formatValues({ before, after })
  const form = { kind: 'edit', focus, values, service: { serviceId, name, spec: before } } as const
  return selectText(showForm(state, form, problem?.text), listEditFields(before))
}

/** The operation for the values of the form. */
export function readEditForm({ spec, ...target }: FormService, values: FormValues): ProposedEdit | FormError {
  const typed = (values[IMAGE_FIELD] ?? '').trim()
  const image = typed === removeDigest(imageOf(spec)) ? acceptValue({ image: '' }) : parseNewImage(typed, imageOf(spec))
  if (!image.ok) return { error: image.error, field: IMAGE_FIELD }
  const applied = applyTexts(({ label }) => values[label] ?? '', spec)
  if (!('error' in applied)) return createEditOperation(target, spec, applied, image.value)
  const { label = '' } = findSettingOfFlag(applied.flag) ?? {}
  return { error: `${label} ${applied.error}`, field: label }
}

/** The same for an open form, with the text that is being typed. */
export const readEditPrompt = (service: FormService, { form, text }: FormPrompt): ProposedEdit | FormError =>
  readEditForm(service, { ...form.values, [form.focus]: text })

export function previewEdit(service: FormService, read: ProposedEdit | FormError, showsValues: boolean): FormPreview {
  if ('error' in read) return showsValues ? read.error : `${read.field} is not valid yet`
  if (read.image === '' && read.options.length === 0)
    return 'Change a field, or press Enter to look for a new build of this tag. For more settings, use :edit or :update.'
  return { command: formatUpdateCommand({ ...read, showsValues }, service.name, service.spec) }
}
