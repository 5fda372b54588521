import { type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { fitRow, justifyRows, type Row, rowWidth, span } from '../../components/text/row.ts'
import { glyphsOf, type Looks, QUIET, titleLook, WARNING } from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import { isFromBeginning, MAX_LOG_LINES, type OpenLog } from '../../state/log.ts'
import { NO_RECORDED_LOGS } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { type PanelContext, type PanelDefinition, WITHOUT_ROWS } from '../panel.ts'
import { filterLogLines, findMatchingLines, type LogLineList, type NumberedLine } from './log-lines.ts'
import { isLogFullScreen, logOptionsOf, SINCE_TEXTS } from './log-options.ts'
import { hasLogEnded, listLogProblems } from './log-problems.ts'
import { logRows, measureNames } from './log-row.ts'
import { parseSearch, searchWithTimeout } from './log-search.ts'
import { MAX_LOG_PROBLEMS, maxTopIndex } from './log-size.ts'
import { formatLogSubject } from './log-sources.ts'

/** A log. Logs are requested separately, so they are current even if the last reading is old. */
export const LOGS: PanelDefinition<never, 'logs'> = {
  name: 'logs',
  title: 'Logs',
  keys: ['logs'],
  ...WITHOUT_ROWS,
  draw: drawLog,
}

/** A log that fills the screen has no border, so that the mouse can select its text. */
function drawLog({ state, area, looks }: PanelContext): DrawnPanel {
  const { log } = state.swarm
  const isFullScreen = isLogFullScreen(state)
  const width = isFullScreen ? area.width : area.width - PANEL_COLUMNS
  const height = area.height - (isFullScreen ? 1 : PANEL_ROWS)
  const note = log === null ? [] : noteRow(state, log, looks)
  const title = titleRow(state, width - rowWidth(note, looks) - NOTE_GAP, looks)
  const rows =
    log === null
      ? [[span(state.past === null ? 'Opening the log…' : NO_RECORDED_LOGS, QUIET)]]
      : bodyRows(state, log, { width, height }, looks)
  if (!isFullScreen) {
    return drawPanel({ area, title, note, isFocused: currentView(state).focus === 'logs', rows })
  }
  return {
    boxes: [],
    rowsBelow: [
      justifyRows(title, note, width, looks),
      ...Array.from({ length: height }, (_, index) => rows[index] ?? []),
    ],
  }
}

const PANEL_COLUMNS = 4
const PANEL_ROWS = 2

/** If the title is too long, the number of lines is left out first, then the time range, then the search. */
function titleRow(state: State, room: number, looks: Looks): Row {
  const { screen } = currentView(state)
  if (screen.kind !== 'logs' || screen.ref === undefined) return []
  const { since, search, showsOnlyHits } = logOptionsOf(state)
  const separator = ` ${glyphsOf(looks).separator} `
  const name = span(`Log of ${formatLogSubject(state, screen.ref)}`, titleLook(true))
  const began = since === 0 ? [] : [span(`${separator}${SINCE_TEXTS[since] ?? ''}`, QUIET)]
  const count = state.swarm.log === null ? [] : [span(`${separator}${formatLineCount(state.swarm.log)}`, QUIET)]
  const shown = `${showsOnlyHits ? 'only ' : ''}<${search.startsWith('/') ? '' : '/'}${search}>`
  const hits = search === '' ? [] : [span(`${separator}${shown} ${formatHits(state, search)}`, WARNING)]
  const titles = [
    [name, ...began, ...count, ...hits],
    [name, ...began, ...hits],
    [name, ...hits],
  ]
  const fitting = titles.find(title => rowWidth(title, looks) <= room) ?? [name]
  return rowWidth(fitting, looks) <= room ? fitting : fitRow(fitting, Math.max(0, room), looks)
}

/** Between the title and the note. */
const NOTE_GAP = 5

function formatLineCount({ lineCount, droppedLines }: OpenLog): string {
  const lines = `${lineCount.toLocaleString('en')} ${lineCount === 1 ? 'line' : 'lines'}`
  return droppedLines === 0 ? lines : `the last ${lines}`
}

function formatHits({ swarm: { log } }: State, search: string): string {
  if (log === null) return ''
  const hits = findMatchingLines(log, search)
  const { problem } = parseSearch(search)
  if (problem !== null) return problem.summary
  if (log.currentHit === null) return hits.count === 1 ? '1 hit' : `${hits.count.toLocaleString('en')} hits`
  return `hit ${(hits.indexOf(log.currentHit) + 1).toLocaleString('en')} of ${hits.count.toLocaleString('en')}`
}

function noteRow(state: State, log: OpenLog, looks: Looks): Row {
  const { warning } = glyphsOf(looks)
  if (log.isFull) {
    const reason = isFromBeginning(log)
      ? `only the first ${MAX_LOG_LINES.toLocaleString('en')} lines`
      : formatFullBuffer(state)
    return [span(`${warning} ${reason}`, WARNING)]
  }
  if (log.topLine !== null) {
    const added = log.nextLineNumber - log.pausedAtLine
    const newLines = added === 0 ? '' : `, ${added.toLocaleString('en')} new ${added === 1 ? 'line' : 'lines'} below`
    return [span(`paused${newLines}`, WARNING)]
  }
  if (hasLogEnded(log)) return [span('ended', QUIET)]
  if (log.streams.some(({ state }) => state === 'open')) return [span('following', QUIET)]
  const isBroken = log.streams.some(({ state }) => state === 'broken' || state === 'ended')
  return isBroken ? [span('reconnecting', WARNING)] : [span('opening', QUIET)]
}

const formatFullBuffer = (state: State): string =>
  `paused, buffer full${keyHint(state, 'follow', key => `: ${key} continues`)}`

/** The reasons for missing lines, then the lines. */
function bodyRows(
  state: State,
  log: OpenLog,
  area: { readonly width: number; readonly height: number },
  looks: Looks,
): readonly Row[] {
  const sign = `${glyphsOf(looks).warning} `
  const problemRows = listLogProblems(state, log)
    .slice(0, MAX_LOG_PROBLEMS)
    .map((text): Row => [span(` ${sign}${text}`, WARNING)])
  const height = Math.max(1, area.height - problemRows.length)
  return [...problemRows, ...lineRows(state, log, { ...area, height }, looks)]
}

function lineRows(
  state: State,
  log: OpenLog,
  { width, height }: { readonly width: number; readonly height: number },
  looks: Looks,
): readonly Row[] {
  const options = logOptionsOf(state)
  const shown = filterLogLines(log, options)
  if (shown.count === 0) return [[span(` ${explainNoLines(state, log)}`, QUIET)]]
  const first =
    log.topLine === null ? shown.count - height : Math.min(maxTopIndex(state, log, shown), shown.indexOf(log.topLine))
  const lines = takeLines(shown, Math.max(0, first), height)
  const rowContext = {
    state,
    log,
    width,
    maxRows: options.isWrapped ? height : 1,
    hasTimes: options.showsTimes,
    ...measureNames(state, log, lines, width, looks),
    looks,
  }
  const draw = (pattern: RegExp | null) => lines.flatMap(line => logRows(line, { ...rowContext, pattern }))
  const { pattern } = parseSearch(options.search)
  const rows = (pattern === null ? null : searchWithTimeout(pattern, () => draw(pattern))) ?? draw(null)
  return log.topLine === null ? rows.slice(-height) : rows.slice(0, height)
}

const takeLines = (shown: LogLineList, first: number, count: number): readonly NumberedLine[] =>
  Array.from({ length: count }, (_, index) => shown.at(first + index)).flatMap(line => line ?? [])

/** The first lines arrive with a delay. After this time, a log without lines is empty. */
const MAX_OPENING_MS = 2000

function explainNoLines(state: State, log: OpenLog): string {
  if (log.lineCount > 0) return `No lines match ${logOptionsOf(state).search}`
  const isOpening = log.streams.some(({ state: how }) => how === 'opening') || state.now - log.openedAt < MAX_OPENING_MS
  if (isOpening) return 'Opening the log…'
  return log.since > 1 ? `No lines in ${SINCE_TEXTS[log.since] ?? ''}` : 'No lines yet'
}
