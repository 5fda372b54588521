import { formatCount } from '../../../basics/text.ts'
import { MASK } from '../../../swarm/masking/masking.ts'
import type { DrawnPanel } from '../../components/drawn-panel.ts'
import { drawList, listWidth } from '../../components/table/list.ts'
import { dropStart, joinRows, type Row, span } from '../../components/text/row.ts'
import {
  FIELD,
  glyphsOf,
  HIT,
  type Look,
  type Looks,
  PLAIN,
  QUIET,
  titleLook,
  WARNING,
} from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { DocumentOptions, View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { listProps } from '../draw-table.ts'
import { type PanelContext, type PanelDefinition, type ScreenDefinition, screenWith } from '../panel.ts'
import { drawResource } from '../resources/draw-resource.ts'
import { usersOfObject } from '../resources/used-by.ts'
import { findSelectedId, listRows } from '../rows.ts'
import { type DocumentLine, type LinePiece, textOfLine } from './document.ts'
import { findObjectName, maskedDocumentOf } from './document-lines.ts'
import {
  countMaskedValues,
  findChangesSinceOpened,
  findInspectedDocument,
  type InspectedDocument,
  isRevealed,
  listDocumentLines,
} from './inspected-document.ts'
import { findDocumentHits } from './search-document.ts'

/** An object as the engine sends it. Lines that have changed since it was opened have a mark. */
const INSPECT: PanelDefinition<DocumentLine, 'inspect'> = {
  name: 'inspect',
  title: state => findInspectedDocument(state)?.options.format.toUpperCase() ?? 'YAML',
  keys: ['inspect'],
  rows: listDocumentLines,
  idOf: ({ path }) => path,
  fieldsOf: line => ({ name: textOfLine(line) }),
  empty: 'The engine sent something that is not an object',
  draw: drawInspect,
}

export const INSPECT_SCREEN = {
  ...screenWith(INSPECT),
  needs: ({ screen }: View) => (screen.kind === 'inspect' && screen.ref !== undefined ? [screen.ref] : []),
} as const satisfies ScreenDefinition

function drawInspect(context: PanelContext): DrawnPanel {
  const { state, looks } = context
  const shown = findInspectedDocument(state)
  if (shown === null) return { boxes: [] }
  const header = usersRow(state, shown)
  return drawResource(shown.ref, context, (smaller, { placeholder, age }) => {
    const props = listProps(INSPECT, smaller)
    const width = listWidth(smaller.area)
    return drawList({
      ...props,
      title: titleRow(state, shown, smaller.title, props.isFocused),
      note: noteRow(state, age, looks),
      showsPosition: true,
      ...(header === null ? {} : { header }),
      rowOf: line => lineRow(line, shown.options, width, looks),
      marks: listChangedLines(state),
      emptyText: placeholder ?? 'The engine sent something that is not an object',
    })
  })
}

/** `YAML of service api  </redis> 3/17`. */
function titleRow(state: State, shown: InspectedDocument, title: Row, isFocused: boolean): Row {
  const { ref, view, object } = shown
  const name = (object === null ? '' : findObjectName(maskedDocumentOf(object, view).value)) || ref.id
  const search = formatSearch(state, shown)
  return [
    ...title,
    span(` of ${ref.kind} ${name}`, titleLook(isFocused)),
    ...(search === '' ? [] : [span(`  ${search}`, WARNING)]),
  ]
}

function formatSearch(state: State, shown: InspectedDocument): string {
  const { search } = shown.options
  if (search === '') return ''
  const hits = findDocumentHits(shown)
  const hitIndex = hits.indexOf(findSelectedId(state, INSPECT) ?? '')
  const count = hitIndex < 0 ? formatCount(hits.length, 'hit') : `${hitIndex + 1}/${hits.length}`
  return `</${search}> ${count}`
}

function noteRow(state: State, age: Row, looks: Looks): Row {
  const { changedPaths } = findChangesSinceOpened(state)
  const masked = countMaskedValues(state)
  const { mark, separator, warning } = glyphsOf(looks)
  const parts: readonly Row[] = [
    ...(changedPaths.size === 0 ? [] : [[span(`${mark} changed since opened`, WARNING)]]),
    ...(isRevealed(state) ? [[span(`${warning} secrets are visible`, WARNING)]] : []),
    ...(masked === 0 ? [] : [[span(`${masked} masked${keyHint(state, 'reveal', key => `, ${key} shows`)}`, QUIET)]]),
    ...(age.length === 0 ? [] : [age]),
    ...(isMissingSettings(state) ? [[span('environment and arguments are not recorded', QUIET)]] : []),
  ]
  return joinRows(parts, span(` ${separator} `, QUIET))
}

/** Recordings contain no environment variables and no arguments. */
function isMissingSettings(state: State): boolean {
  const shown = findInspectedDocument(state)
  return state.past !== null && shown?.object != null && (shown.ref.kind === 'service' || shown.ref.kind === 'task')
}

function usersRow(state: State, { ref }: InspectedDocument): Row | null {
  const users = usersOfObject(state, ref)
  if (users === null) return null
  return [
    span('used by ', QUIET),
    span(users.length === 0 ? 'none' : users.join(' '), users.length === 0 ? QUIET : PLAIN),
  ]
}

/** Looks up only the lines that exist, so the number of changed paths does not matter. */
function listChangedLines(state: State): readonly string[] {
  const { changedPaths, parentPaths } = findChangesSinceOpened(state)
  if (changedPaths.size === 0) return NONE
  return listRows(state, INSPECT)
    .filter(({ path, valuePath, fold }) => changedPaths.has(valuePath) || (fold === 'closed' && parentPaths.has(path)))
    .map(({ path }) => path)
}

const NONE: readonly string[] = []

function lineRow(
  { pieces, fold }: DocumentLine,
  { search, hiddenColumns }: DocumentOptions,
  width: number,
  looks: Looks,
): Row {
  const room = (width + hiddenColumns) * MAX_UNITS_PER_CELL
  const spans = pieces.map(({ text, role }) => span(text.slice(0, room).replaceAll('\t', TAB), chooseLook(role, fold)))
  const masked = highlight(spans, MASK, WARNING)
  return dropStart(search === '' ? masked : highlight(masked, search, HIT), hiddenColumns, looks)
}

/** Few characters need more UTF-16 units, even with combining marks. Longer text is cut before it is measured. */
const MAX_UNITS_PER_CELL = 8
const TAB = '    '

function chooseLook(role: LinePiece['role'], fold: DocumentLine['fold']): Look {
  if (role === 'key') return fold === 'none' ? FIELD : { ...FIELD, bold: true }
  return ROLE_LOOKS[role]
}

const ROLE_LOOKS: Readonly<Record<LinePiece['role'], Look>> = {
  blank: PLAIN,
  key: FIELD,
  sign: QUIET,
  text: PLAIN,
  value: PLAIN,
  note: QUIET,
}

/** Changes the look of every match, even if it spans several pieces. */
function highlight(row: Row, searched: string, look: Look): Row {
  const text = row.map(piece => piece.text).join('')
  const hits = Array.from(
    text.matchAll(new RegExp(searched.replace(REGEXP_SIGNS, '\\$&'), 'gi')),
    ({ index, 0: hit }) => ({
      start: index,
      end: index + hit.length,
    }),
  )
  if (hits.length === 0) return row
  let start = 0
  return row.flatMap(piece => {
    const begin = start
    start += piece.text.length
    return splitAt(
      piece.text,
      hits.flatMap(hit => [hit.start - begin, hit.end - begin]),
    ).map(({ from, part }) => {
      const isHit = hits.some(hit => from + begin >= hit.start && from + begin < hit.end)
      return span(part, isHit ? look : piece.look)
    })
  })
}

const REGEXP_SIGNS = /[\\^$.*+?()[\]{}|]/g

function splitAt(
  text: string,
  positions: readonly number[],
): readonly { readonly from: number; readonly part: string }[] {
  const borders = [0, ...positions.filter(position => position > 0 && position < text.length), text.length]
  return borders.slice(0, -1).map((from, index) => ({ from, part: text.slice(from, borders[index + 1]) }))
}
