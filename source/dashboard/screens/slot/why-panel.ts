import { findMostRelevantTask } from '../../../swarm/cluster/task-life.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { visibleWindow } from '../../components/table/list.ts'
import { commandRows } from '../../components/text/command-rows.ts'
import { fitRow, type Row, span, textWidth, wrapRow } from '../../components/text/row.ts'
import { visibleText } from '../../components/text/visible-text.ts'
import { glyphsOf, KEY, type Looks, QUIET, taskStateLook } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { listProps } from '../draw-table.ts'
import { type Fact, textOfFact } from '../fact.ts'
import { factsPanel, PIECE_LOOKS } from '../facts-panel.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { listRows } from '../rows.ts'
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
  draw: drawWhy,
})

/** The slot that the screen is about. */
function findSlot(state: State) {
  const { ref } = currentView(state).screen
  return ref?.kind === 'slot' ? findShownService(state)?.slots.find(({ key }) => key === ref.slot) : undefined
}

function drawWhy(context: PanelContext): DrawnPanel {
  const { area, title, looks } = context
  const { items: facts, selectedId, isFocused, emptyText } = listProps(WHY, context)
  const selected = facts.findIndex(({ id }) => id === selectedId)
  const glyphs = glyphsOf(looks)
  const pointer = isFocused ? glyphs.pointer : glyphs.faintPointer
  const wrapped = wrapFacts(facts, area.width - BORDER_COLUMNS - POINTER_WIDTH, looks)
  const rows = wrapped.flatMap((lines, index) =>
    lines.map((row, line) => [span(index === selected && line === 0 ? `${pointer} ` : '  ', KEY), ...row]),
  )
  const selectedRow = wrapped.slice(0, Math.max(0, selected)).reduce((sum, { length }) => sum + length, 0)
  const { first, end } = visibleWindow(rows.length, area.height - BORDER_ROWS, selectedRow)
  return drawPanel({
    area,
    title,
    note: end - first < rows.length ? [span(`${first + 1}-${end} of ${rows.length}`, QUIET)] : [],
    isFocused,
    rows: rows.length === 0 ? [[span(emptyText, QUIET)]] : rows.slice(first, end),
  })
}

/** Each fact in full, in as many rows as it needs. */
function wrapFacts(facts: readonly Fact[], width: number, looks: Looks): readonly (readonly Row[])[] {
  const labelWidth = labelColumns(facts)
  const room = Math.max(1, width - labelWidth)
  return facts.map(({ label, pieces }) => {
    const texts = pieces.filter(({ weight }) => weight !== 'command')
    const spans = texts.map(({ text, weight, state }) =>
      state === undefined
        ? span(text, PIECE_LOOKS[weight])
        : span(`${glyphsOf(looks).states[state]} `, taskStateLook(state)),
    )
    const commands = pieces.filter(({ weight }) => weight === 'command')
    const rows = [
      ...(texts.length === 0 ? [] : wrapRow(spans, room, looks)),
      ...commands.flatMap(({ text }) => commandRows(text, room, looks, PIECE_LOOKS.command)),
    ]
    return rows.map((row, index) => [...fitRow([span(index === 0 ? label : '', QUIET)], labelWidth, looks), ...row])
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
