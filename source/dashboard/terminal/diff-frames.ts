import { NARROW } from '../../basics/visible-text.ts'
import { changeStyle, PLAIN_STYLE, readCells, type StyledCells, styleOfSpace } from './styled-cells.ts'

/**
 * Returns the output that replaces one frame on a terminal with the next. Both frames have as many lines as the
 * terminal, and no line is wider than it. The cursor ends on the last line.
 */
export function diffFrames(previous: readonly string[], next: readonly string[]): string {
  const pen = new Pen()
  const move = findMove(previous, next)
  if (move !== null) pen.move(move)
  const shown = move === null ? previous : afterMove(previous, move)
  for (const [row, line] of next.entries()) {
    const before = shown[row] ?? ''
    if (line !== before) changeLine(pen, row, before, line)
  }
  return pen.end(next.length)
}

/** Like `diffFrames` on an empty screen, but faster. */
export function writeFrame(lines: readonly string[]): string {
  const pen = new Pen()
  for (const [row, line] of lines.entries()) pen.writeLine(row, line.trimEnd())
  return pen.end(lines.length)
}

/** Replaces an unknown screen. Erases line by line, because an empty screen would flicker on a slow connection. */
export function overwriteFrame(lines: readonly string[]): string {
  const pen = new Pen()
  for (const [row, line] of lines.entries()) {
    pen.clearFrom(row, 0)
    changeLine(pen, row, '', line)
  }
  return RESET_STYLE + pen.end(lines.length)
}

export const RESET_STYLE = '\u001b[m'

/**
 * Unchanged lines that moved up by `by` lines, or down if it is negative. `from`, `to`: their place in the next frame.
 */
type Move = { readonly from: number; readonly to: number; readonly by: number }

/** Finds scrolled lines, as in a growing log or a scrolled list. Scrolling a few lines costs more than it saves. */
function findMove(previous: readonly string[], next: readonly string[]): Move | null {
  const changed = next.map((line, row) => line !== previous[row])
  const countChangedLines = (from: number, to: number) => changed.slice(from, to).filter(Boolean).length
  let best: Move | null = null
  let maxMoved = MIN_MOVED - 1
  if (next.filter((line, row) => changed[row] && previous.includes(line)).length < MIN_MOVED) return null
  for (let by = 1 - next.length; by < next.length; by += 1) {
    for (const [from, to] of findSame(previous, next, by)) {
      const moved = countChangedLines(from, to)
      if (moved <= maxMoved) continue
      best = { from, to, by }
      maxMoved = moved
    }
  }
  return best
}

const MIN_MOVED = 4

/** The spans of lines that were `by` lines further down. */
function* findSame(previous: readonly string[], next: readonly string[], by: number) {
  let from = 0
  for (let row = 0; row <= next.length; row += 1) {
    if (row < next.length && next[row] === previous[row + by]) continue
    if (row > from) yield [from, row] as const
    from = row + 1
  }
}

function afterMove(previous: readonly string[], { from, to, by }: Move): readonly string[] {
  const gap = Array.from({ length: Math.abs(by) }, () => '')
  const moved = previous.slice(from + by, to + by)
  return by > 0
    ? [...previous.slice(0, from), ...moved, ...gap, ...previous.slice(to + by)]
    : [...previous.slice(0, from + by), ...gap, ...moved, ...previous.slice(to)]
}

/**
 * Writes only the changed cells if every character takes one cell. Terminals disagree about the width of other
 * characters, so a line with any of them is written whole.
 */
function changeLine(pen: Pen, row: number, before: string, line: string): void {
  if (!ONLY_NARROW.test(before) || !ONLY_NARROW.test(line)) {
    pen.writeLine(row, line)
    return
  }
  const [old, cells] = [readCells(before), readCells(line)]
  const end = cells.styles.findLastIndex((_, column) => hasContent(cells, column)) + 1
  for (const changed of findChanged(old, cells, end)) pen.write(row, cells, changed)
  const left = old.styles.findIndex((_, column) => column >= end && hasContent(old, column))
  if (left >= 0) pen.clearFrom(row, left)
}

const ONLY_NARROW = new RegExp(`^(?:[\\u0020-\\u007e${NARROW}]|\\u001b\\[[\\d;]*m)*$`)

const hasContent = ({ text, styles }: StyledCells, column: number): boolean =>
  text[column] !== ' ' || styles[column] !== PLAIN_STYLE

/** `to` is the column after the last. */
type Columns = { readonly from: number; readonly to: number }

/** The spans of cells before `end` that have changed. */
function findChanged(old: StyledCells, { text, styles }: StyledCells, end: number): readonly Columns[] {
  const spans: { from: number; to: number }[] = []
  for (let column = 0; column < end; column += 1) {
    if (text[column] === (old.text[column] ?? ' ') && styles[column] === (old.styles[column] ?? PLAIN_STYLE)) continue
    const last = spans.at(-1)
    if (last !== undefined && column - last.to <= MAX_REPEATED) last.to = column + 1
    else spans.push({ from: column, to: column + 1 })
  }
  return spans
}

/** Skipping so few unchanged cells takes as many bytes as writing them again. */
const MAX_REPEATED = 6

/** Collects the output and tracks the terminal's cursor and style. The style is plain before and after the output. */
class Pen {
  #output = ''
  #style = PLAIN_STYLE
  #row = -1
  #column = -1

  move({ from, to, by }: Move): void {
    const count = Math.abs(by)
    const [deleteAt, insertAt] = by > 0 ? [from, to] : [to - count, from - count]
    this.#output += `\u001b[${deleteAt + 1}H\u001b[${count}M\u001b[${insertAt + 1}H\u001b[${count}L`
  }

  write(row: number, { text, styles }: StyledCells, { from, to }: Columns): void {
    this.#goTo(row, from)
    for (let column = from; column < to; column += 1) {
      const style = styles[column] ?? PLAIN_STYLE
      if (text[column] !== ' ' || styleOfSpace(style) !== styleOfSpace(this.#style)) this.#setStyle(style)
      this.#output += text[column]
    }
    this.#column = to
  }

  /** `line`: contains its own style codes and resets them at its end. */
  writeLine(row: number, line: string): void {
    this.#goTo(row, 0)
    this.#setStyle(PLAIN_STYLE)
    this.#output += `\u001b[K${line}`
    this.#row = -1
  }

  clearFrom(row: number, column: number): void {
    this.#goTo(row, column)
    this.#setStyle(PLAIN_STYLE)
    this.#output += '\u001b[K'
  }

  end(rows: number): string {
    this.#setStyle(PLAIN_STYLE)
    if (this.#row !== rows - 1) this.#output += `\u001b[${rows}H`
    return this.#output
  }

  #goTo(row: number, column: number): void {
    if (row !== this.#row) this.#output += column === 0 ? `\u001b[${row + 1}H` : `\u001b[${row + 1};${column + 1}H`
    else if (column !== this.#column) this.#output += `\u001b[${column + 1}G`
    this.#row = row
    this.#column = column
  }

  #setStyle(style: string): void {
    if (style === this.#style) return
    this.#output += `\u001b[${changeStyle(this.#style)(style)}m`
    this.#style = style
  }
}
