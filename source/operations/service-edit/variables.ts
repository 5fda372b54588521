import { QUOTED_PART, splitQuotedWords } from '../../basics/typed-words.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { splitVariable } from '../../swarm/masking/mask-variables.ts'
import { asTexts } from '../../swarm/snapshot/read-field.ts'
import { acceptValue, type Parsed, rejectValue } from '../values/typed-value.ts'
import { nameOfVariable, type SpecEdit } from './merge-specs.ts'
import { type Flag, OPEN_QUOTE } from './setting.ts'

/** `value`: `null` removes the variable. */
export type VariableChange = readonly [name: string, value: string | null]

/** The values by their names. The last value of a name counts, as in a container. */
export const readVariables = (spec: ApiServiceSpec): ReadonlyMap<string, string> =>
  new Map(asTexts(spec.TaskTemplate?.ContainerSpec?.Env).map(splitVariable))

export function listVariableChanges({ before, after }: SpecEdit): readonly VariableChange[] {
  const [old, edited] = [readVariables(before), readVariables(after)]
  return [...new Set([...old.keys(), ...edited.keys()])]
    .filter(name => old.get(name) !== edited.get(name))
    .map(name => [name, edited.get(name) ?? null])
}

export const toVariableFlag = ([name, value]: VariableChange): Flag =>
  value === null ? ['--env-rm', name] : ['--env-add', `${name}=${value}`]

/** Sentences about changed variables that Docker accepts, but that are probably mistakes. They contain no values. */
export function explainOddVariables(edit: SpecEdit): readonly string[] {
  const old = readVariables(edit.before)
  const repeated = listRepeatedNames(edit.after).filter(name => !listRepeatedNames(edit.before).includes(name))
  const odd = listVariableChanges(edit).flatMap(([name, value]) => {
    if (!old.has(name) && !ORDINARY_NAME.test(name))
      return `The name "${name}" is unusual for a variable: check its spaces and symbols`
    return ENCLOSING_QUOTES.test(value ?? '') ? `The quotes become part of the value of ${name}` : []
  })
  return [...repeated.map(name => `${name} is set more than once: only its last value counts`), ...odd]
}

const listRepeatedNames = (spec: ApiServiceSpec): readonly string[] =>
  [...Map.groupBy(asTexts(spec.TaskTemplate?.ContainerSpec?.Env), nameOfVariable)].flatMap(([name, alike]) =>
    alike.length > 1 ? name : [],
  )

/** Elasticsearch and Spring have names with dots and hyphens. */
const ORDINARY_NAME = /^[a-z_][\w.-]*$/i
const ENCLOSING_QUOTES = /^\s*(?:".*"|'.*'|[“„‘].*[”“’])\s*$/s

/**
 * Reads a typed line. `A=1 B="x y" OLD-` has a change in each word. If a word is not such a change, as in
 * `OPTS=-Xmx1g -Dfoo=bar`, the whole line is one variable. An error is the rest of a sentence that begins with a label.
 */
export function parseTypedVariables(text: string): Parsed<readonly VariableChange[]> {
  const words = Array.from(text.matchAll(VARIABLE_WORD), ([word, quoted]) =>
    quoted === undefined ? word : (splitQuotedWords(word)?.join(' ') ?? null),
  )
  if (!words.every(word => word !== null)) return rejectValue(OPEN_QUOTE)
  const changes = words.map(parseWord).filter(change => change !== null)
  const hasOrdinaryNames = changes.slice(1).every(([name]) => /^\w[\w.-]*$/.test(name))
  if (changes.length === words.length && hasOrdinaryNames) return acceptValue(changes)
  if (words.slice(1).some(word => USUAL_ASSIGNMENT.test(word)) || /^[^=]+=['"]/.test(text))
    return rejectValue('needs NAME=VALUE in each word here: put quotes around a whole value with spaces')
  return /^\s*[^\s=]+\s*=/.test(text)
    ? acceptValue([splitVariable(text.trim())])
    : rejectValue('needs NAME=VALUE, or a part of a name to find')
}

/** A line or word that begins with a name in capitals. The padding of base64 does not match. */
export const USUAL_ASSIGNMENT = /^(?:export )?[A-Z][A-Z\d_]*=[^=\s]/m

/** Only a quote at the start of a word or value is syntax, so that pasted JSON and passwords stay as they are. */
const VARIABLE_WORD = new RegExp(String.raw`((?:[^\s='"]+=)?(?=\$?['"])(?:${QUOTED_PART.source}|\S)+)|\S+`, 'gs')

function parseWord(word: string): VariableChange | null {
  if (/^[^=]+=/.test(word)) return splitVariable(word)
  return /^[^=]+-$/.test(word) ? [word.slice(0, -1), null] : null
}

export type EnvFile = {
  readonly changes: readonly VariableChange[]
  /** The variables that lost a comment, quotes or spaces. `env_file:` in a stack would keep these in the value. */
  readonly alteredNames: readonly string[]
}

/**
 * Reads a `.env` file with line feeds, and expands nothing. Node's `parseEnv` would skip invalid lines silently, and cut
 * a password at a `#`.
 */
export function parseEnvFile(text: string): Parsed<EnvFile> {
  const altered = new Set<string>()
  const changes: VariableChange[] = []
  for (const { groups = {}, index } of text.matchAll(ENV_ENTRY)) {
    const { name, single, double, plain = '', invalid } = groups
    if (invalid !== undefined || /^\s*['"]/.test(plain)) {
      const cause = invalid === undefined ? 'needs its closing quote at the end' : 'is not NAME=VALUE'
      return rejectValue(`Nothing was pasted: line ${text.slice(0, index).split('\n').length} ${cause}`)
    }
    const quoted = single ?? double?.replace(/\\([n"\\$])/g, (_, sign: string) => (sign === 'n' ? '\n' : sign))
    if (name === undefined) continue
    const value = quoted ?? plain.replace(/\s#.*/, '').trim()
    changes.push([name, value])
    if (value === groups.plain) altered.delete(name)
    else altered.add(name)
  }
  if (changes.length === 0) return rejectValue('Nothing was pasted: the text has no variables')
  return acceptValue({ changes, alteredNames: [...altered] })
}

const ENV_NAME = /(?:export +)?(?<name>[^\s=]+)[ \t]*=/
const QUOTED_ENV_VALUE = /[ \t]*(?:'(?<single>[^']*)'|"(?<double>(?:\\.|[^"\\])*)")(?=[ \t]*(?:#|$))/
const ENV_ENTRY = new RegExp(
  String.raw`#.*|${ENV_NAME.source}(?:${QUOTED_ENV_VALUE.source}|(?<plain>.*))|(?<invalid>\S)`,
  'gm',
)
