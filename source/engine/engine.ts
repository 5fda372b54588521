import type { Outcome } from '../operations/changes/calls.ts'
import type { Operation } from '../operations/operation.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { LogSource, Ref, ResourceRef } from '../swarm/api/references.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import type { ReadingScope } from '../swarm/connection/reading-periods.ts'
import type { LogLine } from '../swarm/logs/line.ts'
import type { KnownValues } from '../swarm/masking/mask-variables.ts'
import type { SecretContent, SecretKind } from '../swarm/rules/secret-rules.ts'

/** The result of a call to an engine. Expected failures are values, not exceptions. */
export type EngineResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: EngineProblem }

/**
 * A client of one Docker Engine. Failures of the network and of the daemon are returned as an `EngineProblem`, never
 * thrown. Calls may run in parallel. An aborted call frees its connection.
 */
export type Engine = {
  /** The host as the user wrote it: `unix:///var/run/docker.sock`, `ssh://ops@m1`. */
  readonly name: string
  /**
   * A reading without progress for `pingAfterMs` is followed by a ping. If the ping has no answer after
   * `pingTimeoutMs`, another engine is tried. Both are 2 s.
   *
   * Over ssh the first reading has 75 s, because a login can wait for jump hosts, slow DNS, or a person who touches a
   * security key. ssh itself stops after 30 s without a connection (`ConnectTimeout`) and reports the reason.
   */
  readonly timeouts: { readonly pingAfterMs: number; readonly pingTimeoutMs: number }
  /**
   * Reads `/info`, `/nodes`, `/services?status=true` and `/tasks`, and `/version` once. Only `signal` limits the time.
   * Nodes, services and tasks that have not changed since the last reading are the same objects.
   *
   * `onProgress` is called for headers and for each piece of a body, at most every 250 ms. A reading without progress
   * hangs. `/version` is not progress. `/info` is progress only if it contains the leader's part.
   *
   * The reading ends with a `hanging` problem if calls get no answer over several readings although the swarm has a
   * leader.
   *
   * `scope`: a full reading if left out. The first reading and the first after a failure are always full. A reading of
   * changes is cheaper while `watchEvents` runs.
   *
   * `onEarlyReading` receives the reading without its tasks before they are requested, if the swarm has many.
   */
  readonly readSwarm: (
    signal: AbortSignal,
    onProgress: () => void,
    scope?: ReadingScope,
    onEarlyReading?: (reading: ApiReading) => void,
  ) => Promise<ReadingResult>
  /** Calls `/_ping` on a separate connection, so that it works while other calls hang. */
  readonly ping: (signal: AbortSignal) => Promise<EngineResult<null>>
  /**
   * Follows `/events` of scope `swarm` until `signal` aborts. `onEnd` is called once if the stream ends for another
   * reason.
   */
  readonly watchEvents: (signal: AbortSignal, onEvent: () => void, onEnd: () => void) => void
  /**
   * Reads the current object, changes its spec and sends it with its version. Repeats this once after "update out of
   * sequence". `credentials`: as in `askRegistry`.
   */
  readonly performOperation: (
    operation: Operation,
    signal: AbortSignal,
    credentials?: string,
  ) => Promise<EngineResult<Outcome>>
  /**
   * Reads a list or an object that is not part of a swarm reading. Its shape is not checked. Listed networks include
   * their address use (`Status`) if the engine reports it.
   */
  readonly fetchResource: (ref: ResourceRef, signal: AbortSignal, known?: KnownValues) => Promise<EngineResult<unknown>>
  /** Reads the IDs of all objects of a kind in one call. `fetchResource` may need a call for each network. */
  readonly listIds: (kind: ListedKind, signal: AbortSignal) => Promise<EngineResult<readonly string[]>>
  /** Whether a secret or config has this content. Sends the content, and changes nothing. */
  readonly hasContent: (secret: ComparedSecret, signal: AbortSignal) => Promise<EngineResult<boolean>>
  /**
   * Passes a question about an image to the engine, which asks the registry. `credentials`: the
   * header `X-Registry-Auth`, or `''`. Every HTTP status counts as an answer.
   */
  readonly askRegistry: (image: string, credentials: string, signal: AbortSignal) => Promise<EngineResult<RawAnswer>>
  /** Follows the log of a service or a task until `signal` aborts, on a separate connection. */
  readonly followLogs: (source: LogSource, start: LogStart, signal: AbortSignal, listener: LogListener) => void
  readonly close: () => void
}

export type ReadingResult = EngineResult<ApiReading> & {
  /** Over ssh, how long a call has waited for the answer that there is no leader, without the login. */
  readonly waitedMs?: number
  /** How old the oldest tasks are, if there were too many to check them all. */
  readonly tasksAgeMs?: number
}

export type RawAnswer = { readonly status: number; readonly body: string }

export type ComparedSecret = Ref<SecretKind> & { readonly name: string; readonly content: SecretContent }

export type ListedKind = 'networks' | 'secrets' | 'configs'

/** `since`: seconds since 1970, may have a fraction; `''` for the whole log. `tail`: the number of lines per task. */
export type LogStart = { readonly since: string; readonly tail: number | 'all' }

export type LogListener = {
  /** The engine has accepted the call. */
  readonly onOpen: () => void
  /** Lines in the order of arrival. Only the lines of one task are in the order of time. */
  readonly onLines: (lines: readonly LogLine[]) => void
  /** The engine's message about a part of the log that it can't read. */
  readonly onEngineError: (text: string) => void
  /** Called once when the log ends, unless `signal` aborted it. `problem` is `null` after a regular end. */
  readonly onEnd: (problem: EngineProblem | null) => void
}

export function okResult<T>(value: T): EngineResult<T> {
  return { ok: true, value }
}

export function failedResult(problem: EngineProblem): { readonly ok: false; readonly problem: EngineProblem } {
  return { ok: false, problem }
}

/** `text`: a sentence that says which setting is wrong, and how to correct it. */
export const configurationFailed = (text: string) => failedResult({ kind: 'configuration', text })
