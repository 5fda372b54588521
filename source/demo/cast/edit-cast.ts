import type { TerminalSize } from '../../dashboard/state/terminal-size.ts'
import type { CastEvent } from './cast.ts'
import { createCastPlayer, FRAME_MS } from './play-cast.ts'

type Events = AsyncIterable<CastEvent>

/**
 * Keeps the time from `fromMs` to `toMs`, and divides it by the speed. Earlier output happens at the start, because it
 * builds the first screen. Events after `toMs` are not read.
 */
export async function* cutEvents(
  events: Events,
  { fromMs, toMs, speed }: { readonly fromMs: number; readonly toMs: number; readonly speed: number },
): Events {
  const toNewTime = (at: number) => Math.round(Math.max(0, at - fromMs) / speed)
  for await (const event of events) {
    if (event.at > toMs) {
      yield { at: toNewTime(toMs), kind: 'output', data: '' }
      return
    }
    if (event.kind !== 'key' || event.at >= fromMs) yield { ...event, at: toNewTime(event.at) }
  }
}

/**
 * Shortens each pause to `maxPauseMs`. In a pause, no key is pressed and no word on the screen changes. A time without
 * output would not be enough, because the clock and the ages on the dashboard change every second.
 */
export async function* shortenPauses(events: Events, size: TerminalSize, maxPauseMs: number): Events {
  const player = createCastPlayer(size)
  let words = ''
  /** The start of the current pause, and of the current frame, in the old and in the new time. */
  let pause = { oldAt: 0, newAt: 0 }
  let frame = pause
  for await (const event of events) {
    if (event.at - frame.oldAt >= FRAME_MS || event.kind === 'key') {
      const newWords = (await player.readScreen()).text().replace(CLOCKS_AND_LINES, '')
      if (newWords !== words) pause = frame
      words = newWords
      frame = { oldAt: event.at, newAt: pause.newAt + Math.min(event.at - pause.oldAt, maxPauseMs) }
      if (event.kind === 'key') pause = frame
    }
    await player.apply(event)
    yield { ...event, at: frame.newAt }
  }
}

/** Numbers with a unit of time, blanks, and the lines, blocks and dots of time lines and charts. */
const CLOCKS_AND_LINES = /\d+(?: ?(?:s|min|h|d)\b)?|[ .·\u2500-\u28ff]/g
