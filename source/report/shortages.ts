import { memoize } from '../basics/memoize.ts'
import type { TimeSpan, VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import type { ClusterService, ComparableCluster, Slot } from '../swarm/cluster/cluster.ts'
import { hasServiceRun } from '../swarm/cluster/placement/replacement.ts'
import { hasRecycledItself } from '../swarm/cluster/service-kind.ts'
import { SLOW_STARTUP_MS } from '../swarm/cluster/slots/down-reason.ts'
import { explainEndByNode, formatShortage, formatShortageCause } from '../swarm/cluster/slots/shortage.ts'
import { judgeSlot } from '../swarm/cluster/slots/slot-condition.ts'
import { isUpdateRunning } from '../swarm/cluster/updates/update-progress.ts'
import { rateShortage } from '../swarm/doctor/finding.ts'
import { mayHaveEndedWithEngine } from '../swarm/life/outcome.ts'
import { findLossTime } from '../swarm/life/task-life.ts'
import { findHeartbeatTimeoutMs, isLongHeartbeat } from '../swarm/rules/heartbeat.ts'
import { isLive, isTerminal } from '../swarm/rules/task-states.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import type { Task } from '../swarm/snapshot/task.ts'
import { type DataGap, findDataGap, listDataGaps } from './data-gaps.ts'
import { dateEnd } from './end-time.ts'
import { intersectPeriods, measureSpans, type ServiceShortage, type TrackedReading } from './facts.ts'
import type { ClusterDiff } from './incremental-cluster.ts'

/**
 * Measures how long services are below target. A reading is valid until the next one. Time in which the swarm did not
 * answer does not count.
 */
export function trackShortages() {
  const histories = new Map<string, ShortageHistory>()
  return {
    add(diff: ClusterDiff, reading: TrackedReading): void {
      const { before, after } = diff
      for (const entry of after.services) {
        const { id, name } = entry.service
        const hasRun = reading.readAt === null && hasServiceRun(entry)
        const reached = hasRun ? entry.desired : 0
        const history = histories.getOrInsert(id, { name, reached, current: null, all: [], doubtful: [] })
        history.name = name
        history.reached = Math.min(entry.desired, Math.max(history.reached, entry.running))
        const isShort = entry.isBelowTarget && (entry.running < history.reached || hasFailedStart(entry, after))
        if (isShort) continueShortage(history, entry, diff, reading)
        else endShortage(history, reading.at)
        settleDoubts(history, entry, reading)
      }
      for (const { service: previous } of before.services) {
        const history = histories.get(previous.id)
        if (history !== undefined && !after.serviceById.has(previous.id)) endShortage(history, reading.at)
      }
    },
    result(span: TimeSpan, periods: readonly VisibilityPeriod[]): readonly ServiceShortage[] {
      const seen = periods.filter(({ visibility }) => visibility === 'seen')
      const gaps = listDataGaps(periods)
      return Array.from(histories, ([id, history]) => sumUpShortages(id, history, span, seen, gaps))
    },
  }
}

type ShortageHistory = {
  name: string
  /** The number of slots that have run together. The others are in their first start. */
  reached: number
  /** The last of `all`; `null` if the service is not below target, or was removed. */
  current: Shortage | null
  readonly all: Shortage[]
  /** Those of `all` that have `unreportedIds`. */
  doubtful: readonly Shortage[]
}

/** A period in which a service was below target, either with or without a running slot. */
type Shortage = {
  from: number
  /** The time of the first reading that showed it. */
  readonly seenAt: number
  /** How long no task was known to run before that, because a node did not report. */
  readonly unreportedMs: number
  to: number
  hasNoneRunning: boolean
  /** The only tasks that may have run, if their nodes did not report. Empty once their fate is known. */
  unreportedIds: readonly string[]
  /** It began with the end of such a task, so that task has not run since the earlier shortage. */
  readonly followsDoubt: boolean
  /** When the most slots were missing. Unreported ones may have run, and do not count. */
  worst: Pick<ClusterService, 'running' | 'desired'> & { readonly at: number; readonly missing: number }
  /** The task whose end began the shortage; `undefined` if Swarm has deleted it. */
  readonly task: Task | undefined
  /** The last change of that task, if its node was there to date it; otherwise 0. */
  readonly notBefore: number
  /** The earliest time at which that task can have ended, if its end is a range. */
  readonly earliest: number | null
  readonly heartbeatMs: number
  /** The times of the readings that showed a new task. */
  readonly replacedAt: number[]
  /** Why that task ended, if it did not fail: `w1 is drained`. A node can show that later than its tasks. */
  origin: string
  /** The first error that kept a slot down; `''` without one. */
  fault: string
}

/** Swarm needs a moment to create the tasks of a new service. */
const hasFailedStart = ({ service, slots }: ClusterService, { snapshot }: ComparableCluster): boolean =>
  slots.some(
    slot =>
      hasFault(slot) ||
      (slot.downReason?.kind === 'no-task' && snapshot.takenAt - service.updatedAt >= SLOW_STARTUP_MS),
  )

const hasFault = (slot: Slot): boolean =>
  slot.downReason !== null && slot.downReason.kind !== 'no-task' && judgeSlot(slot) !== 'starting'

function continueShortage(
  history: ShortageHistory,
  entry: ClusterService,
  diff: ClusterDiff,
  reading: TrackedReading,
): void {
  const { service, slots, running, unreported, desired } = entry
  const hasNoneRunning = rateShortage(entry) === 'critical'
  const counts = { running, desired, missing: desired - running - unreported }
  const isDoubtful = running === 0 && unreported > 0 && !hasNoneRunning
  if (history.current?.hasNoneRunning !== hasNoneRunning || isDoubtful !== isInDoubt(history.current)) {
    const start = findLastEnd(entry, diff, reading)
    const last = history.all.at(-1)
    const hasRecovered = running > 0 && history.current?.worst.running === 0
    const from = hasRecovered ? reading.at : Math.max(start.at, (last === history.current ? last?.from : last?.to) ?? 0)
    const unreportedMs = history.current?.worst.running === 0 ? from - history.current.from : 0
    endShortage(history, from)
    const worst = { ...counts, at: from }
    history.current = {
      from,
      seenAt: reading.at,
      unreportedMs,
      to: NOT_ENDED,
      hasNoneRunning,
      unreportedIds: isDoubtful ? listClaimedTasks(entry) : [],
      followsDoubt: history.doubtful.some(({ unreportedIds }) => unreportedIds.includes(start.task?.id ?? '')),
      worst,
      task: start.task,
      notBefore: start.task && isDatedInTime(start.task) ? start.task.stateAt + reading.clockOffsetMs : 0,
      earliest: hasRecovered ? null : findEarliestEnd(start.task, entry, diff, reading),
      heartbeatMs: reading.heartbeatMs,
      replacedAt: [],
      origin: '',
      fault: '',
    }
    history.all.push(history.current)
    if (isDoubtful) history.doubtful = [...history.doubtful, history.current]
  } else if (hasNewTask(entry, diff)) history.current.replacedAt.push(reading.at)
  const { current } = history
  if (current.from === current.seenAt && isLeftOnDownNode(current.task, entry, diff.after)) {
    const lostAt = Math.max(reading.at - findHeartbeatTimeoutMs(reading.heartbeatMs), current.notBefore)
    current.from = Math.min(current.from, Math.max(lostAt, history.all.at(-2)?.to ?? 0))
  }
  if (counts.missing > current.worst.missing) current.worst = { ...counts, at: reading.at }
  current.origin ||= explainEnd(current.task, service, diff.after)
  current.fault ||= formatShortageCause({ service, slots: slots.filter(hasFault) }, diff.after)
}

function findEarliestEnd(
  task: Task | undefined,
  { service }: ClusterService,
  { after }: ClusterDiff,
  reading: TrackedReading,
): number | null {
  if (task === undefined || !isTerminal(task.state)) return null
  const { earliest, latest } = dateEnd(task, service, after, reading)
  return earliest < latest ? earliest : null
}

/** Only the estimate of a loss moves the start of a shortage before its first reading. */
const hasRoughStart = ({ from, seenAt, heartbeatMs }: Shortage): boolean =>
  from < seenAt && isLongHeartbeat(heartbeatMs)

const isInDoubt = ({ unreportedIds }: Shortage): boolean => unreportedIds.length > 0

/** The tasks that Swarm lists as running, whether their nodes report or not. */
const listClaimedTasks = ({ slots }: ClusterService): readonly string[] =>
  slots.flatMap(({ tasks }) => tasks.flatMap(task => (isClaimed(task) ? task.id : [])))

const isClaimed = ({ state, desired }: Task): boolean => state === 'running' && isLive(desired)

/** A time in which only unreported tasks may have run was an outage, if all of them turn out to be lost before it. */
function settleDoubts(history: ShortageHistory, entry: ClusterService, reading: TrackedReading): void {
  if (history.doubtful.length === 0) return
  const claimed = new Set(listClaimedTasks(entry))
  const taskById = new Map(entry.slots.flatMap(({ tasks }) => tasks.map(task => [task.id, task])))
  const findLostAt = (task: Task | undefined): number =>
    ((task && findLossTime(reading.observe(task), entry.service)) ?? NOT_ENDED) + reading.clockOffsetMs
  for (const shortage of history.doubtful) {
    const { open = [], ended = [] } = Object.groupBy(shortage.unreportedIds, id => (claimed.has(id) ? 'open' : 'ended'))
    const areLost = ended.every(id => findLostAt(taskById.get(id)) <= shortage.seenAt)
    shortage.unreportedIds = areLost ? open : []
    shortage.hasNoneRunning = areLost && open.length === 0
  }
  history.doubtful = history.doubtful.filter(isInDoubt)
}

function hasNewTask({ service, slots }: ClusterService, { before }: ClusterDiff): boolean {
  const known = new Set(before.serviceById.get(service.id)?.slots.map(({ liveTask }) => liveTask?.id))
  return slots.some(({ liveTask }) => !known.has(liveTask?.id))
}

/** An update can replace the task of a dead node before Swarm marks the node as down. The task has then ended earlier. */
function isLeftOnDownNode(task: Task | undefined, { slots }: ClusterService, { nodeById }: ComparableCluster): boolean {
  if (task === undefined || nodeById.get(task.nodeId)?.node.state !== 'down') return false
  return slots.some(({ tasks }) => tasks.some(({ id, state }) => id === task.id && state === 'running'))
}

const isDatedInTime = (task: Task): boolean => task.lostWith === null && !mayHaveEndedWithEngine(task)

const NOT_ENDED = Number.POSITIVE_INFINITY

/**
 * The last task that has stopped running since the previous reading, and when it did. Swarm notices a lost node only after
 * three heartbeats, so that can be long before the reading.
 */
function findLastEnd(
  { service, slots }: ClusterService,
  { before }: ClusterDiff,
  { at, readAt, clockOffsetMs, observe, heartbeatMs }: TrackedReading,
): { readonly at: number; readonly task?: Task } {
  const previous = before.serviceById.get(service.id)
  const down = new Map(slots.flatMap(({ key, isRunning, tasks }) => (isRunning ? [] : [[key, tasks] as const])))
  const earlier = previous?.slots.filter(({ key }) => down.has(key)).flatMap(({ tasks }) => tasks) ?? []
  const earliest = previous?.unreported ? 0 : (readAt ?? at) - findHeartbeatTimeoutMs(heartbeatMs)
  const wasRunning = new Set(earlier.filter(isClaimed).map(({ id }) => id))
  const ends = [...down.values()]
    .flatMap(tasks => tasks.filter(({ id }) => wasRunning.has(id)))
    .map(task => {
      const observed = observe(task)
      const lostAt = (findLossTime(observed, service) ?? NOT_ENDED) + clockOffsetMs
      const isLateReport = isTerminal(task.state) && Boolean(observed.nodeLostAt)
      return { task, at: Math.min(at, Math.max(isLateReport ? 0 : earliest, lostAt)) }
    })
  return ends.reduce((one, other) => (other.at > one.at ? other : one), ends[0] ?? { at })
}

function explainEnd(task: Task | undefined, service: Service, cluster: ComparableCluster): string {
  const update = isUpdateRunning(service) ? 'an update replaces its tasks' : ''
  if (task === undefined) return update
  return (
    explainEndByNode(task, cluster) || (hasRecycledItself(task) ? 'its task exits with 0 and is restarted' : update)
  )
}

function endShortage(history: ShortageHistory, at: number): void {
  if (history.current !== null) history.current.to = at
  history.current = null
}

function sumUpShortages(
  id: string,
  { name, all: parts }: ShortageHistory,
  span: TimeSpan,
  seen: readonly VisibilityPeriod[],
  gaps: readonly DataGap[],
): ServiceShortage {
  const all = joinOutages(parts)
  const periods: TimeSpan[] = []
  let [belowTargetMs, noneRunningMs] = [0, 0]
  for (const { from, to, hasNoneRunning } of intersectPeriods(all, seen)) {
    belowTargetMs += to - from
    if (hasNoneRunning) noneRunningMs += to - from
    const last = periods.at(-1)
    if (last?.to === from) periods[periods.length - 1] = { from: last.from, to }
    else periods.push({ from, to })
  }
  const lengthOf = memoize((shortage: Shortage) => measureSpans(intersectPeriods([shortage], seen)))
  const mayBeLonger = ({ from, to, earliest }: Shortage): boolean =>
    earliest !== null || gaps.some(gap => gap.from <= to && from <= gap.to)
  const [worst] = all.toSorted(
    (one, other) =>
      Number(other.hasNoneRunning) - Number(one.hasNoneRunning) ||
      (one.hasNoneRunning ? 0 : other.worst.missing - one.worst.missing) ||
      lengthOf(other) - lengthOf(one),
  )
  return {
    id,
    name,
    belowTargetMs,
    noneRunningMs,
    isBelowTargetMinimum: all.some(mayBeLonger),
    isNoneRunningMinimum: all.some(one =>
      one.hasNoneRunning ? mayBeLonger(one) : isInDoubt(one) && one.to === NOT_ENDED,
    ),
    isEstimate: all.some(hasRoughStart),
    periods,
    outages: all
      .filter(({ hasNoneRunning }) => hasNoneRunning)
      .map(shortage => {
        const from = Math.max(shortage.from, span.from)
        const to = [...intersectPeriods([shortage], seen)].at(-1)?.to ?? from
        const doubtful = gaps.filter(gap => shortage.replacedAt.some(at => gap.from < at && at <= gap.to))
        return {
          from,
          to,
          text: formatShortage(name, { ...shortage.worst, kind: 'server', cause: shortage.fault || shortage.origin }),
          isOpen: shortage.to === NOT_ENDED,
          maxUnseenMs: measureUnseenMs(shortage, gaps),
          isEstimate: hasRoughStart(shortage),
          isStartUnknown: shortage.earliest !== null,
          doubtfulMs: measureSpans(intersectPeriods(doubtful, [{ from, to }])),
        }
      }),
    worst:
      belowTargetMs === 0 || worst === undefined ? null : { ...worst.worst, at: Math.max(worst.worst.at, span.from) },
    causes: [...new Set(parts.map(({ fault, origin }) => fault || origin).filter(Boolean))],
  }
}

/** Joins an outage with the time before it, if that has turned out to be one too. */
function joinOutages(shortages: readonly Shortage[]): readonly Shortage[] {
  const joined: Shortage[] = []
  for (const next of shortages) {
    const last = joined.at(-1)
    const isContinued = last?.hasNoneRunning === true && next.followsDoubt && last.to === next.from
    if (!isContinued || !(next.hasNoneRunning || next.from === next.to)) joined.push(next)
    else if (last.from === last.to) joined[joined.length - 1] = next
    else joined[joined.length - 1] = { ...last, to: next.to, replacedAt: [...last.replacedAt, ...next.replacedAt] }
  }
  return joined
}

/** An engine that has restarted reports its dead tasks only some seconds after the swarm answers again. */
function measureUnseenMs(shortage: Shortage, gaps: readonly DataGap[]): number {
  const { from, seenAt, unreportedMs, task, notBefore, earliest, heartbeatMs } = shortage
  const delayMs = task?.lostWith === 'engine' && from === seenAt ? findHeartbeatTimeoutMs(heartbeatMs) : 0
  const gapStart = findDataGap(gaps, from, delayMs + unreportedMs)?.from ?? from
  return Math.max(delayMs, from - Math.max(gapStart, notBefore), from - (earliest ?? from))
}
