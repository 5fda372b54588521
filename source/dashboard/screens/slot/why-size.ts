import { BORDER_ROWS } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { FIX } from '../problems/advice-facts.ts'

/** A border, the headings and one task. */
export const MIN_TASKS_HEIGHT = 4
/** Blank rows between the sections must leave room for a few more tasks, and for the error below them. */
export const MIN_SPARE_ROWS = 5

/** The rows that these facts leave free when the page opens, and the tasks have as few as possible. */
export function countFreeRows(state: State, facts: readonly Fact[]): number {
  const { columns, rows } = bodySize(state.ui.size)
  const used = wrapFacts(facts, columns, typesetterOf(state), { selectedId: findFirstFixId(facts) }).flat().length
  return rows - MIN_TASKS_HEIGHT - BORDER_ROWS - used
}

/** The fact that is selected when the page opens. */
export const findFirstFixId = (facts: readonly Fact[]): string | null =>
  facts.find(({ label }) => label === FIX)?.id ?? null

/** The facts that must be in sight when the page opens: all up to the last fix. Empty without a fix. */
export const takeUntilFixes = (facts: readonly Fact[]): readonly Fact[] =>
  facts.slice(0, facts.findLastIndex(({ id }) => id.startsWith(`${FIX} `)) + 1)
