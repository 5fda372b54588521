import { THEMES } from '../../../source/text/theme/themes.ts'
import type { Terminal } from './terminal.ts'

export type Shown = string | RegExp | ((screen: string) => boolean)

/** Returns a function that checks if a screen shows all of these texts at the same time. */
export function allShown(...wanted: readonly Shown[]): (screen: string) => boolean {
  const isShown = (screen: string): boolean =>
    wanted.every(want => {
      if (typeof want === 'string') return screen.includes(want)
      return typeof want === 'function' ? want(screen) : want.test(screen)
    })
  // Shown by a failure, where the function's own text would say nothing.
  isShown.toString = () => wanted.map(String).join(' and ')
  return isShown
}

/**
 * Matches adjacent cells of one row. A `*` follows the name of the engine that is read, `(off)` follows that of a
 * machine without power and can be cut, and a `▲` precedes a warning.
 */
export function row(name: string, ...cells: readonly string[]): RegExp {
  return new RegExp([`\\b${name}(?: \\*)?(?: \\(o\\S*)?`, ...cells].join('\\s+(?:▲ )?'))
}

export function pointedAt(name: string): RegExp {
  return new RegExp(`› *${name}\\b`)
}

/** Presses Tab until the panel has the focus. Its name then stands in brackets. */
export async function focusOn(terminal: Terminal, panel: string): Promise<void> {
  for (let presses = 0; presses < 6; presses += 1) {
    const before = tabInFocus(terminal)
    if (before === panel) return
    terminal.press('tab')
    await terminal.waitForScreen(() => tabInFocus(terminal) !== before)
  }
  throw new Error(`${panel} never had the focus:\n${terminal.screen()}`)
}

/** Returns the name of the panel with the focus, without its count. `''` if no border names several panels. */
function tabInFocus(terminal: Terminal): string {
  const border = terminal.lines().find(line => /^[┌┏]/.test(line) && line.includes('[') && terminal.style(line).isBold)
  return /\[([A-Z][a-z]*(?: [a-z]+)?)[^\]]*\]/.exec(border ?? '')?.[1] ?? ''
}

/** Whether a text is drawn as outdated: dim, or in the quiet colour of the default theme. */
export function isDrawnAsOld(terminal: Terminal, text: string): boolean {
  const { isDim, colour } = terminal.style(text)
  return isDim || colour === THEMES.safe.quiet[256].colour
}
