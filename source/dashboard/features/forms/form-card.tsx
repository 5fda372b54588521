import { Box } from 'ink'
import type { ReactNode } from 'react'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { DANGER, KEY, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { cardTextWidth, KEY_ROWS } from '../../components/card-size.ts'
import { useDashboardState, useGlyphs, useTypesetter, useWidth } from '../../components/contexts.ts'
import { CardKeys } from '../../components/key-hints.tsx'
import { Line } from '../../components/line.tsx'
import { Passages, useCountRows } from '../../components/passages.tsx'
import type { FormDefinition, FormField, FormPrompt } from './form.ts'
import { fillForm, listFormKeys } from './form-keys.ts'

type FormCardProps = { readonly body: Area; readonly prompt: FormPrompt; readonly definition: FormDefinition }

/** The fields of a form, and the docker command for their values. */
export function FormCard({ body, prompt, definition }: FormCardProps): ReactNode {
  const state = useDashboardState()
  const { fields, values, focused } = fillForm(state, prompt, definition)
  const { measure } = useTypesetter()
  const width = cardTextWidth(body)
  const height = body.height - BORDER_ROWS - KEY_ROWS
  // Long names in a list take no room from the other fields.
  const [ownWidth, itemWidth] = [fields.filter(({ isItem }) => !isItem), fields].map(some =>
    Math.min(Math.floor(width / 2), Math.max(...some.map(field => measure(formatLabel(field))))),
  )
  const labelWidthOf = (field?: FormField): number => (field?.isItem ? itemWidth : ownWidth) ?? 0
  const preview = prompt.form.maskedPreview ?? definition.preview(state, values)
  const room = width - POINTER_COLUMNS - labelWidthOf(focused) - GAP
  const { hint = '', cover: text = prompt.text, isItem, isChanged } = focused ?? {}
  // A long text leaves no room for its hint. A long item is repeated in full, until the command has it.
  const overflow = measure(text + hint) + GAP < room ? '' : hint || (isItem && !isChanged ? text : '')
  const danger = definition.warnOfDanger?.(state, values) ?? ''
  const status =
    danger === '' || prompt.error !== undefined
      ? describeStatus(prompt, definition.warn?.(state, values) ?? '')
      : { text: danger, look: DANGER, sign: '✗ ' }
  const passages = [
    status ?? (overflow === '' ? BLANK_LINE : toRemark(overflow)),
    typeof preview === 'string' ? toRemark(preview === prompt.error ? '' : preview) : preview,
    ...(definition.explain === undefined ? [] : [toRemark(definition.explain(state))]),
  ]
  const countRows = useCountRows(width)
  const neededRows = countRows(...passages)
  // A command that can't fit is left out, so the fields keep their rows.
  const lowerRows = Math.max(
    MIN_LOWER_ROWS,
    neededRows > height - MIN_FIELD_ROWS ? countRows(status ?? BLANK_LINE) : neededRows,
  )
  const lines = fitList(fields, focused, height - MIN_LOWER_ROWS)
  const rows = Math.min(lines.length, Math.max(Math.min(MIN_FIELD_ROWS, height - 1), height - lowerRows))
  // The field below the focus stays visible, which shows that there are more.
  const first = Math.max(0, Math.min(lines.length - rows, lines.indexOf(focused as FormField) + 2 - rows))
  const position = rows < lines.length ? `${first + 1}-${first + rows} of ${lines.length}` : ''
  return (
    <Card body={body} title={definition.title} position={position}>
      {lines.slice(first, first + rows).map(line =>
        'note' in line ? (
          <Line key={line.name} look={QUIET}>
            {' '.repeat(POINTER_COLUMNS) + ITEM_INDENT + line.note}
          </Line>
        ) : (
          <Field
            key={line.name}
            field={line}
            value={line.cover ?? values[line.name] ?? ''}
            prompt={line === focused ? prompt : null}
            labelWidth={labelWidthOf(line)}
          />
        ),
      )}
      <Box flexDirection="column" minHeight={MIN_LOWER_ROWS}>
        <Passages passages={passages} maxRows={height - rows} />
      </Box>
      <CardKeys hints={listFormKeys(state, prompt, definition)} />
    </Card>
  )
}

/** The fields stay in place while the command grows. */
const MIN_LOWER_ROWS = 4
/** A longer form scrolls to make room for its command. */
const MIN_FIELD_ROWS = 6

type FormLine = FormField | { readonly name: string; readonly note: string }

/**
 * Cuts the list of a form to the items around the focus or the first change, so that other fields stay in sight. A note
 * counts the other items. The list keeps its height during a search.
 */
function fitList(fields: readonly FormField[], focused: FormField | undefined, height: number): readonly FormLine[] {
  const [items, others] = [fields.filter(({ isItem }) => isItem), fields.filter(({ isItem }) => !isItem)]
  const anchor = focused?.isItem ? items.indexOf(focused) : items.findIndex(({ isChanged }) => isChanged)
  return others.flatMap<FormLine>(field => {
    const { itemCount = 0 } = field
    if (itemCount === 0) return field
    const rows = Math.min(itemCount, Math.max(MIN_LIST_ROWS, height - others.length))
    const blanks = Array.from({ length: rows - items.length }, (_, index) => ({ name: `blank ${index}`, note: '' }))
    if (items.length <= rows) return [field, ...items, ...blanks]
    const shown = rows - 1
    const first = Math.max(0, Math.min(items.length - shown, anchor - Math.floor(shown / 2)))
    const note = `${first + 1}-${first + shown} of ${items.length}: ↑ ↓ scroll`
    return [field, ...items.slice(first, first + shown), { name: 'position', note }]
  })
}

const MIN_LIST_ROWS = 9
const ITEM_INDENT = '  '

const formatLabel = ({ label, isItem }: FormField): string => (isItem ? ITEM_INDENT + label : label)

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
  const label = useTypesetter().keepEnds(formatLabel(field), labelWidth)
  const labelLook = prompt === null ? PLAIN : STRONG
  return (
    <Box>
      <Box width={POINTER_COLUMNS}>{prompt !== null && <Line look={KEY}>{pointer}</Line>}</Box>
      <Box width={labelWidth + GAP}>
        <Line>{[span(label, labelLook), span(field.isChanged ? '*' : '', KEY)]}</Line>
      </Box>
      {field.choices === undefined ? (
        <TextValue
          value={value}
          prompt={prompt !== null && field.cover !== undefined ? { selectionStart: 0 } : prompt}
          hint={field.hint ?? ''}
          width={room}
        />
      ) : (
        <Choices choices={field.choices} chosen={value} width={room} />
      )}
    </Box>
  )
}

const POINTER_COLUMNS = 2
const GAP = 2

type TextValueProps = {
  readonly value: string
  readonly prompt: Pick<FormPrompt, 'caret' | 'selectionStart'> | null
  readonly hint: string
  readonly width: number
}

/**
 * An empty field shows its hint. So does the field in focus, if there is room. A long text loses its start, so that the
 * caret stays visible, with some text behind it.
 */
function TextValue({ value, prompt, hint, width }: TextValueProps): ReactNode {
  const { measure, keepEnd, glyphs } = useTypesetter()
  const { caret = value.length, selectionStart = caret } = prompt ?? {}
  const before = keepEnd(
    value.slice(0, caret),
    width - 1 - Math.min(measure(value.slice(caret)), Math.floor(width / 3)),
  )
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
