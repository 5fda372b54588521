import { parseHex } from '../../basics/luminance.ts'
import type { Box } from '../picture/character-boxes.ts'
import { mixColours } from '../picture/palette.ts'

/** A rectangle in two colours, as `#rrggbb`. `mask`: as in a glyph; null for plain paper. */
export type Tile = Box & { readonly mask: Uint8Array | null; readonly ink: string; readonly paper: string }

/**
 * A part of a picture with at most 256 colours. `pixels`: an index in `palette` for each, row by row. `palette`: red,
 * green and blue of each colour. Pixels outside of all tiles have the index `UNPAINTED`.
 */
export type Bitmap = Box & { readonly pixels: Uint8Array; readonly palette: readonly (readonly number[])[] }

export const UNPAINTED = 0

const EMPTY_BITMAP: Bitmap = {
  x: 0,
  y: 0,
  width: 1,
  height: 1,
  pixels: Uint8Array.of(UNPAINTED),
  palette: [[0, 0, 0]],
}

/** Paints the smallest rectangle that contains the tiles. Later tiles cover earlier ones. `fullInk`: of their masks. */
export function paintTiles(tiles: readonly Tile[], fullInk: number): Bitmap {
  const area = tiles.reduce<Box>(uniteBoxes, tiles[0] ?? EMPTY_BITMAP)
  const pixels = new Uint8Array(area.width * area.height)
  const palette = createPalette(tiles, fullInk)
  for (const { x, y, width, height, mask, ink, paper } of tiles) {
    const shades = palette.findShades(mask === null ? paper : ink, paper)
    for (let row = 0; row < height; row += 1) {
      const start = (y - area.y + row) * area.width + x - area.x
      if (mask === null) pixels.fill(shades[0] ?? 0, start, start + width)
      else for (let at = 0; at < width; at += 1) pixels[start + at] = shades[mask[row * width + at] ?? 0] ?? 0
    }
  }
  return { x: area.x, y: area.y, width: area.width, height: area.height, pixels, palette: palette.colours }
}

function uniteBoxes(one: Box, other: Box): Box {
  const [x, y] = [Math.min(one.x, other.x), Math.min(one.y, other.y)]
  const right = Math.max(one.x + one.width, other.x + other.width)
  const bottom = Math.max(one.y + one.height, other.y + other.height)
  return { x, y, width: right - x, height: bottom - y }
}

type Palette = {
  readonly colours: Bitmap['palette']
  /** Returns the index for each share of ink, from none to full. */
  readonly findShades: (ink: string, paper: string) => Uint8Array
}

/**
 * The pure colours of the tiles come first, and the shades between them fill the rest. After that, a colour gets the
 * nearest one. With too many pure colours, as in a gradient, an even grid of colours replaces all but the most used.
 */
function createPalette(tiles: readonly Tile[], fullInk: number): Palette {
  const colours: (readonly number[])[] = [...EMPTY_BITMAP.palette]
  const indexByColour = new Map<string, number>()
  const shadesByPair = new Map<string, Uint8Array>()
  const findIndex = (colour: string): number =>
    indexByColour.getOrInsertComputed(colour, () =>
      colours.length < MAX_COLOURS ? colours.push(parseHex(colour)) - 1 : findNearest(colours, parseHex(colour)),
    )
  const pure = listPureColours(tiles)
  if (pure.length >= MAX_COLOURS) colours.push(...COLOUR_GRID)
  for (const colour of pure) findIndex(colour)
  return {
    colours,
    findShades: (ink, paper) =>
      shadesByPair.getOrInsertComputed(ink + paper, () =>
        Uint8Array.from({ length: fullInk + 1 }, (_, share) => findIndex(mixColours(paper, ink, share / fullInk))),
      ),
  }
}

/** The colours of the largest areas come first. */
function listPureColours(tiles: readonly Tile[]): readonly string[] {
  const areas = new Map<string, number>()
  for (const { mask, ink, paper, width, height } of tiles) {
    for (const colour of mask === null ? [paper] : [paper, ink])
      areas.set(colour, (areas.get(colour) ?? 0) + width * height)
  }
  return [...areas].sort(([, one], [, other]) => other - one).map(([colour]) => colour)
}

const MAX_COLOURS = 256

const STEPS = [0, 51, 102, 153, 204, 255]
const COLOUR_GRID = STEPS.flatMap(red => STEPS.flatMap(green => STEPS.map(blue => [red, green, blue])))

function findNearest(colours: Bitmap['palette'], [red = 0, green = 0, blue = 0]: readonly number[]): number {
  const distances = colours.map(([r = 0, g = 0, b = 0]) => (r - red) ** 2 + (g - green) ** 2 + (b - blue) ** 2)
  distances[UNPAINTED] = Number.POSITIVE_INFINITY
  return distances.indexOf(Math.min(...distances))
}
