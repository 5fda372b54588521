import { newRecord } from '../basics/objects.ts'
import { behaviourOfCommand } from '../simulator/agent/behaviour.ts'
import {
  behaviourKey,
  findBehaviour,
  type ImageBehaviour,
  nodeBehaviourKey,
  type Range,
  repositoryKey,
  versionBehaviourKey,
} from '../simulator/state/images.ts'
import type { StoredService, StoredTask } from '../simulator/state/objects.ts'
import { tasksOfService } from '../simulator/state/store.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import type { World } from '../simulator/state/world.ts'
import { endsByItself, type ServiceKind } from '../swarm/cluster/service-kind.ts'
import { PLAN_LOOP_CRASHES, PLAN_PROOF_MS } from '../swarm/cluster/slots/stability.ts'
import { hasEndedByItself, isEvicted, isMissingImage } from '../swarm/life/outcome.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { findMissingObjectId } from './copy-resources.ts'
import { isCausedByNode, removesCause } from './failure-causes.ts'
import { dropOutlivedFailures, FAILURE_MEMORY_MS, hasRunFor, lifetimeMs } from './past-failures.ts'
import { decideKind, hasFailedAs } from './service-kinds.ts'
import { estimateCreateMs, hasMeasuredStart, hasWatchedStart, type TaskTimes } from './task-times.ts'

type EstimateInput = {
  readonly services: Readonly<Record<string, StoredService>>
  readonly images: Readonly<Record<string, ImageBehaviour>>
}

/**
 * Estimates how the containers of each service and image behave, by `behaviourKey`: how long they take to start and to
 * stop, and how each version fails if none of its tasks stays up. Where the tasks do not show it, the behaviour of the
 * image is used.
 */
export function estimateBehaviours(
  tasks: readonly StoredTask[],
  input: EstimateInput,
  times: TaskTimes,
): Readonly<Record<string, ImageBehaviour>> {
  const tasksByService = Map.groupBy(tasks, ({ serviceId }) => serviceId)
  return newRecord(
    [...groupByKey(tasks, behaviourKey)].flatMap(([key, group]): readonly (readonly [string, ImageBehaviour])[] => {
      const serviceId = group[0]?.serviceId ?? ''
      const ofService = tasksByService.get(serviceId) ?? []
      // Containers that have never run take as long to start as others of their service.
      const startMs = times.startMs(group) ?? times.startMs(ofService)
      const kind = decideKind(input.services[serviceId], () => ofService)
      const estimate = (tasks: readonly StoredTask[], failed: readonly StoredTask[]) =>
        estimateBehaviour({ tasks, failed, kind }, input, times, startMs)
      const failures = [...groupByKey(group, versionBehaviourKey)].flatMap(([versionKey, version]) => {
        const failed = listRepeatedFailures(version, kind, input.services[serviceId])
        const last = failed.at(-1)
        if (last === undefined) return []
        const isOnOneNode = failed.every(({ nodeId }) => nodeId === last.nodeId)
        const failureKey = isCausedByNode({ last, isOnOneNode }) ? nodeBehaviourKey(last) : versionKey
        return [[failureKey, estimate(version, failed)] as const]
      })
      return [[key, estimate(group, [])], ...failures]
    }),
  )
}

/** Most tasks of a service share one spec object. Grouping by it first saves computing the key for each task. */
function groupByKey(
  tasks: readonly StoredTask[],
  keyOf: (task: StoredTask) => string,
): ReadonlyMap<string, readonly StoredTask[]> {
  const groups = new Map<string, StoredTask[]>()
  for (const tasksWithSpec of Map.groupBy(tasks, ({ spec }) => spec).values()) {
    const [first] = tasksWithSpec
    if (first === undefined) continue
    const key = keyOf(first)
    groups.set(key, [...(groups.get(key) ?? []), ...tasksWithSpec])
  }
  return groups
}

/** `failed`: the tasks whose failure is expected again. */
type ObservedTasks = {
  readonly tasks: readonly StoredTask[]
  readonly failed: readonly StoredTask[]
  readonly kind: ServiceKind
}

function estimateBehaviour(
  { tasks, failed, kind }: ObservedTasks,
  { services, images }: EstimateInput,
  times: TaskTimes,
  startMs: number | null,
): ImageBehaviour {
  const { serviceId, spec } = tasks.reduce((latest, task) => (task.createdAt > latest.createdAt ? task : latest))
  // The latest task may have had a wrong command, which is corrected.
  const present = failed.length === 0 ? services[serviceId]?.spec.TaskTemplate?.ContainerSpec : undefined
  const container = (present?.Image === spec.ContainerSpec?.Image ? present : spec.ContainerSpec) ?? {}
  const image = behaviourOfCommand(findBehaviour(images, container.Image ?? ''), container).behaviour
  const isStartFirst = services[serviceId]?.spec.UpdateConfig?.Order === 'start-first'
  const behaviour = {
    ...image,
    ...estimateStart(startMs, times.healthyMs(tasks)),
    ...estimateStop(times.stopMs(tasks, isStartFirst)),
    ...(estimateCompletion(tasks, kind, startMs ?? 0) ?? estimateFailure(failed, startMs ?? 0)),
  }
  return hasOutlivedCommand(tasks, behaviour) ? { ...behaviour, exit: null, exitPattern: [] } : behaviour
}

function estimateStart(ms: number | null, healthyMs: number): Partial<ImageBehaviour> {
  if (ms === null) return {}
  return { createMs: exactRange(estimateCreateMs(ms)), startMs: exactRange(ms), healthyAfterMs: exactRange(healthyMs) }
}

/** The starts that swarmtop has measured, by `repositoryKey`. Another tag of the image probably takes as long. */
export function estimateMeasuredStarts(
  tasks: readonly StoredTask[],
  times: TaskTimes,
): Readonly<Record<string, Partial<ImageBehaviour>>> {
  const watched = Map.groupBy(tasks.filter(hasWatchedStart), repositoryKey)
  const measured = [...watched].filter(([, own]) => own.every(hasMeasuredStart))
  return newRecord(measured.map(([key, own]) => [key, estimateStart(times.startMs(own), times.healthyMs(own))]))
}

function estimateStop(stopMs: number | null): Partial<ImageBehaviour> {
  return stopMs === null ? {} : { stopMs: exactRange(Math.max(0, stopMs)) }
}

const exactRange = (ms: number): Range => [Math.round(ms), Math.round(ms)]

/** If the last run has completed as it should, the next one completes after the same time. `null` otherwise. */
function estimateCompletion(
  tasks: readonly StoredTask[],
  kind: ServiceKind,
  startMs: number,
): Partial<ImageBehaviour> | null {
  if (!endsByItself(kind)) return null
  const [last] = tasks.filter(({ status }) => hasEndedByItself(status)).toSorted((a, b) => b.createdAt - a.createdAt)
  if (last?.status.state !== 'complete') return null
  return { exit: { chance: 1, afterMs: exactRange(Math.max(0, lifetimeMs(last) - startMs)), code: 0 }, exitPattern: [] }
}

/** If several tasks of a version failed recently and none has stayed up, the next ones fail like the last one. */
function listRepeatedFailures(
  tasks: readonly StoredTask[],
  kind: ServiceKind,
  service: StoredService | undefined,
): readonly StoredTask[] {
  if (kind === 'job') return []
  const recent = tasks.filter(
    task => hasFailedAs(kind, task) && task.status.at > -FAILURE_MEMORY_MS && !isOneOff(task.status),
  )
  const failed = dropOutlivedFailures(recent, tasks, service)
  return failed.length < PLAN_LOOP_CRASHES ? [] : failed.toSorted((one, other) => one.status.at - other.status.at)
}

/** `failed`: oldest first. */
function estimateFailure(failed: readonly StoredTask[], startMs: number): Partial<ImageBehaviour> {
  const last = failed.at(-1)
  if (last === undefined) return {}
  const { state, error, container } = last.status
  if (state === 'rejected') {
    const pullMs = exactRange(Math.max(0, last.status.at - last.createdAt))
    return { isMissing: true, pullMs, ...(!error.startsWith('No such image') && { prepareError: error }) }
  }
  const cause = error.replace(/^starting container failed: /, '')
  if (cause !== error) return { startError: cause }
  const lifetimes = failed.filter(({ status }) => status.state === state).map(lifetimeMs)
  const code = container?.exitCode ?? (state === 'failed' ? 1 : 0)
  return {
    exit: { chance: 1, afterMs: exactRange(Math.max(0, Math.min(...lifetimes) - startMs)), code },
    exitPattern: [],
  }
}

/**
 * These failures do not predict the next one. Another spec may not need the object, another node may have an address,
 * and the managers reject a running task only when its node or volume changes.
 */
const isOneOff = ({ state, error }: StoredTask['status']): boolean =>
  findMissingObjectId(error) !== null ||
  error.startsWith('node is missing network attachments') ||
  isEvicted({ state, error })

/** A task that has run for longer than its command should take shows that the command does not end. */
function hasOutlivedCommand(tasks: readonly StoredTask[], { exit }: ImageBehaviour): boolean {
  const longest = exit?.afterMs[1] ?? 0
  return exit !== null && tasks.some(task => hasRunFor(task, longest + PLAN_PROOF_MS))
}

/**
 * The copy lets containers fail as they do now. After a change that may be the fix, the image is presumed to start. The
 * measured times stay.
 */
export function presumeToStart(
  { world, swarm }: { readonly world: World; readonly swarm: Swarm },
  old: StoredService,
  service: StoredService,
): void {
  const { id, spec } = service
  const template = spec.TaskTemplate ?? {}
  const [before = {}, after = {}] = [old.spec.TaskTemplate?.ContainerSpec, template.ContainerSpec]
  const key = behaviourKey({ serviceId: id, spec: template })
  const { estimatedBehaviours = {} } = world
  const estimated = estimatedBehaviours[key]
  if (estimated === undefined || !mayBeFix(swarm, old, service)) return
  delete estimatedBehaviours[versionBehaviourKey({ serviceId: id, spec: template })]
  for (const nodeId of Object.keys(swarm.nodes))
    delete estimatedBehaviours[nodeBehaviourKey({ serviceId: id, spec: template, nodeId })]
  const { createMs, startMs, healthyAfterMs, stopMs } = estimated
  const { behaviour } = behaviourOfCommand(findBehaviour(world.images, after.Image ?? ''), after)
  const isSameCommand = isSameSpec([before.Command, before.Args], [after.Command, after.Args])
  const exit = isSameCommand && estimated.exit === null ? null : behaviour.exit
  estimatedBehaviours[key] = { ...behaviour, createMs, startMs, healthyAfterMs, stopMs, exit }
}

/** Whether new tasks get other container settings, or lack the cause of the last error. */
export function mayBeFix(swarm: Swarm, old: StoredService, service: StoredService): boolean {
  if (!isSameSpec(old.spec.TaskTemplate, service.spec.TaskTemplate)) return true
  const tasks = tasksOfService(swarm, old.id)
  const error = tasks.findLast(({ status }) => hasEndedByItself(status))?.status.error ?? ''
  const image = old.spec.TaskTemplate?.ContainerSpec?.Image
  const runsOlderImage = tasks.some(
    ({ status, spec }) => status.state === 'running' && spec.ContainerSpec?.Image !== image,
  )
  // The name of the image may be wrong. A login would then resume the update, and stop the last tasks that work.
  if (isMissingImage(error) && runsOlderImage) return false
  const readConditions = (one: StoredService) => ({ ...one, endpointSpec: one.spec.EndpointSpec ?? null })
  return removesCause(error, readConditions(old), readConditions(service))
}
