import { withNavigation } from '../../state/change-state.ts'
import type { Step } from '../../state/effect.ts'
import type { FormPreview, FormValues, OpenForm } from '../../state/form.ts'
import type { Prompt, State } from '../../state/state.ts'

/** Defines a form: its fields, the docker command for their values, and what Enter does. */
export type FormDefinition = {
  readonly title: string
  /** The label of Enter. Omitted if a question follows. */
  readonly submitLabel?: string
  /** Omitted: the preview is a command that the user can copy. */
  readonly hasCommand?: false
  readonly listFields: (state: State) => readonly FormField[]
  readonly preview: (state: State, values: FormValues) => FormPreview
  /** A sentence below the command. */
  readonly explain?: (state: State) => string
  /** A warning that no question will show; `''` if there is none. */
  readonly warn?: (state: State, values: FormValues) => string
  /** Whether Enter copies the command instead of calling `submit`. */
  readonly isCopyOnly?: (state: State) => boolean
  /** Handles a key that only this form has. `null` for other keys. */
  readonly pressKey?: (state: State, values: FormValues, key: string) => Step | null
  /** Drops the draft of the form, after Esc. */
  readonly cancel?: (state: State) => State
  /** `state` has the form closed. After an error, the form stays open. */
  readonly submit: (state: State, values: FormValues) => Step | FormError
}

/** `hint`: shown beside a text field. `choices`: the values of a field that takes no text; the first is the default. */
export type FormField = {
  readonly name: string
  readonly label: string
  readonly hint?: string
  readonly choices?: readonly string[]
  /** The present value of a setting. The field is marked if it has another. */
  readonly initial?: string
  /** When the field gets the focus, its text is selected from this index, so that typing replaces it. */
  readonly findSelection?: (text: string) => number
}

/** `field`: gets the focus. Omitted if the error is not about one field. */
export type FormError = { readonly error: string; readonly field?: string }

export type FormPrompt = Prompt & { readonly form: OpenForm }

export const isFormPrompt = (prompt: Prompt | null): prompt is FormPrompt => prompt?.form !== undefined

/** Opens a form, or moves its focus. */
export function showForm(state: State, form: OpenForm, error?: string): State {
  const text = form.values[form.focus] ?? ''
  return withNavigation(state, {
    prompt: { kind: 'form', text, form: withoutCopyNote(form), ...(error !== undefined && { error }) },
  })
}

export const withoutCopyNote = ({ copyNote: _, ...form }: OpenForm): OpenForm => form

/** Selects the text of the field in focus, if the field asks for that. */
export function selectText(state: State, fields: readonly FormField[]): State {
  const { prompt } = state.ui.navigation
  const findSelection = fields.find(({ name }) => name === prompt?.form?.focus)?.findSelection
  return prompt === null || findSelection === undefined
    ? state
    : withNavigation(state, { prompt: { ...prompt, selectionStart: findSelection(prompt.text) } })
}

/** The values of all fields. A choice that is no longer offered becomes the first one. */
export function readValues({ form, text }: FormPrompt, fields: readonly FormField[]): FormValues {
  const values = fields.map(({ name, choices }) => {
    const value = name === form.focus ? text : (form.values[name] ?? '')
    return [name, choices === undefined || choices.includes(value) ? value : (choices[0] ?? '')]
  })
  return Object.fromEntries(values)
}
