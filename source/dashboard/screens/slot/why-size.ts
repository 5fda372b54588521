import { textWidth } from '../../../basics/cells.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { type Fact, partsRow } from '../../components/facts/fact.ts'
import { type Row, span } from '../../components/text/row.ts'
import { type Typesetter, typesetterOf } from '../../components/text/typesetter.ts'
import { PLAIN, QUIET } from '../../components/theme/theme.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'

/** A border, the headings and one task. */
export const MIN_TASKS_HEIGHT = 4
export const MIN_SUMMARY_HEIGHT = 3

/** The rows that these facts leave free when the other panels are as small as possible. Secondary facts take none. */
export function countFreeRows(state: State, facts: readonly Fact[]): number {
  const { columns, rows } = bodySize(state.ui.size)
  const end = facts.findIndex(({ isSecondary }) => isSecondary)
  const used = wrapFacts(end < 0 ? facts : facts.slice(0, end), columns, typesetterOf(state)).flat().length
  return rows - MIN_SUMMARY_HEIGHT - MIN_TASKS_HEIGHT - BORDER_ROWS - used
}

/** The rows of each fact in the explanation of a slot. `panelWidth` includes the border and the pointer. */
export function wrapFacts(
  facts: readonly Fact[],
  panelWidth: number,
  { layOut, fit, truncate, wrap, glyphs }: Typesetter,
): readonly (readonly Row[])[] {
  const labelWidth = Math.max(0, ...facts.map(({ label }) => textWidth(label))) + LABEL_GAP
  const width = Math.max(1, panelWidth - BORDER_COLUMNS - POINTER_WIDTH - labelWidth)
  return facts.map(({ label, parts, command, maxRows }) => {
    const text = partsRow(parts, glyphs)
    const passages = [
      ...(parts.length === 0 ? [] : [{ text }]),
      ...(command === undefined ? [] : [{ command, look: PLAIN }]),
    ]
    // Wrapping would drop the indentation of a single row.
    const cut = (count: number) => (count === 1 ? [truncate(text, width)] : wrap(text, width, { maxRows: count }))
    const rows = maxRows === undefined ? layOut(passages, width) : cut(maxRows)
    return rows.map((row, index) => [...fit([span(index === 0 ? label : '', QUIET)], labelWidth), ...row])
  })
}

const LABEL_GAP = 2
/** For the pointer before the selected fact. */
const POINTER_WIDTH = 2
