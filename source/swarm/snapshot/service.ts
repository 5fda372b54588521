import { parseTime } from '../../basics/durations.ts'
import type { Integer } from '../../basics/exact-json.ts'
import { getField, isObjectOrArray } from '../../basics/objects.ts'
import type { Labels } from '../api/field.ts'
import type { ApiPort, ApiService, ApiServiceSpec } from '../api/service.ts'
import { isRollbackState, UPDATE_STATES, type UpdateState } from '../rules/update-states.ts'
import { type Mount, readMounts } from './mount.ts'
import { type Resources, readResources } from './node.ts'
import { asCount, asLabels, asList, asMessage, asObject, asOneOf, asText, asTexts, asUint64 } from './read-field.ts'
import { readServiceSettings, type ServiceSettings } from './service-settings.ts'
import { readTaskTemplate, type TaskTemplate } from './task-template.ts'

/** A service of the swarm. All fields have a value, even if the API left them out. */
export type Service = {
  readonly id: string
  readonly version: number
  readonly name: string
  readonly labels: Labels
  readonly mode: ServiceMode
  /** The image in the spec, including its digest. */
  readonly image: string
  readonly constraints: readonly string[]
  /** 0: no limit. */
  readonly maxReplicasPerNode: number
  readonly reservation: Resources
  readonly restartCondition: 'none' | 'on-failure' | 'any'
  readonly update: ServiceUpdateStatus | null
  /** True if the service has a previous spec. `update` can still be null: a change without an update resets it. */
  readonly hasPreviousSpec: boolean
  /** The unchanged specs, for comparison. They contain environment variables, whose values must be masked. */
  readonly specs: { readonly present: unknown; readonly previous: unknown }
  readonly template: TaskTemplate
  /** The counter that `docker service update --force` increases. Each task has the value at its creation. */
  readonly forceUpdate: Integer
  readonly jobIteration: number
  /** The daemon's counts of tasks (`ServiceStatus`). `null` if the engine did not send them. */
  readonly status: { readonly running: number; readonly desired: number; readonly completed: number } | null
  readonly ports: readonly Port[]
  /** The networks in the spec: usually IDs, sometimes names. */
  readonly networks: readonly string[]
  readonly mounts: readonly Mount[]
  readonly secrets: readonly FileReference[]
  readonly configs: readonly FileReference[]
  readonly settings: ServiceSettings
  /** Milliseconds since 1970, by the managers' clocks. */
  readonly createdAt: number
  readonly updatedAt: number
}

/** `status --json` contains the kinds, and scripts match them: never rename one. */
export type ServiceMode =
  | { readonly kind: 'replicated'; readonly replicas: number }
  | { readonly kind: 'global' }
  | { readonly kind: 'replicated-job'; readonly maxConcurrent: number; readonly totalCompletions: number }
  | { readonly kind: 'global-job' }

export type ServiceUpdateStatus = {
  readonly state: UpdateState
  /** Milliseconds since 1970. `null` if it has not happened. */
  readonly startedAt: number | null
  readonly completedAt: number | null
  readonly message: string
}

export type Port = {
  readonly protocol: string
  readonly target: number
  readonly published: number
  readonly mode: 'ingress' | 'host'
}

/** A secret or a config that a service uses. `target`: the file in the container, or `''` if it is not mounted. */
export type FileReference = { readonly id: string; readonly name: string; readonly target: string }

export function readService(raw: ApiService, sharedPaths: readonly string[] = []): Service {
  const service = asObject(raw)
  const spec = asObject(service.Spec)
  const template = asObject(spec.TaskTemplate)
  const placement = asObject(template.Placement)
  const container = asObject(template.ContainerSpec)
  return {
    id: asText(service.ID),
    version: asCount(asObject(service.Version).Index),
    name: asText(spec.Name),
    labels: asLabels(spec.Labels),
    mode: readMode(spec.Mode),
    image: asText(container.Image),
    constraints: asTexts(placement.Constraints),
    maxReplicasPerNode: asCount(placement.MaxReplicas),
    reservation: readResources(asObject(template.Resources).Reservations),
    restartCondition: asOneOf(asObject(template.RestartPolicy).Condition, ['any', 'on-failure', 'none']),
    update: readUpdate(service.UpdateStatus),
    hasPreviousSpec: isObjectOrArray(service.PreviousSpec),
    specs: { present: service.Spec, previous: service.PreviousSpec },
    template: readTaskTemplate(spec.TaskTemplate),
    forceUpdate: asUint64(template.ForceUpdate),
    jobIteration: asCount(asObject(asObject(service.JobStatus).JobIteration).Index),
    status: readStatus(service.ServiceStatus),
    ports: readPorts(asObject(service.Endpoint).Ports),
    networks: readNetworks(spec),
    mounts: readMounts(container.Mounts, sharedPaths, readStackLabel(asLabels(spec.Labels)) !== ''),
    secrets: readSecretReferences(container.Secrets),
    configs: readConfigReferences(container.Configs),
    settings: readServiceSettings(spec),
    createdAt: parseTime(asText(service.CreatedAt)),
    updatedAt: parseTime(asText(service.UpdatedAt)),
  }
}

/** A service as it is with this spec. A port that Swarm chooses is 0. */
export const readServiceVersion = (id: string, spec: ApiServiceSpec): Service =>
  readService({ ID: id, Spec: spec, Endpoint: { Ports: asObject(spec).EndpointSpec?.Ports ?? [] } })

/** Missing numbers and a missing mode have the daemon's defaults: one replica, and one task of a job at a time. */
function readMode(raw: ApiServiceSpec['Mode']): ServiceMode {
  const mode = asObject(raw)
  if (isObjectOrArray(mode.Global)) return { kind: 'global' }
  if (isObjectOrArray(mode.GlobalJob)) return { kind: 'global-job' }
  if (isObjectOrArray(mode.ReplicatedJob)) {
    const job = asObject(mode.ReplicatedJob)
    const maxConcurrent = asCount(job.MaxConcurrent, 1)
    return { kind: 'replicated-job', maxConcurrent, totalCompletions: asCount(job.TotalCompletions, maxConcurrent) }
  }
  return { kind: 'replicated', replicas: asCount(asObject(mode.Replicated).Replicas, 1) }
}

function readUpdate(raw: ApiService['UpdateStatus']): ServiceUpdateStatus | null {
  const update = asObject(raw)
  const state = UPDATE_STATES.find(known => known === update.State)
  if (state === undefined) return null
  return {
    state,
    startedAt: parseTime(asText(update.StartedAt)) || null,
    completedAt: parseTime(asText(update.CompletedAt)) || null,
    message: asMessage(update.Message),
  }
}

function readStatus(raw: ApiService['ServiceStatus']): Service['status'] {
  if (!isObjectOrArray(raw)) return null
  const status = asObject(raw)
  return {
    running: asCount(status.RunningTasks),
    desired: asCount(status.DesiredTasks),
    completed: asCount(status.CompletedTasks),
  }
}

export const readPorts = (raw: readonly ApiPort[] | null | undefined): readonly Port[] =>
  asList(raw).map(element => {
    const port = asObject(element)
    return {
      protocol: asText(port.Protocol),
      target: asCount(port.TargetPort),
      published: asCount(port.PublishedPort),
      mode: asOneOf(port.PublishMode, ['ingress', 'host']),
    }
  })

/**
 * Returns the IDs or names of the networks. Before API 1.25 they were in the service's spec, not in the task template.
 */
const readNetworks = (raw: ApiServiceSpec): readonly string[] =>
  [...asList(asObject(raw.TaskTemplate).Networks), ...asList(raw.Networks)]
    .map(network => asText(asObject(network).Target))
    .filter(Boolean)

const readSecretReferences = (raw: unknown): readonly FileReference[] => readReferences(raw, 'SecretID', 'SecretName')

/** A config that is not mounted as a file has `Runtime` instead of `File`. */
const readConfigReferences = (raw: unknown): readonly FileReference[] => readReferences(raw, 'ConfigID', 'ConfigName')

function readReferences(raw: unknown, idKey: string, nameKey: string): readonly FileReference[] {
  return asList(raw as readonly Readonly<Record<string, unknown>>[]).map(element => {
    const reference = asObject(element)
    const file: { readonly Name?: unknown } = asObject(reference.File as object)
    return { id: asText(reference[idKey]), name: asText(reference[nameKey]), target: asText(file.Name) }
  })
}

/** The tasks of a job end by themselves. Each iteration runs them once. */
export const isJob = ({ mode }: Service): boolean => mode.kind === 'replicated-job' || mode.kind === 'global-job'

export const hasSlotPerNode = ({ mode }: Service): boolean => mode.kind === 'global' || mode.kind === 'global-job'

/**
 * The label that `docker stack deploy` adds to all objects of a stack. Source: docker/cli
 * cli/compose/convert/compose.go
 */
export const STACK_LABEL = 'com.docker.stack.namespace'

/** Returns the name of the stack, or `''` if the object does not belong to one. */
export const readStackLabel = (labels: Labels): string => getField(labels, STACK_LABEL) ?? ''

export const stackOf = ({ labels }: Pick<Service, 'labels'>): string => readStackLabel(labels)

/** Whether the last change of a service is a rollback. It may still run. */
export const wasRolledBack = ({ update }: Service): boolean => isRollbackState(update?.state)

/** Whether Swarm has rolled a failed update back, or has begun to. That drops the previous spec; a requested rollback keeps it. */
export const wasRolledBackBySwarm = (service: Service): boolean => wasRolledBack(service) && !service.hasPreviousSpec

export const hasClusterMounts = ({ mounts }: Service): boolean => mounts.some(({ type }) => type === 'cluster')
