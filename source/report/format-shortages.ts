import { formatRoundedDuration } from '../basics/durations.ts'
import { listNames } from '../basics/name-lists.ts'
import { compareNaturally } from '../basics/text.ts'
import { formatMarkdownTable } from '../text/tables.ts'
import { type ReportFacts, type ServiceShortage, totalDurationMs } from './facts.ts'
import { codeSpan, formatLowerBound, type TimeFormat, tableCodeSpan } from './markdown.ts'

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
    ...formatMarkdownTable(
      ['Service', 'Total', 'None running', 'Times', 'Longest', 'Worst'],
      shown.map(service => formatRow(service, time)),
      new Set(['Total', 'None running', 'Times', 'Longest']),
    ),
    '',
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

function formatRow(service: ServiceShortage, time: TimeFormat): readonly string[] {
  const { name, belowTargetMs, isBelowTargetMinimum, isEstimate, periods, worst } = service
  const longestMs = periods.reduce((longest, { from, to }) => Math.max(longest, to - from), 0)
  return [
    tableCodeSpan(name),
    formatLowerBound(belowTargetMs, isBelowTargetMinimum, isEstimate),
    formatNoneRunning(service),
    String(periods.length),
    periods.length === 1 ? '' : formatLowerBound(longestMs, isBelowTargetMinimum, isEstimate),
    worst === null
      ? ''
      : `${worst.running} of ${worst.desired} at ${isEstimate ? 'about ' : ''}${time.format(worst.at)}`,
  ]
}

function formatNoneRunning({ noneRunningMs, isNoneRunningMinimum, isEstimate }: ServiceShortage): string {
  if (noneRunningMs === 0) return isNoneRunningMinimum ? 'unknown' : ''
  return formatLowerBound(noneRunningMs, isNoneRunningMinimum, isEstimate)
}

function formatCauses({ name, causes }: ServiceShortage): readonly string[] {
  return causes.length === 0 ? [] : [`- ${codeSpan(name)}: ${listNames(causes.map(codeSpan), MAX_SHOWN_CAUSES)}`]
}

const MAX_SHOWN_CAUSES = 4
