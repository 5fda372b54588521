import { type Box, type CellSize, findCharacterBoxes } from '../picture/character-boxes.ts'
import { CELL_HEIGHT, CELL_WIDTH, formatNumber, formatPoint, ROW_BOTTOM, ROW_TOP } from './svg-markup.ts'

/** The shapes that replace a character. */
export type CharacterDrawing = {
  readonly boxes: readonly Box[]
  /** Returns an SVG path for a cell that starts at `left`. Only for shapes that are not made of boxes. */
  readonly outline: ((left: number) => string) | null
}

/**
 * Draws lines, blocks, dots and some symbols as shapes. Returns `null` for all other characters. Coordinates are
 * relative to the baseline of the text.
 */
export function drawCharacter(character: string): CharacterDrawing | null {
  const found = findCharacterBoxes(character, CELL)
  if (found === null) {
    const outline = OUTLINES[character]
    return outline === undefined ? null : { boxes: [], outline }
  }
  const gap = BARS.test(character) ? 1 : 0
  const boxes = found.map(box => ({ ...box, y: ROW_TOP + box.y + gap, height: box.height - 2 * gap }))
  return { boxes, outline: null }
}

const CELL: CellSize = { width: CELL_WIDTH, height: CELL_HEIGHT, stroke: 1 }

/** Blocks of full height are slightly lower than the row, because bars in adjacent rows would otherwise form one area. */
const BARS = /[\u2588-\u2590\u2595]/

const MIDDLE_X = CELL_WIDTH / 2
const MIDDLE_Y = (ROW_TOP + ROW_BOTTOM) / 2

/** These symbols differ between fonts more than letters do. */
const OUTLINES: Readonly<Record<string, (left: number) => string>> = {
  '●': left => drawCircle(left, 3.2, 1),
  // The inner circle has the opposite direction, so that it becomes a hole.
  '○': left => drawCircle(left, 3.2, 1) + drawCircle(left, 2.1, 0),
  '◐': left => `${drawCircle(left, 3.2, 1)}M${formatPoint(left + MIDDLE_X, MIDDLE_Y + 2.1)}a2.1 2.1 0 0 0 0-4.2z`,
  '◆': left => `M${formatPoint(left + MIDDLE_X, MIDDLE_Y - 4)}l4 4-4 4-4-4z`,
  '■': left => `M${formatPoint(left + MIDDLE_X - 3, MIDDLE_Y - 3)}h6v6h-6z`,
  '★': left =>
    `M${formatPoint(left + MIDDLE_X, MIDDLE_Y - 4.4)}l1.1 3h3.1l-2.4 2 .9 3.1-2.7-1.8-2.7 1.8 .9-3.1-2.4-2h3.1z`,
  '✗': left =>
    `M${formatPoint(left + MIDDLE_X, MIDDLE_Y - 1.2)}l2.4-2.4 1.2 1.2-2.4 2.4 2.4 2.4-1.2 1.2-2.4-2.4-2.4 2.4-1.2-1.2 2.4-2.4-2.4-2.4 1.2-1.2z`,
  '▸': left => `M${formatPoint(left + MIDDLE_X - 2, MIDDLE_Y - 2.5)}l4.5 2.5-4.5 2.5z`,
  '▾': left => `M${formatPoint(left + MIDDLE_X - 2.5, MIDDLE_Y - 2)}h5l-2.5 4.5z`,
  '▲': left => `M${formatPoint(left + MIDDLE_X, MIDDLE_Y - 3.5)}l3.7 6.5h-7.4z`,
}

function drawCircle(left: number, radius: number, sweep: 0 | 1): string {
  const drawHalf = (width: number) =>
    `a${formatNumber(radius)} ${formatNumber(radius)} 0 1 ${sweep} ${formatNumber(width)} 0`
  return `M${formatPoint(left + MIDDLE_X - radius, MIDDLE_Y)}${drawHalf(2 * radius)}${drawHalf(-2 * radius)}z`
}
