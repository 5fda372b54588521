import { isSameLook, type Look, PLAIN, QUIET } from './theme/theme.ts'

/** Text with one look. The text can be anything: it is made visible where it is measured and drawn. */
export type Span = { readonly text: string; readonly look: Look }

/** One line of the screen or a part of it, from left to right. */
export type Row = readonly Span[]

export const span = (text: string, look: Look = PLAIN): Span => ({ text, look })

/** `look`: for a string. */
export const toRow = (text: string | Row, look?: Look): Row => (typeof text === 'string' ? [span(text, look)] : text)

export const textOfRow = (row: Row): string => row.map(({ text }) => text).join('')

/** Stands between the parts of a line: `3 nodes · 2 services`. */
export const SEPARATOR: Span = span(' · ', QUIET)

export function joinRows(rows: readonly Row[], between: Span = SEPARATOR): Row {
  return rows.flatMap((row, index) => (index === 0 ? row : [between, ...row]))
}

/** The row with a blank at each end. */
export const addMargins = (row: Row): Row => [span(' '), ...row, span(' ')]

/** Joins neighbours with the same look, because each span costs bytes. */
export function mergeSpans(row: Row): Row {
  const merged: Span[] = []
  let text = ''
  row.forEach((part, index) => {
    text += part.text
    if (row[index + 1]?.look === part.look) return
    merged.push(span(text, part.look))
    text = ''
  })
  return merged
}

/** Adds the blanks to the last span if that looks the same. A selected row is highlighted to its end. */
export function padRow(row: Row, cells: number): Row {
  const last = row.at(-1)
  const blanks = ' '.repeat(cells)
  if (last === undefined || last.look === PLAIN) return [...row.slice(0, -1), span((last?.text ?? '') + blanks)]
  const isHighlighted = last.look.inverse || last.look.selection !== undefined
  return isHighlighted ? [...row.slice(0, -1), { ...last, text: last.text + blanks }] : [...row, span(blanks)]
}

/** Gives the matches of a global pattern this look. A match can reach over several spans. */
export function highlight(row: Row, pattern: RegExp, look: Look, maxHits = Number.POSITIVE_INFINITY): Row {
  pattern.lastIndex = 0
  const hits = [...textOfRow(row).matchAll(pattern)].slice(0, maxHits).filter(([hit]) => hit !== '')
  if (hits.length === 0) return row
  // An odd number of borders lies before each character of a hit.
  const borders = hits.flatMap(({ index, 0: hit }) => [index, index + hit.length])
  const marked: Span[] = []
  let [position, passed] = [0, 0]
  for (const whole of row) {
    for (let rest = whole.text; rest !== '';) {
      while (borders[passed] === position) passed += 1
      const part = rest.slice(0, (borders[passed] ?? Number.POSITIVE_INFINITY) - position)
      marked.push(span(part, passed % 2 === 1 ? look : whole.look))
      rest = rest.slice(part.length)
      position += part.length
    }
  }
  return marked
}

export const isSameRow = (one: Row, other: Row): boolean =>
  one.length === other.length && one.every((part, index) => isSameSpan(part, other[index]))

const isSameSpan = ({ text, look }: Span, other: Span | undefined): boolean =>
  text === other?.text && isSameLook(look, other.look)
