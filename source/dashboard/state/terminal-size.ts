import type { StateWithViews } from './screen.ts'
import { currentView } from './screen.ts'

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
export function bodySize(
  state: StateWithViews & { readonly ui: { readonly size: TerminalSize } },
  isFullScreen = false,
  extraRows = 0,
): TerminalSize & { readonly stripRows: number } {
  const { columns, rows } = state.ui.size
  if (isFullScreen) return { columns, rows: Math.max(0, rows - KEY_BAR_ROWS - extraRows), stripRows: 0 }
  // The overview has a panel for events if there is room.
  const stripRows =
    currentView(state).screen.kind === 'overview' ? 1 : Math.min(6, Math.max(1, Math.floor((rows - 24) / 3)))
  return { columns, rows: Math.max(0, rows - HEADER_ROWS - stripRows - KEY_BAR_ROWS - extraRows), stripRows }
}

const HEADER_ROWS = 1
const KEY_BAR_ROWS = 1
