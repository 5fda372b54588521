import { memoize } from '../basics/memoize.ts'
import { isJsonObject, type JsonObject } from '../basics/objects.ts'
import { maskSettingStrictly, maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { MAX_TEXT_LENGTH } from './line.ts'

/**
 * Masks the passwords in all texts of a value, such as the state that is drawn in a cast. This must be done before
 * drawing: screens split names and errors, and a part of a text can contain a password without looking like one.
 *
 * A value without passwords is returned as the same object, so that memoized results for it stay valid.
 */
export const maskTexts = <Value extends object>(value: Value): Value => maskObject(value) as Value

export const maskRecordedText = (text: string): string => limitTextLength(maskTextStrictly(text))

/** Applied after masking: a password that is cut off would not be recognised, and masking can make a text longer. */
export const limitTextLength = (text: string): string => text.slice(0, MAX_TEXT_LENGTH)

function maskValue(value: unknown): unknown {
  if (typeof value === 'string') return maskTextStrictly(value)
  return typeof value === 'object' && value !== null ? maskObject(value) : value
}

const maskObject = memoize((value: object): object => {
  if (Array.isArray(value)) {
    const masked = value.map(maskValue)
    return masked.every((inner, index) => inner === value[index]) ? value : masked
  }
  if (value instanceof Map) {
    const masked = new Map([...value].map(([key, inner]) => [maskValue(key), maskValue(inner)]))
    return [...value].every(([key, inner]) => masked.has(key) && masked.get(key) === inner) ? value : masked
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  return maskFields(value as JsonObject, maskField)
})

const maskField = (name: string, value: unknown): unknown =>
  SETTING_FIELDS.has(name) && isJsonObject(value) ? maskSettings(value) : maskValue(value)

/** `settings` can also be a patch of settings: `{ set: { name: { is: value } } }` or `{ is: settings }`. */
const maskSettings = memoize(
  (settings: JsonObject): JsonObject =>
    maskFields(settings, (name, value) => {
      if (typeof value === 'string') return maskSettingStrictly(name, value)
      if (name === 'is' && isJsonObject(value)) return maskSettings(value)
      return name === 'set' && isJsonObject(value) ? maskFields(value, maskSettingPatch) : maskField(name, value)
    }),
)

function maskSettingPatch(name: string, patch: unknown): unknown {
  if (!isJsonObject(patch) || typeof patch.is !== 'string') return maskValue(patch)
  const masked = maskSettingStrictly(name, patch.is)
  return masked === patch.is ? patch : { is: masked }
}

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
