import { MINUTE_MS } from '../basics/time-units.ts'
import { type Tolerance, toleranceOf } from '../operations/consequences/tolerance.ts'
import { listTargetServices, type Operation, secretKindOf } from '../operations/operation.ts'
import type { PlannedBlock } from '../operations/plan/plan.ts'
import { findMoveMonitorMs } from '../operations/progress/follow-drain.ts'
import type { ResultDetail } from '../operations/progress/result-detail.ts'
import type { InjectedFault } from '../simulator/machines.ts'
import { isLiveTask, isReplicated, type StoredService } from '../simulator/state/objects.ts'
import { tasksOfNode } from '../simulator/state/store.ts'
import { STEADY_MS } from '../swarm/cluster/slots/stability.ts'
import { performOnSimulator } from './apply-operation.ts'
import { currentTolerance, listVoterIds } from './copied-quorum.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { readSpec } from './service-kinds.ts'
import { findUnplacedSlots } from './track-services.ts'
import { startTrial, type TrialResult } from './trial.ts'

export type SimulationLimits = {
  /** The longest simulated time for one operation. */
  readonly simulatedMs: number
  /** The highest number of steps for one operation. */
  readonly steps: number
}

/** The result of simulating operations in a copy. The copy has the state after the last operation. */
export type SimulationRun = TrialResult & {
  readonly refused: readonly { readonly operation: Operation; readonly detail: ResultDetail }[]
  /** The first operation that keeps the later ones waiting. The simulation continues with them all the same. */
  readonly blocked: PlannedBlock | null
  /** False if no manager of the copy answered. The simulation ended there. */
  readonly isAnswered: boolean
  /** The IDs of the services that an operation changes or removes. */
  readonly changedServiceIds: ReadonlySet<string>
}

/**
 * Simulates operations one after the other. Each one starts when the previous one has converged. `untilMs`: the
 * simulation continues at least until this time of the copy's clock.
 */
export function simulateOperations(
  copy: SwarmCopy,
  operations: readonly Operation[],
  faults: readonly InjectedFault[],
  limits: SimulationLimits,
  untilMs = 0,
): SimulationRun {
  const { world, swarm } = copy
  const trial = startTrial(copy, id => operations.some(operation => isAffected(copy, operation, id)))
  const { simulator } = trial
  const advanceUntilStable = (stableMs: number, earliestEndMs = world.now): boolean =>
    trial.advanceUntilStable(stableMs, {
      earliestEndMs,
      latestEndMs: world.now + limits.simulatedMs,
      steps: limits.steps,
    })
  const refused: { operation: Operation; detail: ResultDetail }[] = []
  let blocked: PlannedBlock | null = null
  let isAnswered = true
  let monitoredAt = 0

  for (const fault of faults) simulator.inject(fault)
  let isStable = faults.length === 0 || advanceUntilStable(STEADY_MS.tasks, world.now + FAULT_DETECTION_MS)
  for (const requested of operations) {
    if (!isStable || refused.length > 0) break
    const isLast = requested === operations.at(-1)
    const operation = identifyNewService(requested, copy)
    const unplacedBefore = isLast || blocked !== null ? null : findUnplacedSlots(swarm)
    const monitored = listMonitoredServices(operation, copy)
    const outcome = performOnSimulator(simulator, copy, operation)
    isAnswered = outcome !== null
    if (outcome === null) break
    if (outcome.kind === 'refused') refused.push({ operation: requested, detail: outcome.detail })
    else isStable = advanceUntilStable(isLast ? STEADY_MS.tasks : NEXT_OPERATION_DELAY_MS)
    monitoredAt = Math.max(
      0,
      ...monitored.map(({ id, spec }) => trial.findLastChange(id) + findMoveMonitorMs(readSpec(spec))),
    )
    if (!isLast) simulator.advance(Math.max(world.now, monitoredAt))
    if (unplacedBefore !== null) blocked ??= findBlock(operation, unplacedBefore, findUnplacedSlots(swarm))
    trial.recordTolerance(toleranceAfter(operation, copy))
  }
  simulator.advance(Math.max(world.now, untilMs))
  const result = trial.result()
  return {
    ...result,
    end: { ...result.end, afterMs: Math.max(result.end.afterMs, monitoredAt) },
    refused,
    blocked,
    isAnswered,
    changedServiceIds: new Set(operations.flatMap(listTargetServices).map(({ serviceId }) => serviceId)),
  }
}

/** The services whose tasks a drain moves. The dashboard monitors them before it reports the drain as done. */
function listMonitoredServices(operation: Operation, { swarm }: SwarmCopy): readonly StoredService[] {
  if (operation.kind !== 'drain') return []
  const running = tasksOfNode(swarm, operation.nodeId).filter(({ status }) => status.state === 'running')
  return [...new Set(running.flatMap(({ serviceId }) => swarm.services[serviceId] ?? []))].filter(isReplicated)
}

/** Runs with other seeds are compared by the IDs and names of services, so a new one must not get random ones. */
function identifyNewService(operation: Operation, { world }: SwarmCopy): Operation {
  if (operation.kind !== 'create-service') return operation
  world.nextObjectId = 'new'.padEnd(25, '0')
  return { ...operation, name: operation.name || 'new_service' }
}

/** A node is drained before it is switched off, so a drained manager counts as lost. */
function toleranceAfter(operation: Operation, copy: SwarmCopy): Tolerance {
  const now = currentTolerance(copy)
  const isDrained = operation.kind === 'drain' && listVoterIds(copy).includes(operation.nodeId)
  return isDrained ? toleranceOf(now.members, now.reachable - 1) : now
}

/** The dashboard reads the swarm every second, and starts the next operation when the previous one is done. */
const NEXT_OPERATION_DELAY_MS = 1_000
/** The managers replace the tasks of a failed node only after they have noticed the failure. */
const FAULT_DETECTION_MS = MINUTE_MS

/** The simulation waits for a service that was already changing only if an operation affects it. */
function isAffected({ swarm }: SwarmCopy, operation: Operation, serviceId: string): boolean {
  const targets = listTargetServices(operation)
  if (targets.length > 0) return targets.some(target => target.serviceId === serviceId)
  if (!('nodeId' in operation)) return secretKindOf(operation) === undefined
  return tasksOfNode(swarm, operation.nodeId).some(task => task.serviceId === serviceId && isLiveTask(task))
}

/**
 * Returns what keeps the next operation waiting. The dashboard sees a drain or a change of a service finish only when
 * the tasks run. It does not wait for the update of a service that already lacks a node.
 */
function findBlock(operation: Operation, before: UnplacedSlots, after: UnplacedSlots): PlannedBlock | null {
  if (operation.kind !== 'drain' && !('serviceId' in operation)) return null
  if ('serviceId' in operation && [...before.values()].includes(operation.name)) return null
  const services = [...after].flatMap(([slot, service]) => (before.has(slot) ? [] : [service]))
  return services.length === 0 ? null : { operation, services: [...new Set(services)] }
}

type UnplacedSlots = ReturnType<typeof findUnplacedSlots>
