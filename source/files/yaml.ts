import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  type Scalar,
} from 'yaml'

/** Lists and maps of text. Texts are not converted, so `1.10` stays `1.10`. */
type YamlValue = string | readonly YamlValue[] | { readonly [key: string]: YamlValue }

/** The path to a part of the file: map keys and list indexes. */
export type YamlPath = readonly (string | number)[]

export type YamlProblem = { readonly line: number; readonly column: number; readonly text: string }

type YamlFile = {
  readonly value: YamlValue
  /** Returns the position of a part, or of the nearest existing part around it. Lines and columns start at 1. */
  readonly locate: (path: YamlPath) => { readonly line: number; readonly column: number }
}

/**
 * Parses YAML from an untrusted file. Rejects everything that plain data does not need: anchors and aliases, which can
 * expand a short file into an endless one, tags, several documents, and keys that are not text.
 */
export function parseYaml(text: string): YamlFile | { readonly problems: readonly YamlProblem[] } {
  if (text.length > MAX_CHARACTERS) return failWith(`The file is too long: use at most ${MAX_CHARACTERS} characters`)
  const lines = new LineCounter()
  const document = parseDocument(cleanCopiedText(text), {
    schema: 'failsafe',
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: 'error',
  })
  const tooDeep = findTooDeep(document.contents, 0)
  if (tooDeep !== null) return { problems: [{ ...positionAt(lines, tooDeep), text: TOO_DEEP }] }
  const problems: YamlProblem[] = []
  const addProblem = (offset: number, sentence: string) =>
    problems.push({ ...positionAt(lines, offset), text: sentence })
  const fullWidthColon = document.errors.length > 0 || isScalar(document.contents) ? findFullWidthColon(text) : -1
  if (fullWidthColon >= 0) addProblem(fullWidthColon, 'Replace the full-width colon with a : and a space')
  if (problems.length > 0) return { problems }
  // Tabs cause most of the other errors.
  const causes = document.errors.filter(({ code }) => code === 'TAB_AS_INDENT')
  for (const { pos, code, message } of causes.length > 0 ? causes : document.errors) {
    const sentence = suggestQuotes(text, pos[0], code) ?? MESSAGES[code] ?? message
    const last = problems.at(-1)
    if (last?.text !== sentence || last.line !== positionAt(lines, pos[0]).line) addProblem(pos[0], sentence)
  }
  if (problems.length > 0) return { problems }

  const offsets = new Map<string, number>()
  const value = toValue(document.contents, [], offsets, addProblem)
  if (problems.length > 0) return { problems }
  return {
    value,
    locate: path => {
      let length = path.length
      while (length > 0 && !offsets.has(JSON.stringify(path.slice(0, length)))) length--
      return positionAt(lines, offsets.get(JSON.stringify(path.slice(0, length))) ?? 0)
    },
  }
}

const MAX_CHARACTERS = 500_000
const MAX_DEPTH = 16
const TOO_DEEP = `Lists and maps are nested more than ${MAX_DEPTH} levels deep here: use fewer levels`

/**
 * Returns the offset of the first part that has too many levels around it. The library reports only a full stack, and
 * the number of levels that fit on the stack differs from run to run.
 */
function findTooDeep(node: unknown, depth: number): number | null {
  if (!isNode(node)) return null
  if (depth > MAX_DEPTH) return node.range?.[0] ?? 0
  const items: readonly unknown[] = isCollection(node) ? node.items : []
  for (const part of items.flatMap(item => (isPair(item) ? [item.key, item.value] : [item]))) {
    const offset = findTooDeep(part, depth + 1)
    if (offset !== null) return offset
  }
  return null
}

/** In a command, `!` inverts the result, so its removal is no good advice. */
const TAG_ADVICE = 'Tags are not supported: if ! is part of the value, put all of it in quotes'

const MESSAGES: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: 'A second document starts here: remove the --- and everything after it',
  TAB_AS_INDENT: 'Indent lines with spaces, not with tabs',
}

/**
 * Suggests quotes for a value of one special character, as in `help: ?`, for a key that begins with `*` or `@`, and for
 * a value with the syntax of a shell. Without quotes YAML reports a syntax error.
 */
function suggestQuotes(text: string, offset: number, code: string): string | null {
  const [line = ''] = text.slice(text.lastIndexOf('\n', offset - 1) + 1).split('\n', 1)
  const word = (/:\s+([^\w\s"'[{])\s*$/.exec(line) ?? /(?:^|[{,])\s*([*@][\w.*-]{0,80}):\s/.exec(line))?.[1]
  if (word !== undefined) return `Put ${word} in quotes: "${word}"`
  const [, value = ''] = /^[^:]*: +(.*)/.exec(line) ?? []
  return VALUES_THAT_NEED_QUOTES[code]?.test(value) ? 'YAML misreads this value: put all of it in quotes' : null
}

/** By the code of the error that they cause: `a: b`, `[ -f a ] && b`, `@a`. */
const VALUES_THAT_NEED_QUOTES: Readonly<Record<string, RegExp>> = {
  BLOCK_AS_IMPLICIT_KEY: /:\s/,
  UNEXPECTED_TOKEN: /^[[{"'].*[\]}"']\s*[^\s,\]}]|^[>|]/,
  BAD_SCALAR_START: /./,
}

/** Stores the offset of each part in `offsets`: the position of a map's key, or of a list entry's value. */
function toValue(
  node: unknown,
  path: YamlPath,
  offsets: Map<string, number>,
  addProblem: (offset: number, sentence: string) => void,
): YamlValue {
  const offset = (node as Node | null)?.range?.[0] ?? 0
  const key = JSON.stringify(path)
  if (!offsets.has(key)) offsets.set(key, offset)
  if (isAlias(node)) {
    addProblem(offset, `Aliases are not supported: replace *${node.source} with its value`)
    return ''
  }
  if (!isScalar(node) && !isSeq(node) && !isMap(node)) return ''
  if (node.anchor !== undefined) addProblem(offset, `Anchors are not supported: remove &${node.anchor}`)
  if (node.tag !== undefined) addProblem(offset, TAG_ADVICE)
  if (isScalar(node)) {
    const character = node.type === 'BLOCK_FOLDED' ? '>' : '|'
    if (node.type?.startsWith('BLOCK') && node.value === '')
      addProblem(offset, `Put ${character} in quotes: "${character}"`)
    return readScalar(node)
  }
  if (isSeq(node)) return node.items.map((item, index) => toValue(item, [...path, index], offsets, addProblem))

  const entries: [string, YamlValue][] = []
  const names = new Set<string>()
  for (const { key, value } of node.items) {
    const name = isScalar(key) ? readScalar(key) : ''
    const keyOffset = (key as Node | null)?.range?.[0] ?? offset
    if (name === '' || name === '__proto__') addProblem(keyOffset, 'This key is not valid: use plain text')
    if (names.has(name)) addProblem(keyOffset, `The key ${name} is set twice in the same map: remove one`)
    names.add(name)
    offsets.set(JSON.stringify([...path, name]), keyOffset)
    entries.push([name, toValue(value, [...path, name], offsets, addProblem)])
  }
  return Object.fromEntries(entries)
}

function readScalar({ value, type }: Scalar): string {
  if (typeof value !== 'string') return ''
  return type === 'PLAIN' ? cleanPlainText(value) : value
}

function failWith(text: string): { readonly problems: readonly YamlProblem[] } {
  return { problems: [{ line: 1, column: 1, text }] }
}

function positionAt(lines: LineCounter, offset: number): { readonly line: number; readonly column: number } {
  const { line, col } = lines.linePos(offset)
  return { line: Math.max(1, line), column: Math.max(1, col) }
}

/**
 * Removes what web pages add to copied YAML: the fences of a Markdown code block, and no-break spaces in the
 * indentation. The text keeps its length, so that positions in error messages match the file.
 */
function cleanCopiedText(text: string): string {
  return text
    .replace(/^\s*```.*|\n```\s*$/g, fence => fence.replace(/\S/g, ' '))
    .replace(LINE_STARTS, start => start.replace(SPACES, ' '))
}

/** Removes invisible characters, and curly quotes around the text, from a value or key without YAML quotes. */
function cleanPlainText(text: string): string {
  const cleaned = text.replace(INVISIBLE, '').trim()
  return CURLY_QUOTED.test(cleaned) ? cleaned.slice(1, -1) : cleaned
}

/** Finds a full-width colon, as Chinese keyboards type it. YAML does not treat it as a colon. */
const findFullWidthColon = (text: string): number => text.search(/(?<=^[ -]{0,40}[\w-]{1,40})：/m)

const SPACES = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g
const LINE_STARTS = new RegExp(`^(?:[ -]|${SPACES.source})*(?:[\\w-]+:(?: |${SPACES.source})*)?`, 'gm')
/** Without the joiners that emoji and Persian need. */
const INVISIBLE = /[\u00ad\u200b\u200e\u200f\u2028-\u202e\u2060\u2066-\u2069\ufeff]/g
const CURLY_QUOTED = /^[“”„‘’‚][^“”„‘’‚]*[“”„‘’‚"']$/
