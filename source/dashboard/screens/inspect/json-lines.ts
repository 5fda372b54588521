import { childPath, type DocumentLine, type LinePiece, linePiece } from './document.ts'
import type { DocumentValue, MaskedDocument } from './mask-document.ts'
import { formatFoldedValue, isContainer, sizeOf } from './yaml-lines.ts'

/** An object as lines of JSON. A folded value takes one line. */
export function jsonLines({ value }: MaskedDocument, folds: ReadonlySet<string>): readonly DocumentLine[] {
  const lines: DocumentLine[] = []
  addValue([], value, '', '', '')
  return lines

  function add(path: string, pieces: readonly LinePiece[], fold: DocumentLine['fold'] = 'none') {
    lines.push({ path, valuePath: path, pieces, fold })
  }

  /** `prefix`: the text before the value in its line. `comma`: after it, if another value follows. */
  function addValue(prefix: readonly LinePiece[], value: DocumentValue, path: string, indent: string, comma: string) {
    const end = linePiece(comma, 'sign')
    if (!isContainer(value)) {
      return add(path, [
        ...prefix,
        linePiece(formatJsonScalar(value), typeof value === 'string' ? 'text' : 'value'),
        end,
      ])
    }
    const [opening, closing] = Array.isArray(value) ? ['[', ']'] : ['{', '}']
    if (sizeOf(value) === 0) return add(path, [...prefix, linePiece(`${opening}${closing}`, 'value'), end])
    if (folds.has(path)) return add(path, [...prefix, linePiece(formatFoldedValue(value), 'note'), end], 'closed')
    add(path, [...prefix, linePiece(opening, 'sign')], path === '' ? 'none' : 'open')
    addParts(value, path, `${indent}  `)
    lines.push({
      path: `${path}$`,
      valuePath: `${path}$`,
      pieces: [linePiece(indent, 'blank'), linePiece(closing, 'sign'), end],
      fold: 'none',
    })
  }

  function addParts(value: DocumentValue, path: string, indent: string) {
    const parts = Array.isArray(value)
      ? value.map((item, index) => ({ name: index, prefix: [], item }))
      : Object.entries(value as { readonly [name: string]: DocumentValue }).map(([name, item]) => ({
          name,
          prefix: [linePiece(formatJsonScalar(name), 'key'), linePiece(': ', 'sign')],
          item,
        }))
    for (const [index, { name, prefix, item }] of parts.entries()) {
      const comma = index === parts.length - 1 ? '' : ','
      addValue([linePiece(indent, 'blank'), ...prefix], item, childPath(path, name), indent, comma)
    }
  }
}

/** Also escapes characters that JSON allows in strings, but that a terminal might act on or not show. */
function formatJsonScalar(value: null | boolean | number | bigint | string): string {
  return JSON.stringify(value).replace(INVISIBLE, character =>
    Array.from(
      { length: character.length },
      (_, index) => `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`,
    ).join(''),
  )
}

const INVISIBLE = /[\x7f-\x9f\p{Cf}\u2028\u2029]/gu
