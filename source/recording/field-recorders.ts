import { isJsonObject, setField } from '../basics/objects.ts'
import type { Field } from '../swarm/api/field.ts'
import { maskSetting, maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { NOT_RECORDED } from '../swarm/masking/masking.ts'
import type { Json } from './patch.ts'

/** Records one kind of value. It leaves out unknown fields, and values of a wrong type. */
export type FieldRecorder = {
  /** Returns undefined if nothing of the value may be recorded. */
  readonly record: (value: unknown) => Json | undefined
  /** True if `record` returns `recorded` for the value. Rarely creates the record: most of a swarm stays the same. */
  readonly isRecordOf: (recorded: unknown, value: unknown) => boolean
}

export function recorderOf(field: Field): FieldRecorder {
  switch (field.type) {
    case 'text':
      if (field.content === 'constraint') return recordConstraint
      if (field.content === 'label') return recordLabelText
      return field.content === 'storage ID' ? recordHiddenText : recordText
    case 'base64':
      return recordHiddenText
    case 'flag':
      return recordFlag
    case 'number':
      return recordNumber
    case 'command':
    case 'variables':
      return recordHiddenList
    case 'map':
      return field.content === 'subnets' ? entriesOf(recorderOf(field.item)) : recordSettings
    case 'list':
      return listOf(recorderOf(field.item))
    case 'struct': {
      const recorded = Object.entries(field.fields).filter(([, part]) => !part.isUnrecorded && !part.isRecordedApart)
      return fieldsOf(Object.fromEntries(recorded.map(([name, part]) => [name, recorderOf(part)])))
    }
  }
}

const leaf = (record: (value: unknown) => Json | undefined): FieldRecorder => ({
  record,
  // Most values are equal to their record, and need no search for passwords.
  isRecordOf: (recorded, value) => recorded === value || recorded === record(value),
})

/** Swarm accepts objects up to 1.5 MB, but no screen shows such long texts. */
const MAX_TEXT_LENGTH = 65_536

const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= MAX_TEXT_LENGTH

/** Any text, with masked passwords: users write them even into names. */
const recordText = leaf(value => (isText(value) ? maskTextStrictly(value) : undefined))
const recordNumber = leaf(value =>
  typeof value === 'bigint' || (typeof value === 'number' && Number.isFinite(value)) ? value : undefined,
)
const recordFlag = leaf(value => (typeof value === 'boolean' ? value : undefined))

/** Masks the values of secret labels, like `recordSettings`. */
const recordConstraint = leaf(value => (isText(value) ? maskConstraint(value) : undefined))

function maskConstraint(value: string): string {
  const [, name, sign, wanted] = /^\s*(?:node|engine)\.labels\.(.+?)(\s*[=!]=\s*)(.*)$/is.exec(value) ?? []
  if (name === undefined || sign === undefined || wanted === undefined) return maskTextStrictly(value)
  const masked = maskSetting(name, wanted)
  return masked === wanted ? value : value.slice(0, -wanted.length) + masked
}

/** `name=value`, as an engine lists its labels. */
const recordLabelText = leaf(value => {
  if (!isText(value)) return undefined
  // A connection string may contain a `=`, too.
  const masked = maskTextStrictly(value)
  const end = masked.indexOf('=')
  if (end < 0) return masked
  return `${masked.slice(0, end)}=${maskSetting(masked.slice(0, end), masked.slice(end + 1))}`
})

/** Records only that there is a text. */
const recordHiddenText = leaf(value => (typeof value === 'string' && value !== '' ? NOT_RECORDED : undefined))

/** Records only that there are items. */
const recordHiddenList: FieldRecorder = {
  record: value => (Array.isArray(value) && value.length > 0 ? [NOT_RECORDED] : undefined),
  isRecordOf: (recorded, value) => (recorded !== undefined) === (Array.isArray(value) && value.length > 0),
}

/** Labels or options. Masks passwords, and the values whose name shows that they are secret. */
const recordSettings: FieldRecorder = {
  record: value => {
    if (!isJsonObject(value)) return undefined
    const recorded: Record<string, string> = {}
    for (const name of Object.keys(value)) {
      const setting = value[name]
      if (isText(setting)) setField(recorded, maskTextStrictly(name), maskSetting(name, setting))
    }
    return recorded
  },
  isRecordOf: (recorded, value) => {
    if (!isJsonObject(value) || !isJsonObject(recorded)) return recorded === undefined && !isJsonObject(value)
    let count = 0
    for (const name of Object.keys(value)) {
      const setting = value[name]
      if (!isText(setting)) continue
      count += 1
      const recordedName = maskTextStrictly(name)
      if (!Object.hasOwn(recorded, recordedName)) return false
      if (recorded[recordedName] !== setting && recorded[recordedName] !== maskSetting(name, setting)) return false
    }
    return count === Object.keys(recorded).length
  },
}

function listOf(element: FieldRecorder): FieldRecorder {
  return {
    record: value =>
      Array.isArray(value)
        ? value.map(element.record).filter((recorded): recorded is Json => recorded !== undefined)
        : undefined,
    isRecordOf: (recorded, value) => {
      if (!Array.isArray(value) || !Array.isArray(recorded)) return recorded === undefined && !Array.isArray(value)
      let count = 0
      for (const part of value) {
        if (count < recorded.length && element.isRecordOf(recorded[count], part)) count += 1
        else if (element.record(part) !== undefined) return false
      }
      return count === recorded.length
    },
  }
}

/** An object whose field names are data, such as subnets. All its values have the same type. */
function entriesOf(element: FieldRecorder): FieldRecorder {
  const record = (value: unknown): Json | undefined => {
    if (!isJsonObject(value)) return undefined
    const recorded: Record<string, Json> = {}
    for (const [name, field] of Object.entries(value)) {
      const recordedField = element.record(field)
      if (recordedField !== undefined) setField(recorded, maskTextStrictly(name), recordedField)
    }
    return recorded
  }
  return { record, isRecordOf: (recorded, value) => JSON.stringify(recorded) === JSON.stringify(record(value)) }
}

/** An object with these fields. */
function fieldsOf(allowed: Readonly<Record<string, FieldRecorder>>): FieldRecorder {
  const recorders = Object.entries(allowed)
  return {
    record: value => {
      if (!isJsonObject(value)) return undefined
      const recorded: Record<string, Json> = {}
      for (const [name, recorder] of recorders) {
        const recordedField = recorder.record(value[name])
        if (recordedField !== undefined) recorded[name] = recordedField
      }
      return recorded
    },
    isRecordOf: (recorded, value) => {
      if (!isJsonObject(value) || !isJsonObject(recorded)) return recorded === undefined && !isJsonObject(value)
      for (const [name, recorder] of recorders) {
        const recordedField = recorded[name]
        const field = value[name]
        if ((recordedField !== undefined || field !== undefined) && !recorder.isRecordOf(recordedField, field))
          return false
      }
      return true
    },
  }
}
