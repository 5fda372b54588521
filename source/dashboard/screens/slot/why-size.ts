import { BORDER_ROWS } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import { typesetterOf } from '../../state/typesetting.ts'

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
