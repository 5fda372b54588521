import { SCENARIO_ID_LABEL } from '../../swarm/api/simulation.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import { ENGINE_PLUGINS_BY_KIND } from '../state/objects.ts'
import { formatTime } from '../state/time.ts'
import { listImageUsage, measureAllImages } from './images.ts'
import { askLeader, checkManager, formatSwarmHeader, isManagerReady, type LeaderAnswer } from './leader.ts'
import { renderContainerSummary } from './render-container.ts'
import type { Call } from './request.ts'
import { errorResult, jsonResult } from './result.ts'
import { measureMachine } from './stats.ts'
import { renderSwarmInfo } from './swarm-info.ts'
import { listVolumeUsage } from './volumes.ts'

const KERNEL = '6.12.0-simulated'

/** Versions of the engine's components. The keys are fields of `/info`. */
const COMMITS = {
  ContainerdCommit: '05044ec0a9a75232cad458027ca83437aae3f4da',
  RuncCommit: 'v1.2.5-0-g59923ef',
  InitCommit: 'de40ad0',
}

export function ping(call: Call): RouteResult {
  const isOld = isVersionBelow(call.machine.engine.apiVersion, '1.42')
  const headers = {
    ...(!isOld && { 'Builder-Version': '2' }),
    'Cache-Control': 'no-cache, no-store, must-revalidate',
    Pragma: 'no-cache',
    ...(!isOld && { Swarm: formatSwarmHeader(call.machine) }),
    'Content-Type': 'text/plain; charset=utf-8',
  }
  return { kind: 'text', status: 200, text: call.request.method === 'HEAD' ? '' : 'OK', headers }
}

/** Source: moby/moby api/types/types.go (Version), daemon/info_unix.go (fillPlatformVersion) */
export function getVersion({ machine }: Call): RouteResult {
  const { version, apiVersion, minApiVersion } = machine.engine
  const engine = {
    ApiVersion: apiVersion,
    Arch: 'amd64',
    BuildTime: '2025-05-30T12:07:28.000000000+00:00',
    Experimental: 'false',
    GitCommit: '45873be',
    GoVersion: 'go1.24.3',
    KernelVersion: KERNEL,
    MinAPIVersion: minApiVersion,
    Os: 'linux',
  }
  return jsonResult({
    Platform: { Name: 'swarmtop simulation' },
    Components: [
      { Name: 'Engine', Version: version, Details: engine },
      { Name: 'containerd', Version: '1.7.27', Details: { GitCommit: COMMITS.ContainerdCommit } },
      { Name: 'runc', Version: '1.2.5', Details: { GitCommit: COMMITS.RuncCommit } },
      { Name: 'docker-init', Version: '0.19.0', Details: { GitCommit: COMMITS.InitCommit } },
    ],
    Version: version,
    ApiVersion: engine.ApiVersion,
    MinAPIVersion: engine.MinAPIVersion,
    GitCommit: engine.GitCommit,
    GoVersion: engine.GoVersion,
    Os: engine.Os,
    Arch: engine.Arch,
    KernelVersion: engine.KernelVersion,
    BuildTime: engine.BuildTime,
  })
}

export function listPlugins(): RouteResult {
  return jsonResult([])
}

/** There are no plugins, but `docker inspect NAME` looks for a plugin before it looks for a secret. */
export function inspectPlugin({ id }: Call): RouteResult {
  return errorResult(404, `plugin ${JSON.stringify(id)} not found`)
}

/** Source: moby/moby daemon/info.go, daemon/cluster/swarm.go (Info) */
export function getInfo(call: Call): RouteResult {
  const { world, machine } = call
  const answer = askLeaderOfManager(call)
  if (answer?.kind === 'wait') return answer
  const swarmInfo = renderSwarmInfo(world, machine, answer)
  const containers = Object.values(machine.containers)
  const running = containers.filter(({ state }) => state === 'running').length
  return jsonResult({
    ID: machine.engineId,
    Containers: containers.length,
    ContainersRunning: running,
    ContainersPaused: 0,
    ContainersStopped: containers.length - running,
    Images: Object.keys(machine.images).length,
    ...COMMON_INFO,
    ServerVersion: machine.engine.version,
    DriverStatus: [...COMMON_INFO.DriverStatus, ...renderDiskSpace(call), ...renderMachineUse(call)],
    SystemTime: formatTime(world, world.now + (machine.clockOffsetMs ?? 0)),
    NEventsListener: Object.values(world.eventStreams).filter(stream => stream.machine === machine.name).length,
    Architecture: machine.architecture,
    OSType: machine.os,
    NCPU: machine.nanoCpus / 1e9,
    MemTotal: machine.memoryBytes,
    Name: machine.name,
    Labels: Object.entries({
      ...machine.engineLabels,
      ...(world.scenarioId && { [SCENARIO_ID_LABEL]: world.scenarioId }),
    }).map(([name, value]) => `${name}=${value}`),
    ...renderVersionedFields(call.version),
    Swarm: swarmInfo,
    Warnings: swarmInfo.Warnings ?? null,
  })
}

/** Source: moby/moby api/types/system/disk_usage.go, as older clients know it */
export function getDiskUsage(call: Call): RouteResult {
  const allTypes = ['container', 'image', 'volume', 'build-cache']
  const types = call.query.getAll('type')
  const unknown = types.find(type => !allTypes.includes(type))
  if (unknown !== undefined) return errorResult(400, `unknown object type: ${unknown}`)
  const wanted = new Set(types.length === 0 || isVersionBelow(call.version, '1.42') ? allTypes : types)
  const images = wanted.has('image') ? listImageUsage(call) : null
  const containers = Object.values(call.machine.containers).toReversed()
  return jsonResult({
    LayersSize: images === null ? 0 : measureAllImages(call.world, call.machine),
    Images: images,
    Containers: wanted.has('container')
      ? containers.map(container => renderContainerSummary(call, container, true))
      : null,
    Volumes: wanted.has('volume') ? listVolumeUsage(call) : null,
    BuildCache: wanted.has('build-cache') ? [] : null,
    BuilderSize: 0,
  })
}

/**
 * The Engine API has no field for free disk space. These are the lines of the storage driver devicemapper.
 * Source: moby/moby daemon/graphdriver/devmapper/driver.go (Status), v24
 */
function renderDiskSpace({ world, machine }: Call): readonly (readonly [string, string])[] {
  const { diskBytes = 100 * 2 ** 30, diskUsedBytes = diskBytes / 5 } = machine
  const freeBytes = Math.max(0, diskBytes - diskUsedBytes - measureAllImages(world, machine))
  return [
    ['Data Space Total', formatGigabytes(diskBytes)],
    ['Data Space Available', formatGigabytes(freeBytes)],
  ]
}

/** The Engine API has no fields for these either. A real machine has them in `/proc`, which Windows lacks. */
function renderMachineUse(call: Call): readonly (readonly [string, string])[] {
  if (call.machine.os !== 'linux') return []
  const { nanoCpus, memoryBytes } = measureMachine(call)
  return [
    ['Machine CPUs Used', (nanoCpus / 1e9).toFixed(3)],
    ['Machine Memory Used', formatGigabytes(memoryBytes)],
  ]
}

const formatGigabytes = (bytes: number): string => `${Number((bytes / 1e9).toPrecision(4))}GB`

/** Returns `null` if this node is not a manager. A manager that is being stopped cannot reach the leader. */
function askLeaderOfManager(call: Call): LeaderAnswer | null {
  const manager = checkManager(call.world, call.machine)
  if (manager.ok) return askLeader(call, 'read')
  return isManagerReady(call.machine) ? { kind: 'refused', refusal: manager.refusal } : null
}

/** The fields of `/info` that are the same on all machines. */
const COMMON_INFO = {
  Driver: 'overlay2',
  DriverStatus: [
    ['Backing Filesystem', 'extfs'],
    ['Supports d_type', 'true'],
    ['Using metacopy', 'false'],
    ['Native Overlay Diff', 'true'],
    ['userxattr', 'false'],
  ],
  Plugins: ENGINE_PLUGINS_BY_KIND,
  MemoryLimit: true,
  SwapLimit: true,
  CpuCfsPeriod: true,
  CpuCfsQuota: true,
  CPUShares: true,
  CPUSet: true,
  PidsLimit: true,
  IPv4Forwarding: true,
  Debug: false,
  NFd: 40,
  OomKillDisable: false,
  NGoroutines: 120,
  LoggingDriver: 'json-file',
  CgroupDriver: 'systemd',
  CgroupVersion: '2',
  KernelVersion: KERNEL,
  OperatingSystem: 'Debian GNU/Linux 12 (bookworm)',
  OSVersion: '12',
  IndexServerAddress: 'https://index.docker.io/v1/',
  RegistryConfig: {
    IndexConfigs: { 'docker.io': { Mirrors: [], Name: 'docker.io', Official: true, Secure: true } },
    InsecureRegistryCIDRs: ['::1/128', '127.0.0.0/8'],
    Mirrors: null,
  },
  GenericResources: null,
  DockerRootDir: '/var/lib/docker',
  HttpProxy: '',
  HttpsProxy: '',
  NoProxy: '',
  ExperimentalBuild: false,
  Runtimes: { 'io.containerd.runc.v2': { path: 'runc' }, runc: { path: 'runc' } },
  DefaultRuntime: 'runc',
  LiveRestoreEnabled: false,
  Isolation: '',
  InitBinary: 'docker-init',
  SecurityOptions: ['name=apparmor', 'name=seccomp,profile=builtin', 'name=cgroupns'],
  CDISpecDirs: ['/etc/cdi', '/var/run/cdi'],
}

/** Source: moby/moby api/server/router/system/system_routes.go (getInfo) */
function renderVersionedFields(version: string) {
  const isOld = isVersionBelow(version, '1.49')
  const containerd = {
    Address: '/run/containerd/containerd.sock',
    Namespaces: { Containers: 'moby', Plugins: 'plugins.moby' },
  }
  return {
    ...Object.fromEntries(Object.entries(COMMITS).map(([name, ID]) => [name, isOld ? { ID, Expected: ID } : { ID }])),
    ...(!isOld && { FirewallBackend: { Driver: 'iptables' } }),
    ...(!isVersionBelow(version, '1.46') && { Containerd: containerd }),
    ...(isVersionBelow(version, '1.50') && { BridgeNfIptables: false, BridgeNfIp6tables: false }),
  }
}
