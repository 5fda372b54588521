import chalk from 'chalk'
import type { BoxProps } from 'ink'
import { memoize } from '../../basics/memoize.ts'
import type { BoxStyle } from '../../text/theme/glyphs.ts'
import { type Look, type Palette, styleOf } from '../../text/theme/theme.ts'

// chalk would reduce Ink's colours to those that it detects for standard output. The theme has already chosen them for
// the terminal of this frame, which can also be a cast or a picture.
// This works only if Ink uses the same copy of chalk, so package.json must have Ink's version.
chalk.level = 2

/** The props that give a `<Box>` a border of these characters with this look. */
export function toBorderProps(border: BoxStyle, look: Look, palette: Palette): BoxProps {
  const { colour, bold = false, dim = false } = styleOf(look, palette)
  const borderStyle = bold ? embolden(border) : border
  return { borderStyle, ...(colour !== undefined && { borderColor: nameColour(colour) }), borderDimColor: dim }
}

/** Ink has no prop for a bold border. */
const embolden = memoize(
  (border: BoxStyle) =>
    Object.fromEntries(Object.entries(border).map(([part, glyph]) => [part, chalk.bold(glyph)])) as BoxStyle,
)

/** The first 16 colours have short codes, which terminals without the others understand. */
const nameColour = (index: number): string => FIRST_COLOURS[index] ?? `ansi256(${index})`

const NORMAL_COLOURS = ['black', 'red', 'green', 'yellow', 'blue', 'magenta', 'cyan', 'white']
const FIRST_COLOURS = [...NORMAL_COLOURS, ...NORMAL_COLOURS.map(name => `${name}Bright`)]
