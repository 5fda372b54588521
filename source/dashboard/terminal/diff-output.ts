import { diffFrames, overwriteFrame, RESET_STYLE, writeFrame } from './diff-frames.ts'
import { pinColumns } from './pin-columns.ts'

export type DiffedOutput = {
  readonly stream: NodeJS.WriteStream
  /** Writes the last frame again. Another program, such as `wall`, may have written over it. */
  readonly redraw: () => void
  /** Makes the next frame a whole one, for the same reason. */
  readonly invalidate: () => void
}

/**
 * Wraps the terminal's stream, so that a frame from Ink becomes the cells that differ from the frame before. Ink itself
 * writes whole lines, and the whole log when one line is added to it. Only `write` behaves differently.
 * `onFrame` receives the lines of each frame. Ink skips a frame that equals the one before.
 */
export function diffOutput(stream: NodeJS.WriteStream, onFrame?: (lines: readonly string[]) => void): DiffedOutput {
  let shown: Frame | null = null
  let isValid = true
  const findShownLines = (): readonly string[] | null =>
    shown !== null && shown.columns === stream.columns && shown.lines.length === stream.rows ? shown.lines : null
  const diffChunk = (chunk: string): string => {
    const { columns, rows } = stream
    const lines = chunk.replace(ERASE_SEQUENCES, '').split('\n')
    if (lines.length !== rows) {
      if (!MODE_SEQUENCES.test(chunk)) shown = null
      return chunk
    }
    const previous = findShownLines()
    const change =
      previous === null ? CLEAR + writeFrame(lines) : isValid ? diffFrames(previous, lines) : overwriteFrame(lines)
    shown = { lines, columns }
    isValid = true
    onFrame?.(lines)
    return change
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

const CLEAR = `${RESET_STYLE}\u001b[H\u001b[J`
