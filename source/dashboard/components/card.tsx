import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Row } from '../../text/row.ts'
import type { Area } from './area.ts'
import { cardWidth } from './card-size.ts'
import { Panel } from './panel.tsx'

type CardProps = {
  /** The size of the parent, whose middle the card covers. */
  readonly body: Area
  readonly title: string | Row
  readonly position?: string
  readonly caption?: Row
  readonly children: ReactNode
}

/** A panel that lies over the screen, as high as its children. A later card covers an earlier one. */
export function Card({ body, children, ...border }: CardProps): ReactNode {
  const width = cardWidth(body)
  const left = Math.floor((body.width - width) / 2)
  return (
    <Box position="absolute" left={left} height={body.height} alignItems="center">
      <Box top={ROUND_UPWARDS}>
        <Panel width={width} maxHeight={body.height} {...border} isFocused isOpaque>
          {children}
        </Panel>
      </Box>
    </Box>
  )
}

/** A centred card can fall between two rows. Ink would choose the lower one, and this offset selects the upper one. */
const ROUND_UPWARDS = -0.25
