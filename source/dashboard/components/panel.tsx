import { Box } from 'ink'
import type { ReactNode } from 'react'
import { useLooks, WidthContext } from './contexts.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from './drawn-panel.ts'
import { toBorderProps } from './ink-style.ts'
import { Line } from './line.tsx'
import { addMargins, type Row, rowWidth } from './text/row.ts'
import { removeNodeDomain } from './text/short-names.ts'
import { borderLook, glyphsOf } from './theme/theme.ts'

type PanelProps = {
  /** Sizes include the border. */
  readonly width: number
  /** Omitted: the height of the children, up to `maxHeight`. */
  readonly height?: number
  readonly maxHeight?: number
  readonly title: Row
  /** At the right end of the upper border. Left out if there is no room. */
  readonly note?: Row | undefined
  readonly isFocused?: boolean | undefined
  /** Hides the cells below the panel. */
  readonly isOpaque?: boolean
  readonly children?: ReactNode
}

/** A box with a title in its border. Children that do not fit are cut off at the bottom. */
export function Panel(props: PanelProps): ReactNode {
  const { width, height, maxHeight = height, title, note = [], isFocused = false, isOpaque = false, children } = props
  const looks = useLooks()
  const { border, focusedBorder } = glyphsOf(looks)
  const innerWidth = width - BORDER_COLUMNS
  const paddedTitle = addMargins(removeNodeDomain(title, innerWidth - 2, looks))
  const hasNote = note.length > 0 && rowWidth([...paddedTitle, ...addMargins(note)], looks) < innerWidth
  if (maxHeight !== undefined && maxHeight <= 0) return null
  return (
    <Box
      width={width}
      height={height}
      maxHeight={maxHeight}
      flexShrink={0}
      paddingX={1}
      borderBottom={maxHeight === undefined || maxHeight >= BORDER_ROWS}
      {...toBorderProps(isFocused ? focusedBorder : border, borderLook(isFocused), looks)}
      backgroundColor={isOpaque ? TERMINAL_BACKGROUND : undefined}
    >
      <WidthContext value={innerWidth}>
        <Box position="absolute" top={-1} left={1} width={innerWidth} justifyContent="space-between">
          <Line>{paddedTitle}</Line>
          {hasNote && <Line>{addMargins(note)}</Line>}
        </Box>
        <Box flexDirection="column" flexGrow={1} overflowY="hidden">
          <Box flexDirection="column" flexShrink={0}>
            {children}
          </Box>
        </Box>
      </WidthContext>
    </Box>
  )
}

/** Ink fills a box with blanks if it has a background, and writes no code for a colour that it does not know. */
const TERMINAL_BACKGROUND = 'default'
