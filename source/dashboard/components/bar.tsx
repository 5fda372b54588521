import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Row } from '../../text/row.ts'
import { useTypesetter, useWidth } from './contexts.ts'
import { Line } from './line.tsx'

type BarProps = {
  readonly left: Row
  readonly right: Row
  /** Omitted: the width of the terminal or of the panel. */
  readonly width?: number
}

/** A line with text at both ends. The left one is cut if they do not fit. */
export function Bar({ left, right, width }: BarProps): ReactNode {
  const { measure } = useTypesetter()
  const available = useWidth()
  const columns = width ?? available
  const room = columns - measure(right)
  return (
    <Box width={columns} justifyContent="space-between">
      {room > 0 && <Line width={room}>{left}</Line>}
      <Line width={columns}>{right}</Line>
    </Box>
  )
}
