import { DOCKER_WORDS } from './docker-output.ts'
import { findPrivateParts, findSecretParts, listSecrets, listShownNames, type Variable } from './log-values.ts'
import { isSecretName, MASK, SHORTEST_SECRET } from './masking.ts'
import { findAll, type TextRange } from './quoted-text.ts'

export type KnownValues = {
  /** `NAME=value`, as in the spec of a service. */
  readonly variables: readonly string[]
  /** Texts that must not appear anywhere. */
  readonly secrets: readonly string[]
  /** Names that are shown anyway. A password such as `postgres` is masked only in its own place then. */
  readonly names?: ReadonlySet<string>
}

export const NO_KNOWN_VALUES: KnownValues = { variables: [], secrets: [] }

/** A `log` is only for the live screen. It keeps hosts and ports, and loses parts of secrets too. */
export type MaskedOutput = 'command' | 'log'

/**
 * Returns a function that masks the values of variables and secrets in the output of a program. A value is found after
 * its name. Without its name it is found only if it is long or its name suggests a secret: `prod` or `1` also appear in
 * other places.
 */
export function createValueMasker(
  { variables, secrets, names }: KnownValues,
  kind: MaskedOutput = 'command',
): (text: string) => string {
  const pairs = [...new Set(variables)].map(splitVariable)
  const valuesByName = Map.groupBy(pairs, ([name]) => name)
  const bareValues = [
    ...secrets
      .flatMap(secret => secret.split('\n').map(line => line.trim()))
      .flatMap(value => spellVariable('', value)),
    // A key or a certificate is printed line by line.
    ...pairs.flatMap(([, value]) => listLongLines(value)).flatMap(line => spellVariable('', line)),
    ...pairs.flatMap(([name, value]) =>
      value.length >= LONG_VALUE || name === '' || (isSecretName(name) && !SWITCH_VALUE.test(value))
        ? spellVariable(name, value)
        : [],
    ),
  ].filter(([, value]) => value.length >= SHORTEST_SECRET && !names?.has(value))
  const ownersByValue = Map.groupBy(bareValues, ([, value]) => value)
  // All values are found before any is masked, because a mask in one value would hide the rest of it from the search.
  return text => maskRanges(text, [...findAfterNames(text), ...findBareValues(text), ...findParts(text)])

  function findBareValues(text: string): readonly TextRange[] {
    const ranges = [...ownersByValue].flatMap(([value, owners]) => {
      const found = findAll(text, value)
      const parts = found.length === 0 ? [] : owners.flatMap(([name]) => listMaskedParts(name, value))
      return found.flatMap(({ start }) => moveRanges(parts, start))
    })
    return dropPublicWords(text, ranges, names)
  }

  function findParts(text: string): readonly TextRange[] {
    if (kind !== 'log') return []
    const ranges = findSecretParts(text, [...secrets, ...listSecrets(pairs)].flatMap(spell))
    return dropPublicWords(text, ranges, new Set([...(names ?? []), ...listShownNames(pairs)]))
  }

  function listMaskedParts(name: string, value: string): readonly TextRange[] {
    return kind === 'log' && name !== '' ? findPrivateParts(name, value) : [{ start: 0, end: value.length }]
  }

  /** Any other text than a known value stays masked: it may be cut, so that a part of a password looks like a port. */
  function narrowAssignment(text: string, name: string, range: TextRange): readonly TextRange[] {
    const value = text.slice(range.start, range.end).replace(PUNCTUATION, '')
    if (kind !== 'log' || !valuesByName.get(name)?.some(([, known]) => known === value)) return [range]
    return moveRanges(listMaskedParts(name, value), text.indexOf(value, range.start))
  }

  function findAfterNames(text: string): readonly TextRange[] {
    const ranges: TextRange[] = []
    let end = 0
    for (const { 0: whole, 1: name = '', index } of text.matchAll(ASSIGNMENT)) {
      const known = valuesByName.get(name)
      if (index < end || (known === undefined && !LOOKS_LIKE_VARIABLE.test(name))) continue
      const start = index + whole.length
      const value = longestFirst((known ?? []).flatMap(([, value]) => spell(value))).find(one =>
        text.startsWith(one, start),
      )
      ANY_VALUE.lastIndex = start
      const length = Math.max(value?.length ?? 0, ANY_VALUE.exec(text)?.[0].length ?? 0)
      end = start + length
      if (length > 0) ranges.push(...narrowAssignment(text, name, { start, end }))
    }
    return ranges
  }
}

const moveRanges = (ranges: readonly TextRange[], offset: number): readonly TextRange[] =>
  ranges.map(({ start, end }) => ({ start: start + offset, end: end + offset }))

function dropPublicWords(
  text: string,
  ranges: readonly TextRange[],
  names: KnownValues['names'],
): readonly TextRange[] {
  if (ranges.length === 0) return []
  const publicEnds = mapPublicWords(text, names)
  return ranges.filter(({ start, end }) => end > (publicEnds[start] ?? 0))
}

/** For each position in a name, a flag or a fixed phrase of the docker CLI, the position at which that ends. Otherwise 0. */
function mapPublicWords(text: string, names: KnownValues['names']): Uint32Array {
  const ends = new Uint32Array(text.length)
  const known = [...text.matchAll(/\w[\w.-]*\w/g)].filter(
    ([word]) => names?.has(word) || names?.has(word.replace(/\.\d+$/, '')),
  )
  for (const { 0: word, index } of [...known, ...text.matchAll(FLAG_NAME), ...text.matchAll(DOCKER_WORDS)])
    ends.fill(index + word.length, index, index + word.length)
  return ends
}

const FLAG_NAME = /(?<=(?:^|\s)--)[a-z][a-z-]*(?=[=\s]|$)/g
const SWITCH_VALUE = /^(?:true|false|none|null|enabled|disabled)$/i

/** Ranges that overlap share one mask. */
function maskRanges(text: string, ranges: readonly TextRange[]): string {
  let masked = ''
  let from = 0
  for (const { start, end } of ranges.toSorted((one, other) => one.start - other.start)) {
    if (start >= from) masked += text.slice(from, start) + MASK
    from = Math.max(from, end)
  }
  return masked + text.slice(from)
}

const LONG_VALUE = 16
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)=(?!=)/g
const LOOKS_LIKE_VARIABLE = /^[A-Z_][A-Z\d_]*$/
const PUNCTUATION = /^["']|["',;:.)]+$/g
const ANY_VALUE = /'[^'\n]*'|"[^"\n]+"|[^\s"']*/y

export function splitVariable(variable: string): Variable {
  const [name = ''] = variable.split('=', 1)
  return [name, variable.slice(name.length + 1)]
}

const listLongLines = (value: string): readonly string[] =>
  value.includes('\n') ? value.split('\n').flatMap(line => (line.trim().length >= LONG_VALUE ? line.trim() : [])) : []

/** A program can print a value in a URL, or as JSON, in which Go escapes the characters of HTML. */
function spell(value: string): readonly string[] {
  const json = JSON.stringify(value).slice(1, -1)
  return [
    value,
    encodeURIComponent(value.toWellFormed()),
    json,
    json.replace(/[&<>]/g, sign => `\\u00${sign.charCodeAt(0).toString(16)}`),
  ]
}

const spellVariable = (name: string, value: string): readonly Variable[] =>
  Array.from(new Set(spell(value)), spelling => [name, spelling])

const longestFirst = (values: readonly string[]): readonly string[] =>
  [...new Set(values)].toSorted((one, other) => other.length - one.length)
