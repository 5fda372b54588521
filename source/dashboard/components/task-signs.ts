import { sum } from '../../basics/amounts.ts'
import type { TaskActivity } from '../../swarm/rules/task-activity.ts'
import { joinRows, type Row, span, textOfRow } from '../../text/row.ts'
import type { Glyphs } from '../../text/theme/glyphs.ts'
import { DANGER, GOOD, OLD_VERSIONS, QUIET, WARNING } from '../../text/theme/theme.ts'

/** `old`: running, and not yet replaced by an update. A task that has only `ended` gets no sign. */
export type SignKind = TaskActivity | 'old' | 'failing' | 'completed'
export type TaskCounts = Readonly<Partial<Record<SignKind, number>>>

export const countSigns = (kinds: readonly SignKind[]): TaskCounts =>
  Object.fromEntries([...Map.groupBy(kinds, kind => kind)].map(([kind, all]) => [kind, all.length]))

/**
 * A sign for each task: `●●●◐✗`. Too many for `width` are counted, the worst first: `2✗ 1◐ 97●`. If that is too long as
 * well, the result is `summary`, or the first counts.
 */
export function taskSignsRow(counts: TaskCounts, glyphs: Glyphs, width: number, summary?: Row): Row {
  const kinds = [
    { count: counts.completed ?? 0, sign: glyphs.done, look: QUIET },
    { count: counts.running ?? 0, sign: glyphs.dot, look: GOOD },
    { count: counts.starting ?? 0, sign: glyphs.halfDot, look: WARNING },
    { count: counts.waiting ?? 0, sign: glyphs.waiting, look: WARNING },
    { count: counts.stopping ?? 0, sign: glyphs.leaving, look: WARNING },
    { count: counts.old ?? 0, sign: glyphs.circle, look: OLD_VERSIONS[0] },
    { count: counts.unknown ?? 0, sign: '?', look: WARNING },
    { count: counts.failing ?? 0, sign: glyphs.cross, look: DANGER },
  ].filter(({ count }) => count > 0)
  if (sum(kinds.map(({ count }) => count)) <= width)
    return kinds.map(({ count, sign, look }) => span(sign.repeat(count), look))
  const counted = kinds.toReversed().map(({ count, sign, look }) => [span(`${count}${sign}`, look)])
  const [whole = [], ...cut] = counted.map((_, dropped) =>
    joinRows(counted.slice(0, counted.length - dropped), span(' ')),
  )
  const choices = [whole, ...(summary === undefined ? [] : [summary]), ...cut]
  return choices.find(row => textOfRow(row).length <= width) ?? cut.at(-1) ?? whole
}
