import type { ReactNode } from 'react'
import { type Row, span } from '../../../text/row.ts'
import { KEY, type Look, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { usePalette, useTypesetter, useWidth } from '../contexts.ts'
import { Lines } from '../line.tsx'
import { parseAnsiColours, plainText } from './ansi-colours.ts'

export type ShownLogLine = {
  /** `''` if times are hidden. */
  readonly time: string
  /** `''` in the log of a single task. */
  readonly writer: string
  readonly writerLook: Look
  /** Untrusted, with the colours of the program that wrote it. */
  readonly text: string
  readonly isError: boolean
  readonly isCurrentHit: boolean
}

type LogProps = {
  readonly lines: readonly ShownLogLine[]
  readonly height: number
  /** The names of all writers, so that their column keeps its width while the log scrolls. */
  readonly writers?: readonly string[]
  readonly isWrapped?: boolean
  /** Wrapped lines that do not all fit lose their first rows instead of their last. */
  readonly isFollowing?: boolean
  /** Marks the hits of a search in the texts of all lines. */
  readonly markHits?: (texts: readonly Row[]) => readonly Row[]
}

/** `12:03:11.042 api.3@w1 | text`, with `!` instead of `|` for an error. */
export function Log(props: LogProps): ReactNode {
  const { lines, height, writers = [], isWrapped = false, isFollowing = false, markHits = texts => texts } = props
  const { measure, wrap } = useTypesetter()
  const { depth } = usePalette()
  const width = useWidth()
  const prefixes = usePrefixes(lines, writers)
  const rooms = prefixes.map(prefix => Math.max(1, width - measure(prefix)))
  const maxRows = isWrapped ? height : 1
  const texts = markHits(
    lines.map(({ text }, index) => parseAnsiColours(takeVisiblePart(text, (rooms[index] ?? 0) * maxRows), depth)),
  )
  const rows = texts.flatMap((text, index) => {
    const [prefix, room] = [prefixes[index] ?? [], rooms[index] ?? 1]
    const parts = maxRows === 1 ? [text] : wrap(text, room, { breaks: 'anywhere', maxRows })
    return parts.map((part, number) => [...(number === 0 ? prefix : [span(' '.repeat(width - room))]), ...part])
  })
  return <Lines rows={isFollowing ? rows.slice(-height) : rows.slice(0, height)} isTable />
}

/** The text before each line: the pointer to the current hit, the time, the writer and the stream. */
function usePrefixes(lines: readonly ShownLogLine[], writers: readonly string[]): readonly Row[] {
  const { measure, fit, shorten, glyphs } = useTypesetter()
  const maxWidth = Math.floor(useWidth() * MAX_WRITER_SHARE)
  const widest = Math.max(0, ...writers.map(measure), ...lines.map(({ writer }) => measure(writer)))
  const nameWidth = Math.min(widest, maxWidth)
  const shortName = widest > maxWidth ? shorten(writers, maxWidth) : (name: string) => name
  return lines.map(({ time, writer, writerLook, isError, isCurrentHit }) => [
    isCurrentHit ? span(glyphs.pointer, KEY) : span(' '),
    ...(time === '' ? [] : [span(`${time} `, QUIET)]),
    ...(nameWidth === 0 ? [] : [...fit([span(shortName(writer), writerLook)], nameWidth), span(' ')]),
    isError ? span('! ', WARNING) : nameWidth === 0 ? span('  ') : span('| ', QUIET),
  ])
}

const MAX_WRITER_SHARE = 0.3

/** Cuts off what cannot be visible in these cells: some lines are whole files. */
const takeVisiblePart = (text: string, cells: number): string =>
  expandTabs(text.slice(0, cells * 2 + MAX_INVISIBLE_CHARACTERS))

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
