import type { Integer } from '../../basics/exact-json.ts'

/**
 * A field of an API object: its type in Go, and what this program does with it. Unless a field says otherwise, the
 * simulated engine reads it, recordings have it with masked passwords, and comparisons call it by its name in words.
 *
 * Scrubbed copies keep numbers and flags. They replace or leave out texts. Use `scrubbedAway` for a number that is
 * private. Both kinds of files have the fields in the order of their table, and no other fields.
 */
export type Field<Value = unknown> = FieldType &
  FieldMarks & {
    /** Never set: tells the compiler the type of the value. */
    readonly valueType?: Value
  }

type FieldType =
  | { readonly type: 'text'; readonly content: TextContent | readonly string[] | null }
  | { readonly type: 'base64' | 'flag' | 'command' | 'variables' }
  | { readonly type: 'number'; readonly goType: GoNumber; readonly unit: Unit | null }
  | { readonly type: 'map'; readonly content: MapContent }
  | { readonly type: 'map'; readonly content: 'subnets'; readonly item: Field }
  | { readonly type: 'list'; readonly item: Field; readonly namedBy: readonly string[] }
  | { readonly type: 'struct'; readonly goType: string; readonly fields: FieldTable; readonly isChoice: boolean }

type FieldMarks = {
  /** The name that comparisons display. */
  readonly title?: string
  readonly isTitleComplete?: boolean
  readonly isOrdered?: boolean
  readonly isPointer?: boolean
  readonly isUnrecorded?: boolean
  readonly isRecordedApart?: boolean
  readonly isRecordedAsKey?: boolean
  readonly isScrubbedAway?: boolean
  readonly isUnsimulated?: boolean
  readonly since?: string
}

export type FieldTable = Readonly<Record<string, Field>>
export type ValueOf<F extends Field> = F extends Field<infer Value> ? Value : never

export type GoNumber = 'int64' | 'uint64' | 'uint32' | 'float32' | 'time.Duration'
type Unit = 'nanoseconds' | 'nano CPUs' | 'bytes' | 'file mode'

/** Scrubbed copies of recordings replace a text by another with the same content. */
export type TextContent =
  | NamedObject
  | `${NamedObject | 'task' | 'container' | 'user'} ID`
  | 'network name or ID'
  | 'volume group'
  | 'volume or group'
  | 'storage ID'
  | 'image'
  | 'path'
  | 'mount source'
  | 'address'
  | 'URL'
  | 'driver'
  | 'label'
  | 'constraint'
  | 'spread'
  | 'operating system'
  | 'distribution'
  | 'architecture'
  | 'resource kind'
  | 'resource'
  | 'certificates'
  | 'issuer'
  | 'public key'
  | 'task state'
  | 'message'
  | 'time'
  | 'version'

type NamedObject = 'swarm' | 'node' | 'service' | 'network' | 'volume' | 'secret' | 'config'

export type MapContent =
  'labels' | 'options' | 'volume options' | 'network options' | 'topology' | 'sysctls' | 'left out'
type TextMap = Readonly<Record<string, string>>

/** The labels of any object of Docker, by their names. */
export type Labels = TextMap

/** Scrubbed copies leave out the text. */
export const text: Field<string> = { type: 'text', content: null }
export const textAbout = (content: TextContent): Field<string> => ({ type: 'text', content })
/**
 * Scrubbed copies keep these words and leave out any other text. Requests are not checked against them.
 */
export const oneOf = (...words: readonly string[]): Field<string> => ({ type: 'text', content: words })
/** `[]byte` in Go. */
export const base64: Field<string> = { type: 'base64' }
export const flag: Field<boolean> = { type: 'flag' }

const number = (goType: GoNumber, unit: Unit | null = null): Field<number> => ({ type: 'number', goType, unit })
const integer = (goType: GoNumber, unit: Unit | null = null): Field<Integer> => ({ type: 'number', goType, unit })
export const int64 = integer('int64')
export const uint64 = integer('uint64')
/** A count or an index that stays below 2^53. */
export const int = number('int64')
export const uint32 = number('uint32')
export const float32 = number('float32')
export const duration = integer('time.Duration', 'nanoseconds')
export const cpus = integer('int64', 'nano CPUs')
export const memory = integer('int64', 'bytes')
export const fileMode = number('uint32', 'file mode')

/** Commands and variables may contain passwords: a recording has only a sign that there are some. */
export const command: Field<readonly string[] | null> = { type: 'command' }
export const variables: Field<readonly string[] | null> = { type: 'variables' }

export const mapOf = (content: MapContent): Field<TextMap | null> => ({ type: 'map', content })
export const labels: Field<TextMap | null> = { ...mapOf('labels'), title: 'label' }
export const options: Field<TextMap | null> = { ...mapOf('options'), title: 'option' }

/** A map whose keys are subnets. */
export const bySubnet = <Item>(item: Field<Item>): Field<Readonly<Record<string, Item>> | null> => ({
  type: 'map',
  content: 'subnets',
  item,
})

/**
 * Engines do not send this field. Recordings add a number for each value that they leave out, and copies of a real
 * swarm add the value itself. Keys are paths.
 */
export const leftOut: Field<Readonly<Record<string, unknown>>> = {
  type: 'map',
  content: 'left out',
  isRecordedApart: true,
  isUnsimulated: true,
}

/** `namedBy`: the fields that distinguish the items of a list without an order. */
export const list = <Item>(item: Field<Item>, ...namedBy: readonly string[]): Field<readonly Item[] | null> => ({
  type: 'list',
  item: item as Field,
  namedBy,
})

type StructField<Fields, Value> = Field<Value> & { readonly type: 'struct'; readonly fields: Fields }

/** The type of the value is not an alias, so that messages of the compiler show its fields. */
export const struct = <Fields extends FieldTable>(
  goType: string,
  fields: Fields,
): StructField<Fields, { readonly [Name in keyof Fields]?: ValueOf<Fields[Name]> }> => ({
  type: 'struct',
  goType,
  fields,
  isChoice: false,
})

/** A struct that only answers contain. It needs no name in Go, which appears only in the errors about requests. */
export const object = <Fields extends FieldTable>(fields: Fields) => struct('', fields)

export const objectVersion = object({ Index: int })

/** The fields that follow the ID of each object in the swarm's store: `swarm.Meta`. */
export const META_FIELDS = { Version: objectVersion, CreatedAt: textAbout('time'), UpdatedAt: textAbout('time') }

/** A struct with exactly one of its fields, which may be empty. */
export const choice: typeof struct = (goType, fields) => ({ ...struct(goType, fields), isChoice: true })

/** Engines may answer `null` for the field. */
export const nullable = <Value>(field: Field<Value>): Field<Value | null> => field as Field<Value | null>
/**
 * A pointer in Go: zero and false are values, and not missing ones. For a struct in a list, only Go's error messages
 * change: `*swarm.SecretReference`.
 */
export const pointer = <F extends Field>(field: F): F => ({ ...field, isPointer: true })

/** Comparisons use this name. */
export const named = <F extends Field>(title: string, field: F): F => ({ ...field, title })
/** Comparisons name only the fields inside. */
export const unnamed = <F extends Field>(field: F): F => ({ ...field, title: '' })
/** Comparisons use this name without those of the objects around the field. */
export const namedAlone = <F extends Field>(title: string, field: F): F => ({ ...field, title, isTitleComplete: true })
/** Comparisons treat this list of texts as one value, because its order matters. */
export const ordered = <F extends Field>(field: F): F => ({ ...field, isOrdered: true })

export const unrecorded = <F extends Field>(field: F): F => ({ ...field, isUnrecorded: true })
/** The value is recorded separately from its object. If a recording has the field, it is scrubbed as usual. */
export const recordedApart = <F extends Field>(field: F): F => ({ ...field, isRecordedApart: true })
/** For a task template. Recordings store it once for a service and its tasks, and have its key here. */
export const recordedAsKey = <F extends Field>(field: F): F => ({ ...recordedApart(field), isRecordedAsKey: true })
/** Recordings have the field, and scrubbed copies leave it out. */
export const scrubbedAway = <F extends Field>(field: F): F => ({ ...field, isScrubbedAway: true })
/** Engines with an older API drop the field. */
export const since = <F extends Field>(apiVersion: string, field: F): F => ({ ...field, since: apiVersion })
/** The simulated engine ignores the field. */
export const unsimulated = <F extends Field>(field: F): F => ({ ...field, isUnsimulated: true })
