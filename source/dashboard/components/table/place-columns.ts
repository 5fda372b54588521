import { sum } from '../../../basics/amounts.ts'
import { textWidth } from '../../../basics/cells.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { findTag, REGISTRY_AND_PATH } from '../../../text/cut-name.ts'
import { type Row, type Span, textOfRow } from '../../../text/row.ts'
import type { Typesetter } from '../../../text/typesetter.ts'

/** A column of a table. */
export type TableColumn<T> = {
  /** Used in the user's configuration and for the order of the rows. */
  readonly name: string
  readonly title: string
  /** A cell of several spans is only cut at its end. */
  readonly cell: (item: T) => Span | Row
  /** For meters and other pictures. The cells are not measured. */
  readonly fixedWidth?: number
  /** If there is no room for all columns, those with the highest rank are left out first. */
  readonly rank: number
  /** Cells are cut to this width before another column is left out. Omitted: the width of the widest cell. */
  readonly minWidth?: number
  readonly isRight?: boolean
  /** For cells that change by themselves, such as ages: the column is never narrower, so the next ones do not move. */
  readonly reservedWidth?: number
  /** If one cell is too long, all lose their registry and path. Then the end of a name goes. The tag stays. */
  readonly isImage?: boolean
  /** Cuts long cells in the middle, because both ends are important. */
  readonly keepsEnds?: boolean
  /** The name in the cell. It is cut so that no two rows look the same. The text beside it is never cut. */
  readonly nameOf?: (item: T) => string
  /** The names from which shortened names must differ. Omitted: the names of all rows. */
  readonly among?: readonly string[]
  /** The text contains node names. They lose their domain before anything else is cut. */
  readonly hasNodeNames?: boolean
  /** The separator of a list of names. */
  readonly separator?: string
  /** The column is left out if all cells are empty. If only the visible cells are, it takes no room from names. */
  readonly isOptional?: boolean
  /** The column is left out before a name or an image is cut. */
  readonly isMinor?: boolean
  /** The column is cut, and then left out, before a name is cut. */
  readonly yieldsToNames?: boolean
}

/** `isCut`: the widest cell does not fit. */
export type PlacedColumn<T> = { readonly column: TableColumn<T>; readonly width: number; readonly isCut: boolean }

/**
 * `fullWidth`: the width of the widest cell. `wholeWidth`: no name or image is cut, but domains and paths may be left out.
 * `readableWidth`: a name or an image gets this before another one gets more.
 */
export type MeasuredColumn<T> = { readonly column: TableColumn<T> } & Readonly<Record<WidthKind, number>>
type WidthKind = 'minWidth' | 'readableWidth' | 'wholeWidth' | 'fullWidth'

/** Further rows are not measured, because a list can be long. Their cells are cut if they are wider. */
export const MEASURED_ROWS = 300

/**
 * The columns that fit into `width` cells, with their widths. Each column gets its minimum width. The rest goes to
 * names and images, then to the other columns, those with the lowest rank first.
 */
export function placeColumns<T>(columns: readonly MeasuredColumn<T>[], width: number): readonly PlacedColumn<T>[] {
  const major = dropColumns(
    columns,
    width,
    ({ isMinor }) => isMinor,
    ({ wholeWidth }) => wholeWidth,
  )
  const besideNames = dropColumns(major, width, ({ yieldsToNames }) => yieldsToNames, measureWithWholeName)
  const kept = dropColumns(
    besideNames,
    width,
    () => true,
    ({ minWidth }) => minWidth,
  )
  const widths = new Map(kept.map(({ column, minWidth }) => [column, Math.min(minWidth, width)]))
  const byRank = kept.toSorted((a, b) => a.column.rank - b.column.rank)
  let left = Math.max(0, width - sumWidths(kept.map(({ minWidth }) => minWidth)))
  for (const target of ['readableWidth', 'wholeWidth', 'fullWidth'] as const) {
    for (const { column, ...measured } of byRank) {
      const now = widths.get(column) ?? 0
      const missing = measured[target] - now
      // A part of a domain or a path is not shown, so it needs no room.
      const isAllOrNothing = target === 'fullWidth' && (column.nameOf !== undefined || column.isImage)
      const more = isAllOrNothing && missing > left ? 0 : Math.min(left, missing)
      widths.set(column, now + more)
      left -= more
    }
  }
  return kept.map(({ column, fullWidth }) => {
    const width = widths.get(column) ?? 0
    return { column, width, isCut: width < fullWidth }
  })
}

export const COLUMN_GAP = 2

/** `visible`: the rows whose tags must fit. One long tag must not take the room of the names on all pages of a list. */
export function measureColumns<T>(
  { measure, domain }: Typesetter,
  columns: readonly TableColumn<T>[],
  items: readonly T[],
  visible: readonly T[] = items.slice(0, MEASURED_ROWS),
): readonly MeasuredColumn<T>[] {
  return columns
    .map(column => demoteIfBlank(column, visible))
    .flatMap(column => {
      const { fixedWidth } = column
      if (fixedWidth !== undefined)
        return {
          column,
          minWidth: fixedWidth,
          readableWidth: fixedWidth,
          wholeWidth: fixedWidth,
          fullWidth: fixedWidth,
        }
      const isName = column.nameOf !== undefined
      const { widest, shortened } = measureCells(
        column.cell,
        items,
        measure,
        column.isImage ? REGISTRY_AND_PATH : isName ? domain : '',
      )
      if (column.isOptional && widest === 0) return []
      const narrowest = Math.max(textWidth(column.title), column.reservedWidth ?? 0)
      const fullWidth = Math.max(narrowest, widest)
      const wholeWidth = Math.max(narrowest, shortened)
      const keepsTags = column.isImage && !column.yieldsToNames
      const tags = keepsTags ? visible.map(item => findTag(textOfCell(column.cell(item)))) : []
      const withTag = Math.max(0, ...tags.map(({ length }) => Math.min(MAX_TAG_WIDTH, length) + CUT_SIGN_WIDTH))
      const minWidth = Math.min(wholeWidth, Math.max(column.minWidth ?? fullWidth, withTag))
      if (!isName && !column.isImage)
        return { column, minWidth, readableWidth: minWidth, wholeWidth: minWidth, fullWidth }
      const readable = isName ? READABLE_NAME_WIDTH : keepsTags ? withTag + READABLE_IMAGE_WIDTH : 0
      const readableWidth = Math.max(minWidth, Math.min(wholeWidth, readable))
      return { column, minWidth, readableWidth, wholeWidth, fullWidth }
    })
}

function demoteIfBlank<T>(column: TableColumn<T>, visible: readonly T[]): TableColumn<T> {
  if (!column.isOptional || column.isMinor || column.yieldsToNames) return column
  return visible.every(item => textOfCell(column.cell(item)) === '') ? { ...column, isMinor: true } : column
}

/** Fits the hash of a commit. A longer tag must not push the images of all rows off the screen. */
const MAX_TAG_WIDTH = 41
const CUT_SIGN_WIDTH = 1
const READABLE_NAME_WIDTH = 28
/** Without the tag. */
const READABLE_IMAGE_WIDTH = 12

/** Cached, because most columns have the same cells in every frame. */
const measureCells = memoizeLast(
  (
    cell: TableColumn<never>['cell'],
    items: readonly unknown[],
    measure: Typesetter['measure'],
    dropped: string | RegExp,
  ) => {
    const texts = items.slice(0, MEASURED_ROWS).map(item => textOfCell(cell(item as never)))
    const widestOf = (all: readonly string[]) => all.reduce((widest, text) => Math.max(widest, measure(text)), 0)
    const widest = widestOf(texts)
    return { widest, shortened: dropped === '' ? widest : widestOf(texts.map(text => text.replace(dropped, ''))) }
  },
)

/** Leaves out the column with the highest rank, the last one of several, until the others fit. One column always stays. */
function dropColumns<T>(
  columns: readonly MeasuredColumn<T>[],
  width: number,
  canDrop: (column: TableColumn<T>) => boolean | undefined,
  widthOf: (column: MeasuredColumn<T>) => number,
): readonly MeasuredColumn<T>[] {
  const candidates = columns.filter(({ column }) => canDrop(column)).toSorted((a, b) => a.column.rank - b.column.rank)
  let kept = columns
  for (const dropped of candidates.toReversed()) {
    if (kept.length === 1 || sumWidths(kept.map(widthOf)) <= width) break
    kept = kept.filter(column => column !== dropped)
  }
  return kept
}

const measureWithWholeName = <T>({ column, minWidth, wholeWidth }: MeasuredColumn<T>): number =>
  column.nameOf === undefined ? minWidth : Math.min(wholeWidth, MAX_WHOLE_NAME_WIDTH)

/** One longer name must not push the columns of all rows off the screen. */
const MAX_WHOLE_NAME_WIDTH = 50

const sumWidths = (widths: readonly number[]): number => sum(widths) + COLUMN_GAP * Math.max(0, widths.length - 1)

export const textOfCell = (cell: Span | Row): string => ('text' in cell ? cell.text : textOfRow(cell))
