import { ENDPOINT_SPEC, GENERIC_RESOURCES, PORTS, SERVICE_SPEC } from '../../swarm/api/service-spec.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import { TASK_STATES } from '../../swarm/rules/task-states.ts'
import { keepKnownSystem, replaceArchitecture, replaceDriver, replaceOperatingSystem } from './known-values.ts'
import { labelsRule, replaceLabelName, replaceLabelValue } from './labels.ts'
import type { NameReplacer, StackObjectKind } from './names.ts'
import {
  keepFlag,
  keepNumber,
  keepTime,
  keepVersion,
  keepWord,
  type Replacers,
  type Rule,
  replaceEntries,
  replaceFields,
  replaceList,
  replaceText,
} from './rules.ts'
import {
  createFieldRules,
  driverNameRule,
  leftOutRule,
  platformRule,
  replaceVolume,
  resourcesRule,
} from './spec-rules.ts'

/*
 * The fields of the engine's objects that a scrubbed copy contains. All others are left out.
 */

export function infoRule(replacers: Replacers): Rule {
  const { names, replaceSentences } = replacers
  return replaceFields({
    Name: replaceText(names.replaceNode),
    SystemTime: keepTime,
    ServerVersion: keepVersion,
    Labels: replaceList(engineLabelRule(replacers)),
    NCPU: keepNumber,
    MemTotal: keepNumber,
    MemoryLimit: keepFlag,
    OperatingSystem: replaceText(keepKnownSystem),
    OSType: replaceText(value => replaceOperatingSystem(names, value)),
    Architecture: replaceText(value => replaceArchitecture(names, value)),
    Swarm: replaceFields({
      NodeID: replaceText(id => names.ids.replace('node', id)),
      NodeAddr: replaceText(names.replaceAddress),
      LocalNodeState: keepWord('inactive', 'pending', 'active', 'error', 'locked'),
      ControlAvailable: keepFlag,
      Error: replaceText(replaceSentences),
      RemoteManagers: replaceList(
        replaceFields({
          NodeID: replaceText(id => names.ids.replace('node', id)),
          Addr: replaceText(names.replaceAddress),
        }),
      ),
      Nodes: keepNumber,
      Managers: keepNumber,
      Cluster: clusterRule(replacers),
    }),
  })
}

/** Replaces labels in the format `zone=a`. */
const engineLabelRule =
  ({ names }: Replacers): Rule =>
  value => {
    if (typeof value !== 'string') return undefined
    const [key = ''] = value.split('=', 1)
    const name = replaceLabelName(names, key)
    return name === '' ? undefined : `${name}=${replaceLabelValue(names, key, value.slice(key.length + 1))}`
  }

export const versionRule = ({ names }: Replacers): Rule =>
  replaceFields({
    Version: keepVersion,
    ApiVersion: keepVersion,
    MinAPIVersion: keepVersion,
    Os: replaceText(value => replaceOperatingSystem(names, value)),
    Arch: replaceText(value => replaceArchitecture(names, value)),
  })

export function clusterRule({ names, replaceCertificates }: Replacers): Rule {
  return replaceFields({
    ID: replaceText(id => names.ids.replace('clus', id)),
    Version: objectVersion,
    CreatedAt: keepTime,
    UpdatedAt: keepTime,
    Spec: replaceFields({
      Name: replaceText(name => (name === 'default' || name === '' ? name : 'cluster')),
      Labels: labelsRule(names),
      Orchestration: replaceFields({ TaskHistoryRetentionLimit: keepNumber }),
      Raft: replaceFields({
        ElectionTick: keepNumber,
        HeartbeatTick: keepNumber,
        SnapshotInterval: keepNumber,
        KeepOldSnapshots: keepNumber,
        LogEntriesForSlowFollowers: keepNumber,
      }),
      Dispatcher: replaceFields({ HeartbeatPeriod: keepNumber }),
      CAConfig: replaceFields({
        NodeCertExpiry: keepNumber,
        ForceRotate: keepNumber,
        ExternalCAs: replaceList(replaceFields({ Protocol: keepWord('cfssl'), URL: replaceText(names.replaceHost) })),
      }),
      EncryptionConfig: replaceFields({ AutoLockManagers: keepFlag }),
    }),
    TLSInfo: replaceFields({
      TrustRoot: replaceText(replaceCertificates),
      CertIssuerSubject: keepWord(DEFAULT_ISSUER),
    }),
    RootRotationInProgress: keepFlag,
    DefaultAddrPool: replaceList(replaceText(names.replaceAddress)),
    SubnetSize: keepNumber,
    DataPathPort: keepNumber,
  })
}

export function nodeRule({ names, replaceSentences, replaceCertificates }: Replacers): Rule {
  return replaceFields({
    ID: replaceText(id => names.ids.replace('node', id)),
    Version: objectVersion,
    CreatedAt: keepTime,
    UpdatedAt: keepTime,
    Spec: replaceFields({
      Labels: labelsRule(names),
      Role: keepWord('worker', 'manager'),
      Availability: keepWord('active', 'pause', 'drain'),
    }),
    Description: replaceFields({
      Hostname: replaceText(names.replaceNode),
      Platform: platformRule(names),
      Resources: resourcesRule(names),
      Engine: replaceFields({
        EngineVersion: keepVersion,
        Labels: labelsRule(names),
        Plugins: replaceList(
          replaceFields({
            Type: keepWord('Volume', 'Network', 'Log', 'Authorization', 'IPAM'),
            Name: replaceText(name => replaceDriver(names, name)),
          }),
        ),
      }),
      TLSInfo: replaceFields({
        TrustRoot: replaceText(replaceCertificates),
        CertIssuerSubject: keepWord(DEFAULT_ISSUER),
        CertIssuerPublicKey: replaceText(key => names.ids.replace('item', key)),
      }),
      CSIInfo: replaceList(
        replaceFields({
          PluginName: replaceText(name => replaceDriver(names, name)),
          AccessibleTopology: topologyRule(names),
        }),
      ),
    }),
    Status: replaceFields({
      State: keepWord('unknown', 'down', 'ready', 'disconnected'),
      Message: replaceText(replaceSentences),
      Addr: replaceText(names.replaceAddress),
    }),
    ManagerStatus: replaceFields({
      Leader: keepFlag,
      Reachability: keepWord('unknown', 'unreachable', 'reachable'),
      Addr: replaceText(names.replaceAddress),
    }),
  })
}

export function serviceRule({ names, replaceSentences, specKey }: ReplacersWithSpecKeys): Rule {
  const spec = replaceFields({
    ...createFieldRules(names, SERVICE_SPEC.fields),
    TaskTemplate: replaceText(specKey),
    LeftOut: leftOutRule,
  })
  return replaceFields({
    ID: replaceText(id => names.ids.replace('serv', id)),
    Version: objectVersion,
    CreatedAt: keepTime,
    UpdatedAt: keepTime,
    Spec: spec,
    PreviousSpec: spec,
    Endpoint: replaceFields({
      ...createFieldRules(names, { Spec: ENDPOINT_SPEC, Ports: PORTS }),
      VirtualIPs: replaceList(
        replaceFields({
          NetworkID: replaceText(id => names.ids.replace('netw', id)),
          Addr: replaceText(names.replaceAddress),
        }),
      ),
    }),
    UpdateStatus: replaceFields({
      State: keepWord('updating', 'paused', 'completed', 'rollback_started', 'rollback_paused', 'rollback_completed'),
      StartedAt: keepTime,
      CompletedAt: keepTime,
      Message: replaceText(replaceSentences),
    }),
    ServiceStatus: replaceFields({ RunningTasks: keepNumber, DesiredTasks: keepNumber, CompletedTasks: keepNumber }),
    JobStatus: replaceFields({ JobIteration: objectVersion, LastExecution: keepTime }),
  })
}

export function taskRule({ names, replaceSentences, specKey }: ReplacersWithSpecKeys): Rule {
  const state = keepWord(...TASK_STATES)
  return replaceFields({
    ID: replaceText(id => names.ids.replace('task', id)),
    Version: objectVersion,
    CreatedAt: keepTime,
    UpdatedAt: keepTime,
    Labels: labelsRule(names),
    Spec: replaceText(specKey),
    ServiceID: replaceText(id => names.ids.replace('serv', id)),
    Slot: keepNumber,
    NodeID: replaceText(id => names.ids.replace('node', id)),
    Status: replaceFields({
      Timestamp: keepTime,
      State: state,
      Message: replaceText(replaceSentences),
      Err: replaceText(replaceSentences),
      ContainerStatus: replaceFields({ ContainerID: replaceText(names.replaceContainerId), ExitCode: keepNumber }),
      PortStatus: replaceFields(createFieldRules(names, { Ports: PORTS })),
    }),
    DesiredState: state,
    ...createFieldRules(names, { GenericResources: GENERIC_RESOURCES }),
    JobIteration: objectVersion,
    NetworksAttachments: replaceList(
      replaceFields({
        Network: replaceFields({
          ID: replaceText(id => names.ids.replace('netw', id)),
          DriverState: replaceFields({ Name: replaceText(name => replaceDriver(names, name)) }),
        }),
        Addresses: replaceList(replaceText(names.replaceAddress)),
      }),
    ),
    Volumes: replaceList(
      replaceFields({
        ID: replaceText(id => names.ids.replace('volu', id)),
        Source: replaceText(source => replaceVolume(names, source)),
        Target: replaceText(names.replacePath),
      }),
    ),
  })
}

/** `specKey`: replaces the key of a task template. A recording has such keys instead of the templates. */
type ReplacersWithSpecKeys = Replacers & { readonly specKey: (key: string) => string }

export function networkRule({ names }: Replacers): Rule {
  return replaceFields({
    Name: replaceText(name => names.replaceName('network', name)),
    Id: replaceText(id => names.ids.replace('netw', id)),
    Created: keepTime,
    Scope: keepWord('swarm', 'local', 'global'),
    Driver: replaceText(name => replaceDriver(names, name)),
    EnableIPv6: keepFlag,
    IPAM: replaceFields({
      Driver: replaceText(name => replaceDriver(names, name)),
      Config: replaceList(
        replaceFields({
          Subnet: replaceText(names.replaceAddress),
          IPRange: replaceText(names.replaceAddress),
          Gateway: replaceText(names.replaceAddress),
        }),
      ),
    }),
    Status: replaceFields({
      IPAM: replaceFields({
        Subnets: replaceEntries(names.replaceAddress, () =>
          replaceFields({ IPsInUse: keepNumber, DynamicIPsAvailable: keepNumber }),
        ),
      }),
    }),
    Internal: keepFlag,
    Attachable: keepFlag,
    Ingress: keepFlag,
    ConfigOnly: keepFlag,
    Options: replaceEntries(
      name => (KNOWN_OPTIONS.has(name) ? name : ''),
      () => optionValue,
    ),
    Labels: labelsRule(names),
  })
}

const KNOWN_OPTIONS: ReadonlySet<string> = new Set([
  'encrypted',
  'com.docker.network.driver.overlay.vxlanid_list',
  'com.docker.network.driver.mtu',
])
const optionValue: Rule = value =>
  typeof value === 'string' ? /^(?:|0|1|f|t|true|false|\d{1,8}(?:,\d{1,8}){0,9})$/i.exec(value)?.[0] : undefined

export function volumeRule({ names }: Replacers): Rule {
  return replaceFields({
    Name: replaceText(name => names.replaceName('volume', name)),
    Driver: replaceText(name => replaceDriver(names, name)),
    Mountpoint: replaceText(names.replacePath),
    CreatedAt: keepTime,
    Scope: keepWord('local', 'global'),
    Labels: labelsRule(names),
    ClusterVolume: replaceFields({
      ID: replaceText(id => names.ids.replace('volu', id)),
      Spec: replaceFields({
        Group: replaceText(group => names.replaceOther('group', group)),
        AccessMode: replaceFields({
          Scope: keepWord('single', 'multi'),
          Sharing: keepWord('none', 'readonly', 'onewriter', 'all'),
        }),
        Availability: keepWord('active', 'pause', 'drain'),
      }),
      Info: replaceFields({ VolumeID: keepWord(NOT_RECORDED), AccessibleTopology: replaceList(topologyRule(names)) }),
    }),
  })
}

const topologyRule = (names: NameReplacer): Rule =>
  replaceFields({
    Segments: replaceEntries(
      name => names.replaceOther('segment', name),
      () => replaceText(value => names.replaceOther('place', value)),
    ),
  })

export function secretRule({ names }: Replacers, kind: StackObjectKind & ('secret' | 'config')): Rule {
  return replaceFields({
    ID: replaceText(id => names.ids.replace(kind === 'secret' ? 'secr' : 'conf', id)),
    Version: objectVersion,
    CreatedAt: keepTime,
    UpdatedAt: keepTime,
    Spec: replaceFields({
      Name: replaceText(name => names.replaceName(kind, name)),
      Labels: labelsRule(names),
      Driver: driverNameRule(names),
      Templating: driverNameRule(names),
    }),
  })
}

const objectVersion: Rule = replaceFields({ Index: keepNumber })

/** `swarm-ca` in DER, the issuer name of the root certificates that Swarm creates. */
const DEFAULT_ISSUER = 'MBMxETAPBgNVBAMTCHN3YXJtLWNh'
