import { basename } from 'node:path'
import { formatMemory } from '../basics/amounts.ts'
import { type Clock, SYSTEM_CLOCK } from '../basics/clock.ts'
import { formatMessage } from './messages.ts'
import { ERASE_LINE } from './progress-line.ts'

/** How much of a file has been read, on standard error. */
export type FileProgress = {
  /** `share`: how much was read, 0 to 1. `totalBytes`: the size of the file, or of all files of a recording. */
  readonly show: (share: number, totalBytes: number) => void
  /** Prints a sentence about the file at once. */
  readonly print: (text: string) => void
  readonly end: () => void
}

type Output = { readonly isTTY?: boolean; readonly write: (text: string) => unknown }

/** Short reads show nothing. */
const SILENT_FOR_MS = 300
const SHOW_EVERY_MS = 100
/** Without a terminal, one sentence is printed, and only about a long read. */
const SENTENCE_AFTER_MS = 3000

/** In a terminal, a line with the percentage, which is removed at the end. Elsewhere, one sentence if it takes long. */
export function showFileProgress(
  file: string,
  { clock = SYSTEM_CLOCK, output = process.stderr }: { readonly clock?: Clock; readonly output?: Output } = {},
): FileProgress {
  const name = basename(file)
  const startedAt = clock.monotonicNow()
  let nextAt = startedAt + SILENT_FOR_MS
  let size = 0
  let isLineShown = false
  const removeLine = () => {
    if (isLineShown) output.write(ERASE_LINE)
    isLineShown = false
  }
  const sentenceTimer = clock.after(SENTENCE_AFTER_MS, () => {
    if (output.isTTY === true) return
    output.write(formatMessage(`reading ${name}${size === 0 ? '' : `, ${formatMemory(size)}`}; this takes a while`))
  })
  return {
    show: (share, totalBytes) => {
      size = totalBytes
      if (output.isTTY !== true || clock.monotonicNow() < nextAt) return
      nextAt = clock.monotonicNow() + SHOW_EVERY_MS
      isLineShown = true
      output.write(ERASE_LINE + formatMessage(`reading ${name}, ${Math.floor(share * 100)} %`).trimEnd())
    },
    print: text => {
      sentenceTimer.cancel()
      removeLine()
      output.write(formatMessage(text))
    },
    end: () => {
      sentenceTimer.cancel()
      removeLine()
    },
  }
}
