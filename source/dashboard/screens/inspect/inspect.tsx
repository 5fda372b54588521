import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import { MASK } from '../../../swarm/masking/masking.ts'
import { highlight, joinRows, type Row, span } from '../../../text/row.ts'
import { FIELD, HIT, type Look, PLAIN, QUIET, titleLook, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow, useListWidth } from '../../components/table/list.tsx'
import { keyHint } from '../../state/key-hints.ts'
import type { DocumentOptions, View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { type PanelDefinition, type PaneProps, type ScreenDefinition, screenWith } from '../panels/panel.ts'
import { findSelectedId, listRows } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { measureWithStatus, useResourceStatus } from '../resources/resource-status.ts'
import { usersOfObject } from '../resources/used-by.ts'
import { type DocumentLine, textOfLine } from './document.ts'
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

const NOT_AN_OBJECT = 'The engine sent something that is not an object'

/** An object as the engine sends it. Lines that have changed since it was opened have a mark. */
const INSPECT: PanelDefinition<DocumentLine, 'inspect'> = {
  name: 'inspect',
  title: state => findInspectedDocument(state)?.options.format.toUpperCase() ?? 'YAML',
  keys: ['inspect'],
  rows: listDocumentLines,
  idOf: ({ path }) => path,
  fieldsOf: line => ({ name: textOfLine(line) }),
  // One more row names the users of the object.
  measure: ({ state, area }) => measureWithStatus(state, INSPECT, findInspectedDocument(state)?.ref, area) + 1,
  empty: NOT_AN_OBJECT,
  Component: Inspect,
}

export const INSPECT_SCREEN = {
  ...screenWith(INSPECT),
  needs: ({ screen }: View) => (screen.kind === 'inspect' && screen.ref !== undefined ? [screen.ref] : []),
  details: () => [],
} as const satisfies ScreenDefinition

function Inspect(pane: PaneProps): ReactNode {
  const shown = findInspectedDocument(useDashboardState())
  return shown === null ? null : <Document pane={pane} shown={shown} />
}

function Document({ pane, shown }: { readonly pane: PaneProps; readonly shown: InspectedDocument }): ReactNode {
  const state = useDashboardState()
  const { placeholder, age, footer } = useResourceStatus(shown.ref)
  const users = usersRow(state, shown)
  const list = useList(INSPECT, pane, { above: users === null ? 0 : 1, below: footer.length })
  const title = titleRow(state, shown, pane)
  return (
    <Panel {...pane} title={title} note={noteRow(state, age)} position={list.position} footer={footer}>
      {users !== null && <ListRow>{users}</ListRow>}
      <List {...list} marks={listChangedLines(state)} emptyText={placeholder ?? NOT_AN_OBJECT}>
        {line => <DocumentRow line={line} options={shown.options} />}
      </List>
    </Panel>
  )
}

/** `YAML of service api  </redis> 3/17`. */
function titleRow(state: State, shown: InspectedDocument, { title, isFocused }: PaneProps): Row {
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

function noteRow(state: State, age: Row): Row {
  const { changedPaths } = findChangesSinceOpened(state)
  const masked = countMaskedValues(state)
  const { mark } = typesetterOf(state).glyphs
  const parts: readonly Row[] = [
    ...(changedPaths.size === 0 ? [] : [[span(`${mark} changed since opened`, WARNING)]]),
    ...(isRevealed(state) ? [[span(`▲ secrets are visible`, WARNING)]] : []),
    ...(masked === 0 ? [] : [[span(`${masked} masked${keyHint(state, 'reveal', key => `, ${key} shows`)}`, QUIET)]]),
    ...(age.length === 0 ? [] : [age]),
    ...(isMissingSettings(state) ? [[span('environment and arguments are not recorded', QUIET)]] : []),
  ]
  return joinRows(parts)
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

type DocumentRowProps = { readonly line: DocumentLine; readonly options: DocumentOptions }

function DocumentRow({ line: { row, fold }, options: { search, hiddenColumns } }: DocumentRowProps): ReactNode {
  const { dropStart } = useTypesetter()
  const room = (useListWidth() + hiddenColumns) * MAX_UNITS_PER_CELL
  const spans = row.map(({ text, look }) =>
    span(text.slice(0, room).replaceAll('\t', TAB), look === FIELD && fold !== 'none' ? FOLDABLE_FIELD : look),
  )
  const masked = highlight(spans, toPattern(MASK), WARNING)
  return (
    <ListRow>{dropStart(search === '' ? masked : highlight(masked, toPattern(search), HIT), hiddenColumns)}</ListRow>
  )
}

const FOLDABLE_FIELD: Look = { ...FIELD, bold: true }

const toPattern = (text: string): RegExp => new RegExp(RegExp.escape(text), 'gi')

/** Few characters need more UTF-16 units, even with combining marks. Longer text is cut before it is measured. */
const MAX_UNITS_PER_CELL = 8
const TAB = '    '
