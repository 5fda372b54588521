import type { ApiEndpointSpec, ApiServiceSpec, ApiUpdateConfig } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import {
  DEFAULT_RESTART_POLICY,
  DEFAULT_STOP_GRACE_NS,
  DEFAULT_UPDATE_CONFIG,
} from '../../swarm/rules/service-defaults.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { ContainerSpec } from '../state/objects.ts'
import type { Swarm } from '../state/swarm.ts'
import { findNetwork } from './find.ts'

/**
 * Converts the spec of a request as the engine does before it calls the swarm. Enumerations and the mode get their
 * defaults; other defaults are only for display (`insertDefaults`). The engine itself refuses values that it cannot
 * convert.
 *
 * Source: moby/moby daemon/cluster/convert/service.go (ServiceSpecToGRPC)
 */
export function convertServiceSpec(body: ApiServiceSpec): Answer<ApiServiceSpec> {
  const template = convertTaskTemplate(body.TaskTemplate ?? {})
  if (!template.ok) return template
  const problem =
    checkUpdateEnumerations(body.UpdateConfig) ??
    checkUpdateEnumerations(body.RollbackConfig) ??
    checkEndpointMode(body.EndpointSpec)
  if (problem !== null) return refused(400, problem)
  const mode = body.Mode ?? {}
  if (Object.values(mode).filter(chosen => chosen !== undefined).length > 1) {
    return refused(400, 'must specify only one service mode')
  }
  return granted({
    Name: body.Name ?? '',
    Labels: body.Labels ?? {},
    TaskTemplate: template.value,
    Mode: convertMode(mode),
    ...(body.UpdateConfig && { UpdateConfig: convertUpdateConfig(body.UpdateConfig) }),
    ...(body.RollbackConfig && { RollbackConfig: convertUpdateConfig(body.RollbackConfig) }),
    ...(body.EndpointSpec && { EndpointSpec: convertEndpoint(body.EndpointSpec) }),
  })
}

function convertTaskTemplate(template: ApiTaskSpec): Answer<ApiTaskSpec> {
  const { ContainerSpec, Resources, RestartPolicy, Placement, Networks, LogDriver, ForceUpdate, Runtime } = template
  if (Runtime === 'plugin') {
    if (!('PluginSpec' in template)) return refused(400, 'mismatched Runtime and *Spec fields')
    return refused(500, 'runtime type "plugin" only supported in experimental')
  }
  if (Runtime !== undefined && Runtime !== '' && Runtime !== 'container') return refused(400, 'unsupported runtime')
  if (ContainerSpec === undefined) return refused(400, 'mismatched Runtime and *Spec fields')
  const container = convertContainer(ContainerSpec)
  if (!container.ok) return container
  const condition = RestartPolicy?.Condition ?? ''
  if (condition !== '' && !RESTART_CONDITIONS.includes(condition)) {
    return refused(400, `invalid RestartCondition: ${JSON.stringify(condition)}`)
  }
  return granted({
    ContainerSpec: container.value,
    ...(Resources && { Resources }),
    ...(RestartPolicy && { RestartPolicy: convertRestartPolicy(RestartPolicy) }),
    ...(Placement && { Placement: convertPlacement(Placement) }),
    ...(Networks && { Networks }),
    ...(LogDriver && { LogDriver }),
    ForceUpdate: ForceUpdate ?? 0,
    Runtime: 'container',
  })
}

const RESTART_CONDITIONS = ['none', 'on-failure', 'any']

function convertRestartPolicy({
  Condition,
  Delay,
  MaxAttempts = 0,
  Window,
}: NonNullable<ApiTaskSpec['RestartPolicy']>) {
  return {
    Condition: Condition || 'any',
    ...(Delay !== undefined && { Delay }),
    MaxAttempts,
    ...(Window !== undefined && { Window }),
  }
}

function convertPlacement({ Preferences, ...rest }: NonNullable<ApiTaskSpec['Placement']>) {
  const spreads = (Preferences ?? []).flatMap(({ Spread }) => (Spread === undefined ? [] : [Spread]))
  const preferences = spreads.map(({ SpreadDescriptor = '' }) => ({ Spread: { SpreadDescriptor } }))
  return { ...rest, ...(preferences.length > 0 && { Preferences: preferences }) }
}

function convertMode(mode: NonNullable<ApiServiceSpec['Mode']>): NonNullable<ApiServiceSpec['Mode']> {
  if (mode.Global !== undefined) return { Global: {} }
  if (mode.GlobalJob !== undefined) return { GlobalJob: {} }
  if (mode.ReplicatedJob !== undefined) {
    const { MaxConcurrent = 1, TotalCompletions = MaxConcurrent } = mode.ReplicatedJob
    return { ReplicatedJob: { MaxConcurrent, TotalCompletions } }
  }
  return { Replicated: { Replicas: mode.Replicated?.Replicas ?? 1 } }
}

function checkUpdateEnumerations(config: ApiUpdateConfig | null | undefined): string | null {
  const { FailureAction = '', Order = '' } = config ?? {}
  if (!['', 'pause', 'continue', 'rollback'].includes(FailureAction)) {
    return `unrecognized update failure action ${FailureAction}`
  }
  if (!['', 'stop-first', 'start-first'].includes(Order)) return `unrecognized update order ${Order}`
  return null
}

function convertUpdateConfig({ Parallelism, Delay, FailureAction, Monitor, MaxFailureRatio, Order }: ApiUpdateConfig) {
  return {
    Parallelism: Parallelism ?? 0,
    ...(Delay && { Delay }),
    FailureAction: FailureAction || 'pause',
    ...(Monitor && { Monitor }),
    MaxFailureRatio: MaxFailureRatio ?? 0,
    Order: Order || 'stop-first',
  }
}

function checkEndpointMode(endpoint: ApiEndpointSpec | null | undefined): string | null {
  const mode = endpoint?.Mode ?? ''
  return ['', 'vip', 'dnsrr'].includes(mode) ? null : `invalid resolution mode: ${JSON.stringify(mode)}`
}

/** An unknown protocol becomes `tcp`, an unknown publish mode `ingress`. */
function convertEndpoint({ Mode, Ports }: ApiEndpointSpec): ApiEndpointSpec {
  const ports = (Ports ?? []).map(({ Name, Protocol = '', TargetPort, PublishedPort, PublishMode = '' }) => ({
    ...(Name && { Name }),
    Protocol: ['udp', 'sctp'].find(protocol => protocol === Protocol.toLowerCase()) ?? 'tcp',
    ...(TargetPort && { TargetPort }),
    ...(PublishedPort && { PublishedPort }),
    PublishMode: PublishMode.toLowerCase() === 'host' ? 'host' : 'ingress',
  }))
  return { Mode: Mode || 'vip', ...(ports.length > 0 && { Ports: ports }) }
}

/** Source: moby/moby daemon/cluster/convert/container.go */
function convertContainer(spec: ContainerSpec): Answer<ContainerSpec> {
  const problem = checkContainer(spec)
  if (problem !== null) return refused(400, problem)
  const { Privileges, Mounts, Secrets, Configs, Isolation, ...rest } = spec
  return granted({
    ...rest,
    ...(Privileges && { Privileges: convertPrivileges(Privileges) }),
    ...(Mounts && { Mounts: Mounts.map(convertMount) }),
    ...(Secrets && { Secrets: Secrets.map(({ File, ...secret }) => ({ ...completeFileTarget(File), ...secret })) }),
    ...(Configs && { Configs: Configs.map(({ File, ...config }) => ({ ...completeFileTarget(File), ...config })) }),
    Isolation: ['hyperv', 'process'].find(word => word === Isolation?.toLowerCase()) ?? 'default',
  })
}

type Mount = NonNullable<ContainerSpec['Mounts']>[number]

/** The engine stores only two options of a bind mount, and no `BindOptions` without them. */
function convertMount({ BindOptions, ...mount }: Mount): Mount {
  const { Propagation, NonRecursive } = BindOptions ?? {}
  const options = { Propagation: Propagation?.toLowerCase() || 'rprivate', ...(NonRecursive && { NonRecursive }) }
  return {
    ...mount,
    Type: (mount.Type ?? 'bind').toLowerCase(),
    ...((Propagation || NonRecursive) && { BindOptions: options }),
  }
}

/** The type `image` is only for single containers. */
const MOUNT_TYPES = ['bind', 'volume', 'tmpfs', 'npipe', 'cluster']
const PROPAGATIONS = ['rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave']

function checkContainer(spec: ContainerSpec): string | null {
  const { Privileges, Mounts, Configs } = spec
  const credentials = Privileges?.CredentialSpec
  if (credentials != null) {
    const given = (['Config', 'File', 'Registry'] as const).filter(kind => (credentials[kind] ?? '') !== '')
    const words = given.map(kind => `"${kind.toLowerCase()}"`)
    if (words.length === 0) {
      return 'invalid CredentialSpec: must either provide "file", "registry", or "config" for credential spec'
    }
    if (words.length > 1) {
      const list = words.length === 2 ? words.join(' and ') : `${words.slice(0, -1).join(', ')}, and ${words.at(-1)}`
      return `invalid CredentialSpec: cannot specify both ${list} credential specs`
    }
  }
  for (const { File, Runtime } of Configs ?? []) {
    if (File === undefined && Runtime === undefined) return 'invalid Config: either File or Runtime should be set'
    if (File !== undefined && Runtime !== undefined) return 'invalid Config: cannot specify both File and Runtime'
  }
  for (const { Type = '', BindOptions } of Mounts ?? []) {
    if (Type !== '' && !MOUNT_TYPES.includes(Type.toLowerCase())) return `invalid MountType: ${JSON.stringify(Type)}`
    const propagation = BindOptions?.Propagation ?? ''
    if (propagation !== '' && !PROPAGATIONS.includes(propagation.toLowerCase())) {
      return `invalid MountPropagation: ${JSON.stringify(propagation)}`
    }
  }
  return null
}

function convertPrivileges({
  CredentialSpec = null,
  SELinuxContext = null,
  ...rest
}: NonNullable<ContainerSpec['Privileges']>) {
  const noCredentials = { Config: '', File: '', Registry: '' }
  const noContext = { Disable: false, User: '', Role: '', Type: '', Level: '' }
  return {
    CredentialSpec: CredentialSpec === null ? null : { ...noCredentials, ...CredentialSpec },
    SELinuxContext: SELinuxContext === null ? null : { ...noContext, ...SELinuxContext },
    NoNewPrivileges: false,
    ...rest,
  }
}

function completeFileTarget(file: NonNullable<ContainerSpec['Secrets']>[number]['File']) {
  return file === undefined ? {} : { File: { Name: '', UID: '', GID: '', Mode: 0, ...file } }
}

/** Adds the defaults of missing fields, for `?insertDefaults=true`. */
export function insertDefaults(spec: ApiServiceSpec): ApiServiceSpec {
  const { ContainerSpec, Resources = {}, RestartPolicy, Placement = {}, ...rest } = spec.TaskTemplate ?? {}
  return {
    ...spec,
    TaskTemplate: {
      ContainerSpec: { StopGracePeriod: DEFAULT_STOP_GRACE_NS, DNSConfig: {}, ...ContainerSpec },
      Resources,
      RestartPolicy: { ...DEFAULT_RESTART_POLICY, ...RestartPolicy },
      Placement,
      ...rest,
    },
    UpdateConfig: insertUpdateDefaults(spec.UpdateConfig),
    RollbackConfig: insertUpdateDefaults(spec.RollbackConfig),
  }
}

function insertUpdateDefaults(config: ApiUpdateConfig | null | undefined): ApiUpdateConfig {
  if (config == null) return DEFAULT_UPDATE_CONFIG
  const {
    Monitor = DEFAULT_UPDATE_CONFIG.Monitor,
    MaxFailureRatio = DEFAULT_UPDATE_CONFIG.MaxFailureRatio,
    Order = DEFAULT_UPDATE_CONFIG.Order,
    ...first
  } = config
  return { ...first, Monitor, MaxFailureRatio, Order }
}

/**
 * Replaces the name of each network by its ID. `localNetworks`: names of the engine's own networks, which services
 * cannot use.
 *
 * Source: moby/moby daemon/cluster/networks.go (populateNetworkID)
 */
export function resolveNetworks(
  swarm: Swarm,
  spec: ApiServiceSpec,
  localNetworks: readonly string[],
): Answer<ApiServiceSpec> {
  const networks: NonNullable<NonNullable<ApiServiceSpec['TaskTemplate']>['Networks']>[number][] = []
  for (const attachment of spec.TaskTemplate?.Networks ?? []) {
    const found = findNetwork(swarm, attachment.Target ?? '')
    if (!found.ok) return explainMissingNetwork(found, attachment.Target ?? '', localNetworks)
    networks.push({ ...attachment, Target: found.value.id })
  }
  if (networks.length === 0) return granted(spec)
  return granted({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks: networks } })
}

function explainMissingNetwork(
  found: Answer<never> & { readonly ok: false },
  name: string,
  localNetworks: readonly string[],
) {
  if (found.refusal.status !== 500 || !localNetworks.includes(name)) return found
  if (name === 'none') {
    return refused(404, `could not find the corresponding predefined swarm network: ${found.refusal.message}`)
  }
  const advice = 'Only networks scoped to the swarm can be used, such as those created with the overlay driver.'
  return refused(403, `The network ${name} cannot be used with services. ${advice}`)
}
