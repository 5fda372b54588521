import QuickLRU from 'quick-lru'
import { cutToWidth, splitGraphemes, takeCells, textWidth } from '../../basics/cells.ts'
import { visibleText } from '../../basics/visible-text.ts'
import { EMPTY_CELL, type ScreenCell, type ScreenRow } from '../cast/headless-screen.ts'
import type { Box } from '../picture/character-boxes.ts'
import { type CellColours, getCellColours, type WindowColours } from '../picture/palette.ts'
import { countInkShades, drawGlyph, type Glyph } from './draw-glyph.ts'
import type { FallbackFont } from './font.ts'
import { type Bitmap, paintTiles, type Tile } from './paint-tiles.ts'
import type { PictureLayout } from './picture-layout.ts'

/** `onMissingCharacter` is called each time that a placeholder is painted. */
export type PaintOptions = {
  readonly window: WindowColours
  readonly font: FallbackFont | undefined
  readonly onMissingCharacter: (character: string) => void
}

/** Paints a terminal window: completely for the first screen, and then only the cells that change. */
export class WindowPainter {
  readonly #layout: PictureLayout
  readonly #title: string
  readonly #window: WindowColours
  readonly #font: FallbackFont | undefined
  readonly #onMissingCharacter: (character: string) => void
  readonly #glyphs = new QuickLRU<string, Glyph>({ maxSize: MAX_CACHED })
  readonly #colours = new QuickLRU<string, CellColours>({ maxSize: MAX_CACHED })
  #painted: readonly ScreenRow[] | null = null

  constructor(layout: PictureLayout, title: string, { window, font, onMissingCharacter }: PaintOptions) {
    this.#window = window
    this.#font = font
    this.#layout = layout
    this.#title = title
    this.#onMissingCharacter = onMissingCharacter
  }

  paint(rows: readonly ScreenRow[]): Bitmap {
    const { screen, cell: size } = this.#layout
    const tiles = this.#painted === null ? this.#drawWindow() : []
    const columns = screen.width / size.width
    for (let row = 0; row < screen.height / size.height; row += 1) {
      const [cells, before] = [rows[row], this.#painted?.[row]]
      let isPainted = false
      for (let column = 0; cells !== before && column < columns; column += 1) {
        const cell = findVisibleCell(cells, column, columns)
        if (cell === null) continue
        // Blanks after a changed cell are painted too: long runs of one colour compress better.
        isPainted = cell !== findVisibleCell(before, column, columns) || (isPainted && cell.text === ' ')
        if (isPainted) tiles.push(this.#drawCell(cell, screen.x + column * size.width, screen.y + row * size.height))
      }
    }
    this.#painted = rows
    return paintTiles(tiles, countInkShades(size))
  }

  #drawCell(cell: ScreenCell, x: number, y: number, colours = this.#findColours(cell)): Tile {
    const { width, height } = this.#layout.cell
    const paper = colours.paper ?? this.#window.paper
    const glyph = cell.text === ' ' && !cell.isUnderlined ? null : this.#findGlyph(cell)
    return { x, y, width: cell.width * width, height, mask: glyph?.mask ?? null, ink: colours.ink, paper }
  }

  #findGlyph(cell: ScreenCell): Glyph {
    const key = [cell.width, cell.isBold, cell.isItalic, cell.isUnderlined, cell.text].join()
    const glyph = this.#glyphs.getOrInsertComputed(key, () => drawGlyph(cell, this.#layout.cell, this.#font))
    if (glyph.isMissing) this.#onMissingCharacter(cell.text)
    return glyph
  }

  #findColours(cell: ScreenCell): CellColours {
    const key = [cell.colour, cell.background, cell.isInverse, cell.isDim, cell.text].join()
    return this.#colours.getOrInsertComputed(key, () => getCellColours(cell, this.#window))
  }

  /** The corners are square: a GIF has no partly transparent pixels for round ones. */
  #drawWindow(): Tile[] {
    const { width, height, titleBarHeight, cell, screen } = this.#layout
    const border = Math.min(cell.stroke, screen.x, screen.y - titleBarHeight)
    const inside = { x: border, y: border, width: width - 2 * border, height: height - 2 * border }
    const frame = [fillTile({ x: 0, y: 0, width, height }, this.#window.border), fillTile(inside, this.#window.paper)]
    if (titleBarHeight === 0) return frame
    const columns = Math.floor(width / cell.width)
    const dots = takeCells(TITLE_DOTS, columns - 1)
    const title = cutToWidth(visibleText(this.#title), columns - 2 * (TITLE_DOTS.length + 1))
    return [
      ...frame,
      fillTile({ ...inside, height: titleBarHeight - border }, this.#window.bar),
      ...this.#drawInTitleBar(dots, Math.round(cell.width / 2), this.#window.border),
      ...this.#drawInTitleBar(title, Math.floor((width - textWidth(title) * cell.width) / 2), this.#window.title),
    ]
  }

  #drawInTitleBar(text: string, left: number, ink: string): readonly Tile[] {
    const { titleBarHeight, cell } = this.#layout
    const y = Math.round((titleBarHeight - cell.height) / 2)
    return Array.from(splitGraphemes(text), ({ segment, index }) => {
      const character: ScreenCell = { ...EMPTY_CELL, text: segment, width: textWidth(segment) > 1 ? 2 : 1 }
      const x = left + textWidth(text.slice(0, index)) * cell.width
      return this.#drawCell(character, x, y, { ink, paper: this.#window.bar })
    })
  }
}

const TITLE_DOTS = ' ● ● ●'

const fillTile = (box: Box, paper: string): Tile => ({ ...box, mask: null, ink: paper, paper })

/** Returns null for the second cell of a wide character. Half of a wide character alone is empty, as after a resize. */
function findVisibleCell(cells: ScreenRow | undefined, column: number, columns: number): ScreenCell | null {
  if (cells?.[column - 1]?.width === 2) return null
  const cell = cells?.[column] ?? EMPTY_CELL
  const isWhole = cell.width === 1 || (cell.width === 2 && column + 1 < columns)
  return isWhole ? cell : EMPTY_CELL
}

/** A cast can have millions of colours and of combined characters. */
const MAX_CACHED = 10_000
