import { MINUTE_MS } from '../basics/time-units.ts'
import type { Tolerance } from '../operations/consequences/tolerance.ts'
import { createSimulator, nextAdvanceAt, type OnChanges, type Simulator, settle } from '../simulator/simulator.ts'
import { isLiveTask, isTerminalTask, type StoredNode, type StoredTask, slotKey } from '../simulator/state/objects.ts'
import { tasksOfSlot } from '../simulator/state/store.ts'
import type { StoreChange, Swarm } from '../simulator/state/swarm.ts'
import { isEvicted } from '../swarm/life/outcome.ts'
import { currentTolerance } from './copied-quorum.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { createRetryCheck } from './failure-causes.ts'
import { dropOutlivedFailures } from './past-failures.ts'
import { hasFailedInCopy } from './service-kinds.ts'
import {
  countFailure,
  findAffectedServices,
  isServiceSettled,
  type ReplicaHistory,
  type SlotFailures,
  startReplicaHistory,
  updateReplicaHistory,
} from './track-services.ts'

/** A running copy of a swarm. It records the effects of the changes that callers make through `simulator`. */
type Trial = {
  readonly simulator: Simulator
  /** Makes `advanceUntilStable` wait for a service that was already changing when the swarm was read. */
  readonly awaitService: (id: string) => void
  /** Advances until nothing has changed for `stableMs`. Returns false if a limit is reached first. */
  readonly advanceUntilStable: (stableMs: number, limits: AdvanceLimits) => boolean
  /** Records how many managers the swarm can lose at this moment, if it is the lowest number so far. */
  readonly recordTolerance: (tolerance: Tolerance) => void
  /** When the service has last changed, on the copy's clock; 0 if it has not. */
  readonly findLastChange: (serviceId: string) => number
  /** The number of steps that were simulated: a measure of the work that does not depend on the machine. */
  readonly stepCount: () => number
  readonly result: () => TrialResult
}

/** Times are on the copy's clock. `earliestEndMs`: the simulation continues until then, even if nothing changes. */
type AdvanceLimits = { readonly latestEndMs: number; readonly steps: number; readonly earliestEndMs?: number }

export type TrialResult = {
  /** Has the state at the end. */
  readonly copy: SwarmCopy
  readonly replicaHistories: ReadonlyMap<string, ReplicaHistory>
  readonly quorum: { readonly before: Tolerance; readonly during: Tolerance; readonly after: Tolerance }
  readonly leader: { readonly before: string; readonly after: string }
  readonly end: { readonly kind: 'converged' | 'limit'; readonly afterMs: number }
  /** The time of the last change of each service that had to converge, by service ID. */
  readonly lastChanges: ReadonlyMap<string, number>
  /** The tasks that failed during the simulation, by ID. */
  readonly failedTasks: ReadonlyMap<string, StoredTask>
  readonly failures: SlotFailures
  /** The failures of the last minutes before the reading. */
  readonly failuresBefore: SlotFailures
  /** The start time of the last update that was rolled back, by service ID. */
  readonly rollbackStarts: ReadonlyMap<string, number | null>
  /** The slots in which Swarm stopped a running task, by `slotKey`. Tasks that ended by themselves do not count. */
  readonly stoppedSlots: ReadonlySet<string>
  /** All nodes that a task might have been assigned to at random, by task ID. */
  readonly possibleNodeIds: ReadonlyMap<string, readonly string[]>
}

/** `isAwaited`: whether the trial waits for a service that was already changing when the swarm was read. */
export function startTrial(copy: SwarmCopy, isAwaited: (serviceId: string) => boolean): Trial {
  const { world, swarm } = copy
  const services = Object.values(swarm.services)
  const replicaHistories = new Map(services.map(service => [service.id, startReplicaHistory(swarm, service)]))
  const failures = countRecentFailures(swarm)
  const failuresBefore: SlotFailures = new Map(failures)
  const newFailures: SlotFailures = new Map()
  const isRetriedElsewhere = createRetryCheck(swarm)
  const stoppedSlots = new Set<string>()
  const failedTasks = new Map<string, StoredTask>()
  const rollbackStarts = new Map<string, number | null>()
  const lastChanges = new Map<string, number>()
  const changingIds = services.map(({ id }) => id).filter(id => !isServiceSettled(swarm, id, failures))
  const unsettledServices = new Set(changingIds.filter(isAwaited))
  const ignoredServices = new Set(changingIds.filter(id => !unsettledServices.has(id)))
  const unsettledNodes = new Set<string>()
  const onChanges: OnChanges = (changed, changes) => {
    if (changed !== swarm) return
    observeTasks(changes)
    observeServices(changes)
    observeNodes(changes)
  }
  const simulator = createSimulator(world, onChanges)
  const before = currentTolerance(copy)
  const leaderBefore = swarm.raft.leaderId
  let lastChangeAt = 0
  let during = before
  let steps = 0
  let isLimitReached = false

  // Changes that were in progress when the swarm was read continue.
  settle(world, onChanges)
  return {
    simulator,
    awaitService: id => {
      if (ignoredServices.delete(id)) updateSettled(id)
    },
    advanceUntilStable,
    recordTolerance,
    findLastChange: id => lastChanges.get(id) ?? 0,
    stepCount: () => steps,
    result: () => ({
      copy,
      replicaHistories,
      quorum: { before, during, after: currentTolerance(copy) },
      leader: { before: leaderBefore, after: swarm.raft.leaderId },
      end: { kind: isLimitReached ? 'limit' : 'converged', afterMs: lastChangeAt },
      lastChanges,
      failedTasks,
      failures: newFailures,
      failuresBefore,
      rollbackStarts,
      stoppedSlots,
      possibleNodeIds: new Map(
        (world.chanceLog?.choices ?? []).flatMap(({ taskIds, nodeIds }) => taskIds.map(id => [id, nodeIds] as const)),
      ),
    }),
  }

  function observeTasks(changes: readonly StoreChange[]): void {
    for (const { kind, before, after } of changes) {
      if (kind !== 'task' || before === null || isTerminalTask(before)) continue
      if (isLiveTask(before) && (after === null || (!isLiveTask(after) && !isTerminalTask(after))))
        stoppedSlots.add(slotKey(before))
      if (after === null || !hasFailedInCopy(swarm, after)) continue
      failedTasks.set(after.id, after)
      if (!failuresBefore.has(slotKey(after)) && isRetriedElsewhere(after)) continue
      countFailure(failures, after)
      countFailure(newFailures, after)
    }
  }

  function observeServices(changes: readonly StoreChange[]): void {
    for (const { kind, after } of changes) {
      if (kind !== 'service' || after === null) continue
      if (!replicaHistories.has(after.id)) replicaHistories.set(after.id, startReplicaHistory(swarm, after))
      if (after.updateStatus?.state === 'rollback_started') rollbackStarts.set(after.id, after.updateStatus.startedAt)
    }
    for (const id of findAffectedServices(swarm, changes)) {
      const history = replicaHistories.get(id)
      if (history !== undefined) updateReplicaHistory(swarm, history, world.now)
      if (!ignoredServices.has(id)) updateSettled(id)
    }
  }

  function updateSettled(id: string): void {
    const isSettled = isServiceSettled(swarm, id, failures)
    if (!isSettled || unsettledServices.has(id)) {
      lastChangeAt = world.now
      lastChanges.set(id, world.now)
    }
    if (isSettled) unsettledServices.delete(id)
    else unsettledServices.add(id)
  }

  function observeNodes(changes: readonly StoreChange[]): void {
    for (const { kind, before, after } of changes) {
      if (kind !== 'node' || hasOnlyOtherAddresses(before, after)) continue
      lastChangeAt = world.now
      if (after === null || isNodeSettled(after)) unsettledNodes.delete((after ?? before)?.id ?? '')
      else unsettledNodes.add(after.id)
    }
  }

  function advanceUntilStable(stableMs: number, limits: AdvanceLimits): boolean {
    const { latestEndMs, earliestEndMs = world.now } = limits
    for (const lastStep = steps + limits.steps; ; steps++) {
      const nextAt = nextAdvanceAt(world)
      const isAtRest = unsettledServices.size === 0 && unsettledNodes.size === 0
      if (nextAt === null || (isAtRest && nextAt > Math.max(lastChangeAt + stableMs, earliestEndMs))) break
      if (nextAt > latestEndMs || steps >= lastStep) {
        isLimitReached = true
        lastChangeAt = world.now
        return false
      }
      simulator.advance(nextAt)
      // The delay of an update can end without a change in the store.
      for (const id of unsettledServices) if (id in swarm.leaderMemory.updates) updateSettled(id)
      recordTolerance(currentTolerance(copy))
    }
    simulator.advance(Math.max(world.now, lastChangeAt + stableMs))
    return true
  }

  function recordTolerance(tolerance: Tolerance): void {
    if (tolerance.canLose < during.canLose) during = tolerance
  }
}

/** A node gets and returns its address in a network with each task, so a crash loop changes it for ever. */
const hasOnlyOtherAddresses = (before: StoredNode | null, after: StoredNode | null): boolean =>
  before !== null &&
  after !== null &&
  before.attachments !== after.attachments &&
  before.spec === after.spec &&
  before.status === after.status &&
  before.role === after.role

/** The node has registered with the leader, and has its desired role. */
function isNodeSettled({ role, spec, status }: StoredNode): boolean {
  return role === spec.role && status.state !== 'unknown'
}

/** A task that has completed as it should, or has another version, ends the failures of its slot. The tasks are stored oldest first. */
export function countRecentFailures(swarm: Swarm): SlotFailures {
  const failures: SlotFailures = new Map()
  for (const task of Object.values(swarm.tasks)) {
    if (task.status.at <= -RECENT_MS) continue
    const key = slotKey(task)
    if (hasFailedInCopy(swarm, task) && !isOutlived(swarm, task)) countFailure(failures, task)
    else if (task.status.state === 'complete' || task.specVersion !== failures.get(key)?.last.specVersion)
      failures.delete(key)
  }
  return failures
}

function isOutlived(swarm: Swarm, task: StoredTask): boolean {
  const alike = tasksOfSlot(swarm, slotKey(task)).filter(({ specVersion }) => specVersion === task.specVersion)
  const failed = alike.filter(other => hasFailedInCopy(swarm, other) && !isEvicted(other.status))
  return !dropOutlivedFailures(failed, alike, swarm.services[task.serviceId]).includes(task)
}

const RECENT_MS = 5 * MINUTE_MS
