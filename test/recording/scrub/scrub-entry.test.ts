import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { z } from 'zod'
import { entrySchema } from '../../../source/recording/line-schema.ts'
import { createRecordingScrubber } from '../../../source/recording/scrub/scrub-recording.ts'

const NAME = 'payroll'

/** Lists values of a schema that have `NAME` in each text. Together they have every kind, word and field. */
function listSamples(schema: z.core.$ZodType): readonly unknown[] {
  const { def } = (schema as z.core.$ZodTypes)._zod
  switch (def.type) {
    case 'string':
      return [NAME]
    // Only labels have a custom schema.
    case 'custom':
      return [{ [NAME]: NAME }]
    case 'number':
      return [1]
    case 'boolean':
      return [true, false]
    case 'literal':
      return def.values
    case 'enum':
      return Object.values(def.entries)
    case 'never':
      return []
    case 'optional':
      return [...listSamples(def.innerType), undefined]
    case 'default':
      return listSamples(def.innerType)
    case 'nullable':
      return [...listSamples(def.innerType), null]
    case 'array':
      return [listSamples(def.element)]
    case 'union':
      return def.options.flatMap(listSamples)
    case 'pipe':
      return listSamples(def.out)
    case 'object':
      return listObjects(def.shape)
    default:
      return assert.fail(`no samples for the type ${def.type}`)
  }
}

/** Varies one field at a time. */
function listObjects(shape: z.core.$ZodShape): readonly object[] {
  const fields = Object.entries(shape).map(([name, schema]) => [name, listSamples(schema)] as const)
  const first = Object.fromEntries(fields.map(([name, [sample]]) => [name, sample]))
  const others = fields.flatMap(([name, samples]) => samples.slice(1).map(sample => ({ ...first, [name]: sample })))
  return [first, ...others]
}

/** The paths of the texts and keys that contain `NAME`, such as `(sequence).result(converged).halted.down.0`. */
function findName(value: unknown, path = ''): readonly string[] {
  if (typeof value === 'string') return value.includes(NAME) ? [path] : []
  if (typeof value !== 'object' || value === null) return []
  const parent = 'kind' in value ? `${path}(${value.kind})` : path
  return Object.entries(value).flatMap(([key, inner]) => [key, inner].flatMap(one => findName(one, `${parent}.${key}`)))
}

test('a scrubbed copy keeps no name in any text of any kind of entry', () => {
  // JSON drops the fields that are undefined.
  const entries = JSON.parse(JSON.stringify(listSamples(entrySchema)))
  assert.ok(JSON.stringify(entries).includes(`"halted":{"down":["${NAME}"]`), 'the samples reach nested fields')
  const copy = createRecordingScrubber(() => '')({ kind: 'told', at: 1, entries })
  assert.ok(copy.kind === 'told' && copy.entries.length === entries.length)
  const leaks = copy.entries.filter(entry => JSON.stringify(entry).includes(NAME))
  assert.deepEqual([...new Set(leaks.flatMap(entry => findName(entry)))], [])
})
