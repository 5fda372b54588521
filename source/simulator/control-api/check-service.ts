import { getField } from '../../basics/objects.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { ApiEndpointSpec, ApiPort, ApiServiceSpec, ApiUpdateConfig } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { parseConstraints } from '../../swarm/rules/constraints.ts'
import { isImageReference } from '../../swarm/rules/images.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { checkTemplate } from '../../swarm/rules/templates.ts'
import { type Answer, granted, refused, refusedBySwarm } from '../state/answer.ts'
import {
  type ContainerSpec,
  isIngressPort,
  publishedPortKey,
  type StoredService,
  usesIngress,
} from '../state/objects.ts'
import type { Swarm } from '../state/swarm.ts'

/*
 * Checks of a service's spec: by itself (`checkServiceSpec`), and against the swarm's other objects.
 * Source: moby/swarmkit manager/controlapi/service.go
 */

const DNS_NAME = /^[a-zA-Z0-9]([-_a-zA-Z0-9]*[a-zA-Z0-9])?$/
const MAX_NAME_LENGTH = 63
const MIN_NANO_CPUS = 1e6
const MIN_MEMORY_BYTES = 4 * 1024 * 1024
const MIN_DURATION_NS = MILLISECOND_NS
const INT64_LIMIT = 2 ** 63
const MAX_TASKS = 100_000

/**
 * An empty name is valid, since the swarm then draws one. `stored`: the spec before an update. Its templates are valid,
 * even if a recording has masked parts of them.
 *
 * Source: moby/swarmkit manager/controlapi/service.go (validateServiceSpec), in the order of its checks
 */
export function checkServiceSpec(spec: ApiServiceSpec, stored: ApiServiceSpec = {}): Answer<null> {
  const template = spec.TaskTemplate ?? {}
  const constraints = parseConstraints(template.Placement?.Constraints ?? [])
  const problem = checkDnsName(spec.Name ?? '') ?? checkResources(template) ?? checkRestartPolicy(template)
  if (problem !== null) return refusedBySwarm('InvalidArgument', problem)
  if (!constraints.ok) return refusedBySwarm('Unknown', constraints.error)
  const laterProblem =
    checkFileReferences(template.ContainerSpec) ??
    checkTemplates(spec, stored) ??
    checkContainerSpec(template) ??
    checkMode(spec) ??
    checkUpdateConfig(spec) ??
    checkEndpoint(spec.EndpointSpec)
  if (laterProblem !== null) return refusedBySwarm('InvalidArgument', laterProblem)
  return checkTaskCount(spec)
}

/**
 * An ingress port belongs to one service: no other service can publish it, not even in host mode. Several services can
 * publish the same port in host mode. An update that keeps the endpoint skips this check.
 *
 * `ownId`: the ID of the updated service, or `''` for a new service.
 */
export function checkNetworksAndPorts(swarm: Swarm, spec: ApiServiceSpec, ownId: string): Answer<null> {
  for (const { Target = '' } of spec.TaskTemplate?.Networks ?? []) {
    const network = swarm.networks[Target]
    if (network?.isIngress !== true) continue
    const text = `Service cannot be explicitly attached to the ingress network ${JSON.stringify(network.name)}`
    return refusedBySwarm('InvalidArgument', text)
  }
  const existing = swarm.services[ownId]
  if (existing !== undefined && isSameSpec(spec.EndpointSpec, existing.spec.EndpointSpec)) return granted(null)

  const wanted = new Map(
    (spec.EndpointSpec?.Ports ?? []).filter(hasPublishedPort).map(port => [publishedPortKey(port), port]),
  )
  if (wanted.size === 0) return granted(null)
  const ingressKeys = new Set([...wanted].filter(([, port]) => isIngressPort(port)).map(([key]) => key))
  for (const other of Object.values(swarm.services)) {
    if (other.id === ownId) continue
    for (const port of [...(other.spec.EndpointSpec?.Ports ?? []), ...other.ports].filter(hasPublishedPort)) {
      const key = publishedPortKey(port)
      if (!wanted.has(key) || (!isIngressPort(port) && !ingressKeys.has(key))) continue
      const kind = isIngressPort(port) ? 'an ingress port' : 'a host-published port'
      const holder = `service '${other.spec.Name}' (${other.id})`
      return refusedBySwarm('InvalidArgument', `port '${port.PublishedPort}' is already in use by ${holder} as ${kind}`)
    }
  }
  return granted(null)
}

/** Ports in ingress mode need the ingress network, which users can remove. */
export function checkIngressNetwork(swarm: Swarm, spec: ApiServiceSpec): Answer<null> {
  if (swarm.cluster.ingressNetworkId !== '' || !usesIngress(spec.EndpointSpec)) return granted(null)
  const text = 'service needs ingress network, but no ingress network is present'
  return refusedBySwarm('FailedPrecondition', text)
}

/** The secrets and configs of a service must exist, with the names that its spec gives. */
export function checkSecretsAndConfigs(swarm: Swarm, spec: ApiServiceSpec): Answer<null> {
  const { Secrets, Configs } = spec.TaskTemplate?.ContainerSpec ?? {}
  const secrets = (Secrets ?? []).filter(
    ({ SecretID = '', SecretName }) => getField(swarm.secrets, SecretID)?.name !== SecretName,
  )
  const configs = (Configs ?? []).filter(
    ({ ConfigID = '', ConfigName }) => getField(swarm.configs, ConfigID)?.name !== ConfigName,
  )
  const problem =
    formatMissing(
      'secret',
      secrets.map(({ SecretName }) => SecretName),
    ) ??
    formatMissing(
      'config',
      configs.map(({ ConfigName }) => ConfigName),
    )
  return problem === null ? granted(null) : refusedBySwarm('InvalidArgument', problem)
}

/** Swappiness needs no memory limit. Source: moby/moby daemon/cluster/convert/service.go (resourcesToGRPC) */
export function checkSwap({ TaskTemplate }: ApiServiceSpec): Answer<null> {
  const { SwapBytes, Limits } = TaskTemplate?.Resources ?? {}
  if (SwapBytes == null || Limits?.MemoryBytes) return granted(null)
  return refused(400, 'memory swap provided, but no memory-limit was set')
}

export function checkModeAndName(service: StoredService, spec: ApiServiceSpec): Answer<null> {
  const [before] = Object.keys(service.spec.Mode ?? {})
  const [after] = Object.keys(spec.Mode ?? {})
  if (before !== after) return refusedBySwarm('Unimplemented', 'service mode change is not allowed')
  if (service.spec.Name === spec.Name) return granted(null)
  return refusedBySwarm('Unimplemented', 'renaming services is not supported')
}

/** For names of services and networks. Secrets and configs have a different rule. */
export function checkDnsName(name: string): string | null {
  if (name === '') return null
  if (!DNS_NAME.test(name)) return 'name must be valid as a DNS name component'
  return name.length > MAX_NAME_LENGTH ? 'name must be 63 characters or fewer' : null
}

function checkResources({ Resources }: ApiTaskSpec): string | null {
  for (const resources of [Resources?.Limits, Resources?.Reservations]) {
    const { NanoCPUs: nanoCpus = 0, MemoryBytes: memory = 0 } = resources ?? {}
    if (nanoCpus !== 0 && nanoCpus < MIN_NANO_CPUS) {
      return `invalid cpu value ${formatShortest(Number(nanoCpus) / 1e9)}: Must be at least 0.001`
    }
    if (memory !== 0 && memory < MIN_MEMORY_BYTES) return `invalid memory value ${memory}: Must be at least 4MiB`
  }
  return null
}

/** Formats like Go's `%g`. */
function formatShortest(value: number): string {
  const text = Math.abs(value) < 1e-4 ? value.toExponential() : String(value)
  return text.replace(/e([+-])(\d)$/, 'e$10$2')
}

function checkRestartPolicy({ RestartPolicy }: ApiTaskSpec): string | null {
  if ((RestartPolicy?.Delay ?? 0) < 0) return 'TaskSpec: restart-delay cannot be negative'
  if ((RestartPolicy?.Window ?? 0) < 0) return 'TaskSpec: restart-window cannot be negative'
  return null
}

function checkFileReferences(container: ContainerSpec | undefined): string | null {
  const { Secrets, Configs, Privileges } = container ?? {}
  const secrets = (Secrets ?? []).map(({ SecretID, SecretName, File }) => ({ id: SecretID, name: SecretName, File }))
  const configs = (Configs ?? []).map(({ ConfigID, ConfigName, File, Runtime }) => ({
    id: ConfigID,
    name: ConfigName,
    File,
    Runtime,
  }))
  const credentials = Privileges?.CredentialSpec?.Config ?? ''
  if (credentials !== '' && !configs.some(({ id, Runtime }) => id === credentials && Runtime !== undefined)) {
    const problem = checkFileTargets('secret', secrets) ?? checkFileTargets('config', configs)
    return (
      problem ??
      `CredentialSpec references config '${credentials}', but that config isn't in config references with RuntimeTarget`
    )
  }
  return checkFileTargets('secret', secrets) ?? checkFileTargets('config', configs)
}

type Reference = {
  readonly id: string | undefined
  readonly name: string | undefined
  readonly File: { readonly Name?: string } | undefined
  readonly Runtime?: object | undefined
}

function checkFileTargets(kind: 'secret' | 'config', references: readonly Reference[]): string | null {
  const targets = new Map<string, string>()
  for (const { id = '', name = '', File, Runtime } of references) {
    if (id === '' || name === '') return `malformed ${kind} reference`
    if (File === undefined && Runtime === undefined) return `malformed ${kind} reference, no target provided`
    if (File === undefined) continue
    const file = File.Name ?? ''
    if (file === '') return `malformed file ${kind} reference, invalid target file name provided`
    const other = targets.get(file)
    if (other !== undefined) return `${kind} references '${other}' and '${name}' have a conflicting target: '${file}'`
    targets.set(file, name)
  }
  return null
}

function checkTemplates(spec: ApiServiceSpec, stored: ApiServiceSpec): string | null {
  const accepted = new Set(Array.from(listTemplates(stored), ([text]) => text))
  for (const [text, place] of listTemplates(spec)) {
    const error = accepted.has(text) ? null : checkTemplate(text)
    if (error !== null) return `expanding ${place}: ${error}`
  }
  return null
}

/** Source: moby/swarmkit template/expand.go (ExpandContainerSpec) */
function* listTemplates({ TaskTemplate }: ApiServiceSpec): Iterable<readonly [text: string, place: string]> {
  const { Env, Mounts, Hostname = '' } = TaskTemplate?.ContainerSpec ?? {}
  const quote = JSON.stringify
  for (const entry of Env ?? []) yield [entry.replace(/^[^=]*=?/, ''), `env failed: expanding env ${quote(entry)}`]
  for (const { Source = '', Target = '', VolumeOptions } of Mounts ?? []) {
    yield [Source, `mounts failed: expanding mount source ${quote(Source)}`]
    yield [Target, `mounts failed: expanding mount target ${quote(Target)}`]
    const maps = { labels: VolumeOptions?.Labels, 'driver config': VolumeOptions?.DriverConfig?.Options }
    for (const [name, map] of Object.entries(maps)) {
      for (const [key, value] of Object.entries(map ?? {})) {
        yield [value, `mounts failed: expanding volume ${name}: expanding map entry ${quote(key)}=${quote(value)}`]
      }
    }
  }
  yield [Hostname, 'hostname failed']
}

function checkContainerSpec({ ContainerSpec }: ApiTaskSpec): string | null {
  const image = ContainerSpec?.Image ?? ''
  if (image === '') return 'ContainerSpec: image reference must be provided'
  if (!isImageReference(image)) return `ContainerSpec: ${JSON.stringify(image)} is not a valid repository/tag`
  const targets = new Set<string>()
  for (const { Target = '' } of ContainerSpec?.Mounts ?? []) {
    if (targets.has(Target)) return `ContainerSpec: duplicate mount point: ${Target}`
    targets.add(Target)
  }
  const health = (ContainerSpec?.Healthcheck ?? {}) as Readonly<Record<string, number | undefined>>
  for (const field of ['Interval', 'Timeout', 'StartPeriod', 'StartInterval']) {
    const value = health[field] ?? 0
    if (value !== 0 && value < MIN_DURATION_NS) return `ContainerSpec: ${field} in HealthConfig cannot be less than 1ms`
  }
  return (health.Retries ?? 0) < 0 ? 'ContainerSpec: Retries in HealthConfig cannot be negative' : null
}

function checkMode({ Mode }: ApiServiceSpec): string | null {
  if ((Mode?.Replicated?.Replicas ?? 0) >= INT64_LIMIT) return 'Number of replicas must be non-negative'
  if ((Mode?.ReplicatedJob?.MaxConcurrent ?? 0) >= INT64_LIMIT) return 'Maximum concurrent jobs must not be negative'
  if ((Mode?.ReplicatedJob?.TotalCompletions ?? 0) >= INT64_LIMIT) return 'Total completed jobs must not be negative'
  return null
}

/** Swarm does not check `RollbackConfig`. */
function checkUpdateConfig({ Mode, UpdateConfig }: ApiServiceSpec): string | null {
  if (Mode?.ReplicatedJob !== undefined || Mode?.GlobalJob !== undefined) {
    return UpdateConfig === undefined ? null : 'Jobs may not have an update config'
  }
  const { Delay = 0, Monitor = 0, MaxFailureRatio = 0 }: ApiUpdateConfig = UpdateConfig ?? {}
  if (Delay < 0) return 'TaskSpec: update-delay cannot be negative'
  if (Monitor < 0) return 'TaskSpec: update-monitor cannot be negative'
  if (MaxFailureRatio >= 0 && MaxFailureRatio <= 1) return null
  return 'TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1'
}

function checkEndpoint(endpoint: ApiEndpointSpec | null | undefined): string | null {
  const taken = new Set<string>()
  for (const port of endpoint?.Ports ?? []) {
    if (endpoint?.Mode === 'dnsrr' && isIngressPort(port)) {
      return "EndpointSpec: port published with ingress mode can't be used with dnsrr mode"
    }
    if (!hasPublishedPort(port)) continue
    const key = publishedPortKey(port)
    if (taken.has(key)) return 'EndpointSpec: duplicate published ports provided'
    taken.add(key)
  }
  return null
}

/** Swarm accepts any number of tasks and fails under the load. The simulator sets a limit instead. */
function checkTaskCount({ Mode }: ApiServiceSpec): Answer<null> {
  const { MaxConcurrent = 0, TotalCompletions = 0 } = Mode?.ReplicatedJob ?? {}
  const wanted = Math.max(...[Mode?.Replicated?.Replicas ?? 0, MaxConcurrent, TotalCompletions].map(Number))
  if (wanted <= MAX_TASKS) return granted(null)
  return refused(501, `a simulated service has at most ${MAX_TASKS} tasks, not ${wanted}`)
}

function formatMissing(kind: string, names: readonly (string | undefined)[]): string | null {
  if (names.length === 0) return null
  return `${kind}${names.length === 1 ? '' : 's'} not found: ${names.join(', ')}`
}

function hasPublishedPort({ PublishedPort = 0 }: ApiPort): boolean {
  return PublishedPort !== 0
}
