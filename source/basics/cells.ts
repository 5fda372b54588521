import stringWidth from 'string-width'
import { PRINTABLE } from './visible-text.ts'

/** The width of visible text in cells. Wide characters count two, combining marks none. */
export function textWidth(text: string): number {
  return PRINTABLE.test(text) ? text.length : stringWidth(text)
}

/** The start of a visible text with a cut sign, in at most `width` cells. */
export function cutEnd(text: string, width: number, sign: string): string {
  return width <= 0 ? '' : takeCells(text, width - 1) + sign
}

/** A visible text in at most `width` cells: whole if it fits, otherwise its start and `…`. */
export const cutToWidth = (text: string, width: number): string =>
  textWidth(text) <= width ? text : cutEnd(text, width, '…')

/**
 * The end of a visible text with a cut sign, in at most `width` cells. For texts whose end matters most, such as images
 * with tags.
 */
export function cutStart(text: string, width: number, sign: string): string {
  if (textWidth(text) <= width) return text
  if (width <= 0) return ''
  if (PRINTABLE.test(text)) return sign + text.slice(text.length - width + 1)
  const kept: string[] = []
  let cells = 1
  for (const { segment } of Array.from(GRAPHEMES.segment(text)).toReversed()) {
    cells += textWidth(segment)
    if (cells > width) break
    kept.unshift(segment)
  }
  return sign + kept.join('')
}

/** Both ends of a visible text. For texts that can differ at either end, such as hosts and paths. */
export function cutMiddle(text: string, width: number, sign: string): string {
  if (textWidth(text) <= width) return text
  const endWidth = Math.ceil(width / 2)
  if (width > 0 && PRINTABLE.test(text)) {
    return text.slice(0, width - endWidth) + sign + text.slice(text.length - endWidth + 1)
  }
  const end = cutStart(text, endWidth, sign)
  return cutEnd(text, width - textWidth(end) + 1, sign).slice(0, -1) + end
}

/** The longest start of a visible text that fits into these cells. */
export function takeCells(text: string, cells: number): string {
  if (PRINTABLE.test(text)) return text.slice(0, cells)
  let passed = 0
  for (const { segment, index } of GRAPHEMES.segment(text)) {
    passed += textWidth(segment)
    if (passed > cells) return text.slice(0, index)
  }
  return text
}

/** A visible text without its first cells. The remaining half of a wide character becomes a blank. */
export function dropCells(text: string, cells: number): string {
  if (PRINTABLE.test(text)) return text.slice(cells)
  let passed = 0
  for (const { segment, index } of GRAPHEMES.segment(text)) {
    if (passed >= cells) return ' '.repeat(passed - cells) + text.slice(index)
    passed += textWidth(segment)
  }
  return ''
}

const GRAPHEMES = new Intl.Segmenter(undefined, { granularity: 'grapheme' })

/** Splits a text into the characters that users see, which may consist of several code points. */
export const splitGraphemes = (text: string): Iterable<Intl.SegmentData> => GRAPHEMES.segment(text)
