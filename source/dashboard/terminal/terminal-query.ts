import type { Clock } from '../../basics/clock.ts'
import { isLightColour } from '../../basics/luminance.ts'
import type { Program } from '../runtime/program.ts'

/** The facts to ask for: the background colour, and the widths of characters. */
export type QueryTopics = { readonly background: boolean; readonly widths: boolean }

export type TerminalQuery = {
  /** The terminal must be in raw mode, or it would echo its answer. The query leaves text on the cursor's line. */
  readonly send: (topics: QueryTopics, write: (sequence: string) => void) => void
  /** Returns whether the token is used up: an answer, or a key that was typed for the terminal's next program. */
  readonly intercept: (token: string) => boolean
  /** Calls `release` after an open query is answered or has timed out. The next program would read the answer as keys. */
  readonly finishBefore: (release: () => Promise<void>) => Promise<void>
}

/** Asks the terminal about itself. The start does not wait: each answer becomes an event whenever it arrives. */
export function createTerminalQuery(clock: Clock, dispatch: Program['dispatch']): TerminalQuery {
  let phase: 'closed' | 'open' | 'awaited' = 'closed'
  /** Runs until the background is reported. */
  let backgroundTimer: ReturnType<Clock['after']> | null = null
  /** F3 with a modifier looks like the position of the cursor, so only the first one counts. */
  let isCursorExpected = false
  const answered = Promise.withResolvers<void>()

  function reportBackground(isLight: boolean | null): void {
    backgroundTimer?.cancel()
    backgroundTimer = null
    dispatch({ kind: 'background-reported', isLight })
  }

  function onBackground(answer: string): void {
    const colour = parseColour(answer)
    if (colour !== null) reportBackground(isLightColour(colour))
  }

  function onCursor(answer: string): void {
    isCursorExpected = false
    const extraCells = Number(CURSOR.exec(answer)?.[1]) - 1 - PROBE_CELLS
    if (extraCells > 0) dispatch({ kind: 'charset-reported', charset: extraCells === 1 ? 'wide' : 'ascii' })
  }

  function onLastAnswer(): void {
    if (phase === 'open') phase = 'closed'
    if (backgroundTimer !== null) reportBackground(null)
    answered.resolve()
  }

  return {
    send: ({ background, widths }, write) => {
      if (!background && !widths) return
      phase = 'open'
      isCursorExpected = widths
      if (background) backgroundTimer = clock.after(SILENCE_MS, () => reportBackground(null))
      write((widths ? `\r${PROBE}${ASK_CURSOR}` : '') + (background ? ASK_BACKGROUND : '') + ASK_ATTRIBUTES)
    },
    intercept: token => {
      if (BACKGROUND.test(token)) onBackground(token)
      else if (isCursorExpected && CURSOR.test(token)) onCursor(token)
      else if (DEVICE_ATTRIBUTES.test(token)) onLastAnswer()
      else return phase === 'awaited'
      return true
    },
    finishBefore: async release => {
      if (phase !== 'closed') {
        phase = 'awaited'
        const timer = clock.after(MAX_WAIT_MS, onLastAnswer)
        await answered.promise
        timer.cancel()
        phase = 'closed'
      }
      return release()
    },
  }
}

const MAX_WAIT_MS = 200
/** After this time without any answer, the background counts as unknown. */
const SILENCE_MS = 1_000

/**
 * Takes one more cell where ambiguous characters such as the dot are wide. Without UTF-8, each of its eight bytes takes
 * a cell. These Hangul letters have no byte that is a control character in Latin-1.
 */
const PROBE = '·물물'
const PROBE_CELLS = 5

/**
 * CPR, OSC 11 and DA1. Terminals answer in this order, and all answer DA1, so its answer ends the query.
 * Source: https://invisible-island.net/xterm/ctlseqs/ctlseqs.html
 */
const ASK_CURSOR = '\u001b[6n'
const ASK_BACKGROUND = '\u001b]11;?\u001b\\'
const ASK_ATTRIBUTES = '\u001b[c'
const CURSOR = /^\u001b\[\d+;(\d+)R$/
const BACKGROUND = /^\u001b\]11;/
const DEVICE_ATTRIBUTES = /^\u001b\[\?[\d;]*c$/

/** Returns `#rrggbb`. Each channel of the answer has one to four digits. */
function parseColour(answer: string): string | null {
  const channels = /;rgba?:([\da-f]{1,4})\/([\da-f]{1,4})\/([\da-f]{1,4})/i.exec(answer)?.slice(1)
  return channels === undefined ? null : `#${channels.map(digits => digits.repeat(2).slice(0, 2)).join('')}`
}
