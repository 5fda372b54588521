import { identifyCause, MAX_SERIES_BREAK_MS } from '../../../swarm/cluster/slots/failure-series.ts'
import type { NameLookup } from '../../../swarm/snapshot/task.ts'
import { countOnce, findChangedService, type TaskEndEvent, toEventFacts } from '../../state/journal.ts'
import { serviceOfTaskName } from '../../state/journal-text.ts'
import type { RepeatedFailure } from '../../state/observations.ts'
import { type EventRow, toTaskEnd } from './earlier-events.ts'

/** The failures with one cause since the last change of their service, without a long break. The first row is the newest. */
type Series = { readonly rows: EventRow[]; readonly counts: RepeatedFailure[] }

/**
 * Gives each series of failures one row, at the place of its newest. The creations of its tasks and of their
 * replacements are left out. `rows`: the newest first.
 */
export function foldFailures(rows: readonly EventRow[], names: NameLookup): readonly EventRow[] {
  const repeated = findSeries(rows, names).filter(series => series.rows.length > 1)
  const countsByNewest = new Map(repeated.map(series => [series.rows[0], addCounts(series.counts)]))
  const folded = new Set(repeated.flatMap(series => series.rows))
  const failedIds = new Set([...folded].flatMap(row => (row.kind === 'earlier' && 'task' in row ? row.task.id : [])))
  const isCreationOfSeries = (row: EventRow): boolean =>
    row.kind === 'earlier' &&
    'task' in row &&
    !row.isFailure &&
    (failedIds.has(row.task.id) || failedIds.has(row.replacedId ?? ''))
  return rows.flatMap(row => {
    const counts = countsByNewest.get(row)
    if (counts !== undefined) return { ...row, repeated: counts }
    return folded.has(row) || isCreationOfSeries(row) ? [] : row
  })
}

function findSeries(rows: readonly EventRow[], names: NameLookup): readonly Series[] {
  const all: Series[] = []
  const openByService = new Map<string, Map<string, Series>>()
  for (const row of rows) {
    const failure = findRowFailure(row, names)
    if (failure === null) {
      openByService.delete(nameChangedService(row) ?? '')
      continue
    }
    const open = openByService.getOrInsertComputed(serviceOfTaskName(failure.task), () => new Map())
    const cause = identifyCause(toEventFacts(failure))
    const newer = open.get(cause)
    const breakMs = (newer?.counts.at(-1)?.firstAt ?? 0) - failure.at
    const series: Series = newer !== undefined && breakMs < MAX_SERIES_BREAK_MS ? newer : { rows: [], counts: [] }
    if (series !== newer) all.push(series)
    open.set(cause, series)
    series.rows.push(row)
    series.counts.push(('repeated' in row && row.repeated) || countOnce(failure))
  }
  return all
}

/** `null` for other rows. Tasks that were lost together share a row already. */
export function findRowFailure(row: EventRow, names: NameLookup): TaskEndEvent | null {
  if (row.kind === 'earlier')
    return 'task' in row && row.isFailure && row.lostTasks === undefined ? toTaskEnd(row.task, names) : null
  if (row.kind !== 'happening' || row.happening.kind !== 'task-ended') return null
  return row.happening.lostWith === undefined ? row.happening : null
}

function nameChangedService(row: EventRow): string | null {
  if (row.kind !== 'earlier') return findChangedService(row)
  return 'service' in row ? row.service.name : null
}

const addCounts = (counts: readonly RepeatedFailure[]): RepeatedFailure => ({
  times: counts.reduce((total, { times }) => total + times, 0),
  firstAt: counts.at(-1)?.firstAt ?? 0,
  tasks: new Set(counts.flatMap(({ tasks }) => [...tasks])),
  nodes: new Set(counts.flatMap(({ nodes }) => [...nodes])),
})
