import { BORDER_ROWS } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { FIX } from '../problems/advice-facts.ts'

/** A border, the headings and one task. */
export const MIN_TASKS_HEIGHT = 4
export const MIN_SUMMARY_HEIGHT = 3

/** The rows that these facts leave free when the page opens, and the other panels are as small as possible. */
export function countFreeRows(state: State, facts: readonly Fact[]): number {
  const { columns, rows } = bodySize(state.ui.size)
  const used = wrapFacts(facts, columns, typesetterOf(state), { selectedId: findFirstFixId(facts) }).flat().length
  return rows - MIN_SUMMARY_HEIGHT - MIN_TASKS_HEIGHT - BORDER_ROWS - used
}

/** The most lines of a log, or about nodes, that stand before the fixes. */
export const countDetailLines = ({ ui }: State): number => (ui.size.rows < 30 ? 3 : 6)

/** The fact that is selected when the page opens. */
export const findFirstFixId = (facts: readonly Fact[]): string | null =>
  facts.find(({ label }) => label === FIX)?.id ?? null

/** The facts that must be in sight when the page opens: all up to the last fix. Empty without a fix. */
export const takeUntilFixes = (facts: readonly Fact[]): readonly Fact[] =>
  facts.slice(0, facts.findLastIndex(({ id }) => id.startsWith(`${FIX} `)) + 1)
