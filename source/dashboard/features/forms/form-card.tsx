import { Box } from 'ink'
import type { ReactNode } from 'react'
import { NOT_RECORDED } from '../../../swarm/masking/masking.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { cardTextWidth } from '../../components/card-size.ts'
import { useDashboardState, useGlyphs, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Passages, useCountRows } from '../../components/passages.tsx'
import { BLANK_LINE, type Passage } from '../../components/text/passage.ts'
import { joinRows, type Row, span } from '../../components/text/row.ts'
import { KEY, PLAIN, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import type { FormField, FormPrompt } from './form.ts'
import { fillForm } from './form-keys.ts'

/** The fields of a form, and the docker command for their values. */
export function FormCard({ body, prompt }: { readonly body: Area; readonly prompt: FormPrompt }): ReactNode {
  const state = useDashboardState()
  const { definition, fields, values, focused } = fillForm(state, prompt)
  const labelWidth = Math.max(...fields.map(({ label }) => label.length))
  const preview = prompt.form.maskedPreview ?? definition.preview(state, values)
  const room = cardTextWidth(body) - POINTER_COLUMNS - labelWidth - GAP
  const { hint = '' } = focused ?? {}
  // A long list leaves no room for the hint that says how to change it.
  const isHintHidden = useTypesetter().measure(prompt.text + hint) + GAP >= room
  const passages = [
    describeStatus(prompt, definition.warn?.(state, values) ?? '') ??
      (isHintHidden && hint !== '' ? toRemark(hint) : BLANK_LINE),
    typeof preview === 'string' ? toRemark(preview === prompt.error ? '' : preview) : preview,
    ...(definition.explain === undefined ? [] : [toRemark(definition.explain(state))]),
  ]
  const height = body.height - BORDER_ROWS
  const lowerRows = Math.max(MIN_LOWER_ROWS, useCountRows(cardTextWidth(body))(...passages))
  const rows = Math.min(fields.length, Math.max(Math.min(MIN_FIELD_ROWS, height - 1), height - lowerRows))
  // The field below the focus stays visible, which shows that there are more.
  const first = Math.max(0, Math.min(fields.length - rows, fields.indexOf(focused as FormField) + 2 - rows))
  const position = rows < fields.length ? `${first + 1}-${first + rows} of ${fields.length}` : ''
  return (
    <Card body={body} title={definition.title} position={position}>
      {fields.slice(first, first + rows).map(field => (
        <Field
          key={field.name}
          field={field}
          value={values[field.name] ?? ''}
          prompt={field === focused ? prompt : null}
          labelWidth={labelWidth}
        />
      ))}
      <Box flexDirection="column" minHeight={MIN_LOWER_ROWS}>
        <Passages passages={passages} maxRows={height - rows} />
      </Box>
    </Card>
  )
}

/** The fields stay in place while the command grows. */
const MIN_LOWER_ROWS = 4
/** A longer form scrolls to make room for its command. */
const MIN_FIELD_ROWS = 6

const toRemark = (text: string): Passage => ({ text, look: QUIET, sign: '  ' })

/** `null` if there is nothing to report. */
function describeStatus({ error, form }: FormPrompt, warning: string): Passage | null {
  const text = error ?? (form.copyNote === undefined ? warning : '')
  if (text !== '') return { text, look: WARNING, sign: '▲ ' }
  return form.copyNote === undefined ? null : { text: form.copyNote, sign: '  ' }
}

type FieldProps = {
  readonly field: FormField
  readonly value: string
  /** Null if another field has the focus. */
  readonly prompt: FormPrompt | null
  readonly labelWidth: number
}

function Field({ field, value, prompt, labelWidth }: FieldProps): ReactNode {
  const { pointer } = useGlyphs()
  const room = useWidth() - POINTER_COLUMNS - labelWidth - GAP
  const isChanged = field.initial !== undefined && value !== NOT_RECORDED && value.trim() !== field.initial.trim()
  const labelLook = prompt === null ? PLAIN : STRONG
  return (
    <Box>
      <Box width={POINTER_COLUMNS}>{prompt !== null && <Line look={KEY}>{pointer}</Line>}</Box>
      <Box width={labelWidth + GAP}>
        <Line>{[span(field.label, labelLook), span(isChanged ? '*' : '', KEY)]}</Line>
      </Box>
      {field.choices === undefined ? (
        <TextValue value={value} prompt={prompt} hint={field.hint ?? ''} width={room} />
      ) : (
        <Choices choices={field.choices} chosen={value} width={room} />
      )}
    </Box>
  )
}

const POINTER_COLUMNS = 2
const GAP = 2

type TextValueProps = Pick<FieldProps, 'value' | 'prompt'> & { readonly hint: string; readonly width: number }

/**
 * An empty field shows its hint. So does the field in focus, if there is room. A long text loses its start, so that the
 * caret stays visible.
 */
function TextValue({ value, prompt, hint, width }: TextValueProps): ReactNode {
  const { measure, keepEnd, glyphs } = useTypesetter()
  const { caret = value.length, selectionStart = caret } = prompt ?? {}
  const before = keepEnd(value.slice(0, caret), width - 1)
  const unselected = Math.max(0, before.length - (caret - selectionStart))
  const text =
    prompt === null
      ? [span(value, STRONG)]
      : [
          span(before.slice(0, unselected), STRONG),
          span(before.slice(unselected), { ...STRONG, inverse: true }),
          span(glyphs.caret, KEY),
          span(value.slice(caret), STRONG),
        ]
  const hinted = [...text, span(' '.repeat(Math.max(GAP, HINT_COLUMN - measure(text))) + hint, QUIET)]
  return <Line width={width}>{value === '' || (prompt !== null && measure(hinted) <= width) ? hinted : text}</Line>
}

const HINT_COLUMN = 22

type ChoicesProps = { readonly choices: readonly string[]; readonly chosen: string; readonly width: number }

/** The chosen value is in brackets. If not all values fit, the others are only counted. */
function Choices({ choices, chosen, width }: ChoicesProps): ReactNode {
  const { measure } = useTypesetter()
  const rowOf = (choice: string): Row => [choice === chosen ? span(`[${choice}]`, KEY) : span(` ${choice} `, QUIET)]
  const all = joinRows(choices.map(rowOf), span(' '))
  const counted = [...rowOf(chosen), span(`  ${choices.indexOf(chosen) + 1} of ${choices.length}`, QUIET)]
  return <Line width={width}>{measure(all) <= width ? all : counted}</Line>
}
