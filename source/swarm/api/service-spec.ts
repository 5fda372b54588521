import {
  base64,
  choice,
  command,
  cpus,
  duration,
  fileMode,
  flag,
  float32,
  int64,
  labels,
  leftOut,
  list,
  mapOf,
  memory,
  named,
  namedAlone,
  nullable,
  oneOf,
  options,
  ordered,
  pointer,
  recordedAsKey,
  scrubbedAway,
  since,
  struct,
  text,
  textAbout,
  uint32,
  uint64,
  unnamed,
  unrecorded,
  unsimulated,
  variables,
} from './field.ts'

/*
 * The fields of a service's spec that this program supports, in Go's order. Recordings and the simulated engine leave
 * out all others. The types of the API, the requests that the simulated engine accepts, recordings, their scrubbed
 * copies and the comparison of two specs are made from this table. `field.ts` explains its words.
 *
 * Source: moby/moby api/types/swarm/{service,task,container,network}.go, api/types/mount/mount.go
 */

export const DRIVER = struct('swarm.Driver', { Name: textAbout('driver'), Options: options })

export const GENERIC_RESOURCES = list(
  struct('swarm.GenericResource', {
    NamedResourceSpec: struct('swarm.NamedGenericResource', {
      Kind: textAbout('resource kind'),
      Value: textAbout('resource'),
    }),
    DiscreteResourceSpec: struct('swarm.DiscreteGenericResource', { Kind: textAbout('resource kind'), Value: int64 }),
  }),
)

export const RESOURCES = struct('swarm.Resources', {
  NanoCPUs: named('CPU', cpus),
  MemoryBytes: named('memory', memory),
  GenericResources: GENERIC_RESOURCES,
})

export const PLATFORM = struct('swarm.Platform', {
  Architecture: textAbout('architecture'),
  OS: textAbout('operating system'),
})

const mount = struct('mount.Mount', {
  Type: oneOf('bind', 'volume', 'tmpfs', 'npipe', 'cluster', 'image'),
  Source: textAbout('mount source'),
  Target: textAbout('path'),
  ReadOnly: flag,
  Consistency: unsimulated(text),
  BindOptions: scrubbedAway(
    nullable(struct('mount.BindOptions', { Propagation: text, NonRecursive: flag, CreateMountpoint: flag })),
  ),
  VolumeOptions: named(
    'volume',
    nullable(
      struct('mount.VolumeOptions', {
        NoCopy: flag,
        Labels: labels,
        Subpath: since('1.45', text),
        DriverConfig: unnamed(
          nullable(
            struct('mount.Driver', {
              Name: named('driver', textAbout('driver')),
              Options: named('option', mapOf('volume options')),
            }),
          ),
        ),
      }),
    ),
  ),
  TmpfsOptions: nullable(
    struct('mount.TmpfsOptions', {
      SizeBytes: memory,
      Mode: fileMode,
      Options: since('1.46', unrecorded(named('option', list(list(text))))),
    }),
  ),
})

const privileges = struct('swarm.Privileges', {
  CredentialSpec: nullable(struct('swarm.CredentialSpec', { Config: since('1.40', text), File: text, Registry: text })),
  SELinuxContext: nullable(
    struct('swarm.SELinuxContext', { Disable: flag, User: text, Role: text, Type: text, Level: text }),
  ),
  Seccomp: since('1.44', nullable(struct('swarm.SeccompOpts', { Mode: text, Profile: base64 }))),
  AppArmor: since('1.44', nullable(struct('swarm.AppArmorOpts', { Mode: text }))),
  NoNewPrivileges: since('1.44', flag),
})

const healthcheck = struct('container.HealthConfig', {
  Test: command,
  Interval: duration,
  Timeout: duration,
  StartPeriod: duration,
  StartInterval: since('1.44', duration),
  Retries: int64,
})

const file = struct('swarm.ReferenceFileTarget', {
  Name: textAbout('path'),
  UID: textAbout('user ID'),
  GID: textAbout('user ID'),
  Mode: fileMode,
})

const secret = struct('swarm.SecretReference', {
  File: file,
  SecretID: textAbout('secret ID'),
  SecretName: textAbout('secret'),
})

const config = struct('swarm.ConfigReference', {
  File: file,
  Runtime: since('1.40', struct('swarm.ConfigReferenceRuntimeTarget', {})),
  ConfigID: textAbout('config ID'),
  ConfigName: textAbout('config'),
})

const containerSpec = struct('swarm.ContainerSpec', {
  Image: textAbout('image'),
  Labels: named('container label', labels),
  Command: command,
  Args: named('arguments', command),
  Hostname: text,
  Env: named('environment', variables),
  Dir: named('directory', text),
  User: text,
  Groups: named('group', list(text)),
  Privileges: unrecorded(privileges),
  Init: pointer(flag),
  StopSignal: oneOf('SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGKILL', 'SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH'),
  TTY: flag,
  OpenStdin: scrubbedAway(flag),
  ReadOnly: flag,
  Mounts: named('mount', list(mount, 'Target')),
  StopGracePeriod: pointer(duration),
  Healthcheck: named('health check', healthcheck),
  Hosts: named('host', list(text)),
  DNSConfig: scrubbedAway(
    struct('swarm.DNSConfig', {
      Nameservers: ordered(list(text)),
      Search: ordered(list(text)),
      Options: named('option', list(text)),
    }),
  ),
  Secrets: named('secret', list(pointer(secret), 'SecretName')),
  Configs: named('config', list(pointer(config), 'ConfigName')),
  Isolation: text,
  Sysctls: since('1.40', mapOf('sysctls')),
  CapabilityAdd: since('1.41', list(text)),
  CapabilityDrop: since('1.41', list(text)),
  Ulimits: since(
    '1.41',
    scrubbedAway(list(pointer(struct('container.Ulimit', { Name: text, Hard: int64, Soft: int64 })), 'Name')),
  ),
  OomScoreAdj: since('1.46', scrubbedAway(int64)),
})

const networks = named(
  'network',
  list(
    struct('swarm.NetworkAttachmentConfig', {
      Target: textAbout('network name or ID'),
      Aliases: list(text),
      DriverOpts: named('driver opts', options),
    }),
    'Target',
  ),
)

export const TASK_SPEC = struct('swarm.TaskSpec', {
  ContainerSpec: unnamed(containerSpec),
  PluginSpec: unrecorded(
    struct('runtime.PluginSpec', {
      Name: text,
      Remote: text,
      Disabled: flag,
      Env: unsimulated(named('environment', variables)),
    }),
  ),
  Resources: struct('swarm.ResourceRequirements', {
    Limits: struct('swarm.Limit', {
      NanoCPUs: named('CPU', cpus),
      MemoryBytes: named('memory', memory),
      Pids: since('1.41', int64),
    }),
    Reservations: RESOURCES,
    // −1 means no limit for swap, and the value of the image or the node for swappiness.
    SwapBytes: since('1.52', nullable(pointer(memory))),
    MemorySwappiness: since('1.52', nullable(pointer(int64))),
  }),
  RestartPolicy: named(
    'restart',
    nullable(
      struct('swarm.RestartPolicy', {
        Condition: oneOf('any', 'on-failure', 'none'),
        Delay: pointer(duration),
        MaxAttempts: pointer(uint64),
        Window: pointer(duration),
      }),
    ),
  ),
  Placement: unnamed(
    nullable(
      struct('swarm.Placement', {
        Constraints: named('constraint', list(textAbout('constraint'))),
        Preferences: list(
          struct('swarm.PlacementPreference', {
            Spread: struct('swarm.SpreadOver', { SpreadDescriptor: textAbout('spread') }),
          }),
        ),
        MaxReplicas: since('1.40', named('max replicas per node', uint64)),
        Platforms: named('platform', list(PLATFORM, 'OS', 'Architecture')),
      }),
    ),
  ),
  Networks: networks,
  LogDriver: nullable(DRIVER),
  ForceUpdate: uint64,
  Runtime: oneOf('container', 'plugin', 'attachment'),
  LeftOut: leftOut,
})

const updateConfig = nullable(
  struct('swarm.UpdateConfig', {
    Parallelism: uint64,
    Delay: duration,
    FailureAction: oneOf('pause', 'continue', 'rollback'),
    Monitor: duration,
    MaxFailureRatio: float32,
    Order: oneOf('stop-first', 'start-first'),
  }),
)

export const PORTS = named(
  'port',
  list(
    struct('swarm.PortConfig', {
      Name: text,
      Protocol: oneOf('tcp', 'udp', 'sctp'),
      TargetPort: uint32,
      PublishedPort: uint32,
      PublishMode: oneOf('ingress', 'host'),
    }),
    'TargetPort',
    'Protocol',
  ),
)

export const ENDPOINT_SPEC = struct('swarm.EndpointSpec', { Mode: oneOf('vip', 'dnsrr'), Ports: PORTS })

export const SERVICE_SPEC = struct('swarm.ServiceSpec', {
  Name: textAbout('service'),
  Labels: labels,
  TaskTemplate: unnamed(recordedAsKey(TASK_SPEC)),
  Mode: choice('swarm.ServiceMode', {
    Replicated: struct('swarm.ReplicatedService', { Replicas: namedAlone('replicas', pointer(uint64)) }),
    Global: struct('swarm.GlobalService', {}),
    ReplicatedJob: since(
      '1.41',
      struct('swarm.ReplicatedJob', { MaxConcurrent: pointer(uint64), TotalCompletions: pointer(uint64) }),
    ),
    GlobalJob: since('1.41', struct('swarm.GlobalJob', {})),
  }),
  UpdateConfig: named('update', updateConfig),
  RollbackConfig: named('rollback', updateConfig),
  Networks: networks,
  EndpointSpec: unnamed(nullable(ENDPOINT_SPEC)),
  LeftOut: leftOut,
})
