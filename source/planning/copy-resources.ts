import { isId, newRecord } from '../basics/objects.ts'
import type { SpecEdit } from '../operations/service-edit/merge-specs.ts'
import { DEFAULT_NETWORK_SETTINGS } from '../simulator/state/new-swarm.ts'
import type {
  LocalNetwork,
  Pool,
  StoredNetwork,
  StoredSecret,
  StoredService,
  StoredVolume,
} from '../simulator/state/objects.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { ApiNetwork } from '../swarm/api/network.ts'
import type { ApiSecret } from '../swarm/api/secret.ts'
import type { ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiTask } from '../swarm/api/task.ts'
import { NOT_RECORDED } from '../swarm/masking/masking.ts'
import { isRollbackState } from '../swarm/rules/update-states.ts'
import { asCount, asLabels, asList, asObject, asText } from '../swarm/snapshot/read-field.ts'
import { readClusterVolume } from '../swarm/snapshot/volume.ts'
import type { ExistingIds, ReadingClock } from './initial-swarm.ts'

/** Returns the networks of the swarm by ID, without the local networks of the engine. */
export function copyNetworks(apiNetworks: readonly ApiNetwork[], clock: ReadingClock): Record<string, StoredNetwork> {
  const networks = newRecord<StoredNetwork>()
  for (const entry of apiNetworks) {
    const network = asObject(entry)
    if (isId(network.Id) && network.Scope === 'swarm') networks[network.Id] = readNetwork(network.Id, network, clock)
  }
  return networks
}

/** Returns the networks of the engine that was read, by ID. */
export function copyLocalNetworks(
  apiNetworks: readonly ApiNetwork[],
  clock: ReadingClock,
): Record<string, LocalNetwork> {
  const networks = newRecord<LocalNetwork>()
  for (const entry of apiNetworks) {
    const { Id: id, Scope } = asObject(entry)
    if (!isId(id) || Scope !== 'local') continue
    const { createdAt, name, driver, labels, isInternal, isAttachable, isIpv6, ...rest } = readNetwork(id, entry, clock)
    const [options, pools] = [rest.driverOptions, rest.allocation?.pools ?? []]
    networks[id] = { id, createdAt, name, driver, labels, options, pools, isInternal, isAttachable, isIpv6 }
  }
  return networks
}

function readNetwork(id: string, apiNetwork: Partial<ApiNetwork>, clock: ReadingClock): StoredNetwork {
  const pools = asList(asObject(apiNetwork.IPAM).Config).map(readPool)
  const options = asLabels(apiNetwork.Options)
  return {
    id,
    version: 1,
    createdAt: clock.at(apiNetwork.Created),
    updatedAt: clock.at(apiNetwork.Created),
    name: asText(apiNetwork.Name),
    labels: asLabels(apiNetwork.Labels),
    driver: asText(apiNetwork.Driver),
    driverOptions: options,
    ipam: null,
    isIngress: apiNetwork.Ingress === true,
    isInternal: apiNetwork.Internal === true,
    isAttachable: apiNetwork.Attachable === true,
    isIpv6: false,
    isPredefined: false,
    // Without a subnet, the allocator chooses one.
    allocation: pools.length === 0 ? null : { options, pools },
    // The API shows the driver only after the allocation.
    ...(pools.length === 0 && apiNetwork.Driver === '' && { hasAllocationFailed: true }),
  }
}

function readPool(apiPool: object): Pool {
  const { Subnet, IPRange, Gateway } = asObject(apiPool as Readonly<Record<string, unknown>>)
  return { subnet: asText(Subnet), range: asText(IPRange), gateway: asText(Gateway) }
}

/** Returns secrets or configs by ID. The API returns no data of secrets, and a recording has none of configs either. */
export function copySecrets(apiSecrets: readonly ApiSecret[], clock: ReadingClock): Record<string, StoredSecret> {
  const secrets = newRecord<StoredSecret>()
  for (const entry of apiSecrets) {
    const secret = asObject(entry)
    const spec = asObject(secret.Spec)
    if (!isId(secret.ID)) continue
    secrets[secret.ID] = {
      id: secret.ID,
      version: asCount(asObject(secret.Version).Index),
      createdAt: clock.at(secret.CreatedAt),
      updatedAt: clock.at(secret.UpdatedAt),
      name: asText(spec.Name),
      labels: asLabels(spec.Labels),
      data: typeof spec.Data === 'string' && spec.Data !== NOT_RECORDED ? spec.Data : '',
      driver: null,
      templating: null,
    }
  }
  return secrets
}

export function copyClusterVolumes({ clusterVolumes }: ApiReading): Pick<Swarm, 'volumes' | 'hasUnknownVolumes'> {
  const volumes = newRecord<StoredVolume>()
  if (clusterVolumes === undefined) return { volumes, hasUnknownVolumes: true }
  for (const volume of clusterVolumes.map(readClusterVolume)) {
    if (isId(volume.id)) volumes[volume.id] = { ...NEW_OBJECT, ...volume }
  }
  return { volumes }
}

type ReferencedObjects = Pick<Swarm, 'networks' | 'secrets' | 'configs'>

/**
 * Creates the objects that services refer to, since a reading does not contain them. Removed objects are left out. The
 * networks never run out of addresses.
 */
export function copyReferencedObjects(
  services: Readonly<Record<string, StoredService>>,
  tasks: readonly ApiTask[],
  existingIds: ExistingIds | null,
): ReferencedObjects {
  const drivers = findNetworkDrivers(tasks)
  const removed = findRemovedIds(services, tasks, drivers, existingIds)
  const objects: ReferencedObjects = {
    networks: newRecord(),
    secrets: newRecord(),
    configs: newRecord(),
  }
  for (const { spec, previous } of Object.values(services)) {
    for (const { TaskTemplate } of previous === null ? [spec] : [spec, previous.spec]) {
      const { Secrets, Configs } = TaskTemplate?.ContainerSpec ?? {}
      for (const { Target = '' } of TaskTemplate?.Networks ?? []) {
        if (!removed.has(Target)) objects.networks[Target] = newNetwork(Target, drivers.get(Target) ?? '')
      }
      for (const { SecretID = '', SecretName = '' } of Secrets ?? [])
        if (!removed.has(SecretID)) objects.secrets[SecretID] = newSecret(SecretID, SecretName)
      for (const { ConfigID = '', ConfigName = '' } of Configs ?? [])
        if (!removed.has(ConfigID)) objects.configs[ConfigID] = newSecret(ConfigID, ConfigName)
    }
  }
  return objects
}

/** Adds the objects that only an edited spec refers to. They are presumed to exist. */
export function addReferencedObjects(objects: ReferencedObjects, { before, after }: SpecEdit): void {
  const known = new Set(referencesOf(before).map(({ id }) => id))
  for (const { kind, id, name } of referencesOf(after).filter(({ id }) => !known.has(id))) {
    if (kind === 'networks') objects.networks[id] ??= newNetwork(id, '')
    else objects[kind][id] ??= newSecret(id, name)
  }
}

/** Adds a secret or config that exists, although no spec refers to it. */
export function addSecretIfMissing(secrets: Record<string, StoredSecret>, name: string): void {
  if (!Object.values(secrets).some(secret => secret.name === name)) secrets[name] = newSecret(name, name)
}

/**
 * Returns the IDs of removed objects. Managers keep the objects that the spec of a service names. So only a previous
 * spec, or the spec of a service that was rolled back, can name a removed object. An object was removed if a task
 * failed without it, or if the list of its kind lacks it. Lists also lack the networks `host` and `bridge`, so a
 * missing network counts only if it was an overlay.
 */
function findRemovedIds(
  services: Readonly<Record<string, StoredService>>,
  tasks: readonly ApiTask[],
  drivers: ReadonlyMap<string, string>,
  existingIds: ExistingIds | null,
): ReadonlySet<string> {
  const allServices = Object.values(services)
  const keptIds = new Set(
    allServices.flatMap(service => (isRolledBack(service) ? [] : referencesOf(service.spec))).map(({ id }) => id),
  )
  const candidates = allServices
    .flatMap(service => [
      ...(service.previous === null ? [] : referencesOf(service.previous.spec)),
      ...(isRolledBack(service) ? referencesOf(service.spec) : []),
    ])
    .filter(({ id }) => !keptIds.has(id))
  const missingIds = new Set(
    tasks.flatMap(task => findMissingObjectId(asText(asObject(asObject(task).Status).Err)) ?? []),
  )
  const isUnlisted = ({ kind, id }: Reference): boolean =>
    existingIds?.[kind]?.includes(id) === false && (kind !== 'networks' || drivers.get(id) === 'overlay')
  return new Set(candidates.flatMap(object => (missingIds.has(object.id) || isUnlisted(object) ? object.id : [])))
}

/**
 * Reads the ID of the missing secret or config from the error of a task. A real engine reports it nowhere else. Returns
 * null for other errors.
 */
export function findMissingObjectId(error: string): string | null {
  return /unable to get (?:secret|config) from \w+ store: \w+ (\S+) not found$/.exec(error)?.[1] ?? null
}

const isRolledBack = ({ updateStatus }: StoredService): boolean => isRollbackState(updateStatus?.state)

type Reference = { readonly kind: keyof ExistingIds; readonly id: string; readonly name: string }

function referencesOf({ TaskTemplate }: ApiServiceSpec): readonly Reference[] {
  const { Secrets, Configs } = TaskTemplate?.ContainerSpec ?? {}
  return [
    ...(TaskTemplate?.Networks ?? []).map(
      ({ Target = '' }) => ({ kind: 'networks', id: Target, name: Target }) as const,
    ),
    ...(Secrets ?? []).map(
      ({ SecretID = '', SecretName = '' }) => ({ kind: 'secrets', id: SecretID, name: SecretName }) as const,
    ),
    ...(Configs ?? []).map(
      ({ ConfigID = '', ConfigName = '' }) => ({ kind: 'configs', id: ConfigID, name: ConfigName }) as const,
    ),
  ]
}

/** Reads the drivers of networks from the tasks, by network ID. A network without a known driver needs no plugin. */
function findNetworkDrivers(tasks: readonly ApiTask[]): ReadonlyMap<string, string> {
  const drivers = new Map<string, string>()
  for (const task of tasks as readonly ApiTaskWithNetworks[]) {
    for (const attachment of asList(asObject(task).NetworksAttachments)) {
      const { ID, Spec, DriverState } = asObject(asObject(attachment).Network)
      const driver = asText(asObject(asObject(Spec).DriverConfiguration).Name) || asText(asObject(DriverState).Name)
      if (driver !== '') drivers.set(asText(ID), driver)
    }
  }
  return drivers
}

type ApiTaskWithNetworks = {
  readonly NetworksAttachments?: readonly {
    readonly Network?: {
      readonly ID?: string
      readonly Spec?: { readonly DriverConfiguration?: { readonly Name?: string } }
      readonly DriverState?: { readonly Name?: string }
    }
  }[]
}

const NEW_OBJECT = { version: 1, createdAt: 0, updatedAt: 0 }

/** Without an address pool, so that a task always gets an address. */
function newNetwork(id: string, driver: string): StoredNetwork {
  return {
    ...NEW_OBJECT,
    ...DEFAULT_NETWORK_SETTINGS,
    id,
    name: id,
    driver,
    isPredefined: true,
    allocation: null,
  }
}

function newSecret(id: string, name: string): StoredSecret {
  return { ...NEW_OBJECT, id, name, labels: {}, data: '', driver: null, templating: null }
}
