/** In cells. */
export type TerminalSize = { readonly columns: number; readonly rows: number }

export const MIN_TERMINAL_SIZE: TerminalSize = { columns: 60, rows: 16 }

/**
 * Whether the terminal is so small that the dashboard shows only the required size. All actions are then refused,
 * because the user cannot see their target.
 */
export function isTerminalTooSmall({ columns, rows }: TerminalSize): boolean {
  return columns < MIN_TERMINAL_SIZE.columns || rows < MIN_TERMINAL_SIZE.rows
}

/**
 * The space for screens: the terminal without the header, the event strip and the key bar. With `isFullScreen`, only
 * the key bar is visible. `extraRows`: the height of temporary rows, such as an error.
 */
export function bodySize({ columns, rows }: TerminalSize, isFullScreen = false, extraRows = 0): TerminalSize {
  const frameRows = KEY_BAR_ROWS + (isFullScreen ? 0 : HEADER_ROWS + STRIP_ROWS)
  return { columns, rows: Math.max(0, rows - frameRows - extraRows) }
}

const HEADER_ROWS = 1
const STRIP_ROWS = 1
const KEY_BAR_ROWS = 1
