import { textWidth } from '../../../basics/cells.ts'
import { lazy, memoize } from '../../../basics/memoize.ts'
import { REGISTRY_AND_PATH } from '../../../text/cut-name.ts'
import { joinRows, type Row, type Span, span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import type { Window } from './list-size.ts'
import {
  COLUMN_GAP,
  MEASURED_ROWS,
  measureColumns,
  type PlacedColumn,
  placeColumns,
  type TableColumn,
  textOfCell,
} from './place-columns.ts'

type TableContent<T> = {
  readonly columns: readonly TableColumn<T>[]
  readonly rows: readonly T[]
  /** The visible rows. Omitted: all. */
  readonly window?: Window | undefined
  /** Omitted: `rows`. */
  readonly allRows?: readonly T[] | undefined
}

export type TableCells<T> = { readonly heading: Row; readonly rowOf: (row: T) => Row }

/** Lays out the cells of a table with `width` cells. A row is text, because a `<Box>` for each cell is too slow. */
export function layOutCells<T>(typesetter: Typesetter, content: TableContent<T>, width: number): TableCells<T> {
  const { columns, rows, allRows = rows, window } = content
  const visible = window && rows.slice(window.first, window.end)
  const { measure, fit, fitDomain, keepEnds, keepTag, shorten, toVisible, glyphs } = typesetter
  const placed = placeColumns(measureColumns(typesetter, columns, rows, visible), width).map(place => ({
    ...place,
    nameWidth: lazy(() => measureNameRoom(place)),
  }))
  type Placed = (typeof placed)[number]
  const joinCells = (cellOf: (place: Placed) => Span | Row): Row =>
    joinRows(
      placed.map(place => alignCell(cellOf(place), place)),
      GAP,
    )
  return {
    heading: joinCells(({ column }) => span(column.title, QUIET)),
    rowOf: row => joinCells(place => shortenCell(place, row)),
  }

  /** If a mark after a name makes its cell too wide, all names get less room, so that they are cut alike. */
  function measureNameRoom({ column: { cell, nameOf }, width }: PlacedColumn<T>): number {
    const suffixWidths = rows.slice(0, MEASURED_ROWS).map(row => {
      const text = textOfCell(cell(row))
      const suffix = splitAround(text, nameOf?.(row) ?? '')?.suffix ?? ''
      return suffix !== '' && measure(text) > width ? measure(suffix) : 0
    })
    return width - Math.max(0, ...suffixWidths)
  }

  function shortenCell({ column, width, isCut, nameWidth }: Placed, row: T): Span | Row {
    const { nameOf, among, hasNodeNames = false, separator } = column
    const cell = column.cell(row)
    if (!('text' in cell)) return cell
    if (column.isImage)
      return span(keepTag(isCut ? cell.text.replace(REGISTRY_AND_PATH, '') : cell.text, width), cell.look)
    if (nameOf !== undefined && (isCut || measure(cell.text) > width)) {
      const name = nameOf(row)
      const around = splitAround(cell.text, name)
      if (around === null) return cell
      const room = nameWidth() - measure(around.prefix)
      const shortName = shorten(among ?? listNames(allRows, column.name, nameOf), room)
      return { ...cell, text: around.prefix + shortName(name) + around.suffix }
    }
    if ((!hasNodeNames && separator === undefined) || measure(cell.text) <= width) return cell
    const [short = cell] = hasNodeNames ? fitDomain([cell], width) : [cell]
    if (separator === undefined || measure(short.text) <= width) return short
    return { ...short, text: cutNameList(toVisible(short.text), separator, width, glyphs.cut) }
  }

  function alignCell(cell: Span | Row, { column, width }: PlacedColumn<T>): Row {
    if (!('text' in cell)) return fit(cell, width)
    const indent = column.isRight ? width - measure(cell.text) : 0
    const kept = { ...cell, text: column.keepsEnds ? keepEnds(cell.text, width) : cell.text }
    return indent > 0 ? [span(' '.repeat(indent)), kept] : fit([kept], width)
  }
}

function splitAround(text: string, name: string): { readonly prefix: string; readonly suffix: string } | null {
  const start = name === '' ? -1 : text.indexOf(name)
  return start < 0 ? null : { prefix: text.slice(0, start), suffix: text.slice(start + name.length) }
}

const GAP = span(' '.repeat(COLUMN_GAP))

/**
 * Returns the same list for each frame, so that the names are compared only once. Many tables create new columns for
 * each frame, so the list is cached by the name of the column.
 */
function listNames<T>(items: readonly T[], column: string, nameOf: (item: T) => string): readonly string[] {
  return namesByColumn(items).getOrInsertComputed(column, () => items.map(nameOf))
}

const namesByColumn = memoize((_: readonly unknown[]) => new Map<string, readonly string[]>())

/** Keeps the first names that fit. Names are never cut, because a part of a name can be another name. */
function cutNameList(text: string, separator: string, width: number, cutSign: string): string {
  const end = `${separator.trimEnd() || ' '}${cutSign}`
  const names = text.split(separator)
  let left = width - textWidth(end)
  const tooMany = names.findIndex((name, index) => {
    left -= textWidth(name) + (index === 0 ? 0 : separator.length)
    return left < 0
  })
  return tooMany <= 0 ? text : names.slice(0, tooMany).join(separator) + end
}
