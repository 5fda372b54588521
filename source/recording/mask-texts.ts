import { memoize } from '../basics/memoize.ts'
import { isJsonObject, type JsonObject } from '../basics/objects.ts'
import { maskSetting, maskTextStrictly, type TextMasker } from '../swarm/masking/mask-text.ts'
import { MAX_TEXT_LENGTH } from './line.ts'

/**
 * Masks the passwords in all strings of a value, at any depth, for exports, reports and casts. Mask a state before it
 * is drawn: screens split names and errors, and a part of a text can contain a password without looking like one.
 *
 * A value without passwords is returned as the same object, so that memoized results for it stay valid.
 */
export const maskTexts: TextsMasker = createTextsMasker(maskTextStrictly)

export const maskRecordedText = (text: string): string => limitTextLength(maskTextStrictly(text))

/** Call this after masking: a truncated password would not be recognised, and masking can make a text longer. */
export const limitTextLength = (text: string): string => text.slice(0, MAX_TEXT_LENGTH)

type TextsMasker = <Value extends object>(value: Value) => Value

/** Like `maskTexts`, with another rule for plain texts. Labels, options and the names of fields are always masked strictly. */
export function createTextsMasker(maskText: TextMasker): TextsMasker {
  function maskValue(value: unknown): unknown {
    if (typeof value === 'string') return maskText(value)
    return typeof value === 'object' && value !== null ? maskObject(value) : value
  }

  const maskObject = memoize((value: object): object => {
    if (Array.isArray(value)) {
      const masked = value.map(maskValue)
      return masked.every((item, index) => item === value[index]) ? value : masked
    }
    if (value instanceof Map) {
      const masked = new Map([...value].map(([key, item]) => [maskValue(key), maskValue(item)]))
      return [...value].every(([key, item]) => masked.has(key) && masked.get(key) === item) ? value : masked
    }
    const isPlainObject = Object.getPrototypeOf(value) === Object.prototype
    return isPlainObject ? maskFields(value as JsonObject, maskField) : value
  })

  const maskField = (name: string, value: unknown): unknown =>
    SETTING_FIELDS.has(name) && isJsonObject(value) ? maskSettings(value) : maskValue(value)

  return <Value extends object>(value: Value) => maskObject(value) as Value
}

const maskSettings = memoize((settings: JsonObject): JsonObject => maskFields(settings, maskSettingsField))

/** Masks a label or an option, or a recorded patch of them: `{ is: settings }` or `{ set: { name: { is: value } } }`. */
function maskSettingsField(name: string, value: unknown): unknown {
  if (typeof value === 'string') return maskSetting(name, value)
  if (name === 'set' && isJsonObject(value)) return maskFields(value, maskSettingPatch)
  if ((name === 'is' || SETTING_FIELDS.has(name)) && isJsonObject(value)) return maskSettings(value)
  return maskAnyValue(value)
}

function maskSettingPatch(name: string, patch: unknown): unknown {
  if (!isJsonObject(patch) || typeof patch.is !== 'string') return maskAnyValue(patch)
  const masked = maskSetting(name, patch.is)
  return masked === patch.is ? patch : { is: masked }
}

const maskAnyValue = (value: unknown): unknown => maskTexts([value])[0]

function maskFields(fields: JsonObject, mask: (name: string, value: unknown) => unknown): JsonObject {
  const masked = Object.entries(fields).map(([name, value]) => [maskTextStrictly(name), mask(name, value)] as const)
  const isSame = masked.every(([name, value]) => Object.hasOwn(fields, name) && fields[name] === value)
  return isSame ? fields : Object.fromEntries(masked)
}

/** Fields with labels or options. The name of a label or an option can show that its value is secret. */
const SETTING_FIELDS: ReadonlySet<string> = new Set([
  'labels',
  'engineLabels',
  'containerLabels',
  'options',
  'set',
  'Labels',
  'Options',
])
