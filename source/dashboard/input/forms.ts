import { createContentForm } from '../features/forms/content-form.ts'
import { createEditForm } from '../features/forms/edit-form.ts'
import { type FormDefinition, type FormPrompt, withTypedText } from '../features/forms/form.ts'
import { INIT_FORM } from '../features/forms/init-form.ts'
import { JOIN_FORM } from '../features/forms/join-form.ts'
import { PROMOTE_FORM } from '../features/forms/promote-form.ts'
import { SERVICE_FORM } from '../features/forms/service-form.ts'
import { createUnlockForm } from '../features/forms/unlock-form.ts'
import type { OpenForm } from '../state/form.ts'

const FORMS: Readonly<Record<Exclude<OpenForm['kind'], 'edit' | 'content' | 'unlock'>, FormDefinition>> = {
  service: SERVICE_FORM,
  init: INIT_FORM,
  join: JOIN_FORM,
  promote: PROMOTE_FORM,
}

export function findFormDefinition({ form, text }: FormPrompt): FormDefinition {
  if (form.kind === 'content') return createContentForm(form)
  if (form.kind === 'unlock') return createUnlockForm(form)
  return form.kind === 'edit' ? createEditForm(withTypedText(form, text)) : FORMS[form.kind]
}
