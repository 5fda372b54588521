import { sum } from '../basics/amounts.ts'
import { formatRoundedDuration } from '../basics/durations.ts'
import { formatNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import { formatWaitingServices } from '../swarm/doctor/blockers.ts'
import { type DataGap, formatGapCause, listDataGaps } from './data-gaps.ts'
import type { RecordedProblem, ReportFacts } from './facts.ts'
import { codeSpan, foldEqual, formatLowerBound, type TimeFormat } from './markdown.ts'

/** Lists the episodes and the times without data in order of time. If there are too many, the critical and the long ones stay. */
export function formatRecordedProblems(facts: ReportFacts, time: TimeFormat): readonly string[] {
  const gaps = listDataGaps(facts.visibilityPeriods).filter(
    gap => gap.cause !== 'unseen' || gap.unrecordedMs >= LONG_GAP_MS,
  )
  const restarts = Map.groupBy(facts.problems.filter(isRestart), ({ severity, text }) => `${severity} ${text}`)
  const repeated = [...restarts.values()].filter(equal => equal.length > 1)
  const folded = new Set(repeated.flat())
  const others = facts.problems.filter(problem => !folded.has(problem))
  const brief = others.filter(isBrief)
  const hasSummary = brief.length > 1
  const problems = foldWaitingServices(others.filter(problem => !(hasSummary && isBrief(problem))))
  const entries = [
    ...gaps.map(gap => describeGap(gap, facts)),
    ...problems.map(problem => ({ ...problem, text: codeSpan(problem.text) })),
    ...repeated.flatMap(mergeRestarts),
  ].sort((one, other) => one.firstAt - other.firstAt)
  const lines = [...formatEntries(entries, time), ...(hasSummary ? [summariseBriefProblems(brief, time)] : [])]
  return lines.length === 0 ? [] : ['## Problems', '', ...lines.map(line => `- ${line}`)]
}

/** The name of the object in Markdown. */
export const formatProblemObject = ({ object }: RecordedProblem): string =>
  'name' in object ? codeSpan(object.name) : `the ${object.kind}`

/** `text` is Markdown. */
type Entry = Pick<RecordedProblem, 'firstAt' | 'totalMs' | 'isOpen' | 'isMinimum' | 'maxMs' | 'isEstimate' | 'text'> & {
  readonly severity: RecordedProblem['severity'] | 'unknown'
  /** Set if the entry stands for several episodes: all of them, in order of time. */
  readonly episodes?: readonly RecordedProblem[]
}

function describeGap(gap: DataGap, { span }: ReportFacts): Entry {
  const totalMs = gap.to - gap.from
  const isCritical = gap.cause === 'no-quorum' || totalMs - gap.unrecordedMs >= LONG_GAP_MS
  const severity = gap.cause === 'unseen' ? 'unknown' : isCritical ? 'critical' : 'degraded'
  return { firstAt: gap.from, totalMs, isOpen: gap.to === span.to, severity, text: `no data (${formatGapCause(gap)})` }
}

/** A usual election, a change to another manager or a login takes less. */
const LONG_GAP_MS = 30_000
const BRIEF_MS = 5000

/** Whether the episode is a short restart of a service, or one round of a slow crash loop. */
function isRestart({ kind, severity, totalMs, isOpen, isMinimum, blocker }: RecordedProblem): boolean {
  if (kind === 'crash-loop') return severity === 'degraded'
  return kind === 'short' && totalMs < MAX_RESTART_MS && !isOpen && !isMinimum && blocker === undefined
}

const MAX_RESTART_MS = 30_000

const mergeRestarts = (episodes: readonly RecordedProblem[]): readonly Entry[] =>
  episodes.slice(0, 1).map(first => ({ ...first, text: codeSpan(first.text), episodes }))

/** An outage that may have been longer keeps its line. */
const isBrief = ({ totalMs, isOpen, isMinimum, severity }: RecordedProblem): boolean =>
  totalMs < BRIEF_MS && !isOpen && !(isMinimum && severity === 'critical')

function summariseBriefProblems(brief: readonly RecordedProblem[], time: TimeFormat): string {
  const times = formatNames(brief.map(({ firstAt }) => time.format(firstAt)))
  return `${brief.length} problems of a few seconds, at ${times}: ${formatNames(brief.map(formatProblemObject))}`
}

/** Services that wait for one cause at the same time share a line, together with the node that is the cause. */
function foldWaitingServices(problems: readonly RecordedProblem[]): readonly RecordedProblem[] {
  const groups: RecordedProblem[][] = []
  const latest = new Map<string, { readonly group: RecordedProblem[]; readonly lastAt: number }>()
  for (const problem of problems) {
    const { object, blocker, firstAt, lastAt } = problem
    const key = object.kind === 'node' && problem.kind === undefined ? object.id : blocker?.key
    const known = key === undefined ? undefined : latest.get(key)
    const group = known !== undefined && firstAt < known.lastAt ? known.group : []
    if (group.length === 0) groups.push(group)
    group.push(problem)
    if (key !== undefined) latest.set(key, { group, lastAt: Math.max(lastAt, known?.lastAt ?? 0) })
  }
  return groups.flatMap(mergeGroup)
}

function mergeGroup(group: readonly RecordedProblem[]): readonly RecordedProblem[] {
  const services = group.filter(({ blocker }) => blocker !== undefined)
  const names = new Set(services.flatMap(({ object }) => ('name' in object ? object.name : [])))
  const [first] = group
  if (first === undefined || names.size < 2) return group
  const findLongest = (all: readonly RecordedProblem[]): number => Math.max(...all.map(({ totalMs }) => totalMs))
  const cause = group.find(({ object }) => object.kind === 'node') ?? first
  const waiting = formatWaitingServices(names.size, services[0]?.blocker?.node ?? null)
  return [
    {
      ...first,
      severity: group.some(({ severity }) => severity === 'critical') ? 'critical' : 'degraded',
      totalMs: findLongest(group),
      isOpen: group.some(({ isOpen }) => isOpen),
      text: `${cause.text}; ${waiting} (up to ${formatRoundedDuration(findLongest(services))}): ${formatNames(names)}`,
    },
  ]
}

function formatEntries(entries: readonly Entry[], time: TimeFormat): readonly string[] {
  const all = foldEqual(entries, MAX_PROBLEMS).map(group => {
    const episodes = group.flatMap((entry): readonly Entry[] => entry.episodes ?? [entry])
    return {
      ...group[0],
      totalMs: sum(episodes.map(({ totalMs }) => totalMs)),
      duration: formatDuration(episodes, time),
    }
  })
  const isCritical = ({ severity }: Entry): number => Number(severity === 'critical')
  const shown = new Set(
    all.toSorted((a, b) => isCritical(b) - isCritical(a) || b.totalMs - a.totalMs).slice(0, MAX_PROBLEMS),
  )
  const lines = all
    .filter(entry => shown.has(entry))
    .map(({ firstAt, severity, duration, text }) => `${time.format(firstAt)}, ${severity}, ${duration}: ${text}`)
  const hiddenCount = all.length - lines.length
  return hiddenCount > 0 ? [...lines, `and ${formatCount(hiddenCount, 'smaller problem')}`] : lines
}

const MAX_PROBLEMS = 100

/** `at least 10 s, up to 2 min`, or `3 min in 4 episodes, the last at 12:30:00, not ended`. */
function formatDuration(equal: readonly Entry[], time: TimeFormat): string {
  const sumMs = sum(equal.map(({ totalMs }) => totalMs))
  const isLowerBound = equal.some(({ isMinimum }) => isMinimum)
  const max = formatRoundedDuration(sum(equal.map(({ totalMs, maxMs }) => maxMs ?? totalMs)))
  return [
    formatLowerBound(
      sumMs,
      isLowerBound,
      equal.some(({ isEstimate }) => isEstimate),
    ),
    max === formatRoundedDuration(sumMs) ? '' : `, up to ${max}`,
    equal.length === 1 ? '' : ` in ${equal.length} episodes, the last at ${time.format(equal.at(-1)?.firstAt ?? 0)}`,
    equal.some(({ isOpen }) => isOpen) ? ', not ended' : '',
  ].join('')
}
