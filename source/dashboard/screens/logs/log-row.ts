import type { LogLine } from '../../../swarm/logs/line.ts'
import { fitRow, type Row, rowWidth, type Span, span, textWidth } from '../../components/text/row.ts'
import { type ShortName, shortenNames } from '../../components/text/short-names.ts'
import { visibleText } from '../../components/text/visible-text.ts'
import { glyphsOf, HIT, KEY, type Looks, QUIET, SERIES, WARNING } from '../../components/theme/theme.ts'
import { logOriginKey, type OpenLog } from '../../state/log.ts'
import type { Preferences, State } from '../../state/state.ts'
import { parseAnsiColours } from './ansi-colours.ts'
import type { NumberedLine } from './log-lines.ts'
import { plainText } from './log-search.ts'
import { wrapLogRow } from './wrap-log-row.ts'
import { formatWriterName, hasManyWriters, type WriterName, writerName } from './writer-name.ts'

/** The same for all lines of a frame. */
export type LogRowContext = {
  readonly state: State
  readonly log: OpenLog
  /** In cells, with the mark before a hit. */
  readonly width: number
  /** For a single line. */
  readonly maxRows: number
  readonly hasTimes: boolean
  /** The search. */
  readonly pattern: RegExp | null
  readonly nameWidth: number
  /** Shortens the names that do not fit, and keeps them different from each other. */
  readonly shortName: ShortName
  readonly hasNodes: boolean
  readonly looks: Looks
}

/** From this width on, lines also show the node. */
const WIDE_COLUMNS = 100
const MAX_NAME_SHARE = 0.3

/** The width for the writers' names, and whether there is room for their nodes. */
export function measureNames(
  state: State,
  log: OpenLog,
  lines: readonly NumberedLine[],
  width: number,
  looks: Looks,
): Pick<LogRowContext, 'nameWidth' | 'shortName' | 'hasNodes'> {
  const hasNodes = width >= WIDE_COLUMNS
  if (!hasManyWriters(log)) return { nameWidth: 0, shortName: name => visibleText(name, looks.isAscii), hasNodes }
  const writers = [...log.writers.values()].slice(-MEASURED_WRITERS)
  const recordedNames = writers.filter(({ name }) => name !== '').map(({ name, node }) => ({ task: name, node }))
  const allNames = [...recordedNames, ...lines.map(({ line }) => writerName(state, log, line))]
  const fullNames = allNames.map(name => formatName(name, hasNodes))
  const widest = Math.max(0, ...fullNames.map(name => textWidth(visibleText(name, looks.isAscii))))
  const maxWidth = Math.floor(width * MAX_NAME_SHARE)
  if (widest <= maxWidth) return { nameWidth: widest, shortName: name => visibleText(name, looks.isAscii), hasNodes }
  return {
    nameWidth: maxWidth,
    shortName: shortenNames(fullNames.slice(0, recordedNames.length), maxWidth, looks),
    hasNodes,
  }
}

const MEASURED_WRITERS = 100

const formatName = (name: WriterName, hasNodes: boolean): string => (hasNodes ? formatWriterName(name) : name.task)

/** `api.3@w1 | text`, with `!` instead of `|` for an error. The log of a single task has no names. */
export function logRows({ number, line }: NumberedLine, context: LogRowContext): readonly Row[] {
  const { log, width, maxRows, looks } = context
  const prefix = prefixOf(line, context)
  const mark = number === log.currentHit ? span(glyphsOf(looks).pointer, KEY) : span(' ')
  const room = Math.max(1, width - rowWidth(prefix, looks) - 1)
  const text = textOf(line, room, context)
  if (maxRows === 1) return [[mark, ...prefix, ...text]]
  const [first = [], ...more] = wrapLogRow(text, room, maxRows, looks)
  const indent = span(' '.repeat(width - room))
  return [[mark, ...prefix, ...first], ...more.map(row => [indent, ...row])]
}

function prefixOf(line: LogLine, { state, log, nameWidth, shortName, hasNodes, hasTimes, looks }: LogRowContext): Row {
  const separator = line.isError ? span('! ', WARNING) : nameWidth === 0 ? NO_NAME : span('| ', QUIET)
  const time = hasTimes ? [span(`${formatLineTime(line.time, state.ui.preferences.timeZone)} `, QUIET)] : []
  if (nameWidth === 0) return [...time, separator]
  const fullName = formatName(writerName(state, log, line), hasNodes)
  const name = shortName(fullName)
  const { index = 0 } = log.writers.get(logOriginKey(line.origin)) ?? {}
  const look = SERIES[index % SERIES.length] ?? QUIET
  return [...time, ...fitRow([span(name, look)], nameWidth, looks), span(' '), separator]
}

const NO_NAME = span('  ')

/** Cuts off what cannot be visible: some lines are whole files. */
function textOf({ text }: LogLine, room: number, { maxRows, pattern, looks }: LogRowContext): Row {
  const visiblePart = expandTabs(text.slice(0, room * maxRows * 2 + MAX_INVISIBLE_CHARACTERS))
  const row = parseAnsiColours(visiblePart, looks.depth)
  return pattern === null ? row : markHits(row, pattern)
}

/** Colour sequences consist of characters, but take no cells. */
const MAX_INVISIBLE_CHARACTERS = 1000
const TAB_COLUMNS = 8

/** A terminal has its own tab stops, which do not depend on where the line begins. */
function expandTabs(text: string): string {
  if (!text.includes('\t')) return text
  let column = 0
  const parts = text.split('\t')
  return parts
    .map((part, index) => {
      column += plainText({ text: part }).length
      const blanks = index === parts.length - 1 ? 0 : TAB_COLUMNS - (column % TAB_COLUMNS)
      column += blanks
      return part + ' '.repeat(blanks)
    })
    .join('')
}

/** A hit can span several colours. */
function markHits(row: Row, pattern: RegExp): Row {
  const text = row.map(piece => piece.text).join('')
  pattern.lastIndex = 0
  const hits = [...text.matchAll(pattern)].slice(0, MAX_MARKED_HITS).filter(([hit]) => hit !== '')
  return hits.reduce<Row>((marked, { 0: hit, index }) => markRange(marked, index, index + hit.length), row)
}

const MAX_MARKED_HITS = 50

function markRange(row: Row, from: number, to: number): Row {
  let at = 0
  return row.flatMap((piece): readonly Span[] => {
    const begin = Math.min(Math.max(from - at, 0), piece.text.length)
    const end = Math.min(Math.max(to - at, 0), piece.text.length)
    at += piece.text.length
    if (begin >= end) return [piece]
    const parts = [
      { ...piece, text: piece.text.slice(0, begin) },
      { text: piece.text.slice(begin, end), look: HIT },
      { ...piece, text: piece.text.slice(end) },
    ]
    return parts.filter(part => part.text !== '')
  })
}

/** `12:03:11.042` in the time zone of the preferences. Blanks for a line without a time stamp. */
function formatLineTime(time: string, zone: Preferences['timeZone']): string {
  if (time === '') return ' '.repeat('12:03:11.042'.length)
  if (zone === 'utc') return time.slice('2026-11-21T'.length, '2026-11-21T12:03:11.042'.length)
  const date = new Date(time)
  const parts = [date.getHours(), date.getMinutes(), date.getSeconds()].map(part => String(part).padStart(2, '0'))
  return `${parts.join(':')}.${String(date.getMilliseconds()).padStart(3, '0')}`
}
