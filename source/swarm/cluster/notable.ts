/*
 * Filters for speed, which decide nothing. Checks that depend on the clock run for every reading, but only on the *notable*
 * objects: those that can have a problem. A notable service or slot is *irregular* if the reason is not only in its history.
 */

import { memoize } from '../../basics/memoize.ts'
import { hasFailedOrWasLost } from '../life/outcome.ts'
import type { Task } from '../snapshot/task.ts'
import type { ClusterNode, ClusterService, JoinedParts, Slot } from './cluster.ts'
import { findPersistentMounts } from './data/local-data.ts'
import { isAgentProbablyStopped } from './engines/stopped-agent.ts'
import { hasNoNode } from './placement/placement.ts'
import { countsAsFailure } from './service-kind.ts'
import { findReplacementBlocker } from './slots/down-reason.ts'

/** A check for a new kind of problem may need a new condition here. */
export const findNotableServices = memoize((services: readonly ClusterService[]): readonly ClusterService[] =>
  services.filter(isNotable),
)

export const isNotable = memoize(
  (entry: ClusterService): boolean =>
    isIrregular(entry) || findNotableSlots(entry).length > 0 || findPersistentMounts(entry).length > 0,
)

export const isIrregular = memoize(
  (entry: ClusterService): boolean =>
    entry.isBelowTarget ||
    (entry.service.update?.state ?? 'completed') !== 'completed' ||
    findIrregularSlots(entry).length > 0 ||
    hasNoNode(entry),
)

export const findIrregularServices = memoize((services: readonly ClusterService[]): readonly ClusterService[] =>
  services.filter(isIrregular),
)

/** The slots that do not run or wait for their next run, cannot be updated, or have an extra task. */
export const findIrregularSlots = memoize(({ slots }: ClusterService): readonly Slot[] => slots.filter(isSlotIrregular))

const isSlotIrregular = (slot: Slot): boolean =>
  slot.downReason !== null ||
  slot.stoppingTasks.length > 0 ||
  slot.runningTasks.length > 1 ||
  slot.idleReason?.kind === 'next-run' ||
  findReplacementBlocker(slot) !== null

/** The irregular slots, and those with a failed task. */
export const findNotableSlots = memoize(({ slots, kind }: ClusterService): readonly Slot[] =>
  slots.filter(slot => isSlotIrregular(slot) || slot.tasks.some(task => countsAsFailure(task, kind))),
)

/** The managers, and the workers that are not simply ready and active. */
export const findNotableNodes = memoize((nodes: readonly ClusterNode[]): readonly ClusterNode[] =>
  nodes.filter(entry => {
    const { role, manager, state, availability } = entry.node
    const isManager = role === 'manager' || manager !== null
    return isManager || state !== 'ready' || availability !== 'active' || isAgentProbablyStopped(entry)
  }),
)

/**
 * The time of the oldest failure of a task that is still recent; infinite if there is none. A view of recent failures
 * can be cached by this time, which changes much less often than the clock.
 */
export const findOldestRecentFailure = ({ tasksByService }: JoinedParts, isRecent: (at: number) => boolean): number =>
  listFailureTimes(tasksByService).find(isRecent) ?? Number.POSITIVE_INFINITY

const listFailureTimes = memoize((groups: JoinedParts['tasksByService']): readonly number[] =>
  [...groups.values()].flatMap(listFailureTimesIn).sort((one, other) => one - other),
)

const listFailureTimesIn = memoize((tasks: readonly Task[]): readonly number[] =>
  tasks.filter(hasFailedOrWasLost).map(({ stateAt }) => stateAt),
)
