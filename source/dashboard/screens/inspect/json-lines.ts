import { visibleJson } from '../../../basics/visible-text.ts'
import { type Row, span } from '../../../text/row.ts'
import { FIELD, QUIET } from '../../../text/theme/theme.ts'
import { childPath, type DocumentLine } from './document.ts'
import type { DocumentValue, MaskedDocument } from './mask-document.ts'
import { formatFoldedValue, isContainer, sizeOf } from './yaml-lines.ts'

/** An object as lines of JSON. A folded value takes one line. */
export function jsonLines({ value }: MaskedDocument, folds: ReadonlySet<string>): readonly DocumentLine[] {
  const lines: DocumentLine[] = []
  addValue([], value, '', '', '')
  return lines

  function add(path: string, row: Row, fold: DocumentLine['fold'] = 'none') {
    lines.push({ path, valuePath: path, row, fold })
  }

  /** `prefix`: the text before the value in its line. `comma`: after it, if another value follows. */
  function addValue(prefix: Row, value: DocumentValue, path: string, indent: string, comma: string) {
    const end = span(comma, QUIET)
    if (!isContainer(value)) {
      return add(path, [...prefix, span(formatJsonScalar(value)), end])
    }
    const [opening, closing] = Array.isArray(value) ? ['[', ']'] : ['{', '}']
    if (sizeOf(value) === 0) return add(path, [...prefix, span(`${opening}${closing}`), end])
    if (folds.has(path)) return add(path, [...prefix, span(formatFoldedValue(value), QUIET), end], 'closed')
    add(path, [...prefix, span(opening, QUIET)], path === '' ? 'none' : 'open')
    addParts(value, path, `${indent}  `)
    lines.push({
      path: `${path}$`,
      valuePath: `${path}$`,
      row: [span(indent), span(closing, QUIET), end],
      fold: 'none',
    })
  }

  function addParts(value: DocumentValue, path: string, indent: string) {
    const parts = Array.isArray(value)
      ? value.map((item, index) => ({ name: index, prefix: [], item }))
      : Object.entries(value as { readonly [name: string]: DocumentValue }).map(([name, item]) => ({
          name,
          prefix: [span(formatJsonScalar(name), FIELD), span(': ', QUIET)],
          item,
        }))
    for (const [index, { name, prefix, item }] of parts.entries()) {
      const comma = index === parts.length - 1 ? '' : ','
      addValue([span(indent), ...prefix], item, childPath(path, name), indent, comma)
    }
  }
}

/** Also escapes characters that JSON allows in strings, but that a terminal might act on or not show. */
function formatJsonScalar(value: null | boolean | number | bigint | string): string {
  return visibleJson(JSON.stringify(value))
}
