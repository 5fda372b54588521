import { isLightColour, measureContrast, parseHex } from '../../basics/luminance.ts'
import { THEMES } from '../../text/theme/themes.ts'
import type { ScreenCell } from '../cast/headless-screen.ts'

/** The colours of the terminal window, as `#rrggbb`. `paper`: the background. `ink`: the text. */
export type WindowColours = Readonly<Record<'paper' | 'ink' | 'border' | 'bar' | 'title', string>>

/** The borders are visible on white and on black pages. */
export const DARK_WINDOW: WindowColours = {
  paper: '#151a22',
  ink: '#d5dae3',
  border: '#56606f',
  bar: '#222935',
  title: '#9aa4b5',
}
export const LIGHT_WINDOW: WindowColours = {
  paper: '#ffffff',
  ink: '#1f242d',
  border: '#9aa4b5',
  bar: '#e9ecf1',
  title: '#56606f',
}

/** The light window in the header of a cast. Source: https://docs.asciinema.org/manual/asciicast/v2 */
export function createLightCastTheme(): Readonly<Record<'fg' | 'bg' | 'palette', string>> {
  const { ink, paper } = LIGHT_WINDOW
  return { fg: ink, bg: paper, palette: BASIC_COLOURS.map(colour => ensureContrast(colour, paper)).join(':') }
}

/** `paper`: `null` for the background of the window. */
export type CellColours = { readonly ink: string; readonly paper: string | null }

/** Returns the colours of a cell as `#rrggbb`. The ink is changed if its contrast to the paper is too low. */
export function getCellColours(cell: ScreenCell, window: WindowColours): CellColours {
  const { colour, background, isInverse, isDim } = cell
  const ownInk = colour === null ? window.ink : toHex(colour)
  const ownPaper = background === null ? null : toHex(background)
  const [ink, paper] = isInverse ? [ownPaper ?? window.paper, ownInk] : [ownInk, ownPaper]
  const visiblePaper = paper ?? window.paper
  const shownInk = isDim ? mixColours(ink, visiblePaper, 0.4) : ink
  return { ink: ensureContrast(shownInk, visiblePaper, mayBeFaint(cell) ? MIN_LINE_CONTRAST : MIN_CONTRAST), paper }
}

/** Lines, borders and the empty part of a meter are meant to be fainter than text. */
const mayBeFaint = ({ text, colour }: ScreenCell): boolean =>
  BOX_DRAWING.test(text) || Object.values(THEMES).some(({ faint }) => faint[256].colour === colour)

const BOX_DRAWING = /^[\u2500-\u257f]$/

/** `share`: the part of the second colour, from 0 to 1. */
export function mixColours(first: string, second: string, share: number): string {
  const [to, from] = [parseHex(second), parseHex(first)]
  return formatHex(from.map((part, index) => part + ((to[index] ?? 0) - part) * share))
}

/** The first 16 colours of the palette. Terminals let users choose them. These are easy to read on the window. */
const BASIC_COLOURS: readonly string[] = [
  '#3b4454',
  '#f0716f',
  '#7fcf83',
  '#e2c06c',
  '#79a8f5',
  '#d48be0',
  '#5fc9c9',
  '#c3c9d4',
  '#7b8698',
  '#ff8d87',
  '#9be39b',
  '#f5d98b',
  '#9cc0ff',
  '#e7a9f0',
  '#86e0e0',
  '#f4f6fa',
]

/** Converts a palette colour like xterm: a cube with six steps per side starts at 16, and greys start at 232. */
function toHex(colour: number | string): string {
  if (typeof colour === 'string') return colour
  const basicColour = BASIC_COLOURS[colour]
  if (basicColour !== undefined) return basicColour
  if (colour >= 232) return formatHex(Array.from({ length: 3 }, () => 8 + (colour - 232) * 10))
  const toIntensity = (step: number) => (step === 0 ? 0 : 55 + step * 40)
  const cubeIndex = colour - 16
  return formatHex([
    toIntensity(Math.floor(cubeIndex / 36)),
    toIntensity(Math.floor(cubeIndex / 6) % 6),
    toIntensity(cubeIndex % 6),
  ])
}

/** The minimum for small text. Source: https://www.w3.org/TR/WCAG21/#contrast-minimum */
const MIN_CONTRAST = 4.5
/** All themes have this contrast, so their lines keep their colours. */
const MIN_LINE_CONTRAST = 1.8

/** Makes the ink lighter or darker, but only as much as necessary. */
function ensureContrast(ink: string, paper: string, minContrast = MIN_CONTRAST): string {
  const target = isLightColour(paper) ? '#000000' : '#ffffff'
  for (let share = 0; share < 1; share += 0.1) {
    const candidate = mixColours(ink, target, share)
    if (measureContrast(candidate, paper) >= minContrast) return candidate
  }
  return target
}

const formatHex = (parts: readonly number[]): string =>
  `#${parts.map(part => Math.round(part).toString(16).padStart(2, '0')).join('')}`
