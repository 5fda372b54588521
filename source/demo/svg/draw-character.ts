import { CELL_HEIGHT, CELL_WIDTH, formatNumber, formatPoint, ROW_BOTTOM, ROW_TOP } from './svg-markup.ts'

export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number }

/** The shapes that replace a character. `opacity`: from 0 to 1. */
export type CharacterDrawing = {
  readonly boxes: readonly Box[]
  /** Returns an SVG path for a cell that starts at `left`. Only for shapes that are not made of boxes. */
  readonly outline: ((left: number) => string) | null
  readonly opacity: number
}

/**
 * Draws lines, blocks and dots as shapes, because those of fonts can leave gaps between rows. Returns `null` for all
 * other characters. Coordinates are relative to the baseline of the text.
 */
export function drawCharacter(character: string): CharacterDrawing | null {
  const code = character.codePointAt(0) ?? 0
  if (character.length !== 1 || code < 0x2500) return null
  if (code < 0x2580) return drawLines(character, code - 0x2500)
  if (code < 0x25a0) return drawBlock(code)
  if (code >= 0x2800 && code < 0x2900) return createDrawing(createBrailleBoxes(code))
  const outline = OUTLINES[character]
  return outline === undefined ? null : { boxes: [], outline, opacity: 1 }
}

const createDrawing = (boxes: readonly Box[], opacity = 1): CharacterDrawing => ({ boxes, outline: null, opacity })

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
  '▲': left => `M${formatPoint(left + MIDDLE_X, MIDDLE_Y - 3.5)}l3.7 6.5h-7.4z`,
}

function drawCircle(left: number, radius: number, sweep: 0 | 1): string {
  const drawHalf = (width: number) =>
    `a${formatNumber(radius)} ${formatNumber(radius)} 0 1 ${sweep} ${formatNumber(width)} 0`
  return `M${formatPoint(left + MIDDLE_X - radius, MIDDLE_Y)}${drawHalf(2 * radius)}${drawHalf(-2 * radius)}z`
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

function drawLines(character: string, index: number): CharacterDrawing | null {
  const arms = ROUND_CORNERS[character] ?? ARMS.slice(index * 4, index * 4 + 4)
  if (arms !== '0000') return createDrawing(drawArms(arms))
  const dashes = DASHES[character]
  return dashes === undefined ? null : createDrawing(drawDashes(dashes))
}

/** Drawn as square corners, because the difference is not visible at this size. */
const ROUND_CORNERS: Readonly<Record<string, string>> = { '╭': '0101', '╮': '1001', '╯': '1010', '╰': '0110' }

/** The position and thickness of a line, measured across its direction. `at` is a whole pixel. */
type Stroke = { readonly at: number; readonly thick: number }

const LIGHT = 1
const HEAVY = 2

function drawArms(arms: string): readonly Box[] {
  const [left = 0, right = 0, up = 0, down = 0] = Array.from(arms, Number)
  const [horizontal, vertical] = [
    measureExtent(Math.max(left, right), MIDDLE_Y),
    measureExtent(Math.max(up, down), MIDDLE_X),
  ]
  const drawHorizontal = (weight: number, from: number, to: number) =>
    createStrokes(weight, MIDDLE_Y).map(toRow(from, to))
  const drawVertical = (weight: number, from: number, to: number) =>
    createStrokes(weight, MIDDLE_X).map(toColumn(from, to))
  return [
    ...(left === right
      ? drawHorizontal(left, 0, CELL_WIDTH)
      : [...drawHorizontal(left, 0, vertical.to), ...drawHorizontal(right, vertical.from, CELL_WIDTH)]),
    ...(up === down
      ? drawVertical(up, ROW_TOP, ROW_BOTTOM)
      : [...drawVertical(up, ROW_TOP, horizontal.to), ...drawVertical(down, horizontal.from, ROW_BOTTOM)]),
  ]
}

function createStrokes(weight: number, middle: number): readonly Stroke[] {
  switch (weight) {
    case 1:
      return [createStroke(middle, LIGHT)]
    case 2:
      return [createStroke(middle, HEAVY)]
    case 3:
      return [createStroke(middle - 1.5, LIGHT), createStroke(middle + 1.5, LIGHT)]
    default:
      return []
  }
}

const createStroke = (middle: number, thick: number): Stroke => ({ at: Math.round(middle - thick / 2), thick })

/** Returns where arms end that meet a line of this weight. If there is no line, they end as at a light one. */
function measureExtent(weight: number, middle: number): { readonly from: number; readonly to: number } {
  const strokes = createStrokes(weight || 1, middle)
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

function drawDashes({ count, weight, isHorizontal }: Dashes): readonly Box[] {
  const step = (isHorizontal ? CELL_WIDTH : CELL_HEIGHT) / count
  return Array.from({ length: count }, (_, index) => {
    const from = (isHorizontal ? 0 : ROW_TOP) + (index + 0.2) * step
    const line = createStroke(isHorizontal ? MIDDLE_Y : MIDDLE_X, weight)
    return (isHorizontal ? toRow : toColumn)(from, from + step * 0.6)(line)
  })
}

function drawBlock(code: number): CharacterDrawing {
  const shade = [0x2591, 0x2592, 0x2593].indexOf(code)
  return shade < 0 ? createDrawing(createBlockBoxes(code)) : createDrawing([createBar(0, 8)], (shade + 1) / 4)
}

function createBlockBoxes(code: number): readonly Box[] {
  if (code === 0x2580) return [createBox(0, 0, 8, 4)]
  if (code < 0x2588) return [createBox(0, 8 - (code - 0x2580), 8, code - 0x2580)]
  if (code <= 0x258f) return [createBar(0, 0x2590 - code)]
  if (code === 0x2590) return [createBar(4, 4)]
  if (code === 0x2594) return [createBox(0, 0, 8, 1)]
  if (code === 0x2595) return [createBar(7, 1)]
  return Array.from(QUADRANTS[code - 0x2596] ?? '', quarter =>
    createBox(quarter === '1' || quarter === '3' ? 4 : 0, quarter < '2' ? 0 : 4, 4, 4),
  )
}

/**
 * Creates a box that is slightly lower than the row, because bars in adjacent rows would otherwise form one area. `x`
 * and `width`: in eighths of the cell.
 */
function createBar(x: number, width: number): Box {
  const box = createBox(x, 0, width, 8)
  return { ...box, y: box.y + 1, height: box.height - 2 }
}

/** The filled quarters of the characters from U+2596 on. 0 and 1 are the upper ones, 2 and 3 the lower ones. */
const QUADRANTS = ['2', '3', '0', '023', '03', '012', '013', '1', '12', '123']

/** All arguments are in eighths of the cell. */
const createBox = (x: number, y: number, width: number, height: number): Box => ({
  x: (x * CELL_WIDTH) / 8,
  y: ROW_TOP + (y * CELL_HEIGHT) / 8,
  width: (width * CELL_WIDTH) / 8,
  height: (height * CELL_HEIGHT) / 8,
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

function createBrailleBoxes(code: number): readonly Box[] {
  return BRAILLE_DOTS.filter((_, bit) => (code >> bit) & 1).map(([row, column]) => ({
    x: column * 4 + 1,
    y: ROW_TOP + row * 4 + 1.5,
    width: 2,
    height: 2,
  }))
}
