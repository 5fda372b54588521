import type { ObjectKind } from '../../../swarm/api/references.ts'
import { type Row, textOfRow } from '../../../text/row.ts'
import type { DocumentOptions } from '../../state/screen.ts'

/** A line of an inspected object, in YAML or JSON. */
export type DocumentLine = {
  /** A JSON pointer to its value. Unique, and the same in the next reading. */
  readonly path: string
  /** The value in the line. Not `path` for an object in a list: its line also shows its first field. */
  readonly valuePath: string
  /** The names of fields have the look `FIELD`. */
  readonly row: Row
  /** Whether the lines below can be folded, or are. */
  readonly fold: 'none' | 'open' | 'closed'
}

export const textOfLine = ({ row }: Pick<DocumentLine, 'row'>): string => textOfRow(row)

/** The options before the user changes them. Folds long parts: a service's previous spec would be most of its text. */
export const defaultDocumentOptions = (kind: ObjectKind): DocumentOptions =>
  DEFAULT_OPTIONS_BY_KIND[kind] ?? DEFAULT_OPTIONS

const DEFAULT_OPTIONS: DocumentOptions = { format: 'yaml', foldedPaths: [], search: '', hiddenColumns: 0 }
const DEFAULT_OPTIONS_BY_KIND: Readonly<Partial<Record<ObjectKind, DocumentOptions>>> = {
  service: { ...DEFAULT_OPTIONS, foldedPaths: ['/PreviousSpec'] },
  node: { ...DEFAULT_OPTIONS, foldedPaths: ['/Description/Engine/Plugins'] },
}

/** Escapes the characters that paths are made of, since names can contain any character. */
export const childPath = (path: string, name: string | number): string =>
  `${path}/${String(name).replace(/[~/#$]/g, sign => ESCAPES[sign] ?? sign)}`

const ESCAPES: Readonly<Record<string, string>> = { '~': '~0', '/': '~1', '#': '~2', $: '~3' }

/**
 * Removes the suffix from the path of an extra line: `#` and a number for a line of text, `$` for a closing bracket.
 */
export const pathOfValue = (path: string): string => path.replace(/(?:#\d+|\$)$/, '')

/** Whether a line is hidden while the value at `fold` is folded. */
export const isWithin = (path: string, fold: string): boolean =>
  path.length > fold.length && path.startsWith(fold) && '/#$'.includes(path.charAt(fold.length))
