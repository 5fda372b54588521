import { Box } from 'ink'
import type { ReactNode } from 'react'
import { highlight, type Row, span } from '../../../text/row.ts'
import { HIT, QUIET, SERIES, titleLook, WARNING } from '../../../text/theme/theme.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { Bar } from '../../components/bar.tsx'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line, Lines } from '../../components/line.tsx'
import { Log } from '../../components/log/log.tsx'
import { Panel } from '../../components/panel.tsx'
import { keyHint } from '../../state/key-hints.ts'
import { isFromBeginning, logOriginKey, MAX_LOG_LINES, type OpenLog } from '../../state/log.ts'
import { NO_RECORDED_LOGS } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { Preferences, State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { type PanelDefinition, type PaneProps, WITHOUT_ROWS } from '../panels/panel.ts'
import { filterLogLines, findMatchingLines, type LogLineList, type NumberedLine } from './log-lines.ts'
import { isLogFullScreen, logOptionsOf, SINCE_TEXTS } from './log-options.ts'
import { explainEmptyLog, hasLogEnded, listLogProblems } from './log-problems.ts'
import { parseSearch, searchWithTimeout } from './log-search.ts'
import { MAX_LOG_PROBLEMS, maxTopIndex } from './log-size.ts'
import { formatLogSubject } from './log-sources.ts'
import { formatWriterName, hasManyWriters, type WriterName, writerName } from './writer-name.ts'

/** A log. Logs are requested separately, so they are current even if the last reading is old. */
export const LOGS: PanelDefinition<never, 'logs'> = {
  name: 'logs',
  title: 'Logs',
  keys: ['logs'],
  ...WITHOUT_ROWS,
  Component: Logs,
}

/** A log that fills the screen has no border, so that the mouse can select its text. */
function Logs(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { measure } = useTypesetter()
  const { log } = state.swarm
  const note = log === null ? [] : noteRow(state, log)
  const room = pane.width - measure(note) - NOTE_GAP
  if (isLogFullScreen(state)) {
    return (
      <Box flexDirection="column">
        <Bar left={titleRow(state, room)} right={note} />
        <LogBody height={pane.height - 1} />
      </Box>
    )
  }
  return (
    <Panel {...pane} title={titleRow(state, room - BORDER_COLUMNS)} note={note}>
      <LogBody height={pane.height - BORDER_ROWS} />
    </Panel>
  )
}

/** If the title is too long, the number of lines is left out first, then the time range, then the search. */
function titleRow(state: State, room: number): Row {
  const { screen } = currentView(state)
  if (screen.kind !== 'logs' || screen.ref === undefined) return []
  const { since, search, showsOnlyHits } = logOptionsOf(state)
  const { measure, fit } = typesetterOf(state)
  const name = span(`Log of ${formatLogSubject(state, screen.ref)}`, titleLook(true))
  const began = since === 0 ? [] : [span(` · ${SINCE_TEXTS[since] ?? ''}`, QUIET)]
  const count = state.swarm.log === null ? [] : [span(` · ${formatLineCount(state.swarm.log)}`, QUIET)]
  const shown = `${showsOnlyHits ? 'only ' : ''}<${search.startsWith('/') ? '' : '/'}${search}>`
  const hits = search === '' ? [] : [span(` · ${shown} ${formatHits(state, search)}`, WARNING)]
  const titles = [
    [name, ...began, ...count, ...hits],
    [name, ...began, ...hits],
    [name, ...hits],
  ]
  const fitting = titles.find(title => measure(title) <= room) ?? [name]
  return measure(fitting) <= room ? fitting : fit(fitting, Math.max(0, room))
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

function noteRow(state: State, log: OpenLog): Row {
  if (log.isFull) {
    const reason = isFromBeginning(log)
      ? `only the first ${MAX_LOG_LINES.toLocaleString('en')} lines`
      : formatFullBuffer(state)
    return [span(`▲ ${reason}`, WARNING)]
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
function LogBody({ height }: { readonly height: number }): ReactNode {
  const state = useDashboardState()
  const { log } = state.swarm
  if (log === null) return <Line look={QUIET}>{state.past === null ? 'Opening the log…' : NO_RECORDED_LOGS}</Line>
  const problems = listLogProblems(state, log).slice(0, MAX_LOG_PROBLEMS)
  return (
    <>
      <Lines rows={problems.map(text => [span(` ▲ ${text}`, WARNING)])} />
      <LogLines log={log} height={Math.max(1, height - problems.length)} />
    </>
  )
}

function LogLines({ log, height }: { readonly log: OpenLog; readonly height: number }): ReactNode {
  const state = useDashboardState()
  const hasNodes = useWidth() >= COLUMNS_FOR_NODES
  const options = logOptionsOf(state)
  const shown = filterLogLines(log, options)
  if (shown.count === 0) return <NoLines log={log} height={height} />
  const first =
    log.topLine === null ? shown.count - height : Math.min(maxTopIndex(state, log, shown), shown.indexOf(log.topLine))
  const hasNames = hasManyWriters(log)
  const formatName = (name: WriterName) => (hasNodes ? formatWriterName(name) : name.task)
  const writers = hasNames ? [...log.writers.values()].slice(-MEASURED_WRITERS).filter(({ name }) => name !== '') : []
  const lines = takeLines(shown, Math.max(0, first), height).map(({ number, line }) => ({
    time: options.showsTimes ? formatLineTime(line.time, state.ui.preferences.timeZone) : '',
    writer: hasNames ? formatName(writerName(state, log, line)) : '',
    writerLook: SERIES[(log.writers.get(logOriginKey(line.origin))?.index ?? 0) % SERIES.length] ?? QUIET,
    text: line.text,
    isError: line.isError,
    isCurrentHit: number === log.currentHit,
  }))
  return (
    <Log
      lines={lines}
      height={height}
      writers={writers.map(({ name, node }) => formatName({ task: name, node }))}
      isWrapped={options.isWrapped}
      isFollowing={log.topLine === null}
      markHits={texts => markHits(texts, options.search)}
    />
  )
}

function NoLines({ log, height }: { readonly log: OpenLog; readonly height: number }): ReactNode {
  const state = useDashboardState()
  const { layOut } = useTypesetter()
  const width = useWidth()
  const passages = (log.lineCount === 0 ? explainEmptyLog(state, log) : null) ?? [
    { line: [span(explainNoLines(state, log), QUIET)] },
  ]
  const rows = layOut(passages, width - 1).slice(0, height)
  return <Lines rows={rows.map(row => [span(' '), ...row])} />
}

const COLUMNS_FOR_NODES = 100
const MEASURED_WRITERS = 100

function markHits(texts: readonly Row[], search: string): readonly Row[] {
  const { pattern } = parseSearch(search)
  if (pattern === null) return texts
  return searchWithTimeout(pattern, () => texts.map(text => highlight(text, pattern, HIT, MAX_MARKED_HITS))) ?? texts
}

/** For each line. */
const MAX_MARKED_HITS = 50

/** `12:03:11.042` in the time zone of the preferences. Blanks for a line without a time stamp. */
function formatLineTime(time: string, zone: Preferences['timeZone']): string {
  if (time === '') return ' '.repeat('12:03:11.042'.length)
  if (zone === 'utc') return time.slice('2026-11-21T'.length, '2026-11-21T12:03:11.042'.length)
  const date = new Date(time)
  const parts = [date.getHours(), date.getMinutes(), date.getSeconds()].map(part => String(part).padStart(2, '0'))
  return `${parts.join(':')}.${String(date.getMilliseconds()).padStart(3, '0')}`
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
