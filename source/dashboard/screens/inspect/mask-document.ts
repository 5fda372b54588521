import { isUtf8 } from 'node:buffer'
import { isJsonObject } from '../../../basics/objects.ts'
import type { ObjectKind } from '../../../swarm/api/references.ts'
import { maskArguments } from '../../../swarm/masking/mask-arguments.ts'
import { maskMessage } from '../../../swarm/masking/mask-message.ts'
import { maskSetting } from '../../../swarm/masking/mask-text.ts'
import { MASK, NOT_RECORDED } from '../../../swarm/masking/masking.ts'
import type { DocumentFormat } from '../../state/screen.ts'

export type DocumentValue =
  null | boolean | number | bigint | string | readonly DocumentValue[] | { readonly [name: string]: DocumentValue }

/** How an object is written, and whether its secret values are visible. */
export type DocumentView = {
  readonly kind: ObjectKind
  readonly format: DocumentFormat
  readonly isRevealed: boolean
  /** For the clipboard: masks every word of a command, because any of them can be a password. */
  readonly hidesCommands?: boolean
}

/** An object as it may be shown. */
export type MaskedDocument = {
  readonly value: DocumentValue
  readonly maskedCount: number
  /** The path of a base64 value that is shown as text. `null` if there is none. */
  readonly decodedPath: string | null
}

/**
 * Masks the secret values of an object. All lines, copies and files are made from the result, so that no other code
 * decides what is secret.
 * - Masked: the values of environment variables, join tokens and keys.
 * - Labels and options: as in a recording.
 * - Commands, arguments, health checks, errors and status messages: only the passwords in them.
 * - The data of a secret stays masked even if `isRevealed`. The engine never sends it.
 * - The data of a config is decoded if it is text.
 */
export function maskDocument(raw: unknown, { kind, format, isRevealed, hidesCommands }: DocumentView): MaskedDocument {
  let maskedCount = 0
  const decoded = kind === 'config' && format === 'yaml' ? decodeConfig(raw) : null
  const value = maskTree(raw, { secrecy: 'open', name: '', path: '', depth: 0 })
  return { value, maskedCount, decodedPath: decoded === null ? null : DATA_PATH }

  function maskTree(value: unknown, place: Place): DocumentValue {
    const { secrecy, path, depth } = place
    if (depth > MAX_DEPTH) return `… more than ${MAX_DEPTH} levels deep`
    if (Array.isArray(value))
      return value.map((item, index) => maskTree(item, { ...place, path: `${path}/${index}`, depth: depth + 1 }))
    if (isJsonObject(value)) {
      const fields = Object.entries(value).map(([name, item]) => {
        const inner = { secrecy: secrecyOf(name, secrecy), name, path: `${path}/${name}`, depth: depth + 1 }
        const isCommand = secrecy === 'open' && COMMAND_FIELDS.includes(name) && isTextList(item)
        return [name, isCommand ? maskCommand(item, name === 'Args' ? value.Command : []) : maskTree(item, inner)]
      })
      return Object.fromEntries(fields)
    }
    if (path === DATA_PATH && decoded !== null) return decoded
    const leaf = value as DocumentValue
    return leaf === null || (isRevealed && secrecy !== 'sealed') ? leaf : countMask(leaf, maskValue(leaf, place))
  }

  function secrecyOf(name: string, parentSecrecy: Secrecy): Secrecy {
    if (kind === 'secret' && name === 'Data') return 'sealed'
    if (parentSecrecy === 'environment') return 'secret'
    return parentSecrecy === 'open' ? (SECRECY_BY_FIELD.get(name) ?? 'open') : parentSecrecy
  }

  function maskCommand(words: readonly string[], before: unknown): readonly DocumentValue[] {
    if (isRevealed) return words
    const masked = hidesCommands ? words.map(hideWord) : maskArguments(words, isTextList(before) ? before : [])
    return words.map((word, index) => countMask(word, masked[index] ?? MASK))
  }

  function countMask(value: DocumentValue, masked: DocumentValue): DocumentValue {
    if (masked !== value) maskedCount += 1
    return masked
  }
}

/** The fields that have the words of a command. `Test` is that of a health check. */
export const COMMAND_FIELDS: readonly string[] = ['Command', 'Args', 'Test']

const isTextList = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every(item => typeof item === 'string')

/** Keeps the kind of a health check. */
const hideWord = (word: string): string => (['CMD', 'CMD-SHELL', 'NONE', NOT_RECORDED].includes(word) ? word : MASK)

/** The position of a value. `name`: of the nearest field. */
type Place = { readonly secrecy: Secrecy; readonly name: string; readonly path: string; readonly depth: number }

/** `named`: users choose these fields, and the names say which are secret. `sealed`: cannot be revealed. */
type Secrecy = 'open' | 'environment' | 'message' | 'named' | 'secret' | 'sealed'

const SECRECY_BY_FIELD: ReadonlyMap<string, Secrecy> = new Map([
  ['Env', 'environment'],
  ['Err', 'message'],
  ['Message', 'message'],
  ['Labels', 'named'],
  ['Options', 'named'],
  ['DriverOpts', 'named'],
  ['JoinTokens', 'secret'],
  ['UnlockKey', 'secret'],
  ['SigningCAKey', 'secret'],
])

function maskValue(value: DocumentValue, { secrecy, name }: Place): DocumentValue {
  switch (secrecy) {
    case 'open':
      return value
    case 'environment':
      return maskVariable(value)
    case 'message':
      return typeof value === 'string' ? maskMessage(value) : value
    case 'named':
      return typeof value === 'string' ? maskSetting(name, value) : value
    case 'secret':
    case 'sealed':
      return MASK
  }
}

/** A variable without `=` takes its value from the engine's environment: there is nothing to mask. */
function maskVariable(value: DocumentValue): DocumentValue {
  if (typeof value !== 'string') return MASK
  const end = value.indexOf('=')
  return end < 0 ? value : `${value.slice(0, end)}=${MASK}`
}

const DATA_PATH = '/Spec/Data'

/** More than ten times the depth of any Swarm object. Protects the stack from a hostile response. */
const MAX_DEPTH = 60

/** The text of a config. `null` if its data is binary. */
function decodeConfig(raw: unknown): string | null {
  const data = (raw as { readonly Spec?: { readonly Data?: unknown } } | null)?.Spec?.Data
  if (typeof data !== 'string' || !/^[A-Za-z0-9+/]+={0,2}$/.test(data)) return null
  const bytes = Buffer.from(data, 'base64')
  const text = bytes.toString()
  return isUtf8(bytes) && !BINARY_CHARACTERS.test(text) ? text : null
}

const BINARY_CHARACTERS = /[\0-\x08\x0e-\x1a\x1c-\x1f]/
