import type { ReactNode } from 'react'
import { findMostRelevantTask } from '../../../swarm/cluster/task-life.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useGlyphs, useTypesetter } from '../../components/contexts.ts'
import { type Fact, partsRow, textOfFact } from '../../components/facts/fact.ts'
import { Line, Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { formatPosition, visibleWindow } from '../../components/table/list-size.ts'
import { textWidth } from '../../components/text/cells.ts'
import { type Row, span } from '../../components/text/row.ts'
import { visibleText } from '../../components/text/visible-text.ts'
import { KEY, PLAIN, QUIET } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsPanel } from '../panels/facts-panel.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { emptyText, findSelectedId, listRows } from '../panels/rows.ts'
import { useClickableRows } from '../panels/use-list.ts'
import { findShownService } from '../shown-service.ts'
import { slotFacts } from './why.ts'

/** Explains the state of a slot. All facts are shown in full. */
export const WHY: PanelDefinition<Fact, 'story'> = factsPanel({
  name: 'story',
  title: 'Why',
  longTitle: state => {
    const slot = findSlot(state)
    return slot === undefined ? 'Why' : `Why: ${slot.name}`
  },
  keys: ['task'],
  facts: slotFacts,
  taskOf: (_, state) => {
    const slot = findSlot(state)
    return slot === undefined ? null : findMostRelevantTask(slot)
  },
  empty: 'Nothing to explain',
  Component: Why,
})

/** The slot that the screen is about. */
function findSlot(state: State) {
  const { ref } = currentView(state).screen
  return ref?.kind === 'slot' ? findShownService(state)?.slots.find(({ key }) => key === ref.slot) : undefined
}

/** Scrolls by rows, because one fact can be higher than the panel. */
function Why(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { pointer } = useGlyphs()
  const facts = listRows(state, WHY)
  const selectedId = findSelectedId(state, WHY)
  const wrapped = useWrappedFacts(facts, pane.width - BORDER_COLUMNS - POINTER_WIDTH)
  const selected = facts.findIndex(({ id }) => id === selectedId)
  const selectedRow = wrapped.slice(0, Math.max(0, selected)).flat().length
  const rows = wrapped.flat().map((row, index) => [span(index === selectedRow ? `${pointer} ` : '  ', KEY), ...row])
  const window = visibleWindow(rows.length, pane.height - BORDER_ROWS, selectedRow)
  const ids = facts.flatMap(({ id }, index) => wrapped[index]?.map(() => id) ?? [])
  useClickableRows(WHY.name, { top: BORDER_ROWS / 2, ids: ids.slice(window.first, window.end) })
  return (
    <Panel {...pane} position={formatPosition(window, rows.length)}>
      {rows.length === 0 && <Line look={QUIET}>{emptyText(state, WHY)}</Line>}
      <Lines rows={rows.slice(window.first, window.end)} />
    </Panel>
  )
}

/** Each fact in full, in as many rows as it needs. */
function useWrappedFacts(facts: readonly Fact[], width: number): readonly (readonly Row[])[] {
  const { layOut, fit, glyphs } = useTypesetter()
  const labelWidth = labelColumns(facts)
  return facts.map(({ label, parts, command }) => {
    const passages = [
      ...(parts.length === 0 ? [] : [{ text: partsRow(parts, glyphs) }]),
      ...(command === undefined ? [] : [{ command, look: PLAIN }]),
    ]
    const rows = layOut(passages, Math.max(1, width - labelWidth))
    return rows.map((row, index) => [...fit([span(index === 0 ? label : '', QUIET)], labelWidth), ...row])
  })
}

/** For the pointer before the selected fact. */
const POINTER_WIDTH = 2

/** The number of rows that the facts need at this width. It can be one too many. */
export function measureFacts(state: State, width: number): number {
  const facts = listRows(state, WHY)
  const room = Math.max(1, width - BORDER_COLUMNS - POINTER_WIDTH - labelColumns(facts) - FREE_AT_END)
  return facts.reduce((sum, fact) => sum + Math.max(1, Math.ceil(textWidth(visibleText(textOfFact(fact))) / room)), 0)
}

/** The average free space at the end of a row, because words are not broken. */
const FREE_AT_END = 4

const labelColumns = (facts: readonly Fact[]): number => Math.max(0, ...facts.map(({ label }) => textWidth(label))) + 2
