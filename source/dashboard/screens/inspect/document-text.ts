import { childPath, type DocumentLine, pathOfValue, textOfLine } from './document.ts'
import { maskedDocumentOf, unfoldedLines } from './document-lines.ts'
import { jsonLines } from './json-lines.ts'
import type { DocumentValue, DocumentView } from './mask-document.ts'
import { isContainer, yamlLines } from './yaml-lines.ts'

/**
 * An object, or the part at `path`, as text to copy, save or open elsewhere. Masks the values as `view` says. A
 * string has no quotes, and a part has the indentation of a whole document.
 */
export function documentText(object: object, view: DocumentView, path = ''): string {
  if (path === '') return joinLines(unfoldedLines(object, view))
  const { value } = maskedDocumentOf(object, view)
  const part = partAt(value, pathOfValue(path))
  if (part === undefined) return ''
  if (!isContainer(part)) return String(part)
  const document = { value: part, maskedCount: 0, decodedPath: null }
  return view.format === 'yaml'
    ? joinLines(yamlLines(document, '', NO_FOLDS).slice(1))
    : joinLines(jsonLines(document, NO_FOLDS))
}

const NO_FOLDS: ReadonlySet<string> = new Set()

const joinLines = (lines: readonly DocumentLine[]): string => `${lines.map(textOfLine).join('\n')}\n`

/** Follows the path name by name, with the escapes of `childPath`. */
function partAt(whole: DocumentValue, path: string): DocumentValue | undefined {
  let part: DocumentValue | undefined = whole
  let currentPath = ''
  while (part !== undefined && currentPath !== path) {
    if (!isContainer(part)) return undefined
    const entries: readonly (readonly [string, DocumentValue])[] = Object.entries(part)
    const next = entries.find(([name]) => {
      const memberPath = childPath(currentPath, name)
      return path === memberPath || path.startsWith(`${memberPath}/`)
    })
    if (next === undefined) return undefined
    currentPath = childPath(currentPath, next[0])
    part = next[1]
  }
  return part
}
