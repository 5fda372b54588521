import { previewEdit, readEditPrompt } from '../dashboard/features/forms/edit-fields.ts'
import type { FormPrompt } from '../dashboard/features/forms/form.ts'
import { cutPossiblePassword, findCommands, splitCommandLine } from '../dashboard/input/commands.ts'
import { isTyping } from '../dashboard/input/key-press.ts'
import type { Prompt, State } from '../dashboard/state/state.ts'
import { VARIABLES } from '../operations/service-edit/settings.ts'
import { MASK, NOT_RECORDED } from '../swarm/masking/masking.ts'

/**
 * Hides the arguments of programs while the user types them. Any of them can be a password, and the words that would
 * show this may come later, as in `echo … | docker login`.
 */
export function redactPrompt(prompt: Prompt): Prompt {
  const { form } = prompt
  if (form?.kind === 'edit') return redactVariables(fixPreview({ ...prompt, form }))
  if (form?.values.COMMAND === undefined && form?.focus !== 'COMMAND')
    return prompt.kind === 'command' ? withText(prompt, redactCommandLine(prompt.text)) : prompt
  const values = { ...form.values, COMMAND: keepStart(form.values.COMMAND ?? '', PROGRAM) }
  const text = form.focus === 'COMMAND' ? keepStart(prompt.text, PROGRAM) : prompt.text
  return withText({ ...prompt, form: { ...form, values } }, text)
}

/** The command of an edit is made before its fields are masked, because a mask would count as a changed value. */
export function fixPreview(prompt: FormPrompt): FormPrompt {
  const { form } = prompt
  if (form.kind !== 'edit' || form.maskedPreview !== undefined) return prompt
  const maskedPreview = previewEdit(form.service, readEditPrompt(form.service, prompt), false)
  return { ...prompt, form: { ...form, maskedPreview } }
}

function redactVariables(prompt: FormPrompt): Prompt {
  const { form } = prompt
  const values = { ...form.values, [VARIABLES.label]: NOT_RECORDED }
  const redacted = { ...prompt, form: { ...form, values } }
  if (form.focus !== VARIABLES.label) return redacted
  return withText({ ...redacted, ...(prompt.error !== undefined && { error: NOT_RECORDED }) }, NOT_RECORDED)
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
