import { splitGraphemes, takeCells, textWidth } from '../basics/cells.ts'
import { mergeSpans, type Row, type Span, span } from './row.ts'

export type WrapRules = {
  /**
   * Omitted: between words, and within words that are too long. `only-between-words` is for printed text, which the
   * terminal wraps so that a long word can still be copied. `anywhere` keeps all blanks.
   */
  readonly breaks?: 'only-between-words' | 'anywhere'
  /** The last row takes the rest of the text. */
  readonly maxRows?: number
}

/** Breaks a visible row into rows of `width` cells. An empty row stays one row. */
export function wrapRow(row: Row, width: number, { breaks, maxRows }: WrapRules = {}): readonly Row[] {
  const isByWords = breaks !== 'anywhere'
  const lines: Span[][] = [[]]
  let left = width
  const canBreak = () => maxRows === undefined || lines.length < maxRows
  for (const { text, look } of isByWords ? splitWords(row) : row) {
    // Blanks after a word can reach beyond the row, and never begin one.
    const blanks = isByWords ? text.length - dropLastBlanks(text).length : 0
    if (blanks === text.length && left === width) continue
    for (let rest = text; rest !== '';) {
      const fitting = takeCells(rest, Math.max(0, left))
      const staysWhole = !canBreak() || (breaks === 'only-between-words' && left === width)
      const isLast = staysWhole || fitting.length >= rest.length - blanks
      const part = isLast ? rest : left === width ? fitting || takeFirstGrapheme(rest) : isByWords ? '' : fitting
      if (part !== '') lines.at(-1)?.push(span(part, look))
      left -= isLast ? textWidth(part) : width
      rest = rest.slice(part.length)
      if (rest.length <= blanks) break
      lines.push([])
      left = width
    }
  }
  return lines.map(line => mergeSpans(isByWords ? trimRow(line) : line))
}

/** Each word keeps the blank after it. */
const splitWords = (row: Row): Row =>
  row.flatMap(({ text, look }) => text.split(/(?<= )/).map(word => span(word, look)))

/** A row takes at least one character, even if that is wider than the row. */
function takeFirstGrapheme(text: string): string {
  const [first] = splitGraphemes(text)
  return first?.segment ?? text
}

function trimRow(line: Row): Row {
  const end = line.findLastIndex(({ text }) => dropLastBlanks(text) !== '')
  const last = line[end]
  return last === undefined ? [] : [...line.slice(0, end), span(dropLastBlanks(last.text), last.look)]
}

const dropLastBlanks = (word: string): string => (word.endsWith(' ') ? word.slice(0, -1) : word)
