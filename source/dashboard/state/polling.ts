import type { ConnectionStatus } from '../../recording/entry.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'

export type Polling = {
  /** The index in `settings.hosts` of the host in use. */
  readonly host: number
  /** The ID of the last request. Late answers to earlier requests are dropped. */
  readonly lastRequestId: number
  readonly inFlight: ReadingInFlight | null
  readonly nextReadingAt: number
  readonly lastStartedAt: number
  /** When the last full reading arrived; 0 before the first. */
  readonly fullReadingAt: number
  /** How long it took. */
  readonly fullReadingMs: number
  readonly needsFullReading: boolean
  /** The last request before an operation was answered, or lost its answer. `null` once a later full reading has arrived. */
  readonly outdatedRequestId: number | null
  /** The swarm changed while a reading was in flight, so the next one starts sooner. */
  readonly needsAnotherReading: boolean
  readonly link: ConnectionStatus
  /** `null` if the swarm has a leader, or if no engine was reached that could report one. */
  readonly leaderless: LeaderlessTime | null
  /** The pauses of this process since the last reading, taken together. */
  readonly pause: { readonly durationMs: number; readonly endedAt: number } | null
  /** Failures in a row, of all hosts together, since the last successful reading. */
  readonly consecutiveFailures: number
  /** Hosts that failed after a short timeout, which applies while other hosts can be asked. They may only be slow. */
  readonly maybeSlowHosts: readonly number[]
  /** Whether the engine's event stream is open. */
  readonly isWatching: boolean
  readonly nextWatchAt: number
  /** A request to another host: whether the preferred host works again, or whether another host has a leader. */
  readonly probe: { readonly requestId: number; readonly host: number } | null
  /** The host of the last probe, so that all hosts are probed in turn. */
  readonly lastProbedHost: number
  readonly nextProbeAt: number
  /** The host used before, and why it failed. Shown until the preferred host works again. */
  readonly failedHost: { readonly host: number; readonly problem: EngineProblem } | null
  /** The IDs of the nodes that have given a reading, by their host. */
  readonly nodeIdsByHost: Readonly<Record<number, string>>
  /** The names of the nodes that have reported a lock, by their host. A reading clears them. */
  readonly lockedHosts: Readonly<Record<number, string>>
  /** Whether a host has reported a lock since the last reading. Autolock is on then, even after the unlock. */
  readonly hasSeenLock: boolean
  /** The last problem of each host that has failed. A reading clears them. */
  readonly hostProblems: Readonly<Record<number, EngineProblem>>
  /** By host: its manager has answered without a leader, has not answered, or is in no swarm. A reading clears them. */
  readonly hostConditions: Readonly<Record<number, 'up' | 'unreachable' | 'left'>>
  /** The hosts that were managers without a leader. A reading clears them. */
  readonly leaderlessHosts: readonly number[]
  /** The names of those that have reported no swarm since, by their host. A reading clears them. */
  readonly droppedManagers: Readonly<Record<number, string>>
  /** The managers at the last search for hosts, as a key: hosts are searched again when it changes. */
  readonly knownManagers: string
}

export type ReadingInFlight = {
  readonly requestId: number
  readonly isFull: boolean
  readonly startedAt: number
  /** When the last data of the answer arrived; `startedAt` before the first. */
  readonly lastDataAt: number
  /** Whether any data of the answer has arrived. */
  readonly hasData: boolean
  /** Whether the engine had just answered a ping. Calls made while an engine is down may never be answered. */
  readonly followsPing: boolean
  /** How long the reading that this one repeats had been without data. */
  readonly earlierSilenceMs?: number
  readonly ping: 'not-yet' | 'asked' | 'answered'
  /** When the last ping was sent or answered. */
  readonly pingAt: number
}

/**
 * How long the swarm has had no leader, whichever hosts reported that.
 * `durationMs`: by the swarm's clock, up to the last sign that the leader is missing.
 * `lastSignAt`: when swarmtop received that sign, by this machine's clock.
 * `reportedAtMs`: the `durationMs` at which an engine last reported a missing leader; `null` if none did. The other
 * sign is an engine that answers only pings.
 */
export type LeaderlessTime = {
  readonly durationMs: number
  readonly lastSignAt: number
  readonly reportedAtMs: number | null
  readonly phase: 'election' | 'no-quorum'
}
