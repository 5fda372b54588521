import { BORDER_ROWS } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { FIX } from '../problems/advice-facts.ts'
import { NODES_ID } from './placement.ts'

/** A border, the headings and one task. */
export const MIN_TASKS_HEIGHT = 4
export const MIN_SUMMARY_HEIGHT = 3

/** The rows that these facts leave free when the page opens, and the other panels are as small as possible. */
export function countFreeRows(state: State, facts: readonly Fact[]): number {
  const { columns, rows } = bodySize(state.ui.size)
  const used = wrapFacts(facts, columns, typesetterOf(state), { selectedId: findFirstFixId(facts) }).flat().length
  return rows - MIN_SUMMARY_HEIGHT - MIN_TASKS_HEIGHT - BORDER_ROWS - used
}

/** Moves the lines about nodes below the fixes if they would hide one. The first line stays. */
export function makeRoomForFixes(state: State, facts: readonly Fact[]): readonly Fact[] {
  const upper = takeUntilFixes(facts)
  const nodes = upper.filter(({ id }) => id.startsWith(NODES_ID))
  const others = upper.filter(({ id }) => !id.startsWith(NODES_ID))
  const isTooMany = (count: number): boolean => countFreeRows(state, [...nodes.slice(0, count), ...others]) < 0
  const firstMoved = nodes.findIndex((_, index) => index > 0 && isTooMany(index + 1))
  if (firstMoved < 0) return facts
  const moved = new Set(nodes.slice(firstMoved))
  return [...upper.filter(fact => !moved.has(fact)), ...moved, ...facts.slice(upper.length)]
}

/** The fact that is selected when the page opens. */
export const findFirstFixId = (facts: readonly Fact[]): string | null =>
  facts.find(({ label }) => label === FIX)?.id ?? null

/** The facts that must be in sight when the page opens: all up to the last fix. Empty without a fix. */
export const takeUntilFixes = (facts: readonly Fact[]): readonly Fact[] =>
  facts.slice(0, facts.findLastIndex(({ id }) => id.startsWith(`${FIX} `)) + 1)
