import { LIMITS } from '../../basics/limits.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { createOutputMasker } from '../masking/mask-output.ts'
import { type KnownValues, NO_KNOWN_VALUES } from '../masking/mask-variables.ts'
import { findErrorLine, isErrorLine } from './find-error-line.ts'
import type { LogLine } from './line.ts'

/** The end of the log of a task. Its texts are untrusted, and are never recorded. */
export type LogTail = {
  /** Oldest first, without blank lines, colours, passwords and values of variables. */
  readonly lines: readonly string[]
  /** The index of the line that Problems quotes and the why page prints in bold; -1 if there is none. */
  readonly errorIndex: number
  /** The engine's message about a log that it could not read; `''` if there is none. */
  readonly missingLogs: string
}

type TimedText = Pick<LogLine, 'time' | 'text'>

/** `endedAt`: the end of the task, by the clock of its node; `null` while it runs. */
export function createLogTail(
  log: readonly TimedText[],
  missingLogs: string,
  known: KnownValues = NO_KNOWN_VALUES,
  endedAt: number | null = null,
): LogTail {
  const written = log.filter(({ text }) => text.trim() !== '')
  const lines = maskLogLines(
    written.map(({ text }) => text),
    known,
  )
  const lastAt = Date.parse(written.at(-1)?.time ?? '')
  // A program that was silent before its end has not said why it ended.
  if (endedAt !== null && endedAt - lastAt > LAST_WORDS_MS)
    return { lines, errorIndex: isErrorLine(lines.at(-1) ?? '') ? lines.length - 1 : -1, missingLogs }
  // Counts from the end, because masking can join or empty lines.
  const oldCount = written.findLastIndex(({ time }) => lastAt - Date.parse(time) > LAST_WORDS_MS) + 1
  const start = Math.max(0, lines.length - (written.length - oldCount))
  const index = findErrorLine(lines.slice(start))
  return { lines, errorIndex: index < 0 ? -1 : start + index, missingLogs }
}

/** Older lines don't explain the end of a program. */
const LAST_WORDS_MS = 30 * SECOND_MS

/** The lines are masked together, because a password that one line reveals may stand alone in another. */
export function maskLogLines(texts: readonly string[], known: KnownValues): readonly string[] {
  const { lines: maxLines, lineLength } = LIMITS.logTail
  // The margin keeps a password whole that begins before the cut.
  const output = texts.slice(-maxLines).map(text => text.slice(0, 2 * lineLength))
  const mask = createOutputMasker([], known, 'log')
  return mask(output.join('\n'))
    .split('\n')
    .map(line => line.replaceAll('\t', '  ').slice(0, lineLength).trimEnd())
    .filter(line => line !== '')
}
