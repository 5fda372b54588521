import { formatCount } from '../../../basics/text.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { FIELD, QUIET } from '../../../text/theme/theme.ts'
import { childPath, type DocumentLine } from './document.ts'
import type { DocumentValue, MaskedDocument } from './mask-document.ts'

/**
 * An object as lines of YAML. A folded value takes one line. The first line has the name and represents the whole
 * object.
 */
export function yamlLines(
  { value, decodedPath }: MaskedDocument,
  name: string,
  folds: ReadonlySet<string>,
): readonly DocumentLine[] {
  const lines: DocumentLine[] = []
  add('', [span(`# ${name}`, QUIET)])
  if (isContainer(value)) addParts(value, '', '')
  else addValue([], value, '', '')
  return lines

  function add(path: string, row: Row, fold: DocumentLine['fold'] = 'none') {
    lines.push({ path, valuePath: path, row, fold })
  }

  /** `prefix`: the text before the value in its line, `name:` or `-`. `indent`: of that line. */
  function addValue(prefix: Row, value: DocumentValue, path: string, indent: string) {
    const start = prefix.length === 0 ? [] : [...prefix, BLANK]
    // A config from Windows would be one long line with escapes.
    const text = typeof value === 'string' && path === decodedPath ? value.replace(/^\ufeff|\r(?=\n)/g, '') : value
    if (typeof text === 'string' && canBeBlock(text)) return addBlock(start, text, path, indent, text === value)
    if (!isContainer(value)) return add(path, [...start, scalarSpan(value), ...commentOn(path)])
    if (sizeOf(value) === 0) return add(path, [...start, span(Array.isArray(value) ? '[]' : '{}')])
    if (folds.has(path)) return add(path, [...start, span(formatFoldedValue(value), QUIET)], 'closed')
    const isItem = prefix.at(-1)?.text === '-'
    if (!isItem) {
      add(path, prefix, 'open')
      return addParts(value, path, `${indent}  `)
    }
    const first = lines.length
    addParts(value, path, `${indent}  `)
    joinFirst(first, prefix, path)
  }

  function commentOn(path: string): Row {
    return path === decodedPath ? [span('  # decoded from base64', QUIET)] : []
  }

  /** Puts the first field of a list item into the item's own line. */
  function joinFirst(index: number, prefix: Row, path: string) {
    const line = lines[index]
    if (line === undefined) return
    const [, ...rest] = line.row
    lines[index] = { path, valuePath: line.valuePath, row: [...prefix, BLANK, ...rest], fold: 'open' }
  }

  function addParts(value: Container, path: string, indent: string) {
    const blank = span(indent)
    if (Array.isArray(value)) {
      for (const [index, item] of value.entries()) addValue([blank, ITEM], item, childPath(path, index), indent)
      return
    }
    for (const [name, item] of Object.entries(value as Fields)) {
      addValue([blank, span(formatYamlScalar(name), FIELD), COLON], item, childPath(path, name), indent)
    }
  }

  function addBlock(start: Row, text: string, path: string, indent: string, isExact: boolean) {
    const comment = [...commentOn(path), ...(isExact ? [] : [span(', without CR and BOM', QUIET)])]
    const rows = (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n')
    if (folds.has(path)) {
      return add(path, [...start, span(`| … ${formatCount(rows.length, 'line')}`, QUIET), ...comment], 'closed')
    }
    add(path, [...start, span(formatBlockHeader(text), QUIET), ...comment], 'open')
    for (const [index, row] of rows.entries()) {
      lines.push({
        path: `${path}#${index}`,
        valuePath: path,
        row: row === '' ? [] : [span(`${indent}  `), span(row)],
        fold: 'none',
      })
    }
  }
}

type Fields = { readonly [name: string]: DocumentValue }
type Container = readonly DocumentValue[] | Fields

const BLANK = span(' ')
const ITEM = span('-', QUIET)
const COLON = span(':', QUIET)

export const isContainer = (value: DocumentValue): value is Container => typeof value === 'object' && value !== null

export const sizeOf = (value: Container): number => (Array.isArray(value) ? value.length : Object.keys(value).length)

/** `{…} 12 keys`. */
export const formatFoldedValue = (value: Container): string =>
  Array.isArray(value) ? `[…] ${formatCount(value.length, 'item')}` : `{…} ${formatCount(sizeOf(value), 'key')}`

const scalarSpan = (value: null | boolean | number | bigint | string): Span => span(formatYamlScalar(value))

/** The header says how the block ends, and how far it is indented if its first line begins with a blank. */
function formatBlockHeader(text: string): string {
  const indentation = /^[\s]/.test(text) ? '2' : ''
  const end = /\n\n$/.test(text) ? '+' : text.endsWith('\n') ? '' : '-'
  return `|${indentation}${end}`
}

/** A scalar in one line, without characters that could control a terminal. */
export function formatYamlScalar(value: null | boolean | number | bigint | string): string {
  if (typeof value !== 'string') return String(value)
  if (UNSAFE.test(value)) return quoteWithEscapes(value)
  return isPlain(value) ? value : `'${value.replaceAll("'", "''")}'`
}

/** Whether a string can be a block of lines. YAML has no escapes there. */
const canBeBlock = (text: string): boolean =>
  text.includes('\n') && /[^\n]/.test(text) && !UNSAFE.test(text.replace(/[\n\t]/g, ''))

/**
 * Characters that YAML does not allow unescaped, that end a line, or that terminals act on or do not show: controls,
 * separators, writing directions, zero-width characters and unpaired surrogates.
 */
const UNSAFE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\ufeff\ufffe\uffff]/u

/** Whether a string needs no quotes: it has no YAML syntax and cannot be read as another type. */
function isPlain(text: string): boolean {
  return (
    PLAIN_START.test(text) &&
    !/: |:$| #|^---|^\.\.\.| $/.test(text) &&
    !NON_STRING_PATTERNS.some(type => type.test(text))
  )
}

const PLAIN_START = /^(?:[^\s\-?:,[\]{}#&*!|>'"%@`=]|-(?=[^\s-])|--(?=[^\s-]))/

/** For readers of YAML 1.1 and 1.2. */
const NON_STRING_PATTERNS: readonly RegExp[] = [
  /^(?:~|null|true|false|yes|no|on|off|y|n|<<)$/i,
  /^[-+]?(?:\.?\d[\d_]*(?:\.[\d_]*)?(?:e[-+]?\d+)?|0x[\da-f_]+|0o?[0-7_]+|0b[01_]+|\.inf)$/i,
  /^\.nan$/i,
  /^[-+]?\d[\d_]*(?::[0-5]?\d)+(?:\.\d*)?$/,
  /^\d{4}-\d\d?-\d\d?(?:$|[Tt\s])/,
]

function quoteWithEscapes(text: string): string {
  const escaped = Array.from(text.toWellFormed(), character => {
    if (character === '"' || character === '\\') return `\\${character}`
    return UNSAFE.test(character) ? (SHORT_ESCAPES[character] ?? escapeCharacter(character)) : character
  })
  return `"${escaped.join('')}"`
}

const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\t': '\\t', '\r': '\\r', '\u001b': '\\e' }

function escapeCharacter(character: string): string {
  const hex = (character.codePointAt(0) ?? 0).toString(16)
  if (hex.length <= 2) return `\\x${hex.padStart(2, '0')}`
  return hex.length <= 4 ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`
}
