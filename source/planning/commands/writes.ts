// A docker command is planned on a copy: a simulation of the swarm. This file records the command's writes, and
// replays them on other copies, because their order and timing can change where tasks are placed.

import { parseJsonOrNull } from '../../basics/objects.ts'
import { compareTexts, decodeUrlPart } from '../../basics/text.ts'
import type { PlannedKind } from '../../operations/commands/command-plan.ts'
import { findConfig, findNetwork, findNode, findSecret, findService } from '../../simulator/control-api/find.ts'
import { deriveHexId, drawBelow, type RandomState, shuffle } from '../../simulator/state/random.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import { collectLocalNetworks, type World } from '../../simulator/state/world.ts'
import type { Labels } from '../../swarm/api/field.ts'
import { removeRpcPrefix } from '../../swarm/connection/engine-problem.ts'
import { asLabels, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { STACK_LABEL } from '../../swarm/snapshot/service.ts'
import { type CopyAnswer, type CopyRequest, readErrorMessage } from './command-trial.ts'

/** A request that changes the swarm, with its result in the copy. Its body can contain secrets. */
export type Write = {
  /** The request after its translation for the simulator. */
  readonly request: CopyRequest
  /** The body before that translation. */
  readonly sentBody: string
  /** The names of the settings that the copy lacks. The plan assumes that they do not change. */
  readonly uncompared: readonly string[]
  /** On the copy's clock. */
  readonly atMs: number
  readonly kind: PlannedKind
  readonly verb: 'create' | 'update' | 'remove'
  /** `''` if the object does not exist. */
  readonly id: string
  readonly name: string
  /** The stack in the labels of the request; `''` if there is none. */
  readonly stack: string
  /** The engine's message; `null` if it accepted the request. */
  readonly refusal: string | null
}

/** A copy that receives writes. `wait` advances its clock. */
type WriteTarget = {
  readonly copy: { readonly world: World; readonly swarm: Swarm }
  readonly send: (request: CopyRequest) => CopyAnswer
  readonly wait: (ms: number) => void
}

/** Sends a request to the copy, and returns its record and the answer. `earlier`: the command's writes so far. */
export function recordWrite(
  { copy, send }: WriteTarget,
  request: CopyRequest,
  earlier: readonly Write[],
): { readonly write: Write; readonly answer: CopyAnswer } {
  const { world, swarm } = copy
  const { kind, verb, idOrName } = parseRoute(request)
  const { Name, Labels } = asObject(parseJsonOrNull(request.body) as SentSpec)
  const existing = verb === 'create' ? null : findObject(copy, kind, idOrName)
  // The ID comes from the name, because a stack's requests have a random order. The count keeps a reused name unique.
  const sameNameCount = Name ? earlier.filter(({ name }) => name === Name).length : earlier.length
  const newId = deriveHexId(`${kind} ${asText(Name)} ${sameNameCount} ${world.epochMs}`).slice(0, ID_LENGTH)
  const atMs = world.now
  world.nextObjectId = newId
  const answer = send(request)
  const object = existing ?? findObject(copy, kind, newId)
  const write: Write = {
    request,
    sentBody: request.body,
    uncompared: [],
    atMs,
    kind,
    verb,
    id: object?.id ?? '',
    name: object?.name ?? (asText(Name) || idOrName),
    stack: asLabels(Labels)[STACK_LABEL] ?? '',
    refusal: answer.status < 300 ? null : replaceIdsWithNames(removeRpcPrefix(readErrorMessage(answer)), swarm),
  }
  return { write, answer }
}

/**
 * Sends the accepted writes of a command to another copy. Returns false if that copy refuses one.
 *
 * `docker stack deploy` sends the objects of a stack in a random order, with delays that depend on the registry.
 * `random` imitates both. Without it, they are sent by name and at once, so the same files always give the same result.
 */
export function replayWrites(target: WriteTarget, writes: readonly Write[], random: RandomState | null): boolean {
  const { world, swarm } = target.copy
  const accepted = writes.filter(({ refusal }) => refusal === null)
  const ordered = splitIntoBatches(accepted).flatMap(batch => {
    const byName = batch.toSorted((one, other) => compareTexts(one.name, other.name))
    return random === null ? byName : shuffle(random, byName)
  })
  return ordered.every(({ request, atMs, kind, verb, id }, index) => {
    const previous = ordered[index - 1]
    const delayMs = random !== null && previous?.kind === 'service' ? drawDelayMs(random) : 0
    target.wait(atMs - (previous?.atMs ?? 0) + delayMs)
    if (verb === 'create') world.nextObjectId = id
    // Swarm refuses an update with an outdated version, and this copy has its own versions.
    const path = request.path.replace(VERSION_IN_QUERY, String(findSwarmObject(swarm, kind, id)?.version ?? 0))
    return target.send({ ...request, path }).status < 300
  })
}

/** The path of a request without its API version and its query. */
export const routeOf = ({ path }: Pick<CopyRequest, 'path'>): string => path.replace(/^\/v[\d.]+(?=\/)|\?.*$/gs, '')

/** `POST /services/web/update` has the kind `service`, the verb `update` and the name `web`. */
function parseRoute(request: CopyRequest): Pick<Write, 'kind' | 'verb'> & { readonly idOrName: string } {
  const route = routeOf(request)
  const [, collection = '', idOrName = ''] = route.split('/').map(decodeUrlPart)
  const kind = collection.replace(/s$/, '') as PlannedKind
  if (request.method === 'DELETE') return { kind, verb: 'remove', idOrName }
  return { kind, verb: route === `/${collection}/create` ? 'create' : 'update', idOrName }
}

/** Swarm's errors refer to a service or a network as `ID` or as `name (ID)`. Both become `name`. */
const replaceIdsWithNames = (message: string, { services, networks }: Swarm): string =>
  message
    .replace(/ \([0-9a-z]{25}\)/g, '')
    .replace(/\b[0-9a-z]{25}\b/g, id => services[id]?.spec.Name ?? networks[id]?.name ?? id)

type SentSpec = { readonly Name?: string; readonly Labels?: Labels }
type FoundObject = { readonly id: string; readonly name: string; readonly version: number }

/** Finds an object of the swarm, or a network that is local to a node. */
function findObject({ world, swarm }: WriteTarget['copy'], kind: PlannedKind, idOrName: string) {
  const object = findSwarmObject(swarm, kind, idOrName)
  if (object !== null || kind !== 'network') return object
  return Object.values(collectLocalNetworks(world)).find(({ id, name }) => name === idOrName || id.startsWith(idOrName))
}

function findSwarmObject(swarm: Swarm, kind: PlannedKind, idOrName: string): FoundObject | null {
  if (kind === 'swarm') return { ...swarm.cluster, name: 'swarm' }
  const found = FINDERS[kind](swarm, idOrName)
  if (!found.ok) return null
  const object = found.value
  if ('description' in object) return { ...object, name: object.description.hostname }
  return 'spec' in object ? { ...object, name: object.spec.Name ?? '' } : object
}

/** A batch has the writes that one `docker stack deploy` may send in any order. */
function splitIntoBatches(writes: readonly Write[]): readonly (readonly Write[])[] {
  const batches: Write[][] = []
  for (const write of writes) {
    const batch = batches.at(-1)
    if (batch?.every(other => canSwap(other, write))) batch.push(write)
    else batches.push([write])
  }
  return batches
}

const canSwap = (one: Write, other: Write): boolean =>
  one.stack !== '' &&
  one.stack === other.stack &&
  one.kind === other.kind &&
  one.atMs === other.atMs &&
  one.id !== other.id

const drawDelayMs = (random: RandomState): number => DELAYS_MS[drawBelow(random, DELAYS_MS.length)] ?? 0

/** The delays after the write of a service: from less than a round of the scheduler to a slow registry. */
const DELAYS_MS = [0, 0, 30, 100, 100, 700, 2_000]
const FINDERS = { node: findNode, service: findService, network: findNetwork, secret: findSecret, config: findConfig }
const ID_LENGTH = 25
const VERSION_IN_QUERY = /(?<=[?&]version=)\d+/
