/* Ranks the last lines of a program by how much they say about its end. The rules know kinds of lines, and no programs. */

import { type LogMessage, parseLogMessage } from './parse-message.ts'

/** The index of the line that explains a crash best; -1 if no line reports a failure. */
export function findErrorLine(lines: readonly string[]): number {
  const judged = judgeLines(lines)
  const start = findStartOfFatalError(judged)
  // A line without a level may be about a trouble that the program has survived.
  const lastDoubt = judged.findLastIndex(({ rank, isError, isRequest }) => isRequest || (isError && rank !== 'closing'))
  const counts = ({ isError }: JudgedLine, index: number): boolean => index >= start && (isError || index > lastDoubt)
  const best = RANKS.map(rank => judged.findLastIndex((line, index) => line.rank === rank && counts(line, index)))
  return best.find(index => index >= 0) ?? -1
}

/** Whether the line is an error by its level, or as an exception. */
export const isErrorLine = (line: string): boolean => judgeLines([line]).some(({ isError }) => isError)

/** Where the words of the reason begin, with the word before them: `connection refused`. Otherwise the end of the text. */
export function findReasonStart(text: string): number {
  const found = REASON.exec(text) ?? ATTEMPT.exec(text)
  return found === null ? text.length : text.lastIndexOf(' ', found.index - 2) + 1
}

/**
 * The best comes first.
 * - `reason`: why something has failed: `connection refused`, or an exception with its message.
 * - `attempt`: what the program could not do: `Unable to lock ./ibdata1`.
 * - `failure`: any other error.
 * - `closing`: only that the program ends, or that its error follows: `Aborting`.
 */
const RANKS = ['reason', 'attempt', 'failure', 'closing'] as const
type Rank = (typeof RANKS)[number]

type JudgedLine = LogMessage & {
  /** `null` for a line that is never quoted. */
  readonly rank: Rank | null
  /** Its level or an exception marks it as an error. Otherwise only its words suggest one. */
  readonly isError: boolean
  /** It belongs to an access log. */
  readonly isRequest: boolean
}

function judgeLines(lines: readonly string[]): readonly JudgedLine[] {
  const judged: JudgedLine[] = []
  for (const line of lines) judged.push(judgeLine(line, judged.at(-1)))
  return judged
}

function judgeLine(line: string, previous: JudgedLine | undefined): JudgedLine {
  const message = parseLogMessage(line)
  const { level, text } = message
  const hasErrorLevel = level === 'error' || level === 'fatal'
  const isRequest = !hasErrorLevel && REQUEST.test(text)
  const ignored = { ...message, rank: null, isError: false, isRequest }
  if (level === 'harmless' || isRequest || STACK_TRACE.test(line)) return ignored

  const followsHeadline = previous?.text.endsWith(':') === true
  const isDetail = /^\s/.test(line) && !followsHeadline && !NESTED_ERROR.test(line)
  if (isDetail) return ignored

  const words = text.replace(PATH_OR_LINK, '/')
  const isException = EXCEPTION.test(words) || (followsHeadline && previous.isError && level === null)
  const isError = hasErrorLevel || isException || EXCEPTION_NAME.test(words)
  if (!isError && (HARMLESS.test(words) || HELP_LINK.test(text))) return ignored
  return { ...message, rank: rankWords(words, isError, isException), isError, isRequest }
}

function rankWords(words: string, isError: boolean, isException: boolean): Rank | null {
  if (REASON.test(words)) return 'reason'
  const isFailure = isError || ATTEMPT.test(words) || FAILURE.test(words)
  if (!isFailure) return null
  if (words.endsWith(':') || FAILED_START.test(words)) return 'closing'
  if (ATTEMPT.test(words)) return isException ? 'reason' : 'attempt'
  if (CLOSING.test(words)) return 'closing'
  return isException ? 'reason' : 'failure'
}

/** Earlier errors don't explain a fatal one if the program has done ordinary work between them. */
function findStartOfFatalError(lines: readonly JudgedLine[]): number {
  const fatal = lines.findLastIndex(({ level, rank }) => level === 'fatal' && rank !== null && rank !== 'closing')
  return lines.findLastIndex(({ level, isRequest }, index) => index < fatal && (level === 'harmless' || isRequest)) + 1
}

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source, ignoreCase }) => `(?${ignoreCase ? 'i' : ''}:${source})`).join('|'))

const REQUEST = /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) +"?\/.*\b[1-5]\d\d\b|\| [1-5]\d\d \|/

const STACK_TRACE = anyOf(
  // Frames
  /^\s*(?:at \S|File "|from \S+:\d|#\d+ |\d+: 0x|\.\.\. \d)/,
  /^[\w./*()-]+\([^()]*\)$/,
  // Source code, the fields of an error, and lists of options
  /^\s*(?:throw|raise) |^\s+\w+: .*,$|^\s+--?\w/,
  // Separators
  /^[\s*=^~#-]+$/,
)

/** An indented line that begins with an error of its own. */
const NESTED_ERROR =
  /^\W*(?:cause\]: |Caused by: )?(?:[\w.$]*(?:Error|Exception)(?: [[(]\w+[\])])?[:)] |(?:ERROR|FATAL|error)\b(?!\W*[=(]))/

const PATH_OR_LINK = /(?:\w+:\/)?\/[^\s:'"]+/g
const HELP_LINK = /\b(?:see|visit|information|background|documentation|report)\b.*https?:/i

/** With its message: `KeyError: 'REGION'`, `key not found (KeyError)`, `panic: no config`. */
const EXCEPTION = anyOf(
  /(?:\w(?:Error|Exception)|\.\w*error|^\W*(?:Error|Exception|panic))(?: [[(]\w+[\])])?: \S/,
  /\(\w+(?:Error|Exception)\) |. \((?:\w+Error|(?:\w+::)+\w+)\)$|^Caused by: \S/,
)
const EXCEPTION_NAME = /\w(?:Error|Exception)$|\bpanicked at\b|\b(?:uncaught|unhandled) (?:error|exception)\b/i

const REASON = anyOf(
  // The errors of the system
  /\b(?:refused|denied|no such|no space|no route|unreachable|timed out|deadline exceeded|reset by peer|broken pipe)\b/i,
  /\b(?:read-only file system|out of memory|too many|segmentation fault|illegal instruction|exec format)\b|^killed$/i,
  /\bE(?:CONN[A-Z]+|NOTFOUND|NOENT|ACCES|PERM|ADDR[A-Z]+|TIMEDOUT|AI_AGAIN|[A-Z]+UNREACH|ROFS|NOSPC)\b/,
  // Something is missing, wrong or taken
  /(?:\bnot|n't) (?:an? )?(?:set|found|specified|defined|provided|known|permitted|allowed|supported|valid|exist|directory)\b/i,
  /\b(?:is required|must (?:be|have|not|set|specify)|(?:has|is) expired|syntax error|authentication failed)\b/i,
  /\balready (?:in use|exists|running)\b/i,
  // Not as a count or a value: `3 invalid rows`, `missing=0`, `version: unknown`
  /(?<!\d |\bno |=)\b(?:missing|unbound|undefined|unrecogni[sz]ed|invalid|illegal|wrong|malformed)\b(?!=|: 0)/i,
  /(?<!\d |\bno |=)\b(?:unknown(?= \S)|unsupported|incompatible|corrupt\w*|unauthori[sz]ed|forbidden)\b(?!=|: 0)/i,
)

const ATTEMPT = /\b(?:cannot|can't|can not|could not|couldn't|unable to)\b/i

/** Not in a name or a count: `log_level=error`, `error pages`, `errors=0`, `0 failed`. */
const FAILURE =
  /(?<!\b(?:0|no|on|without) |[=_.'"-])\b(?:failed|failure|fatal|errors?|exception|aborted)\b(?![=_-]|\.\w|: (?:0|null|nil|none)\b| (?:page|log|handl|report|track|rate|count|level))/i

const HARMLESS = anyOf(
  // The program goes on
  /\b(?:skipping|ignoring|ignored|continuing|falling back|using (?:the )?defaults?|creating it)\b|\wWarning: /i,
  // It has switched on a feature with such a word in its name
  /(?<!not |be )\b(?:enabled|disabled|initiali[sz]ed|installed|registered)\W*$/i,
)

/** Closing words, unless more follows after a colon. */
const FAILED_START =
  /\b(?:(?:failed to|cannot|can't|could not|unable to) (?:start|boot|continue)|(?:startup|start|run|command) failed)\b(?!.*: \S)/i
const CLOSING =
  /\b(?:abort(?:ed|ing)|exit(?:ed|ing)|exit (?:code|status)|shutting down|terminat(?:ed|ing)|giving up)\b/i
