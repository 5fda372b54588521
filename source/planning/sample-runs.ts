import { isLiveTask, type StoredTask, slotKey } from '../simulator/state/objects.ts'
import { tasksOfSlot } from '../simulator/state/store.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { SimulationRun } from './simulate-operations.ts'

export const FIRST_SEED = 1

/** `maxRepeats`: sampling ends after this many runs in a row without a new outcome. */
type RunLimits = { readonly maxRuns: number; readonly maxRepeats: number }

/**
 * Repeats a simulation with other seeds, to find what depends on chance. The run that the plan shows comes first.
 * `runWithSeed` returns null for a run that cannot be compared with the first one.
 */
export function sampleRuns<Run extends SimulationRun>(
  first: Run,
  runWithSeed: (seed: number) => Run | null,
  { maxRuns, maxRepeats }: RunLimits,
): readonly [Run, ...Run[]] {
  // The order of several services can decide even if Swarm has no choice in the first run.
  if (first.copy.world.chanceLog?.hasDrawn !== true && first.changedServiceIds.size < 2) return [first]
  const knownOutcomes = new Set(listOutcomes(first))
  const runs = [first]
  for (let count = 1, repeats = 0; count <= maxRuns && repeats < maxRepeats; count++) {
    const run = runWithSeed(FIRST_SEED + count)
    const previousCount = knownOutcomes.size
    if (run !== null) {
      for (const outcome of listOutcomes(run)) knownOutcomes.add(outcome)
      runs.push(run)
    }
    repeats = knownOutcomes.size > previousCount ? 0 : repeats + 1
  }
  const shownRun = runs.reduce((most, run) => (countNewTasks(run) > countNewTasks(most) ? run : most))
  return [shownRun, ...runs.filter(run => run !== shownRun)]
}

/**
 * An update can stop at a task without a suitable node. How many tasks it has replaced until then is random, so
 * the plan shows the run that replaced most. A task that joins a pending one replaces nothing.
 */
function countNewTasks({ copy: { swarm, initial } }: SimulationRun): number {
  const isOld = ({ id }: StoredTask): boolean => Object.hasOwn(initial.tasks, id)
  const isOldAndPending = (task: StoredTask) => isOld(task) && isLiveTask(task) && task.status.state === 'pending'
  const newTasks = Object.values(swarm.tasks).filter(task => isLiveTask(task) && !isOld(task))
  return newTasks.filter(task => !tasksOfSlot(swarm, slotKey(task)).some(isOldAndPending)).length
}

/**
 * A large swarm gets fewer runs. Each run also logs the possible nodes of every task, and random decisions seldom
 * depend on each other.
 */
export function limitRuns({ nodes, tasks }: ApiReading): RunLimits {
  const size = nodes.length + tasks.length
  if (size <= 200) return { maxRuns: 60, maxRepeats: 15 }
  return size <= 1_000 ? { maxRuns: 8, maxRepeats: 4 } : { maxRuns: 0, maxRepeats: 0 }
}

/** Yields the slot of each new or changed task with every node that it may get. The ID is empty if it gets none. */
function* listOutcomes({ copy, possibleNodeIds }: SimulationRun): Generator<string> {
  for (const task of Object.values(copy.swarm.tasks)) {
    if (!isLiveTask(task) || task === copy.initial.tasks[task.id]) continue
    for (const nodeId of [task.nodeId, ...(possibleNodeIds.get(task.id) ?? [])]) yield `${slotKey(task)} ${nodeId}`
  }
}
