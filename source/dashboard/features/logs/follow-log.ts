import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { formatNodeName, formatTaskName } from '../../../swarm/snapshot/task.ts'
import { logOptionsOf, SINCE_MINUTES } from '../../screens/logs/log-options.ts'
import { listLogSources, taskById, tasksOfLog } from '../../screens/logs/log-sources.ts'
import { withSwarm } from '../../state/change-state.ts'
import { swarmNow } from '../../state/clock.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { AppEvent } from '../../state/event.ts'
import { lacksTasks } from '../../state/live-state.ts'
import {
  addLogWriters,
  appendLogLines,
  type FollowedLogStream,
  isFromBeginning,
  type LogWriter,
  MAX_LOG_LINES,
  type OpenLog,
} from '../../state/log.ts'
import { currentView, isSameScreen, type LogSubject } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** The lines that a log starts with when it is followed from its end. Many tasks share the total. */
const TAIL_PER_TASK = 500
const TOTAL_TAIL = 5000

/** Opens the log of the current screen, and follows changes of its subject. */
export function followLogIfDue(state: State): Step {
  const { log } = state.swarm
  const subject = wantedSubject(state)
  if (subject === null) return stay(state)
  return log === null ? openLog(state, subject) : updateFollowedLog(nameWriters(state, log), log)
}

/** When `followLogIfDue` has a log to open, milliseconds since 1970. */
export const logDueAt = (state: State): number =>
  state.swarm.log === null && wantedSubject(state) !== null ? state.now : Number.POSITIVE_INFINITY

/** Closes a log that the screen no longer shows. It does not wait for a timer, or a frame would mix two logs. */
export function closeUnwantedLog(state: State): Step {
  const { log } = state.swarm
  if (log === null) return stay(state)
  const subject = wantedSubject(state)
  const isWanted = subject !== null && isSameSubject(log.subject, subject) && log.since === logOptionsOf(state).since
  return isWanted ? stay(state) : { state: withSwarm(state, { log: null }), effects: [{ kind: 'unfollow-logs' }] }
}

/** Drops lines of an earlier request. */
export function onLogReceived(state: State, received: AppEvent & { readonly kind: 'log-received' }): Step {
  const { log } = state.swarm
  if (log?.requestId !== received.requestId || log.isFull) return stay(state)
  const logWithLines = appendLogLines(addLogWriters(log, received.origins), received.lines, received.size)
  const next = { ...logWithLines, skippedLines: logWithLines.skippedLines + received.skipped }
  const named = received.origins.length === 0 ? withSwarm(state, { log: next }) : nameWriters(state, next)
  return { state: named, effects: next.isFull ? [{ kind: 'unfollow-logs' }] : [] }
}

export function onLogStreamsChanged(state: State, requestId: number, streams: readonly FollowedLogStream[]): State {
  const { log } = state.swarm
  return log?.requestId === requestId ? withSwarm(state, { log: { ...log, streams } }) : state
}

/** The length of the first part of a log depends on the number of its tasks. */
function wantedSubject(state: State): LogSubject | null {
  const { screen } = currentView(state)
  return screen.kind === 'logs' && state.swarm.reading !== null && !lacksTasks(state) ? (screen.ref ?? null) : null
}

function openLog(state: State, subject: LogSubject): Step {
  const requestId = state.swarm.polling.lastRequestId + 1
  const log: OpenLog = {
    subject,
    since: logOptionsOf(state).since,
    openedAt: state.now,
    requestId,
    host: state.swarm.polling.host,
    sources: [],
    streams: [],
    chunks: [],
    lineCount: 0,
    characterCount: 0,
    nextLineNumber: 0,
    droppedLines: 0,
    skippedLines: 0,
    writers: new Map(),
    topLine: null,
    pausedAtLine: 0,
    currentHit: null,
    isFull: false,
    isInterrupted: false,
  }
  return follow(withSwarm(state, { polling: { ...state.swarm.polling, lastRequestId: requestId } }), log, false)
}

/** Opens the streams again after a change of the services or the host, and after a lost connection. */
function updateFollowedLog(state: State, log: OpenLog): Step {
  const { link, host } = state.swarm.polling
  const current = state.swarm.log ?? log
  if (log.isFull) return stay(state)
  if (link.kind === 'failed') return stay(withSwarm(state, { log: { ...current, isInterrupted: true } }))
  if (link.kind !== 'live') return stay(state)
  const hasOtherHost = host !== log.host
  const { sources } = listLogSources(state, log.subject)
  const hasOtherSources = JSON.stringify(sources) !== JSON.stringify(log.sources)
  return hasOtherHost || log.isInterrupted || hasOtherSources ? follow(state, current, log.isInterrupted) : stay(state)
}

function follow(state: State, before: OpenLog, reopensEnded: boolean): Step {
  const { host } = state.swarm.polling
  const { sources } = listLogSources(state, before.subject)
  const log = { ...before, sources, host, isInterrupted: false }
  const start = findStreamStart(state, log)
  return {
    state: withSwarm(state, { log }),
    effects: [{ kind: 'follow-logs', requestId: log.requestId, host, sources, ...start, reopensEnded }],
  }
}

/** Swarm applies the tail to each task. */
function findStreamStart(state: State, log: OpenLog): { readonly since: string; readonly tail: number | 'all' } {
  if (isFromBeginning(log)) return { since: '', tail: 'all' }
  const cluster = state.swarm.reading?.cluster
  const tasks = Math.max(1, cluster === undefined ? 1 : tasksOfLog(cluster, log.sources).length)
  const minutes = SINCE_MINUTES[log.since] ?? null
  if (minutes === null) return { since: '', tail: Math.max(10, Math.min(TAIL_PER_TASK, Math.ceil(TOTAL_TAIL / tasks))) }
  const since = (swarmNow(state) - minutes * MINUTE_MS) / SECOND_MS
  return { since: since.toFixed(3), tail: Math.max(TAIL_PER_TASK, Math.ceil(MAX_LOG_LINES / tasks)) }
}

/**
 * Stores the names of the writers. The first line of a task often arrives before the reading that contains the task,
 * and Swarm deletes tasks whose lines are still shown.
 */
function nameWriters(state: State, log: OpenLog): State {
  const cluster = state.swarm.reading?.cluster
  const unnamedWriters = cluster === undefined ? [] : [...log.writers].filter(([, { name }]) => name === '')
  const named = unnamedWriters.flatMap(([key, writer]): readonly (readonly [string, LogWriter])[] => {
    const task = cluster === undefined ? undefined : taskById(cluster).get(writer.origin.taskId)
    if (task === undefined || cluster === undefined) return []
    const node = formatNodeName(writer.origin.nodeId || task.nodeId, cluster)
    return [[key, { ...writer, name: formatTaskName(task, cluster), node }]]
  })
  const writers = named.length === 0 ? log.writers : new Map([...log.writers, ...named])
  return withSwarm(state, { log: writers === log.writers ? log : { ...log, writers } })
}

const isSameSubject = (one: LogSubject, other: LogSubject): boolean =>
  one === other || isSameScreen({ kind: 'logs', ref: one }, { kind: 'logs', ref: other })
