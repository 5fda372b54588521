import { DOCKER_WORDS } from './docker-output.ts'
import { isSecretName, MASK } from './masking.ts'
import type { TextRange } from './quoted-text.ts'

export type KnownValues = {
  /** `NAME=value`, as in the spec of a service. */
  readonly variables: readonly string[]
  /** Texts that must not appear anywhere. */
  readonly secrets: readonly string[]
  /** Names that are shown anyway. A password such as `postgres` is masked only in its own place then. */
  readonly names?: ReadonlySet<string>
}

export const NO_KNOWN_VALUES: KnownValues = { variables: [], secrets: [] }

/**
 * Returns a function that masks the values of variables and secrets in the output of a program. A value is found after
 * its name. Without its name it is found only if it is long or its name suggests a secret: `prod` or `1` also appear in
 * other places.
 */
export function createValueMasker({ variables, secrets, names }: KnownValues): (text: string) => string {
  const pairs = [...new Set(variables)].map(splitVariable)
  const valuesByName = Map.groupBy(pairs, ([name]) => name)
  const bareValues = longestFirst([
    ...secrets.flatMap(secret => secret.split('\n').flatMap(line => spell(line.trim()))),
    // A key or a certificate is printed line by line.
    ...pairs.flatMap(([, value]) => listLongLines(value).flatMap(spell)),
    ...pairs.flatMap(([name, value]) =>
      value.length >= LONG_VALUE || name === '' || (isSecretName(name) && !SWITCH_VALUE.test(value))
        ? spell(value)
        : [],
    ),
  ]).filter(value => value.length >= SHORTEST_SECRET && !names?.has(value))
  // All values are found before any is masked, because a mask in one value would hide the rest of it from the search.
  return text => maskRanges(text, [...findAfterNames(text), ...findBareValues(text)])

  function findBareValues(text: string): readonly TextRange[] {
    const ranges = bareValues.flatMap(value => findAll(text, value))
    if (ranges.length === 0) return []
    const publicEnds = mapPublicWords(text, names)
    return ranges.filter(({ start, end }) => end > (publicEnds[start] ?? 0))
  }

  function findAfterNames(text: string): readonly TextRange[] {
    const ranges: TextRange[] = []
    for (const { 0: whole, 1: name = '', index } of text.matchAll(ASSIGNMENT)) {
      const known = valuesByName.get(name)
      if (index < (ranges.at(-1)?.end ?? 0) || (known === undefined && !LOOKS_LIKE_VARIABLE.test(name))) continue
      const start = index + whole.length
      const value = longestFirst((known ?? []).flatMap(([, value]) => spell(value))).find(one =>
        text.startsWith(one, start),
      )
      ANY_VALUE.lastIndex = start
      const length = Math.max(value?.length ?? 0, ANY_VALUE.exec(text)?.[0].length ?? 0)
      if (length > 0) ranges.push({ start, end: start + length })
    }
    return ranges
  }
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

function findAll(text: string, value: string): readonly TextRange[] {
  const ranges: TextRange[] = []
  for (let start = text.indexOf(value); start >= 0; start = text.indexOf(value, start + value.length))
    ranges.push({ start, end: start + value.length })
  return ranges
}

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
const SHORTEST_SECRET = 4
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)=(?!=)/g
const LOOKS_LIKE_VARIABLE = /^[A-Z_][A-Z\d_]*$/
const ANY_VALUE = /'[^'\n]*'|"[^"\n]+"|[^\s"']*/y

export function splitVariable(variable: string): readonly [name: string, value: string] {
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

const longestFirst = (values: readonly string[]): readonly string[] =>
  [...new Set(values)].toSorted((one, other) => other.length - one.length)
