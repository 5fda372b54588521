import type { Charset } from './terminal.ts'

/**
 * The characters that frames are drawn with. Each is one cell wide. `▲` and `·` need no entry: all fonts have them,
 * and `visibleText` spells them in ASCII. The typesetter replaces `✗` with `cross`.
 */
export type Glyphs = {
  readonly rule: string
  readonly border: BoxStyle
  /** For cards and alarms, and for the panel in focus if it has no colour. */
  readonly heavyBorder: BoxStyle
  readonly dot: string
  readonly circle: string
  /** The leader, a task that is starting, and a task that has failed. */
  readonly star: string
  readonly halfDot: string
  readonly cross: string
  /** Marks the selected row. */
  readonly pointer: string
  /** Stand before the name of a stack. */
  readonly folded: string
  readonly unfolded: string
  /** Separates the steps of the path in the current tab. */
  readonly step: string
  readonly cut: string
  readonly back: string
  readonly barStart: string
  readonly barEnd: string
  readonly running: string
  readonly starting: string
  readonly waiting: string
  /** A time about which nothing is known. */
  readonly unknown: string
  readonly tick: string
  /** A completed task of a job, and a task that is shutting down. */
  readonly done: string
  readonly leaving: string
  readonly caret: string
  readonly times: string
  /** Mark the column that the rows are sorted by. */
  readonly ascending: string
  readonly descending: string
  /** Stands before a marked row. */
  readonly mark: string
  /** A solid and a dotted line. */
  readonly line: string
  readonly dotted: string
  /** The filled and the empty part of a meter. */
  readonly meter: { readonly full: string; readonly empty: string }
  /** The time line of a slot. `start`, `moved`: a task begins to run, on the same node as before or on another one. */
  readonly slot: Readonly<
    Record<'current' | 'old' | 'start' | 'moved' | 'starting' | 'stopped' | 'lost' | 'unknown', string>
  >
}

export type BoxStyle = Readonly<
  Record<'top' | 'bottom' | 'left' | 'right' | 'topLeft' | 'topRight' | 'bottomLeft' | 'bottomRight', string>
>

const UNICODE_GLYPHS: Glyphs = {
  rule: '─',
  border: boxStyle('─', '│', '┌┐└┘'),
  heavyBorder: boxStyle('━', '┃', '┏┓┗┛'),
  dot: '●',
  circle: '○',
  star: '★',
  halfDot: '◐',
  cross: '✗',
  pointer: '›',
  folded: '▸',
  unfolded: '▾',
  step: '›',
  cut: '…',
  back: '←',
  barStart: '▕',
  barEnd: '▏',
  running: '█',
  starting: '▒',
  waiting: '·',
  unknown: '┄',
  tick: '┴',
  done: '√',
  leaving: '↓',
  caret: '▏',
  times: '×',
  ascending: '↑',
  descending: '↓',
  mark: '+',
  line: '─',
  dotted: '·',
  meter: { full: '■', empty: '·' },
  slot: { current: '━', old: '─', start: '●', moved: '◆', starting: '┄', stopped: '■', lost: '░', unknown: '~' },
}

/**
 * For the Linux console. Its built-in font has only code page 437, without thick lines, dots and thin bars.
 * Source: torvalds/linux drivers/tty/vt/cp437.uni
 */
const CONSOLE_GLYPHS: Glyphs = {
  ...UNICODE_GLYPHS,
  heavyBorder: boxStyle('═', '║', '╔╗╚╝'),
  dot: '•',
  star: '*',
  halfDot: '+',
  cross: 'x',
  pointer: '>',
  folded: '+',
  unfolded: '-',
  cut: '~',
  barStart: '│',
  barEnd: '│',
  caret: '_',
  times: 'x',
  step: '>',
  unknown: '-',
  slot: { ...UNICODE_GLYPHS.slot, current: '═', start: '•', moved: '»', starting: '+' },
}

const ASCII_GLYPHS: Glyphs = {
  rule: '-',
  border: boxStyle('-', '|', '++++'),
  heavyBorder: boxStyle('=', '|', '++++'),
  dot: '*',
  circle: 'o',
  star: '@',
  halfDot: '+',
  cross: 'x',
  pointer: '>',
  folded: '+',
  unfolded: '-',
  step: '>',
  cut: '~',
  back: '<',
  barStart: '[',
  barEnd: ']',
  running: '#',
  starting: '+',
  waiting: '.',
  unknown: '-',
  tick: '+',
  done: 'o',
  leaving: 'v',
  caret: '_',
  times: 'x',
  ascending: '^',
  descending: 'v',
  mark: '+',
  line: '-',
  dotted: '.',
  meter: { full: '#', empty: '.' },
  slot: { current: '=', old: '-', start: '*', moved: '>', starting: '+', stopped: '|', lost: '?', unknown: '~' },
}

export const GLYPHS: Readonly<Record<Charset, Glyphs>> = {
  unicode: UNICODE_GLYPHS,
  console: CONSOLE_GLYPHS,
  wide: ASCII_GLYPHS,
  ascii: ASCII_GLYPHS,
}

/** `corners`: top left, top right, bottom left, bottom right. */
function boxStyle(horizontal: string, vertical: string, corners: string): BoxStyle {
  const [topLeft = '', topRight = '', bottomLeft = '', bottomRight = ''] = corners
  return {
    top: horizontal,
    bottom: horizontal,
    left: vertical,
    right: vertical,
    topLeft,
    topRight,
    bottomLeft,
    bottomRight,
  }
}
