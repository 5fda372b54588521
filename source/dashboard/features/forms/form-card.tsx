import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Area } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { useDashboardState, useLooks, useWidth } from '../../components/contexts.ts'
import { BORDER_ROWS } from '../../components/drawn-panel.ts'
import { Line } from '../../components/line.tsx'
import { Passages } from '../../components/passages.tsx'
import { BLANK_LINE, type Passage } from '../../components/text/passage.ts'
import { cutStart, joinRows, type Row, rowWidth, span } from '../../components/text/row.ts'
import { visibleText } from '../../components/text/visible-text.ts'
import { GOOD, glyphsOf, KEY, type Looks, PLAIN, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import type { FormField, FormPrompt } from './form.ts'
import { fillForm } from './form-keys.ts'

/** The fields of a form, and the docker command for their values. */
export function FormCard({ body, prompt }: { readonly body: Area; readonly prompt: FormPrompt }): ReactNode {
  const state = useDashboardState()
  const looks = useLooks()
  const { definition, fields, values, focused } = fillForm(state, prompt)
  const labelWidth = Math.max(...fields.map(({ label }) => label.length))
  const preview = definition.preview(state, values)
  const passages = [
    describeStatus(prompt, definition.warn?.(state, values) ?? '', looks),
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
function describeStatus({ error, form }: FormPrompt, warning: string, looks: Looks): Passage {
  const text = error ?? (form.isCopied ? '' : warning)
  if (text !== '') return { text, look: WARNING, sign: `${glyphsOf(looks).warning} ` }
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
  const looks = useLooks()
  const room = useWidth() - POINTER_COLUMNS - labelWidth - GAP
  return (
    <Box>
      <Box width={POINTER_COLUMNS}>{caret !== null && <Line look={KEY}>{glyphsOf(looks).pointer}</Line>}</Box>
      <Box width={labelWidth + GAP}>
        <Line look={caret === null ? PLAIN : STRONG}>{field.label}</Line>
      </Box>
      <Line width={room}>
        {field.choices === undefined
          ? textRow(value, caret, field.hint ?? '', room, looks)
          : choiceRow(field.choices, value, room, looks)}
      </Line>
    </Box>
  )
}

const POINTER_COLUMNS = 2
const GAP = 2

/** An empty field shows its hint. So does the field in focus, if there is room. */
function textRow(value: string, caret: number | null, hint: string, room: number, looks: Looks): Row {
  const text = caret === null ? [span(value, STRONG)] : editedRow(value, caret, room, looks)
  const gap = ' '.repeat(Math.max(GAP, HINT_COLUMN - rowWidth(text, looks)))
  const hinted = [...text, span(gap + hint, QUIET)]
  return value === '' || (caret !== null && rowWidth(hinted, looks) <= room) ? hinted : text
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
