import type { ScreenCell } from '../cast/headless-screen.ts'
import type { Box } from '../picture/character-boxes.ts'
import { getCellColours, type WindowColours } from '../picture/palette.ts'
import { type CharacterDrawing, drawCharacter } from './draw-character.ts'
import { CELL_HEIGHT, CELL_WIDTH, escapeXml, formatNumber, formatPoint, ROW_TOP } from './svg-markup.ts'

/**
 * An SVG element of a row. `paper`: the background of cells, below everything else. `ink`: text, lines and shapes.
 * Equal pieces have equal markup.
 */
export type RowPiece = { readonly layer: 'paper' | 'ink'; readonly markup: string }

/** Returns a class attribute for these CSS declarations, or `''` for the default ones. */
export type GetClassAttribute = (declarations: string) => string

/** Draws one row. The baseline of the text has the y coordinate 0. */
export function drawRow(
  cells: readonly ScreenCell[],
  getClass: GetClassAttribute,
  window: WindowColours,
): readonly RowPiece[] {
  const placedCells = cells.flatMap((cell, column) =>
    cell.width === 0 ? [] : [placeCell(cell, column, getClass, window)],
  )
  return [
    ...drawBackgrounds(placedCells).map(markup => ({ layer: 'paper', markup }) as const),
    ...[drawShapes, drawUnderlines, drawTexts].flatMap(draw =>
      draw(placedCells).map(markup => ({ layer: 'ink', markup }) as const),
    ),
  ]
}

type PlacedCell = {
  readonly column: number
  readonly width: number
  readonly text: string
  readonly drawing: CharacterDrawing | null
  readonly isUnderlined: boolean
  /** The class attributes of the background, the letter, and the shape that replaces the letter. */
  readonly paper: string | null
  readonly letter: string
  readonly shape: string
}

function placeCell(cell: ScreenCell, column: number, getClass: GetClassAttribute, window: WindowColours): PlacedCell {
  const { ink, paper } = getCellColours(cell, window)
  const drawing = drawCharacter(cell.text)
  const weight = `${cell.isBold ? ';font-weight:700' : ''}${cell.isItalic ? ';font-style:italic' : ''}`
  return {
    column,
    width: cell.width,
    text: cell.text,
    drawing,
    isUnderlined: cell.isUnderlined,
    paper: paper === null ? null : getClass(`fill:${paper}`),
    letter: cell.text === ' ' || drawing !== null ? '' : getClass(`fill:${ink}${weight}`),
    shape: getClass(`fill:${ink}`),
  }
}

function drawBackgrounds(cells: readonly PlacedCell[]): readonly string[] {
  return findRuns(cells, ({ paper }) => paper).map(run =>
    drawPath(run.key, formatBoxPath(createBox(run.cells, ROW_TOP, CELL_HEIGHT))),
  )
}

function drawUnderlines(cells: readonly PlacedCell[]): readonly string[] {
  const runs = findRuns(cells, ({ isUnderlined, shape }) => (isUnderlined ? shape : null))
  return runs.map(run => drawPath(run.key, formatBoxPath(createBox(run.cells, 2, 1))))
}

function drawShapes(cells: readonly PlacedCell[]): readonly string[] {
  return findRuns(cells, ({ drawing, shape }) => (drawing === null ? null : shape)).map(run => {
    const boxes = run.cells.flatMap(({ column, drawing }) =>
      (drawing?.boxes ?? []).map(box => ({ ...box, x: box.x + column * CELL_WIDTH })),
    )
    const outlines = run.cells.map(({ column, drawing }) => drawing?.outline?.(column * CELL_WIDTH) ?? '')
    return drawPath(run.key, [...joinBoxes(boxes).map(formatBoxPath), ...outlines].join(''))
  })
}

function drawTexts(cells: readonly PlacedCell[]): readonly string[] {
  const letters = cells.filter(({ text, drawing }) => text !== ' ' && drawing === null)
  return joinLetters(letters).map(drawText)
}

/** Groups adjacent cells with the same key. Cells with the key `null` are left out. */
function findRuns(cells: readonly PlacedCell[], getKey: (cell: PlacedCell) => string | null) {
  const runs: { readonly key: string; readonly cells: PlacedCell[] }[] = []
  for (const cell of cells) {
    const key = getKey(cell)
    const last = runs.at(-1)
    if (key === null) continue
    if (last !== undefined && last.key === key && getEnd(last.cells.at(-1)) === cell.column) last.cells.push(cell)
    else runs.push({ key, cells: [cell] })
  }
  return runs
}

const getEnd = (cell: PlacedCell | undefined): number => (cell === undefined ? -1 : cell.column + cell.width)

/** `cells`: adjacent ones, from left to right. */
function createBox(cells: readonly PlacedCell[], y: number, height: number): Box {
  const from = cells[0]?.column ?? 0
  return { x: from * CELL_WIDTH, y, width: (getEnd(cells.at(-1)) - from) * CELL_WIDTH, height }
}

/** Joins boxes that continue each other horizontally. */
function joinBoxes(boxes: readonly Box[]): readonly Box[] {
  const joined: Box[] = []
  for (const box of boxes) {
    const index = joined.findIndex(
      ({ x, y, width, height }) => y === box.y && height === box.height && x + width === box.x,
    )
    const previous = joined[index]
    if (previous === undefined) joined.push(box)
    else joined[index] = { ...previous, width: previous.width + box.width }
  }
  return joined
}

const formatBoxPath = ({ x, y, width, height }: Box): string =>
  `M${formatPoint(x, y)}h${formatNumber(width)}v${formatNumber(height)}h${formatNumber(-width)}z`

const drawPath = (key: string, d: string): string => `<path${key} d="${d}"/>`

type Text = { readonly key: string; readonly column: number; readonly width: number; readonly text: string }

/**
 * Joins letters of the same style, if at most one space is between them. Letters that a font may lack stay alone: a
 * replacement from another font can have a different width, and letters of a right-to-left script would reorder their
 * neighbours.
 */
function joinLetters(letters: readonly PlacedCell[]): readonly Text[] {
  const texts: Text[] = []
  for (const { letter, column, width, text } of letters) {
    const last = texts.at(-1)
    const gap = last === undefined ? 0 : column - last.column - last.width
    if (last !== undefined && last.key === letter && gap <= 1 && isCommon(text) && isCommon(last.text)) {
      texts[texts.length - 1] = { ...last, width: last.width + gap + width, text: last.text + ' '.repeat(gap) + text }
    } else texts.push({ key: letter, column, width, text })
  }
  return texts
}

/** The letters, punctuation and arrows of WGL4, which most fonts have had for thirty years. */
const COMMON_CHARACTERS =
  /^[\u0020-\u007e\u00a1-\u00ac\u00ae-\u017f\u2013\u2014\u2018-\u201d\u2020-\u2022\u2026\u2039\u203a\u2190-\u2193\u221a\u2260\u2264\u2265]*$/
const isCommon = (text: string): boolean => COMMON_CHARACTERS.test(text)

/**
 * Sets the width of the text, because fonts differ. One or two common letters do not need it. Letters that a font may
 * lack are also stretched to the width of their cells.
 */
function drawText({ key, column, width, text }: Text): string {
  const widthPx = width * CELL_WIDTH
  const textLength = isCommon(text)
    ? width > 2
      ? ` textLength="${widthPx}"`
      : ''
    : ` textLength="${widthPx}" lengthAdjust="spacingAndGlyphs"`
  return `<text${key} x="${column * CELL_WIDTH}"${textLength}>${escapeXml(text)}</text>`
}
