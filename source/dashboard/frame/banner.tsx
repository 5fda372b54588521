import { Box } from 'ink'
import type { ReactNode } from 'react'
import { useWidth } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import type { Row } from '../components/text/row.ts'
import { WARNING } from '../components/theme/theme.ts'

/** A problem of the connection or of the engine, below the header. */
export function Banner({ message }: { readonly message: Row }): ReactNode {
  const sign = ' ▲ '
  return (
    <Box>
      <Line look={WARNING}>{sign}</Line>
      <Line width={useWidth() - sign.length}>{message}</Line>
    </Box>
  )
}
