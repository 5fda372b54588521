import { formatDockerDuration } from '../../basics/durations.ts'
import { sortFields } from '../../basics/objects.ts'
import { capitaliseFirstLetter } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { ApiPort } from '../../swarm/api/service.ts'
import { formatContainerPort, hostPortsOf } from '../agent/bridge.ts'
import { workloadOf } from '../agent/containers.ts'
import { mountPointsOf } from '../agent/volumes.ts'
import type { Container, Workload } from '../state/container.ts'
import { findImageProgram, resolveProcess } from '../state/images.ts'
import type { ContainerSpec } from '../state/objects.ts'
import { deriveHexId } from '../state/random.ts'
import { formatTime, ZERO_TIME } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { BUILT_IN_NETWORKS } from './engine-networks.ts'
import { imageId, measureImage } from './images.ts'
import { removeNewerTaskSettings } from './newer-settings.ts'
import { renderEndpoints } from './render-network.ts'
import { type Call, readLooseBoolean } from './request.ts'

/** The answer to `docker inspect`. Source: moby/moby daemon/inspect.go, api/types/container/container.go */
export function renderContainer(call: Call, container: Container) {
  const { world, machine } = call
  const { id, image, log } = container
  const task = workloadOf(machine, container)?.assigned
  const spec: ContainerSpec = task?.spec.ContainerSpec ?? {}
  const process = resolveProcess({ ...spec, Image: image })
  const [path = '', ...args] = [...process.entrypoint, ...process.command]
  const formatOptionalTime = (time: number | null) => (time === null ? ZERO_TIME : formatTime(world, time))
  const directory = `/var/lib/docker/containers/${id}`
  const hostConfig = renderHostConfig(call, container, task)
  const exposedPorts = [
    ...new Set([...findImageProgram(image).ports, ...Object.keys(hostConfig.PortBindings)]),
  ].toSorted()
  return {
    Id: id,
    Created: formatOptionalTime(container.createdAt),
    Path: path,
    Args: args,
    State: {
      Status: container.state,
      Running: container.state === 'running',
      Paused: false,
      Restarting: false,
      OOMKilled: container.isOutOfMemory,
      Dead: false,
      Pid: container.pid,
      ExitCode: container.exitCode,
      Error: '',
      StartedAt: formatOptionalTime(container.startedAt),
      FinishedAt: formatOptionalTime(container.finishedAt),
      ...(container.health !== 'none' && { Health: renderHealth(world, container) }),
    },
    Image: imageId(image),
    ResolvConfPath: `${directory}/resolv.conf`,
    HostnamePath: `${directory}/hostname`,
    HostsPath: `${directory}/hosts`,
    LogPath: hostConfig.LogConfig.Type === 'json-file' ? `${directory}/${id}-json.log` : '',
    Name: `/${container.name}`,
    RestartCount: 0,
    Driver: 'overlay2',
    Platform: 'linux',
    MountLabel: '',
    ProcessLabel: '',
    AppArmorProfile: 'docker-default',
    ExecIDs: null,
    HostConfig: hostConfig,
    GraphDriver: { Data: null, Name: 'overlay2' },
    ...(readLooseBoolean(call, 'size') && { SizeRw: 0, SizeRootFs: measureImage(call.world, container.image) }),
    Mounts: mountPointsOf(machine, container),
    Config: {
      Hostname: spec.Hostname || id.slice(0, 12),
      Domainname: '',
      User: spec.User ?? '',
      AttachStdin: false,
      AttachStdout: false,
      AttachStderr: false,
      ...(exposedPorts.length > 0 && { ExposedPorts: Object.fromEntries(exposedPorts.map(port => [port, {}])) }),
      Tty: log.isTty,
      OpenStdin: spec.OpenStdin ?? false,
      StdinOnce: false,
      Env: spec.Env ?? null,
      Cmd: nullIfEmpty(process.command),
      ...(spec.Healthcheck != null && { Healthcheck: spec.Healthcheck }),
      Image: image,
      Volumes: null,
      WorkingDir: spec.Dir ?? '',
      Entrypoint: nullIfEmpty(process.entrypoint),
      OnBuild: null,
      Labels: sortFields(container.labels),
      ...(spec.StopSignal && { StopSignal: spec.StopSignal }),
    },
    NetworkSettings: renderNetworkSettings(call, container),
  }
}

/** Leaves out: the checks of a container that is not unhealthy. Source: moby/moby daemon/health.go (handleProbeResult) */
function renderHealth(world: World, { health, healthCheck, plan }: Container) {
  if (health !== 'unhealthy' || healthCheck === null) return { Status: health, FailingStreak: 0, Log: [] }
  const { retries, intervalMs, failure } = healthCheck
  const count = Math.min(retries, MAX_LOGGED_CHECKS)
  const log = Array.from({ length: count }, (_, index) => {
    const time = formatTime(world, (plan.unhealthyAt ?? world.now) - (count - 1 - index) * intervalMs)
    return { Start: time, End: time, ExitCode: failure.exitCode, Output: failure.output }
  })
  return { Status: health, FailingStreak: retries, Log: log }
}

const MAX_LOGGED_CHECKS = 5

/** An item of `/containers/json`. Source: moby/moby container/view.go (transform) */
export function renderContainerSummary({ world, machine, version }: Call, container: Container, hasSize: boolean) {
  const endpoints = Object.entries(renderEndpoints(world, machine, container, version))
  return {
    Id: container.id,
    Names: [`/${container.name}`],
    Image: container.image,
    ImageID: imageId(container.image),
    Command: container.command,
    Created: Math.floor((world.epochMs + container.createdAt) / SECOND_MS),
    Ports: renderPorts(container),
    // `SizeRw`, the size of what a container has written, is 0, and Go omits a 0.
    ...(hasSize && { SizeRootFs: measureImage(world, container.image) }),
    Labels: container.labels,
    State: container.state,
    Status: formatStatus(world, container),
    HostConfig: { NetworkMode: networkModeOf(container) },
    NetworkSettings: {
      Networks: Object.fromEntries(
        endpoints.map(([name, endpoint]) => [name, { ...endpoint, Aliases: null, DNSNames: null }]),
      ),
    },
    Mounts: mountPointsOf(machine, container),
  }
}

/** A port in `/containers/json`. */
export type RenderedPort = {
  readonly IP?: string
  readonly PrivatePort: number
  readonly PublicPort?: number
  readonly Type: string
}

/** The machine listens for a published port on all its IPv4 and IPv6 addresses. */
const HOST_ADDRESSES = ['0.0.0.0', '::']

export function renderPorts(container: Container): readonly RenderedPort[] {
  if (container.state !== 'running') return []
  const published = container.ports.flatMap(({ TargetPort = 0, PublishedPort = 0, Protocol = 'tcp' }) =>
    HOST_ADDRESSES.map(IP => ({ IP, PrivatePort: TargetPort, PublicPort: PublishedPort, Type: Protocol })),
  )
  const unpublished = findUnpublishedPorts(container).map(port => {
    const [PrivatePort, Type = ''] = port.split('/')
    return { PrivatePort: Number(PrivatePort), Type }
  })
  return [...published, ...unpublished]
}

/** Engines repeat the settings of the default bridge outside `Networks`. */
function renderNetworkSettings({ world, machine, version }: Call, container: Container) {
  const endpoints = renderEndpoints(world, machine, container, version)
  const { bridge } = endpoints
  const sandbox = container.state === 'running' ? deriveHexId(`${container.id} sandbox`) : ''
  return {
    Bridge: '',
    SandboxID: sandbox,
    SandboxKey: sandbox === '' ? '' : `/var/run/docker/netns/${sandbox.slice(0, 12)}`,
    Ports: renderPortMap(container),
    HairpinMode: false,
    LinkLocalIPv6Address: '',
    LinkLocalIPv6PrefixLen: 0,
    SecondaryIPAddresses: null,
    SecondaryIPv6Addresses: null,
    EndpointID: bridge?.EndpointID ?? '',
    Gateway: bridge?.Gateway ?? '',
    GlobalIPv6Address: '',
    GlobalIPv6PrefixLen: 0,
    IPAddress: bridge?.IPAddress ?? '',
    IPPrefixLen: bridge?.IPPrefixLen ?? 0,
    IPv6Gateway: '',
    MacAddress: bridge?.MacAddress ?? '',
    Networks: endpoints,
  }
}

function nullIfEmpty(words: readonly string[]): readonly string[] | null {
  return words.length === 0 ? null : words
}

/** Source: moby/moby container/state.go (String) */
function formatStatus(world: World, { state, startedAt, finishedAt, exitCode, health }: Container): string {
  const formatAge = (at: number | null) => capitaliseFirstLetter(formatDockerDuration(world.now - (at ?? world.now)))
  switch (state) {
    case 'created':
      return 'Created'
    case 'exited':
      return `Exited (${exitCode}) ${formatAge(finishedAt)} ago`
    case 'running':
      return `Up ${formatAge(startedAt)}${health === 'none' ? '' : ` (${health === 'starting' ? 'health: starting' : health})`}`
    default:
      return state satisfies never
  }
}

/** The engine's default for services without a log driver. */
const DEFAULT_LOG_DRIVER = 'json-file'

/**
 * The settings of a task's container that belong neither to its image nor to its process.
 * Source: moby/moby daemon/cluster/executor/container/container.go (hostConfig), api/types/container/hostconfig.go
 * Leaves out: settings that a service cannot change, apart from those that people look at.
 */
function renderHostConfig({ machine }: Call, container: Container, task: Workload['assigned'] | undefined) {
  const template = removeNewerTaskSettings(task?.spec ?? {}, machine.engine.apiVersion)
  const { Resources, LogDriver } = template
  const spec: ContainerSpec = template.ContainerSpec ?? {}
  const { MemoryBytes = 0, NanoCPUs = 0, Pids = 0 } = Resources?.Limits ?? {}
  // By default, Docker allows a container as much swap as memory.
  const swapBytes = Number(Resources?.SwapBytes ?? MemoryBytes)
  const ports = container.plain?.assigned.endpointSpec?.Ports ?? (task === undefined ? [] : hostPortsOf(task))
  return {
    Binds: null,
    ContainerIDFile: '',
    LogConfig: { Type: LogDriver?.Name || DEFAULT_LOG_DRIVER, Config: LogDriver?.Options ?? {} },
    NetworkMode: networkModeOf(container),
    PortBindings: renderPortBindings(ports),
    RestartPolicy: { Name: '', MaximumRetryCount: 0 },
    AutoRemove: false,
    VolumeDriver: '',
    VolumesFrom: null,
    ConsoleSize: [0, 0],
    CapAdd: spec.CapabilityAdd ?? null,
    CapDrop: spec.CapabilityDrop ?? null,
    CgroupnsMode: 'private',
    Dns: spec.DNSConfig?.Nameservers ?? null,
    DnsOptions: spec.DNSConfig?.Options ?? null,
    DnsSearch: spec.DNSConfig?.Search ?? null,
    ExtraHosts: renderExtraHosts(spec.Hosts ?? []),
    GroupAdd: spec.Groups ?? null,
    IpcMode: 'private',
    Cgroup: '',
    Links: null,
    OomScoreAdj: spec.OomScoreAdj ?? 0,
    PidMode: '',
    Privileged: false,
    PublishAllPorts: false,
    ReadonlyRootfs: spec.ReadOnly ?? false,
    SecurityOpt: null,
    UTSMode: '',
    UsernsMode: '',
    ShmSize: 67_108_864,
    ...(spec.Sysctls && { Sysctls: spec.Sysctls }),
    Runtime: 'runc',
    Isolation: spec.Isolation ?? 'default',
    CpuShares: 0,
    Memory: MemoryBytes,
    NanoCpus: NanoCPUs,
    CgroupParent: '',
    BlkioWeight: 0,
    CpuPeriod: 0,
    CpuQuota: 0,
    CpusetCpus: '',
    CpusetMems: '',
    Devices: null,
    MemoryReservation: 0,
    MemorySwap: swapBytes < 0 ? -1 : Number(MemoryBytes) + swapBytes,
    MemorySwappiness: Resources?.MemorySwappiness ?? null,
    OomKillDisable: null,
    PidsLimit: Pids || null,
    Ulimits: spec.Ulimits ?? [],
    ...(spec.Mounts && { Mounts: spec.Mounts }),
    ...(spec.Init !== undefined && { Init: spec.Init }),
  }
}

function networkModeOf({ networks: [first] }: Container): string {
  return first !== undefined && BUILT_IN_NETWORKS.includes(first.name) ? first.name : 'bridge'
}

/** `10.0.0.1 db` becomes `db:10.0.0.1`. Docker ignores an entry without a name. */
function renderExtraHosts(entries: readonly string[]): readonly string[] | null {
  const hosts = entries.flatMap(entry => {
    const [address, name] = entry.trim().split(/\s+/)
    return name === undefined ? [] : `${name}:${address}`
  })
  return hosts.length === 0 ? null : hosts
}

type Binding = { readonly HostIp: string; readonly HostPort: string }

/** Each port with its addresses on the machine, for `docker port`. */
function renderPortMap(container: Container): Readonly<Record<string, readonly Binding[] | null>> {
  if (container.state !== 'running') return {}
  const published = bindPorts(container.ports, ({ PublishedPort = 0 }) =>
    HOST_ADDRESSES.map(HostIp => ({ HostIp, HostPort: String(PublishedPort) })),
  )
  return { ...Object.fromEntries(findUnpublishedPorts(container).map(port => [port, null])), ...published }
}

/** Ports that the image exposes and this machine does not publish, `80/tcp`. */
function findUnpublishedPorts({ image, ports }: Container): readonly string[] {
  const published = ports.map(formatContainerPort)
  return findImageProgram(image).ports.filter(port => !published.includes(port))
}

/** The ports as the service requests them: without an address, and without a number if the engine chooses the port. */
function renderPortBindings(ports: readonly ApiPort[]): Readonly<Record<string, readonly Binding[]>> {
  return bindPorts(ports, ({ PublishedPort }) => [{ HostIp: '', HostPort: PublishedPort ? String(PublishedPort) : '' }])
}

function bindPorts(
  ports: readonly ApiPort[],
  bind: (port: ApiPort) => readonly Binding[],
): Readonly<Record<string, readonly Binding[]>> {
  const groups = [...Map.groupBy(ports, formatContainerPort)]
  return sortFields(Object.fromEntries(groups.map(([name, group]) => [name, group.flatMap(bind)])))
}
