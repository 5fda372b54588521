import { cutEnd, cutMiddle, cutStart, dropCells, textWidth } from '../basics/cells.ts'
import { spellSymbols, visibleText } from '../basics/visible-text.ts'
import { addFillers } from './ambiguous-width.ts'
import { commandRows, toPrintableCommand } from './command.ts'
import { cutImage } from './cut-name.ts'
import type { Passage } from './passage.ts'
import { joinRows, padRow, type Row, type Span, span, toRow } from './row.ts'
import { dropDomain, type ShortName, type Spelling, shortenNames } from './short-names.ts'
import { GLYPHS, type Glyphs } from './theme/glyphs.ts'
import type { Charset } from './theme/terminal.ts'
import { type WrapRules, wrapRow } from './wrap.ts'

/**
 * Measures, cuts and wraps text for the characters of one terminal. It accepts any text, and returns visible text.
 * Components get it from `useTypesetter`, and the pure layout functions from `typesetterOf`.
 */
export type Typesetter = {
  readonly glyphs: Glyphs
  /** The terminal lacks the fine characters of charts: Braille and eighth blocks. */
  readonly isCoarse: boolean
  /** The end that all node names share. It is the first part of a name to be cut. */
  readonly domain: string
  readonly toVisible: (text: string) => string
  /** The command in characters that the terminal shows unchanged. */
  readonly toPrintable: (command: string) => string
  /** The width in cells. */
  readonly measure: (text: string | Row) => number
  /** The row in at most `width` cells, cut with `…`. */
  readonly truncate: (row: Row, width: number) => Row
  /** The row in exactly `width` cells: cut with `…` or filled with blanks. */
  readonly fit: (row: Row, width: number) => Row
  /** The end of a text, for texts whose end matters most. */
  readonly keepEnd: (text: string, width: number) => string
  /** Both ends of a text, for texts that can differ at either end. */
  readonly keepEnds: (text: string, width: number) => string
  /** An image with its whole tag. */
  readonly keepTag: (image: string, width: number) => string
  /** The row without its first cells. */
  readonly dropStart: (row: Row, cells: number) => Row
  /** Removes the node domain from a row that does not fit. Not for commands: pasted names must be complete. */
  readonly fitDomain: (row: Row, width: number) => Row
  /** Shortens names so that no two of them look alike. */
  readonly shorten: (names: readonly string[], width: number) => ShortName
  /** The number of first rows that fit side by side. It is at least 1 if there are any. */
  readonly countFitting: (rows: readonly Row[], between: Span, width: number) => number
  /** These rows, joined. */
  readonly takeFitting: (rows: readonly Row[], between: Span, width: number) => Row
  /** Breaks a row into rows of `width` cells. The last of `maxRows` rows is cut. */
  readonly wrap: (row: Row, width: number, rules?: WrapRules) => readonly Row[]
  /** The rows of passages, one below the other. */
  readonly layOut: (passages: readonly Passage[], width: number) => readonly Row[]
}

const TO_VISIBLE: Readonly<Record<Charset, (text: string) => string>> = {
  unicode: text => visibleText(text),
  console: text => visibleText(text.replaceAll('✗', GLYPHS.console.cross)),
  wide: text => addFillers(visibleText(spellSymbols(text))),
  ascii: text => visibleText(text, true),
}

export function createTypesetter(charset: Charset, domain = ''): Typesetter {
  const glyphs = GLYPHS[charset]
  const toVisible = TO_VISIBLE[charset]
  const spelling: Spelling = { toVisible, cutSign: glyphs.cut, domain }
  const toVisibleRow = (row: Row) => row.map(({ text, look }) => span(toVisible(text), look))
  const truncate = (row: Row, width: number) => takeSpans(row, width).spans

  function toPrintable(command: string): string {
    const printable = toPrintableCommand(command, charset === 'ascii')
    return toVisible(printable) === printable ? printable : toPrintableCommand(command, true)
  }

  function measure(text: string | Row): number {
    if (typeof text === 'string') return textWidth(toVisible(text))
    return text.reduce((sum, part) => sum + textWidth(toVisible(part.text)), 0)
  }

  /** The spans that fit. `left`: the cells that stay free. */
  function takeSpans(row: Row, width: number): { readonly spans: Row; readonly left: number } {
    const spans: Span[] = []
    let left = width
    for (let index = 0; index < row.length; index += 1) {
      const part = row[index] as Span
      const shown = toVisible(part.text)
      const cells = textWidth(shown)
      const isTooMuch = cells > left || (cells === left && row.slice(index + 1).some(({ text }) => text !== ''))
      const kept = isTooMuch ? cutEnd(shown, left, glyphs.cut) : shown
      if (kept !== '') spans.push(kept === part.text ? part : span(kept, part.look))
      left -= isTooMuch ? textWidth(kept) : cells
      if (isTooMuch) break
    }
    return { spans, left }
  }

  function fit(row: Row, width: number): Row {
    const { spans, left } = takeSpans(row, width)
    return left > 0 ? padRow(spans, left) : spans
  }

  function dropStart(row: Row, cells: number): Row {
    let left = cells
    return toVisibleRow(row).flatMap(part => {
      const dropped = left
      if (dropped <= 0) return part
      left -= textWidth(part.text)
      return left >= 0 ? [] : span(dropCells(part.text, dropped), part.look)
    })
  }

  function fitDomain(row: Row, width: number): Row {
    if (domain === '' || measure(row) <= width) return row
    return row.map(({ text, look }) => span(dropDomain(text, domain), look))
  }

  function countFitting(rows: readonly Row[], between: Span, width: number): number {
    let left = width + measure(between.text)
    const firstTooMany = rows.findIndex(row => {
      left -= measure(row) + measure(between.text)
      return left < 0
    })
    return firstTooMany < 0 ? rows.length : Math.max(1, firstTooMany)
  }

  function wrap(row: Row, width: number, rules: WrapRules = {}): readonly Row[] {
    const rows = wrapRow(toVisibleRow(row), Math.max(1, width), rules)
    return rows.length === rules.maxRows ? rows.with(-1, truncate(rows.at(-1) ?? [], width)) : rows
  }

  function layOutPassage(passage: Passage, width: number): readonly Row[] {
    if ('line' in passage) return [passage.line]
    if ('command' in passage) return commandRows(toPrintable(passage.command), width, passage.look)
    const { text, look, sign = '', signLook = look } = passage
    const indent = span(' '.repeat(measure(sign)))
    const rows = wrap(toRow(text, look), width - indent.text.length, passage)
    return sign === '' ? rows : rows.map((row, index) => [index === 0 ? span(sign, signLook) : indent, ...row])
  }

  return {
    glyphs,
    domain,
    toVisible,
    toPrintable,
    measure,
    truncate,
    fit,
    dropStart,
    fitDomain,
    countFitting,
    wrap,
    isCoarse: charset !== 'unicode',
    keepEnd: (text, width) => cutStart(toVisible(text), width, glyphs.cut),
    keepEnds: (text, width) => cutMiddle(toVisible(text), width, glyphs.cut),
    keepTag: (image, width) => cutImage(toVisible(image), width, glyphs.cut),
    shorten: (names, width) => shortenNames(names, width, spelling),
    takeFitting: (rows, between, width) => joinRows(rows.slice(0, countFitting(rows, between, width)), between),
    layOut: (passages, width) => passages.flatMap(passage => layOutPassage(passage, width)),
  }
}
