import { memoize, memoizePair } from '../../basics/memoize.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { matchesConstraints } from '../scheduler/filters.ts'
import {
  type DesiredState,
  isLiveTask,
  isTaskBefore,
  isTerminalTask,
  type StoredNode,
  type StoredService,
  type StoredTask,
} from '../state/objects.ts'
import { drawId } from '../state/random.ts'
import type { Transaction } from '../state/store.ts'
import type { World } from '../state/world.ts'

/** Replicated services and jobs have numbered slots. For global ones, the node takes the place of the slot. */
type Place = { readonly kind: 'slot'; readonly number: number } | { readonly kind: 'node'; readonly nodeId: string }

/**
 * Creates a task from the current template of the service and returns its ID.
 *
 * Source: moby/swarmkit manager/orchestrator/task.go (NewTask)
 * Leaves out the cluster's default log driver, which no API shows.
 */
export function createTask(
  world: World,
  transaction: Transaction,
  service: StoredService,
  place: Place,
  desired: DesiredState,
): string {
  const id = drawId(world.random)
  transaction.createTask({
    id,
    serviceId: service.id,
    serviceName: service.spec.Name ?? '',
    serviceLabels: service.spec.Labels ?? {},
    slot: place.kind === 'slot' ? place.number : 0,
    isBound: place.kind === 'node',
    nodeId: place.kind === 'node' ? place.nodeId : '',
    spec: taskSpecOf(service.spec),
    specVersion: service.specVersion,
    endpointSpec: service.spec.EndpointSpec ?? null,
    desiredState: desired,
    status: { at: world.now, state: 'new', message: 'created', error: '', container: null, ports: [] },
    jobIteration: service.job?.iteration ?? null,
    appliedAt: null,
    ...(service.registryAuth !== undefined && { registryAuth: service.registryAuth }),
  })
  return id
}

export function placeForReplacement(task: {
  readonly slot: number
  readonly isBound: boolean
  readonly nodeId: string
}): Place {
  return task.isBound ? { kind: 'node', nodeId: task.nodeId } : { kind: 'slot', number: task.slot }
}

/** Tasks that are already meant to stop stay as they are. */
export function shutDownTasks(transaction: Transaction, tasks: readonly StoredTask[]): void {
  for (const task of tasks) {
    if (isLiveTask(task)) transaction.updateTask(task.id, { desiredState: 'shutdown' })
  }
}

/**
 * Returns whether an update must replace the task. Two changes need no replacement: a new placement that the current
 * node satisfies, and new registry credentials if the task already has its image.
 *
 * Source: moby/swarmkit manager/orchestrator/task.go (IsTaskDirty)
 */
export function isTaskDirty(service: StoredService, task: StoredTask, node: StoredNode | undefined): boolean {
  if (task.specVersion === service.specVersion) return false
  const template = taskSpecOf(service.spec)
  const { isPlacementSame, isSameWithoutPlacement } = compareTaskSpecs(template, task.spec)
  const isRestSame = isSameWithoutPlacement && (service.registryAuth === task.registryAuth || hasPulledImage(task))
  if (isRestSame && !isPlacementSame && node !== undefined && matchesConstraints(template, node)) return false
  const isEndpointSame = task.endpointSpec === null || isSameSpec(service.spec.EndpointSpec, task.endpointSpec)
  return !isRestSame || !isPlacementSame || !isEndpointSame
}

/** All tasks of one version of a service share their spec, so an update compares it once, not for each slot. */
const taskSpecOf = memoize((spec: ApiServiceSpec) => withoutRuntime(spec.TaskTemplate))

const compareTaskSpecs = memoizePair((one: ApiTaskSpec, other: ApiTaskSpec) => ({
  isPlacementSame: isSameSpec(one.Placement, other.Placement),
  isSameWithoutPlacement: isSameSpec(withoutPlacement(one), withoutPlacement(other)),
}))

function hasPulledImage(task: StoredTask): boolean {
  return isLiveTask(task) && !isTaskBefore(task, 'ready') && !isTerminalTask(task)
}

/** Tasks do not have the `Runtime` of their service's template. */
export function withoutRuntime(template: ApiTaskSpec | undefined): ApiTaskSpec {
  const { Runtime: _, ...rest } = template ?? {}
  return rest
}

function withoutPlacement(template: ApiTaskSpec): ApiTaskSpec {
  const { Placement: _, ...rest } = template
  return rest
}
