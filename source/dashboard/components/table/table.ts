import { lazy, memoize, memoizeLast } from '../../../basics/memoize.ts'
import { cutMiddle, cutStart, fitRow, type Row, rowWidth, type Span, span, textWidth } from '../text/row.ts'
import { removeNodeDomain, type ShortName, shortenNames } from '../text/short-names.ts'
import { visibleText } from '../text/visible-text.ts'
import { glyphsOf, type Looks, QUIET } from '../theme/theme.ts'

/** A column of a table. */
export type DrawnColumn<T> = {
  /** Used in the user's configuration and for the order of the rows. */
  readonly name: string
  readonly title: string
  readonly cell: (item: T) => Span
  /** If there is no room for all columns, those with the highest rank are left out first. */
  readonly rank: number
  /** Cells are cut to this width before another column is left out. Omitted: the width of the widest cell. */
  readonly minWidth?: number
  readonly isRight?: boolean
  /** For cells that change by themselves, such as ages: the column is never narrower, so the next ones do not move. */
  readonly reservedWidth?: number
  /** Long cells lose their registry and path first, then the middle of the rest. */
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
  /** The column is left out if all cells are empty. */
  readonly isOptional?: boolean
  /** The column is left out before a name or an image is cut. */
  readonly isMinor?: boolean
}

export type PlacedColumn<T> = {
  readonly column: DrawnColumn<T>
  readonly width: number
  /** Shortens the names in cells that are too long. */
  readonly shortName: ShortName
}

/** Further rows are not measured, because a list can be long. Their cells are cut if they are wider. */
export const MEASURED_ROWS = 300

/**
 * The columns that fit into `width` cells, with their widths. Each column gets its minimum width. The rest goes to names
 * and images, then to the other columns, those with the lowest rank first. `all`: the items without a filter.
 */
export function placeColumns<T>(
  columns: readonly DrawnColumn<T>[],
  items: readonly T[],
  width: number,
  looks: Looks,
  all: readonly T[] = items,
): readonly PlacedColumn<T>[] {
  const kept = dropUntilFitting(dropMinorColumns(measureColumns(columns, items, looks), width), width)
  const widths = new Map(kept.map(({ column, minWidth }) => [column, minWidth]))
  const byRank = kept.toSorted((a, b) => a.column.rank - b.column.rank)
  let left = width - sumWidths(kept, 'minWidth')
  for (const target of ['wholeWidth', 'fullWidth'] as const) {
    for (const { column, ...measured } of byRank) {
      const now = widths.get(column) ?? 0
      const missing = measured[target] - now
      // A part of the domain is not shown, so it needs no room.
      const more = target === 'fullWidth' && column.nameOf !== undefined && missing > left ? 0 : Math.min(left, missing)
      widths.set(column, now + more)
      left -= more
    }
  }
  return kept.map(({ column }) => {
    const cells = widths.get(column) ?? 0
    const short = lazy(() => createShortName(column, cells, items, all, looks))
    return { column, width: cells, shortName: name => short()(name) }
  })
}

export function headerRow<T>(placed: readonly PlacedColumn<T>[], looks: Looks): Row {
  return placed.flatMap(({ column, width }, index) =>
    drawCell(span(column.title, QUIET), column, width, index === placed.length - 1, looks),
  )
}

export function itemRow<T>(placed: readonly PlacedColumn<T>[], item: T, looks: Looks): Row {
  return placed.flatMap((place, index) =>
    drawCell(shortenCell(place, item, looks), place.column, place.width, index === placed.length - 1, looks),
  )
}

function createShortName<T>(
  { name, cell, nameOf, among }: DrawnColumn<T>,
  width: number,
  items: readonly T[],
  all: readonly T[],
  looks: Looks,
): ShortName {
  if (nameOf === undefined) return name => name
  const widthsBesideName = items
    .slice(0, MEASURED_ROWS)
    .map(item => rowWidth([cell(item)], looks) - rowWidth([span(nameOf(item))], looks))
  return shortenNames(among ?? listNames(all, name, nameOf), width - Math.max(0, ...widthsBesideName), looks)
}

/**
 * Returns the same list for each frame, so that the names are compared only once. Many tables create new columns for each
 * frame, so the list is cached by the name of the column.
 */
function listNames<T>(items: readonly T[], column: string, nameOf: (item: T) => string): readonly string[] {
  const byColumn = namesByColumn(items)
  const names = byColumn.get(column) ?? items.map(nameOf)
  byColumn.set(column, names)
  return names
}

const namesByColumn = memoize((_: readonly unknown[]) => new Map<string, readonly string[]>())

function shortenCell<T>({ column, width, shortName }: PlacedColumn<T>, item: T, looks: Looks): Span {
  const { cell: cellOf, nameOf, hasNodeNames = false, separator } = column
  const cell = cellOf(item)
  if (nameOf === undefined && !hasNodeNames && separator === undefined) return cell
  if (rowWidth([cell], looks) <= width) return cell
  if (nameOf !== undefined) {
    const name = nameOf(item)
    return { ...cell, text: cell.text.replace(name, () => shortName(name)) }
  }
  const [short = cell] = hasNodeNames ? removeNodeDomain([cell], width, looks) : [cell]
  if (separator === undefined || rowWidth([short], looks) <= width) return short
  return { ...short, text: cutNameList(short.text, separator, width, looks) }
}

/** Keeps the first names that fit. Names are never cut, because a part of a name can be another name. */
function cutNameList(text: string, separator: string, width: number, looks: Looks): string {
  const end = `${separator.trimEnd() || ' '}${glyphsOf(looks).cut}`
  const names = visibleText(text, looks.isAscii).split(separator)
  let left = width - textWidth(end)
  const tooMany = names.findIndex((name, index) => {
    left -= textWidth(name) + (index === 0 ? 0 : separator.length)
    return left < 0
  })
  return tooMany <= 0 ? text : names.slice(0, tooMany).join(separator) + end
}

const GAP = 2

/** `fullWidth`: the width of the widest cell. `wholeWidth`: no name or image is cut, although domains may be left out. */
type MeasuredColumn<T> = { readonly column: DrawnColumn<T> } & Readonly<Record<WidthKind, number>>
type WidthKind = 'minWidth' | 'wholeWidth' | 'fullWidth'

/** The width in which no name or image is cut, and only minor and optional columns are left out. */
export const measureTable = <T>(columns: readonly DrawnColumn<T>[], items: readonly T[], looks: Looks): number =>
  sumWidths(
    measureColumns(
      columns.filter(({ isMinor, isOptional }) => !isMinor && !isOptional),
      items,
      looks,
    ),
    'wholeWidth',
  )

function measureColumns<T>(
  columns: readonly DrawnColumn<T>[],
  items: readonly T[],
  { isAscii, nodeDomain = '' }: Looks,
): readonly MeasuredColumn<T>[] {
  return columns.flatMap(column => {
    const isName = column.nameOf !== undefined
    const { widest, withoutDomain } = measureCells(column.cell, items, isAscii, isName ? nodeDomain : '')
    if (column.isOptional && widest === 0) return []
    const narrowest = Math.max(textWidth(column.title), column.reservedWidth ?? 0)
    const fullWidth = Math.max(narrowest, widest)
    const wholeWidth = Math.max(narrowest, withoutDomain)
    const minWidth = Math.min(wholeWidth, column.minWidth ?? fullWidth)
    return { column, minWidth, wholeWidth: isName || column.isImage ? wholeWidth : minWidth, fullWidth }
  })
}

/** Cached, because most columns have the same cells in every frame. */
const measureCells = memoizeLast(
  (cell: DrawnColumn<never>['cell'], items: readonly unknown[], isAscii: boolean, domain: string) => {
    const texts = items.slice(0, MEASURED_ROWS).map(item => cell(item as never).text)
    const measure = (all: readonly string[]) =>
      all.reduce((widest, text) => Math.max(widest, rowWidth([span(text)], { isAscii })), 0)
    const widest = measure(texts)
    return { widest, withoutDomain: domain === '' ? widest : measure(texts.map(text => text.replace(domain, ''))) }
  },
)

function dropMinorColumns<T>(columns: readonly MeasuredColumn<T>[], width: number): readonly MeasuredColumn<T>[] {
  const dropped = findHighestRank(columns.filter(({ column }) => column.isMinor))
  if (dropped === undefined || sumWidths(columns, 'wholeWidth') <= width) return columns
  return dropMinorColumns(
    columns.filter(column => column !== dropped),
    width,
  )
}

function findHighestRank<T>(columns: readonly MeasuredColumn<T>[]): MeasuredColumn<T> | undefined {
  const highest = Math.max(...columns.map(({ column }) => column.rank))
  return columns.findLast(({ column }) => column.rank === highest)
}

/**
 * Leaves out the column with the highest rank, the last one of several, until the others fit. The last remaining column
 * is cut instead.
 */
function dropUntilFitting<T>(columns: readonly MeasuredColumn<T>[], width: number): readonly MeasuredColumn<T>[] {
  const [first] = columns
  if (first === undefined) return []
  if (columns.length === 1) return [{ ...first, minWidth: Math.min(first.minWidth, width) }]
  if (sumWidths(columns, 'minWidth') <= width) return columns
  const dropped = findHighestRank(columns)
  return dropUntilFitting(
    columns.filter(column => column !== dropped),
    width,
  )
}

function sumWidths<T>(columns: readonly MeasuredColumn<T>[], kind: WidthKind): number {
  return columns.reduce((sum, column) => sum + column[kind], 0) + GAP * Math.max(0, columns.length - 1)
}

function drawCell<T>(cell: Span, column: DrawnColumn<T>, width: number, isLast: boolean, looks: Looks): Row {
  const gap = isLast ? [] : [span(' '.repeat(GAP))]
  const indent = column.isRight ? width - rowWidth([cell], looks) : 0
  const kept = { ...cell, text: cutCell(cell.text, column, width, looks) }
  const fitted = indent > 0 ? [span(' '.repeat(indent)), kept] : fitRow([kept], width, looks)
  return [...fitted, ...gap]
}

function cutCell<T>(text: string, { isImage, keepsEnds }: DrawnColumn<T>, width: number, looks: Looks): string {
  if (!isImage && !keepsEnds) return text
  const visible = visibleText(text, looks.isAscii)
  if (!isImage) return cutMiddle(visible, width, looks)
  const name = visible.slice(visible.lastIndexOf('/') + 1)
  return textWidth(name) < width ? cutStart(visible, width, looks) : cutMiddle(name, width, looks)
}
