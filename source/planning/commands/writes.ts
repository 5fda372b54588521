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
  /** As the simulator gets it. */
  readonly request: CopyRequest
  /** As the command has sent it. */
  readonly sentBody: string
  /** The names of the settings that the copy lacks, and presumes to stay as they are. */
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

/** The path of a request without its API version and its query. */
export const routeOf = ({ path }: Pick<CopyRequest, 'path'>): string => path.replace(/^\/v[\d.]+(?=\/)|\?.*$/gs, '')

/** A simulated swarm that receives writes. `wait`: lets its time pass. */
type WriteTarget = {
  readonly copy: { readonly world: World; readonly swarm: Swarm }
  readonly send: (request: CopyRequest) => CopyAnswer
  readonly wait: (ms: number) => void
}

/** Sends a request for an object of the swarm, and returns what it did. `earlier`: the writes before it. */
export function recordWrite(
  { copy: { world, swarm }, send }: WriteTarget,
  request: CopyRequest,
  earlier: readonly Write[],
): { readonly write: Write; readonly answer: CopyAnswer } {
  const route = routeOf(request)
  const [, collection = '', term = ''] = route.split('/').map(decodeUrlPart)
  const kind = collection.replace(/s$/, '') as PlannedKind
  const verb = request.method === 'DELETE' ? 'remove' : route === `/${collection}/create` ? 'create' : 'update'
  const { Name, Labels } = asObject(parseJsonOrNull(request.body) as SentSpec)
  const find = (key: string) =>
    findObject(swarm, kind, key) ?? (kind === 'network' ? findLocalNetwork(world, key) : null)
  const existing = verb === 'create' ? null : find(term)
  // The ID does not depend on the order of the requests, which is random within a stack.
  const namesakes = earlier.filter(({ name }) => name === Name || !Name).length
  const newId = deriveHexId(`${kind} ${asText(Name)} ${namesakes} ${world.epochMs}`).slice(0, ID_LENGTH)
  const atMs = world.now
  world.nextObjectId = newId
  const answer = send(request)
  const object = existing ?? find(newId)
  const write: Write = {
    request,
    sentBody: request.body,
    uncompared: [],
    atMs,
    kind,
    verb,
    id: object?.id ?? '',
    name: object?.name ?? (asText(Name) || term),
    stack: asLabels(Labels)[STACK_LABEL] ?? '',
    refusal: answer.status < 300 ? null : replaceIds(removeRpcPrefix(readErrorMessage(answer)), swarm),
  }
  return { write, answer }
}

const ID_LENGTH = 25

/** The swarm names services and networks by their IDs, or by both. */
const replaceIds = (message: string, { services, networks }: Swarm): string =>
  message
    .replace(/ \([0-9a-z]{25}\)/g, '')
    .replace(/\b[0-9a-z]{25}\b/g, id => services[id]?.spec.Name ?? networks[id]?.name ?? id)

type SentSpec = { readonly Name?: string; readonly Labels?: Labels }
type FoundObject = { readonly id: string; readonly name: string; readonly version: number }

function findObject(swarm: Swarm, kind: PlannedKind, idOrName: string): FoundObject | null {
  if (kind === 'swarm') return { ...swarm.cluster, name: 'swarm' }
  const found = FINDERS[kind](swarm, idOrName)
  if (!found.ok) return null
  const object = found.value
  if ('description' in object) return { ...object, name: object.description.hostname }
  return 'spec' in object ? { ...object, name: object.spec.Name ?? '' } : object
}

const findLocalNetwork = (world: World, idOrName: string) =>
  Object.values(collectLocalNetworks(world)).find(({ id, name }) => name === idOrName || id.startsWith(idOrName))

const FINDERS = {
  node: findNode,
  service: findService,
  network: findNetwork,
  secret: findSecret,
  config: findConfig,
} as const

/**
 * Sends the accepted writes of a command to another copy of the swarm. Returns false if that copy refuses one.
 *
 * `docker stack deploy` sends the objects of a stack in a random order, and at a pace that depends on the registry.
 * Without `random`, they are sent by name and at once, so that the same files always give the same result. With it,
 * order and pace are drawn.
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
    const isPaced = random !== null && previous?.kind === 'service'
    target.wait(atMs - (previous?.atMs ?? 0) + (isPaced ? (GAPS_MS[drawBelow(random, GAPS_MS.length)] ?? 0) : 0))
    if (verb === 'create') world.nextObjectId = id
    const path = request.path.replace(/(?<=[?&]version=)\d+/, String(findObject(swarm, kind, id)?.version ?? 0))
    return target.send({ ...request, path }).status < 300
  })
}

/** From less than a round of the scheduler to a slow registry. */
const GAPS_MS = [0, 0, 30, 100, 100, 700, 2_000]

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
