import { Text } from 'ink'
import { memo, type ReactNode } from 'react'
import { paintRow } from '../../text/paint.ts'
import { isSameRow, type Row, toRow } from '../../text/row.ts'
import type { Look } from '../../text/theme/theme.ts'
import { usePalette, useTypesetter, useWidth } from './contexts.ts'

type LineProps = {
  /** Any text, also from the cluster. */
  readonly children: string | Row
  /** The look of a string. */
  readonly look?: Look | undefined
  /** Omitted: the width of the terminal or of the panel. */
  readonly width?: number
  /** Fills the width. */
  readonly isTableRow?: boolean
}

/**
 * One line of text, and the only component that creates a `<Text>`. It makes control characters visible, so that text
 * from the cluster cannot control the terminal. It cuts the line itself, because Ink's `…` is not ASCII.
 * The colours are prepared, because a frame has hundreds of spans.
 */
export const Line = memo(function Line({ children, look, width, isTableRow = false }: LineProps): ReactNode {
  const palette = usePalette()
  const { fit, truncate } = useTypesetter()
  const available = useWidth()
  const row = toRow(children, look)
  const spans = (isTableRow ? fit : truncate)(row, width ?? available)
  // An empty text has no height in Ink.
  return <Text wrap="truncate">{paintRow(spans, palette) || ' '}</Text>
}, isSameLine)

/** Rows are new objects in each frame, though few of them change. */
function isSameLine(one: LineProps, other: LineProps): boolean {
  return (
    one.width === other.width &&
    one.isTableRow === other.isTableRow &&
    isSameRow(toRow(one.children, one.look), toRow(other.children, other.look))
  )
}

type LinesProps = { readonly rows: readonly Row[]; readonly isTable?: boolean }

/** One line for each row, in a column. */
export function Lines({ rows, isTable = false }: LinesProps): ReactNode {
  return rows.map((row, index) => (
    <Line key={index} isTableRow={isTable}>
      {row}
    </Line>
  ))
}
