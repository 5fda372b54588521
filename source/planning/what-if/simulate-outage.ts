import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import { createSimulator, nextAdvanceAt } from '../../simulator/simulator.ts'
import { isLiveTask, isTerminalTask, type StoredTask, slotKey } from '../../simulator/state/objects.ts'
import { tasksOfSlot } from '../../simulator/state/store.ts'
import { machineOfNode } from '../../simulator/state/world.ts'
import { hasFailedInCopy } from '../service-kinds.ts'
import type { Baseline, Fork } from './baseline.ts'

/**
 * How the slot of a lost task ends.
 *
 * - `replaced`: `successor` keeps running.
 * - `pending`: no node takes `successor`.
 * - `failing`: new tasks fail, and `successor` was the last of them.
 * - `abandoned`: Swarm creates no task.
 * - `late`: no task runs at the limit of the simulation.
 */
export type SlotFate = { readonly lost: StoredTask } & (
  | { readonly kind: 'replaced' | 'pending' | 'failing'; readonly successor: StoredTask }
  | { readonly kind: 'abandoned' | 'late' }
)

/** The fork has the state at the end. Its clock was 0 when the nodes failed. */
export type OutageRun = Fork & { readonly lostIds: readonly string[]; readonly fates: readonly SlotFate[] }

export const MAX_OUTAGE_MS = HOUR_MS
/** The scheduler tries another node after five failures, so this allows for two unsuitable nodes. */
const MAX_FAILURES = 12
/** A task of a service with failures has to run for this long. */
const PROBATION_MS = MINUTE_MS

export const listLostTasks = ({ tasksByNode }: Baseline, nodeIds: readonly string[]): readonly StoredTask[] =>
  nodeIds.flatMap(id => tasksByNode.get(id) ?? [])

/** Cuts the power of nodes in a fork, and follows the slots of their tasks. The swarm must keep its quorum. */
export function simulateOutage(baseline: Baseline, nodeIds: readonly string[], seed: number): OutageRun {
  const { world, swarm } = baseline.fork(seed)
  const failuresBySlot = new Map<string, { readonly count: number; readonly last: StoredTask }>()
  const simulator = createSimulator(world, (_, changes) => {
    for (const { kind, before, after } of changes) {
      if (kind !== 'task' || before === null || after === null || isTerminalTask(before)) continue
      if (hasFailedInCopy(swarm, after))
        failuresBySlot.set(slotKey(after), { count: (failuresBySlot.get(slotKey(after))?.count ?? 0) + 1, last: after })
    }
  })
  for (const id of nodeIds) {
    const machine = machineOfNode(world, swarm, id)
    if (machine !== undefined) simulator.inject({ kind: 'machine', machine: machine.name, action: 'poweroff' })
  }
  const lostTasks = listLostTasks(baseline, nodeIds)
  advanceUntil(() => nodeIds.every(id => (swarm.nodes[id]?.status.state ?? 'down') === 'down'))
  advanceUntil(() => lostTasks.every(task => findFate(task).kind !== 'late'))
  return { world, swarm, lostIds: nodeIds, fates: lostTasks.map(findFate) }

  function advanceUntil(isDone: () => boolean): void {
    while (!isDone() && world.now < MAX_OUTAGE_MS) {
      const nextAt = Math.max(world.now + SECOND_MS, nextAdvanceAt(world) ?? MAX_OUTAGE_MS)
      simulator.advance(Math.min(nextAt, MAX_OUTAGE_MS))
    }
  }

  function findFate(lost: StoredTask): SlotFate {
    if (lost.isBound) return { lost, kind: 'abandoned' }
    const failures = failuresBySlot.get(slotKey(lost))
    const live = tasksOfSlot(swarm, slotKey(lost)).filter(isLiveTask)
    const running = live.find(({ id, status }) => id !== lost.id && status.state === 'running')
    const failedBefore = baseline.failedUpdates.get(lost.serviceId)
    if (running !== undefined && failedBefore !== undefined) return { lost, kind: 'failing', successor: failedBefore }
    const isOnProbation = failures !== undefined || baseline.unstableServiceIds.has(lost.serviceId)
    if (running !== undefined && (!isOnProbation || world.now - running.status.at >= PROBATION_MS))
      return { lost, kind: 'replaced', successor: running }
    if (failures !== undefined && (live.length === 0 || failures.count >= MAX_FAILURES || world.now >= MAX_OUTAGE_MS))
      return { lost, kind: 'failing', successor: failures.last }
    const [successor] = live
    if (successor === undefined) return { lost, kind: 'abandoned' }
    const isRefused = live.every(({ status }) => status.state === 'pending' && status.error !== '')
    return isRefused ? { lost, kind: 'pending', successor } : { lost, kind: 'late' }
  }
}
