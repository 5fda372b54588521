import { Box } from 'ink'
import type { ReactNode } from 'react'
import { WidthContext } from './contexts.ts'

type ColumnsProps = {
  /** One for each child. A child with the width 0 is left out. */
  readonly widths: readonly number[]
  readonly gap?: number
  readonly children: readonly ReactNode[]
}

/** Children side by side. Each has its width as the available one. */
export function Columns({ widths, gap = 0, children }: ColumnsProps): ReactNode {
  return (
    <Box flexShrink={0} columnGap={gap}>
      {widths.map(
        (width, index) =>
          width > 0 && (
            <Box key={index} flexDirection="column" flexShrink={0} width={width}>
              <WidthContext value={width}>{children[index]}</WidthContext>
            </Box>
          ),
      )}
    </Box>
  )
}
