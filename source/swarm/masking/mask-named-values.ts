import { MASKED_VALUE } from '../../basics/shell-command.ts'
import { isPublicValue, isSecretName, MASK, NOT_RECORDED } from './masking.ts'
import { findClosingQuote, findQuotedText, isQuoteAt, type TextRange } from './quoted-text.ts'

/** Masks each value after the name of a secret: `password=x`, `--token x`, `{"api_key":"x"}`, `Bearer x`. */
export function maskNamedValues(text: string): string {
  let result = ''
  let from = 0
  NAME.lastIndex = 0
  for (let found = NAME.exec(text); found !== null; found = NAME.exec(text)) {
    const at = found.index + found[0].length
    const value = findSecretAfter(text, found, at)
    // The value is empty, or it is the `=` at the end of base64 data.
    if (value === null || /^=*$/.test(text.slice(value.start, value.end))) continue
    result += text.slice(from, value.start) + MASK
    from = value.end
    NAME.lastIndex = Math.max(value.end, at)
  }
  return result + text.slice(from)
}

/** A name and the separator before its value. After an option, a space is enough. */
const NAME =
  /(?<![^\s=:,;&?"'`\\()[\]{}])(?:(?<option>-{1,2}[a-z][\w.-]*)(?<sign>\\*["'`]?(?:[ \t]*(?:=>|[=:!]=|[=:])[ \t]*|,[ \t]*|[ \t]+))|(?<name>[^\s=:,;&?"'`\\()[\]{}]+)(?<close>(?:\[[^\]\s]{0,40}\])?\\*["'`]?)(?<mark>[ \t]*(?:=>|[=:!]=|[=:])[ \t]*)|(?<scheme>bearer|basic)[ \t]+)|(?<lone>=)[ \t]*/gi

/** Returns the value after the name, or null if it is not a secret. */
function findSecretAfter(text: string, found: RegExpExecArray, at: number): TextRange | null {
  const { option, sign = '', name = '', close = '', lone = '', mark = lone, scheme } = found.groups ?? {}
  if (text.startsWith(NOT_RECORDED, at) || text.startsWith(MASKED_VALUE, text[at] === "'" ? at + 1 : at)) return null
  if (scheme !== undefined) return findSchemeValue(text, scheme, at)
  if (option !== undefined) {
    if (DOCKER_OPTION.test(option) || !isSecretName(option)) return null
    return /[=:]/.test(sign) || text[at] !== '-' ? findSecretValue(text, found.index, at, option, sign) : null
  }
  if (!isSecretName(name) && !(mark.includes('=') && isSecretName(readTextBefore(text, found.index)))) return null
  const value = findSecretValue(text, found.index, at, name, close)
  if (value === null || mark.includes('=')) return value
  const isField = isQuoteAt(text, at) && close !== ''
  return isField || isSecretAfterColon(text, { name, close, mark }, value) ? value : null
}

/** Options of docker with the name of a secret, not its content. */
const DOCKER_OPTION = /^--(?:with-registry-auth|secret-(?:add|rm))$/

/** Returns the text before a name that can belong to the name. */
function readTextBefore(text: string, end: number): string {
  let start = end
  while (start > 0 && end - start < 256 && !/[=,;&?\s]/.test(text[start - 1] ?? '')) start -= 1
  return text.slice(start, end)
}

type ColonName = { readonly name: string; readonly close: string; readonly mark: string }

/**
 * `token: x` contains a secret. `token: 3 tasks renewed` and `auth:2.1` are about a service and an image with such a
 * name.
 */
function isSecretAfterColon(text: string, { name, close, mark }: ColonName, { start, end }: TextRange): boolean {
  if (name.includes('/') || !SECRET_NAME_END.test(name)) return false
  const isPassword = /pass|pwd/i.test(name)
  const value = text.slice(start, end)
  const before = text.slice(Math.max(0, start - 100), start)
  if (mark.trim() === mark && close === '') return !ABOUT_IMAGE.test(before) && (isPassword || !IMAGE_TAG.test(value))
  ERROR_START.lastIndex = start
  if (ERROR_START.test(text)) return false
  STATUS_START.lastIndex = start
  if (!isPassword && (STATUS_START.test(text) || IMAGE.test(value))) return false
  const [, next = '', sign] = INNER_NAME.exec(text.slice(start, start + 200)) ?? []
  if (sign !== undefined && (sign === '=' ? isSecretName(next) : SECRET_NAME_END.test(next))) return false
  return !ABOUT_SECRET.test(before)
}

const SECRET_NAME_END =
  /(?:pass|password|passwd|passphrase|passcode|passwort|kennwort|contraseña|senha|hasło|wachtwoord|lösenord|heslo|parola|пароль|密码|パスワード|mdp|pwd|pw|tokens?|secrets?|(?:^|[._-])key|api-?key|access-?key|keyid|auth|authorization|bearer|signature|(?:^|[._-])sig|creds?|credentials?|cookie)$/i

const IMAGE_TAG =
  /^(?:v?\d+(?:\.\d+)*(?:-[a-z][\w.]*)*|[\da-f]{7,40}|latest|stable|edge|main|master|dev|alpine)(?:@sha256:[\da-f]*)?$/
const ABOUT_IMAGE = /\b(?:such image:|manifest for) [\w.-]+:$/
const IMAGE = /^[a-z\d.-]+(?:\/[a-z\d._-]+)+:[\w.-]+$/

/** The start of an error message about the object before the colon, such as `token: permission denied`. */
const ERROR_START =
  /(?:(?:permission|access|no|not|failed|could|cannot|can't|unable|unexpected|invalid|required variable|unknown|unsupported|rpc|context|open|error|is|was|has|must|does|authentication|authorization|connection|dial|unauthorized|device|executable|image|get|post|input\/output|the|it|server|secret|token|key|password) |(?:yes|no|eof)(?:\W|$)|exit(?:ed)? |\d+(?:\/\d+)? (?:of|tasks?|replicas?|nodes?|bytes)(?:\W|$)|denied|expired|missing|using |VolumeDriver\.|\[|<)/iy
/** Such as `secret: created by ops`. */
const STATUS_START =
  /(?:created|updated|updating|scaled|paused|rolled|rolling|running|renewed|removed|started|stopped|drained|finished|pending)(?=\W|$)/y
const ABOUT_SECRET = /\b(?:such|missing|required|unknown|invalid) (?:secret|token|key): $/i

/** Another name instead of a value. The next match masks its value. */
const INNER_NAME = /^[[({]*(-*[\w.-]+)(=(?=[^\s=])|:(?=\s))/

/** Returns the value, or null if it is not a secret. `close`: the quote or bracket after the name. */
function findSecretValue(text: string, nameStart: number, at: number, name: string, close: string): TextRange | null {
  const value = findValue(text, nameStart, at, close)
  return isPublicValue(name, text.slice(value.start, value.end)) ? null : value
}

function findValue(text: string, nameStart: number, at: number, close: string): TextRange {
  const quoted = findQuotedText(text, at)
  if (quoted !== null) return quoted
  const [outer = ''] = /\\*["'`]$/.exec(text.slice(Math.max(0, nameStart - 8), nameStart)) ?? []
  if (outer !== '' && !/["'`]/.test(close)) {
    const end = findClosingQuote(text, outer, at)
    if (end >= 0) return { start: at, end }
  }
  // `Server=db;Password=two words;Encrypt=true`, `Password={a;b}`
  const [listed] =
    text[nameStart - 1] === ';' ? (/^(?:\{[^{}]{1,255}\}|[^;\n]{1,256}(?=;))/.exec(text.slice(at, at + 257)) ?? []) : []
  if (listed !== undefined) return { start: at, end: at + listed.length }
  SCHEME.lastIndex = at
  const start = SCHEME.test(text) ? SCHEME.lastIndex : at
  return { start: at, end: findEndOfUnquoted(text, start) }
}

/** Many sentences begin with `Basic`, so its value must look like base64. */
function findSchemeValue(text: string, scheme: string, at: number): TextRange | null {
  const end = findEndOfUnquoted(text, at)
  const value = text.slice(at, end)
  if (/^(?:auth|authentication|authorization|credentials?|tokens?|scheme|access|realm=.*)$/i.test(value)) return null
  if (/bearer/i.test(scheme)) return { start: at, end }
  const isWord = /^[a-z]*$/i.test(value) && !/^[A-Z]*[a-z]+[A-Z]/.test(value)
  return isWord || !/^[A-Za-z\d+/]{8,}={0,2}$/.test(value) ? null : { start: at, end }
}

/**
 * Finds the end of a value without quotes. Punctuation at its end belongs to the sentence, unless the value is nothing
 * else.
 */
function findEndOfUnquoted(text: string, start: number): number {
  UNQUOTED_VALUE.lastIndex = start
  const whole = UNQUOTED_VALUE.test(text) ? UNQUOTED_VALUE.lastIndex : start
  let end = whole
  while (end > start && PUNCTUATION.has(text[end - 1] ?? '')) end -= 1
  return end > start ? end : whole
}

/** Up to a space, or up to a comma before another name. */
const UNQUOTED_VALUE = /(?:[^\s,;&]|[,;&](?!\s|$|[\w.-]+=|\{*\\*["'][\w.-]+\\*["']))+/y
const PUNCTUATION = new Set('"\'`\\)]}.,:;>')
const SCHEME = /[[({]*(?:bearer|basic|digest|negotiate|token|apikey|api-key|splunk)[ \t]+(?=\S)/iy
