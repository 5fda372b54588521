import { EventEmitter } from 'node:events'
import type { Widgets } from 'blessed'
import blessed from 'blessed'
import type { Area } from '../area.ts'

/** The screen and size of a widget. */
type Place = { readonly screen: Widgets.Screen; readonly width: number; readonly height: number }

/**
 * Draws a blessed widget on a screen in memory, which has the size of the widget, and returns its rows without
 * colours. Nothing keeps a reference to the screen afterwards.
 */
export function drawInMemory<W extends Widgets.BoxElement>(
  { width, height }: Area,
  widget: (place: Place) => W,
  fill: (widget: W) => void,
): readonly string[] {
  const screen = blessed.screen({ program: new MemoryTerminal(width, height) as never }) as MemoryScreen
  screen.alloc()
  const drawn = widget({ screen, width, height })
  screen.append(drawn)
  fill(drawn)
  drawn.render()
  return screen.lines.map(line => line.map(([, character]) => character).join(''))
}

/**
 * With its first screen, blessed adds handlers for signals and for the exit of the process, to restore the terminal.
 * Screens in memory leave the terminal alone, and the program has its own handlers.
 */
Object.assign(blessed.screen, { bind: () => {} })

/** Members that are missing in blessed's types. A cell is a number with flags and colours, and a character. */
type MemoryScreen = Widgets.Screen & {
  readonly lines: readonly (readonly (readonly [attributes: number, character: string])[])[]
  alloc(): void
}

/**
 * The terminal of a screen in memory. It has a size, shows every character, and has no input or output. blessed's own
 * class would query the real terminal and run tmux to get its version.
 */
class MemoryTerminal extends EventEmitter {
  readonly cols: number
  readonly rows: number
  readonly options = {}
  readonly tput = { strings: {}, numbers: {}, unicode: true }
  /** If this is false, blessed switches to the alternate screen. */
  readonly isAlt = true

  constructor(columns: number, rows: number) {
    super()
    this.cols = columns
    this.rows = rows
  }

  setupTput(): void {}

  clear(): void {}
}
