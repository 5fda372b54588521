/*
 * The rules for the values of variables in the log of a crash, and in the output of a health check. A wrong host or port is
 * often the cause, so these stay. A program can cut a password in its error, so parts of secrets are masked.
 */

import { decodeUrlPart } from '../../basics/text.ts'
import { findSettingSecrets, maskCommandPasswords } from './find-passwords.ts'
import { maskGenerated } from './mask-text.ts'
import { isSecretName, SHORTEST_SECRET } from './masking.ts'
import { findAll, type TextRange } from './quoted-text.ts'

export type Variable = readonly [name: string, value: string]

/** The parts of a value that stay masked: `postgres://•••@db:5432/•••`. */
export function findPrivateParts(name: string, value: string): readonly TextRange[] {
  if (isShownWhole(name, value)) return []
  const url = findShownUrl(name, value)
  if (url === null) return [{ start: 0, end: value.length }]
  const { scheme, user, host } = url
  const userPart = { start: scheme.length, end: scheme.length + user.length - '@'.length }
  const pathPart = { start: scheme.length + user.length + host.length + '/'.length, end: value.length }
  return [userPart, pathPart].filter(({ start, end }) => start < end)
}

/** The names of the variables, and the words of their values that stay visible. */
export const listShownNames = (variables: readonly Variable[]): readonly string[] =>
  variables.flatMap(([name, value]) => {
    const shown = isShownWhole(name, value) ? value : (findShownUrl(name, value)?.host ?? '')
    return [name, ...shown.split(/[:,/]/)]
  })

function isShownWhole(name: string, value: string): boolean {
  if (SECRET_FILE.test(value)) return true
  if (PORT_NAME.test(name)) return PORT.test(value)
  return HOST_NAME.test(name) && !WEBHOOK_NAME.test(name) && isAddress(value)
}

const isAddress = (text: string): boolean => ADDRESS.test(text) && maskGenerated(text) === text

const SECRET_FILE = /^\/run\/secrets\/[\w./-]+$/
const PORT_NAME = /(?:^|[._-])port$/i
const HOST_NAME = /(?:^|[._-])host$/i
const WEBHOOK_NAME = /hook/i
const PORT = /^\d{1,5}$/
const ADDRESS = /^(?:[\w.-]+|\[[\da-f:.]+\])(?::\d{1,5})?$|^[\da-f]*:[\da-f]*:[\da-f:.]+$/i

/** `scheme` ends with `://`, and `user` with the last `@`. `user` may be `''`. */
type Url = { readonly scheme: string; readonly user: string; readonly host: string }

/** `new URL` would reject or misread a password with `/`, `#` or `@`, and such a password is often the cause. */
function splitUrl(value: string): Url | null {
  const [, scheme, user = '', host = ''] = /^([a-z][\w+.:-]*:\/\/)(.*@)?([^/?#;]*)/is.exec(value) ?? []
  return scheme === undefined ? null : { scheme, user, host }
}

function findShownUrl(name: string, value: string): Url | null {
  const url = splitUrl(value)
  if (url === null || isSecretName(name) || WEBHOOK_NAME.test(name)) return null
  if (PATH_OR_PARAMETER.test(url.user) || !url.host.split(',').every(isAddress)) return null
  // Some schemes, such as `slack://`, have a token in the place of the host.
  const withoutUser = url.scheme + url.host
  return maskCommandPasswords(withoutUser) === withoutUser ? url : null
}

/** The last `@` is then no end of a login: in `db/shop?password=p@ss`, a part of the password follows it. */
const PATH_OR_PARAMETER = /^[^:]*\/|[?&;,][\w.-]+=/

/** The values that are recognised as secrets, and the passwords in other values. */
export const listSecrets = (variables: readonly Variable[]): readonly string[] =>
  variables.flatMap(([name, value]) => {
    if (isShownWhole(name, value)) return []
    const [, password = ''] = /:(.*)@$/s.exec(splitUrl(value)?.user ?? '') ?? []
    const recognised = findSettingSecrets({ [name]: value })
    // All URLs of a log may share the scheme.
    return [
      password,
      decodeUrlPart(password),
      ...recognised.map(secret => secret.slice(splitUrl(secret)?.scheme.length)),
    ]
  })

/**
 * Finds eight or more characters in a row of a secret, and shorter secrets as a whole. An ordinary word stays: `password` of
 * `mysecretpassword`.
 */
export function findSecretParts(text: string, secrets: readonly string[]): readonly TextRange[] {
  const { short = [], long = [] } = Object.groupBy(new Set(secrets), ({ length }) =>
    length < SHORTEST_PART ? 'short' : 'long',
  )
  const whole = short.flatMap(secret => (secret.length < SHORTEST_SECRET ? [] : findAll(text, secret)))
  return [...whole, ...findRuns(text, long)].filter(({ start, end }) => !WORD.test(text.slice(start, end)))
}

/** Pieces that overlap form one run. */
function findRuns(text: string, secrets: readonly string[]): readonly TextRange[] {
  const pieces = new Set<string>()
  for (const secret of secrets)
    for (let at = 0; at + SHORTEST_PART <= secret.length; at++) pieces.add(secret.slice(at, at + SHORTEST_PART))
  // Fast path: few positions of a long log need a substring.
  const hashes = new Uint8Array(2 ** 16)
  for (const piece of pieces) hashes[hashStart(piece, 0)] = 1
  const runs: { readonly start: number; end: number }[] = []
  for (let start = 0; start + SHORTEST_PART <= text.length; start++) {
    const end = start + SHORTEST_PART
    if (hashes[hashStart(text, start)] === 0 || !pieces.has(text.slice(start, end))) continue
    const last = runs.at(-1)
    if (last !== undefined && start < last.end) last.end = end
    else runs.push({ start, end })
  }
  return runs
}

const hashStart = (text: string, at: number): number =>
  ((text.charCodeAt(at) << 10) ^ (text.charCodeAt(at + 1) << 5) ^ text.charCodeAt(at + 2)) & 0xffff

const SHORTEST_PART = 8
/** Letters of mixed case may be generated, and more letters than those of `authentication` are probably a phrase. */
const WORD = /^(?:[A-Za-z][a-z]{1,13}|[A-Z]{1,14})$/
