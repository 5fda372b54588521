import { lazy } from '../basics/memoize.ts'
import type { TimeSpan, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { JUST_FAILED_MS } from '../swarm/cluster/slots/stability.ts'
import { formatFailureReason, shortenPullError } from '../swarm/cluster/slots/task-end.ts'
import { type Blocker, findBlockers } from '../swarm/doctor/blockers.ts'
import { findBrokenObjects } from '../swarm/doctor/broken-objects.ts'
import { diagnoseTroubles } from '../swarm/doctor/diagnose.ts'
import {
  type DiagnosisContext,
  type Finding,
  type FindingKind,
  isLastingProblem,
  type Severity,
} from '../swarm/doctor/finding.ts'
import { listSwarmProblems, type SwarmProblem } from '../swarm/doctor/verdict.ts'
import { type DataGap, findDataGap, listDataGaps } from './data-gaps.ts'
import {
  intersectPeriods,
  measureSpans,
  type RecordedProblem,
  type ServiceOutage,
  type ServiceShortage,
} from './facts.ts'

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
      const findings = diagnoseTroubles(cluster, nodeOutages).filter(isLastingProblem)
      for (const finding of findings) {
        const known = findKnownEpisode(finding, at)
        if (known === undefined) news.push(finding)
        else present.add(known)
      }
      const getBlockers = lazy(() => findBlockers(findBrokenObjects(cluster, news), cluster))
      for (const problem of listSwarmProblems(cluster, news).filter(({ severity }) => severity !== 'advice')) {
        const id = 'id' in problem.object ? problem.object.id : problem.object.kind
        const key = keyOf(id, problem.kind)
        const episode = findEpisode(key, at) ?? {
          id,
          blocker: getBlockers().get(id) ?? null,
          firsts: [],
          loopText: null,
          periods: [{ from: at, to: NOT_ENDED }],
        }
        if (episode !== latest.get(key)) episodes.push(episode)
        latest.set(key, episode)
        if (episode.firsts.every(({ severity }) => severity !== problem.severity))
          episode.firsts.push({ ...problem, at })
        present.add(episode)
      }
      for (const { kind, spec, end } of findings.filter(finding => finding.kind === 'crash-loop')) {
        const episode = latest.get(keyOf(spec.id, kind))
        if (episode !== undefined)
          episode.loopText ??= `${spec.name} keeps failing: ${shortenPullError(formatFailureReason(end))}`
      }
      for (const episode of present) {
        const { id, periods, blocker } = episode
        if (periods.at(-1)?.to !== NOT_ENDED) periods.push({ from: at, to: NOT_ENDED })
        if (blocker !== null && blocker.key !== getBlockers().get(id)?.key) episode.blocker = null
      }
      for (const episode of open) {
        const last = episode.periods.at(-1)
        if (last !== undefined && !present.has(episode)) last.to = at
      }
      open = present
    },

    /** Each long outage of a service is an episode of its own, even if its tasks only started slowly. */
    result(periods: readonly VisibilityPeriod[], services: readonly ServiceShortage[]): readonly RecordedProblem[] {
      const seen = periods.filter(({ visibility }) => visibility === 'seen')
      const gaps = listDataGaps(periods)
      const outagesById = new Map(services.map(({ id, outages }) => [id, outages]))
      const outageProblems = services.flatMap(({ id, name, outages }) =>
        outages.filter(isLong).map(outage => sumUpOutage(outage, { kind: 'service', id, name }, gaps)),
      )
      const others = episodes.flatMap(
        episode => sumUpEpisode(episode, outagesById.get(episode.id) ?? [], seen, gaps) ?? [],
      )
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
  /** `null` unless the service has waited for this one cause all the time. */
  blocker: Blocker | null
  readonly firsts: (SwarmProblem & { readonly at: number })[]
  /** Set once the episode has turned out to be a crash loop. */
  loopText: string | null
  readonly periods: { readonly from: number; to: number }[]
}

const NOT_ENDED = Number.POSITIVE_INFINITY

/** Includes each outage of 30 s: Swarm may notice a lost node 5 s later than usual. */
const MIN_OUTAGE_MS = 25_000
const isLong = ({ from, to, maxUnseenMs }: ServiceOutage): boolean => to - from + maxUnseenMs >= MIN_OUTAGE_MS

function sumUpOutage(outage: ServiceOutage, object: SwarmProblem['object'], gaps: readonly DataGap[]): RecordedProblem {
  const { from, to, text, isOpen, maxUnseenMs, doubtfulMs, isStartUnknown, isEstimate } = outage
  const [first, last] = [findDataGap(gaps, from, maxUnseenMs), findDataGap(gaps, to)]
  const isMinimum = (first ?? last) !== undefined || doubtfulMs > 0 || isStartUnknown
  const range = isMinimum && { isMinimum, ...(!isOpen && { maxMs: (last?.to ?? to) - from + maxUnseenMs }) }
  const times = { firstAt: from, lastAt: to, totalMs: to - from - doubtfulMs, ...range }
  return { severity: 'critical', object, text, ...times, isOpen, isEstimate, isOutage: true }
}

/** The part of an episode outside the long outages of its service; `null` if that is only their beginning or their end. */
function sumUpEpisode(
  { firsts, periods, blocker, loopText }: Episode,
  allOutages: readonly ServiceOutage[],
  seen: readonly VisibilityPeriod[],
  gaps: readonly DataGap[],
): RecordedProblem | null {
  const outages = allOutages.filter(isLong)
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
  const [firstAt, lastAt] = [first.from, (parts.at(-1) ?? first).to]
  const isMinimum = [firstAt, lastAt].some(at => findDataGap(gaps, at) !== undefined)
  const problem = { ...worst, firstAt, lastAt, totalMs, isOpen, isMinimum, ...(blocker && { blocker }) }
  if (loopText === null) return problem
  const severity = rateLoop(allOutages.filter(({ from, to }) => from < lastAt && to > firstAt))
  return { ...problem, kind: 'crash-loop', text: loopText, severity }
}

/** As in an alert, a crash loop is critical if the service runs only for a moment between two outages. */
function rateLoop(outages: readonly TimeSpan[]): Severity {
  const isSoonDownAgain = ({ to }: TimeSpan, index: number): boolean =>
    (outages[index + 1]?.from ?? NOT_ENDED) - to < JUST_FAILED_MS
  return outages.some(isSoonDownAgain) ? 'critical' : 'degraded'
}
