import { isJsonObject } from '../basics/objects.ts'
import type { ApiCluster, ApiInfo, ApiVersion } from '../swarm/api/info.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { ApiService, ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiLoad } from '../swarm/api/simulation.ts'
import type { ApiTask, ApiTaskSpec } from '../swarm/api/task.ts'
import type { NodeHealth } from '../swarm/nodes/health.ts'
import type { NodeUsage } from '../swarm/nodes/usage.ts'
import type { ConnectionStatus, RecordedEntry } from './entry.ts'
import type { Patch } from './patch.ts'

export type { RecordedEntry }

/** The version of the file format. Recordings with a later version are refused. */
export const FORMAT_VERSION = 1

/** The longest text in a journal entry or a link. A line with a longer one is invalid. */
export const MAX_TEXT_LENGTH = 65_536

/**
 * One line of a recording, as JSON. `at`: milliseconds since 1970 by the clock of the recording computer.
 *
 * A segment starts with a header and a full state. So does each run that continues a recording. Lines from before the
 * first reading are between the two. The lines of one event have the same time, in this order: reading, `told`, `link`.
 */
export type RecordedLine =
  | HeaderLine
  | { readonly kind: 'full'; readonly at: number; readonly state: RecordedState; readonly reading: ReadingFacts }
  /**
   * `reading`: `null` if a resource was read that is not part of a reading, such as networks. The patch names the
   * resource even if it has not changed.
   */
  | { readonly kind: 'difference'; readonly at: number; readonly patch: Patch; readonly reading: ReadingFacts | null }
  /**
   * The link to the swarm from this time on. A link with a problem is repeated every ten seconds, so that a recording
   * that ends there shows how long the problem lasted.
   */
  | { readonly kind: 'link'; readonly at: number; readonly link: ConnectionStatus; readonly host: string }
  /**
   * New journal entries, before the journal merges similar ones: events found in the reading before this line,
   * operations that the user requested, and their results.
   */
  | { readonly kind: 'told'; readonly at: number; readonly entries: readonly RecordedEntry[] }
  | ({ readonly kind: 'node'; readonly at: number } & NodeReport)

/** One answer of a node's own engine. It has only numbers and IDs. */
export type NodeReport = { readonly nodeId: string; readonly usage?: NodeUsage; readonly health?: NodeHealth }

export type HeaderLine = {
  readonly kind: 'header'
  readonly format: number
  readonly at: number
  /** When this run began to observe this swarm. All segments of the run have the same value. */
  readonly begunAt: number
  /** The configured time between two readings. */
  readonly intervalMs: number
  /** The version of swarmtop. */
  readonly tool: string
  readonly clusterId: string
  readonly source: { readonly kind: 'engine' | 'simulator'; readonly name: string }
  readonly isScrubbed: boolean
}

export type ReadingFacts = {
  readonly roundTripMs: number
  /** The host that was read, as the user entered it. */
  readonly host: string
  /** Simulated seconds per real second: 0 in a paused simulation, 1 for a real swarm. */
  readonly pace: number
  /** `running` and `desired` of `Cluster`. They are recorded because computing them takes the whole state. */
  readonly running: number
  readonly desired: number
  /** The number of services with fewer running slots than desired. */
  readonly short: number
  /** The requests to the services of a simulation. Omitted if there are none. */
  readonly loads?: readonly ApiLoad[] | undefined
}

/**
 * The recorded part of a swarm at one moment, with the fields of the Engine API that `swarm/api/` lists. The
 * keys of a collection are IDs, or names for volumes, so that a patch names the objects that it changes.
 */
export type RecordedState = {
  readonly info: ApiInfo
  readonly version: ApiVersion
  readonly nodes: Collection<ApiNode>
  readonly services: Collection<RecordedService>
  readonly tasks: Collection<RecordedTask>
  /** Task templates by a hash of their content. Thousands of tasks and their service share one entry. */
  readonly specs: Collection<ApiTaskSpec>
  /** Resources that are not part of a reading; `null` until they are read. `swarm` has no join tokens. */
  readonly swarm: ApiCluster | null
  readonly networks: Collection<object> | null
  readonly volumes: Collection<object> | null
  readonly secrets: Collection<object> | null
  readonly configs: Collection<object> | null
}

export type Collection<Item> = Readonly<Record<string, Item>>

/** `TaskTemplate`: a key of `specs`. */
export type RecordedService = Omit<ApiService, 'Spec' | 'PreviousSpec'> & {
  readonly Spec?: RecordedServiceSpec
  readonly PreviousSpec?: RecordedServiceSpec | null
}

export type RecordedServiceSpec = Omit<ApiServiceSpec, 'TaskTemplate'> & { readonly TaskTemplate?: string }

/** `Spec`: a key of `specs`. */
export type RecordedTask = Omit<ApiTask, 'Spec'> & { readonly Spec?: string }

/** Every segment starts with this text, in every version of the format. */
const HEADER_START = '{"kind":"header"'

/** The longest header. A longer first line belongs to another file. */
export const MAX_HEADER_BYTES = 256 * 1024

/** True if the text starts like a header, or is a part of that start, as a killed process can leave it. */
export const isStartOfHeader = (text: string): boolean => HEADER_START.startsWith(text.slice(0, HEADER_START.length))

/** Detects a header without parsing the line. */
export const isHeader = (text: string): boolean => /^\s*\{\s*"kind"\s*:\s*"header"/.test(text)

/**
 * Returns a line as JSON, with its line end, in pieces that each take little time: the state of a large swarm has
 * megabytes.
 */
export function* serializeLine(line: RecordedLine): Generator<string> {
  yield* serializeInPieces(line, MAX_SPLIT_DEPTH)
  yield '\n'
}

/** Enough levels to reach the collections of a state, and the `set` of a collection's patch. */
const MAX_SPLIT_DEPTH = 5
/** Objects with more fields are split into pieces. */
const MAX_WHOLE_FIELDS = 100
const FIELDS_PER_PIECE = 40

function* serializeInPieces(value: unknown, depth: number): Generator<string> {
  if (!isJsonObject(value) || depth === 0) return yield JSON.stringify(value)
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined)
  const isCollection = entries.length > MAX_WHOLE_FIELDS
  let text = '{'
  for (const [index, [name, inner]] of entries.entries()) {
    text += `${index === 0 ? '' : ','}${JSON.stringify(name)}:`
    if (isCollection) {
      text += JSON.stringify(inner)
      if (index % FIELDS_PER_PIECE !== 0) continue
      yield text
      text = ''
    } else {
      for (const piece of serializeInPieces(inner, depth - 1)) {
        yield text + piece
        text = ''
      }
    }
  }
  yield `${text}}`
}

/** Each run of a simulation is a separate swarm, although runs with the same seed have the same cluster ID. */
export const identifySwarm = ({ clusterId, source, begunAt }: HeaderLine): string =>
  source.kind === 'simulator' ? `${clusterId} ${begunAt}` : clusterId
