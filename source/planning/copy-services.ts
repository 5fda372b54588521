import { isId, newRecord } from '../basics/objects.ts'
import { convertServiceSpec } from '../simulator/control-api/convert-service.ts'
import { readShape } from '../simulator/engine-api/json-shape.ts'
import { serviceSpecShape } from '../simulator/engine-api/request-shapes.ts'
import { hasJobMode, type StoredService, type UpdateStatus } from '../simulator/state/objects.ts'
import type { ApiService, ApiServiceSpec } from '../swarm/api/service.ts'
import { findLeftOut } from '../swarm/rules/left-out.ts'
import { UPDATE_STATES } from '../swarm/rules/update-states.ts'
import { asCount, asLabels, asList, asObject, asText, asUint64 } from '../swarm/snapshot/read-field.ts'
import type { ReadingClock } from './initial-swarm.ts'

/**
 * The API does not show the versions of specs. They are only compared with each other, so three numbers are enough.
 * `other`: the spec of a task is neither the current nor the previous one of its service.
 */
export const SPEC_VERSION = { current: 3, previous: 2, other: 1 } as const

export function copyServices(apiServices: readonly ApiService[], clock: ReadingClock): Record<string, StoredService> {
  const services = newRecord<StoredService>()
  for (const entry of apiServices) {
    if (isId(asObject(entry).ID) && services[entry.ID] === undefined) services[entry.ID] = readService(entry, clock)
  }
  return services
}

/** Leaves out the virtual addresses. A plan assumes that there are enough of them. */
function readService(apiService: ApiService, clock: ReadingClock): StoredService {
  const spec = normaliseSpec(apiService.Spec)
  const previous = apiService.PreviousSpec == null ? null : normaliseSpec(apiService.PreviousSpec)
  const { JobIteration, LastExecution } = asObject(apiService.JobStatus)
  return {
    id: apiService.ID,
    version: Math.max(MIN_SERVICE_VERSION, asCount(asObject(apiService.Version).Index)),
    createdAt: clock.at(apiService.CreatedAt),
    updatedAt: clock.at(apiService.UpdatedAt),
    spec,
    specVersion: SPEC_VERSION.current,
    previous: previous === null ? null : { spec: previous, specVersion: SPEC_VERSION.previous },
    updateStatus: readUpdateStatus(apiService.UpdateStatus, clock),
    job: hasJobMode({ spec })
      ? { iteration: asCount(asObject(JobIteration).Index), lastExecution: clock.at(LastExecution) }
      : null,
    ports: copyPorts(apiService, spec),
    virtualIps: [],
  }
}

/** An update uses the version of the service for the new spec, so it must be above these. */
const MIN_SERVICE_VERSION = 10

/**
 * Converts a spec as the simulated engine does when it stores one. An invalid spec is reduced to the required fields.
 * Fields that the simulator does not support are kept in `LeftOut`: a task is also replaced if only they differ.
 */
export function normaliseSpec(apiSpec: ApiServiceSpec | undefined): ApiServiceSpec {
  const { value, problem } = readShape(serviceSpecShape, 'ServiceSpec', asObject(apiSpec))
  const converted = problem === null && value !== undefined ? convertServiceSpec(value) : null
  const spec = converted?.ok ? converted.value : readMinimalSpec(asObject(apiSpec))
  const { LeftOut: recorded, ...template } = asObject(asObject(apiSpec).TaskTemplate)
  const LeftOut = { ...asObject(recorded), ...findLeftOut(template, spec.TaskTemplate) }
  return Object.keys(LeftOut).length === 0 ? spec : { ...spec, TaskTemplate: { ...spec.TaskTemplate, LeftOut } }
}

function readMinimalSpec({ Name, Labels, TaskTemplate, Mode }: ApiServiceSpec): ApiServiceSpec {
  const { Replicated, Global, ReplicatedJob, GlobalJob } = asObject(Mode)
  const { MaxConcurrent, TotalCompletions } = asObject(ReplicatedJob)
  const mode = Global
    ? { Global: {} }
    : GlobalJob
      ? { GlobalJob: {} }
      : ReplicatedJob
        ? {
            ReplicatedJob: { MaxConcurrent: asCount(MaxConcurrent, 1), TotalCompletions: asCount(TotalCompletions, 1) },
          }
        : { Replicated: { Replicas: asCount(asObject(Replicated).Replicas, 1) } }
  return {
    Name: asText(Name),
    Labels: asLabels(Labels),
    TaskTemplate: {
      ContainerSpec: { Image: asText(asObject(asObject(TaskTemplate).ContainerSpec).Image) },
      ForceUpdate: asUint64(asObject(TaskTemplate).ForceUpdate),
      Runtime: 'container',
    },
    Mode: mode,
  }
}

function readUpdateStatus(apiStatus: ApiService['UpdateStatus'], clock: ReadingClock): UpdateStatus | null {
  const { State, StartedAt, CompletedAt, Message } = asObject(apiStatus)
  const state = UPDATE_STATES.find(word => word === State)
  if (state === undefined) return null
  return {
    state,
    startedAt: StartedAt === undefined ? null : clock.at(StartedAt),
    completedAt: CompletedAt === undefined ? null : clock.at(CompletedAt),
    message: asText(Message),
  }
}

/** Returns the published ports that Swarm has chosen, or the requested ones if the reading does not show them. */
function copyPorts({ Endpoint }: ApiService, spec: ApiServiceSpec): StoredService['ports'] {
  const requestedPorts = spec.EndpointSpec?.Ports ?? []
  const publishedPorts = asList(asObject(Endpoint).Ports).map(asObject)
  return requestedPorts.map((port, index) => {
    const number = asCount(publishedPorts[index]?.PublishedPort)
    return number === 0 || (port.PublishedPort ?? 0) !== 0 ? port : { ...port, PublishedPort: number }
  })
}
