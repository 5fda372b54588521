import { measureHeartbeatsS, TOLERANCE_S } from './judge-slots.ts'
import { type Played, slotOf } from './play-history.ts'

/** Compares the causes that problems name, and the recoveries in a report, with what really happened. */

/** A task that ran from the second `from` to the second `to`. Both are `undefined` if it never ran. */
type Run = { id: string; slot: string; nodeId: string; createdAt: number; error: string; from?: number; to?: number }

function listRuns({ versions, seconds }: Played): readonly Run[] {
  const runs = new Map<string, Run>()
  for (const [id, ofTask] of versions) {
    const last = ofTask.at(-1)
    const { nodeId, createdAt, status } = last
    runs.set(id, { id, slot: slotOf(last), nodeId, createdAt: createdAt / 1000, error: status.error })
  }
  for (const [at, { runningContainers }] of seconds)
    for (const id of runningContainers) Object.assign(runs.get(id), { from: runs.get(id).from ?? at, to: at })
  return [...runs.values()]
}

/** Describes the first problem of each slot that blames a task, or has an age, from before a later task ran. */
export function compareCauses(played: Played): readonly string[] {
  const runs = listRuns(played)
  const wrong = new Map<string, string>()
  for (const [at, { blames, isManagerCut }] of played.seconds) {
    for (const { slot, taskId, since } of isManagerCut ? [] : blames) {
      const blamed = runs.find(({ id }) => id === taskId)
      // Nothing shows the run of a task whose node has not reported it.
      const last = runs.findLast(run => run.slot === slot && wasReported(played, run, at))
      if (last === undefined || wrong.has(slot)) continue
      if (blamed !== undefined && blamed.createdAt < last.createdAt)
        wrong.set(slot, `${slot} blames a task that ended at ${blamed.to}, but ran until ${last.to}, in second ${at}`)
      else if (since !== undefined && since < findFirstDoubt(played, last, at) - measureHeartbeatsS(played))
        wrong.set(slot, `${slot} is down since ${since}, but ran until ${last.to}, in second ${at}`)
    }
  }
  return [...wrong.values()]
}

const wasReported = ({ versions }: Played, { id, from }: Run, at: number): boolean =>
  from !== undefined &&
  versions.get(id).some(({ status, updatedAt }) => status.state === 'running' && updatedAt / 1000 < at - TOLERANCE_S)

/** When a task ended, or when Swarm lost sight of it for good. Its container may have run for longer. */
function findFirstDoubt({ seconds }: Played, { id, nodeId, to }: Run, limit = to): number {
  const isReporting = (at: number) => seconds.get(at).runningTasks.has(id) && !seconds.get(at).silent.has(nodeId)
  return ([...seconds.keys()].findLast(at => at <= Math.min(to, limit) && isReporting(at)) ?? to) + 1
}

const DURATION = String.raw`\d+ min(?: \d+ s)?|[\d.]+ m?s`
const FIGURE = new RegExp(`(at least |up to |at most |about )?(${DURATION})`, 'g')

function parseSeconds(text: string): number {
  const read = (unit: string) => Number(text.match(new RegExp(String.raw`([\d.]+) ${unit}\b`))?.[1] ?? 0)
  return 60 * read('min') + read('s') + read('ms') / 1000
}

/** Describes each figure after "running again" that fits no failure of the slots with that cause. */
export function compareRecoveries(played: Played, report: string, counts: Record<string, number>): readonly string[] {
  const runs = listRuns(played)
  const failures = report.split('## Failures')[1]?.split('\n## ')[0] ?? ''
  return [...failures.matchAll(/^- (.*)\n {2}- .*\n {2}- (.*)\n {2}- (.*)$/gm)].flatMap(
    ([all, cause, where, recovery]) => {
      const error = cause.match(/^(?:failed|rejected): `(task: non-zero exit \(\d+\)|[^`]{10})/)?.[1] ?? ''
      const service = where.match(/^`(\w+)\./)?.[1]
      const failed = runs
        .filter(run => run.slot.startsWith(`${service} `) && isNamed(played, run, where))
        .filter(run => run.error !== '' && run.error.startsWith(error))
      const outages = failed.flatMap(run => measureOutage(played, run, runs))
      const fits = (part: string, [, mark, text]: RegExpMatchArray) => {
        const claimS = parseSeconds(text)
        const isUpperBound = mark === 'up to ' || (mark === 'at most ' && !part.includes('usually'))
        const toleranceS = TOLERANCE_S + (part.includes('about') ? played.heartbeatS : 0)
        const key = mark === 'at least ' ? 'ranges' : 'recoveries'
        counts[key] = (counts[key] ?? 0) + 1
        return outages.some(
          ({ leastS, mostS, mayLackS }) =>
            (isUpperBound || claimS <= mostS + toleranceS) &&
            (mark === 'at least ' || claimS >= leastS - toleranceS - (isUpperBound ? 0 : mayLackS)),
        )
      }
      const parts = recovery.split('; ').filter(part => part.startsWith('running again'))
      // Each task with this cause has a later one that ran for more than a moment.
      const isDenied = recovery === 'not replaced' && failed.length > 0 && failed.every(run => hasRunAgain(run, runs))
      const isRight = !isDenied && parts.every(part => [...part.matchAll(FIGURE)].every(figure => fits(part, figure)))
      return isRight ? [] : `the report has\n${all}\nbut the outages were ${JSON.stringify(outages)}`
    },
  )
}

/** Only the slots of a global service count, because a scale to 0 ends the others. */
function hasRunAgain(run: Run, runs: readonly Run[]): boolean {
  const next = runs.find(({ slot, createdAt }) => slot === run.slot && createdAt > run.createdAt)
  return next?.from !== undefined && next.to - next.from > TOLERANCE_S && !/^\w+ \d+$/.test(run.slot)
}

function isNamed({ nodeNames }: Played, { slot, nodeId }: Run, where: string): boolean {
  const [service, key] = slot.split(' ')
  const [slots, nodes] = where.split(' on ')
  const has = (list: string, name: string) => list.includes(`\`${name}\``) || list.includes(' more')
  return has(slots, `${service}.${nodeNames.get(key) ?? key}`) && has(nodes ?? '', nodeNames.get(nodeId))
}

/**
 * The time from the end of a task until the next one ran. It has two values if the task outlived the reports of its node.
 * `mayLackS`: with the default heartbeat, a node that is back before Swarm misses it leaves no trace of when it left.
 * A crash that a node reports over a minute late has the time at which Swarm gave the task up.
 */
function measureOutage(played: Played, run: Run, runs: readonly Run[]) {
  const { seconds, heartbeatS } = played
  const endedAt = run.to ?? [...seconds].find(([, { failedTasks }]) => failedTasks.has(run.id))?.[0]
  const later = runs.filter(({ slot, createdAt, from }) => slot === run.slot && createdAt > run.createdAt && from)
  // A task can run between two readings, so a later one counts too if that is all that they miss.
  const firstRead = later.findIndex(({ from, to }) => to - from >= 2)
  if (endedAt === undefined) return []
  const doubtedAt = run.to === undefined ? endedAt : findFirstDoubt(played, run)
  const wasSilent = seconds.get(endedAt + 1)?.silent.has(run.nodeId) === true
  const backAt = [...seconds].find(([at, { silent }]) => at > endedAt && !silent.has(run.nodeId))?.[0] ?? endedAt
  const isQuickReturn = wasSilent && heartbeatS === 5 && backAt - endedAt <= measureHeartbeatsS(played)
  const isLateCrash = wasSilent && /\((1|137)\)/.test(run.error) && backAt - endedAt > 60
  return later.slice(0, firstRead < 0 ? undefined : firstRead + 1).map(({ from }) => ({
    leastS: Math.max(0, from - endedAt - 1),
    // The estimate of a loss is up to one default heartbeat early. Its jitter is within the usual tolerance.
    mostS: Math.max(0, from - doubtedAt + (wasSilent ? 5 : 0)),
    mayLackS: isQuickReturn ? backAt - endedAt : isLateCrash ? measureHeartbeatsS(played) : 0,
  }))
}
