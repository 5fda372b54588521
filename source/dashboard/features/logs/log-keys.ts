import type { LogLine } from '../../../swarm/logs/line.ts'
import { plainText } from '../../components/log/ansi-colours.ts'
import { findLogSubject } from '../../screens/logs/find-log-subject.ts'
import { filterLogLines, findMatchingLines } from '../../screens/logs/log-lines.ts'
import { logOptionsOf } from '../../screens/logs/log-options.ts'
import { parseSearch, retrySearch } from '../../screens/logs/log-search.ts'
import { logArea, maxTopIndex, topIndex } from '../../screens/logs/log-size.ts'
import { findWiderSubject, formatLogSubject } from '../../screens/logs/log-sources.ts'
import { formatWriterName, hasManyWriters, writerName } from '../../screens/logs/writer-name.ts'
import { findShownNodeId } from '../../screens/shown-service.ts'
import type { Action } from '../../state/action.ts'
import { notify, notifyNoEffect, withNavigation, withSwarm, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { isFromBeginning, type OpenLog } from '../../state/log.ts'
import { NO_RECORDED_LOGS } from '../../state/read-only-reason.ts'
import { currentView, type LogOptions } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { push } from '../navigation/views.ts'

/** Opens the log of the marked or selected objects. From a log, opens the one that contains it: from a task its service. */
export function openLogs(state: State): Step {
  const { screen } = currentView(state)
  const isLog = screen.kind === 'logs' && screen.ref !== undefined
  const subject = isLog ? findWiderSubject(state, screen.ref) : findLogSubject(state)
  if (subject !== null) return stay(push(state, { kind: 'logs', ref: subject }))
  return stay(notifyNoEffect(state, isLog ? "This log isn't part of a larger one" : explainNoSubject(state)))
}

function explainNoSubject(state: State): string {
  const { screen, focus } = currentView(state)
  const isOnNode = screen.kind === 'node' || focus === 'nodes' || focus === 'maintenance'
  return isOnNode && findShownNodeId(state) !== null
    ? 'No tasks are running on this node'
    : 'No logs here. Services, tasks, stacks and nodes have them.'
}

/** `run`: not called in the past, because logs are not recorded. */
function logKey(
  name: string,
  key: string,
  texts: Pick<Action, 'description' | 'barLabel' | 'menuLabel' | 'isUseful'>,
  run: Action['run'],
): Action {
  return { name, keys: [key], group: 'logs', ...texts, run, whyNot: explainNoLogs }
}

/** The same digits go to other screens outside logs, so the notice says how to get there. */
function sinceKey(name: string, choice: number, description: string): Action {
  return logKey(name, `${choice}`, { description, menuLabel: description.replace('the ', '') }, state => {
    const hint = keyHint(state, 'back', key => `. For other screens, leave the log with ${key}.`)
    return readLogSince(notify(state, 'info', `Log: ${description}${hint}`), choice)
  })
}

const hasLog = (state: State): boolean => state.swarm.log !== null
const hasLines = (state: State): boolean => (state.swarm.log?.lineCount ?? 0) > 0
const hasSearch = (state: State): boolean => logOptionsOf(state).search !== ''

export const LOG_KEYS: readonly Action[] = [
  logKey('follow', 's', { description: 'follow on/off', barLabel: 'follow', isUseful: hasLog }, followOrPause),
  logKey('wrap', 'w', { description: 'wrap long lines on/off', barLabel: 'wrap' }, state =>
    changeOptions(state, ({ isWrapped }) => ({ isWrapped: !isWrapped })),
  ),
  logKey('times', 't', { description: 'timestamps on/off', barLabel: 'times' }, state =>
    changeOptions(state, ({ showsTimes }) => ({ showsTimes: !showsTimes })),
  ),
  logKey('full', 'f', { description: 'full screen on/off', barLabel: 'full' }, state =>
    changeOptions(state, ({ isFullScreen }) => ({ isFullScreen: !isFullScreen })),
  ),
  logKey('only-hits', '&', { description: 'only matching lines', barLabel: 'matching', isUseful: hasSearch }, state =>
    logOptionsOf(state).search === ''
      ? stay(requireSearch(state))
      : changeOptions(state, ({ showsOnlyHits }) => ({ showsOnlyHits: !showsOnlyHits })),
  ),
  logKey('save', 'ctrl+s', { description: 'save to a file', barLabel: 'save', isUseful: hasLines }, state =>
    stay(askForFile(state)),
  ),
  sinceKey('since-tail', 0, 'the last lines'),
  sinceKey('since-head', 1, 'from the beginning'),
  sinceKey('since-1m', 2, 'the last minute'),
  sinceKey('since-5m', 3, 'the last 5 minutes'),
  sinceKey('since-15m', 4, 'the last 15 minutes'),
  sinceKey('since-30m', 5, 'the last 30 minutes'),
  sinceKey('since-1h', 6, 'the last hour'),
]

/** Why there are no logs in the past; `null` in the present. */
function explainNoLogs({ past }: State): string | null {
  return past === null ? null : NO_RECORDED_LOGS
}

function changeOptions(state: State, change: (options: LogOptions) => Partial<LogOptions>): Step {
  return stay(withLogOptions(state, change(logOptionsOf(state))))
}

function followOrPause(state: State): Step {
  const { log } = state.swarm
  if (log === null) return stay(state)
  return stay(log.topLine === null ? pause(state, log) : follow(state, log))
}

const requireSearch = (state: State): State =>
  notifyNoEffect(state, `No search yet${keyHint(state, 'filter', key => `: press ${key} first`)}`)

/** Reads the log again, from another time. `choice`: the `since` of the log options. */
function readLogSince(state: State, choice: number): Step {
  return stay(withSwarm(withLogOptions(state, { since: choice }), { log: null }))
}

/** Scrolls the log. Scrolling up pauses following; the end resumes it. */
export function scrollLog(state: State, by: 'row' | 'page' | 'end', direction: 1 | -1): State {
  const { log } = state.swarm
  if (log === null) return state
  const shown = filterLogLines(log, logOptionsOf(state))
  const last = maxTopIndex(state, log, shown)
  const distance = { row: 1, page: Math.max(1, logArea(state, log).rows - 2), end: shown.count }[by]
  const index = Math.max(0, topIndex(log, shown, last) + direction * distance)
  if (direction > 0 && index >= last) return follow(state, log)
  return last === 0 ? state : withTop(state, log, shown.at(index)?.number ?? null)
}

/** Goes to the next or previous matching line. After the last one comes the first. */
export function goToLogHit(state: State, direction: 1 | -1): State {
  const { log } = state.swarm
  if (log === null) return state
  const options = logOptionsOf(state)
  if (options.search === '') return requireSearch(state)
  const hits = findMatchingLines(log, options.search)
  const { problem } = parseSearch(options.search)
  if (problem !== null) return notify(state, 'warning', problem.text)
  if (hits.count === 0) return notify(state, 'info', `Nothing matches ${options.search}`)
  const shown = filterLogLines(log, options)
  const last = maxTopIndex(state, log, shown)
  const from = log.currentHit ?? shown.at(topIndex(log, shown, last))?.number ?? 0
  const currentIndex = hits.indexOf(from)
  const isAtHit = hits.at(currentIndex)?.number === log.currentHit
  const nextIndex = direction > 0 ? currentIndex + (isAtHit ? 1 : 0) : currentIndex - 1
  const currentHit = hits.at((nextIndex + hits.count) % hits.count)?.number ?? from
  const top = shown.indexOf(currentHit) - Math.floor(logArea(state, log).rows / 2)
  const scrolled =
    last === 0 ? state : withTop(state, log, shown.at(Math.max(0, Math.min(last, top)))?.number ?? currentHit)
  const found =
    scrolled.swarm.log === null ? scrolled : withSwarm(scrolled, { log: { ...scrolled.swarm.log, currentHit } })
  if (nextIndex >= 0 && nextIndex < hits.count) return found
  return notify(found, 'info', direction > 0 ? 'Back at the first hit' : 'Back at the last hit')
}

/** Applies the search text while the user types it. */
export function searchLog(state: State, text: string): State {
  retrySearch(text)
  const searched = withLogOptions(state, { search: text, ...(text === '' ? { showsOnlyHits: false } : {}) })
  return searched.swarm.log === null
    ? searched
    : withSwarm(searched, { log: { ...searched.swarm.log, currentHit: null } })
}

/** The search text; `''` if there is none. */
export const logSearch = (state: State): string => logOptionsOf(state).search

/** The suggested file for a saved log. Empty if there is no state folder. */
function defaultLogFile(state: State): string {
  const { stateFolder } = state.settings
  const { log } = state.swarm
  if (stateFolder === undefined || log === null) return ''
  const name = formatLogSubject(state, log.subject)
    .replace(/[^\w.@-]+/g, '-')
    .slice(0, MAX_NAME_LENGTH)
  const [date = '', time = ''] = new Date(state.now).toISOString().split('T')
  return `${stateFolder}/logs/${name}-${date.replaceAll('-', '')}-${time.slice(0, 8).replaceAll(':', '')}.log`
}

const MAX_NAME_LENGTH = 60

/** Saves the lines in memory as the screen shows them: filtered, with or without timestamps. */
export function saveLog(state: State, file: string): Step {
  const { log } = state.swarm
  const path = file.trim()
  if (log === null || path === '') return stay(state)
  const options = logOptionsOf(state)
  const shown = filterLogLines(log, options)
  const lines = Array.from({ length: shown.count }, (_, index) => {
    const line = shown.at(index)?.line
    return line === undefined ? '' : writeLine(state, log, line)
  })
  return { state, effects: [{ kind: 'save-file', file: path, lines }] }
}

function writeLine(state: State, log: OpenLog, line: LogLine): string {
  const time = logOptionsOf(state).showsTimes && line.time !== '' ? `${line.time} ` : ''
  const writer = hasManyWriters(log) ? `${formatWriterName(writerName(state, log, line))} ` : ''
  return `${time}${writer}${line.isError ? '!' : '|'} ${plainText(line)}`
}

/** Reports whether the file was saved. */
export function onFileSaved(state: State, file: string, error: string | null): State {
  return error === null
    ? notify(state, 'info', `Saved to ${file}`)
    : notify(state, 'warning', `Could not save ${file}: ${error}`)
}

function askForFile(state: State): State {
  if (!hasLines(state)) return notifyNoEffect(state, 'No lines to save yet')
  return withNavigation(state, { prompt: { kind: 'save', text: defaultLogFile(state) } })
}

/** Keeps the lines on the screen. New lines are counted. */
function pause(state: State, log: OpenLog): State {
  const shown = filterLogLines(log, logOptionsOf(state))
  return withTop(state, log, shown.at(maxTopIndex(state, log, shown))?.number ?? log.nextLineNumber)
}

/** Goes to the end and follows it. If reading stopped because the memory for lines was full, the log is read again. */
function follow(state: State, log: OpenLog): State {
  return log.isFull && !isFromBeginning(log) ? withSwarm(state, { log: null }) : withTop(state, log, null)
}

function withTop(state: State, log: OpenLog, topLine: number | null): State {
  const pausedAtLine = log.topLine === null ? log.nextLineNumber : log.pausedAtLine
  return withSwarm(state, {
    log: { ...log, topLine, pausedAtLine, currentHit: topLine === null ? null : log.currentHit },
  })
}

const withLogOptions = (state: State, change: Partial<LogOptions>): State =>
  withView(state, { logOptions: { ...logOptionsOf(state), ...change } })
