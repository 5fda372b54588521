import { SECOND_MS } from '../../../basics/time-units.ts'
import type { ConnectionStatus } from '../../../recording/entry.ts'
import type { ClusterOptions } from '../../../swarm/cluster/build-cluster.ts'
import { type EngineProblem, isEngineSilent, needsUserLogin } from '../../../swarm/connection/engine-problem.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { knownNetworksOf } from '../../state/address-use.ts'
import { withPolling } from '../../state/change-state.ts'
import { isReadFromSimulation, measureDisplayMs } from '../../state/clock.ts'
import { trackDroppedManager } from '../../state/dropped-managers.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { chooseNextHost, isDiscoveredHost, listUsableHosts, nameHost } from '../../state/hosts.ts'
import { isResuming } from '../../state/last-known.ts'
import { addLeaderlessSign, isEngineHanging, judgeLeaderlessPhase, MAX_ELECTION_MS } from '../../state/lost-quorum.ts'
import type { Polling, ReadingInFlight } from '../../state/polling.ts'
import type { State } from '../../state/state.ts'
import { wantsEarlyReading, withoutEarlyReading } from './early-reading.ts'
import { chooseScope, isFullReadingAwaited } from './reading-scope.ts'
import { followUpAt, isPingSlow, MAX_SILENCE_MS, notLiveSince, slowReadingMs } from './reading-timeouts.ts'

/** Without a leader, the swarm is read at least this often, even if the interval is longer: elections end soon. */
const MAX_LEADERLESS_INTERVAL_MS = 5000
/** How often another host is probed while one serves, or while the swarm has no leader. */
export const PROBE_INTERVAL_MS = 10_000
const MAX_BACKOFF_MS = 10_000
const REOPEN_WATCH_AFTER_MS = 5000
/** The time from a swarm event to the reading: events come in bursts. */
const CHANGE_DEBOUNCE_MS = 100
const MIN_READING_GAP_MS = 250

/** When the next reading, follow-up or watch is due, milliseconds since 1970. */
export function readingDueAt(state: State): number {
  const { inFlight, nextReadingAt, isWatching, link, nextWatchAt } = state.swarm.polling
  const watch = !isWatching && link.kind === 'live' ? nextWatchAt : Number.POSITIVE_INFINITY
  return Math.min(inFlight === null ? nextReadingAt : followUpAt(state, inFlight), watch)
}

/**
 * Reads everything at once, when the user asks for it. A hanging reading is restarted. One that makes progress
 * continues, and another reading follows if it is not a full one.
 */
export function readNow(before: State): Step {
  const state = withPolling(before, { needsFullReading: true })
  const { inFlight, lastStartedAt, link } = state.swarm.polling
  if (inFlight === null) {
    const soonest = Math.max(state.now, lastStartedAt + MIN_READING_GAP_MS)
    return readIfDue(withPolling(state, { nextReadingAt: soonest }))
  }
  const minWaitMs = link.kind === 'live' ? Math.max(SECOND_MS, slowReadingMs(state)) : SECOND_MS
  if (state.now - inFlight.lastDataAt >= minWaitMs) return andThen(abandonReading(state), startReading)
  return stay(inFlight.isFull ? state : withPolling(state, { needsAnotherReading: true }))
}

/** Reads everything after a request that may have changed the swarm. No reading that began earlier counts for a decision. */
export const readAfterRequest = (state: State): Step =>
  readNow(withPolling(state, { outdatedRequestId: state.swarm.polling.lastRequestId }))

/** Requests the full reading that a decision waits for, unless the last one is fresh or the next one is in flight. */
export function readForDecision(state: State): Step {
  const { inFlight } = state.swarm.polling
  if (!isFullReadingAwaited(state) || inFlight?.isFull) return stay(state)
  const requested = withPolling(state, { needsFullReading: true })
  return inFlight === null ? startReading(requested) : stay(withPolling(requested, { needsAnotherReading: true }))
}

/** More data has arrived: the connection is slow or the swarm is large, but nothing hangs. */
export function onReadingProgress(state: State, requestId: number): Step {
  const { inFlight, link } = state.swarm.polling
  if (inFlight?.requestId !== requestId) return stay(state)
  return stay(
    withPolling(state, {
      inFlight: { ...inFlight, lastDataAt: state.now, hasData: true, ping: 'not-yet' },
      link: link.kind === 'late' ? { kind: 'live' } : link,
    }),
  )
}

/** The swarm has no leader, or the host cannot serve. */
export function onReadingFailed(state: State, requestId: number, problem: EngineProblem, waitedMs = 0): Step {
  const { inFlight } = state.swarm.polling
  if (inFlight?.requestId !== requestId) return stay(state)
  if (problem.kind !== 'no-leader') return failOver(withPolling(state, { inFlight: null }), problem)
  const idle = withPolling(noteHostProblem(state, state.swarm.polling.host, problem), { inFlight: null })
  const delayMs = Math.max(SECOND_MS, Math.min(state.settings.intervalMs, MAX_LEADERLESS_INTERVAL_MS))
  const marked = markLeaderless(idle, (inFlight.earlierSilenceMs ?? 0) + waitedMs, problem)
  return stay(withPolling(marked, { nextReadingAt: state.now + delayMs }))
}

/**
 * The engine answers the ping but not the reading: the swarm has no leader, or the engine has just come back. If the
 * silence lasts too long, the engine itself hangs, because it would report a missing leader.
 */
export function onPingAnswered(state: State, requestId: number): Step {
  const { inFlight, link } = state.swarm.polling
  if (inFlight?.requestId !== requestId || inFlight.ping !== 'asked') return stay(state)
  // After a slow ping, too, the engine may have just come back. A pause may have broken the reading's connection.
  const wasGone =
    link.kind === 'failed' || isResuming(state) || (!inFlight.hasData && inFlight.lastDataAt > inFlight.startedAt)
  if (wasGone && !inFlight.followsPing) {
    return andThen(abandonReading(state), rest => startReading(rest, { followsPing: true }))
  }
  if (!inFlight.hasData && isPingSlow(state, inFlight)) {
    return stay(withPolling(state, { inFlight: { ...inFlight, lastDataAt: state.now, ping: 'not-yet' } }))
  }
  const answered = withPolling(state, { inFlight: { ...inFlight, ping: 'answered', pingAt: state.now } })
  if (inFlight.hasData) return stay(answered)
  const leaderless = markLeaderless(answered, (inFlight.earlierSilenceMs ?? 0) + state.now - inFlight.lastDataAt)
  if (!isEngineHanging(leaderless)) return stay(leaderless)
  // After a failure, this may be the first reading from another host, which gets its full time.
  if (link.kind === 'failed') return stay(withPolling(answered, { leaderless: leaderless.swarm.polling.leaderless }))
  return andThen(abandonReading(leaderless), rest => failOver(rest, HANGING_ENGINE))
}

export function onPingFailed(state: State, requestId: number, problem: EngineProblem): Step {
  const { inFlight } = state.swarm.polling
  if (inFlight?.requestId !== requestId || inFlight.ping !== 'asked') return stay(state)
  return andThen(abandonReading(state), abandoned => failOver(abandoned, problem))
}

/** Stores whether the engine of a host is up, locked, silent or in no swarm. A discovered host may never have had an engine. */
export function noteHostProblem(state: State, host: number, problem: EngineProblem): State {
  const { lockedHosts, hostProblems, hostConditions, nodeIdsByHost } = state.swarm.polling
  const { [host]: name = state.settings.hosts[host] ?? '', ...others } = lockedHosts
  const { [host]: _, ...otherConditions } = hostConditions
  const isExpected = host in nodeIdsByHost || !isDiscoveredHost(state.settings, host)
  // Only `/info` names the node. Other calls give the same error while a manager restarts.
  const hasLeft = problem.kind === 'not-a-swarm' && problem.node !== ''
  return withPolling(trackDroppedManager(state, host, problem), {
    ...(problem.kind === 'locked' && { hasSeenLock: true }),
    lockedHosts: problem.kind === 'locked' ? { ...others, [host]: problem.node || name } : others,
    hostProblems: { ...hostProblems, [host]: problem },
    hostConditions: {
      ...otherConditions,
      ...(problem.kind === 'no-leader' && { [host]: 'up' }),
      ...(isExpected && isEngineSilent(problem) && { [host]: 'unreachable' }),
      ...(isExpected && hasLeft && { [host]: 'left' }),
    },
  })
}

/** Reads the swarm soon. Polling continues all the same, because tasks and leaders change without an event. */
export function onSwarmEvent(state: State): Step {
  const { inFlight, nextReadingAt, lastStartedAt } = state.swarm.polling
  if (inFlight !== null) return stay(withPolling(state, { needsAnotherReading: true }))
  const soon = Math.max(state.now + CHANGE_DEBOUNCE_MS, lastStartedAt + MIN_READING_GAP_MS)
  return stay(withPolling(state, { nextReadingAt: Math.min(nextReadingAt, soon) }))
}

/** The event stream ended. It is opened again while readings succeed. */
export function onWatchEnded(state: State): Step {
  return stay(withPolling(state, { isWatching: false, nextWatchAt: state.now + REOPEN_WATCH_AFTER_MS }))
}

/** Updates the connection status and schedules the next reading after a successful one. */
export function finishReading(state: State): State {
  const { settings } = state
  const { polling } = state.swarm
  const usual = polling.lastStartedAt + settings.intervalMs
  const soonest = state.now + MIN_READING_GAP_MS
  const nodeId = state.swarm.reading?.cluster.snapshot.self.nodeId ?? ''
  return withPolling(state, {
    ...(polling.nodeIdsByHost[polling.host] !== nodeId && {
      nodeIdsByHost: { ...polling.nodeIdsByHost, [polling.host]: nodeId },
    }),
    inFlight: null,
    ...(polling.inFlight?.isFull && {
      fullReadingAt: state.now,
      fullReadingMs: state.swarm.reading?.roundTripMs ?? 0,
      needsFullReading: false,
      ...(polling.inFlight.requestId > (polling.outdatedRequestId ?? 0) && { outdatedRequestId: null }),
    }),
    needsAnotherReading: false,
    nextReadingAt: polling.needsAnotherReading
      ? soonest
      : Math.max(usual, Math.min(soonest, state.now + settings.intervalMs)),
    link: polling.link.kind === 'live' ? polling.link : { kind: 'live' },
    leaderless: null,
    pause: null,
    consecutiveFailures: 0,
    maybeSlowHosts: [],
    ...(Object.keys(polling.lockedHosts).length > 0 && { lockedHosts: {} }),
    ...(Object.keys(polling.hostConditions).length > 0 && { hostConditions: {} }),
    ...(polling.leaderlessHosts.length > 0 && { leaderlessHosts: [] }),
    ...(Object.keys(polling.droppedManagers).length > 0 && { droppedManagers: {} }),
    hasSeenLock: false,
    ...(Object.keys(polling.hostProblems).length > 0 && { hostProblems: {} }),
    failedHost: polling.host === 0 ? null : polling.failedHost,
    probe: polling.host === 0 ? null : polling.probe,
  })
}

/** Switches to the next host. It is asked at once, or after a growing pause if all hosts have failed. */
export function failOver(state: State, problem: EngineProblem): Step {
  const { settings } = state
  const { polling } = state.swarm
  const { host: nextHost, consecutiveFailures, rounds } = chooseNextHost(state)
  const retryAt = state.now + (rounds > 0 ? backoffMs(rounds) : 0)
  const failed = withPolling(withoutEarlyReading(noteHostProblem(state, polling.host, problem)), {
    inFlight: null,
    consecutiveFailures,
    host: nextHost,
    nextReadingAt: retryAt,
    link: { kind: 'failed', problem: problemToReport(state, problem), since: notLiveSince(state), retryAt },
    failedHost: chooseFailedHost(state, problem),
    probe: null,
    nextProbeAt: state.now + PROBE_INTERVAL_MS,
  })
  const host = settings.hosts[polling.host] ?? ''
  const node = isDiscoveredHost(settings, polling.host) && { node: nameHost(state, polling.host) }
  const isExpected = problem.kind === 'not-a-swarm' && state.swarm.operations.pendingMembership?.action === 'leave'
  const logged =
    (isAnswering(polling.link) || isResuming(state)) && !isExpected
      ? addToJournal(failed, [{ kind: 'no-answer', host, ...node, problem, isSimulated: isReadFromSimulation(state) }])
      : failed
  return andThen(stopWatching(logged), readIfDue)
}

/** Follows a late reading with a ping, a new reading or another host. */
export function followUpIfLate(state: State): Step {
  const { inFlight } = state.swarm.polling
  if (inFlight === null || state.now < followUpAt(state, inFlight)) return stay(state)
  if (inFlight.ping === 'asked') {
    return andThen(abandonReading(markMaybeSlow(state, inFlight)), rest => failOver(rest, createNoAnswerProblem(state)))
  }
  if (inFlight.ping === 'not-yet') return sendPing(state, inFlight)
  const isHanging = !inFlight.hasData && isEngineHanging(state)
  const earlierSilenceMs = state.now - inFlight.lastDataAt
  return andThen(abandonReading(state), rest =>
    isHanging ? failOver(rest, HANGING_ENGINE) : startReading(rest, { earlierSilenceMs }),
  )
}

/** Marks a host that had little time to answer. It may only be slow, and gets more time on its second try. */
function markMaybeSlow(state: State, { startedAt }: ReadingInFlight): State {
  const { host, maybeSlowHosts } = state.swarm.polling
  if (state.now - startedAt >= MAX_SILENCE_MS || maybeSlowHosts.includes(host)) return state
  return withPolling(state, { maybeSlowHosts: [...maybeSlowHosts, host] })
}

function sendPing(state: State, inFlight: ReadingInFlight): Step {
  const { host, link } = state.swarm.polling
  const pinged = withPolling(state, {
    inFlight: { ...inFlight, ping: 'asked', pingAt: state.now },
    link: link.kind === 'live' ? { kind: 'late', since: inFlight.startedAt } : link,
  })
  return { state: pinged, effects: [{ kind: 'ping', requestId: inFlight.requestId, host }] }
}

export function readIfDue(state: State): Step {
  const { inFlight, nextReadingAt } = state.swarm.polling
  return inFlight === null && state.now >= nextReadingAt ? startReading(state) : stay(state)
}

function startReading(state: State, { followsPing = false, earlierSilenceMs = 0 } = {}): Step {
  const requestId = state.swarm.polling.lastRequestId + 1
  const { host } = state.swarm.polling
  const scope = chooseScope(state)
  const started = withPolling(state, {
    lastRequestId: requestId,
    lastStartedAt: state.now,
    inFlight: {
      requestId,
      isFull: scope.kind === 'full',
      startedAt: state.now,
      lastDataAt: state.now,
      hasData: false,
      followsPing,
      earlierSilenceMs,
      ping: 'not-yet',
      pingAt: state.now,
    },
  })
  const clusterOptions = clusterOptionsOf(withoutEarlyReading(state))
  const { sharedPaths } = state.ui.preferences
  const { restartedTaskIds } = state.swarm.operations
  return {
    state: started,
    effects: [
      {
        kind: 'read',
        requestId,
        host,
        scope,
        clusterOptions,
        ...(sharedPaths && { sharedPaths }),
        ...(restartedTaskIds && { restartedTaskIds }),
        ...(wantsEarlyReading(state) && { wantsEarlyReading: true }),
      },
    ],
  }
}

/** How the next reading is turned into a cluster. */
export function clusterOptionsOf(state: State): ClusterOptions {
  const { reading, taskHistory } = state.swarm
  return {
    lastNodeNames: taskHistory.nodeNames,
    lastNetworks: knownNetworksOf(state),
    deletedTasks: taskHistory.services,
    rememberedTasks: taskHistory.remembered,
    lastTasksByService: reading?.cluster.tasksByService,
    zoneLabel: state.ui.preferences.zoneLabel,
    previous: reading?.cluster ?? null,
  }
}

/** Drops the reading in flight, if there is one. */
export function abandonReading(state: State): Step {
  const { inFlight } = state.swarm.polling
  if (inFlight === null) return stay(state)
  return {
    state: withPolling(state, { inFlight: null }),
    effects: [{ kind: 'abandon', requestId: inFlight.requestId }],
  }
}

/** Opens the swarm's event stream while readings succeed. */
export function watchIfDue(state: State): Step {
  const { link, isWatching, nextWatchAt, host } = state.swarm.polling
  if (link.kind !== 'live' || isWatching || state.now < nextWatchAt) return stay(state)
  return { state: withPolling(state, { isWatching: true }), effects: [{ kind: 'watch', host }] }
}

/** Closes the event stream, so that the stream of another host can be opened. */
export function stopWatching(state: State): Step {
  if (!state.swarm.polling.isWatching) return stay(state)
  const stopped = withPolling(state, { isWatching: false, nextWatchAt: state.now })
  return { state: stopped, effects: [{ kind: 'unwatch' }] }
}

/**
 * `waitedMs`: how long calls have been without an answer. `problem`: omitted if no engine reported the missing leader,
 * and only the silence of an engine shows it.
 */
function markLeaderless(
  state: State,
  waitedMs: number,
  problem?: EngineProblem & { readonly kind: 'no-leader' },
): State {
  const previous = state.swarm.polling.leaderless
  const leaderless = addLeaderlessSign(state, { isReported: problem !== undefined, waitedMs })
  const phase = judgeLeaderlessPhase(withPolling(state, { leaderless }))
  const marked = withPolling(withoutEarlyReading(state), {
    leaderless: { ...leaderless, phase },
    link: { kind: 'no-leader', phase, since: notLiveSince(state), ...(problem === undefined ? {} : { problem }) },
  })
  if (phase === 'no-quorum') return previous?.phase === phase ? marked : addToJournal(marked, [{ kind: 'quorum-lost' }])
  return previous === null ? addToJournal(marked, [{ kind: 'leader-lost' }]) : marked
}

const HANGING_ENGINE: EngineProblem = { kind: 'hanging', node: '', paths: ['/info'], forMs: MAX_ELECTION_MS }

/**
 * The failure of a named host matters more than that of a discovered host that was tried instead. Within one round, a
 * login that waits for the user matters most.
 */
function problemToReport({ settings, swarm: { polling } }: State, problem: EngineProblem): EngineProblem {
  const { host, link, consecutiveFailures } = polling
  if (link.kind !== 'failed') return problem
  const isSameRound = consecutiveFailures % listUsableHosts(settings).length > 0
  return isDiscoveredHost(settings, host) || (isSameRound && needsUserLogin(link.problem)) ? link.problem : problem
}

/** A discovered host that was only tried does not replace the host that it was tried for. */
function chooseFailedHost({ settings, swarm: { polling } }: State, problem: EngineProblem): Polling['failedHost'] {
  const { host, link, failedHost } = polling
  if (listUsableHosts(settings).length === 1) return null
  return link.kind === 'failed' && isDiscoveredHost(settings, host) ? failedHost : { host, problem }
}

function isAnswering(link: ConnectionStatus): boolean {
  return link.kind === 'live' || link.kind === 'late' || link.kind === 'no-leader'
}

function backoffMs(round: number): number {
  return Math.min(MAX_BACKOFF_MS, SECOND_MS * 2 ** (round - 1))
}

/** A local socket has no link that could be lost. */
function createNoAnswerProblem(state: State): EngineProblem {
  const { host, inFlight, nodeIdsByHost } = state.swarm.polling
  const address = state.settings.hosts[host] ?? ''
  const detail = `waited ${Math.round(measureDisplayMs(state, inFlight?.lastDataAt ?? state.now) / SECOND_MS)} s`
  return host in nodeIdsByHost && !address.startsWith('unix:')
    ? { kind: 'unreachable', address: nameHost(state, host), detail, isLost: true }
    : { kind: 'unreachable', address, detail }
}
