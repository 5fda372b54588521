import { Box } from 'ink'
import { type ReactNode, use } from 'react'
import { cutRows } from '../../text/command.ts'
import type { Passage } from '../../text/passage.ts'
import { addMargins, joinRows, type Row, type Span, span, toRow } from '../../text/row.ts'
import type { BoxStyle } from '../../text/theme/glyphs.ts'
import { borderLook, DANGER, QUIET, styleOf, titleLook } from '../../text/theme/theme.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from './area.ts'
import { BehindCardContext, useGlyphs, usePalette, useTypesetter, useWidth, WidthContext } from './contexts.ts'
import { toBorderProps } from './ink-style.ts'
import { Line, Lines } from './line.tsx'

type PanelProps = {
  /** Sizes include the border and the footer. */
  readonly width: number
  /** Omitted: the height of the children, up to `maxHeight`. */
  readonly height?: number
  readonly maxHeight?: number
  readonly title: string | Row
  /** At the right end of the upper border. Left out if there is no room. A string is quiet. */
  readonly note?: string | Row | undefined
  /** The visible part of a list: `1-28 of 45`. It follows the note if both fit. */
  readonly position?: string
  /** Lies over the lower border, in the columns of the children. */
  readonly caption?: Row
  /** Rows below the border, which the mouse can select without it. They come from `useFooter`. */
  readonly footer?: readonly Row[]
  readonly isFocused?: boolean | undefined
  /** The border is heavy, and has the colour of a danger. */
  readonly isAlarming?: boolean
  /** The border is heavy, because the panel lies over others. */
  readonly isCard?: boolean
  readonly children?: ReactNode
}

/** A box with a title in its border. Children that do not fit are cut off at the bottom. */
export function Panel({ footer = [], caption = [], height, ...props }: PanelProps): ReactNode {
  const { width, maxHeight = height, isAlarming = false, isCard = false, children } = props
  const palette = usePalette()
  const isFocused = useShownFocus(props.isFocused)
  const border = useBorder(isFocused, isAlarming || isCard)
  const innerWidth = width - BORDER_COLUMNS
  if (maxHeight !== undefined && maxHeight <= 0) return null
  return (
    <Box flexDirection="column" flexShrink={0} width={width}>
      <Box
        height={height === undefined ? undefined : height - footer.length}
        maxHeight={maxHeight}
        flexShrink={0}
        paddingX={1}
        borderBottom={maxHeight === undefined || maxHeight >= BORDER_ROWS}
        {...toBorderProps(border, isAlarming ? DANGER : borderLook(isFocused), palette)}
      >
        <WidthContext value={innerWidth}>
          <Heading {...props} isFocused={isFocused} />
          {caption.length > 0 && (
            <Box position="absolute" bottom={-1} left={1}>
              <Line>{caption}</Line>
            </Box>
          )}
          <Box flexDirection="column" flexGrow={1} overflowY="hidden">
            <Box flexDirection="column" flexShrink={0}>
              {children}
            </Box>
          </Box>
        </WidthContext>
      </Box>
      <WidthContext value={width}>
        <Lines rows={footer.map(row => [span(' '), ...row])} />
      </WidthContext>
    </Box>
  )
}

/** A panel behind a card does not show its focus, because two bright frames would compete. */
const useShownFocus = (isFocused = false): boolean => !use(BehindCardContext) && isFocused

/** The focus has a heavy border only where it has no colour. */
function useBorder(isFocused: boolean, isHeavy = false): BoxStyle {
  const { border, heavyBorder } = useGlyphs()
  const hasColour = styleOf(borderLook(true), usePalette()).colour !== undefined
  return isHeavy || (isFocused && !hasColour) ? heavyBorder : border
}

/** One cell of the lower border, for a caption that continues it. */
export function useBorderLine(hasFocus: boolean): Span {
  const isFocused = useShownFocus(hasFocus)
  return span(useBorder(isFocused).bottom, borderLook(isFocused))
}

/** Lies over the upper border. */
function Heading({ title, note = '', position = '', isFocused = false }: PanelProps): ReactNode {
  const { measure, fitDomain } = useTypesetter()
  const width = useWidth()
  const left = addMargins(fitDomain(toRow(title, titleLook(isFocused)), width - 2))
  const parts = [note, position].filter(({ length }) => length > 0).map(text => toRow(text, QUIET))
  const choices = parts.length === 2 ? [joinRows(parts, span('  ')), ...parts] : parts
  const right = choices.map(addMargins).find(row => measure(left) + measure(row) < width)
  return (
    <Box position="absolute" top={-1} left={1} width={width} justifyContent="space-between">
      <Line>{left}</Line>
      {right !== undefined && <Line>{right}</Line>}
    </Box>
  )
}

/** The rows of a footer, for a panel with the available width. A list in the panel needs their number. */
export function useFooter(passages: readonly Passage[], maxRows = Number.POSITIVE_INFINITY): readonly Row[] {
  return cutRows(useTypesetter().layOut(passages, useWidth() - FOOTER_MARGINS), maxRows)
}

export const FOOTER_MARGINS = 2
