import { memoize, memoizePair } from '../../../basics/memoize.ts'
import type { DocumentLine } from './document.ts'
import { jsonLines } from './json-lines.ts'
import { type DocumentValue, type DocumentView, type MaskedDocument, maskDocument } from './mask-document.ts'
import { formatYamlScalar, isContainer, yamlLines } from './yaml-lines.ts'

/** Cached for each response of the engine, with its folds and its view. */
export function documentLines(object: object, folds: readonly string[], view: DocumentView): readonly DocumentLine[] {
  return cacheByView(cachedLines(object, folds), view, () => {
    const document = maskedDocumentOf(object, view)
    const folded = new Set(folds)
    return view.format === 'yaml'
      ? yamlLines(document, `${view.kind} ${formatYamlScalar(findObjectName(document.value))}`, folded)
      : jsonLines(document, folded)
  })
}

export const unfoldedLines = (object: object, view: DocumentView): readonly DocumentLine[] =>
  documentLines(object, NO_FOLDS, view)

const NO_FOLDS: readonly string[] = []

/** Cached for each response of the engine. */
export const maskedDocumentOf = (object: object, view: DocumentView): MaskedDocument =>
  cacheByView(cachedMaskedDocuments(object), view, () => maskDocument(object, view))

const cachedLines = memoizePair(
  (_object: object, _folds: readonly string[]) => new Map<string, readonly DocumentLine[]>(),
)
const cachedMaskedDocuments = memoize((_object: object) => new Map<string, MaskedDocument>())

function cacheByView<V>(cache: Map<string, V>, view: DocumentView, compute: () => V): V {
  const key = `${view.kind} ${view.format} ${view.isRevealed} ${view.hidesCommands}`
  return cache.getOrInsertComputed(key, compute)
}

/** The object's name, or its ID if it has no name. */
export function findObjectName(value: DocumentValue): string {
  const paths = [['Spec', 'Name'], ['Name'], ['Description', 'Hostname'], ['ID'], ['Id']]
  const names = paths.map(path => path.reduce<DocumentValue>(fieldOf, value))
  return names.find((name): name is string => typeof name === 'string' && name !== '') ?? ''
}

function fieldOf(value: DocumentValue, name: string): DocumentValue {
  return isContainer(value) && Object.hasOwn(value, name)
    ? ((value as { readonly [name: string]: DocumentValue })[name] ?? null)
    : null
}
