import type { PlanAdvice } from '../../operations/commands/command-plan.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import { explainMissingSubnet } from '../../simulator/allocator/endpoints.ts'
import { isLiveTask, type StoredService, type StoredTask } from '../../simulator/state/objects.ts'
import { tasksOfService } from '../../simulator/state/store.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasEndedBadly } from '../../swarm/cluster/service-kind.ts'
import { findTaskStuckOnError } from '../../swarm/cluster/slots/down-reason.ts'
import { describeTaskEnd } from '../../swarm/cluster/slots/task-end.ts'
import { isMissingImage } from '../../swarm/life/outcome.ts'
import { maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { isTerminal } from '../../swarm/rules/task-states.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { countReplicas, keepsFailing } from '../track-services.ts'
import type { CommandRun } from './command-trial.ts'
import { explainUnplaced } from './explain-unplaced.ts'

/** `presumedFixed`: the services that fail now, and whose new tasks run in the copy. */
type ExistingProblems = { readonly advice: readonly PlanAdvice[]; readonly presumedFixed: readonly string[] }

/** Finds the services whose tasks failed or waited before the command. `cluster`: the swarm at that time. */
export function findExistingProblems(cluster: Cluster, run: CommandRun, { moves }: Plan): ExistingProblems {
  const { swarm, initial } = run.copy
  const loopingIds = listLoopingServices(Object.values(initial.tasks), { ...run, failures: new Map() })
  const stillLoopingIds = listLoopingServices(Object.values(swarm.tasks), run)
  const movedIds = new Set(moves.map(({ serviceId }) => serviceId))
  const troubled = cluster.services.flatMap(entry => {
    const { id, name } = entry.service
    if (swarm.services[id] === undefined || !(entry.isBelowTarget || loopingIds.has(id))) return []
    const trouble = describeFailure(entry, loopingIds.has(id)) ?? describeWait(entry, cluster, swarm)
    const { running, desired } = countReplicas(swarm, id, 0)
    const isPullSame =
      isMissingImage(trouble?.reason ?? '') &&
      isSameSpec(describePull(initial.services[id]), describePull(swarm.services[id]))
    const isOver =
      ((movedIds.has(id) && !isPullSame) || desired < entry.desired) && running >= desired && !stillLoopingIds.has(id)
    return trouble === null ? [] : { ...trouble, name, isOver, isPresumed: trouble.isFailure && desired > 0 }
  })
  return {
    advice: troubled
      .filter(({ isOver }) => !isOver)
      .map(({ name, isFailure, reason }) => ({
        kind: 'existing-problem',
        services: [name],
        details: [reason],
        text: `already ${isFailure ? 'failing' : 'waiting'}: ${reason}`,
      })),
    presumedFixed: troubled
      .filter(({ isOver, isPresumed }) => isOver && isPresumed)
      .map(({ name, reason }) => `${name} (${reason})`),
  }
}

/** The settings that decide whether a task gets its image. */
const describePull = (service: StoredService | undefined): readonly unknown[] => [
  service?.spec.TaskTemplate?.ContainerSpec?.Image,
  service?.spec.TaskTemplate?.Placement,
  service?.registryAuth ?? '',
]

const listLoopingServices = (
  tasks: readonly StoredTask[],
  run: Parameters<typeof keepsFailing>[0],
): ReadonlySet<string> =>
  new Set(tasks.filter(task => isLiveTask(task) && keepsFailing(run, task)).map(({ serviceId }) => serviceId))

/** `reason` is masked. */
type Trouble = { readonly isFailure: boolean; readonly reason: string }

/** A slot of a crash loop runs from time to time. */
function describeFailure({ slots, kind, service }: ClusterService, isLooping: boolean): Trouble | null {
  const failed = slots
    .filter(
      ({ downReason, liveTask }) =>
        (isLooping || downReason !== null) && !(liveTask?.state === 'pending' && liveTask.error !== ''),
    )
    .flatMap(({ tasks }) => tasks.find(({ state }) => isTerminal(state)) ?? [])
    .filter(task => hasEndedBadly(task, kind))
  const [last] = failed.toSorted((one, other) => other.createdAt - one.createdAt)
  return last === undefined
    ? null
    : { isFailure: true, reason: maskTextStrictly(last.error) || explainCleanExit(last, service) }
}

function describeWait({ slots, service }: ClusterService, cluster: Cluster, swarm: Swarm): Trouble | null {
  const tasks = slots.flatMap(({ liveTask }) => liveTask ?? [])
  const pending = tasks.find(({ state, error }) => state === 'pending' && error !== '')
  if (pending !== undefined) return { isFailure: false, reason: explainUnplaced(service.id, cluster) ?? pending.error }
  const [stuck] = slots.flatMap(slot => findTaskStuckOnError(slot) ?? [])
  if (stuck) return { isFailure: false, reason: maskTextStrictly(stuck.error) }
  // A task is also new for a moment after its creation. Such a task has an address in the copy by now.
  const unallocated = tasksOfService(swarm, service.id).find(task => isLiveTask(task) && task.status.state === 'new')
  if (unallocated === undefined || !tasks.some(({ state }) => state === 'new')) return null
  return { isFailure: false, reason: explainMissingSubnet(swarm, unallocated) ?? 'a task gets no address' }
}

/** A task without an error has exited with 0: by itself, or because its health check has stopped it. */
export const explainCleanExit = (task: Task | undefined, service: ClusterService['service'] | null): string =>
  task !== undefined && describeTaskEnd(task, service).isProbablyUnhealthy
    ? 'probably stopped by their health check'
    : 'the command ends'
