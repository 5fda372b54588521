import type { Clock } from '../../basics/clock.ts'
import { isLightColour } from '../../basics/luminance.ts'
import type { Program } from '../runtime/program.ts'

/** The facts to ask for: the background colour, and the widths of characters. */
export type QueryTopics = { readonly background: boolean; readonly widths: boolean }

export type TerminalQuery = {
  /** Call it once, in raw mode, or the terminal would echo its answers. The query leaves text on the cursor's line. */
  readonly send: (topics: QueryTopics, write: (sequence: string) => void) => void
  /** Returns true if the caller must drop this input: an answer, or any key that is typed while `finishBefore` waits. */
  readonly intercept: (token: string) => boolean
  /** Waits briefly for pending answers, then calls `release`. The terminal's next program would read them as keys. */
  readonly finishBefore: (release: () => Promise<void>) => Promise<void>
}

/** Asks the terminal about itself. The start does not wait: each answer becomes an event whenever it arrives. */
export function createTerminalQuery(clock: Clock, dispatch: Program['dispatch']): TerminalQuery {
  /** `releasing`: `finishBefore` waits for the end of the query. */
  let phase: 'idle' | 'asking' | 'releasing' = 'idle'
  /** Runs until the background is reported. */
  let backgroundTimer: ReturnType<Clock['after']> | null = null
  /** F3 with a modifier sends the same sequence as a cursor report, so only one report is accepted. */
  let isCursorExpected = false
  const ended = Promise.withResolvers<void>()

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
    // Columns count from 1, and the cursor stands behind the probe.
    const cells = Number(CURSOR.exec(answer)?.[1]) - 1
    if (cells > PROBE_CELLS)
      dispatch({ kind: 'charset-reported', charset: cells === WIDE_PROBE_CELLS ? 'wide' : 'ascii' })
  }

  /** This answer comes last, so the terminal has skipped any answer that is still missing. */
  function onAttributes(): void {
    isCursorExpected = false
    endQuery()
  }

  function endQuery(): void {
    if (phase === 'asking') phase = 'idle'
    if (backgroundTimer !== null) reportBackground(null)
    ended.resolve()
  }

  return {
    send: ({ background, widths }, write) => {
      if (!background && !widths) return
      phase = 'asking'
      isCursorExpected = widths
      if (background) backgroundTimer = clock.after(BACKGROUND_TIMEOUT_MS, () => reportBackground(null))
      write((widths ? `\r${PROBE}${ASK_CURSOR}` : '') + (background ? ASK_BACKGROUND : '') + ASK_ATTRIBUTES)
    },
    intercept: token => {
      if (BACKGROUND.test(token)) onBackground(token)
      else if (isCursorExpected && CURSOR.test(token)) onCursor(token)
      else if (DEVICE_ATTRIBUTES.test(token)) onAttributes()
      else return phase === 'releasing'
      return true
    },
    finishBefore: async release => {
      if (phase !== 'idle') {
        phase = 'releasing'
        const timer = clock.after(RELEASE_WAIT_MS, endQuery)
        await ended.promise
        timer.cancel()
        phase = 'idle'
      }
      return release()
    },
  }
}

const RELEASE_WAIT_MS = 200
/** The background counts as unknown if the terminal has not reported it within this time. */
const BACKGROUND_TIMEOUT_MS = 1_000

/**
 * The text whose width shows the charset. It usually takes 5 cells, and 6 if ambiguous characters such as the dot are wide.
 * Without UTF-8, each of its 8 bytes takes a cell. These Hangul letters have no byte that is a control character in Latin-1.
 */
const PROBE = '·물물'
const PROBE_CELLS = 5
const WIDE_PROBE_CELLS = 6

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
