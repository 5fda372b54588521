import { parseBoolean, parseNumber } from '../../../basics/amounts.ts'
import { assertNever } from '../../../basics/assert-never.ts'
import { formatDuration } from '../../../basics/durations.ts'
import { isInteger, parseExactJson } from '../../../basics/exact-json.ts'
import { isJsonObject, isSameData, type JsonObject } from '../../../basics/objects.ts'
import { MILLISECOND_NS } from '../../../basics/time-units.ts'
import { parseYaml } from '../../../files/yaml.ts'
import { formatUnknownKey } from '../../../files/yaml-problems.ts'
import { BYTE_SIZE, CPU_COUNT, DURATION_NS } from '../../../operations/new-service/service-options.ts'
import type { EditProblem } from '../../../operations/service-edit/check-edit.ts'
import { findInnerField, nameItem, readPath, type SpecPath } from '../../../operations/service-edit/merge-specs.ts'
import { formatCpuFlag, formatSizeFlag } from '../../../operations/service-edit/settings.ts'
import { type Field, flag, int64, list, struct, text as textField } from '../../../swarm/api/field.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import { SERVICE_SPEC } from '../../../swarm/api/service-spec.ts'
import { hasPartOfMask, MASK } from '../../../swarm/masking/masking.ts'
import { DEFAULT_RESTART_POLICY, DEFAULT_UPDATE_CONFIG } from '../../../swarm/rules/service-defaults.ts'
import { asObject, asText } from '../../../swarm/snapshot/read-field.ts'
import { textOfLine } from '../../screens/inspect/document.ts'
import { maskDocument } from '../../screens/inspect/mask-document.ts'
import { yamlLines } from '../../screens/inspect/yaml-lines.ts'

/** The spec of a service as YAML, with the same masks as on the screen. `revealKey`: shows them there. */
export function formatSpecFile(spec: ApiServiceSpec, isRevealed = false, revealKey = ''): string {
  const masked = maskDocument(spec, { kind: 'service', format: 'yaml', isRevealed })
  const [, ...lines] = yamlLines(masked, '', new Set()).map(line => addUnit(textOfLine(line), line.valuePath))
  const header = [
    '# Save and close to see the plan. An empty file cancels the edit.',
    ...(isRevealed ? [] : [`# A value with ${MASK} stays as it is. To change it, type the whole value.`]),
    ...(masked.maskedCount > 0 && revealKey !== ''
      ? [`# To see the values here, open the service and press ${revealKey} before :edit.`]
      : []),
    '# Write durations, sizes, CPUs and modes as 10s, 512M, 0.5 and 0444.',
  ]
  return `${[...header, ...lines].join('\n')}\n`
}

/** Writes the number at the end of a line as people do, if that text is read back as exactly the same number. */
function addUnit(line: string, path: string): string {
  const field = path
    .split('/')
    .slice(1)
    .reduce<Field | undefined>(
      (outer, key) => (outer?.type === 'list' ? outer.item : findInnerField(outer, key)),
      SERVICE_SPEC,
    )
  if (field?.type !== 'number' || field.unit === null) return line
  const { format } = UNITS[field.unit]
  return line.replace(/(?<= )[1-9]\d*$/, digits => {
    const text = format(Number(digits))
    return String(readNumber(text, field)) === digits ? text : digits
  })
}

/** `line`: `null` if the problem is not in one place. */
export type FileProblem = { readonly line: number | null; readonly text: string }

/** Reads an edited file. `original`: the spec from which it was made. Unchanged parts are taken from there. */
export function parseSpecFile(
  text: string,
  original: ApiServiceSpec,
  isRevealed = false,
): { readonly spec: ApiServiceSpec } | FileProblem {
  if (text.includes('\0')) return { line: null, text: 'The text has zero bytes: save the file as UTF-8' }
  const [edited, written] = [parseYaml(text), parseYaml(formatSpecFile(original, isRevealed))]
  if ('problems' in edited) return edited.problems[0] ?? { line: null, text: 'The file is not YAML' }
  if ('problems' in written) return { line: null, text: "This spec can't be edited as YAML: use :update" }
  const problems: EditProblem[] = []
  const spec = readPart(
    { edited: edited.value, written: written.value, original, field: SERVICE_SPEC, path: [] },
    problems,
  )
  const [problem] = problems
  return problem === undefined ? { spec: asObject(spec as ApiServiceSpec) } : locateProblem(text, problem)
}

export function locateProblem(file: string, { path, text }: EditProblem): FileProblem {
  const parsed = parseYaml(file)
  return { line: 'problems' in parsed || path.length === 0 ? null : parsed.locate(path).line, text }
}

/** `edited`, `written`: lists, maps and texts of the file. `field`: undefined if the table of the API lacks it. */
type Part = {
  readonly edited: unknown
  readonly written: unknown
  readonly original: unknown
  readonly field: Field | undefined
  readonly path: SpecPath
}

/** Returns `undefined` for a part without a value, and after a problem. */
function readPart(part: Part, problems: EditProblem[]): unknown {
  const { edited, written, original, path } = part
  if (isSameData(edited, written)) return original
  const field = part.field ?? inferField(original)
  // A label or an argument can be any text.
  const isFreeText = part.field === undefined && field.type === 'text'
  if (!isFreeText && typeof edited === 'string' && /^(?:|null|~)$/.test(edited)) return undefined
  const reject = (expected: string): undefined => {
    problems.push({ path, text: `${path.findLast(key => typeof key === 'string') ?? 'The file'} needs ${expected}` })
  }
  const words = listAllowedWords(field, path)
  switch (field.type) {
    case 'struct':
    case 'map':
      return isJsonObject(edited) ? readFields(edited, part, problems) : reject('lines with name: value')
    case 'list':
    case 'command':
    case 'variables':
      if (!Array.isArray(edited)) return reject('a list, with - before each item')
      return field.type === 'command' ? readWords(edited, part, problems) : readItems(edited, part, problems)
    case 'flag':
      return parseBoolean(asText(edited)) ?? reject('true or false')
    case 'number':
      return readNumber(asText(edited), field) ?? reject(describeNumber(field))
    case 'text':
    case 'base64':
      if (typeof edited !== 'string') return reject('a text here: put it in quotes, and write variables as NAME=VALUE')
      if (DAMAGED.test(edited)) return reject('valid characters: type the value again, and save the file as UTF-8')
      if (words !== null)
        return words.find(word => word === edited.toLowerCase()) ?? reject(`one of ${words.join(', ')}`)
      return hasPartOfMask(edited)
        ? reject(`the whole value here, because a changed line can't keep its ${MASK}`)
        : edited
    default:
      return assertNever(field)
  }
}

/** The engine ignores the case of these values. In a port, it silently replaces an unknown value with the default. */
function listAllowedWords(field: Field, path: SpecPath): readonly string[] | null {
  const isChecked = path.includes('Ports') || path.includes('Mounts')
  return isChecked && field.type === 'text' && typeof field.content === 'object' ? field.content : null
}

/** A character or a mask that was saved in another encoding. */
const DAMAGED = /\ufffd|â.¢|(?:^|[=:])\?{3}/

/** A field of a later API keeps the type of its value. */
function inferField(original: unknown): Field {
  if (Array.isArray(original)) return list(textField)
  if (isJsonObject(original)) return struct('', {})
  if (typeof original === 'boolean') return flag
  return isInteger(original) ? int64 : textField
}

function readFields(edited: JsonObject, part: Part, problems: EditProblem[]): JsonObject {
  const { field, original, path } = part
  const fields = { ...(field?.type === 'struct' && field.fields), ...(isJsonObject(original) && original) }
  const known = Object.keys(fields).filter(name => name !== 'LeftOut')
  const entries = Object.entries(edited).flatMap(([name, value]) => {
    if (field?.type === 'struct' && !known.includes(name)) {
      problems.push({ path: [...path, name], text: formatUnknownKey(path, name, known) })
      return []
    }
    if (DAMAGED.test(name) && !known.includes(name))
      problems.push({ path: [...path, name], text: 'This name is damaged: type it again, and save the file as UTF-8' })
    const inner = {
      ...selectPart(part, name),
      edited: value,
      field: findInnerField(field, name),
      path: [...path, name],
    }
    const read = readPart(inner, problems)
    return read === undefined ? [] : [[name, read]]
  })
  const defaults = field?.type === 'struct' && original == null ? NEW_SECTIONS[field.goType] : undefined
  return { ...defaults, ...Object.fromEntries(entries) }
}

/**
 * The values with which the docker CLI begins a section. The engine would read a missing `Parallelism` as "all at once".
 * Source: docker/cli cli/command/service/opts.go (updateConfig, rollbackConfig, ToRestartPolicy)
 */
const NEW_SECTIONS: Readonly<Record<string, JsonObject>> = {
  'swarm.UpdateConfig': DEFAULT_UPDATE_CONFIG,
  'swarm.RestartPolicy': DEFAULT_RESTART_POLICY,
}

/** Items are matched by their names, so that a mask keeps its value when the items before it change. */
function readItems(edited: readonly unknown[], part: Part, problems: EditProblem[]): readonly unknown[] {
  const { field, path } = part
  const written: readonly unknown[] = Array.isArray(part.written) ? part.written : []
  const unused = new Set(written.keys())
  const take = (isMatch: (item: unknown) => boolean): number | undefined => {
    const index = [...unused].findLast(one => isMatch(written[one]))
    unused.delete(index ?? -1)
    return index
  }
  // From the end, because the last of two variables with one name counts.
  const same = edited
    .toReversed()
    .map(item => take(old => isSameData(old, item)))
    .toReversed()
  const named = edited.map((item, index) => same[index] ?? take(old => nameItem(old, field) === nameItem(item, field)))
  const itemField = field?.type === 'list' ? field.item : field?.type === 'variables' ? textField : undefined
  const items = edited.map((item, index) => {
    const isRenamed = edited.length === written.length && unused.size === 1 && unused.has(index)
    const match = named[index] ?? (isRenamed ? index : -1)
    return readPart({ ...selectPart(part, match), edited: item, field: itemField, path: [...path, index] }, problems)
  })
  return items.filter(item => item !== undefined)
}

/**
 * A masked word of a command keeps its value only if it is clear which one that is: it occurs once in both files. A
 * bare mask is identified by the option before it.
 */
function readWords(edited: readonly unknown[], part: Part, problems: EditProblem[]): readonly unknown[] {
  const identify = (list: readonly unknown[]): readonly unknown[] =>
    list.map((word, at) => (word === MASK ? JSON.stringify([list[at - 1], list[at + 1] === MASK]) : word))
  const [before, after] = [identify(Array.isArray(part.written) ? part.written : []), identify(edited)]
  const words = after.map((key, index) => {
    const isUnique = [before, after].every(keys => keys.indexOf(key) === keys.lastIndexOf(key))
    const match = selectPart(part, isUnique ? before.indexOf(key) : -1)
    return readPart({ ...match, edited: edited[index], field: undefined, path: [...part.path, index] }, problems)
  })
  return words.filter(word => word !== undefined)
}

const selectPart = ({ written, original }: Part, key: string | number): Pick<Part, 'written' | 'original'> => ({
  written: readPath(written, [key]),
  original: readPath(original, [key]),
})

type NumberField = Field & { readonly type: 'number' }

function readNumber(text: string, { goType, unit }: NumberField): unknown {
  if (goType === 'float32') return parseNumber(text)
  if (unit !== null && UNITS[unit].notRaw?.test(text)) return UNITS[unit].parse(text)
  if (/^(?:0|-?[1-9]\d{0,19})$/.test(text))
    return goType.startsWith('u') && text.startsWith('-') ? null : parseExactJson(text)
  return unit === null ? null : UNITS[unit].parse(text)
}

function describeNumber({ goType, unit }: NumberField): string {
  if (unit !== null) return UNITS[unit].expects
  return goType === 'float32' ? 'a number such as 0.25' : 'a whole number'
}

/** `notRaw`: whole numbers that nobody means in the unit of the API, such as 10 nanoseconds or the decimal mode 440. */
const UNITS = {
  nanoseconds: {
    ...DURATION_NS,
    notRaw: /^\d{1,6}$/,
    format: (ns: number) =>
      formatDuration(ns / MILLISECOND_NS)
        .replace('min', 'm')
        .replaceAll(' ', ''),
  },
  'nano CPUs': { ...CPU_COUNT, notRaw: /^\d{1,4}$/, format: formatCpuFlag },
  bytes: { ...BYTE_SIZE, notRaw: null, format: formatSizeFlag },
  'file mode': {
    expects: 'a mode such as 0440',
    notRaw: /^[4-7][0-7]{2}$/,
    format: (mode: number) => `0${mode.toString(8).padStart(3, '0')}`,
    parse: (text: string) => (/^0o?[0-7]{1,4}$/.test(text) ? Number.parseInt(text.replace('o', ''), 8) : null),
  },
}
