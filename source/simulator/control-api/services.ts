import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { LeftOut } from '../../swarm/rules/left-out.ts'
import { type Answer, granted, refused, refusedBySwarm } from '../state/answer.ts'
import { hasJobMode, type StoredService } from '../state/objects.ts'
import { drawUnusedName } from '../state/random-name.ts'
import { type ChangedFields, transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { takeObjectId, type World } from '../state/world.ts'
import {
  checkIngressNetwork,
  checkModeAndName,
  checkNetworksAndPorts,
  checkSecretsAndConfigs,
  checkServiceSpec,
  checkSwap,
} from './check-service.ts'
import { convertServiceSpec, resolveNetworks } from './convert-service.ts'
import { findService } from './find.ts'

/*
 * Source: moby/swarmkit manager/controlapi/service.go, moby/moby daemon/cluster/{services,convert/service}.go
 */

type ServiceOptions = {
  /** Names of the engine's own networks. Services cannot use them, and the error says so. */
  readonly localNetworks?: readonly string[]
  /** Credentials for pulling the image, or `''`. */
  readonly registryAuth?: string
  /** In a copy of a real swarm, the settings that the simulator does not support. Omitted: an update keeps them. */
  readonly leftOut?: LeftOut | undefined
}

type UpdateOptions = ServiceOptions & {
  /** `previous` restores the previous spec instead of storing the one in the body. */
  readonly rollback?: string
  /** Only checked: without new credentials in the request, the service always keeps its current ones. */
  readonly registryAuthFrom?: string
}

/** Returns the ID of the new service. */
export function createStoredService(
  world: World,
  swarm: Swarm,
  body: ApiServiceSpec,
  { localNetworks = [], registryAuth = '', leftOut }: ServiceOptions = {},
): Answer<string> {
  const prepared = prepareSpec(swarm, body, localNetworks)
  if (!prepared.ok) return prepared
  const refusal = findFirstRefusal(
    () => checkServiceSpec(prepared.value),
    () => checkNetworksAndPorts(swarm, prepared.value, ''),
    () => checkIngressNetwork(swarm, prepared.value),
    () => checkSecretsAndConfigs(swarm, prepared.value),
    () => checkNameUnused(swarm, prepared.value.Name ?? ''),
  )
  if (refusal !== null) return refusal

  const spec =
    prepared.value.Name === ''
      ? { ...prepared.value, Name: drawUnusedName(world.random, name => isNameTaken(swarm, name)) }
      : prepared.value
  const id = takeObjectId(world)
  transact(world, swarm, transaction =>
    transaction.createService({
      id,
      spec: withLeftOut(spec, leftOut),
      specVersion: 0,
      previous: null,
      updateStatus: null,
      ...(registryAuth !== '' && { registryAuth }),
      job: hasJobMode({ spec }) ? { iteration: 0, lastExecution: world.now } : null,
      ports: [],
      virtualIps: [],
    }),
  )
  return granted(id)
}

/** Replaces a service's spec, or restores the previous one. `version` must be the service's current version. */
export function updateStoredService(
  world: World,
  swarm: Swarm,
  idOrName: string,
  version: number,
  body: ApiServiceSpec,
  options: UpdateOptions,
): Answer<null> {
  const prepared = prepareSpec(swarm, body, options.localNetworks ?? [])
  if (!prepared.ok) return prepared
  const spec = prepared.value
  const found = findService(swarm, idOrName)
  if (!found.ok) return found
  const service = found.value
  const isRollback = options.rollback === 'previous'
  const refusal = findFirstRefusal(
    () => checkOptions(service, options),
    () => checkServiceSpec(spec, service.spec),
    () => checkNetworksAndPorts(swarm, spec, service.id),
    () => checkSecretsAndConfigs(swarm, spec),
    () => checkModeAndName(service, spec),
    () => checkPreviousSpec(service, isRollback),
    () => checkIngressNetwork(swarm, isRollback ? (service.previous?.spec ?? spec) : spec),
    () => checkVersion(service, version),
  )
  if (refusal !== null) return refusal

  transact(world, swarm, transaction =>
    transaction.updateService(service.id, {
      ...(isRollback ? restorePreviousSpec(world, service) : replaceSpec(service, spec, version, options.leftOut)),
      ...(options.registryAuth && { registryAuth: options.registryAuth }),
      ...(service.job !== null && { job: { iteration: service.job.iteration + 1, lastExecution: world.now } }),
    }),
  )
  return granted(null)
}

/** Removes the service at once. Its tasks are stopped and removed afterwards. */
export function removeStoredService(world: World, swarm: Swarm, idOrName: string): Answer<null> {
  const found = findService(swarm, idOrName)
  if (!found.ok) return found
  transact(world, swarm, transaction => transaction.deleteService(found.value.id))
  return granted(null)
}

/** Resolves networks first, so a missing network is reported before other problems. */
function prepareSpec(swarm: Swarm, body: ApiServiceSpec, localNetworks: readonly string[]): Answer<ApiServiceSpec> {
  const resolved = resolveNetworks(swarm, body, localNetworks)
  if (!resolved.ok) return resolved
  const swap = checkSwap(body)
  return swap.ok ? convertServiceSpec(resolved.value) : swap
}

type Check = () => Answer<null>

function findFirstRefusal(...checks: readonly Check[]): (Answer<never> & { readonly ok: false }) | null {
  for (const check of checks) {
    const answer = check()
    if (!answer.ok) return answer
  }
  return null
}

function checkOptions(service: StoredService, options: UpdateOptions): Answer<null> {
  const { rollback = '', registryAuthFrom = '', registryAuth = '' } = options
  const hasRegistryAuth = registryAuth !== ''
  if (!hasRegistryAuth && registryAuthFrom === 'previous-spec' && service.previous === null) {
    return refused(500, 'service does not have a previous spec')
  }
  if (!hasRegistryAuth && !['', 'spec', 'previous-spec'].includes(registryAuthFrom)) {
    return refused(500, 'unsupported registryAuthFrom value')
  }
  if (['', 'none', 'previous'].includes(rollback)) return granted(null)
  return refused(500, `unrecognized rollback option ${rollback}`)
}

function checkNameUnused(swarm: Swarm, name: string): Answer<null> {
  if (name === '' || !isNameTaken(swarm, name)) return granted(null)
  return refusedBySwarm('AlreadyExists', `name conflicts with an existing object: service ${name} already exists`)
}

function checkPreviousSpec({ id, previous }: StoredService, isRollback: boolean): Answer<null> {
  if (!isRollback || previous !== null) return granted(null)
  return refusedBySwarm('FailedPrecondition', `service ${id} does not have a previous spec`)
}

function checkVersion(service: StoredService, version: number): Answer<null> {
  return service.version === version ? granted(null) : refusedBySwarm('Unknown', 'update out of sequence')
}

function isNameTaken(swarm: Swarm, name: string): boolean {
  const wanted = name.toLowerCase()
  return Object.values(swarm.services).some(({ spec }) => spec.Name?.toLowerCase() === wanted)
}

function replaceSpec(
  service: StoredService,
  spec: ApiServiceSpec,
  version: number,
  leftOut?: LeftOut,
): ChangedFields<StoredService> {
  return {
    spec: withLeftOut(spec, leftOut ?? service.spec.TaskTemplate?.LeftOut),
    specVersion: version,
    previous: { spec: service.spec, specVersion: service.specVersion },
    updateStatus: null,
  }
}

function withLeftOut(spec: ApiServiceSpec, LeftOut: LeftOut = {}): ApiServiceSpec {
  return Object.keys(LeftOut).length === 0 ? spec : { ...spec, TaskTemplate: { ...spec.TaskTemplate, LeftOut } }
}

/** The current spec becomes the previous one, so a second rollback restores it. */
function restorePreviousSpec(
  world: World,
  { spec, specVersion, previous }: StoredService,
): ChangedFields<StoredService> {
  return {
    ...previous,
    previous: { spec, specVersion },
    updateStatus: {
      state: 'rollback_started',
      startedAt: world.now,
      completedAt: null,
      message: 'manually requested rollback',
    },
  }
}
