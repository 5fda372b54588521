import { LIMITS } from '../../basics/limits.ts'
import { createOutputMasker } from '../masking/mask-output.ts'
import { type KnownValues, NO_KNOWN_VALUES } from '../masking/mask-variables.ts'

/** The end of the log of a task. Its texts are untrusted, and are never recorded. */
export type LogTail = {
  /** Oldest first, without blank lines, colours, passwords and values of variables. */
  readonly lines: readonly string[]
  /** The engine's message about a log that it could not read; `''` if there is none. */
  readonly missingLogs: string
}

/** The lines are masked together, because a password that one line reveals may stand alone in another. */
export function createLogTail(
  texts: readonly string[],
  missingLogs: string,
  known: KnownValues = NO_KNOWN_VALUES,
): LogTail {
  const { lines: maxLines, lineLength } = LIMITS.logTail
  // The margin keeps a password whole that begins before the cut.
  const output = texts.slice(-maxLines).map(text => text.slice(0, 2 * lineLength))
  const lines = createOutputMasker(
    [],
    known,
  )(output.join('\n'))
    .split('\n')
    .map(line => line.replaceAll('\t', '  ').slice(0, lineLength).trimEnd())
  return { lines: lines.filter(line => line !== ''), missingLogs }
}

/** The index of the last line that reports an error; -1 if there is none. */
export const findLastErrorLine = (lines: readonly string[]): number =>
  lines.findLastIndex(line => ERROR_WORD.test(line) && !STACK_FRAME.test(line))

const ERROR_WORD = /(?<!\b(?:0|no) )error|exception|fatal|emerg|panic/i
/** Names of functions and files contain these words too. In order: JavaScript and Java, Python, the two lines of Go. */
const STACK_FRAME = /^\s+at |^\s+File "|^\s+\S+:\d+(?: \+0x\w+)?$|^[\w./*()-]+\([^()]*\)$/

/** For a place with little room: leaves out the time at the start, and all but the message of a structured line. */
export function shortenLogLine(line: string): string {
  const messages = STRUCTURED.test(line) ? Array.from(line.matchAll(MESSAGE_FIELD), ([, text]) => text) : []
  return messages.join(': ') || line.trim().replace(TIMESTAMP, '')
}

/** JSON or logfmt. */
const STRUCTURED = /^(?:\{"|(?:time|ts|t|level)=)/
const MESSAGE_FIELD = /\b(?:msg|message|err|error)(?:": ?|=)"((?:[^"\\]|\\.)+)"/g
const TIMESTAMP = /^\[?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?\s+/
