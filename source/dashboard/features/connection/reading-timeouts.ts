import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { HostTimeouts } from '../../../swarm/connection/connection-settings.ts'
import { listUsableHosts } from '../../state/hosts.ts'
import type { ReadingInFlight } from '../../state/polling.ts'
import type { State } from '../../state/state.ts'

/**
 * A reading without an answer is followed by a ping after `pingAfterMs`. If the ping has no answer after
 * `pingTimeoutMs`, the next host is asked: a working engine answers a ping at once, even if all other calls hang.
 */
const DEFAULT_TIMEOUTS: HostTimeouts = { pingAfterMs: 2000, pingTimeoutMs: 2000 }

/** How long a reading and its ping may take together if no other host is left: the engine may only be slow. */
export const MAX_SILENCE_MS = 25_000

/** Several silent hosts share `MAX_SILENCE_MS`, so that `status` ends soon. Each gets at least this much. */
const MIN_SILENCE_SHARE_MS = 8000

/**
 * A hanging reading is restarted after this time. A call that was forwarded to an unplugged leader waits its full 20 s,
 * even if there is a new leader; a new call then works at once.
 * Source: moby/moby daemon/cluster/cluster.go (swarmRequestTimeout)
 */
const RETRY_AFTER_MS = 5000

/**
 * After this time the managers have noticed the loss of their leader and report it. An engine that is still silent may
 * be overloaded, so readings get more time.
 */
const LEADER_LOSS_REPORTED_AFTER_MS = 20_000

const SLOW_RETRY_AFTER_MS = 10_000

const MAX_STALL_MS = MINUTE_MS

/**
 * Whether even the ping was slow: the silence of the reading then proves nothing yet. Over ssh, only the ping may
 * have to log in.
 */
export function isPingSlow(
  { now, settings, swarm: { polling } }: State,
  { startedAt, pingAt }: ReadingInFlight,
): boolean {
  const { pingTimeoutMs } = settings.hostTimeouts?.[polling.host] ?? DEFAULT_TIMEOUTS
  const pingMs = now - pingAt
  return pingMs >= pingTimeoutMs / 2 && now - startedAt < 3 * pingMs
}

export function followUpAt(state: State, inFlight: ReadingInFlight): number {
  const { pingAfterMs, pingTimeoutMs } = currentTimeouts(state)
  if (inFlight.ping === 'asked') return inFlight.pingAt + pingTimeoutMs
  if (inFlight.ping === 'not-yet') return inFlight.lastDataAt + pingAfterMs
  const retryAfterMs = inFlight.hasData ? retryStalledAfterMs(state, inFlight) : retrySilentAfterMs(state, inFlight)
  return Math.max(inFlight.lastDataAt + retryAfterMs, inFlight.pingAt)
}

const retrySilentAfterMs = (state: State, { startedAt }: ReadingInFlight): number =>
  startedAt - notLiveSince(state) < LEADER_LOSS_REPORTED_AFTER_MS ? RETRY_AFTER_MS : SLOW_RETRY_AFTER_MS

/**
 * How long a reading may stall after its first data. The swarm has a leader then, and a long list of tasks takes time:
 * the limit is at least twice the expected duration, and grows with each try while none succeeds.
 */
function retryStalledAfterMs(state: State, { startedAt }: ReadingInFlight): number {
  const { reading, polling } = state.swarm
  const { link } = polling
  const triedSince = reading?.receivedAt ?? (link.kind === 'live' ? startedAt : link.since)
  const neededMs = Math.max(startedAt - triedSince, 2 * expectedMs(state))
  return Math.min(MAX_STALL_MS, Math.max(RETRY_AFTER_MS, neededMs))
}

/**
 * The host of the last reading is connected: only a ping may have to log in again. Until all hosts have been tried,
 * each gets less time, because the next one may answer sooner.
 */
function currentTimeouts(state: State): HostTimeouts {
  const { settings } = state
  const { polling, reading } = state.swarm
  const { pingAfterMs, pingTimeoutMs } = settings.hostTimeouts?.[polling.host] ?? DEFAULT_TIMEOUTS
  const isConnected = reading?.host === polling.host && polling.link.kind !== 'failed'
  const readingTimeoutMs = isConnected ? Math.max(DEFAULT_TIMEOUTS.pingAfterMs, slowReadingMs(state)) : pingAfterMs
  const hostCount = listUsableHosts(settings).length
  if (hostCount === 1 || polling.consecutiveFailures >= hostCount) {
    return {
      pingAfterMs: readingTimeoutMs,
      pingTimeoutMs: Math.max(pingTimeoutMs, maxSilenceMs(state) - readingTimeoutMs),
    }
  }
  return isConnected
    ? { pingAfterMs: readingTimeoutMs, pingTimeoutMs: Math.max(pingTimeoutMs, slowReadingMs(state)) }
    : { pingAfterMs: Math.min(readingTimeoutMs, pingTimeoutMs), pingTimeoutMs }
}

/** The share of each silent host grows with every round. */
function maxSilenceMs({ settings, swarm: { polling } }: State): number {
  const rounds = Math.floor(polling.consecutiveFailures / listUsableHosts(settings).length)
  const share = (MAX_SILENCE_MS * Math.max(1, rounds)) / Math.max(1, polling.maybeSlowHosts.length)
  return Math.min(MAX_SILENCE_MS, Math.max(MIN_SILENCE_SHARE_MS, share))
}

/** Twice the expected duration of a reading if the last one came from the current host, otherwise 0. */
export function slowReadingMs(state: State): number {
  const { reading, polling } = state.swarm
  return reading?.host === polling.host ? Math.min(MAX_SILENCE_MS, 2 * expectedMs(state)) : 0
}

/** The tasks of a full reading take much longer than a reading of changes. */
function expectedMs({ swarm: { reading, polling } }: State): number {
  const awaitsAllTasks = polling.inFlight?.isFull === true && polling.inFlight.hasData
  return Math.max(reading?.roundTripMs ?? 0, awaitsAllTasks ? polling.fullReadingMs : 0)
}

/** When readings stopped succeeding. A change from one kind of failure to another does not reset this time. */
export function notLiveSince(state: State): number {
  const { link, lastStartedAt } = state.swarm.polling
  return link.kind === 'live' ? lastStartedAt : link.since
}
