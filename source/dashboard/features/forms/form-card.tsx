import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { useDashboardState, useGlyphs, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Passages } from '../../components/passages.tsx'
import { BLANK_LINE, type Passage } from '../../components/text/passage.ts'
import { joinRows, type Row, span } from '../../components/text/row.ts'
import { GOOD, KEY, PLAIN, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import type { FormField, FormPrompt } from './form.ts'
import { fillForm } from './form-keys.ts'

/** The fields of a form, and the docker command for their values. */
export function FormCard({ body, prompt }: { readonly body: Area; readonly prompt: FormPrompt }): ReactNode {
  const state = useDashboardState()
  const { definition, fields, values, focused } = fillForm(state, prompt)
  const labelWidth = Math.max(...fields.map(({ label }) => label.length))
  const preview = definition.preview(state, values)
  const passages = [
    describeStatus(prompt, definition.warn?.(state, values) ?? ''),
    typeof preview === 'string' ? toRemark(preview === prompt.error ? '' : preview) : preview,
    ...(definition.explain === undefined ? [] : [toRemark(definition.explain(state))]),
  ]
  return (
    <Card body={body} title={definition.title}>
      {fields.map(field => {
        const value = values[field.name] ?? ''
        const caret = field === focused ? (prompt.caret ?? value.length) : null
        return <Field key={field.name} field={field} value={value} caret={caret} labelWidth={labelWidth} />
      })}
      <Box flexDirection="column" minHeight={MIN_LOWER_ROWS}>
        <Passages passages={passages} maxRows={body.height - BORDER_ROWS - fields.length} />
      </Box>
    </Card>
  )
}

/** The fields stay in place while the command grows. */
const MIN_LOWER_ROWS = 4

const toRemark = (text: string): Passage => ({ text, look: QUIET, sign: '  ' })

/** A blank line if there is nothing to report. */
function describeStatus({ error, form }: FormPrompt, warning: string): Passage {
  const text = error ?? (form.isCopied ? '' : warning)
  if (text !== '') return { text, look: WARNING, sign: '▲ ' }
  return form.isCopied ? { text: 'Copied', look: GOOD, sign: '  ' } : BLANK_LINE
}

type FieldProps = {
  readonly field: FormField
  readonly value: string
  /** Null if another field has the focus. */
  readonly caret: number | null
  readonly labelWidth: number
}

function Field({ field, value, caret, labelWidth }: FieldProps): ReactNode {
  const { pointer } = useGlyphs()
  const room = useWidth() - POINTER_COLUMNS - labelWidth - GAP
  return (
    <Box>
      <Box width={POINTER_COLUMNS}>{caret !== null && <Line look={KEY}>{pointer}</Line>}</Box>
      <Box width={labelWidth + GAP}>
        <Line look={caret === null ? PLAIN : STRONG}>{field.label}</Line>
      </Box>
      {field.choices === undefined ? (
        <TextValue value={value} caret={caret} hint={field.hint ?? ''} width={room} />
      ) : (
        <Choices choices={field.choices} chosen={value} width={room} />
      )}
    </Box>
  )
}

const POINTER_COLUMNS = 2
const GAP = 2

type TextValueProps = Pick<FieldProps, 'value' | 'caret'> & { readonly hint: string; readonly width: number }

/**
 * An empty field shows its hint. So does the field in focus, if there is room. A long text loses its start, so that the
 * caret stays visible.
 */
function TextValue({ value, caret, hint, width }: TextValueProps): ReactNode {
  const { measure, keepEnd, glyphs } = useTypesetter()
  const text =
    caret === null
      ? [span(value, STRONG)]
      : [
          span(keepEnd(value.slice(0, caret), width - 1), STRONG),
          span(glyphs.caret, KEY),
          span(value.slice(caret), STRONG),
        ]
  const hinted = [...text, span(' '.repeat(Math.max(GAP, HINT_COLUMN - measure(text))) + hint, QUIET)]
  return <Line width={width}>{value === '' || (caret !== null && measure(hinted) <= width) ? hinted : text}</Line>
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
