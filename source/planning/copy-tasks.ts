import { memoize } from '../basics/memoize.ts'
import { isId, newRecord } from '../basics/objects.ts'
import { withoutRuntime } from '../simulator/orchestrator/task.ts'
import {
  type DesiredState,
  hasJobMode,
  isGlobal,
  isGlobalJob,
  type StoredService,
  type StoredTask,
  type TaskStatus,
} from '../simulator/state/objects.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { ApiTask, ApiTaskSpec } from '../swarm/api/task.ts'
import { buildCluster } from '../swarm/cluster/build-cluster.ts'
import { hasRecycledItself } from '../swarm/cluster/service-kind.ts'
import { measureSeenStart } from '../swarm/life/task-life.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { isTerminal, stateRank, TASK_STATES, type TaskState } from '../swarm/rules/task-states.ts'
import { asCount, asList, asNumber, asObject, asText } from '../swarm/snapshot/read-field.ts'
import type { WatchedReading } from '../swarm/snapshot/seen-state.ts'
import { markRequestedStop, readSnapshot } from '../swarm/snapshot/snapshot.ts'
import { type Task, withSeenState } from '../swarm/snapshot/task.ts'
import { normaliseSpec, SPEC_VERSION } from './copy-services.ts'
import type { ReadingClock } from './initial-swarm.ts'

/** Leaves out tasks without a service in the reading, because nothing replaces them. */
export function copyTasks(
  reading: ApiReading,
  services: Readonly<Record<string, StoredService>>,
  clock: ReadingClock,
): Record<string, StoredTask> {
  const tasks = newRecord<StoredTask>()
  const originFinderOf = memoize(createOriginFinder)
  for (const entry of reading.tasks) {
    const { ID, ServiceID } = asObject(entry)
    const service = isId(ServiceID) ? services[ServiceID] : undefined
    if (service === undefined || !isId(ID) || tasks[ID] !== undefined) continue
    const { stateAt, ...facts } = findTaskFacts(reading).get(ID) ?? {}
    const task = readTask(markRequestedStop(entry, reading), service, originFinderOf(service)(entry), clock, stateAt)
    tasks[ID] = Object.assign(task, facts)
  }
  return tasks
}

/** `stateAt`: only if the time of the status is not that of the event. */
type TaskFacts = Pick<StoredTask, 'isRecycled' | 'seenStart'> & { readonly stateAt?: number }

/** The facts about tasks that the API does not state, by task ID. The estimates of a plan depend on them. */
const findTaskFacts = memoize((reading: WatchedReading): ReadonlyMap<string, TaskFacts> => {
  const recall = (task: Task): Task => {
    const known = reading.seenStates?.get(task.id)
    return known?.state === task.seen.state ? withSeenState(task, known) : task
  }
  const { snapshot, serviceById } = buildCluster(readSnapshot(reading, undefined, recall))
  return new Map(
    snapshot.tasks.map(task => {
      const { id, serviceId, stateAt, seen } = task
      const seenStart = measureSeenStart(task)
      const isRecycled = hasRecycledItself(task) && serviceById.get(serviceId)?.kind === 'server'
      const isCorrected = stateAt !== seen.at
      return [
        id,
        { ...(isCorrected && { stateAt }), ...(isRecycled && { isRecycled }), ...(seenStart && { seenStart }) },
      ]
    }),
  )
})

/** `stateAt`: replaces the time of the status. */
function readTask(
  apiTask: ApiTask,
  service: StoredService,
  origin: TaskOrigin,
  clock: ReadingClock,
  stateAt: number | undefined,
): StoredTask {
  const { spec, specVersion, serviceSpec } = origin
  const createdAt = clock.at(apiTask.CreatedAt)
  const reported = readStatus(apiTask, clock)
  const status = stateAt === undefined ? reported : { ...reported, at: clock.at(new Date(stateAt).toISOString()) }
  const genericResources = asList(apiTask.GenericResources)
  const volumes = asList(apiTask.Volumes).map(element => {
    const { ID, Source, Target } = asObject(element)
    return { id: asText(ID), source: asText(Source), target: asText(Target) }
  })
  return {
    id: apiTask.ID,
    version: asCount(asObject(apiTask.Version).Index),
    createdAt,
    // A status with a later time would prove that the node's clock is ahead.
    updatedAt: Math.max(createdAt, status.at),
    serviceId: service.id,
    serviceName: service.spec.Name ?? '',
    serviceLabels: service.spec.Labels ?? {},
    slot: asCount(apiTask.Slot),
    isBound: isGlobal(service) || isGlobalJob(service),
    nodeId: isId(apiTask.NodeID) ? apiTask.NodeID : '',
    spec,
    specVersion,
    endpointSpec: serviceSpec.EndpointSpec ?? null,
    desiredState: readDesiredState(apiTask.DesiredState),
    status,
    ...(genericResources.length > 0 && { assignedGenericResources: genericResources }),
    ...(volumes.length > 0 && { volumes }),
    jobIteration: hasJobMode(service) ? asCount(asObject(apiTask.JobIteration).Index) : null,
    appliedAt: null,
  }
}

type TaskOrigin = {
  readonly spec: ApiTaskSpec
  readonly specVersion: number
  readonly serviceSpec: StoredService['spec']
}

/**
 * Finds the spec of the service with which a task was created, because the API does not show it. An unfinished update
 * may have changed only the ports. The tasks created before it then have the same template, and count as created with
 * the current spec.
 */
function createOriginFinder(service: StoredService): (task: ApiTask) => TaskOrigin {
  const current = originOf(service.spec, SPEC_VERSION.current)
  const previous = service.previous === null ? null : originOf(service.previous.spec, SPEC_VERSION.previous)
  const { state } = service.updateStatus ?? {}
  const isUpdateUnfinished = state !== undefined && state !== 'completed' && state !== 'rollback_completed'
  const originsBySpec = new Map<string, TaskOrigin>()
  return task => originsBySpec.getOrInsertComputed(JSON.stringify(task.Spec ?? {}), () => findOrigin(task))

  function findOrigin({ Spec }: ApiTask): TaskOrigin {
    const spec = withoutRuntime(normaliseSpec({ TaskTemplate: asObject(Spec) }).TaskTemplate)
    if (isSameSpec(spec, current.spec)) return current
    if (previous !== null && isSameSpec(spec, previous.spec)) return previous
    // Some engines report fields in the template of a service that they leave out in its tasks.
    if (!isUpdateUnfinished && isSameSpec(withoutLeftOut(spec), withoutLeftOut(current.spec))) return current
    return {
      spec,
      specVersion: SPEC_VERSION.other,
      serviceSpec: isUpdateUnfinished && previous ? previous.serviceSpec : current.serviceSpec,
    }
  }
}

function originOf(spec: StoredService['spec'], specVersion: number): TaskOrigin {
  return { spec: withoutRuntime(spec.TaskTemplate), specVersion, serviceSpec: spec }
}

function withoutLeftOut({ LeftOut: _, ...spec }: ApiTaskSpec): ApiTaskSpec {
  return spec
}

function readDesiredState(word: unknown): DesiredState {
  const state = DESIRED_STATES.find(desired => desired === word)
  if (state !== undefined) return state
  return stateRank(String(word)) <= stateRank('running') ? 'running' : 'shutdown'
}

const DESIRED_STATES: readonly DesiredState[] = ['ready', 'running', 'complete', 'shutdown', 'remove']

/** A task from `ready` to `running` has a container, even if the engine does not report its ID. */
function readStatus({ ID, Status, CreatedAt }: ApiTask, clock: ReadingClock): TaskStatus {
  const status = asObject(Status)
  const { ContainerID, PID, ExitCode } = asObject(status.ContainerStatus)
  const state = readState(status.State)
  const id = asText(ContainerID)
  const isPrepared = stateRank(state) >= stateRank('ready') && !isTerminal(state)
  return {
    at: clock.at(status.Timestamp ?? CreatedAt),
    state,
    message: asText(status.Message),
    error: asText(status.Err),
    container:
      id === '' && !isPrepared
        ? null
        : { id: id === '' ? `of-${ID}` : id, pid: asCount(PID), exitCode: asNumber(ExitCode) },
    ports: [],
  }
}

function readState(word: unknown): TaskState {
  const state = TASK_STATES.find(known => known === word) ?? 'new'
  return state === 'allocated' ? 'pending' : state
}
