import type { Cast, CastEvent } from './cast.ts'
import { createHeadlessScreen, type HeadlessScreen, type ScreenRow } from './headless-screen.ts'

/**
 * The content of the screen from `at` on, in milliseconds since the start. Rows and cells that have not changed are the
 * same objects as in the frame before.
 */
export type ScreenFrame = { readonly at: number; readonly rows: readonly ScreenRow[] }

/** Yields the frames, oldest first. The first one is at 0. */
export async function* playCast(cast: Cast): AsyncGenerator<ScreenFrame> {
  const player = createCastPlayer(cast)
  let at = 0
  let firstEventAt: number | null = null
  for await (const event of cast.events) {
    if (event.kind !== 'output' && event.kind !== 'resize') continue
    firstEventAt ??= event.at < START_MS ? event.at : 0
    if (event.at - firstEventAt >= FRAME_MS) {
      yield { at, rows: (await player.readScreen()).cells() }
      at = firstEventAt = event.at
    }
    await player.apply(event)
  }
  yield { at, rows: (await player.readScreen()).cells() }
}

/** A program needs a moment for its first output. Without this allowance, the preview of most GIFs would be empty. */
const START_MS = 500

/** Output within this time is one frame. A frame can arrive in parts, and users cannot see shorter ones. */
export const FRAME_MS = 30

/** Returns the screen at this time, in milliseconds since the start. */
export async function findScreenAt(cast: Cast, at: number): Promise<HeadlessScreen> {
  const player = createCastPlayer(cast)
  for await (const event of cast.events) {
    if (event.at > at) break
    await player.apply(event)
  }
  return player.readScreen()
}

type CastPlayer = {
  readonly apply: (event: CastEvent) => Promise<void>
  /** Returns the screen after all events so far. */
  readonly readScreen: () => Promise<HeadlessScreen>
}

/** Collects output until the screen is read, because the emulator waits for a timer at each write. */
export function createCastPlayer({ columns, rows, onPlayed }: Pick<Cast, 'columns' | 'rows' | 'onPlayed'>): CastPlayer {
  const screen = createHeadlessScreen(columns, rows)
  let output = ''
  async function readScreen(): Promise<HeadlessScreen> {
    if (output !== '') await screen.write(output)
    output = ''
    return screen
  }
  return {
    apply: async event => {
      onPlayed?.(event.at)
      if (event.kind === 'resize') (await readScreen()).resize(event.columns, event.rows)
      if (event.kind === 'output') output += event.data
      if (output.length > MAX_COLLECTED_LENGTH) await readScreen()
    },
    readScreen,
  }
}

const MAX_COLLECTED_LENGTH = 2 ** 18
