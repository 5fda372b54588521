import { LIMITS } from '../../basics/limits.ts'
import { decodeUrlPart } from '../../basics/text.ts'

export type LogLine = {
  /**
   * RFC 3339 in UTC with nine decimals, so that comparing the texts compares the times. `''` if the line has no time.
   */
  readonly time: string
  readonly isError: boolean
  /** All lines that one task sends through one stream share this object. */
  readonly origin: LogOrigin
  /** Untrusted text, including colours and unknown escape sequences, without the line break. */
  readonly text: string
}

/** The task that wrote a line. Fields are `''` if the engine did not send them. */
export type LogOrigin = { readonly serviceId: string; readonly taskId: string; readonly nodeId: string }

type ParsedLine = { readonly time: string; readonly origin: LogOrigin; readonly text: string }

/**
 * Creates a function that parses a line of the form `TIME DETAILS TEXT`, without its line break. Thousands of lines
 * share one cached origin object. A malformed prefix counts as part of the text.
 * Source: moby/moby api/server/httputils/write_log_stream.go
 */
export function createLineReader(): (line: string) => ParsedLine {
  const origins = new Map<string, LogOrigin>()
  let detailsLength = 0

  function findOrigin(details: string): LogOrigin {
    const known = origins.get(details)
    if (known !== undefined) return known
    // Details also contain labels of the tasks. The limit keeps changing labels from filling the memory.
    if (detailsLength > LIMITS.streams.logPartsLength) {
      origins.clear()
      detailsLength = 0
    }
    const origin = parseOrigin(details)
    origins.set(copyText(details), origin)
    detailsLength += details.length
    return origin
  }

  return line => {
    const [prefix = '', time = '', details = ''] = PREFIX.exec(line) ?? []
    if (prefix === '') return { time: '', origin: UNKNOWN_ORIGIN, text: line }
    return { time: normaliseTime(time), origin: findOrigin(details), text: copyText(line.slice(prefix.length)) }
  }
}

const UNKNOWN_ORIGIN: LogOrigin = { serviceId: '', taskId: '', nodeId: '' }

/** Rejects month 13 and hour 25, so that `Date.parse` can read each accepted time. */
const PREFIX =
  /^(\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,9})?Z) (?:([^ =,]+=[^ ,]*(?:,[^ =,]+=[^ ,]*)*) ?)?/

/** The daemon writes nine decimals. Shorter times are padded, so that they sort correctly. */
function normaliseTime(time: string): string {
  if (time.length === FULL_LENGTH) return copyText(time)
  const [seconds = '', decimals = ''] = time.slice(0, -1).split('.')
  return `${seconds}.${decimals.padEnd(9, '0')}Z`
}

const FULL_LENGTH = '2026-11-21T01:42:40.578043887Z'.length

/**
 * Copies a text. In V8, a substring keeps the whole original string in memory, here the chunk that contained the line.
 */
const copyText = (text: string): string => (text.length < 13 ? text : Buffer.from(text).toString())

function parseOrigin(details: string): LogOrigin {
  const values = new Map(
    details.split(',').map(pair => {
      const [name = '', value = ''] = pair.split('=').map(decodeUrlPart)
      return [name, value] as const
    }),
  )
  const readId = (kind: string) => copyText((values.get(`com.docker.swarm.${kind}.id`) ?? '').slice(0, MAX_ID_LENGTH))
  return { serviceId: readId('service'), taskId: readId('task'), nodeId: readId('node') }
}

/** Swarm's IDs have 25 characters. The limits of a log count only its texts. */
const MAX_ID_LENGTH = 64

/** A complete line, or a part of a line that the engine has split. `isWhole`: the part ends with a line break. */
type LogPart = LogLine & { readonly isWhole: boolean }

/**
 * Creates a function that joins the parts of a line that the engine has split. Parts of one line arrive in order from
 * the same task and the same stream, stdout or stderr. Only the last part ends with a line break. The function takes
 * the next part, and returns the line if it is complete, otherwise null.
 * Source: moby/moby daemon/logger/copier.go
 */
export function createPartJoiner(): (part: LogPart) => LogLine | null {
  const incompleteLines = new Map<string, LogLine>()
  let heldLength = 0
  return ({ isWhole, ...line }) => {
    if (isWhole && incompleteLines.size === 0) return line
    const key = `${line.origin.taskId}${line.isError ? '!' : '|'}`
    const before = incompleteLines.get(key)
    const joined = before === undefined ? line : { ...before, text: before.text + line.text }
    const isFull = incompleteLines.size >= MAX_INCOMPLETE_LINES || heldLength >= LIMITS.streams.logPartsLength
    if (isWhole || isFull || joined.text.length >= LIMITS.streams.logLineLength) {
      incompleteLines.delete(key)
      heldLength -= before?.text.length ?? 0
      return joined
    }
    heldLength += line.text.length
    incompleteLines.set(key, joined)
    return null
  }
}

const MAX_INCOMPLETE_LINES = 1000

/**
 * Drops the codes with which progress bars and `grep --color` erase text and move the cursor. They are not obeyed, because
 * that would hide text. A move between two texts becomes a space.
 */
export function dropCursorCodes(line: LogLine): LogLine {
  const text = line.text.replace(CURSOR_CODES, (codes: string, at: number) => {
    const isBetweenTexts = at > 0 && at + codes.length < line.text.length
    return isBetweenTexts && MOVES.test(codes) ? ' ' : ''
  })
  return text === line.text ? line : { ...line, text }
}

const CSI = '\x1b\\['
/** Carriage return, and the codes for a row or a column. */
const MOVE = `\r|${CSI}[\\d;]*[A-Hf]`
/** Erases a character, a line or the screen; saves, restores, hides or shows the cursor. */
const ERASE_OR_MARK = `\x08|${CSI}(?:\\d?[JK]|[su]|\\?25[hl])|\x1b[78]`
const MOVES = new RegExp(MOVE)
const CURSOR_CODES = new RegExp(`(?:${MOVE}|${ERASE_OR_MARK})+`, 'g')
