import { HOUR_MS } from '../../../basics/time-units.ts'
import type { ProblemKind, SwarmProblemObject } from '../../../swarm/doctor/verdict.ts'

export type AlertSeverity = 'critical' | 'degraded'

/** A problem of one object of the swarm, at one time. */
export type OpenProblem = {
  /** Identifies the object. The text changes with every number in it. */
  readonly key: string
  readonly severity: AlertSeverity
  /** `service api`, as in `status --json`. Untrusted text, like `text`. */
  readonly object: string
  readonly kinds: readonly ProblemKind[]
  readonly text: string
  /** The text with its effects and further clues. */
  readonly summary: string
  /** Left out for missing data. */
  readonly subject?: SwarmProblemObject
  /** The key of the node that a service waits for. */
  readonly causeKey?: string
  /**
   * No alert begins before this time, even if the user chose a shorter one. Infinite while Swarm is about to repair the
   * problem: the time still counts, in case the repair fails. Left out: 0.
   */
  readonly minDurationMs?: number
  /** How long it had lasted when it was found. Left out: 0. */
  readonly lastedMs?: number
  /** For missing data: it is reported even if another cause of missing data has been. */
  readonly needsOwnAlert?: boolean
  /** An error holds a task of the service. It can appear minutes after an alert that read like a slow start. */
  readonly hasTaskStuckOnError?: boolean
  /** The service has a crash loop, a paused update, or a crashed task that Swarm does not restart. The node is down or unreachable. */
  readonly keepsFailing?: boolean
  /**
   * Failures that follow are no news: a task has failed, an update is starting new ones, or a node's problem is not only
   * its engine. `false` makes them news again.
   */
  readonly coversFailures?: boolean
}

/** The problems of the swarm at one time. */
export type Observation = {
  /** Milliseconds of a monotonic clock, for measuring durations. */
  readonly now: number
  /** Milliseconds since 1970. */
  readonly time: number
  readonly problems: readonly OpenProblem[]
  /** By key: the text for the end of a problem that no longer counts, although it is not solved. */
  readonly endTexts?: ReadonlyMap<string, string>
  /** The keys of objects that have not proven to be well. Their reported problems do not end. */
  readonly heldKeys?: ReadonlySet<string>
  /**
   * `current`: problems that are not in the list have ended. `missing`: their state is unknown. `resumed`: like
   * `current`, after so long without data that an unreported problem may be another one.
   */
  readonly data: 'current' | 'resumed' | 'missing'
}

/** Something to report. `worse`: a degraded object has become critical, or it has a new cause. */
export type ProblemChange = {
  readonly event: 'begin' | 'worse' | 'end'
  /** For `end`: as it was reported before, unless it has an end text. */
  readonly problem: OpenProblem
  /** Milliseconds since 1970. */
  readonly since: number
  /** For `end`: until the problem was gone. */
  readonly lastedMs: number
  /** For `end`: the problem has an end text. */
  readonly isUnsolved?: true
}

/**
 * A service that keeps crashing runs for some seconds between its failures: a shorter absence does not interrupt a
 * problem.
 */
export const QUIET_MS = 30_000
/** The longest absence that an end can require. After this time, a problem that has ended is dropped. */
const MAX_QUIET_MS = HOUR_MS

/**
 * Decides when to report that problems begin and end. A problem begins when it has lasted `forMs`. It ends when it has
 * been gone for `QUIET_MS`, and for twice as long each time it returns. A node is reported before the services that wait
 * for it, even if their problems are older.
 */
export function followProblems(forMs: number): (observation: Observation) => readonly ProblemChange[] {
  const followed = new Map<string, Followed>()
  let missingDataKey = ''

  /** Time without data is one incident: it keeps the key of its alert, however its causes alternate. */
  function identifyMissingData({ key, needsOwnAlert }: OpenProblem): string {
    if (needsOwnAlert || !followed.get(missingDataKey)?.reported) missingDataKey = key
    return missingDataKey
  }

  return observation => {
    const isMissing = observation.data === 'missing'
    const open = new Map(observation.problems.map(one => [isMissing ? identifyMissingData(one) : one.key, one]))
    const keys = [...open.keys(), ...(isMissing ? [] : followed.keys())]
    const followKey = (key: string, neededMs: number) => {
      const timing = { ...observation, forMs: neededMs, isHeld: observation.heldKeys?.has(key) === true }
      return follow(followed.get(key) ?? UNKNOWN, open.get(key) ?? null, timing)
    }
    const causeKeys = new Set(keys.flatMap(key => findCauseKey(followKey(key, forMs).change) ?? []))
    return [...new Set([...causeKeys, ...keys])].flatMap(key => {
      const { after, change } = followKey(key, causeKeys.has(key) ? 0 : forMs)
      if (after.any === null) followed.delete(key)
      else followed.set(key, after)
      if (change === null) return []
      const text = change.event === 'end' ? observation.endTexts?.get(key) : undefined
      return text === undefined ? change : { ...change, problem: { ...change.problem, text }, isUnsolved: true }
    })
  }
}

const findCauseKey = (change: ProblemChange | null): string | undefined =>
  change?.event === 'end' ? undefined : change?.problem.causeKey

type Followed = {
  readonly any: Period | null
  readonly critical: Period | null
  readonly failing: Period | null
  /** The object's problem as last seen with each severity. */
  readonly latest: Readonly<Partial<Record<AlertSeverity, OpenProblem>>>
  readonly reported: OpenProblem | null
  /** A message has covered the failures of the object. They are news again after they have ended. */
  readonly areFailuresReported: boolean
}

const UNKNOWN: Followed = {
  any: null,
  critical: null,
  failing: null,
  latest: {},
  reported: null,
  areFailuresReported: false,
}

type Timing = Pick<Observation, 'now' | 'time' | 'data'> & { readonly forMs: number; readonly isHeld: boolean }

function follow(
  before: Followed,
  problem: OpenProblem | null,
  timing: Timing,
): { readonly after: Followed; readonly change: ProblemChange | null } {
  const any = followPeriod(before.any, problem, timing)
  const critical = followPeriod(before.critical, problem?.severity === 'critical' ? problem : null, timing)
  const failing = followPeriod(before.failing, problem?.keepsFailing ? problem : null, timing)
  const latest = problem === null ? before.latest : { ...before.latest, [problem.severity]: problem }
  const haveFailuresEnded = failing === null && problem?.coversFailures === false
  const areFailuresReported = before.areFailuresReported && !haveFailuresEnded
  const after = { any, critical, failing, latest, reported: before.reported, areFailuresReported }
  const [was, is] = [severityToReport(before), severityToReport(after)]
  if (is === null && was !== null) {
    const ended = { ...UNKNOWN, any, critical: critical && { ...critical, isReported: false } }
    return { after: ended, change: changeOf('end', before.reported, before.any, timing) }
  }
  const hasRisen = is !== was && was !== 'critical'
  const hasNewCause = problem?.severity === was && isNewCause(problem, after)
  const news = is !== null && (hasRisen || hasNewCause) ? latest[is] : undefined
  if (news === undefined) return { after, change: null }
  // An alert stays critical, so that a command that takes only critical messages gets its end.
  const reported: OpenProblem = before.reported?.severity === 'critical' ? { ...news, severity: 'critical' } : news
  return {
    after: { ...after, reported, areFailuresReported: areFailuresReported || news.coversFailures === true },
    change: changeOf(was === null ? 'begin' : 'worse', reported, any, timing),
  }
}

/** Whether a task has become stuck on an error, or the object keeps failing while its alert is about something else. */
function isNewCause(problem: OpenProblem, { failing, reported, areFailuresReported }: Followed): boolean {
  if (problem.hasTaskStuckOnError && !reported?.hasTaskStuckOnError) return true
  return problem.keepsFailing === true && failing?.isReported === true && !areFailuresReported
}

/** Null while the problem has not lasted long enough. */
function severityToReport({ any, critical }: Followed): AlertSeverity | null {
  if (any?.isReported !== true) return null
  return critical?.isReported === true ? 'critical' : 'degraded'
}

function changeOf(
  event: ProblemChange['event'],
  problem: OpenProblem | null,
  period: Period | null,
  { now }: Timing,
): ProblemChange | null {
  if (problem === null || period === null) return null
  return { event, problem, since: period.startedAt, lastedMs: (period.goneAt ?? now) - period.since }
}

/** The time in which an object has a problem, short absences included. */
type Period = {
  readonly since: number
  /** The same in milliseconds since 1970. */
  readonly startedAt: number
  /** Null while the problem exists. */
  readonly goneAt: number | null
  readonly isReported: boolean
  /** How long the problem has to be gone before it ends; 0 until it has been reported. */
  readonly quietMs: number
}

function followPeriod(before: Period | null, problem: OpenProblem | null, timing: Timing): Period | null {
  if (problem === null) return before === null ? null : interruptPeriod(before, timing)
  const { now, time, forMs } = timing
  const { minDurationMs = 0, lastedMs = 0 } = problem
  const begun = { since: now - lastedMs, startedAt: time - lastedMs, isReported: false, quietMs: before?.quietMs ?? 0 }
  const period = { ...(before !== null && isContinued(before, timing) ? before : begun), goneAt: null }
  if (period.isReported || now - period.since < Math.max(forMs, minDurationMs)) return period
  const quietMs = period.quietMs === 0 ? QUIET_MS : Math.min(2 * period.quietMs, MAX_QUIET_MS)
  return { ...period, isReported: true, quietMs }
}

function isContinued({ isReported, goneAt }: Period, { now, forMs, data }: Timing): boolean {
  if (isReported) return true
  return data !== 'resumed' && (goneAt === null || now - goneAt < Math.min(forMs, QUIET_MS))
}

function interruptPeriod(before: Period, { now, isHeld }: Timing): Period | null {
  const period = { ...before, goneAt: before.goneAt ?? now }
  const goneMs = now - period.goneAt
  if (period.isReported && (isHeld || goneMs < period.quietMs)) return period
  const keptMs = period.quietMs === 0 ? QUIET_MS : MAX_QUIET_MS
  return goneMs >= keptMs ? null : { ...period, isReported: false }
}
