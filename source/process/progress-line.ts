import { takeCells } from '../basics/cells.ts'
import { visibleText } from '../basics/visible-text.ts'

/** Replaces the progress line. Null erases it, which is necessary before any other output. */
export type ShowProgress = (text: string | null) => void

/** Returns a function that writes nothing unless the stream is a terminal that can erase a line. */
export function createProgressLine(stream: NodeJS.WriteStream): ShowProgress {
  if (!stream.isTTY || process.env.TERM === 'dumb') return () => {}
  let shownAt: number | null = null
  return text => {
    if (text === null) {
      if (shownAt !== null) stream.write(ERASE_LINE)
      shownAt = null
    } else if (shownAt === null || performance.now() - shownAt >= REFRESH_MS) {
      stream.write(ERASE_LINE + takeCells(visibleText(text), (stream.columns || 80) - FREE_COLUMNS))
      shownAt = performance.now()
    }
  }
}

export const ERASE_LINE = '\r\u001b[K'
const REFRESH_MS = 250
/** Room for the echo of Ctrl+C and the cursor. Only the last row of a wrapped line would be erased. */
const FREE_COLUMNS = 3
