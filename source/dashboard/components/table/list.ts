import type { Area } from '../area.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel } from '../drawn-panel.ts'
import { type Row, span } from '../text/row.ts'
import { glyphsOf, KEY, type Looks, QUIET, selectedLook } from '../theme/theme.ts'

export type ListProps<T> = {
  readonly area: Area
  readonly title: Row
  readonly note?: Row
  /** Shows the position in the list beside the note, not only without one. */
  readonly showsPosition?: boolean
  /** Stays above the list. */
  readonly header?: Row
  /** Stay above the header, and below the list. */
  readonly above?: readonly Row[]
  readonly below?: readonly Row[]
  readonly items: readonly T[]
  readonly idOf: (item: T) => string
  /** `listWidth(area)` cells wide. */
  readonly rowOf: (item: T) => Row
  readonly selectedId: string | null
  /** Identities of marked rows. */
  readonly marks?: readonly string[]
  readonly isFocused: boolean
  /** Shown if there are no items. */
  readonly emptyText: string
  readonly looks: Looks
}

/** Draws a list in a panel. Only the visible rows are created, however long the list is. */
export function drawList<T>(props: ListProps<T>): DrawnPanel {
  const { area, title, note = [], header, items, idOf, rowOf, marks = [], isFocused, looks } = props
  const { above = [], below = [], showsPosition = false } = props
  const headers = [...above, ...(header === undefined ? [] : [header])]
  const height = Math.max(0, area.height - BORDER_ROWS - headers.length - below.length)
  const selected = items.findIndex(item => idOf(item) === props.selectedId)
  const { first, end } = visibleWindow(items.length, height, Math.max(0, selected))
  const position = positionRow(items.length, { first, end })
  const ids = items.slice(first, end).map(idOf)
  const rows = items.slice(first, end).map((item, index) => {
    const isMarked = marks.includes(ids[index] ?? '')
    return first + index === selected
      ? selectedRow(rowOf(item), isMarked, isFocused, looks)
      : [isMarked ? markOf(looks) : UNMARKED, ...rowOf(item)]
  })
  const panel = drawPanel({
    area,
    title,
    note:
      note.length === 0 ? position : showsPosition && position.length > 0 ? [...note, span('  '), ...position] : note,
    isFocused,
    rows: [
      ...headers.map(row => [UNMARKED, ...row]),
      ...(items.length === 0 ? [[UNMARKED, span(props.emptyText, QUIET)]] : rows),
      ...Array.from({ length: below.length === 0 ? 0 : height - Math.max(1, rows.length) }, () => []),
      ...below.map(row => [UNMARKED, ...row]),
    ],
  })
  return { ...panel, ids, top: BORDER_ROWS / 2 + headers.length }
}

/** `1-28 of 45`, if not all rows are visible. */
function positionRow(count: number, { first, end }: Window): Row {
  return end - first < count ? [span(`${first + 1}-${end} of ${count}`, QUIET)] : []
}

/** The width of a list's rows in a panel of this size. */
export const listWidth = (area: Area): number => area.width - BORDER_COLUMNS - MARKER_COLUMNS

const MARKER_COLUMNS = 2
const UNMARKED = span(' '.repeat(MARKER_COLUMNS))

const markOf = (looks: Looks) => span(` ${glyphsOf(looks).mark}`, KEY)

/** The pointer shows the selection on terminals without colours and reverse video. */
function selectedRow(row: Row, isMarked: boolean, isFocused: boolean, looks: Looks): Row {
  const glyphs = glyphsOf(looks)
  const pointer = span(`${isFocused ? glyphs.pointer : glyphs.faintPointer}${isMarked ? glyphs.mark : ' '}`)
  return [pointer, ...row].map(piece => ({ ...piece, look: selectedLook(piece.look, isFocused) }))
}

/** The visible rows of a list: from `first` up to, but not including, `end`. */
export type Window = { readonly first: number; readonly end: number }

/**
 * The part of a list of `count` rows to show in `height`, so that the selected row and some neighbours are visible. It
 * moves by half a height: if it moved with every key press, the whole list would be sent each time.
 */
export function visibleWindow(count: number, height: number, selected: number): Window {
  if (height <= 0) return { first: 0, end: 0 }
  if (count <= height) return { first: 0, end: count }
  const step = Math.max(1, Math.floor(height / 2))
  const wanted = Math.floor((selected - Math.floor(height / 4)) / step) * step
  const first = Math.min(Math.max(0, wanted), count - height)
  return { first, end: first + height }
}
