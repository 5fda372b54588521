import { diffFrames, overwriteFrame, RESET_STYLE, writeFrame } from './diff-frames.ts'
import { pinColumns } from './pin-columns.ts'
import { paintBackground } from './styled-cells.ts'

export type DiffedOutput = {
  readonly stream: NodeJS.WriteStream
  /** Writes the last frame again. Another program, such as `wall`, may have written over it. */
  readonly redraw: () => void
  /** Makes the next frame a whole one, for the same reason. */
  readonly invalidate: () => void
}

type DiffOptions = {
  /** Receives the lines of each frame. Ink skips a frame that equals the one before. */
  readonly onFrame?: (lines: readonly string[]) => void
  /** Whether the next frame gets a background of its own. */
  readonly isPainted?: () => boolean
}

/**
 * Wraps the terminal's stream, so that a frame from Ink becomes the cells that differ from the frame before. Ink itself
 * writes whole lines, and the whole log when one line is added to it. Only `write` behaves differently.
 */
export function diffOutput(stream: NodeJS.WriteStream, { onFrame, isPainted }: DiffOptions = {}): DiffedOutput {
  let shown: Frame | null = null
  let isValid = true
  const findShownLines = (): readonly string[] | null =>
    shown !== null && shown.columns === stream.columns && shown.lines.length === stream.rows ? shown.lines : null
  const diffChunk = (chunk: string): string => {
    const { columns, rows } = stream
    if (chunk === BEGIN_UPDATE || chunk === END_UPDATE) return ''
    const inkLines = chunk.replace(ERASE_SEQUENCES, '').split('\n')
    if (inkLines.length !== rows) {
      if (!MODE_SEQUENCES.test(chunk)) shown = null
      return chunk
    }
    const lines = isPainted?.() ? inkLines.map(line => paintBackground(line, columns)) : inkLines
    const previous = findShownLines()
    const change =
      previous === null ? CLEAR + writeFrame(lines) : isValid ? diffFrames(previous, lines) : overwriteFrame(lines)
    shown = { lines, columns }
    isValid = true
    onFrame?.(lines)
    return change.length > MAX_UNMARKED_LENGTH ? BEGIN_UPDATE + change + END_UPDATE : change
  }
  const proxy = new Proxy(stream, {
    get(target, property) {
      const value: unknown = Reflect.get(target, property)
      if (property === 'write') {
        return (chunk: unknown, ...rest: unknown[]) =>
          Reflect.apply(target.write, target, [
            typeof chunk === 'string' ? pinColumns(diffChunk(chunk), target.columns) : chunk,
            ...rest,
          ])
      }
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
  return {
    stream: proxy,
    redraw: () => {
      const lines = findShownLines()
      if (lines !== null) stream.write(pinColumns(overwriteFrame(lines), stream.columns))
    },
    invalidate: () => {
      isValid = false
    },
  }
}

type Frame = { readonly lines: readonly string[]; readonly columns: number }

/** Before a frame, Ink erases the last one line by line from below, or the whole screen. */
const ERASE_SEQUENCES = /^(?:\u001b\[(?:2K|1A|G|J|1;1H))+/

/** Output that only switches modes. It leaves the screen as it is, except for mode 1049, the alternate screen. */
const MODE_SEQUENCES = /^(?:\u001b\[\?(?!1049)\d+[hl])*$/

/**
 * A terminal shows the output between these marks at once. Ink writes them around each frame. A short change arrives in
 * one piece anyway, and the marks would be a third of it.
 */
const [BEGIN_UPDATE, END_UPDATE] = ['\u001b[?2026h', '\u001b[?2026l']
const MAX_UNMARKED_LENGTH = 256

const CLEAR = `${RESET_STYLE}\u001b[H\u001b[J`
