import type { KeyHint } from '../../components/key-hints.tsx'
import { withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FormValues, HiddenForm, OpenForm } from '../../state/form.ts'
import { formatKey } from '../../state/key-groups.ts'
import type { State } from '../../state/state.ts'
import { editLine } from '../navigation/line-edit.ts'
import {
  FOCUS_STEPS,
  type FormDefinition,
  type FormField,
  type FormPrompt,
  findNextField,
  focusField,
  readValues,
  showForm,
} from './form.ts'

/** The open form with its present fields and values. */
export type FilledForm = {
  readonly definition: FormDefinition
  readonly fields: readonly FormField[]
  readonly focused: FormField | undefined
  readonly values: FormValues
  readonly isCopyOnly: boolean
}

export function fillForm(state: State, prompt: FormPrompt, definition: FormDefinition): FilledForm {
  const fields = definition.listFields(state)
  return {
    definition,
    fields,
    focused: fields.find(({ name }) => name === prompt.form.focus) ?? fields[0],
    values: readValues(prompt, fields),
    isCopyOnly: definition.isCopyOnly?.(state) === true,
  }
}

/** Handles a key in a form. `null` if the key edits the text of the field. */
export function pressFormKey(
  state: State,
  prompt: FormPrompt,
  definition: FormDefinition,
  key: string,
  isBatched: boolean,
): Step | null {
  const hidden =
    'hiddenText' in prompt.form ? pressHiddenKey(state, prompt.form, key, isBatched && !definition.isComplete) : null
  if (hidden !== null) return stay(hidden)
  const filled = fillForm(state, prompt, definition)
  const { fields, focused, values, isCopyOnly } = filled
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
export function pasteIntoForm(
  state: State,
  prompt: FormPrompt,
  definition: FormDefinition,
  text: string,
): State | null {
  if ('hiddenText' in prompt.form) return pasteHiddenText(state, prompt.form, text)
  const { focused } = fillForm(state, prompt, definition)
  return focused?.choices === undefined ? (definition.paste?.(state, text) ?? null) : state
}

/** Letters are text in a form. */
const COPY_KEY = 'ctrl+y'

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

/** The keys for the last row of the form's card. */
export function listFormKeys(state: State, prompt: FormPrompt, definition: FormDefinition): readonly KeyHint[] {
  const { fields, focused, isCopyOnly } = fillForm(state, prompt, definition)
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

/**
 * Edits the hidden text at its end. `null` for the keys that close the form. `isBatched`: the key may be pasted by a
 * terminal that does not mark pastes. A line break must then not submit the form, or the next lines would run as keys.
 */
function pressHiddenKey(state: State, form: HiddenForm, key: string, isBatched: boolean): State | null {
  const { hiddenText: text } = form
  if (isBatched && (key === 'enter' || key === 'tab')) return pasteHiddenText(state, form, key === 'tab' ? '\t' : '\n')
  if (key === 'enter' || key === 'esc') return null
  return showForm(state, { ...form, hiddenText: editLine({ text, caret: text.length }, key)?.text ?? text })
}

/** Terminals send a pasted line feed as a carriage return. */
const pasteHiddenText = (state: State, form: HiddenForm, text: string): State =>
  showForm(state, { ...form, hiddenText: form.hiddenText + text.replace(/\r(?!\n)/g, '\n') })
