import { sum } from '../basics/amounts.ts'
import { CopyOnWrite } from '../basics/copy-on-write.ts'
import { formatRoundedDuration } from '../basics/durations.ts'
import { formatCount } from '../basics/text.ts'
import type { TimeSpan, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import { listOutages, type NodeAbsences, updateNodeAbsences } from '../dashboard/state/node-absences.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { diagnoseTroubles } from '../swarm/doctor/diagnose.ts'
import { type Finding, isLastingProblem } from '../swarm/doctor/finding.ts'
import { listSwarmProblems, type SwarmProblem } from '../swarm/doctor/verdict.ts'
import { intersectPeriods, type RecordedProblem, type ReportFacts } from './facts.ts'
import { codeSpan, type TimeFormat } from './markdown.ts'

/**
 * Measures how long each object had a problem, as the dashboard shows them. A reading is valid until the next one. Time
 * in which the swarm did not answer does not count.
 */
export function trackProblems() {
  const histories = new Map<string, ProblemHistory>()
  let open = new Set<ProblemHistory>()
  let absences: NodeAbsences = new Map()

  /** A crash loop needs no text if it can't replace the worst problem of its service. */
  const findKnownHistory = (finding: Finding): ProblemHistory | undefined =>
    finding.kind === 'crash-loop' && finding.severity !== 'critical' ? histories.get(finding.spec.id) : undefined

  return {
    add(cluster: Cluster, at: number): void {
      absences = updateNodeAbsences(absences, cluster.snapshot.nodes, cluster.snapshot.takenAt, new CopyOnWrite())
      const findings = diagnoseTroubles(cluster, listOutages(absences))
      const present = new Set<ProblemHistory>()
      const news: Finding[] = []
      for (const finding of findings.filter(isLastingProblem)) {
        const known = findKnownHistory(finding)
        if (known === undefined) news.push(finding)
        else present.add(known)
      }
      for (const problem of listSwarmProblems(cluster, news).filter(({ severity }) => severity !== 'advice')) {
        const { object } = problem
        const key = 'id' in object ? object.id : object.kind
        const history = histories.get(key) ?? { worst: problem, periods: [] }
        histories.set(key, history)
        if (problem.severity === 'critical' && history.worst.severity !== 'critical') history.worst = problem
        present.add(history)
      }
      for (const history of present)
        if (!open.has(history)) history.periods.push({ from: at, to: Number.POSITIVE_INFINITY })
      for (const history of open) if (!present.has(history)) endLastPeriod(history, at)
      open = present
    },

    result(span: TimeSpan, periods: readonly VisibilityPeriod[]): readonly RecordedProblem[] {
      const seen = periods.filter(({ visibility }) => visibility === 'seen')
      for (const history of open) endLastPeriod(history, span.to)
      return [...histories.values()].flatMap(history => {
        const parts = [...intersectPeriods(history.periods, seen)]
        const [first] = parts
        if (first === undefined) return []
        const totalMs = sum(parts.map(({ from, to }) => to - from))
        return [{ ...history.worst, firstAt: first.from, totalMs, isOpen: open.has(history) }]
      })
    },
  }
}

/** `worst`: the first problem of the highest severity. */
type ProblemHistory = { worst: SwarmProblem; readonly periods: { readonly from: number; to: number }[] }

function endLastPeriod({ periods }: ProblemHistory, at: number): void {
  const last = periods.at(-1)
  if (last !== undefined) last.to = at
}

/** Lists the problems in order of time. */
export function formatRecordedProblems({ problems }: ReportFacts, time: TimeFormat): readonly string[] {
  if (problems.length === 0) return []
  const lines = problems.slice(0, MAX_PROBLEMS).map(({ firstAt, totalMs, isOpen, severity, text }) => {
    const duration = `${formatRoundedDuration(totalMs)} in total${isOpen ? ', not ended' : ''}`
    return `- ${time.format(firstAt)}, ${severity}, ${duration}: ${codeSpan(text)}`
  })
  const hiddenCount = problems.length - lines.length
  return [
    '## Problems',
    '',
    ...lines,
    ...(hiddenCount > 0 ? [`- and ${formatCount(hiddenCount, 'later problem')}`] : []),
  ]
}

const MAX_PROBLEMS = 100
