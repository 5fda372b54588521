import {
  ENDPOINT_SPEC,
  GENERIC_RESOURCES,
  PORTS,
  RESOURCES,
  SERVICE_SPEC,
  TASK_SPEC,
} from '../swarm/api/service-spec.ts'
import {
  entriesOf,
  type FieldRecorder,
  fieldsOf,
  listOf,
  recorderOf,
  recordFlag,
  recordHiddenText,
  recordLabelText,
  recordNumber,
  recordSettings,
  recordText,
} from './field-recorders.ts'

/*
 * The recorded fields of an engine's answers, by their names in the API: those that screens show. The fields of a
 * service's spec are in `service-spec.ts`. Other fields are not recorded, and neither are those of a later version of
 * the API.
 */

const version = fieldsOf({ Index: recordNumber })
const texts = listOf(recordText)
const topology = fieldsOf({ Segments: recordSettings })

const cluster = fieldsOf({
  ID: recordText,
  Version: version,
  CreatedAt: recordText,
  UpdatedAt: recordText,
  Spec: fieldsOf({
    Name: recordText,
    Labels: recordSettings,
    Orchestration: fieldsOf({ TaskHistoryRetentionLimit: recordNumber }),
    Raft: fieldsOf({
      ElectionTick: recordNumber,
      HeartbeatTick: recordNumber,
      SnapshotInterval: recordNumber,
      KeepOldSnapshots: recordNumber,
      LogEntriesForSlowFollowers: recordNumber,
    }),
    Dispatcher: fieldsOf({ HeartbeatPeriod: recordNumber }),
    CAConfig: fieldsOf({
      NodeCertExpiry: recordNumber,
      ForceRotate: recordNumber,
      ExternalCAs: listOf(fieldsOf({ Protocol: recordText, URL: recordText })),
    }),
    TaskDefaults: fieldsOf({ LogDriver: fieldsOf({ Name: recordText, Options: recordSettings }) }),
    EncryptionConfig: fieldsOf({ AutoLockManagers: recordFlag }),
  }),
  // The certificate is public. Engines do not answer with its key.
  TLSInfo: fieldsOf({ TrustRoot: recordText, CertIssuerSubject: recordText }),
  RootRotationInProgress: recordFlag,
  DefaultAddrPool: texts,
  SubnetSize: recordNumber,
  DataPathPort: recordNumber,
})

const info = fieldsOf({
  ID: recordText,
  Name: recordText,
  SystemTime: recordText,
  ServerVersion: recordText,
  Labels: listOf(recordLabelText),
  NCPU: recordNumber,
  MemTotal: recordNumber,
  MemoryLimit: recordFlag,
  OperatingSystem: recordText,
  OSType: recordText,
  Architecture: recordText,
  Swarm: fieldsOf({
    NodeID: recordText,
    NodeAddr: recordText,
    LocalNodeState: recordText,
    ControlAvailable: recordFlag,
    Error: recordText,
    RemoteManagers: listOf(fieldsOf({ NodeID: recordText, Addr: recordText })),
    Nodes: recordNumber,
    Managers: recordNumber,
    Cluster: cluster,
    Warnings: listOf(recordText),
  }),
  Warnings: listOf(recordText),
})

const engineVersion = fieldsOf({
  Version: recordText,
  ApiVersion: recordText,
  MinAPIVersion: recordText,
  Os: recordText,
  Arch: recordText,
})

const node = fieldsOf({
  ID: recordText,
  Version: version,
  CreatedAt: recordText,
  UpdatedAt: recordText,
  Spec: fieldsOf({ Name: recordText, Labels: recordSettings, Role: recordText, Availability: recordText }),
  Description: fieldsOf({
    Hostname: recordText,
    Platform: fieldsOf({ Architecture: recordText, OS: recordText }),
    Resources: recorderOf(RESOURCES),
    Engine: fieldsOf({
      EngineVersion: recordText,
      Labels: recordSettings,
      Plugins: listOf(fieldsOf({ Type: recordText, Name: recordText })),
    }),
    TLSInfo: fieldsOf({ CertIssuerSubject: recordText, CertIssuerPublicKey: recordText }),
    CSIInfo: listOf(fieldsOf({ PluginName: recordText, AccessibleTopology: topology })),
  }),
  Status: fieldsOf({ State: recordText, Message: recordText, Addr: recordText }),
  ManagerStatus: fieldsOf({ Leader: recordFlag, Reachability: recordText, Addr: recordText }),
})

const { TaskTemplate: _, ...fieldsWithoutTemplate } = SERVICE_SPEC.fields

const jobIteration = fieldsOf({ Index: recordNumber })

/** Without `Spec` and `PreviousSpec`, which `serviceSpec` records. */
const service = fieldsOf({
  ID: recordText,
  Version: version,
  CreatedAt: recordText,
  UpdatedAt: recordText,
  Endpoint: fieldsOf({
    Spec: recorderOf(ENDPOINT_SPEC),
    Ports: recorderOf(PORTS),
    VirtualIPs: listOf(fieldsOf({ NetworkID: recordText, Addr: recordText })),
  }),
  UpdateStatus: fieldsOf({ State: recordText, StartedAt: recordText, CompletedAt: recordText, Message: recordText }),
  ServiceStatus: fieldsOf({ RunningTasks: recordNumber, DesiredTasks: recordNumber, CompletedTasks: recordNumber }),
  JobStatus: fieldsOf({ JobIteration: jobIteration, LastExecution: recordText }),
})

/** Without `Spec`, which `taskTemplate` records. */
const task = fieldsOf({
  ID: recordText,
  Version: version,
  CreatedAt: recordText,
  UpdatedAt: recordText,
  Labels: recordSettings,
  ServiceID: recordText,
  Slot: recordNumber,
  NodeID: recordText,
  Status: fieldsOf({
    Timestamp: recordText,
    State: recordText,
    Message: recordText,
    Err: recordText,
    ContainerStatus: fieldsOf({ ContainerID: recordText, PID: recordNumber, ExitCode: recordNumber }),
    PortStatus: fieldsOf({ Ports: recorderOf(PORTS) }),
  }),
  DesiredState: recordText,
  GenericResources: recorderOf(GENERIC_RESOURCES),
  JobIteration: jobIteration,
  NetworksAttachments: listOf(
    fieldsOf({ Network: fieldsOf({ ID: recordText, DriverState: fieldsOf({ Name: recordText }) }), Addresses: texts }),
  ),
  Volumes: listOf(fieldsOf({ ID: recordText, Source: recordText, Target: recordText })),
})

const network = fieldsOf({
  Id: recordText,
  Name: recordText,
  Created: recordText,
  Scope: recordText,
  Driver: recordText,
  EnableIPv6: recordFlag,
  IPAM: fieldsOf({
    Driver: recordText,
    Config: listOf(fieldsOf({ Subnet: recordText, IPRange: recordText, Gateway: recordText })),
  }),
  Status: fieldsOf({
    IPAM: fieldsOf({ Subnets: entriesOf(fieldsOf({ IPsInUse: recordNumber, DynamicIPsAvailable: recordNumber })) }),
  }),
  Internal: recordFlag,
  Attachable: recordFlag,
  Ingress: recordFlag,
  ConfigOnly: recordFlag,
  Options: recordSettings,
  Labels: recordSettings,
})

const volume = fieldsOf({
  Name: recordText,
  Driver: recordText,
  Mountpoint: recordText,
  CreatedAt: recordText,
  Scope: recordText,
  Options: recordSettings,
  Labels: recordSettings,
  ClusterVolume: fieldsOf({
    ID: recordText,
    Spec: fieldsOf({
      Group: recordText,
      AccessMode: fieldsOf({ Scope: recordText, Sharing: recordText }),
      Availability: recordText,
    }),
    Info: fieldsOf({ VolumeID: recordHiddenText, AccessibleTopology: listOf(topology) }),
  }),
})

/** A secret or a config. */
const secret = fieldsOf({
  ID: recordText,
  Version: version,
  CreatedAt: recordText,
  UpdatedAt: recordText,
  Spec: fieldsOf({
    Name: recordText,
    Labels: recordSettings,
    Data: recordHiddenText,
    Driver: fieldsOf({ Name: recordText }),
    Templating: fieldsOf({ Name: recordText }),
  }),
})

export const RECORDERS = {
  info,
  version: engineVersion,
  node,
  service,
  /** Without the task template, which is recorded only once for a service and its tasks. */
  serviceSpec: recorderOf({ ...SERVICE_SPEC, fields: fieldsWithoutTemplate }),
  task,
  taskTemplate: recorderOf(TASK_SPEC),
  swarm: cluster,
  network,
  volume,
  secret,
  config: secret,
} satisfies Readonly<Record<string, FieldRecorder>>
