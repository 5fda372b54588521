import type { TerminalSize } from '../../dashboard/state/terminal-size.ts'
import { FOOTER_ROWS } from '../cast/footer.ts'
import {
  chooseFontSize,
  countCells,
  layOutPicture,
  type PictureLayout,
  type PixelSettings,
} from '../pixels/picture-layout.ts'
import type { Tape } from './tape.ts'

/** The size of the terminal for all formats except GIF and PNG. */
export const findTerminalSize = ({ settings: { columns, rows } }: Tape): TerminalSize => ({
  columns: columns ?? DEFAULT_TAPE_SIZE.columns,
  rows: rows ?? DEFAULT_TAPE_SIZE.rows,
})

export const DEFAULT_TAPE_SIZE: TerminalSize = { columns: 120, rows: 36 }

/** `notice`: set if the picture is larger than the tape says. */
type PixelSize = { readonly size: TerminalSize; readonly settings: PixelSettings; readonly notice: string | null }

/** The size of the terminal and of the font for GIF and PNG: the terminal fills `Width` and `Height`. */
export function findPixelSize(tape: Tape): PixelSize {
  const { columns, rows, width, height } = tape.settings
  const footerRows = hasFooter(tape) ? FOOTER_ROWS : 0
  const smallest = {
    columns: columns ?? (width === null ? DEFAULT_TAPE_SIZE : MIN_SIZE).columns,
    rows: (rows ?? MIN_SIZE.rows) + footerRows,
  }
  const settings = { ...tape.settings, fontSize: chooseFontSize(tape.settings, smallest) }
  const room = countCells(settings)
  const fill = (cells: number | null, direction: keyof TerminalSize) =>
    Math.min(Math.max(cells ?? DEFAULT_TAPE_SIZE[direction], MIN_SIZE[direction]), MAX_TAPE_SIZE[direction])
  const size = {
    columns: columns ?? fill(room.columns, 'columns'),
    rows: rows ?? fill(room.rows === null ? null : room.rows - footerRows, 'rows'),
  }
  const picture = layOutPicture({ ...size, rows: size.rows + footerRows }, settings)
  const hasGrown = (used: PictureLayout) => used.width > (width ?? used.width) || used.height > (height ?? used.height)
  if (!hasGrown(picture)) return { size, settings, notice: null }
  const fontSize = chooseFontSize({ ...settings, fontSize: null }, smallest)
  const advice = hasGrown(layOutPicture(smallest, { ...settings, fontSize }))
    ? 'set a larger Width and Height'
    : `set FontSize to ${fontSize} to avoid this`
  return {
    size,
    settings,
    notice: `Enlarged the picture to ${picture.width}x${picture.height} pixels, so that the terminal fits: ${advice}`,
  }
}

const MIN_SIZE: TerminalSize = { columns: 80, rows: 24 }
export const MAX_TAPE_SIZE: TerminalSize = { columns: 400, rows: 150 }

export const hasFooter = ({ settings, commands }: Tape): boolean =>
  settings.showsKeys || commands.some(({ kind }) => kind === 'caption')
