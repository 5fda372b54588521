import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { findForeignOptions } from '../../swarm/rules/mount-options.ts'
import { parseIpv4Address } from '../../swarm/rules/subnets.ts'
import { expandFields, type TemplateValues } from '../../swarm/rules/templates.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import { checkLocalPools, type Machine } from '../state/machine.ts'
import {
  type ContainerSpec,
  formatFullTaskName,
  type StoredNetwork,
  type StoredTask,
  usesIngress,
} from '../state/objects.ts'
import { swarmOf, type World } from '../state/world.ts'

/* Checks of the settings that managers accept, and that the node of a task refuses. */

/** The node accepts the task, creates its container, and starts it. */
export const CONTAINER_STAGES = ['accept', 'create', 'start'] as const
type Stage = (typeof CONTAINER_STAGES)[number]

type CheckedTask = Pick<StoredTask, 'id' | 'serviceId' | 'serviceName' | 'slot' | 'nodeId' | 'spec' | 'endpointSpec'>

export function checkContainer(world: World, machine: Machine, task: CheckedTask, stage: Stage): string | null {
  const ignored = world.ignoredErrors?.[task.serviceId] ?? []
  return listContainerErrors(world, machine, task, stage).find(error => !ignored.includes(error)) ?? null
}

/**
 * Leaves out: Windows, and all that depends on the image or on the node's files, volumes, kernel and daemon.json.
 * Source: moby/moby daemon/container.go (verifyContainerSettings)
 */
export function listContainerErrors(
  world: World,
  machine: Machine,
  task: CheckedTask,
  stage: Stage,
): readonly string[] {
  if (machine.os !== 'linux') return []
  const { spec } = task
  const container = spec.ContainerSpec ?? {}
  const mounts = container.Mounts ?? []
  if (stage === 'accept') return mounts.flatMap(mount => checkMountPaths(mount) ?? [])
  const networks = (spec.Networks ?? []).flatMap(({ Target = '' }) => swarmOf(world, machine)?.networks[Target] ?? [])
  const values = listTemplateValues(
    task,
    swarmOf(world, machine)?.nodes[task.nodeId]?.description.hostname ?? machine.name,
  )
  if (stage === 'start') return [...checkStart(task, networks, values)]
  return [
    ...networks.flatMap(
      ({ driver, ipam }) => (driver === 'overlay' && checkLocalPools(machine, ipam?.pools ?? [])) || [],
    ),
    ...checkProcess(container),
    ...(isVersionBelow(machine.engine.version, '29.7') ? [] : checkHostname(container.Hostname, values)),
    ...checkResources(spec, machine),
    ...checkMounts(mounts, machine, values),
    ...checkLogOptions(spec),
  ]
}

export function listTemplateValues(task: CheckedTask, hostname: string): TemplateValues {
  return {
    '.Service.ID': task.serviceId,
    '.Service.Name': task.serviceName,
    '.Node.ID': task.nodeId,
    '.Node.Hostname': hostname,
    '.Task.ID': task.id,
    '.Task.Name': formatFullTaskName(task),
    '.Task.Slot': String(task.slot || task.nodeId),
  }
}

type Mount = NonNullable<ContainerSpec['Mounts']>[number]

/** Runs before templates are expanded. Source: moby/moby daemon/cluster/executor/container/validate.go */
function checkMountPaths({ Type, Source = '', Target = '' }: Mount): string | null {
  if (Type === 'npipe') return Source === '' ? 'invalid npipe source, source must not be empty' : null
  if (!Target.startsWith('/')) return `invalid mount target, must be an absolute path: ${Target}`
  const isAbsolute = Source.startsWith('/')
  if (Type === 'bind' && !isAbsolute) return `invalid bind mount source, must be an absolute path: ${Source}`
  if (Type === 'volume' && isAbsolute) return `invalid volume mount source, must not be an absolute path: ${Source}`
  return Type === 'tmpfs' && Source !== '' ? 'invalid tmpfs source, source must be empty' : null
}

/** Leaves out: the options of a volume, which count only if the node has to create it. */
function* checkMounts(mounts: readonly Mount[], machine: Machine, values: TemplateValues): Iterable<string> {
  const targets = new Set<string>()
  for (const mount of mounts) {
    const { Type, Source = '', Target = '', VolumeOptions } = mount
    const problem = checkMountConfig(mount, machine)
    if (problem !== null) yield `invalid mount config for type "${Type}": ${problem}`
    const target = splitPath(Target).join('/')
    if (targets.has(target)) yield `Duplicate mount point: ${Target}`
    targets.add(target)
    if (Type !== 'volume' || (VolumeOptions?.DriverConfig?.Name || 'local') !== 'local') continue
    const name = expandFields(Source, values) ?? ''
    if (name.length === 1) {
      yield `create ${name}: volume name is too short, names should be at least two alphanumeric characters`
    } else if (name !== '' && !/^[a-z\d][\w.-]+$/i.test(name)) {
      yield `create ${name}: ${JSON.stringify(name)} includes invalid characters for a local volume name, ${VOLUME_NAME_RULE}`
    }
  }
}

const VOLUME_NAME_RULE =
  'only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path'

/** Source: moby/moby daemon/volume/mounts/linux_parser.go (validateMountConfigImpl) */
function checkMountConfig(mount: Mount, { engine }: Machine): string | null {
  const { Type, Source = '', Target = '', ReadOnly, VolumeOptions } = mount
  if (splitPath(Target).length === 0) return "invalid specification: destination can't be '/'"
  if (Type === 'npipe') return 'mount type unknown'
  const foreign = findForeignOptions(mount)
  if (foreign !== null) return `field ${foreign} must not be specified`
  if (Type !== 'volume') return null
  const subpath = VolumeOptions?.Subpath ?? ''
  if (subpath !== '' && Source === '') return 'must not set Subpath when using anonymous volumes'
  if (subpath.startsWith('/') || splitPath(subpath)[0] === '..')
    return 'subpath must be a relative path within the volume'
  const isRefused = Source === '' && ReadOnly && isVersionBelow(engine.version, '29.2')
  return isRefused ? 'must not set ReadOnly mode when using anonymous volumes' : null
}

/** Resolves `.` and `..` as far as possible. */
function splitPath(path: string): readonly string[] {
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return parts
}

const SIGNALS =
  `ABRT ALRM BUS CHLD CLD CONT EMT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS
  TERM TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ RTMIN RTMAX`.split(/\s+/)

const CAPABILITIES = `ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE
  DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN
  NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT
  SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM`.split(/\s+/)

/** Source: moby/moby daemon/container.go (validateContainerConfig, validateHostConfig) */
function* checkProcess(container: ContainerSpec): Iterable<string> {
  const { Dir, StopSignal, Env, Hosts, CapabilityAdd, CapabilityDrop, Isolation } = container
  if (Dir && !Dir.startsWith('/')) yield `the working directory '${Dir}' is invalid, it needs to be an absolute path`
  if (StopSignal && !Number(StopSignal) && !SIGNALS.includes(StopSignal.toUpperCase().replace(/^SIG|[+-]\d+$/g, ''))) {
    yield `invalid signal: ${StopSignal}`
  }
  for (const entry of Env ?? [])
    if (entry === '' || entry.startsWith('=')) yield `invalid environment variable: ${entry}`
  for (const entry of Hosts ?? []) {
    const [address = '', name] = entry.trim().split(/\s+/)
    const mayBeValid = address === 'host-gateway' || /:.*:/.test(address) || parseIpv4Address(address) !== null
    if (name !== undefined && !mayBeValid) yield `invalid IP address in add-host: ${JSON.stringify(address)}`
  }
  for (const [field, names] of Object.entries({ CapAdd: CapabilityAdd, CapDrop: CapabilityDrop })) {
    for (const name of (names ?? []).map(one => one.toUpperCase().replace(/^CAP_/, ''))) {
      if (!CAPABILITIES.includes(name)) yield `invalid ${field}: unknown capability: "CAP_${name}"`
    }
  }
  if (Isolation === 'hyperv' || Isolation === 'process') yield `invalid isolation '${Isolation}' on linux`
}

const MIN_MEMORY_LIMIT_BYTES = 6 * 2 ** 20

/** Source: moby/moby daemon/daemon_unix.go (verifyPlatformContainerResources, verifyPlatformContainerSettings) */
function* checkResources({ Resources, ContainerSpec }: ApiTaskSpec, { nanoCpus }: Machine): Iterable<string> {
  const { MemoryBytes = 0, NanoCPUs = 0 } = Resources?.Limits ?? {}
  if (MemoryBytes > 0 && MemoryBytes < MIN_MEMORY_LIMIT_BYTES) yield 'Minimum memory limit allowed is 6MB'
  const cpus = Math.ceil(nanoCpus / 1e9)
  if (cpus > 0 && NanoCPUs > cpus * 1e9)
    yield `range of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`
  const score = ContainerSpec?.OomScoreAdj ?? 0
  if (Math.abs(Number(score)) > 1000) yield `Invalid value ${score}, range for oom score adj is [-1000, 1000]`
}

const FILE_LOG_OPTION = /^(?:mode|max-(?:buffer-size|file|size)|compress|tag|(?:env|labels)(?:-regex)?|cache-.*)$/

/** Leaves out: the options of other drivers. Source: moby/moby daemon/logger/factory.go (ValidateLogOpts) */
function* checkLogOptions({ LogDriver }: ApiTaskSpec): Iterable<string> {
  const { Name, Options } = LogDriver ?? {}
  if (!Name || Name === 'none') return
  const mode = Options?.mode ?? ''
  if (!['', 'blocking', 'non-blocking'].includes(mode)) yield `logger: logging mode not supported: ${mode}`
  for (const key of Object.keys(Options ?? {}).filter(one => !FILE_LOG_OPTION.test(one))) {
    if (Name === 'json-file') yield `unknown log opt '${key}' for json-file log driver`
    if (Name === 'local') yield `unknown log opt '${key}' for log driver local`
  }
}

const LOGGER_FAILED = 'failed to create task for container: failed to initialize logging driver'
const RUNC_FAILED =
  'failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed'
const INIT_FAILED = `${RUNC_FAILED}: unable to start container process: error during container init`
const NAMESPACED_SYSCTL = /^(?:net\.|user\.|fs\.mqueue\.|kernel\.(?:msg|sem|shm|domainname))/
const MAX_HOSTNAME_LENGTH = 64
/** The kernel's smallest quota is 1 ms, and the period is 100 ms. */
const MIN_CPU_LIMIT = 1e7

/** The errors are those of Engine 28 with runc. Leaves out: the path of the cgroup in them. */
function* checkStart(
  { spec, endpointSpec }: CheckedTask,
  networks: readonly StoredNetwork[],
  values: TemplateValues,
): Iterable<string> {
  const { ContainerSpec, LogDriver, Resources } = spec
  const drivers = [...(usesIngress(endpointSpec) ? ['overlay'] : []), ...networks.map(({ driver }) => driver)]
  const isOnHost = drivers[0] === 'host'
  // Leaves out: `host` before other networks, with which a container can start.
  if (drivers[0] === 'overlay' && drivers.includes('host')) {
    yield 'failed to set up container networking: cannot connect container to host network - container must be created in host network mode'
  }
  if (LogDriver?.Name === 'json-file') {
    const { 'max-size': size, 'max-file': count } = LogDriver.Options ?? {}
    if (size !== undefined && !/\d/.test(size)) yield `${LOGGER_FAILED}: invalid size: '${size}'`
    if (count && Number(count) < 1) yield `${LOGGER_FAILED}: max-file cannot be less than 1`
  }
  for (const name of Object.keys(ContainerSpec?.Sysctls ?? {}).map(key => key.replaceAll('/', '.'))) {
    if (!NAMESPACED_SYSCTL.test(name)) yield `${RUNC_FAILED}: sysctl "${name}" is not in a separate kernel namespace`
    if (isOnHost && name.startsWith('net.'))
      yield `${RUNC_FAILED}: sysctl "${name}" not allowed in host network namespace`
  }
  const limit = Number(Resources?.Limits?.NanoCPUs ?? 0)
  if (limit > 0 && limit < MIN_CPU_LIMIT) {
    yield `${INIT_FAILED}: error setting cgroup config for procHooks process: failed to write "${Math.floor(limit / 1e4)}": write cpu.cfs_quota_us: invalid argument`
  }
  if (checkHostname(ContainerSpec?.Hostname, values).length > 0) yield `${INIT_FAILED}: sethostname: invalid argument`
}

/** Before 29.7, only runc notices the length. */
function checkHostname(template: string | undefined, values: TemplateValues): readonly string[] {
  const hostname = expandFields(template ?? '', values) ?? ''
  const isTooLong = hostname.length > MAX_HOSTNAME_LENGTH
  return isTooLong ? [`hostname "${hostname}" is too long (maximum ${MAX_HOSTNAME_LENGTH} bytes)`] : []
}
