import { lazy } from '../../basics/memoize.ts'
import type { ScreenCell } from '../cast/headless-screen.ts'
import { type Box, type CellSize, findCharacterBoxes } from '../picture/character-boxes.ts'
import { ADVANCE, type FallbackFont, fillPolygons, type Point, type Polygons, toPolygons, X_HEIGHT } from './font.ts'
import { readFont } from './read-font.ts'

/**
 * The pixels of a character in its one or two cells. `mask`: the share of ink in each pixel, row by row, from 0 to
 * `countInkShades`. `isMissing`: the mask is a placeholder.
 */
export type Glyph = { readonly mask: Uint8Array; readonly isMissing: boolean }

/** The number of shades of ink, up to the full one. Each makes a GIF larger, and large letters need few. */
export const countInkShades = ({ width }: CellSize): number => (width < 13 ? 5 : 2)

/** Draws the character of a cell. A character that both fonts lack becomes an empty box. */
export function drawGlyph(cell: ScreenCell, size: CellSize, fallback?: FallbackFont): Glyph {
  const width = Math.max(1, cell.width) * size.width
  const mask = new Uint8Array(width * size.height)
  const fullInk = countInkShades(size)
  const shape = findCharacterBoxes(cell.text, size)
  const bundled = shape === null ? findPolygons(cell) : []
  const polygons = bundled === null ? placeFallback(fallback, cell, size) : placePolygons(bundled, cell, size)
  if (polygons !== null) mask.set(fillPolygons(polygons, width, size.height).map(share => Math.round(share * fullInk)))
  const boxes = polygons === null ? createPlaceholder(width, size) : (shape ?? [])
  const underline = { x: 0, y: findBaseline(size) + size.stroke, width, height: size.stroke }
  for (const box of cell.isUnderlined ? [...boxes, underline] : boxes) fillBox(mask, width, box, fullInk)
  return { mask, isMissing: polygons === null }
}

const loadFont = lazy(readFont)

/** Returns the outlines of a character and its combining marks; null if the font lacks one of them. */
function findPolygons({ text, isBold }: ScreenCell): Polygons | null {
  const { regular, bold } = loadFont()
  const parts = Array.from(toDrawnText(text))
  const outlines = parts.map(part => (isBold ? bold[part] : undefined) ?? regular[part])
  return outlines.every(outline => outline !== undefined) ? outlines.flatMap(toPolygons) : null
}

const toDrawnText = (text: string): string => text.normalize('NFC').replace(INVISIBLE, '')

/** Spaces, joiners, and the selectors for the style of an emoji. */
const INVISIBLE = /[\s\p{Default_Ignorable_Code_Point}]/gu

/** Converts the units of the font to pixels of the cell. */
function placePolygons(polygons: Polygons, { text, width, isItalic }: ScreenCell, size: CellSize): Polygons {
  const scale = size.width / ADVANCE
  const left = width === 2 ? size.width / 2 : 0
  const mapPoints = (place: (point: Point) => Point) => polygons.map(points => points.map(place))
  if (SYMBOLS.test(text)) {
    const symbolScale = scale * (text === '★' ? STAR_SCALE : SYMBOL_SCALE)
    const heights = polygons.flat().map(([, y]) => y)
    const middle = (Math.min(...heights) + Math.max(...heights)) / 2
    return mapPoints(([x, y]) => [
      left + size.width / 2 + (x - ADVANCE / 2) * symbolScale,
      size.height / 2 + (y - middle) * symbolScale,
    ])
  }
  // Letters are sharp if the baseline and the top of the small letters are on the edges of pixels.
  const verticalScale = Math.round(X_HEIGHT * scale) / X_HEIGHT
  const slant = isItalic ? ITALIC_SLANT : 0
  return mapPoints(([x, y]) => [
    left + (x - (y + X_HEIGHT / 2) * slant) * scale,
    findBaseline(size) + y * verticalScale,
  ])
}

/** Dots, squares and the like stand on the lines of the slots, so they have the same middle. */
const SYMBOLS = /^[■-◯★✗]$/
/** The font's symbols are as wide as the cell. Slightly smaller ones do not touch each other in a meter. */
const SYMBOL_SCALE = 0.86
/** The font's star, which marks the leader, is too small. */
const STAR_SCALE = 1.15
const ITALIC_SLANT = 0.18

/** Centres a character of the user's font in its cells, and shrinks it to fit. Null if that font lacks it. */
function placeFallback(font: FallbackFont | undefined, cell: ScreenCell, size: CellSize): Polygons | null {
  const shape = font?.findShape(toDrawnText(cell.text))
  if (!shape) return null
  const slant = cell.isItalic ? ITALIC_SLANT : 0
  const polygons = shape.polygons.map(points =>
    points.map(([x, y]): Point => [x - shape.advance / 2 - (y + X_HEIGHT / 2) * slant, y]),
  )
  const [middle, baseline] = [(Math.max(1, cell.width) * size.width) / 2, findBaseline(size)]
  const spread = cell.isBold && !shape.isBold ? size.width * BOLD_SPREAD : 0
  let scaleX = (size.width / ADVANCE) * (cell.width === 2 ? WIDE_SCALE : 1)
  let scaleY = scaleX
  for (const [x, y] of polygons.flat()) {
    scaleX = Math.min(scaleX, (middle - spread) / Math.abs(x))
    scaleY = Math.min(scaleY, (y < 0 ? baseline : size.height - baseline) / Math.abs(y))
  }
  return (spread === 0 ? [0] : [-spread, 0, spread]).flatMap(shift =>
    polygons.map(points => points.map(([x, y]): Point => [middle + shift + x * scaleX, baseline + y * scaleY])),
  )
}

/** Two cells are wider than the font size. Without this, the gaps between wide letters look like spaces. */
const WIDE_SCALE = 1.1
/** A regular letter becomes bold with a copy on each side, at this fraction of a cell. */
const BOLD_SPREAD = 0.025

const findBaseline = ({ height }: CellSize): number => Math.round(height * 0.76)

function createPlaceholder(cellsWidth: number, size: CellSize): readonly Box[] {
  const { stroke } = size
  const [x, y] = [stroke, Math.round(size.height * 0.15)]
  const [width, height] = [cellsWidth - 2 * x, size.height - 2 * y]
  return [
    { x, y, width, height: stroke },
    { x, y: y + height - stroke, width, height: stroke },
    { x, y, width: stroke, height },
    { x: x + width - stroke, y, width: stroke, height },
  ]
}

/** Rounds the edges to whole pixels, so that boxes of adjacent cells meet. */
function fillBox(mask: Uint8Array, maskWidth: number, { x, y, width, height }: Box, ink: number): void {
  const right = Math.round(x + width)
  const left = Math.min(Math.round(x), right - 1)
  for (let row = Math.round(y); row < Math.round(y + height); row += 1)
    mask.fill(ink, row * maskWidth + left, row * maskWidth + right)
}
