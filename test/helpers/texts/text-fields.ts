/**
 * All text fields of the Engine API, by path. `[]`: an element of a list, `*`: a name that users choose.
 * Source: moby/moby api/docs/v1.52.yaml (definitions), and additional fields that engines send
 */

const CONTAINER = `
  Image Labels.* Command[] Args[] Hostname Env[] Dir User Groups[] StopSignal Hosts[] CapabilityAdd[] CapabilityDrop[]
  Sysctls.* Ulimits[].Name Isolation Healthcheck.Test[] HealthCheck.Test[]
  Privileges.CredentialSpec.Config Privileges.CredentialSpec.File Privileges.CredentialSpec.Registry
  Privileges.SELinuxContext.User Privileges.SELinuxContext.Role Privileges.SELinuxContext.Type
  Privileges.SELinuxContext.Level Privileges.Seccomp.Mode Privileges.Seccomp.Profile Privileges.AppArmor.Mode
  Mounts[].Target Mounts[].Source Mounts[].Type Mounts[].Consistency Mounts[].BindOptions.Propagation
  Mounts[].VolumeOptions.Labels.* Mounts[].VolumeOptions.Subpath Mounts[].VolumeOptions.DriverConfig.Name
  Mounts[].VolumeOptions.DriverConfig.Options.* Mounts[].ImageOptions.Subpath Mounts[].TmpfsOptions.Options[][]
  DNSConfig.Nameservers[] DNSConfig.Search[] DNSConfig.Options[]
  Secrets[].SecretID Secrets[].SecretName Secrets[].File.Name Secrets[].File.UID Secrets[].File.GID
  Configs[].ConfigID Configs[].ConfigName Configs[].File.Name Configs[].File.UID Configs[].File.GID`
const GENERIC = 'NamedResourceSpec.Kind NamedResourceSpec.Value DiscreteResourceSpec.Kind'
const DRIVER = 'Name Options.*'
const ATTACHMENT = 'Target Aliases[] DriverOpts.*'
const PORT = 'Name Protocol PublishMode'
const TEMPLATE = `
  ${under('ContainerSpec', CONTAINER)} PluginSpec.Name PluginSpec.Remote PluginSpec.Env[]
  PluginSpec.PluginPrivilege[].Name PluginSpec.PluginPrivilege[].Description PluginSpec.PluginPrivilege[].Value[]
  NetworkAttachmentSpec.ContainerID ${under('Resources.Reservations.GenericResources[]', GENERIC)}
  RestartPolicy.Condition Placement.Constraints[] Placement.Preferences[].Spread.SpreadDescriptor
  Placement.Platforms[].Architecture Placement.Platforms[].OS Runtime ${under('Networks[]', ATTACHMENT)}
  ${under('LogDriver', DRIVER)}`
const SERVICE = `
  Name Labels.* ${under('TaskTemplate', TEMPLATE)} UpdateConfig.FailureAction UpdateConfig.Order
  RollbackConfig.FailureAction RollbackConfig.Order ${under('Networks[]', ATTACHMENT)}
  EndpointSpec.Mode ${under('EndpointSpec.Ports[]', PORT)}`
const TIMES = 'CreatedAt UpdatedAt'
const IPAM = 'Driver Options.* Config[].Subnet Config[].IPRange Config[].Gateway Config[].AuxiliaryAddresses.*'
const SWARM = `
  ID ${TIMES} Spec.Name Spec.Labels.* Spec.CAConfig.ExternalCAs[].Protocol Spec.CAConfig.ExternalCAs[].URL
  Spec.CAConfig.ExternalCAs[].Options.* Spec.CAConfig.ExternalCAs[].CACert Spec.CAConfig.SigningCACert
  Spec.CAConfig.SigningCAKey ${under('Spec.TaskDefaults.LogDriver', DRIVER)} TLSInfo.TrustRoot
  TLSInfo.CertIssuerSubject TLSInfo.CertIssuerPublicKey DefaultAddrPool[] JoinTokens.Worker JoinTokens.Manager`
const NETWORK = `
  Name Id Created Scope Driver ${under('IPAM', IPAM)} ConfigFrom.Network Options.* Labels.* Peers[].Name Peers[].IP
  Containers.*.Name Containers.*.EndpointID Containers.*.IPv4Address`

export const TEXT_FIELDS = {
  info: `
    ID Name ServerVersion SystemTime OperatingSystem OSVersion OSType Architecture KernelVersion Driver DriverStatus[][]
    DockerRootDir HttpProxy HttpsProxy NoProxy Labels[] Warnings[] SecurityOptions[] ProductLicense
    RegistryConfig.Mirrors[] RegistryConfig.IndexConfigs.*.Name Runtimes.*.path Runtimes.*.runtimeArgs[]
    Swarm.NodeID Swarm.NodeAddr Swarm.LocalNodeState Swarm.Error Swarm.RemoteManagers[].NodeID
    Swarm.RemoteManagers[].Addr ${under('Swarm.Cluster', SWARM)}`,
  version: 'Platform.Name Components[].Name Version ApiVersion MinAPIVersion GitCommit GoVersion Os Arch KernelVersion',
  swarm: SWARM,
  node: `
    ID ${TIMES} Spec.Name Spec.Labels.* Spec.Role Spec.Availability Description.Hostname
    Description.Platform.Architecture Description.Platform.OS ${under('Description.Resources.GenericResources[]', GENERIC)}
    Description.Engine.EngineVersion Description.Engine.Labels.* Description.Engine.Plugins[].Type
    Description.Engine.Plugins[].Name Description.TLSInfo.TrustRoot Description.TLSInfo.CertIssuerSubject
    Description.TLSInfo.CertIssuerPublicKey Status.State Status.Message Status.Addr ManagerStatus.Reachability
    ManagerStatus.Addr`,
  service: `
    ID ${TIMES} ${under('Spec', SERVICE)} ${under('PreviousSpec', SERVICE)} Endpoint.Spec.Mode
    ${under('Endpoint.Spec.Ports[]', PORT)} ${under('Endpoint.Ports[]', PORT)} Endpoint.VirtualIPs[].NetworkID
    Endpoint.VirtualIPs[].Addr UpdateStatus.State UpdateStatus.StartedAt UpdateStatus.CompletedAt UpdateStatus.Message
    JobStatus.LastExecution`,
  task: `
    ID ${TIMES} Name Labels.* ${under('Spec', TEMPLATE)} ServiceID NodeID ${under('GenericResources[]', GENERIC)}
    ${under('AssignedGenericResources[]', GENERIC)} Status.Timestamp Status.State Status.Message Status.Err
    Status.ContainerStatus.ContainerID ${under('Status.PortStatus.Ports[]', PORT)} DesiredState
    ${under('NetworksAttachments[].Network', NETWORK)} NetworksAttachments[].Network.ID
    NetworksAttachments[].Network.Spec.Name NetworksAttachments[].Network.DriverState.Name
    NetworksAttachments[].Addresses[]`,
  network: NETWORK,
  volume: `Name Driver Mountpoint CreatedAt Scope Labels.* Options.* Status.*`,
  secret: `ID ${TIMES} Spec.Name Spec.Labels.* Spec.Data ${under('Spec.Driver', DRIVER)} ${under('Spec.Templating', DRIVER)}`,
  config: `ID ${TIMES} Spec.Name Spec.Labels.* Spec.Data ${under('Spec.Templating', DRIVER)}`,
} as const

function under(path: string, fields: string): string {
  return wordsOf(fields)
    .map(field => `${path}.${field}`)
    .join(' ')
}

function wordsOf(fields: string): readonly string[] {
  return fields.trim().split(/\s+/)
}

/** Creates an object with a text in each field. Fields for which `textAt` returns `null` are left out. */
export function fillTexts(kind: keyof typeof TEXT_FIELDS, textAt: (path: string) => string | null): Holder {
  const object: Holder = {}
  for (const path of wordsOf(TEXT_FIELDS[kind])) {
    const text = textAt(path)
    if (text === null) continue
    const parts = path.split(/\.|(?=\[\])/)
    put(object, parts, text)
    if (path.endsWith('*')) put(object, [...parts.slice(0, -1), text], '1')
  }
  return object
}

type Holder = { [name: string]: unknown }

function put(holder: Holder, [part = '', ...rest]: readonly string[], text: string): void {
  const name = { '[]': '0', '*': 'app.note' }[part] ?? part
  if (rest.length === 0) {
    holder[name] = text
    return
  }
  holder[name] ??= rest[0] === '[]' ? [] : {}
  put(holder[name] as Holder, rest, text)
}
