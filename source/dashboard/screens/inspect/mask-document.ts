import type { ObjectKind } from '../../../swarm/api/references.ts'
import { maskMessage } from '../../../swarm/masking/mask-message.ts'
import { isSecretSetting, MASK, maskPasswords } from '../../../swarm/masking/masking.ts'
import type { DocumentFormat } from '../../state/screen.ts'

export type DocumentValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | readonly DocumentValue[]
  | { readonly [name: string]: DocumentValue }

/** How an object is written, and whether its secret values are visible. */
export type DocumentView = {
  readonly kind: ObjectKind
  readonly format: DocumentFormat
  readonly isRevealed: boolean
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
 * - Labels and options: masked if the name says that they are secret, otherwise only the passwords in them.
 * - Errors and status messages: only the passwords in them.
 * - The data of a secret stays masked even if `isRevealed`. The engine never sends it.
 * - The data of a config is decoded if it is text.
 */
export function maskDocument(raw: unknown, { kind, format, isRevealed }: DocumentView): MaskedDocument {
  let maskedCount = 0
  const decoded = kind === 'config' && format === 'yaml' ? decodeConfig(raw) : null
  return { value: maskTree(raw, 'open', '', 0), maskedCount, decodedPath: decoded === null ? null : DATA_PATH }

  function maskTree(value: unknown, secrecy: Secrecy, path: string, depth: number): DocumentValue {
    if (depth > MAX_DEPTH) return `… more than ${MAX_DEPTH} levels deep`
    if (Array.isArray(value)) return value.map((item, index) => maskTree(item, secrecy, `${path}/${index}`, depth + 1))
    if (typeof value === 'object' && value !== null) {
      return Object.fromEntries(
        Object.entries(value).map(([name, item]) => [
          name,
          maskTree(item, secrecyOf(name, item, secrecy), `${path}/${name}`, depth + 1),
        ]),
      )
    }
    if (path === DATA_PATH && decoded !== null) return decoded
    return maskUnlessRevealed(value as DocumentValue, secrecy)
  }

  function secrecyOf(name: string, item: unknown, parentSecrecy: Secrecy): Secrecy {
    if (kind === 'secret' && name === 'Data') return 'sealed'
    if (parentSecrecy === 'sealed' || parentSecrecy === 'secret') return parentSecrecy
    if (parentSecrecy === 'environment') return 'secret'
    if (parentSecrecy === 'named' && isSecretSetting(name, typeof item === 'string' ? item : '')) return 'secret'
    return SECRECY_BY_FIELD.get(name) ?? parentSecrecy
  }

  function maskUnlessRevealed(value: DocumentValue, secrecy: Secrecy): DocumentValue {
    if (value === null || (isRevealed && secrecy !== 'sealed')) return value
    const maskedValue = maskValue(value, secrecy)
    if (maskedValue !== value) maskedCount += 1
    return maskedValue
  }
}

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

function maskValue(value: DocumentValue, secrecy: Secrecy): DocumentValue {
  switch (secrecy) {
    case 'open':
      return value
    case 'environment':
      return maskVariable(value)
    case 'message':
      return typeof value === 'string' ? maskMessage(value) : value
    case 'named':
      return typeof value === 'string' ? maskPasswords(value) : value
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
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
    return BINARY_CHARACTERS.test(text) ? null : text
  } catch {
    return null
  }
}

const BINARY_CHARACTERS = /[\0-\x08\x0e-\x1a\x1c-\x1f]/
