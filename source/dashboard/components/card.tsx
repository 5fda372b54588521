import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Row } from '../../text/row.ts'
import type { Area } from './area.ts'
import { cardColumns } from './card-size.ts'
import { Panel } from './panel.tsx'

type CardProps = {
  /** The size of the parent, whose middle the card covers. */
  readonly body: Area
  readonly title: string | Row
  readonly note?: Row
  readonly position?: string
  readonly caption?: Row
  /** No screen is behind the card. */
  readonly isAlone?: boolean
  readonly children: ReactNode
}

/**
 * A panel that lies over the screen, as high as its children. Its rows are blank up to the screen's outer borders,
 * because it would cut words. Its top stays in place while it grows, until it reaches the bottom.
 */
export function Card({ body, isAlone = false, children, ...border }: CardProps): ReactNode {
  const width = cardColumns(body.width)
  const left = Math.floor((body.width - width) / 2)
  const outerBorder = Math.min(1, left)
  return (
    <Box position="absolute" height={body.height} flexDirection="column">
      <Box height={Math.max(Math.round(body.height * SHARE_ABOVE), isAlone ? 0 : MIN_ROWS_ABOVE)} />
      <Box
        flexShrink={0}
        width={body.width - 2 * outerBorder}
        marginLeft={outerBorder}
        paddingLeft={left - outerBorder}
        backgroundColor={TERMINAL_BACKGROUND}
      >
        <Panel width={width} maxHeight={body.height} {...border} isFocused isCard>
          {children}
        </Panel>
      </Box>
    </Box>
  )
}

const SHARE_ABOVE = 0.4
/** The upper rows of a screen have the quorum, the problems and usually the selected row. */
const MIN_ROWS_ABOVE = 13

/** Ink fills a box with blanks if it has a background, and writes no code for a colour that it does not know. */
const TERMINAL_BACKGROUND = 'default'
