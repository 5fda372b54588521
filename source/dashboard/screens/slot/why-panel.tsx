import type { ReactNode } from 'react'
import { findMostRelevantTask } from '../../../swarm/cluster/slot-task.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useGlyphs, useTypesetter } from '../../components/contexts.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { Line, Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { formatPosition, visibleWindow } from '../../components/table/list-size.ts'
import { span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { KEY, QUIET } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsPanel } from '../panels/facts-panel.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { emptyText, findSelectedId, listRows } from '../panels/rows.ts'
import { useClickableRows } from '../panels/use-list.ts'
import { findShownService } from '../shown-service.ts'
import { insertLastLines } from './last-lines.ts'
import { slotFacts } from './why.ts'
import { wrapFacts } from './why-size.ts'

/** Explains the state of a slot. Facts are wrapped, except log lines. */
export const WHY: PanelDefinition<Fact, 'story'> = factsPanel({
  name: 'story',
  title: 'Why',
  longTitle: state => {
    const slot = findSlot(state)
    return slot === undefined ? 'Why' : `Why: ${slot.name}`
  },
  keys: ['task'],
  facts: state => insertLastLines(state, slotFacts(state)),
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
  const wrapped = wrapFacts(facts, pane.width, useTypesetter())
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

/** The number of rows that the facts need at this width. */
export const measureFacts = (state: State, width: number): number =>
  wrapFacts(listRows(state, WHY), width, typesetterOf(state)).flat().length
