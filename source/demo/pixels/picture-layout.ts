import type { TerminalSize } from '../../dashboard/state/terminal-size.ts'
import type { Box, CellSize } from '../picture/character-boxes.ts'

/** The settings of a GIF or a PNG, in pixels. Null: not set. `width` and `height` include the padding, as in VHS. */
export type PixelSettings = {
  readonly width: number | null
  readonly height: number | null
  readonly fontSize: number | null
  readonly padding: number | null
  readonly hasTitleBar: boolean
}

export const DEFAULT_PIXEL_SETTINGS: PixelSettings = {
  width: null,
  height: null,
  fontSize: null,
  padding: null,
  hasTitleBar: true,
}

/** `screen`: the place of the terminal. `titleBarHeight`: 0 without a title bar. */
export type PictureLayout = {
  readonly width: number
  readonly height: number
  readonly cell: CellSize
  readonly screen: Box
  readonly titleBarHeight: number
}

/** Puts the terminal in the middle of the picture. The picture grows if the terminal does not fit. */
export function layOutPicture({ columns, rows }: TerminalSize, settings: PixelSettings): PictureLayout {
  const { cell, padding, titleBarHeight } = measureParts({
    ...settings,
    fontSize: settings.fontSize ?? findDefaultFontSize({ columns, rows }),
  })
  const [screenWidth, screenHeight] = [columns * cell.width, rows * cell.height]
  const width = Math.max(settings.width ?? 0, screenWidth + 2 * padding)
  const height = Math.max(settings.height ?? 0, titleBarHeight + screenHeight + 2 * padding)
  const x = Math.floor((width - screenWidth) / 2)
  const y = Math.floor((titleBarHeight + height - screenHeight) / 2)
  return { width, height, cell, titleBarHeight, screen: { x, y, width: screenWidth, height: screenHeight } }
}

type WithFontSize = PixelSettings & { readonly fontSize: number }

/** Returns how many cells fit in the picture. Null for a direction in which the size of the picture is not set. */
export function countCells(settings: WithFontSize): { readonly columns: number | null; readonly rows: number | null } {
  const { width, height } = settings
  const { cell, padding, titleBarHeight } = measureParts(settings)
  return {
    columns: width === null ? null : Math.floor((width - 2 * padding) / cell.width),
    rows: height === null ? null : Math.floor((height - titleBarHeight - 2 * padding) / cell.height),
  }
}

/** Without a font size in the settings, returns the largest one up to the default with which this terminal fits. */
export function chooseFontSize(settings: PixelSettings, terminal: TerminalSize): number {
  const fits = (fontSize: number) => {
    const { columns, rows } = countCells({ ...settings, fontSize })
    return (columns ?? terminal.columns) >= terminal.columns && (rows ?? terminal.rows) >= terminal.rows
  }
  return (
    settings.fontSize ??
    FONT_SIZES.findLast(size => size <= findDefaultFontSize(terminal) && fits(size)) ??
    FONT_SIZES[0]
  )
}

/** Each gives a cell with a width of whole pixels, without stretched letters. */
const FONT_SIZES = [12, 14, 16, 18, 20, 22, 26, 32] as const

/**
 * A page shows a picture at most about 850 points wide, and a dense display has two pixels for each. More pixels would
 * only make the file larger.
 */
const findDefaultFontSize = ({ columns }: TerminalSize): number => (columns <= 100 ? 26 : 22)

function measureParts({ fontSize, padding, hasTitleBar }: WithFontSize) {
  const distanceTo = (size: number) => Math.abs(size - fontSize)
  const nearest = FONT_SIZES.reduce((best, size) => (distanceTo(size) < distanceTo(best) ? size : best))
  const width = Math.round(nearest * 0.6)
  const cell: CellSize = { width, height: Math.round((width * 17) / 8), stroke: Math.round(width / 8) }
  return {
    cell,
    padding: padding ?? Math.round(width * 1.5),
    titleBarHeight: hasTitleBar ? Math.round(cell.height * 1.75) : 0,
  }
}
