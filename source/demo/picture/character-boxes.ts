export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number }

/** The size of a character cell, and the thickness of a light line. All are whole pixels. */
export type CellSize = { readonly width: number; readonly height: number; readonly stroke: number }

/**
 * Builds lines, blocks and Braille dots from boxes, because those of fonts can leave gaps between cells. Returns `null`
 * for all other characters. The boxes are relative to the top left corner of the cell.
 */
export function findCharacterBoxes(character: string, cell: CellSize): readonly Box[] | null {
  const code = character.codePointAt(0) ?? 0
  if (character.length !== 1 || code < 0x2500) return null
  const shade = '░▒▓'.indexOf(character)
  if (shade >= 0) return createShade(shade, cell)
  if (code < 0x2580) return createLines(character, code - 0x2500, cell)
  if (code < 0x25a0) return createBlocks(code, cell)
  return code >= 0x2800 && code < 0x2900 ? createBrailleDots(code, cell) : null
}

/**
 * The arms of each character from U+2500 on, as four digits: left, right, up and down. 0: none, 1: light, 2: heavy, 3:
 * double. Dashed, round and diagonal characters have `0000`. Source: their names in Unicode.
 */
const ARMS =
  '1100220000110022000000000000000000000000000000000101020101020202' +
  '1001200110022002011002100120022010102010102020200111021101210112' +
  '0122022102120222101120111021101210222021201220221101210112012201' +
  '1102210212022202111021101210221011202120122022201111211112112211' +
  '1121111211222121122121121212222122122122122222220000000000000000' +
  '3300003303010103030330011003300303100130033030101030303003110133' +
  '0333301110333033330111033303331011303330331111333333000000000000' +
  '0000000000000000100000100100000120000020020000021200001221000021'

function createLines(character: string, index: number, cell: CellSize): readonly Box[] | null {
  const arms = ROUND_CORNERS[character] ?? ARMS.slice(index * 4, index * 4 + 4)
  if (arms !== '0000') return createArms(arms, cell)
  const dashes = DASHES[character]
  return dashes === undefined ? null : createDashes(dashes, cell)
}

/** Drawn as square corners, because the difference is hardly visible at this size. */
const ROUND_CORNERS: Readonly<Record<string, string>> = { '╭': '0101', '╮': '1001', '╯': '1010', '╰': '0110' }

/** The position and thickness of a line, measured across its direction. `at` is a whole pixel. */
type Stroke = { readonly at: number; readonly thick: number }

const LIGHT = 1
const HEAVY = 2
const DOUBLE = 3

function createArms(arms: string, { width, height, stroke }: CellSize): readonly Box[] {
  const [left = 0, right = 0, up = 0, down = 0] = Array.from(arms, Number)
  // An arm ends at the far edge of the line that it meets. Without such a line, it ends as at a light one.
  const horizontal = measureExtent(createStrokes(Math.max(left, right, LIGHT), height / 2, stroke))
  const vertical = measureExtent(createStrokes(Math.max(up, down, LIGHT), width / 2, stroke))
  const createRows = (weight: number, from: number, to: number) =>
    createStrokes(weight, height / 2, stroke).map(toRow(from, to))
  const createColumns = (weight: number, from: number, to: number) =>
    createStrokes(weight, width / 2, stroke).map(toColumn(from, to))
  return [
    ...(left === right
      ? createRows(left, 0, width)
      : [...createRows(left, 0, vertical.to), ...createRows(right, vertical.from, width)]),
    ...(up === down
      ? createColumns(up, 0, height)
      : [...createColumns(up, 0, horizontal.to), ...createColumns(down, horizontal.from, height)]),
  ]
}

function createStrokes(weight: number, middle: number, light: number): readonly Stroke[] {
  switch (weight) {
    case LIGHT:
    case HEAVY:
      return [createStroke(middle, weight * light)]
    case DOUBLE:
      return [createStroke(middle - 1.5 * light, light), createStroke(middle + 1.5 * light, light)]
    default:
      return []
  }
}

const createStroke = (middle: number, thick: number): Stroke => ({ at: Math.round(middle - thick / 2), thick })

function measureExtent(strokes: readonly Stroke[]): { readonly from: number; readonly to: number } {
  return { from: Math.min(...strokes.map(({ at }) => at)), to: Math.max(...strokes.map(({ at, thick }) => at + thick)) }
}

const toRow =
  (from: number, to: number) =>
  ({ at, thick }: Stroke): Box => ({ x: from, y: at, width: to - from, height: thick })

const toColumn =
  (from: number, to: number) =>
  ({ at, thick }: Stroke): Box => ({ x: at, y: from, width: thick, height: to - from })

type Dashes = { readonly count: number; readonly weight: number; readonly isHorizontal: boolean }

const DASHES: Readonly<Record<string, Dashes>> = Object.fromEntries(
  ['┄┅┆┇', '┈┉┊┋', '╌╍╎╏'].flatMap((characters, index) =>
    Array.from(characters, (character, position) => [
      character,
      { count: [3, 4, 2][index] ?? 3, weight: position % 2 === 0 ? LIGHT : HEAVY, isHorizontal: position < 2 },
    ]),
  ),
)

function createDashes({ count, weight, isHorizontal }: Dashes, { width, height, stroke }: CellSize): readonly Box[] {
  const step = (isHorizontal ? width : height) / count
  const line = createStroke((isHorizontal ? height : width) / 2, weight * stroke)
  return Array.from({ length: count }, (_, index) => {
    const from = (index + 0.2) * step
    return (isHorizontal ? toRow : toColumn)(from, from + step * 0.6)(line)
  })
}

function createBlocks(code: number, cell: CellSize): readonly Box[] {
  if (code === 0x2580) return [createBlock(cell, 0, 0, 8, 4)]
  if (code < 0x2588) return [createBlock(cell, 0, 8 - (code - 0x2580), 8, code - 0x2580)]
  if (code <= 0x258f) return [createBlock(cell, 0, 0, 0x2590 - code, 8)]
  if (code === 0x2590) return [createBlock(cell, 4, 0, 4, 8)]
  if (code === 0x2594) return [createBlock(cell, 0, 0, 8, 1)]
  if (code === 0x2595) return [createBlock(cell, 7, 0, 1, 8)]
  return Array.from(QUADRANTS[code - 0x2596] ?? '', quarter =>
    createBlock(cell, quarter === '1' || quarter === '3' ? 4 : 0, quarter < '2' ? 0 : 4, 4, 4),
  )
}

/** Rows of dots, of which every second is shifted. `darkness`: from 0 to 2. */
const createShade = (darkness: number, cell: CellSize): readonly Box[] =>
  [0, 2, 4, 6].flatMap(y => [0, 4].map(x => createBlock(cell, x + (y % 4), y, 2, 1 + darkness / 2)))

/** The filled quarters of the characters from U+2596 on. 0 and 1 are the upper ones, 2 and 3 the lower ones. */
const QUADRANTS = ['2', '3', '0', '023', '03', '012', '013', '1', '12', '123']

/** The numbers are in eighths of the cell. */
const createBlock = (cell: CellSize, x: number, y: number, width: number, height: number): Box => ({
  x: (x * cell.width) / 8,
  y: (y * cell.height) / 8,
  width: (width * cell.width) / 8,
  height: (height * cell.height) / 8,
})

/** The positions of the dots, from the lowest bit to the highest. Source: the Unicode standard, Braille Patterns. */
const BRAILLE_DOTS: readonly (readonly [row: number, column: number])[] = [
  [0, 0],
  [1, 0],
  [2, 0],
  [0, 1],
  [1, 1],
  [2, 1],
  [3, 0],
  [3, 1],
]

function createBrailleDots(code: number, { width, height }: CellSize): readonly Box[] {
  const size = Math.round(width / 4)
  return BRAILLE_DOTS.filter((_, bit) => (code >> bit) & 1).map(([row, column]) => ({
    x: ((column * 4 + 1) * width) / 8,
    y: ((row * 4 + 1.5) * height) / 17,
    width: size,
    height: size,
  }))
}
