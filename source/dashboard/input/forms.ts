import { createEditForm } from '../features/edit/edit-form.ts'
import { type FormDefinition, type FormPrompt, withTypedText } from '../features/forms/form.ts'
import { createUnlockForm } from '../features/maintenance/unlock-form.ts'
import { INIT_FORM } from '../features/membership/init-form.ts'
import { JOIN_FORM } from '../features/membership/join-form.ts'
import { PROMOTE_FORM } from '../features/membership/promote-form.ts'
import { SERVICE_FORM } from '../features/new-service/service-form.ts'
import { createContentForm } from '../features/secrets/content-form.ts'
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
