import { type Area, BORDER_COLUMNS } from '../area.ts'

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

/** `1-28 of 45`. Empty if all rows are visible. */
export const formatPosition = ({ first, end }: Window, count: number): string =>
  end - first < count ? `${first + 1}-${end} of ${count}` : ''

/** The pointer and the mark stand before each row. */
export const MARKER_COLUMNS = 2

/** The width of a list's rows in a panel of this size. */
export const listWidth = (area: Pick<Area, 'width'>): number => area.width - BORDER_COLUMNS - MARKER_COLUMNS
