import type { KeyHint } from '../../components/key-hints.tsx'
import { withNavigation } from '../../state/change-state.ts'
import type { Step } from '../../state/effect.ts'
import type { FormPreview, FormValues, OpenForm } from '../../state/form.ts'
import type { Prompt, State } from '../../state/state.ts'

/** Defines a form: its fields, the docker command for their values, and what Enter does. */
export type FormDefinition = {
  readonly title: string
  /** The label of Enter. Omitted if a question follows. */
  readonly submitLabel?: string
  /** The label of Esc, while `pressKey` handles it. */
  readonly cancelLabel?: string
  /** Omitted: the preview is a command that the user can copy. */
  readonly hasCommand?: false
  /** The hidden text needs no more lines, so Enter submits it even if it arrives together with the text. */
  readonly isComplete?: boolean
  readonly listFields: (state: State) => readonly FormField[]
  readonly preview: (state: State, values: FormValues) => FormPreview
  /** A sentence below the command. */
  readonly explain?: (state: State) => string
  /** A warning that no question will show; `''` if there is none. */
  readonly warn?: (state: State, values: FormValues) => string
  /** A lasting harm that no question will show; `''` if there is none. It hides the warning. */
  readonly warnOfDanger?: (state: State, values: FormValues) => string
  /** Whether Enter copies the command instead of calling `submit`. */
  readonly isCopyOnly?: (state: State) => boolean
  /** Handles a key that only this form has. `null` for other keys. */
  readonly pressKey?: (state: State, key: string) => State | null
  /** Those keys, for the last line of the screen. */
  readonly keys?: readonly KeyHint[]
  /** Handles pasted text. `null` if it is inserted into the field as one line. */
  readonly paste?: (state: State, text: string) => State | null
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
  /** Marks a setting whose value differs from the present one. */
  readonly isChanged?: boolean
  /** The length of the list below this field, with the items that a search hides. A form has at most one list. */
  readonly itemCount?: number
  /** A row of that list. The arrow keys reach it, and Tab skips it. */
  readonly isItem?: true
  /** Shown instead of the value. */
  readonly cover?: string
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

/** Gives a field the focus, and selects its text if the field asks for that. */
export function focusField(state: State, form: OpenForm, { name, findSelection }: FormField, error?: string): State {
  const shown = showForm(state, { ...form, focus: name }, error)
  const { prompt } = shown.ui.navigation
  return prompt === null || findSelection === undefined
    ? shown
    : withNavigation(shown, { prompt: { ...prompt, selectionStart: findSelection(prompt.text) } })
}

/** The field to which a key moves the focus. `null` if the key does not move it. */
export function findNextField(fields: readonly FormField[], focus: string, key: string): FormField | null {
  const step = FOCUS_STEPS.get(key)
  if (step === undefined || fields.length < 2) return null
  const stops = key.endsWith('tab') ? fields.filter(({ name, isItem }) => !isItem || name === focus) : fields
  const index = stops.findIndex(({ name }) => name === focus) + step
  const isPage = Math.abs(step) > 1
  return stops.at(isPage ? Math.max(0, Math.min(stops.length - 1, index)) : index % stops.length) ?? null
}

export const FOCUS_STEPS: ReadonlyMap<string, number> = new Map(
  Object.entries({ tab: 1, down: 1, 'shift+tab': -1, up: -1, pagedown: 8, pageup: -8 }),
)

/** The form with the text that is being typed. */
export const withTypedText = <Form extends OpenForm>(form: Form, text: string): Form => ({
  ...form,
  values: { ...form.values, [form.focus]: text },
})

/** The values of all fields. A choice that is no longer offered becomes the first one. */
export function readValues({ form, text }: FormPrompt, fields: readonly FormField[]): FormValues {
  const values = fields.map(({ name, choices }) => {
    const value = name === form.focus ? text : (form.values[name] ?? '')
    return [name, choices === undefined || choices.includes(value) ? value : (choices[0] ?? '')]
  })
  return { ...form.values, ...Object.fromEntries(values) }
}
