import type { Area } from '../drawing/area.ts'
import type { Card } from '../drawing/card.ts'
import { cardTextWidth, paragraph } from '../drawing/card-text.ts'
import { commandRows, cutRows } from '../drawing/command-rows.ts'
import { BORDER_ROWS } from '../drawing/panel.ts'
import { cutStart, joinRows, type Row, rowWidth, span } from '../drawing/row.ts'
import { GOOD, glyphsOf, KEY, type Looks, PLAIN, QUIET, STRONG, WARNING } from '../drawing/theme.ts'
import { visibleText } from '../drawing/visible-text.ts'
import type { State } from '../state/state.ts'
import type { FormField, FormPrompt } from './form.ts'
import { type FilledForm, fillForm } from './form-keys.ts'

/** The fields of a form, and the docker command for their values. */
export function formCard(state: State, prompt: FormPrompt, body: Area, looks: Looks): Card {
  const filled = fillForm(state, prompt)
  const { definition, fields, values } = filled
  const width = cardTextWidth(body)
  const preview = definition.preview(state, values)
  const lower = [
    ...messageRows(prompt, definition.warn?.(state, values) ?? '', width, looks),
    ...(typeof preview === 'string'
      ? paragraph(preview === prompt.error ? '' : preview, width, looks, QUIET, '  ')
      : commandRows(preview.command, width, looks)),
    ...(definition.explain === undefined ? [] : paragraph(definition.explain(state), width, looks, QUIET, '  ')),
  ]
  const padding = Array.from({ length: MIN_LOWER_ROWS - lower.length }, (): Row => [])
  const rows = [...fields.map(field => fieldRow(field, filled, prompt, width, looks)), ...lower, ...padding]
  return { title: definition.title, rows: cutRows(rows, body.height - BORDER_ROWS) }
}

/** The fields stay in place while the command grows. */
const MIN_LOWER_ROWS = 4

/** A blank row if there is nothing to report. */
function messageRows({ error, form }: FormPrompt, warning: string, width: number, looks: Looks): readonly Row[] {
  const text = error ?? (form.isCopied ? '' : warning)
  if (text !== '') return paragraph(text, width, looks, WARNING, `${glyphsOf(looks).warning} `)
  return [form.isCopied ? [span('  Copied', GOOD)] : []]
}

function fieldRow(field: FormField, filled: FilledForm, prompt: FormPrompt, width: number, looks: Looks): Row {
  const isFocused = field === filled.focused
  const labelWidth = Math.max(...filled.fields.map(({ label }) => label.length)) + 2
  const start = [
    span(isFocused ? `${glyphsOf(looks).pointer} ` : '  ', KEY),
    span(field.label.padEnd(labelWidth), isFocused ? STRONG : PLAIN),
  ]
  const room = width - rowWidth(start, looks)
  const value = filled.values[field.name] ?? ''
  if (field.choices !== undefined) return [...start, ...choiceRow(field.choices, value, room, looks)]
  const text = isFocused ? editedRow(value, prompt.caret ?? value.length, room, looks) : [span(value, STRONG)]
  const gap = ' '.repeat(Math.max(2, HINT_COLUMN - rowWidth(text, looks)))
  const hinted = [...text, span(gap + (field.hint ?? ''), QUIET)]
  return [...start, ...(value === '' || (isFocused && rowWidth(hinted, looks) <= room) ? hinted : text)]
}

const HINT_COLUMN = 22

/** A long text loses its start, so that the caret stays visible. */
const editedRow = (text: string, caret: number, room: number, looks: Looks): Row => [
  span(cutStart(visibleText(text.slice(0, caret), looks.isAscii), room - 1, looks), STRONG),
  span(glyphsOf(looks).caret, KEY),
  span(text.slice(caret), STRONG),
]

/** The chosen value is in brackets. If not all values fit, the others are only counted. */
function choiceRow(choices: readonly string[], chosen: string, room: number, looks: Looks): Row {
  const drawChoice = (choice: string): Row => [
    choice === chosen ? span(`[${choice}]`, KEY) : span(` ${choice} `, QUIET),
  ]
  const all = joinRows(choices.map(drawChoice), span(' '))
  if (rowWidth(all, looks) <= room) return all
  return [...drawChoice(chosen), span(`  ${choices.indexOf(chosen) + 1} of ${choices.length}`, QUIET)]
}
