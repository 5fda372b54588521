import { formatShortDuration } from '../../../basics/durations.ts'
import { formatOnNodes } from '../../../basics/name-lists.ts'
import { compareNaturally } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { hasFailedOrWasLost } from '../../life/outcome.ts'
import { measureSeenRuntime, type Period } from '../../life/task-life.ts'
import type { TaskState } from '../../rules/task-states.ts'
import type { Service } from '../../snapshot/service.ts'
import { formatNodeName, type Loss, type NameLookup, type Task } from '../../snapshot/task.ts'
import { formatMinimum, groupByCause, identifyCause, mayLackFailures, toFailureFacts } from './failure-series.ts'

/**
 * Ended tasks with the same cause. Times are milliseconds since 1970, by the swarm's clock.
 */
export type EndedTaskGroup = {
  /** Unique among the groups. */
  readonly key: string
  readonly state: TaskState
  /** The error of the latest failure; `''` if it has none. Untrusted text. */
  readonly error: string
  readonly exitCode: number | null
  readonly lostWith: Loss | null
  readonly count: number
  /** Swarm may have deleted further failures before swarmtop saw them. */
  readonly isMinimum: boolean
  /** Names in natural order. */
  readonly nodes: readonly string[]
  readonly images: readonly string[]
  readonly firstAt: number
  readonly lastAt: number
  /** The usual time between the latest failures of one slot; `null` for fewer than two such times. */
  readonly typicalIntervalMs: number | null
  readonly hasSeveralSlots: boolean
  /** The usual runtime of the latest tasks; `null` if no start was observed. */
  readonly typicalRuntimeMs: number | null
}

/**
 * Groups the failed tasks of some slots by their cause. The group with the latest failure comes first. `slots`: the known
 * tasks of each, newest first.
 */
export function groupFailures(
  slots: readonly (readonly Task[])[],
  service: Service,
  names: Omit<NameLookup, 'serviceById'>,
  isFailure: (task: Task) => boolean = hasFailedOrWasLost,
): readonly EndedTaskGroup[] {
  return groupByCause(slots.flat().filter(isFailure), toFailureFacts, 'whole history').map(group => {
    const isMinimum = slots.some(tasks => mayLackFailures(group, tasks, service))
    const described = describeGroup(createFailureKey(group[0]), group, names, isMinimum)
    // An engine dates its dead tasks when it returns, however long it was off.
    return described.lostWith === 'engine' ? { ...described, typicalRuntimeMs: null } : described
  })
}

/** Failures with the same key belong to one group. */
export const createFailureKey = (task: Task): string => identifyCause(toFailureFacts(task))

export function describeGroup(
  key: string,
  members: readonly Task[],
  names: Omit<NameLookup, 'serviceById'>,
  isMinimum = false,
): EndedTaskGroup {
  const newestFirst = members.toSorted((a, b) => b.stateAt - a.stateAt)
  const slots = [
    ...Map.groupBy(newestFirst, ({ serviceId, slot, nodeId }) => `${serviceId} ${slot || nodeId}`).values(),
  ]
  const intervals = slots
    .flatMap(listIntervals)
    .sort((a, b) => b.to - a.to)
    .map(({ from, to }) => to - from)
  const [latest] = newestFirst
  if (latest === undefined) throw new Error('A group of failures is never empty')
  const nodes = new Set(members.flatMap(task => (task.nodeId === '' ? [] : [formatNodeName(task.nodeId, names)])))
  return {
    key,
    state: latest.state,
    error: latest.error,
    exitCode: latest.exitCode,
    lostWith: toFailureFacts(latest).lostWith,
    count: members.length,
    isMinimum,
    nodes: [...nodes].toSorted(compareNaturally),
    images: [...new Set(newestFirst.map(task => task.image))],
    firstAt: (newestFirst.at(-1) ?? latest).stateAt,
    lastAt: latest.stateAt,
    typicalIntervalMs: intervals.length < 2 ? null : findUsualValue(intervals),
    hasSeveralSlots: slots.length > 1,
    typicalRuntimeMs: findUsualValue(newestFirst.flatMap(task => measureSeenRuntime(task) ?? [])),
  }
}

const listIntervals = (newestFirst: readonly Task[]): readonly Period[] =>
  newestFirst.slice(1).map(({ stateAt }, index) => ({ from: stateAt, to: newestFirst[index]?.stateAt ?? stateAt }))

/** The median of the latest three values, or the smaller of two. An old crash must not hide the pace of a present loop. */
function findUsualValue(newestFirst: readonly number[]): number | null {
  const latest = newestFirst.slice(0, 3).sort((a, b) => a - b)
  return latest[Math.floor((latest.length - 1) / 2)] ?? null
}

/**
 * Formats the number of failures, their period and their nodes: `4 × in 2 min on w2, w4`; `once on w2`. Contains names
 * of nodes: untrusted text.
 */
export function formatFailureCount({ count, isMinimum, nodes, firstAt, lastAt }: EndedTaskGroup, unit = '×'): string {
  return formatFrequency(count, isMinimum, lastAt - firstAt, unit) + formatOnNodes(nodes)
}

/** `4+ times in 2 min`, `once`. */
export function formatFrequency(count: number, isMinimum: boolean, spanMs: number, unit = 'times'): string {
  return count === 1 ? 'once' : `${formatMinimum(count, isMinimum)} ${unit} in ${formatShortDuration(spanMs)}`
}

/**
 * The interval between failures and the runtime before them: `about every 12 s, after running for 2 s`. `''` if both
 * are unknown.
 */
export function formatFailureTiming({ typicalIntervalMs, hasSeveralSlots, typicalRuntimeMs }: EndedTaskGroup): string {
  const every =
    typicalIntervalMs === null || typicalIntervalMs < SECOND_MS
      ? ''
      : `about every ${formatShortDuration(typicalIntervalMs)}${hasSeveralSlots ? ' per slot' : ''}`
  const ran =
    typicalRuntimeMs === null
      ? ''
      : `after running for ${typicalRuntimeMs < SECOND_MS ? 'less than a second' : formatShortDuration(typicalRuntimeMs)}`
  return [every, ran].filter(Boolean).join(', ')
}
