import type { KeyHint } from '../../components/key-hints.tsx'
import { withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FormValues, HiddenForm, OpenForm } from '../../state/form.ts'
import { formatKey } from '../../state/key-groups.ts'
import type { State } from '../../state/state.ts'
import { createContentForm, pasteHiddenText, pressHiddenKey } from './content-form.ts'
import { createEditForm } from './edit-form.ts'
import {
  FOCUS_STEPS,
  type FormDefinition,
  type FormField,
  type FormPrompt,
  findNextField,
  focusField,
  readValues,
  showForm,
  withTypedText,
} from './form.ts'
import { INIT_FORM } from './init-form.ts'
import { JOIN_FORM } from './join-form.ts'
import { PROMOTE_FORM } from './promote-form.ts'
import { SERVICE_FORM } from './service-form.ts'
import { createUnlockForm, findUnlockKey } from './unlock-form.ts'

const FORMS: Readonly<Record<Exclude<OpenForm['kind'], 'edit' | 'content' | 'unlock'>, FormDefinition>> = {
  service: SERVICE_FORM,
  init: INIT_FORM,
  join: JOIN_FORM,
  promote: PROMOTE_FORM,
}

/** The open form with its present fields and values. */
export type FilledForm = {
  readonly definition: FormDefinition
  readonly fields: readonly FormField[]
  readonly focused: FormField | undefined
  readonly values: FormValues
  readonly isCopyOnly: boolean
}

export function fillForm(state: State, prompt: FormPrompt): FilledForm {
  const definition = findDefinition(prompt)
  const fields = definition.listFields(state)
  return {
    definition,
    fields,
    focused: fields.find(({ name }) => name === prompt.form.focus) ?? fields[0],
    values: readValues(prompt, fields),
    isCopyOnly: definition.isCopyOnly?.(state) === true,
  }
}

function findDefinition({ form, text }: FormPrompt): FormDefinition {
  if (form.kind === 'content') return createContentForm(form)
  if (form.kind === 'unlock') return createUnlockForm(form)
  return form.kind === 'edit' ? createEditForm(withTypedText(form, text)) : FORMS[form.kind]
}

/** Handles a key in a form. `null` if the key edits the text of the field. */
export function pressFormKey(state: State, prompt: FormPrompt, key: string, isBatched: boolean): Step | null {
  const hidden =
    'hiddenText' in prompt.form ? pressHiddenKey(state, prompt.form, key, isBatched && !isComplete(prompt.form)) : null
  if (hidden !== null) return stay(hidden)
  const filled = fillForm(state, prompt)
  const { definition, fields, focused, values, isCopyOnly } = filled
  const form = { ...prompt.form, values }
  const own = definition.pressKey?.(state, key) ?? null
  if (own !== null) return stay(own)
  if (key === 'esc' || (isCopyOnly && key === 'q'))
    return stay(withNavigation(definition.cancel?.(state) ?? state, { prompt: null }))
  if (key === COPY_KEY || (isCopyOnly && (key === 'enter' || key === 'c'))) return copyCommand(state, form, filled)
  if (key === 'enter') return submit(state, form, filled)
  const next = findNextField(fields, focused?.name ?? '', key)
  if (next !== null) return stay(focusField(state, form, next))
  const focusStep = FOCUS_STEPS.get(key)
  if (focused?.choices === undefined) return focusStep === undefined ? null : stay(state)
  const choice = findNeighbour(focused.choices, values[focused.name], focusStep ?? CHOICE_STEPS.get(key) ?? 0)
  return stay(showForm(state, { ...form, focus: focused.name, values: { ...values, [focused.name]: choice ?? '' } }))
}

/** Handles pasted text in a form. `null` if it is inserted into the field as one line. */
export function pasteIntoForm(state: State, prompt: FormPrompt, text: string): State | null {
  if ('hiddenText' in prompt.form) return pasteHiddenText(state, prompt.form, text)
  const { definition, focused } = fillForm(state, prompt)
  return focused?.choices === undefined ? (definition.paste?.(state, text) ?? null) : state
}

/** A password manager types the unlock key and Enter at once. */
const isComplete = ({ kind, hiddenText }: HiddenForm): boolean =>
  kind === 'unlock' && findUnlockKey(hiddenText) === hiddenText

/** Letters are text in a form. */
export const COPY_KEY = 'ctrl+y'

const CHOICE_STEPS = new Map(Object.entries({ right: 1, l: 1, space: 1, left: -1, h: -1 }))

const findNeighbour = <T>(items: readonly T[], item: T | undefined, step: number): T | undefined =>
  items.at((items.indexOf(item as T) + step) % items.length)

function submit(state: State, form: OpenForm, { definition, values }: FilledForm): Step {
  const result = definition.submit(withNavigation(state, { prompt: null }), values)
  if (!('error' in result)) return result
  return stay(showForm(state, { ...form, focus: result.field ?? form.focus }, result.error))
}

/** The form stays open: not every terminal has a clipboard, so the user may have to select the command. */
function copyCommand(state: State, form: OpenForm, { definition, values }: FilledForm): Step {
  const preview = definition.preview(state, values)
  if (typeof preview === 'string') return stay(showForm(state, form, 'There is no command to copy yet'))
  return { state: showForm(state, form), effects: [{ kind: 'copy', text: preview.command, notice: null }] }
}

/** The keys for the last line of the screen. */
export function listFormKeys(state: State, prompt: FormPrompt): readonly KeyHint[] {
  const { definition, fields, focused, isCopyOnly } = fillForm(state, prompt)
  return [
    ['Enter', isCopyOnly ? 'copy' : (definition.submitLabel ?? 'continue')],
    ...((focused?.choices?.length ?? 0) > 1 ? [['← →', 'choose'] as const] : []),
    ...(fields.length > 1 ? [['Tab', 'next field'] as const] : []),
    ...(focused?.choices === undefined ? (definition.keys ?? []) : []),
    ...(isCopyOnly || definition.hasCommand === false || focused?.isItem
      ? []
      : [[formatKey(COPY_KEY), 'copy'] as const]),
    ['Esc', isCopyOnly ? 'close' : (definition.cancelLabel ?? 'cancel')],
  ]
}
