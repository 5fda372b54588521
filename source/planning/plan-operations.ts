import { DAY_MS } from '../basics/time-units.ts'
import type { Operation } from '../operations/operation.ts'
import type { Plan } from '../operations/plan/plan.ts'
import type { InjectedFault } from '../simulator/machines.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import { buildPlan } from './build-plan.ts'
import { copySwarm } from './copy-swarm.ts'
import type { BehaviourDefaults, ExistingIds } from './initial-swarm.ts'
import { FIRST_SEED, limitRuns, sampleRuns } from './sample-runs.ts'
import { type SimulationLimits, type SimulationRun, simulateOperations } from './simulate-operations.ts'

export type PlanRequest = {
  /** The answers of a manager. Untrusted: missing or invalid fields get their usual values. */
  readonly reading: ApiReading
  readonly operations: readonly Operation[]
  readonly defaults?: BehaviourDefaults
  /** The objects that previous specs may refer to. If null or missing, all of them exist. */
  readonly existingIds?: ExistingIds | null
  /** Faults before the first operation. The machines have the names of their nodes. */
  readonly faults?: readonly InjectedFault[]
  readonly limits?: Partial<SimulationLimits>
}

/**
 * Predicts what operations will change. They are simulated in a copy of the swarm, one after the other, until the copy
 * has converged. Runs with other seeds show what depends on chance. Changes that would also happen without the
 * operations are left out. The same request always gives the same plan.
 */
export function planOperations(request: PlanRequest): Plan {
  const first = runWithSeed(request, FIRST_SEED)
  const runs = sampleRuns(first, seed => runWithSeed(request, seed), limitRuns(request.reading))
  const [{ copy, failuresBefore }] = runs
  const withoutOperations = { ...request, operations: [], faults: [] }
  // A slot that keeps failing counts as missing even while its task runs, with the operations and without them.
  const needsBaseline = !copy.isIdle || failuresBefore.size > 0
  const baseline = needsBaseline ? runWithSeed(withoutOperations, FIRST_SEED, copy.world.now) : null
  return buildPlan(request.reading, request.operations, runs, baseline)
}

function runWithSeed(
  { reading, operations, defaults = {}, existingIds, faults = [], limits }: PlanRequest,
  seed: number,
  untilMs?: number,
): SimulationRun {
  const copy = copySwarm(reading, defaults, seed, existingIds)
  return simulateOperations(copy, operations, faults, { ...LIMITS, ...limits }, untilMs)
}

/** One day, and enough steps to replace several thousand tasks. */
const LIMITS: SimulationLimits = { simulatedMs: DAY_MS, steps: 100_000 }
