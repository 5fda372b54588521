import type { z } from 'zod'
import { parseExactJson } from '../basics/exact-json.ts'
import { isJsonObject, type JsonObject } from '../basics/objects.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { MASK } from '../swarm/masking/masking.ts'
import type { RecordedEntry, RecordedLine } from './line.ts'
import { entrySchema, headerSchema, linkSchema, readingFactsSchema, timeSchema } from './line-schema.ts'
import { nodeLineSchema } from './node-line-schema.ts'

/** `skip`: the line has a kind that only a later version knows. `isPartial`: some of its entries have such a kind. */
type ParseLineResult =
  | { readonly kind: 'line'; readonly line: RecordedLine; readonly isPartial?: true }
  | { readonly kind: 'skip' }
  /** `text`: the error, as a clause. `isIndependent`: true if no other line depends on this one. */
  | { readonly kind: 'wrong'; readonly text: string; readonly isIndependent: boolean }

/** Parses and checks a line. Recordings come from other people, too, so a line can contain anything. Never throws. */
export function parseLine(text: string): ParseLineResult {
  let value: unknown
  try {
    value = parseExactJson(text)
  } catch {
    return invalid('it is not JSON')
  }
  if (!isJsonObject(value) || typeof value.kind !== 'string') return invalid('it has no kind')
  switch (value.kind) {
    case 'header': {
      const read = headerSchema.safeParse(value)
      return read.success ? { kind: 'line', line: read.data } : invalidField(read.error)
    }
    case 'full':
      return readFull(value)
    case 'difference':
      return readDifference(value)
    case 'link':
      return asIndependent(readLink(value))
    case 'told':
      return asIndependent(readTold(value))
    case 'node': {
      const read = nodeLineSchema.safeParse(value)
      return read.success ? { kind: 'line', line: read.data } : asIndependent(invalidField(read.error))
    }
    default:
      return { kind: 'skip' }
  }
}

function readFull({ at, state, reading }: JsonObject): ParseLineResult {
  const facts = readingFactsSchema.safeParse(reading)
  if (!timeSchema.safeParse(at).success) return invalid('its time is invalid')
  if (!facts.success) return invalidField(facts.error, 'reading')
  const problem = findStateProblem(state)
  if (problem !== null) return invalid(problem)
  return { kind: 'line', line: { kind: 'full', at, state, reading: facts.data } as RecordedLine }
}

function readDifference({ at, patch, reading }: JsonObject): ParseLineResult {
  const facts = readingFactsSchema.nullable().safeParse(reading)
  if (!timeSchema.safeParse(at).success) return invalid('its time is invalid')
  if (!facts.success) return invalidField(facts.error, 'reading')
  const problem = findPatchProblem(patch)
  if (problem !== null) return invalid(problem)
  return { kind: 'line', line: { kind: 'difference', at, patch, reading: facts.data } as RecordedLine }
}

function readLink({ at, link: rawLink, host }: JsonObject): ParseLineResult {
  const read = linkSchema.safeParse(rawLink)
  if (!timeSchema.safeParse(at).success) return invalid('its time is invalid')
  if (typeof host !== 'string') return invalid('its host is invalid')
  if (!read.success) return hasOnlyUnknownKinds(read.error) ? { kind: 'skip' } : invalidField(read.error, 'link')
  return { kind: 'line', line: { kind: 'link', at, link: read.data, host } as RecordedLine }
}

function readTold({ at, entries }: JsonObject): ParseLineResult {
  if (!timeSchema.safeParse(at).success) return invalid('its time is invalid')
  if (!Array.isArray(entries)) return invalid('its entries are not a list')
  const known = []
  for (const entry of entries) {
    const read = entrySchema.safeParse(entry)
    if (read.success) known.push(replaceMaskInCommand(read.data))
    else if (!hasOnlyUnknownKinds(read.error)) return invalidField(read.error, 'entries')
  }
  const line = { kind: 'told', at, entries: known } as RecordedLine
  return { kind: 'line', line, ...(known.length < entries.length && { isPartial: true }) }
}

/**
 * Older versions recorded commands that would set a label to `•••`. With a placeholder, the shell refuses to run them.
 */
const replaceMaskInCommand = (entry: RecordedEntry): RecordedEntry =>
  entry.kind === 'operation' && entry.command.includes(MASK)
    ? { ...entry, command: maskTextStrictly(entry.command) }
    : entry

const invalid = (text: string): ParseLineResult => ({ kind: 'wrong', text, isIndependent: false })

const asIndependent = (read: ParseLineResult): ParseLineResult =>
  read.kind === 'wrong' ? { ...read, isIndependent: true } : read

function invalidField(error: z.ZodError, part?: string): ParseLineResult {
  const [issue] = error.issues
  const path = [...(part === undefined ? [] : [part]), ...(issue?.path ?? [])].join('.')
  return invalid(`${path === '' ? 'part of it' : path} is invalid`)
}

/** True if the value is valid apart from kinds that only a later version knows. */
const hasOnlyUnknownKinds = (error: z.ZodError): boolean =>
  error.issues.every(
    issue => issue.code === 'invalid_union' && 'note' in issue && issue.note === 'No matching discriminator',
  )

/** The collections of a state. The value is true if it can be `null`, because it was not read yet. */
const COLLECTIONS = new Map([
  ['nodes', false],
  ['services', false],
  ['tasks', false],
  ['specs', false],
  ['networks', true],
  ['volumes', true],
  ['secrets', true],
  ['configs', true],
])
/** The other parts of a state. */
const OBJECTS = new Map([
  ['info', false],
  ['version', false],
  ['swarm', true],
])

function findStateProblem(state: unknown): string | null {
  if (!isJsonObject(state)) return 'its state is invalid'
  for (const [name, canBeNull] of OBJECTS) {
    const value = state[name]
    if (!isJsonObject(value) && !(canBeNull && value === null)) return `its state has no valid ${name}`
  }
  for (const [name, canBeNull] of COLLECTIONS) {
    const value = state[name]
    if (!isCollection(value) && !(canBeNull && value === null)) return `its state has no valid ${name}`
  }
  return isShallow(state, MAX_DEPTH) ? null : TOO_DEEP
}

/** Checks that a valid state is still valid after the patch, so that code that applies patches need not check it. */
function findPatchProblem(patch: unknown): string | null {
  if (!isShallow(patch, MAX_DEPTH)) return TOO_DEEP
  if (!isPatch(patch) || 'is' in patch) return 'its patch is invalid'
  for (const name of patch.gone ?? []) {
    if (OBJECTS.has(name) || COLLECTIONS.has(name)) return `its patch removes ${name}`
  }
  for (const [name, inner] of Object.entries(patch.set ?? {})) {
    const isObject = OBJECTS.has(name)
    if (!isObject && !COLLECTIONS.has(name)) continue
    const canBeNull = OBJECTS.get(name) ?? COLLECTIONS.get(name)
    if ('is' in inner) {
      const isValid = isObject ? isJsonObject(inner.is) : isCollection(inner.is)
      if (!isValid && !(canBeNull && inner.is === null)) return `its patch has invalid ${name}`
    } else if (!isObject) {
      const elements = Object.values(inner.set ?? {})
      if (!elements.every(element => !('is' in element) || isJsonObject(element.is)))
        return `its patch has invalid ${name}`
    }
  }
  return null
}

type CheckedPatch =
  | { readonly is: unknown }
  | { readonly set?: Readonly<Record<string, CheckedPatch>>; readonly gone?: readonly string[] }

function isPatch(value: unknown): value is CheckedPatch {
  if (!isJsonObject(value)) return false
  if ('is' in value) return true
  const { set = {}, gone = [] } = value
  if (!isJsonObject(set) || !Array.isArray(gone) || !gone.every(name => typeof name === 'string')) return false
  for (const inner of Object.values(set)) if (!isPatch(inner)) return false
  return true
}

function isCollection(value: unknown): boolean {
  if (!isJsonObject(value)) return false
  for (const element of Object.values(value)) if (!isJsonObject(element)) return false
  return true
}

/** No answer of an engine is nested as deeply. Deeper values could overflow the stack of recursive functions. */
const MAX_DEPTH = 64
const TOO_DEEP = 'it is nested too deeply'

function isShallow(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  if (levels === 0) return false
  if (Array.isArray(value)) {
    for (const element of value) if (!isShallow(element, levels - 1)) return false
    return true
  }
  for (const element of Object.values(value)) if (!isShallow(element, levels - 1)) return false
  return true
}
