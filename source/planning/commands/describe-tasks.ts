import { compareNaturally } from '../../basics/text.ts'
import { MAX_LISTED_NODES, type PlannedSlot, type PlannedTasks } from '../../operations/commands/command-plan.ts'
import type { PlannedMove } from '../../operations/plan/plan.ts'
import { readUpdateConfig } from '../../simulator/orchestrator/update-status.ts'
import { isLiveTask } from '../../simulator/state/objects.ts'
import { tasksOfService } from '../../simulator/state/store.ts'
import { isRollbackState } from '../../swarm/rules/update-states.ts'
import { type SimulationRuns, sortNodes } from '../find-moves.ts'
import { latestReplicaCount, measureShortage } from '../track-services.ts'
import type { CommandRun } from './command-trial.ts'
import type { ServiceEffects } from './service-problems.ts'

/** The tasks of a service that start or stop; `null` if there are none. */
export function describeTasks(
  { id, after, moves, pendingTasks, updates }: ServiceEffects,
  runs: SimulationRuns,
): PlannedTasks | null {
  const newlyPending = pendingTasks.filter(({ wasPending }) => !wasPending)
  const pendingSlots = new Set(newlyPending.map(({ slot }) => slot))
  const movedSlots = new Set(moves.map(({ slot }) => slot))
  const slots = [
    ...(updates.length === 0 || after?.spec.Mode?.Global ? moves : shareUncertainty(moves)).map(move =>
      describeMove(move, pendingSlots.has(move.slot)),
    ),
    ...newlyPending
      .filter(({ slot }) => !movedSlots.has(slot))
      .map(({ task, possibleTasks }): PlannedSlot => {
        return { task, change: 'unplaced', isCertain: possibleTasks.length === 1, from: [], to: [] }
      }),
  ].toSorted((one, other) => compareNaturally(one.task, other.task))
  if (slots.length === 0) return null
  const [run] = runs
  const histories = runs.flatMap(({ replicaHistories }) => replicaHistories.get(id) ?? [])
  const isRollback = isRollbackState(after?.updateStatus?.state)
  return {
    slots,
    lowestRunning: Math.min(
      ...histories.map(one => measureShortage(one, latestReplicaCount(one).running).lowestRunning),
    ),
    parallelism:
      after === undefined || updates.length === 0 ? null : readUpdateConfig(after.spec, isRollback).parallelism,
    durationMs: run.lastChanges.get(id) ?? 0,
  }
}

/** An update takes the slots in a random order. If one of them has several possible nodes, none has a certain one. */
function shareUncertainty(moves: readonly PlannedMove[]): readonly PlannedMove[] {
  const open = moves.find(({ to }) => to !== null && to.length > 1)?.to
  return open == null
    ? moves
    : moves.map(move => (move.to?.length === 1 ? { ...move, to: sortNodes([...open, ...move.to]) } : move))
}

function describeMove({ task, change, from, to, possibleTasks, count }: PlannedMove, isPending: boolean): PlannedSlot {
  const isMoved = from?.every(node => to?.every(({ nodeId }) => nodeId !== node.nodeId)) === true
  const changes = {
    starts: 'started',
    moves: isMoved ? 'moved' : 'replaced',
    ends: 'stopped',
    lost: 'stopped',
  } as const
  const listNames = (nodes: PlannedMove['to']) => nodes?.slice(0, MAX_LISTED_NODES).map(({ name }) => name) ?? []
  return {
    task,
    change: isPending && to === null ? 'unplaced' : changes[change],
    isCertain: possibleTasks.length === 1 && count === null,
    from: listNames(from),
    to: listNames(to),
  }
}

/** Whether the command ends every task of the service that ran before. */
export const endsAllTasks = ({ id }: ServiceEffects, { copy: { swarm, initial } }: CommandRun): boolean =>
  !tasksOfService(swarm, id).some(task => isLiveTask(task) && Object.hasOwn(initial.tasks, task.id))
