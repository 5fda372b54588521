import headless, { type IBufferCell, type IBufferLine, type IUnicodeVersionProvider } from '@xterm/headless'
import stringWidth from 'string-width'
import { isSameList } from '../../basics/objects.ts'

/** A terminal emulator without a window. Its screen can be read as a user would see it. */
export type HeadlessScreen = {
  /** Resolves when the screen shows the output. */
  readonly write: (output: string) => Promise<void>
  readonly resize: (columns: number, rows: number) => void
  /** Returns the lines without trailing spaces and without empty lines at the end. */
  readonly text: () => string
  /** Returns the cells by row and column. Unchanged rows and cells are the same objects as in the last call. */
  readonly cells: () => readonly ScreenRow[]
}

export type ScreenRow = readonly ScreenCell[]

/**
 * One cell of the screen. `text`: one character with its combining marks; `''` in the second cell of a wide character.
 * Colours: `null` for the terminal's default, a number from the 256-colour palette, or `#rrggbb`. Cells have no cursor, so
 * pictures show none.
 */
export type ScreenCell = {
  readonly text: string
  readonly width: 0 | 1 | 2
  readonly colour: number | string | null
  readonly background: number | string | null
  readonly isBold: boolean
  readonly isDim: boolean
  readonly isItalic: boolean
  readonly isUnderlined: boolean
  readonly isInverse: boolean
}

export function createHeadlessScreen(columns: number, rows: number): HeadlessScreen {
  const terminal = new headless.Terminal({
    cols: columns,
    rows,
    scrollback: 0,
    allowProposedApi: true,
    logLevel: 'off',
  })
  terminal.unicode.register(CELL_WIDTHS)
  terminal.unicode.activeVersion = CELL_WIDTHS.version
  for (const final of REPEATED_SEQUENCES)
    terminal.parser.registerCsiHandler({ final }, ([count]) => Number(count) > MAX_REPEATS)

  const buffer = terminal.buffer.active.getNullCell()
  let lastRows: readonly ScreenRow[] = []
  const getLine = (row: number) => terminal.buffer.active.getLine(terminal.buffer.active.baseY + row)
  const readLine = (row: number) => getLine(row)?.translateToString(true).trimEnd() ?? ''
  const rowIndexes = () => Array.from({ length: terminal.rows }, (_, row) => row)
  return {
    write: output => new Promise(resolve => terminal.write(output, resolve)),
    resize: (newColumns, newRows) => terminal.resize(newColumns, newRows),
    text: () => rowIndexes().map(readLine).join('\n').replace(/\n+$/, ''),
    cells: () => {
      lastRows = rowIndexes().map(row => readRow(getLine(row), terminal.cols, buffer, lastRows[row] ?? []))
      return lastRows
    },
  }
}

/**
 * The last letters of the sequences that repeat a character, insert, delete or scroll lines, or move by tabs. xterm
 * loops over their count, which can be two billion in a damaged cast. A count above the limit is ignored.
 */
const REPEATED_SEQUENCES = ['b', 'L', 'M', 'S', 'T', '^', 'I', 'Z']
const MAX_REPEATS = 1000

/** `buffer`: xterm copies each cell into it. */
function readRow(line: IBufferLine | undefined, columns: number, buffer: IBufferCell, before: ScreenRow): ScreenRow {
  const row: ScreenCell[] = []
  for (let column = 0; column < columns; column += 1) {
    const [cell, old] = [readCell(line?.getCell(column, buffer)), before[column]]
    row.push(old !== undefined && isSameCell(cell, old) ? old : cell)
  }
  return isSameList(row, before) ? before : row
}

const isSameCell = (one: ScreenCell, other: ScreenCell): boolean =>
  one.text === other.text &&
  one.width === other.width &&
  one.colour === other.colour &&
  one.background === other.background &&
  one.isBold === other.isBold &&
  one.isDim === other.isDim &&
  one.isItalic === other.isItalic &&
  one.isUnderlined === other.isUnderlined &&
  one.isInverse === other.isInverse

function readCell(cell: IBufferCell | undefined): ScreenCell {
  if (cell === undefined) return EMPTY_CELL
  const width = cell.getWidth() as ScreenCell['width']
  return {
    text: width === 0 ? '' : (!cell.isInvisible() && cell.getChars()) || ' ',
    width,
    colour: cell.isFgDefault() ? null : toColour(cell.isFgRGB(), cell.getFgColor()),
    background: cell.isBgDefault() ? null : toColour(cell.isBgRGB(), cell.getBgColor()),
    isBold: cell.isBold() !== 0,
    isDim: cell.isDim() !== 0,
    isItalic: cell.isItalic() !== 0,
    isUnderlined: cell.isUnderline() !== 0,
    isInverse: cell.isInverse() !== 0,
  }
}

export const EMPTY_CELL: ScreenCell = {
  text: ' ',
  width: 1,
  colour: null,
  background: null,
  isBold: false,
  isDim: false,
  isItalic: false,
  isUnderlined: false,
  isInverse: false,
}

const toColour = (isRgb: boolean, value: number): number | string =>
  isRgb ? `#${value.toString(16).padStart(6, '0')}` : value

/**
 * Measures characters like the layout of the frames does. xterm's own widths are older than emoji: after each emoji,
 * the rest of the row would be one cell off. Combining characters join the character before them.
 */
const CELL_WIDTHS: IUnicodeVersionProvider = {
  version: 'swarmtop',
  wcwidth: measureCharacter,
  charProperties: (code, previous) => {
    const { width, isJoining } = unpack(previous)
    const isFirst = previous === 0 || width === 0
    if (!isFirst && code === EMOJI_VARIATION_SELECTOR) return pack({ width: 2, isJoined: true, isJoining: false })
    const ownWidth = measureCharacter(code)
    const isJoined = !isFirst && (ownWidth === 0 || isJoining || isSkinTone(code))
    return pack({
      width: isJoined ? Math.max(ownWidth, width) : ownWidth,
      isJoined,
      isJoining: code === ZERO_WIDTH_JOINER,
    })
  },
}

const ZERO_WIDTH_JOINER = 0x200d
/** The character before it is drawn as an emoji. */
const EMOJI_VARIATION_SELECTOR = 0xfe0f
const isSkinTone = (code: number): boolean => code >= 0x1f3fb && code <= 0x1f3ff

const widthCache = new Map<number, 0 | 1 | 2>()

function measureCharacter(code: number): 0 | 1 | 2 {
  if (code >= 0x20 && code < 0x7f) return 1
  return widthCache.getOrInsertComputed(code, () => stringWidth(String.fromCodePoint(code)) as 0 | 1 | 2)
}

type CharacterProperties = { readonly width: number; readonly isJoined: boolean; readonly isJoining: boolean }

/**
 * Packs the properties like xterm does: bit 0 for `isJoined`, bits 1 and 2 for the width. The other bits are free for
 * `isJoining`, which means that the next character joins this one. Source: xterm.js UnicodeService.ts
 */
const pack = ({ width, isJoined, isJoining }: CharacterProperties): number =>
  (isJoining ? JOINING_BIT : 0) | (width << 1) | (isJoined ? 1 : 0)

const unpack = (packed: number) => ({ width: (packed >> 1) & 3, isJoining: (packed & JOINING_BIT) !== 0 })

const JOINING_BIT = 1 << 3
