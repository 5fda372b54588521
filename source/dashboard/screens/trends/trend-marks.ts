import { memoize } from '../../../basics/memoize.ts'
import type { Mark } from '../../components/chart/marks.ts'
import { type Row, span } from '../../components/text/row.ts'
import { type Typesetter, typesetterOf } from '../../components/text/typesetter.ts'
import { DANGER, PLAIN, QUIET, WARNING } from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import type { JournalEntry } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { findPointIndex, type TimeRange } from './trend-points.ts'

/** The starts of updates and rollbacks and the changes of the leader, one mark for each column that has some. */
export function listMarks(
  journal: readonly JournalEntry[],
  range: TimeRange,
  columns: number,
  typesetter: Typesetter,
): readonly Mark[] {
  const shown = listChanges(journal).filter(({ at }) => at > range.from)
  return [...Map.groupBy(shown, ({ at }) => findPointIndex(range, columns, at))]
    .map(([column, changes]) => ({ column, ...describeChanges(changes, typesetter) }))
    .sort((one, other) => one.column - other.column)
}

/** `12:03 ↑ storefront`, the latest first. `topic`: changes of the leader, or updates and rollbacks. */
export function describeMarks(state: State, { from }: TimeRange, topic: 'leader' | 'services'): readonly Row[] {
  return listChanges(state.swarm.journal)
    .filter(({ at, kind }) => at > from && (kind === 'leader') === (topic === 'leader'))
    .slice(-MAX_DESCRIBED)
    .toReversed()
    .map(change => {
      const { sign, labels, look } = describeChanges([change], typesetterOf(state))
      const time = formatClockTime(change.at, state.ui.preferences.timeZone).slice(0, -':00'.length)
      return [span(`${time} `, QUIET), span(sign, look), span(` ${change.name || labels[0]}`, QUIET)]
    })
}

const MAX_DESCRIBED = 12

/** `name`: of the service or the new leader; `''` if there is no leader. */
type Change = { readonly at: number; readonly kind: 'update' | 'rollback' | 'leader'; readonly name: string }

const listChanges = memoize((journal: readonly JournalEntry[]): readonly Change[] =>
  journal.flatMap((entry): Change | [] => {
    if (entry.kind !== 'happening') return []
    const { at, happening } = entry
    if (happening.kind === 'leader-changed') return { at, kind: 'leader', name: happening.to ?? '' }
    if (happening.kind !== 'update-changed') return []
    if (happening.to === 'updating') return { at, kind: 'update', name: happening.service }
    return happening.to === 'rollback_started' ? { at, kind: 'rollback', name: happening.service } : []
  }),
)

/** A change of the leader hides rollbacks in its column, and these hide updates. */
function describeChanges(changes: readonly Change[], { glyphs, keepEnd }: Typesetter): Omit<Mark, 'column'> {
  const listNames = (kind: Change['kind']) => changes.flatMap(change => (change.kind === kind ? change.name : []))
  const leader = listNames('leader').at(-1)
  if (leader === '') return { sign: glyphs.star, labels: ['no leader'], look: DANGER }
  if (leader !== undefined) return { sign: glyphs.star, labels: [`leader ${leader}`, leader, 'leader'], look: WARNING }
  const kind = listNames('rollback').length > 0 ? 'rollback' : 'update'
  const [name = '', ...others] = new Set(listNames(kind))
  const labels =
    others.length === 0 ? [`${kind} ${name}`, name, keepEnd(name, SHORT_NAME_WIDTH)] : [`${others.length + 1} ${kind}s`]
  return kind === 'update'
    ? { sign: glyphs.ascending, labels, look: PLAIN }
    : { sign: glyphs.descending, labels, look: WARNING }
}

const SHORT_NAME_WIDTH = 10
