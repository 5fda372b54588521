import { diffFrames, writeFrame } from './diff-frames.ts'
import { pinColumns } from './pin-columns.ts'

/**
 * Wraps the terminal's stream, so that a frame from Ink becomes the cells that differ from the frame before. Ink itself
 * writes whole lines, and the whole log when one line is added to it. Only `write` behaves differently.
 * `onFrame` receives the lines of each frame. Ink skips a frame that equals the one before.
 */
export function diffOutput(
  stream: NodeJS.WriteStream,
  onFrame?: (lines: readonly string[]) => void,
): NodeJS.WriteStream {
  let shown: Frame | null = null
  const diffChunk = (chunk: string): string => {
    const { columns, rows } = stream
    const lines = chunk.replace(ERASE_SEQUENCES, '').split('\n')
    if (lines.length !== rows) {
      if (!MODE_SEQUENCES.test(chunk)) shown = null
      return chunk
    }
    const hasPrevious = shown !== null && shown.columns === columns && shown.lines.length === rows
    const change = hasPrevious && shown !== null ? diffFrames(shown.lines, lines) : CLEAR + writeFrame(lines)
    shown = { lines, columns }
    onFrame?.(lines)
    return change
  }
  return new Proxy(stream, {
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
}

type Frame = { readonly lines: readonly string[]; readonly columns: number }

/** Before a frame, Ink erases the last one line by line from below, or the whole screen. */
const ERASE_SEQUENCES = /^(?:\u001b\[(?:2K|1A|G|J|1;1H))+/

/** Output that only switches modes. It leaves the screen as it is, except for mode 1049, the alternate screen. */
const MODE_SEQUENCES = /^(?:\u001b\[\?(?!1049)\d+[hl])*$/

const CLEAR = '\u001b[m\u001b[H\u001b[J'
