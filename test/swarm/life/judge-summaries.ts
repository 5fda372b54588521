import assert from 'node:assert/strict'
import { ReplayState } from '../../../source/dashboard/features/history/replay/replay-state.ts'
import { createVisibilityTracker } from '../../../source/dashboard/features/history/replay/visibility.ts'
import { formatReport } from '../../../source/report/format-report.ts'
import { createFactGatherer } from '../../../source/report/gather-facts.ts'
import { EPOCH_MS } from '../../helpers/simulated-swarm.ts'
import { compareRecoveries } from './judge-past.ts'
import { measureHeartbeatsS, measureNewLeaderS, STALE_LEADER_S, TOLERANCE_S } from './judge-slots.ts'
import { type Played, record, type Second } from './play-history.ts'

/** Compares the check mark of a dashboard, and the report of its recording, with what really happened. */

/** The periods of over 30 s in which a service that had run had no running container, in seconds. */
function listRealOutages({ seconds }: Played, service: string): readonly { from: number; to: number }[] {
  const upAt = [...seconds].flatMap(([at, { up }]) => (up.has(service) ? at : []))
  const ends = [...upAt.slice(1), Math.max(...seconds.keys()) + 1]
  return upAt.map((at, index) => ({ from: at + 1, to: ends[index] ?? at })).filter(({ from, to }) => to - from > 30)
}

/** Describes each all-clear during an outage, and each outage that the report misses, repeats, misdates or invents. */
export async function compareSummaries(played: Played, counts: Record<string, number>): Promise<readonly string[]> {
  const { seconds } = played
  const [heartbeatsS, newLeaderS] = [measureHeartbeatsS(played), measureNewLeaderS(played)]
  /** A node dies at any moment between two heartbeats. */
  const earlyS = 2 * TOLERANCE_S + played.heartbeatS - 5
  const between = (from: number, to: number) => [...seconds].flatMap(([at, one]) => (at >= from && at <= to ? one : []))
  const isBlind = (second: Second) => !second.isAnswered || !second.hasLeader
  const hasSilentNode = (second: Second) => second.silent.size > 0
  /** A node that returns before Swarm misses it leaves no trace of when it left. */
  const hasQuickReturn = (at: number) =>
    [...(seconds.get(at)?.silent ?? [])].some(id => between(at, at + heartbeatsS).some(({ silent }) => !silent.has(id)))
  /** How much later than its start Swarm can show an outage. */
  const measureDelay = (at: number) => {
    if (between(at - TOLERANCE_S, at + heartbeatsS).some(isBlind)) return STALE_LEADER_S + newLeaderS
    return between(at - 1, at + 1).some(hasSilentNode) ? heartbeatsS + TOLERANCE_S : TOLERANCE_S
  }
  const [visibility, lines] = [createVisibilityTracker(), await record(played)]
  for (const line of lines) visibility.add(line, line.at)
  const replay = new ReplayState(EPOCH_MS)
  for (const line of lines) replay.apply(line)
  assert.deepEqual(replay.toMoment(replay.at).taskHistory.gaps, played.watcher.app.state.swarm.taskHistory.gaps)
  const { periods, recorded } = visibility.result()
  const gatherer = createFactGatherer(periods, recorded)
  for (const line of lines) gatherer.add(line)
  const facts = gatherer.result() ?? assert.fail('no report')
  const { services, problems } = facts
  const toSecond = (at: number) => Math.round((at - EPOCH_MS) / 1000)

  const ofServices = services.flatMap(({ name }) => {
    const listed = problems
      .filter(({ object, isOutage }) => isOutage && 'name' in object && object.name === name)
      .map(({ firstAt, lastAt, totalMs, isMinimum }) => ({
        from: toSecond(firstAt),
        to: toSecond(lastAt),
        omittedS: (lastAt - firstAt - totalMs) / 1000,
        isMinimum,
      }))
    const isServing = (second: Second) => second.serving.has(name)
    const invented = listed.filter(({ from, to, isMinimum }) => {
      // An outage that began in a gap can end with the first reading after it.
      if (isMinimum && to - from <= TOLERANCE_S && !between(from - TOLERANCE_S, from).every(isServing)) return false
      const isLong = to - from > heartbeatsS + TOLERANCE_S
      const judged = isLong ? between(from + heartbeatsS, to - TOLERANCE_S) : between(from, to)
      // A recovery that no reading has shown does not split an outage, if the service is down before and after it.
      const isDownAtBothEnds = [from, to].every(at => !between(at - TOLERANCE_S, at + TOLERANCE_S).every(isServing))
      return judged.every(isServing) && !(isDownAtBothEnds && !judged.some(({ isAnswered }) => isAnswered))
    })
    const firstRunAt = [...seconds].find(([, { up }]) => up.has(name))?.[0] ?? Number.POSITIVE_INFINITY
    const falseAllClear = [...seconds].filter(
      ([at, { isAllClear }]) =>
        isAllClear && at > firstRunAt && !between(at - findUnnoticed(at), at).some(({ up }) => up.has(name)),
    )
    function findUnnoticed(at: number): number {
      const lastUpAt = [...seconds].findLast(([other, { up }]) => other <= at && up.has(name))?.[0] ?? at
      return measureDelay(lastUpAt + 1)
    }
    /** The jitter of the heartbeats can shorten the time until Swarm gives a task up from 10 s to 8 s. */
    const wasNoticedEarly = (at: number) =>
      [...played.versions.values()].flat().some(({ serviceName, desiredState, nodeId, updatedAt }) => {
        const isSoon = updatedAt / 1000 > at + 7 && updatedAt / 1000 < at + 9
        return isSoon && serviceName === name && desiredState === 'shutdown' && seconds.get(at + 1)?.silent.has(nodeId)
      })
    const wrong = listRealOutages(played, name).filter(real => {
      const found = listed.filter(({ from, to }) => from < real.to && to > real.from + TOLERANCE_S)
      const blindS = between(real.from - TOLERANCE_S, real.to).filter(isBlind).length
      // Nothing shows an outage while no manager answers.
      if (found.length === 0 && blindS > 0 && real.to - real.from - blindS - measureDelay(real.from) <= 30) return false
      counts.outages = (counts.outages ?? 0) + 1
      // Swarm does not count a task that is stopping, or that it can't reach.
      const lastServedAt = [...seconds].findLast(([at, { serving }]) => at < real.from && serving.has(name))?.[0] ?? 0
      const [{ from, omittedS, isMinimum } = { from: Number.NaN }] = found
      // A recovery that no reading has shown does not split an outage, but its time must not count.
      const recovery = between(from + 2 * TOLERANCE_S, lastServedAt).filter(isServing)
      const isUnseenRecovery = recovery.length > 0 && !recovery.some(({ isAnswered }) => isAnswered)
      if (found.length === 1 && isUnseenRecovery) return recovery.length > omittedS + TOLERANCE_S
      const beganUnseen = between(real.from, real.from + heartbeatsS).every(({ isAnswered }) => !isAnswered)
      if (beganUnseen && from > real.from + 2 * TOLERANCE_S && !isMinimum) return true
      const lateS = blindS > 0 || hasQuickReturn(real.from) ? blindS + measureDelay(real.from) : 2 * TOLERANCE_S
      const isEarly = from < lastServedAt - earlyS - Number(wasNoticedEarly(lastServedAt))
      return found.length !== 1 || isEarly || from > real.from + lateS
    })
    return [
      ...falseAllClear.slice(0, 1).map(([at]) => `${name} is down, but all is clear in second ${at}`),
      ...invented.map(({ from, to }) => `${name} ran from ${from} to ${to}, but the report has an outage`),
      ...wrong.map(
        ({ from, to }) => `${name} was down from ${from} to ${to}, but the report has ${JSON.stringify(listed)}`,
      ),
    ]
  })
  const report = formatReport(facts, 'utc')
  return [...ofServices, ...compareDataGaps(played, report), ...compareRecoveries(played, report, counts)]
}

/** Describes each time of over 30 s without a reading that the problems of the report lack, split or cut. */
function compareDataGaps({ seconds }: Played, report: string): readonly string[] {
  const pattern = /^- 12:(\d\d):(\d\d), \w+, (?:(\d+) min ?)?(?:([\d.]+) s)?: no data/gm
  const listed = Array.from(report.matchAll(pattern), ([, minute, second, minutes = 0, rest = 0]) => {
    const from = Number(minute) * 60 + Number(second)
    return { from, to: from + Number(minutes) * 60 + Number(rest) }
  })
  const isRead = (at: number) => seconds.get(at)?.isAnswered
  // A single reading just before a sleep covers no time, so it does not break a time without data.
  const readAt = [...seconds.keys()].filter(at => isRead(at) && (isRead(at - 1) || !seconds.get(at + 1)?.isAsleep))
  return readAt.flatMap((from, index) => {
    const to = readAt[index + 1] ?? from
    const found = listed.filter(gap => gap.from < to && gap.to > from)
    const isWhole = found.length === 1 && Math.abs(found[0].to - found[0].from - (to - from)) <= TOLERANCE_S
    return to - from <= 30 || isWhole
      ? []
      : `no data from ${from} to ${to}, but the report has ${JSON.stringify(found)}`
  })
}
