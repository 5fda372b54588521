import { isInteger } from '../../basics/exact-json.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { Labels } from '../api/field.ts'
import type { ApiServiceSpec, ApiUpdateConfig } from '../api/service.ts'
import type { ApiTaskSpec } from '../api/task.ts'
import type { GenericResource } from '../rules/generic-resources.ts'
import type { Platform } from '../rules/platforms.ts'
import { DEFAULT_RESTART_POLICY, DEFAULT_UPDATE_CONFIG } from '../rules/service-defaults.ts'
import { type Resources, readGenericResources, readResources } from './node.ts'
import { asCount, asLabels, asList, asNumber, asObject, asOneOf, asText, asTexts, asUint64 } from './read-field.ts'

/**
 * The settings of a service that only its own page and a few checks need. Missing settings have Swarm's defaults. Of
 * environment variables only the names are read.
 */
export type ServiceSettings = {
  readonly command: readonly string[]
  readonly args: readonly string[]
  readonly environmentNames: readonly string[]
  readonly user: string
  readonly workingDirectory: string
  readonly hostname: string
  /** Lines of the container's hosts file: an address and its names. */
  readonly hosts: readonly string[]
  readonly nameServers: readonly string[]
  readonly containerLabels: Labels
  readonly isReadOnly: boolean
  /** Null for the image's default, usually ten seconds. */
  readonly stopGraceMs: number | null
  readonly stopSignal: string
  /** Null if the service does not set one. The image can still have its own. */
  readonly healthCheck: HealthCheck | null
  readonly logDriver: { readonly name: string; readonly options: Readonly<Record<string, string>> } | null
  readonly limits: Resources
  /** 0: no limit. */
  readonly pidsLimit: number
  /** The swap space that a task can use in addition to its memory. −1: no limit. Null: the engine's default. */
  readonly swapBytes: number | null
  /** 0 to 100. Null: the node's default. */
  readonly swappiness: number | null
  readonly genericReservations: readonly GenericResource[]
  readonly restart: RestartSettings
  readonly updateConfig: UpdateSettings
  readonly rollbackConfig: UpdateSettings
  /** The placement preferences, such as `node.labels.zone`. */
  readonly spreadPreferences: readonly string[]
  /** Empty if the service runs on any platform. */
  readonly platforms: readonly Platform[]
  readonly endpointMode: 'vip' | 'dnsrr'
}

/**
 * 0 means the default of the image or the engine. The engine's are an interval and a timeout of 30 s, and 3 retries.
 */
export type HealthCheck = {
  /** `['NONE']` disables the health check of the image. */
  readonly test: readonly string[]
  readonly intervalMs: number
  readonly timeoutMs: number
  readonly startPeriodMs: number
  /** The interval in the start period, until a check succeeds. Engine 25 and newer. 0: the engine's default of 5 s. */
  readonly startIntervalMs: number
  readonly retries: number
}

/**
 * The longest time from the start of a container until its health check has passed or failed.
 * Source: moby/moby daemon/health.go
 */
export function longestHealthCheckMs(check: HealthCheck | null): number {
  if (check === null || check.test[0] === 'NONE') return 0
  const { startPeriodMs, intervalMs, timeoutMs, retries } = check
  return startPeriodMs + (retries || 3) * ((intervalMs || 30_000) + (timeoutMs || 30_000))
}

/** The time in which all retries of a health check fail, if each fails at once. */
export const shortestHealthCheckMs = (check: HealthCheck | null): number =>
  (check?.retries || 3) * (check?.intervalMs || 30_000)

type RestartSettings = {
  readonly delayMs: number
  /** 0: no limit. */
  readonly maxAttempts: number
  /** The time in which attempts are counted. 0: no limit. */
  readonly windowMs: number
}

export type UpdateSettings = {
  /** The number of tasks that are updated at the same time. 0: all tasks. */
  readonly parallelism: number
  readonly delayMs: number
  readonly failureAction: 'pause' | 'continue' | 'rollback'
  /** The time after the start of a new task in which its failure counts. */
  readonly monitorMs: number
  /** The share of new tasks that can fail before `failureAction` is taken, 0 to 1. */
  readonly maxFailureRatio: number
  readonly order: 'stop-first' | 'start-first'
}

/** Reads the settings of a spec. Source: moby/swarmkit api/defaults/service.go */
export function readServiceSettings(raw: ApiServiceSpec): ServiceSettings {
  const template: Partial<ApiTaskSpec> = asObject(raw.TaskTemplate)
  const container = asObject(template.ContainerSpec)
  const resources = asObject(template.Resources)
  const limits = asObject(resources.Limits)
  const placement = asObject(template.Placement)
  return {
    command: asTexts(container.Command),
    args: asTexts(container.Args),
    environmentNames: asTexts(container.Env).map(variable => variable.split('=', 1)[0] ?? ''),
    user: asText(container.User),
    workingDirectory: asText(container.Dir),
    hostname: asText(container.Hostname),
    hosts: asTexts(container.Hosts),
    nameServers: asTexts(asObject(container.DNSConfig).Nameservers),
    containerLabels: asLabels(container.Labels),
    isReadOnly: container.ReadOnly === true,
    stopGraceMs: isInteger(container.StopGracePeriod) ? readMilliseconds(container.StopGracePeriod) : null,
    stopSignal: asText(container.StopSignal),
    healthCheck: readHealthCheck(container.Healthcheck),
    logDriver: readLogDriver(template.LogDriver),
    limits: readResources(limits),
    pidsLimit: asCount(limits.Pids),
    swapBytes: Number.isSafeInteger(resources.SwapBytes) ? asNumber(resources.SwapBytes) : null,
    swappiness: asNumber(resources.MemorySwappiness, -1) < 0 ? null : asNumber(resources.MemorySwappiness),
    genericReservations: readGenericResources(asObject(resources.Reservations).GenericResources),
    restart: readRestart(template.RestartPolicy),
    updateConfig: readUpdateSettings(raw.UpdateConfig),
    rollbackConfig: readUpdateSettings(raw.RollbackConfig),
    spreadPreferences: asList(placement.Preferences)
      .map(preference => asText(asObject(asObject(preference).Spread).SpreadDescriptor))
      .filter(Boolean),
    platforms: asList(placement.Platforms).map(element => {
      const platform = asObject(element)
      return { os: asText(platform.OS), architecture: asText(platform.Architecture) }
    }),
    endpointMode: asOneOf(asObject(raw.EndpointSpec).Mode, ['vip', 'dnsrr']),
  }
}

/**
 * Without `UpdateConfig`, Swarm replaces one task at a time. With an `UpdateConfig` without `Parallelism`, it replaces
 * all tasks at once. Without a monitoring time, its default is 5 s. The same is true for 0, because the daemon leaves
 * it out.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run), api/defaults/service.go
 */
function readUpdateSettings(raw: ApiUpdateConfig | null | undefined): UpdateSettings {
  const config = asObject(raw)
  return {
    parallelism: typeof raw === 'object' && raw !== null ? asCount(config.Parallelism) : 1,
    delayMs: readMilliseconds(config.Delay),
    failureAction: asOneOf(config.FailureAction, ['pause', 'continue', 'rollback']),
    monitorMs: readMilliseconds(config.Monitor) || DEFAULT_UPDATE_CONFIG.Monitor / MILLISECOND_NS,
    maxFailureRatio: Math.max(0, asNumber(config.MaxFailureRatio)),
    order: asOneOf(config.Order, ['stop-first', 'start-first']),
  }
}

export function readRestart(raw: ApiTaskSpec['RestartPolicy']): ServiceSettings['restart'] {
  const policy = asObject(raw)
  return {
    delayMs: isInteger(policy.Delay) ? readMilliseconds(policy.Delay) : DEFAULT_RESTART_POLICY.Delay / MILLISECOND_NS,
    maxAttempts: asCount(policy.MaxAttempts),
    windowMs: readMilliseconds(policy.Window),
  }
}

function readHealthCheck(raw: ApiContainerSpec['Healthcheck']): HealthCheck | null {
  if (typeof raw !== 'object' || raw === null) return null
  const check = asObject(raw)
  return {
    test: asTexts(check.Test),
    intervalMs: readMilliseconds(check.Interval),
    timeoutMs: readMilliseconds(check.Timeout),
    startPeriodMs: readMilliseconds(check.StartPeriod),
    startIntervalMs: readMilliseconds(check.StartInterval),
    retries: asCount(check.Retries),
  }
}

type ApiContainerSpec = NonNullable<ApiTaskSpec['ContainerSpec']>

export function readLogDriver(raw: ApiTaskSpec['LogDriver']): ServiceSettings['logDriver'] {
  const driver = asObject(raw)
  const name = asText(driver.Name)
  return name === '' ? null : { name, options: asLabels(driver.Options) }
}

const readMilliseconds = (nanoseconds: unknown): number => Number(asUint64(nanoseconds)) / MILLISECOND_NS
