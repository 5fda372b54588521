/* Separates the level and the message of a log line from its time, IDs and other fields. All texts are untrusted. */

/** `harmless`: a warning, or less. */
export type LogLevel = 'harmless' | 'error' | 'fatal'

export type LogMessage = {
  /** `null` if the line has none. */
  readonly level: LogLevel | null
  /** The line without its time and IDs. Of a line of JSON or logfmt, only its message and its error. */
  readonly text: string
}

export function parseLogMessage(line: string): LogMessage {
  const trimmed = line.trim()
  if (STRUCTURED.test(trimmed)) return parseFields(trimmed)
  const text = trimmed.replace(TIME, '').replace(LEADING_TAGS, dropIds).replace(SOURCE_LOCATION, '')
  const [level = ''] = LEVEL.exec(trimmed.slice(0, MAX_LEVEL_OFFSET)) ?? LEADING_LEVEL.exec(text) ?? []
  return { level: readLevel(level), text: text || trimmed }
}

/** JSON or logfmt. */
const STRUCTURED = /^(?:\{\s*"|(?:time|timestamp|ts|t|level|lvl|logger)=)/

/** Uses no parser, because a long line has lost its end. */
function parseFields(line: string): LogMessage {
  const fields = Array.from(line.matchAll(FIELD), ([, name = '', quoted, plain = '']) => ({
    name,
    value: takeFirstLine(quoted ?? plain).replace(ESCAPED_SIGN, '$1'),
  }))
  const listValues = (names: readonly string[]): readonly string[] =>
    names.flatMap(name => fields.flatMap(field => (field.name === name && !EMPTY.test(field.value) ? field.value : [])))
  const errors = listValues(ERROR_FIELDS)
  const [level = errors.length > 0 ? 'error' : ''] = listValues(LEVEL_FIELDS)
  return { level: readLevel(level), text: [...new Set([...listValues(MESSAGE_FIELDS), ...errors])].join(': ') || line }
}

/** A stack trace often follows. A line that ends with a colon continues in the next one. */
const takeFirstLine = (escaped: string): string => escaped.replace(/:\\n\s*/g, ': ').replace(/\\n.*/, '')

/** Does not match a field whose value is an object, so the fields inside that are found too. */
const FIELD = /(?<![^\s"])([\w@.]+)(?:": ?|=)(?:"((?:[^"\\]|\\.)*)"?|([^\s,{}[\]]+))/g
const ESCAPED_SIGN = /\\(["\\/])/g
const EMPTY = /^(?:|null|<nil>)$/
const LEVEL_FIELDS = ['level_name', 'level', 'lvl', 'severity', 'levelname', 'log.level', '@level', '@l', 's']
const MESSAGE_FIELDS = ['msg', '@message', '@m', '@mt', 'event', 'message']
const ERROR_FIELDS = ['err', 'error', 'exception', '@x']

/** A date has no words, except the short names of a day and a month. A time zone needs a process ID behind it. */
const TIME =
  /^(?:[\d\W]|[A-Z](?:[a-z]{2})?(?![A-Za-z])){0,40}?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[+-]\d\d:?\d\d| UTC| GMT| [A-Z]{3,4}(?= \[\d))?(?: \d{4})?\]?:?\s+/
/** Words in brackets, and the numbers and signs between them: `[27087] [ERROR] 26348#26348: `. */
const LEADING_TAGS = /^(?:(?:\[[^\]]{1,60}\]:?|[\d#*:|(-]*[#*:|)-]|\d+(?= \[))\s+)+/
const dropIds = (tags: string): string => (tags.match(/\[[^\]\d]+\]:?\s/g) ?? []).join('')
/** `/app/boot.rb:69:in 'connect': `, or `1 main.go:31] `. */
const SOURCE_LOCATION = /^\S+:\d+(?::in [`'][^']*':|\]) /

const FATAL_LEVELS = 'fatal|ftl|panic|emerg|emergency|crit|critical|severe'
const ERROR_LEVELS = 'error|err|erro|fail|alert'
const HARMLESS_LEVELS =
  'warn|warning|wrn|notice|note|system|info|inf|information|log|debug|dbg|trace|detail|hint|statement'
const LEVELS = `(?:${FATAL_LEVELS}|${ERROR_LEVELS}|${HARMLESS_LEVELS})`

/** A level is marked as one: in capitals, after the name of its logger, in brackets, or as one letter beside the time. */
const LEVEL = new RegExp(
  [
    `(?<![\\w/.='"-])${LEVELS.toUpperCase()}(?![\\w/='"-]|\\.\\w)`,
    `(?<=\\w\\.)${LEVELS.toUpperCase()}(?=: )`,
    `(?<=[[<:])(?i:${LEVELS})(?= *[\\]>])`,
    '(?<=\\d[Z ] ?)[DINWEC](?=!| \\|)',
    '^[IWEF](?=\\d{4} \\d\\d:)',
  ].join('|'),
)
/** In other letters, a level must begin the message or follow the name of the program: `psql: error: `, `npm error `. */
const LEADING_LEVEL = new RegExp(
  `(?<=^(?:\\S+: |(?-i:[A-Z]+) )?)${LEVELS}(?=(?: error)?:)|(?<=^(?:npm )?)(?-i:error|warn|warning|info)(?= )`,
  'i',
)
const MAX_LEVEL_OFFSET = 120

/** `word` may also be the first letter of a level, or its number in pino and bunyan. */
function readLevel(word: string): LogLevel | null {
  if (IS_FATAL.test(word)) return 'fatal'
  if (IS_ERROR.test(word)) return 'error'
  return IS_HARMLESS.test(word) ? 'harmless' : null
}

const IS_FATAL = new RegExp(`^(?:${FATAL_LEVELS}|[fc]|60)$`, 'i')
const IS_ERROR = new RegExp(`^(?:${ERROR_LEVELS}|e|50)$`, 'i')
const IS_HARMLESS = new RegExp(`^(?:${HARMLESS_LEVELS}|[wnid]|[1-4]0)$`, 'i')
