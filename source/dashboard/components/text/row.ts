import stringWidth from 'string-width'
import { glyphsOf, isSameLook, type Look, type Looks, PLAIN } from '../theme/theme.ts'
import { PRINTABLE, visibleText } from './visible-text.ts'

/** Text with one look. The text can be anything: it is made visible where it is measured and drawn. */
export type Span = { readonly text: string; readonly look: Look }

/** One line of the screen or a part of it, from left to right. */
export type Row = readonly Span[]

export const span = (text: string, look: Look = PLAIN): Span => ({ text, look })

/** The row in exactly `width` cells: cut with `…` or filled with blanks. */
export function fitRow(row: Row, width: number, looks: Looks): Row {
  const { spans, left } = takeSpans(row, width, looks)
  return left > 0 ? padRow(spans, left) : spans
}

/** The row in at most `width` cells, cut with `…`. */
export const truncateRow = (row: Row, width: number, looks: Looks): Row => takeSpans(row, width, looks).spans

/** The spans that fit, made visible. `left`: the cells that stay free. */
function takeSpans(row: Row, width: number, looks: Looks): { readonly spans: Row; readonly left: number } {
  const fitted: Span[] = []
  let left = width
  for (let index = 0; index < row.length; index += 1) {
    const piece = row[index] as Span
    const shown = visibleText(piece.text, looks.isAscii)
    const cells = textWidth(shown)
    const isTooMuch = cells > left || (cells === left && hasText(row, index + 1))
    const kept = isTooMuch ? cutText(shown, left, looks) : shown
    if (kept !== '') fitted.push(kept === piece.text ? piece : span(kept, piece.look))
    left -= isTooMuch ? textWidth(kept) : cells
    if (isTooMuch) break
  }
  return { spans: fitted, left }
}

export const isSameRow = (one: Row, other: Row): boolean =>
  one.length === other.length && one.every((piece, index) => isSameSpan(piece, other[index]))

const isSameSpan = ({ text, look }: Span, other: Span | undefined): boolean =>
  text === other?.text && isSameLook(look, other.look)

/** The row without its first cells. The remaining half of a wide character becomes a blank. */
export function dropStart(row: Row, cells: number, looks: Looks): Row {
  let left = cells
  return row.flatMap(({ text, look }) => {
    if (left <= 0) return [{ text, look }]
    const shown = visibleText(text, looks.isAscii)
    const width = textWidth(shown)
    if (width <= left) {
      left -= width
      return []
    }
    const rest = dropTextStart(shown, left)
    left = 0
    return [{ text: rest, look }]
  })
}

/** The longest start of a visible text that fits into these cells. */
function takeCells(text: string, cells: number): string {
  if (PRINTABLE.test(text)) return text.slice(0, cells)
  let passed = 0
  for (const { segment, index } of GRAPHEMES.segment(text)) {
    passed += textWidth(segment)
    if (passed > cells) return text.slice(0, index)
  }
  return text
}

function dropTextStart(text: string, cells: number): string {
  if (PRINTABLE.test(text)) return text.slice(cells)
  let passed = 0
  for (const { segment, index } of GRAPHEMES.segment(text)) {
    if (passed >= cells) return ' '.repeat(passed - cells) + text.slice(index)
    passed += textWidth(segment)
  }
  return ''
}

/** The width of the uncut row in cells. */
export function rowWidth(row: Row, looks: Pick<Looks, 'isAscii'>): number {
  return row.reduce((sum, { text }) => sum + textWidth(visibleText(text, looks.isAscii)), 0)
}

/** One row at the left edge and one at the right edge of `width` cells. The left one is cut if both do not fit. */
export function justifyRows(left: Row, right: Row, width: number, looks: Looks): Row {
  const rightWidth = Math.min(rowWidth(right, looks), width)
  const leftWidth = Math.min(rowWidth(left, looks), width - rightWidth)
  const gap = width - rightWidth - leftWidth
  const fill = gap > 0 ? [span(' '.repeat(gap))] : []
  return [...fitRow(left, leftWidth, looks), ...fill, ...fitRow(right, rightWidth, looks)]
}

/** The row with a blank at each end. */
export const addMargins = (row: Row): Row => [span(' '), ...row, span(' ')]

/** Joins rows with a separator. */
export function joinRows(rows: readonly Row[], between: Span): Row {
  return rows.flatMap((row, index) => (index === 0 ? row : [between, ...row]))
}

/** The first rows that fit into `width` cells with the separator `between` them. */
export function takeFitting(rows: readonly Row[], between: Span, width: number, looks: Looks): Row {
  const fitting: Row[] = []
  let left = width
  for (const row of rows) {
    left -= rowWidth(row, looks) + (fitting.length > 0 ? rowWidth([between], looks) : 0)
    if (left < 0 && fitting.length > 0) break
    fitting.push(row)
  }
  return joinRows(fitting, between)
}

/** The looks that determine the cut sign. */
export type CutLooks = Pick<Looks, 'isAscii' | 'hasConsoleFont'>

/** The width of visible text in cells. Wide characters count two, combining marks none. */
export function textWidth(text: string): number {
  return PRINTABLE.test(text) ? text.length : stringWidth(text)
}

/** The start of a visible text with a cut sign, in at most `width` cells. */
export function cutText(text: string, width: number, looks: CutLooks): string {
  return width <= 0 ? '' : takeCells(text, width - 1) + glyphsOf(looks).cut
}

/**
 * The end of a visible text with a cut sign, in at most `width` cells. For texts whose end matters most, such as images
 * with tags.
 */
export function cutStart(text: string, width: number, looks: CutLooks): string {
  if (textWidth(text) <= width) return text
  if (width <= 0) return ''
  const { cut } = glyphsOf(looks)
  if (PRINTABLE.test(text)) return cut + text.slice(text.length - width + 1)
  const kept: string[] = []
  let cells = 1
  for (const { segment } of Array.from(GRAPHEMES.segment(text)).toReversed()) {
    cells += textWidth(segment)
    if (cells > width) break
    kept.unshift(segment)
  }
  return cut + kept.join('')
}

/** Both ends of a visible text. For texts that can differ at either end, such as hosts and paths. */
export function cutMiddle(text: string, width: number, looks: CutLooks): string {
  if (textWidth(text) <= width) return text
  const endWidth = Math.ceil(width / 2)
  if (width > 0 && PRINTABLE.test(text)) {
    return text.slice(0, width - endWidth) + glyphsOf(looks).cut + text.slice(text.length - endWidth + 1)
  }
  const end = cutStart(text, endWidth, looks)
  return cutText(text, width - textWidth(end) + 1, looks).slice(0, -1) + end
}

/** Wraps text between words into lines of at most `width` cells. Longer words are broken. */
export function wrapText(text: string, width: number, looks: Looks): readonly string[] {
  const lines: string[] = []
  let line = ''
  for (const word of visibleText(text, looks.isAscii)
    .split(' ')
    .flatMap(part => breakWord(part, width))) {
    const longer = line === '' ? word : `${line} ${word}`
    if (textWidth(longer) <= width) {
      line = longer
    } else {
      lines.push(line)
      line = word
    }
  }
  return [...lines, line]
}

/** Wraps a row between words into rows of at most `width` cells. Each word keeps its look. */
export function wrapRow(row: Row, width: number, looks: Looks): readonly Row[] {
  const words = row.flatMap(({ text, look }) => text.split(/(?<= )/).map(word => span(word, look)))
  const lines: Span[][] = [[]]
  let left = width
  for (const word of words.flatMap(one => fitWord(one, width, looks))) {
    const needed = textWidth(word.text.trimEnd())
    if (needed > left && left < width) {
      lines.push([])
      left = width
    }
    lines.at(-1)?.push(word)
    left -= textWidth(word.text)
  }
  return lines.map(trimEnd)
}

const GRAPHEMES = new Intl.Segmenter(undefined, { granularity: 'grapheme' })

/** Splits a text into the characters that users see, which may consist of several code points. */
export const splitGraphemes = (text: string): Iterable<Intl.SegmentData> => GRAPHEMES.segment(text)

function hasText(row: Row, from: number): boolean {
  return row.slice(from).some(({ text }) => text !== '')
}

/** Adds the blanks to the last span if that looks the same, because each span costs extra bytes. */
function padRow(row: Row, cells: number): Row {
  const last = row.at(-1)
  const blanks = ' '.repeat(cells)
  if (last === undefined || last.look === PLAIN) return [...row.slice(0, -1), span((last?.text ?? '') + blanks)]
  return last.look.inverse ? [...row.slice(0, -1), { ...last, text: last.text + blanks }] : [...row, span(blanks)]
}

function breakWord(word: string, width: number): readonly string[] {
  if (textWidth(word) <= width) return [word]
  const parts: string[] = []
  let part = ''
  for (const { segment } of GRAPHEMES.segment(word)) {
    if (part !== '' && textWidth(part + segment) > width) {
      parts.push(part)
      part = ''
    }
    part += segment
  }
  return [...parts, part]
}

function trimEnd(line: readonly Span[]): Row {
  const last = line.at(-1)
  return last === undefined ? [] : [...line.slice(0, -1), { ...last, text: last.text.trimEnd() }]
}

/** Makes a word visible and breaks it if it is wider than a row. */
function fitWord(word: Span, width: number, looks: Looks): readonly Span[] {
  const blanks = word.text.endsWith(' ') ? ' ' : ''
  const parts = wrapText(word.text.trimEnd(), Math.max(1, width), looks)
  return parts.map((part, index) => span(index === parts.length - 1 ? part + blanks : part, word.look))
}
