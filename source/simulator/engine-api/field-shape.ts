import type { Integer } from '../../basics/exact-json.ts'
import type { Field, GoNumber } from '../../swarm/api/field.ts'
import {
  bool,
  bytes,
  duration,
  float32,
  int64,
  list,
  pointer,
  type Shape,
  struct,
  text,
  textList,
  textMap,
  uint32,
  uint64,
} from './json-shape.ts'

/** Converts a field of the API's table to the shape that reads it from a request. */
export function shapeOf<Value>(field: Field<Value>): Shape<Value> {
  return toShape(field) as Shape<Value>
}

function toShape(field: Field): Shape<unknown> {
  switch (field.type) {
    case 'text':
      return text
    case 'base64':
      return bytes
    case 'flag':
      return field.isPointer ? pointer(bool) : bool
    case 'number':
      return field.isPointer ? pointer(NUMBERS[field.goType]) : NUMBERS[field.goType]
    case 'command':
    case 'variables':
      return textList
    case 'map':
      return textMap
    case 'list':
      return field.item.type === 'text' ? textList : list(goTypeOf(field.item), toShape(field.item))
    case 'struct': {
      const known = Object.entries(field.fields).filter(([, part]) => !part.isUnsimulated)
      return struct(field.goType, Object.fromEntries(known.map(([name, part]) => [name, toShape(part)])))
    }
  }
}

const NUMBERS: Readonly<Record<GoNumber, Shape<Integer>>> = {
  int64,
  uint64,
  uint32,
  float32,
  'time.Duration': duration,
}

/** Returns Go's type name of a list item. */
function goTypeOf(item: Field): string {
  if (item.type === 'list') return `[]${goTypeOf(item.item)}`
  if (item.type === 'struct') return item.isPointer ? `*${item.goType}` : item.goType
  return 'string'
}
