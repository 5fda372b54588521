import { getField } from '../../basics/objects.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import {
  type Config,
  formatFullTaskName,
  type StoredNetwork,
  type StoredNode,
  type StoredSecret,
  type StoredService,
  type StoredTask,
} from '../state/objects.ts'
import { listObjects } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'

/*
 * All functions here look for the exact ID first, then for the exact name, then for the beginning of an ID.
 * Source: moby/moby daemon/cluster/helpers.go (getNode, getService, getTask, getSecret, getConfig, getNetwork)
 */

export function findNode(swarm: Swarm, idOrName: string): Answer<StoredNode> {
  return findByIdOrName('node', swarm.nodes, idOrName, node => node.description.hostname)
}

export function findService(swarm: Swarm, idOrName: string): Answer<StoredService> {
  return findByIdOrName('service', swarm.services, idOrName, service => service.spec.Name ?? '')
}

export function findTask(swarm: Swarm, idOrName: string): Answer<StoredTask> {
  return findByIdOrName<StoredTask>('task', swarm.tasks, idOrName, formatFullTaskName)
}

export function findSecret(swarm: Swarm, idOrName: string): Answer<StoredSecret> {
  return findByIdOrName('secret', swarm.secrets, idOrName, secret => secret.name)
}

export function findConfig(swarm: Swarm, idOrName: string): Answer<Config> {
  return findByIdOrName('config', swarm.configs, idOrName, config => config.name)
}

/** The engine reports a missing network with status 500, other missing objects with 404. */
export function findNetwork(swarm: Swarm, idOrName: string): Answer<StoredNetwork> {
  const found = findByIdOrName('network', swarm.networks, idOrName, network => network.name)
  return !found.ok && found.refusal.status === 404 ? refused(500, found.refusal.message) : found
}

function findByIdOrName<T extends { readonly id: string }>(
  kind: string,
  objects: Readonly<Record<string, T>>,
  idOrName: string,
  getName: (object: T) => string,
): Answer<T> {
  const exact = getField(objects, idOrName)
  if (exact !== undefined) return granted(exact)
  const all = listObjects(objects)
  const named = all.filter(object => getName(object) === idOrName)
  const found = named.length > 0 ? named : all.filter(object => object.id.startsWith(idOrName))
  const [first] = found
  if (first === undefined) return refused(404, `${kind} ${idOrName} not found`)
  if (found.length > 1) return refused(400, `${kind} ${idOrName} is ambiguous (${found.length} matches found)`)
  return granted(first)
}
