import type { Integer } from '../../basics/exact-json.ts'
import type { Field, GoNumber } from '../../swarm/api/field.ts'
import {
  goBool,
  goBytes,
  goDuration,
  goFloat32,
  goInt64,
  goPointer,
  goSlice,
  goString,
  goStringMap,
  goStrings,
  goStruct,
  goUint32,
  goUint64,
  type Shape,
} from './json-shape.ts'

/** Converts a field of the API's table to the shape that reads it from a request. */
export function shapeOf<Value>(field: Field<Value>): Shape<Value> {
  return toShape(field) as Shape<Value>
}

function toShape(field: Field): Shape<unknown> {
  switch (field.type) {
    case 'text':
      return goString
    case 'base64':
      return goBytes
    case 'flag':
      return field.isPointer ? goPointer(goBool) : goBool
    case 'number':
      return field.isPointer ? goPointer(NUMBERS[field.goType]) : NUMBERS[field.goType]
    case 'command':
    case 'variables':
      return goStrings
    case 'map':
      return goStringMap
    case 'list':
      return field.item.type === 'text' ? goStrings : goSlice(goTypeOf(field.item), toShape(field.item))
    case 'struct': {
      const known = Object.entries(field.fields).filter(([, part]) => !part.isUnsimulated)
      return goStruct(field.goType, Object.fromEntries(known.map(([name, part]) => [name, toShape(part)])))
    }
  }
}

const NUMBERS: Readonly<Record<GoNumber, Shape<Integer>>> = {
  int64: goInt64,
  uint64: goUint64,
  uint32: goUint32,
  float32: goFloat32,
  'time.Duration': goDuration,
}

/** Returns Go's type name of a list item. */
function goTypeOf(item: Field): string {
  if (item.type === 'list') return `[]${goTypeOf(item.item)}`
  if (item.type === 'struct') return item.isPointer ? `*${item.goType}` : item.goType
  return 'string'
}
