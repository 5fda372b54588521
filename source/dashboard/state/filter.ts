/** The filter of a list. A row must match every term. `text`: as the user typed it. */
export type Filter = { readonly text: string; readonly terms: readonly FilterTerm[] }

/**
 * A text, or `key:value`. For `key:value`, the field named `key` must contain one of the `values`. If a row has no such
 * field, the term is a text: `redis:7` is one.
 */
type FilterTerm = {
  /** `''` for a text. */
  readonly key: string
  readonly values: readonly string[]
  /** The whole term, without quotes and in lower case. */
  readonly text: string
  readonly isNegated: boolean
}

/**
 * The fields of a row that filters search: `{node: 'w1', state: 'running', image: 'redis:7', name: 'api.1'}`.
 * `problem`: why the row is broken, or `''`. Texts do not search it, and the word `problem` matches all broken rows.
 */
export type SearchableFields = Readonly<Record<string, string>>

export const NO_FILTER: Filter = { text: '', terms: [] }

/**
 * Parses terms separated by spaces: `text`, `!text`, `key:value`, `!key:value`, and `key:one,other` for either value.
 * Double quotes keep spaces and commas: `label:"a b"`. A quote itself is written `\"`.
 */
export function parseFilter(text: string): Filter {
  const terms = splitTerms(text)
    .map(parseTerm)
    .filter(term => term.text !== '' && (term.key === '' || term.values.length > 0))
  return { text, terms }
}

/** The terms as typed, and where each begins. A quote without an end extends to the end of the text. */
export function splitTerms(text: string): readonly WrittenTerm[] {
  return Array.from(text.matchAll(/(?:\\"|"(?:\\"|[^"])*(?:"|$)|[^\s"])+/g), ({ 0: written, index }) => ({
    written,
    start: index,
  }))
}

type WrittenTerm = { readonly written: string; readonly start: number }

function parseTerm({ written }: WrittenTerm): FilterTerm {
  const isNegated = written.startsWith('!')
  const positive = isNegated ? written.slice(1) : written
  const [, key = '', value = ''] = /^([a-z][a-z-]*):(.*)$/is.exec(positive) ?? []
  return {
    key: key.toLowerCase(),
    values: splitValues(value),
    text: unquote(positive).toLowerCase(),
    isNegated,
  }
}

const splitValues = (value: string): readonly string[] =>
  Array.from(value.matchAll(/(?:\\"|"(?:\\"|[^"])*(?:"|$)|[^,"])+/g), ([part]) => unquote(part).toLowerCase()).filter(
    part => part !== '',
  )

const unquote = (written: string): string => written.replace(/\\"|"/g, quote => (quote === '"' ? '' : '"'))

/**
 * Whether a row with these fields matches. Ignores case. An empty filter matches everything. `readCells`: the texts
 * on the screen, which a term of several characters searches too. A single digit would match every age.
 */
export function passesFilter(
  filter: Filter,
  fields: SearchableFields,
  readCells: () => readonly string[] = () => [],
): boolean {
  return filter.terms.every(term => isTermFound(term, fields, readCells) !== term.isNegated)
}

function isTermFound(
  { key, values, text }: FilterTerm,
  fields: SearchableFields,
  readCells: () => readonly string[],
): boolean {
  if (key !== '' && Object.hasOwn(fields, key)) {
    const field = (fields[key] ?? '').toLowerCase()
    return values.some(value => field.includes(value))
  }
  const { problem, ...others } = fields
  if (problem !== undefined && PROBLEM_WORD.test(text)) return problem !== ''
  const hasText = (field: string) =>
    (text.length < MIN_DIGEST_SEARCH ? dropDigests(field) : field).toLowerCase().includes(text)
  return Object.values(others).some(hasText) || (text.length >= MIN_CELL_SEARCH && readCells().some(hasText))
}

const MIN_CELL_SEARCH = 3

/** Digests are not shown, and one in five contains `db` by chance. */
const dropDigests = (field: string): string => (field.includes('@') ? field.replace(/@sha256:[\da-f]+/g, '') : field)
const MIN_DIGEST_SEARCH = 6

const PROBLEM_WORD = /^problems?$/

export const searchesProblems = ({ terms }: Filter): boolean =>
  terms.some(({ key, text }) => key === 'problem' || PROBLEM_WORD.test(text))

/** Keys in the filter that rows with these fields do not have. Their terms are treated as texts. */
export function findUnknownKeys(filter: Filter, fields: readonly string[]): readonly string[] {
  return filter.terms.map(({ key }) => key).filter(key => key !== '' && !fields.includes(key))
}
