import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Row } from '../../text/row.ts'
import { WARNING } from '../../text/theme/theme.ts'
import { useWidth } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'

export const BANNER_SIGN = ' ▲ '

/** A problem of the connection or of the engine, below the header. */
export function Banner({ rows }: { readonly rows: readonly Row[] }): ReactNode {
  const width = useWidth() - BANNER_SIGN.length
  return rows.map((row, index) => (
    <Box key={index}>
      <Line look={WARNING}>{index === 0 ? BANNER_SIGN : ' '.repeat(BANNER_SIGN.length)}</Line>
      <Line width={width}>{row}</Line>
    </Box>
  ))
}
