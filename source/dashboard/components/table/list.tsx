import { Box } from 'ink'
import { createContext, type ReactNode, use } from 'react'
import { type Row, span } from '../../../text/row.ts'
import { KEY, PLAIN, QUIET, selectedLook } from '../../../text/theme/theme.ts'
import { CardSubjectsContext, useGlyphs, usePalette, useWidth } from '../contexts.ts'
import { Line } from '../line.tsx'
import { MARKER_COLUMNS, type Window } from './list-size.ts'

export type ListProps<T> = {
  readonly rows: readonly T[]
  readonly idOf: (row: T) => string
  /** The visible rows. Omitted: all. */
  readonly window?: Window
  /** Keeps the lines after the list at the bottom of the panel. */
  readonly height?: number
  readonly selectedId?: string | null
  /** The identities of the marked rows. */
  readonly marks?: readonly string[]
  readonly isFocused?: boolean
  /** The identities of the rows that have a blank line above them. */
  readonly gaps?: readonly string[]
  /** Shown if there are no rows. */
  readonly emptyText?: string
}

/** Renders only the visible rows, however long the list is. `children` returns a `<ListRow>`. */
export function List<T>(props: ListProps<T> & { readonly children: (row: T) => ReactNode }): ReactNode {
  const { rows, idOf, window, height, selectedId, marks = [], isFocused = false, emptyText = '', children } = props
  const { gaps = [] } = props
  const subjects = use(CardSubjectsContext)
  const findMarker = (id: string): Marker => ({
    isSelected: subjects?.includes(id) ?? id === selectedId,
    isMarked: marks.includes(id),
    isFocused: isFocused && id === selectedId,
  })
  return (
    <Box flexDirection="column" flexShrink={0} minHeight={height}>
      {rows.length === 0 && <ListRow>{[span(emptyText, QUIET)]}</ListRow>}
      {rows.slice(window?.first, window?.end).map((row, index) => (
        // A key by position lets a scrolled list reuse its lines.
        <MarkerContext key={index} value={findMarker(idOf(row))}>
          {gaps.includes(idOf(row)) && <Box height={1} />}
          {children(row)}
        </MarkerContext>
      ))}
    </Box>
  )
}

type Marker = { readonly isSelected: boolean; readonly isMarked: boolean; readonly isFocused: boolean }

const MarkerContext = createContext<Marker>({ isSelected: false, isMarked: false, isFocused: false })

/**
 * A row of a list, or a line beside the list with the same indent. Only the list in focus has a pointer, because the
 * arrow keys move that selection. Other lists have a faint bar, or a dot on a terminal without colours.
 */
export function ListRow({ children }: { readonly children: Row }): ReactNode {
  const { isSelected, isMarked, isFocused } = use(MarkerContext)
  const { pointer, mark } = useGlyphs()
  const faintPointer = usePalette().depth === 1 ? '·' : ' '
  if (!isSelected) return <Line isTableRow>{[isMarked ? span(` ${mark}`, KEY) : UNMARKED, ...children]}</Line>
  const marker = span(
    `${isFocused ? pointer : faintPointer}${isMarked ? mark : ' '}`,
    isFocused || isMarked ? KEY : PLAIN,
  )
  return (
    <Line isTableRow>{[marker, ...children].map(({ text, look }) => span(text, selectedLook(look, isFocused)))}</Line>
  )
}

const UNMARKED = span(' '.repeat(MARKER_COLUMNS))

export function ListRows({ rows }: { readonly rows: readonly Row[] }): ReactNode {
  return rows.map((row, index) => <ListRow key={index}>{row}</ListRow>)
}

/** The width of the rows of a list inside a panel. */
export const useListWidth = (): number => useWidth() - MARKER_COLUMNS
