import type { Labels } from '../../swarm/api/field.ts'
import {
  CONTENT_LIMIT_BYTES,
  isSameSecretName,
  isValidSecretName,
  type SecretKind,
} from '../../swarm/rules/secret-rules.ts'
import { type Answer, granted, refusedBySwarm } from '../state/answer.ts'
import type { Driver, StoredSecret } from '../state/objects.ts'
import { transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { takeObjectId, type World } from '../state/world.ts'
import { findConfig, findSecret } from './find.ts'

/* Source: moby/swarmkit manager/controlapi/{secret,config,common}.go */

/** `data`: base64, or `null` if the request had no data. */
export type SecretSpec = {
  readonly name: string
  readonly labels: Labels
  readonly data: string | null
  readonly driver: Driver | null
  readonly templating: Driver | null
}

/** Returns the ID of the new secret or config. */
export function createSecret(world: World, swarm: Swarm, kind: SecretKind, spec: SecretSpec): Answer<string> {
  const problem = checkSecretSpec(kind, spec)
  if (problem !== null) return refusedBySwarm('InvalidArgument', problem)
  if (spec.driver !== null) return refusedBySwarm('Unknown', `plugin ${JSON.stringify(spec.driver.name)} not found`)
  const existing = Object.values(listByKind(swarm, kind)).find(({ name }) => isSameSecretName(name, spec.name))
  if (existing !== undefined) return refusedBySwarm('AlreadyExists', `${kind} ${spec.name} already exists`)

  const id = takeObjectId(world)
  transact(world, swarm, transaction => transaction.create(kind, { ...spec, id, data: spec.data ?? '' }))
  return granted(id)
}

/** Only labels can be changed. Unknown data counts as equal in an update, and as different in a mere comparison. */
export function updateSecret(
  world: World,
  swarm: Swarm,
  kind: SecretKind,
  idOrName: string,
  version: number,
  spec: SecretSpec,
): Answer<null> {
  const found = findByKind(swarm, kind, idOrName)
  if (!found.ok) return found
  const current = found.value
  const isSameData = spec.data === null || (current.data === '' ? version !== 0 : spec.data === current.data)
  if (current.name !== spec.name || !isSameData) {
    return refusedBySwarm('InvalidArgument', 'only updates to Labels are allowed')
  }
  if (current.version !== version) return refusedBySwarm('Unknown', 'update out of sequence')
  transact(world, swarm, transaction => transaction.update(kind, current.id, { labels: spec.labels }))
  return granted(null)
}

/** Refuses to remove a secret or config that a service uses. */
export function removeSecret(world: World, swarm: Swarm, kind: SecretKind, idOrName: string): Answer<null> {
  const found = findByKind(swarm, kind, idOrName)
  if (!found.ok) return found
  const { id, name } = found.value
  const users = Object.values(swarm.services).filter(({ spec }) => {
    const { Secrets, Configs } = spec.TaskTemplate?.ContainerSpec ?? {}
    return (
      (Secrets ?? []).some(({ SecretID }) => SecretID === id) || (Configs ?? []).some(({ ConfigID }) => ConfigID === id)
    )
  })
  if (users.length > 0) {
    const names = users.map(({ spec }) => spec.Name).join(', ')
    const services = users.length === 1 ? 'service' : 'services'
    return refusedBySwarm('InvalidArgument', `${kind} '${name}' is in use by the following ${services}: ${names}`)
  }
  transact(world, swarm, transaction => transaction.delete(kind, id))
  return granted(null)
}

export function findByKind(swarm: Swarm, kind: SecretKind, idOrName: string): Answer<StoredSecret> {
  return kind === 'secret' ? findSecret(swarm, idOrName) : findConfig(swarm, idOrName)
}

export function listByKind(swarm: Swarm, kind: SecretKind): Readonly<Record<string, StoredSecret>> {
  return kind === 'secret' ? swarm.secrets : swarm.configs
}

function checkSecretSpec(kind: SecretKind, { name, data, driver }: SecretSpec): string | null {
  if (name === '') return 'name must be provided'
  if (!isValidSecretName(name)) {
    const rule = 'only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end character must be [a-zA-Z0-9]'
    return `invalid name, ${rule}`
  }
  if (driver !== null) return driver.name === '' ? 'secret driver must have a name' : null
  const bytes = countDecodedBytes(data ?? '')
  if (bytes >= 1 && bytes < CONTENT_LIMIT_BYTES[kind]) return null
  return `${kind} data must be larger than 0 and less than ${CONTENT_LIMIT_BYTES[kind]} bytes`
}

function countDecodedBytes(base64: string): number {
  return (base64.length / 4) * 3 - (base64.endsWith('==') ? 2 : base64.endsWith('=') ? 1 : 0)
}
