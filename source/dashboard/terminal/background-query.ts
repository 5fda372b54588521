import type { Clock } from '../../basics/clock.ts'
import { isLightColour } from '../../basics/luminance.ts'

export type BackgroundQuery = {
  /** The terminal must be in raw mode, or it would echo its answer. */
  readonly send: (write: (sequence: string) => void) => void
  /** Returns whether the token is used up: an answer, or a key that was typed for the terminal's next program. */
  readonly intercept: (token: string) => boolean
  /** Calls `release` after an open query is answered or has timed out. The next program would read the answer as keys. */
  readonly finishBefore: (release: () => Promise<void>) => Promise<void>
}

/** Asks the terminal for its background colour. `onAnswer` is called whenever the answer arrives, or never. */
export function createBackgroundQuery(clock: Clock, onAnswer: (isLight: boolean) => void): BackgroundQuery {
  let phase: 'closed' | 'open' | 'awaited' = 'closed'
  const answered = Promise.withResolvers<void>()
  return {
    send: write => {
      phase = 'open'
      write(QUERY)
    },
    intercept: token => {
      if (DEVICE_ATTRIBUTES.test(token)) {
        if (phase === 'open') phase = 'closed'
        answered.resolve()
        return true
      }
      if (!BACKGROUND.test(token)) return phase === 'awaited'
      const colour = parseColour(token)
      if (colour !== null) onAnswer(isLightColour(colour))
      return true
    },
    finishBefore: async release => {
      if (phase !== 'closed') {
        phase = 'awaited'
        const timer = clock.after(MAX_WAIT_MS, answered.resolve)
        await answered.promise
        timer.cancel()
        phase = 'closed'
      }
      return release()
    },
  }
}

const MAX_WAIT_MS = 200

/**
 * OSC 11, then DA1. Terminals answer in this order, and all answer DA1, so its answer ends the query.
 * Source: https://invisible-island.net/xterm/ctlseqs/ctlseqs.html
 */
const QUERY = '\u001b]11;?\u001b\\\u001b[c'
const BACKGROUND = /^\u001b\]11;/
const DEVICE_ATTRIBUTES = /^\u001b\[\?[\d;]*c$/

/** Returns `#rrggbb`. Each channel of the answer has one to four digits. */
function parseColour(answer: string): string | null {
  const channels = /;rgba?:([\da-f]{1,4})\/([\da-f]{1,4})\/([\da-f]{1,4})/i.exec(answer)?.slice(1)
  return channels === undefined ? null : `#${channels.map(digits => digits.repeat(2).slice(0, 2)).join('')}`
}
