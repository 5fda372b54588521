import type { ApiService, ApiServiceSpec } from '../../swarm/api/service.ts'
import { insertDefaults } from '../control-api/convert-service.ts'
import { findService } from '../control-api/find.ts'
import { createStoredService, removeStoredService, updateStoredService } from '../control-api/services.ts'
import { type Filters, matchesFilter } from '../events/filters.ts'
import { type Answer, granted } from '../state/answer.ts'
import { explainIgnoredLabels } from '../state/behaviour-fields.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import {
  hasJobMode,
  isGlobal,
  isGlobalJob,
  isReplicated,
  replicasOf,
  type StoredService,
  type UpdateStatus,
} from '../state/objects.ts'
import { listSortedById, tasksOfService } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { localNetworksOf } from './engine-networks.ts'
import { matchesLabels, readFilters } from './filters.ts'
import { removeNewerSettings } from './newer-settings.ts'
import { type Call, type ClusterCall, readBody, readBoolean, readVersion } from './request.ts'
import { serviceSpecShape } from './request-shapes.ts'
import { EMPTY_RESULT, jsonResult, toResult } from './result.ts'

const FILTERS = ['id', 'name', 'label', 'mode', 'runtime']
const STATUS_MIN_VERSION = '1.41'

export function listServices(call: ClusterCall): RouteResult {
  const { swarm } = call
  const filters = readFilters(call, FILTERS)
  if (!filters.ok) return toResult(filters)
  const status = isVersionBelow(call.version, STATUS_MIN_VERSION) ? granted(false) : readBoolean(call, 'status')
  if (!status.ok) return toResult(status)
  const services = listSortedById(swarm.services).filter(service => matchesFilters(filters.value, service))
  return jsonResult(
    services.map(service => {
      const counts = status.value ? countTasks(swarm, service) : undefined
      return renderService(call, service, service.spec, counts)
    }),
  )
}

export function inspectService(call: ClusterCall): RouteResult {
  const defaults = readBoolean(call, 'insertDefaults')
  if (!defaults.ok) return toResult(defaults)
  return toResult(findService(call.swarm, call.id), service =>
    jsonResult(renderService(call, service, defaults.value ? insertDefaults(service.spec) : service.spec)),
  )
}

export function postServiceCreate(call: ClusterCall): RouteResult {
  const body = readServiceSpec(call)
  if (!body.ok) return toResult(body)
  const created = createStoredService(call.world, call.swarm, body.value, {
    localNetworks: listLocalNetworkNames(call),
    registryAuth: call.request.headers['x-registry-auth'] ?? '',
    leftOut: call.request.leftOut,
  })
  return toResult(created, id => jsonResult({ ID: id, Warnings: listLabelWarnings(body.value) }, 201))
}

export function postServiceUpdate(call: ClusterCall): RouteResult {
  const body = readServiceSpec(call)
  if (!body.ok) return toResult(body)
  const version = readVersion(call, 'service')
  if (!version.ok) return toResult(version)
  const updated = updateStoredService(call.world, call.swarm, call.id, version.value, body.value, {
    rollback: call.query.get('rollback') ?? '',
    registryAuthFrom: call.query.get('registryAuthFrom') ?? '',
    registryAuth: call.request.headers['x-registry-auth'] ?? '',
    localNetworks: listLocalNetworkNames(call),
    leftOut: call.request.leftOut,
  })
  return toResult(updated, () => jsonResult({ Warnings: listLabelWarnings(body.value) }))
}

export function deleteService(call: ClusterCall): RouteResult {
  return toResult(removeStoredService(call.world, call.swarm, call.id), () => EMPTY_RESULT)
}

function readServiceSpec(call: Call): Answer<ApiServiceSpec> {
  const body = readBody(call, 'ServiceSpec', serviceSpecShape)
  return body.ok ? granted(removeNewerSettings(body.value, call.version)) : body
}

/** Reports `swarmtop.sim.` labels that the simulator cannot read. Real engines have no such warnings. */
function listLabelWarnings({ Labels, TaskTemplate }: ApiServiceSpec): readonly string[] | null {
  const warnings = [...explainIgnoredLabels(Labels), ...explainIgnoredLabels(TaskTemplate?.ContainerSpec?.Labels)]
  return warnings.length === 0 ? null : warnings
}

function listLocalNetworkNames({ machine }: ClusterCall): readonly string[] {
  return localNetworksOf(machine).map(({ name }) => name)
}

function matchesFilters(filters: Filters, service: StoredService): boolean {
  return (
    matchesFilter(filters, 'id', id => service.id.startsWith(id)) &&
    matchesFilter(filters, 'name', name => (service.spec.Name ?? '').startsWith(name)) &&
    matchesLabels(filters, 'label', service.spec.Labels ?? {}) &&
    matchesFilter(filters, 'mode', mode => mode === getMode(service)) &&
    matchesFilter(filters, 'runtime', runtime => runtime === 'container')
  )
}

function getMode(service: StoredService): string {
  if (hasJobMode(service)) return isGlobalJob(service) ? 'global-job' : 'replicated-job'
  return isGlobal(service) ? 'global' : 'replicated'
}

/**
 * `spec`: the spec of the service, with or without defaults. `status`: the task counts, if the request asks for them.
 * Source: moby/moby daemon/cluster/convert/service.go
 */
function renderService(
  { world, machine }: Call,
  service: StoredService,
  spec: ApiServiceSpec,
  status?: ApiService['ServiceStatus'],
): ApiService {
  const { previous, ports, virtualIps, updateStatus, job } = service
  const isAllocated = ports.length > 0 || virtualIps.length > 0
  return {
    ID: service.id,
    Version: { Index: service.version },
    CreatedAt: formatTime(world, service.createdAt),
    UpdatedAt: formatTime(world, service.updatedAt),
    Spec: removeNewerSettings(spec, machine.engine.apiVersion),
    ...(previous !== null && { PreviousSpec: removeNewerSettings(previous.spec, machine.engine.apiVersion) }),
    Endpoint: {
      Spec: isAllocated ? (service.spec.EndpointSpec ?? {}) : {},
      ...(ports.length > 0 && { Ports: ports }),
      ...(virtualIps.length > 0 && {
        VirtualIPs: virtualIps.map(({ networkId, address }) => ({ NetworkID: networkId, Addr: address })),
      }),
    },
    ...(updateStatus !== null && { UpdateStatus: renderUpdateStatus(world, updateStatus) }),
    ...(status && { ServiceStatus: status }),
    ...(job !== null && {
      JobStatus: {
        JobIteration: job.iteration === 0 ? {} : { Index: job.iteration },
        LastExecution: formatTime(world, job.lastExecution),
      },
    }),
  }
}

function renderUpdateStatus(world: World, { state, startedAt, completedAt, message }: UpdateStatus) {
  return {
    State: state,
    ...(startedAt !== null && { StartedAt: formatTime(world, startedAt) }),
    ...(completedAt !== null && { CompletedAt: formatTime(world, completedAt) }),
    ...(message !== '' && { Message: message }),
  }
}

/**
 * `RunningTasks` counts all running tasks, whatever their desired state and their node. For a job, only tasks of the
 * current iteration count.
 *
 * Source: moby/swarmkit manager/controlapi/service.go (ListServiceStatuses)
 */
function countTasks(swarm: Swarm, service: StoredService): NonNullable<ApiService['ServiceStatus']> {
  if (isReplicated(service)) {
    return {
      RunningTasks: swarm.runningTaskCounts[service.id] ?? 0,
      DesiredTasks: replicasOf(service),
      CompletedTasks: 0,
    }
  }
  const all = tasksOfService(swarm, service.id)
  const tasks = service.job === null ? all : all.filter(task => task.jobIteration === service.job?.iteration)
  const completed = tasks.filter(task => task.status.state === 'complete').length
  return {
    RunningTasks: tasks.filter(task => task.status.state === 'running').length,
    DesiredTasks: countDesiredTasks(service, tasks),
    CompletedTasks: hasJobMode(service) ? completed : 0,
  }
}

function countDesiredTasks(service: StoredService, tasks: ReturnType<typeof tasksOfService>): number {
  if (isGlobalJob(service)) {
    return tasks.filter(({ desiredState, status }) => desiredState === 'complete' && status.state !== 'complete').length
  }
  if (hasJobMode(service)) return Number(service.spec.Mode?.ReplicatedJob?.MaxConcurrent ?? 1)
  return tasks.filter(({ desiredState }) => desiredState === 'running').length
}
