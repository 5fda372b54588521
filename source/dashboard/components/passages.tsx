import { Box } from 'ink'
import type { ReactNode } from 'react'
import { cutRows } from '../../text/command.ts'
import type { Passage, Prose } from '../../text/passage.ts'
import type { Row } from '../../text/row.ts'
import { useTypesetter, useWidth } from './contexts.ts'
import { Lines } from './line.tsx'

/** Wrapped text. Ink's own wrapping would begin lines with the blank between two words. */
export function Paragraph({
  children,
  ...style
}: Omit<Prose, 'text'> & { readonly children: string | Row }): ReactNode {
  return <Passages passages={[{ ...style, text: children }]} />
}

type PassagesProps = {
  readonly passages: readonly Passage[]
  /** A command that reaches beyond this height is not shown, because a part of it is a different command. */
  readonly maxRows?: number
}

/** Paragraphs and commands, one below the other. */
export function Passages({ passages, maxRows = Number.POSITIVE_INFINITY }: PassagesProps): ReactNode {
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Lines rows={cutRows(useTypesetter().layOut(passages, useWidth()), maxRows)} />
    </Box>
  )
}

type ScrolledProps = { readonly passages: readonly Passage[]; readonly firstRow: number; readonly height: number }

/** Some rows of a long text. */
export function ScrolledPassages({ passages, firstRow, height }: ScrolledProps): ReactNode {
  const rows = useTypesetter().layOut(passages, useWidth())
  return (
    <Box flexDirection="column" flexShrink={0} height={height}>
      <Lines rows={rows.slice(firstRow, firstRow + height)} />
    </Box>
  )
}

/** Counts the rows that passages have at this width. */
export type CountRows = (...passages: readonly Passage[]) => number

export function useCountRows(width: number): CountRows {
  const { layOut } = useTypesetter()
  return (...passages) => layOut(passages, width).length
}
