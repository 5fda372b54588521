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
  readonly position?: string
  readonly caption?: Row
  readonly children: ReactNode
}

/** A panel that lies over the screen, as high as its children. Its rows are blank beside it, because it would cut words. */
export function Card({ body, children, ...border }: CardProps): ReactNode {
  const width = cardColumns(body.width)
  const left = Math.floor((body.width - width) / 2)
  return (
    <Box position="absolute" height={body.height} alignItems="center">
      <Box top={ROUND_UPWARDS} width={body.width} paddingLeft={left} backgroundColor={TERMINAL_BACKGROUND}>
        <Panel width={width} maxHeight={body.height} {...border} isFocused isCard>
          {children}
        </Panel>
      </Box>
    </Box>
  )
}

/** A centred card can fall between two rows. Ink would choose the lower one, and this offset selects the upper one. */
const ROUND_UPWARDS = -0.25

/** Ink fills a box with blanks if it has a background, and writes no code for a colour that it does not know. */
const TERMINAL_BACKGROUND = 'default'
