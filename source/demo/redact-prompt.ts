import { previewEdit } from '../dashboard/features/edit/edit-fields.ts'
import {
  findFocusedRow,
  isRowAltered,
  isRowChanged,
  isRowMasked,
  maskRow,
  VARIABLES_FIELD,
  valueOfRow,
  wasRowRevealed,
  withRow,
} from '../dashboard/features/edit/variable-rows.ts'
import { withTypedText } from '../dashboard/features/forms/form.ts'
import { cutPossiblePassword, findCommands, splitCommandLine } from '../dashboard/input/commands.ts'
import { isTyping } from '../dashboard/input/key-press.ts'
import type { EditForm, FormValues, VariableRow } from '../dashboard/state/form.ts'
import type { Prompt, State } from '../dashboard/state/state.ts'
import type { ShowsValue } from '../operations/service-edit/update-command.ts'
import { hasSecretPart } from '../swarm/masking/mask-text.ts'
import { MASK, NOT_RECORDED } from '../swarm/masking/masking.ts'

/**
 * Hides the arguments of programs while the user types them. Any of them can be a password, and the words that would
 * show this may come later, as in `echo … | docker login`.
 */
export function redactPrompt(prompt: Prompt): Prompt {
  const { form } = prompt
  if (form?.kind === 'edit') return redactVariables(prompt, withTypedText(form, prompt.text))
  if (form?.values.COMMAND === undefined && form?.focus !== 'COMMAND')
    return prompt.kind === 'command' ? withText(prompt, redactCommandLine(prompt.text)) : prompt
  const values = { ...form.values, COMMAND: keepStart(form.values.COMMAND ?? '', PROGRAM) }
  const text = form.focus === 'COMMAND' ? keepStart(prompt.text, PROGRAM) : prompt.text
  return withText({ ...prompt, form: { ...form, values } }, text)
}

/** The command of an edit is made before its fields are masked, because a mask would count as a changed value. */
const fixPreview = (form: EditForm, mayRecord: ShowsValue): EditForm => ({
  ...form,
  maskedPreview: form.maskedPreview ?? previewEdit(form, mayRecord),
})

/** Leaves out the variables of the form, with their names. */
function redactVariables(prompt: Prompt, form: EditForm): Prompt {
  const focus = findFocusedRow(form) === undefined ? form.focus : VARIABLES_FIELD
  const values = { ...form.values, [VARIABLES_FIELD]: NOT_RECORDED }
  const redacted = { ...prompt, form: { ...fixPreview(form, () => false), focus, values, variables: [] } }
  if (focus !== VARIABLES_FIELD) return redacted
  return withText({ ...redacted, ...(prompt.error !== undefined && { error: NOT_RECORDED }) }, NOT_RECORDED)
}

/** Masks the variables that the user has revealed, and typed passwords. `mask`: finds those in an unfinished text. */
export function maskVariableRows(prompt: Prompt, mask: (text: string) => string): Prompt {
  if (prompt.form?.kind !== 'edit') return prompt
  const open = withTypedText(prompt.form, prompt.text)
  const mayRecord: ShowsValue = (name, value) =>
    !open.variables.some(row => row.name === name && wasRowRevealed(row)) &&
    !hasSecretPart(name, value) &&
    mask(value) === value
  const cover = (row: VariableRow): string => (isRowChanged(open, row) ? MASK : '')
  const form = open.variables
    .filter(row => isRowMasked(row) || !mayRecord(row.name, valueOfRow(open, row)))
    .reduce(
      (next, row) =>
        withRow(
          next,
          {
            ...maskRow(row),
            stored: row.stored && '',
            alteredValue: isRowAltered(open, row) ? cover(row) : null,
          },
          cover(row),
        ),
      fixPreview(open, mayRecord),
    )
  // A password without quotes can go on after a space.
  const typed = mask(form.values[VARIABLES_FIELD] ?? '').replace(/(?<=•) .*/s, '')
  const values: FormValues = { ...form.values, [VARIABLES_FIELD]: typed }
  return withText({ ...prompt, form: { ...form, values } }, values[form.focus] ?? '')
}

function redactCommandLine(text: string): string {
  const start = cutPossiblePassword(text)
  if (start !== text) return start + MASK
  const { word, argument, argumentAt } = splitCommandLine(text)
  const [command, other] = findCommands(word)
  // A mistyped command may be one of these.
  const visible = command === undefined || other !== undefined ? NOTHING : VISIBLE_STARTS[command.name]
  return argumentAt === null || visible === undefined ? text : text.slice(0, argumentAt) + keepStart(argument, visible)
}

const NOTHING = /^/
const PROGRAM = /^\s*(?:@?[\w./+-]+(?:\s+|$))?/

const VISIBLE_STARTS: Readonly<Record<string, RegExp>> = {
  exec: /^\S*\s*(?:--(?:\s+|$))?(?:[\w./+-]+(?:\s+|$))?/,
  plan: /^(?:--(?:\s+|$))?(?:docker(?: +[a-z]+){0,2}(?:\s+|$)|[\w./+-]+(?:\s+|$))?/,
  maintenance: /^(?:\w\S*\s*)?(?:--reboot\s*)?(?:--(?:if)?(?:\s+|$)(?:@?[\w./+-]+(?:\s+|$))?)?/,
  create: NOTHING,
  update: /^(?:\w[\w.-]*(?:\s+|$))?/,
}

export const redactArguments = (command: string): string => keepStart(command, PROGRAM)

function keepStart(text: string, visible: RegExp): string {
  const [start = ''] = visible.exec(text) ?? []
  return start === text ? text : start + MASK
}

/** The caret, the selection and the completions belong to the old text. */
function withText(prompt: Prompt, text: string): Prompt {
  const { caret: _, selectionStart: __, completion: ___, ...rest } = prompt
  return text === prompt.text ? prompt : { ...rest, text }
}

/**
 * Whether a cast stores this key. Text for a field or for a shell is left out, because it can be a password.
 * `state`: before the key. `mayBeText`: the key goes to a shell, or arrived with others, as pasted text does.
 */
export function isKeyStored(state: State, key: string, mayBeText: boolean): boolean {
  const editsText = /^(?:(?:alt\+)?.|space|backspace)$/su.test(key)
  return !editsText || !(mayBeText || state.ui.nodeCall !== null || isTyping(state))
}
