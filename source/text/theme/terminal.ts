/** The colours and characters that a terminal can show. */
export type Terminal = {
  readonly depth: Depth
  readonly charset: Charset
  /** The terminal was asked for its background, and has not reported it. */
  readonly isBackgroundUnknown?: boolean
}

/** The number of colours of a terminal. 1: only its default text and background colours. */
export type Depth = 1 | 16 | 256

/**
 * `console`: the Linux console, whose font has few characters outside code page 437. `wide`: a terminal that shows
 * Unicode, but gives two cells to most symbols. It gets the symbols of `ascii`, and the swarm's text as it is.
 */
export type Charset = 'unicode' | 'console' | 'wide' | 'ascii'

/** Applies until the terminal is detected, and to commands that draw no frames. */
export const PLAIN_TERMINAL: Terminal = { depth: 1, charset: 'unicode' }
