import { formatRoundedDuration } from '../basics/durations.ts'
import { listNames } from '../basics/name-lists.ts'
import { compareNaturally } from '../basics/text.ts'
import type { TimeSpan, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import type { ClusterService, ComparableCluster } from '../swarm/cluster/cluster.ts'
import { formatShortageCause } from '../swarm/cluster/shortage.ts'
import { rateShortage } from '../swarm/doctor/finding.ts'
import { intersectPeriods, type ReportFacts, type ServiceShortage, totalDurationMs } from './facts.ts'
import type { ClusterDiff } from './incremental-cluster.ts'
import { codeSpan, formatTable, type TimeFormat, tableCodeSpan } from './markdown.ts'

/**
 * Measures how long services are below target. A reading is valid until the next one. Time in which the swarm did not
 * answer does not count.
 */
export function trackShortages() {
  const histories = new Map<string, ShortageHistory>()
  const setShortage = (history: ShortageHistory, next: Shortage | null, at: number) => {
    const { current, past } = history
    if (next?.hasNoneRunning === current?.hasNoneRunning) return
    if (current !== null) past.push({ ...current, to: at })
    history.current = next
  }
  return {
    add({ before, after }: ClusterDiff, at: number): void {
      for (const entry of after.services) {
        const { id, name } = entry.service
        const history = histories.get(id) ?? {
          name,
          current: null,
          worst: null,
          mostMissing: 0,
          past: [],
          causes: new Set(),
        }
        histories.set(id, history)
        history.name = name
        setShortage(
          history,
          entry.isBelowTarget ? { from: at, hasNoneRunning: rateShortage(entry) === 'critical' } : null,
          at,
        )
        if (entry.isBelowTarget) updateWorst(history, entry, after, at)
      }
      for (const { service: previous } of before.services) {
        const history = histories.get(previous.id)
        if (history !== undefined && !after.serviceById.has(previous.id)) setShortage(history, null, at)
      }
    },
    result(span: TimeSpan, periods: readonly VisibilityPeriod[]): readonly ServiceShortage[] {
      const seen = periods.filter(({ visibility }) => visibility === 'seen')
      return Array.from(histories.values(), history => {
        setShortage(history, null, span.to)
        return sumUpShortages(history, seen)
      })
    },
  }
}

/** `hasNoneRunning`: no slot of the service was running. */
type Shortage = { readonly from: number; readonly hasNoneRunning: boolean }

type ShortageHistory = {
  name: string
  /** `null` if the service is not below target, or was removed. */
  current: Shortage | null
  worst: ServiceShortage['worst']
  /** The slots that were missing at the worst time. Unreported ones may have run, and do not count. */
  mostMissing: number
  readonly past: (TimeSpan & Shortage)[]
  readonly causes: Set<string>
}

function updateWorst(history: ShortageHistory, entry: ClusterService, cluster: ComparableCluster, at: number): void {
  const { running, unreported, desired } = entry
  const missing = desired - running - unreported
  if (history.worst === null || missing > history.mostMissing) {
    history.worst = { at, running, desired }
    history.mostMissing = missing
  }
  const cause = formatShortageCause(entry, cluster)
  if (cause !== '' && history.causes.size < MAX_STORED_CAUSES) history.causes.add(cause)
}

/** The number is limited because an error can be different each time. */
const MAX_STORED_CAUSES = 20

function sumUpShortages(
  { name, past, worst, causes }: ShortageHistory,
  seen: readonly VisibilityPeriod[],
): ServiceShortage {
  const periods: TimeSpan[] = []
  let [belowTargetMs, noneRunningMs] = [0, 0]
  for (const { from, to, hasNoneRunning } of intersectPeriods(past, seen)) {
    belowTargetMs += to - from
    if (hasNoneRunning) noneRunningMs += to - from
    const last = periods.at(-1)
    if (last?.to === from) periods[periods.length - 1] = { from: last.from, to }
    else periods.push({ from, to })
  }
  return {
    name,
    belowTargetMs,
    noneRunningMs,
    periods,
    worst: belowTargetMs === 0 ? null : worst,
    causes: [...causes],
  }
}

/** Formats a table of the services below target, the longest time first, and the causes. */
export function formatShortages({ services, visibilityPeriods }: ReportFacts, time: TimeFormat): readonly string[] {
  const belowTarget = services
    .filter(({ belowTargetMs }) => belowTargetMs > 0)
    .toSorted((one, other) => other.belowTargetMs - one.belowTargetMs || compareNaturally(one.name, other.name))
  if (belowTarget.length === 0) return []
  const shown = belowTarget.slice(0, MAX_SERVICES)
  const causes = shown.flatMap(formatCauses)
  const wasAlwaysSeen = visibilityPeriods.every(({ visibility }) => visibility === 'seen')
  return [
    '## Services below target',
    '',
    ...formatTable(
      ['Service', 'Total', 'None running', 'Times', 'Longest', 'Worst'],
      shown.map(service => formatRow(service, time)),
      new Set(['Total', 'None running', 'Times', 'Longest']),
    ),
    ...(belowTarget.length > shown.length
      ? [`And ${belowTarget.length - shown.length} more for a shorter time.`, '']
      : []),
    ...(wasAlwaysSeen
      ? []
      : [
          `This counts only the ${formatRoundedDuration(totalDurationMs(visibilityPeriods, 'seen'))} in which the swarm answered.`,
          '',
        ]),
    ...(causes.length === 0 ? [] : ['Causes:', '', ...causes]),
  ]
}

const MAX_SERVICES = 100

function formatRow(
  { name, belowTargetMs, noneRunningMs, periods, worst }: ServiceShortage,
  time: TimeFormat,
): readonly string[] {
  const longestMs = periods.reduce((longest, { from, to }) => Math.max(longest, to - from), 0)
  return [
    tableCodeSpan(name),
    formatRoundedDuration(belowTargetMs),
    noneRunningMs === 0 ? '' : formatRoundedDuration(noneRunningMs),
    String(periods.length),
    periods.length === 1 ? '' : formatRoundedDuration(longestMs),
    worst === null ? '' : `${worst.running} of ${worst.desired} at ${time.format(worst.at)}`,
  ]
}

function formatCauses({ name, causes }: ServiceShortage): readonly string[] {
  return causes.length === 0 ? [] : [`- ${codeSpan(name)}: ${listNames(causes.map(codeSpan), MAX_SHOWN_CAUSES)}`]
}

const MAX_SHOWN_CAUSES = 4
