import { sum } from '../basics/amounts.ts'
import { formatRoundedDuration } from '../basics/durations.ts'
import { formatCount } from '../basics/text.ts'
import type { TimeSpan, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { JUST_FAILED_MS } from '../swarm/doctor/check-failures.ts'
import { diagnoseTroubles } from '../swarm/doctor/diagnose.ts'
import { type DiagnosisContext, type Finding, type FindingKind, isLastingProblem } from '../swarm/doctor/finding.ts'
import { listSwarmProblems, type SwarmProblem } from '../swarm/doctor/verdict.ts'
import {
  intersectPeriods,
  measureSpans,
  type RecordedProblem,
  type ReportFacts,
  type ServiceOutage,
  type ServiceShortage,
} from './facts.ts'
import { codeSpan, foldEqual, type TimeFormat } from './markdown.ts'

/**
 * Finds the episodes in which an object had a problem of one kind, as the dashboard shows them. A reading is valid until the next one.
 * Time in which the swarm did not answer does not count.
 */
export function trackProblems() {
  const episodes: Episode[] = []
  const latest = new Map<string, Episode>()
  let open = new Set<Episode>()

  /** A short break does not end an episode, because the dashboard keeps a failure for as long. */
  const findEpisode = (key: string, at: number): Episode | undefined => {
    const episode = latest.get(key)
    return at - (episode?.periods.at(-1)?.to ?? Number.NEGATIVE_INFINITY) < JUST_FAILED_MS ? episode : undefined
  }
  /** A crash loop needs no text if it can't replace the worst problem of its service. */
  const findKnownEpisode = (finding: Finding, at: number): Episode | undefined =>
    finding.kind === 'crash-loop' && finding.severity !== 'critical'
      ? findEpisode(keyOf(finding.spec.id, finding.kind), at)
      : undefined

  return {
    add(cluster: Cluster, at: number, nodeOutages: DiagnosisContext['outages']): void {
      const present = new Set<Episode>()
      const news: Finding[] = []
      for (const finding of diagnoseTroubles(cluster, nodeOutages).filter(isLastingProblem)) {
        const known = findKnownEpisode(finding, at)
        if (known === undefined) news.push(finding)
        else present.add(known)
      }
      for (const problem of listSwarmProblems(cluster, news).filter(({ severity }) => severity !== 'advice')) {
        const id = 'id' in problem.object ? problem.object.id : problem.object.kind
        const key = keyOf(id, problem.kind)
        const episode = findEpisode(key, at) ?? { id, firsts: [], periods: [{ from: at, to: NOT_ENDED }] }
        if (episode !== latest.get(key)) episodes.push(episode)
        latest.set(key, episode)
        if (episode.firsts.every(({ severity }) => severity !== problem.severity))
          episode.firsts.push({ ...problem, at })
        present.add(episode)
      }
      for (const { periods } of present) if (periods.at(-1)?.to !== NOT_ENDED) periods.push({ from: at, to: NOT_ENDED })
      for (const episode of open) {
        const last = episode.periods.at(-1)
        if (last !== undefined && !present.has(episode)) last.to = at
      }
      open = present
    },

    /** Each long outage of a service is an episode of its own, even if its tasks only started slowly. */
    result(periods: readonly VisibilityPeriod[], services: readonly ServiceShortage[]): readonly RecordedProblem[] {
      const seen = periods.filter(({ visibility }) => visibility === 'seen')
      const outagesById = new Map(services.map(({ id, outages }) => [id, outages.filter(isLong)]))
      const outageProblems = services.flatMap(({ id, name }) =>
        (outagesById.get(id) ?? []).map(
          (outage): RecordedProblem => ({
            severity: 'critical',
            object: { kind: 'service', id, name },
            text: outage.text,
            firstAt: outage.from,
            totalMs: outage.to - outage.from,
            isOpen: outage.isOpen,
            isOutage: true,
          }),
        ),
      )
      const others = episodes.flatMap(episode => sumUpEpisode(episode, outagesById.get(episode.id) ?? [], seen) ?? [])
      // With equal times, a node comes before the services that it has broken.
      const rank = ({ object }: RecordedProblem) => Number(object.kind === 'service')
      return [...others, ...outageProblems].sort((one, other) => one.firstAt - other.firstAt || rank(one) - rank(other))
    },
  }
}

/** A crash loop begins as a plain shortage. */
const keyOf = (id: string, kind: FindingKind | undefined): string => `${id} ${kind === 'crash-loop' ? 'short' : kind}`

/** `id`: the ID or the kind of the object. `firsts`: its first problem of each severity, in order of time. */
type Episode = {
  readonly id: string
  readonly firsts: (SwarmProblem & { readonly at: number })[]
  readonly periods: { readonly from: number; to: number }[]
}

const NOT_ENDED = Number.POSITIVE_INFINITY

/** Includes each outage of 30 s: Swarm may notice a lost node 5 s later than usual. */
const MIN_OUTAGE_MS = 25_000
const isLong = ({ from, to, maxUnseenMs }: ServiceOutage): boolean => to - from + maxUnseenMs >= MIN_OUTAGE_MS

/** The part of an episode outside the outages of its service; `null` if that is only their beginning or their end. */
function sumUpEpisode(
  { firsts, periods }: Episode,
  outages: readonly TimeSpan[],
  seen: readonly VisibilityPeriod[],
): RecordedProblem | null {
  const whole = [...intersectPeriods(periods, seen)]
  const between = [...outages, null].map((outage, index) => ({
    from: outages[index - 1]?.to ?? Number.NEGATIVE_INFINITY,
    to: outage?.from ?? NOT_ENDED,
  }))
  const parts = [...intersectPeriods(whole, between)]
  const totalMs = measureSpans(parts)
  const isOutside = (at: number) => between.some(({ from, to }) => from <= at && at < to)
  const outside = firsts.filter(({ at }) => isOutside(at))
  const worst = outside.find(({ severity }) => severity === 'critical') ?? outside[0] ?? firsts.at(-1)
  const [first] = parts
  if (first === undefined || worst === undefined || (totalMs < measureSpans(whole) && totalMs < MIN_OUTAGE_MS))
    return null
  const isOpen = periods.at(-1)?.to === NOT_ENDED && parts.at(-1)?.to === whole.at(-1)?.to
  return { ...worst, firstAt: first.from, totalMs, isOpen }
}

/** Lists the episodes in order of time. If there are too many, the critical and the long ones stay. */
export function formatRecordedProblems({ problems }: ReportFacts, time: TimeFormat): readonly string[] {
  if (problems.length === 0) return []
  const all = foldEqual(problems, MAX_PROBLEMS).map(group => ({
    ...group[0],
    totalMs: sum(group.map(({ totalMs }) => totalMs)),
    isOpen: group.some(({ isOpen }) => isOpen),
    times:
      group.length === 1 ? '' : ` in ${group.length} episodes, the last at ${time.format(group.at(-1)?.firstAt ?? 0)}`,
  }))
  const isCritical = ({ severity }: SwarmProblem) => Number(severity === 'critical')
  const shown = new Set(
    all.toSorted((a, b) => isCritical(b) - isCritical(a) || b.totalMs - a.totalMs).slice(0, MAX_PROBLEMS),
  )
  const lines = all
    .filter(problem => shown.has(problem))
    .map(({ firstAt, totalMs, times, isOpen, severity, text }) => {
      const duration = `${formatRoundedDuration(totalMs)}${times}${isOpen ? ', not ended' : ''}`
      return `- ${time.format(firstAt)}, ${severity}, ${duration}: ${codeSpan(text)}`
    })
  const hiddenCount = all.length - lines.length
  return [
    '## Problems',
    '',
    ...lines,
    ...(hiddenCount > 0 ? [`- and ${formatCount(hiddenCount, 'smaller problem')}`] : []),
  ]
}

const MAX_PROBLEMS = 100
