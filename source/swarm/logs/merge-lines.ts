import QuickLRU from 'quick-lru'
import { LIMITS } from '../../basics/limits.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { LogLine } from './line.ts'

/**
 * Merges the lines of several streams in order of time. Each line is held back for a moment. A line that arrives later
 * than that can appear after newer ones. The caller passes the time and calls `take` when `dueAt` is reached.
 */
export class LogMerger {
  #held: HeldLine[] = []
  #heldLength = 0
  #openingEndsAt: number | null = null
  #isOpening = true
  #lastAt = 0
  #skipped = 0

  add(lines: readonly LogLine[], now: number): void {
    if (lines.length === 0) return
    this.#openingEndsAt ??= now + MAX_OPENING_MS
    this.#lastAt = now
    for (const line of lines) this.#held.push({ line, at: now })
    this.#heldLength += measureLines(lines)
    const { logLines, logLength } = LIMITS.streams
    if (this.#held.length <= 2 * logLines && this.#heldLength <= 2 * logLength) return
    const kept = keepNewest(this.#held)
    this.#skipped += this.#held.length - kept.length
    this.#held = kept
    this.#heldLength = measureLines(kept.map(({ line }) => line))
  }

  /** The time at which `take` returns the next lines if no more arrive. Null if no line is held back. */
  dueAt(): number | null {
    const [first] = this.#held
    if (first === undefined) return null
    if (!this.#isOpening) return first.at + HOLD_MS
    return Math.min(this.#openingEndsAt ?? 0, this.#lastAt + HOLD_MS)
  }

  /** Returns and removes the lines that have waited long enough, in order of time. */
  take(now: number): readonly LogLine[] {
    const dueAt = this.dueAt()
    if (dueAt === null || now < dueAt) return []
    const hasWaited = ({ at }: HeldLine) => this.#isOpening || at + HOLD_MS <= now
    const newest = this.#held.reduce(
      (newest, held) => (hasWaited(held) && held.line.time > newest ? held.line.time : newest),
      '',
    )
    // If a newer line is due, older lines are returned with it. Later they would appear after it.
    const isDue = (held: HeldLine) => hasWaited(held) || held.line.time <= newest
    const due = this.#held.filter(isDue)
    this.#held = this.#held.filter(held => !isDue(held))
    this.#isOpening = false
    const lines = sortByTime(due).map(({ line }) => line)
    this.#heldLength -= measureLines(lines)
    return lines
  }

  /** Returns the number of lines dropped since the last call because too many arrived at once. */
  takeSkippedCount(): number {
    const skipped = this.#skipped
    this.#skipped = 0
    return skipped
  }
}

/** Each line waits this long, so that an older line of another task can still be placed before it. */
const HOLD_MS = 300
/**
 * The engine first sends the existing lines task by task. All of them wait until no more arrive, or for this long at
 * most.
 */
const MAX_OPENING_MS = 1000

/** Returns as many lines as the screen can show, in order of time. */
function keepNewest(held: readonly HeldLine[]): HeldLine[] {
  const newest = sortByTime(held).slice(-LIMITS.streams.logLines)
  let length = 0
  const lastDropped = newest.findLastIndex(({ line }) => {
    length += line.text.length
    return length > LIMITS.streams.logLength
  })
  return newest.slice(lastDropped + 1)
}

const measureLines = (lines: readonly LogLine[]): number => lines.reduce((sum, { text }) => sum + text.length, 0)

type HeldLine = { readonly line: LogLine; readonly at: number }

const sortByTime = (held: readonly HeldLine[]): HeldLine[] =>
  held.toSorted(({ line: one }, { line: other }) => (one.time < other.time ? -1 : one.time > other.time ? 1 : 0))

/**
 * Detects lines that the engine sends twice: after the client reopens a broken stream, and when a node rejoins the
 * swarm and sends its log from the beginning.
 *
 * Each task writes its stdout and its stderr in order of time. A line older than the last one is therefore a repeat if
 * its time was seen before. If not, the node's clock was set back and the line is new.
 */
export class LogDeduplicator {
  readonly #seen = new QuickLRU<string, SeenLines>({ maxSize: MAX_STREAMS })
  #maxTimesPerStream = MAX_TIMES

  /** Returns true for a repeated line. Stores the time of a new line. */
  isRepeat({ time, isError, origin }: LogLine): boolean {
    if (time === '') return false
    const key = `${origin.taskId}${isError ? '!' : '|'}`
    const seen = this.#seen.get(key)
    if (seen === undefined) {
      this.#seen.set(key, { lastTime: time, countAtLastTime: 1, times: new Set([time]), expectedRepeats: null })
      this.#maxTimesPerStream = Math.floor(MAX_TIMES / this.#seen.size)
      return false
    }
    return isRepeatedTime(seen, time, this.#maxTimesPerStream)
  }

  /** Call this after reopening a stream: lines with the last time of a task can now be repeats. */
  expectRepeats(): void {
    for (const seen of this.#seen.values()) seen.expectedRepeats = seen.countAtLastTime
  }

  /**
   * The time from which to reopen a stream without missing a line, although some tasks lag by seconds. Null if no line
   * arrived.
   */
  resumeTime(): string | null {
    const lastTimes = [...this.#seen.values()].map(({ lastTime }) => lastTime).toSorted()
    const newest = lastTimes.at(-1)
    if (newest === undefined) return null
    const earliest = new Date(Date.parse(newest) - MAX_LAG_MS).toISOString()
    return lastTimes.find(lastTime => lastTime >= earliest) ?? newest
  }
}

type SeenLines = {
  lastTime: string
  /** The number of lines with the time `lastTime`. */
  countAtLastTime: number
  /** The times of the latest lines, oldest first. */
  readonly times: Set<string>
  /** The number of further lines with the time `lastTime` that are repeats. Null if no repeats are expected. */
  expectedRepeats: number | null
}

const MAX_STREAMS = 2000
/**
 * The limit for all tasks together. With thousands of tasks each one keeps fewer times. Lines older than all kept times
 * count as repeats.
 */
const MAX_TIMES = 100_000
const MAX_TIMES_OF_ONE_TASK = 2000
/** The clocks of nodes rarely differ by more: their certificates and heartbeats would fail. */
const MAX_LAG_MS = MINUTE_MS

function isRepeatedTime(seen: SeenLines, time: string, maxTimes: number): boolean {
  if (time > seen.lastTime) {
    seen.lastTime = time
    seen.countAtLastTime = 1
    seen.expectedRepeats = null
    addTime(seen.times, time, maxTimes)
    return false
  }
  if (time === seen.lastTime) {
    if (seen.expectedRepeats === null || seen.expectedRepeats === 0) {
      seen.countAtLastTime += 1
      return false
    }
    seen.expectedRepeats -= 1
    return true
  }
  const [oldest = ''] = seen.times
  if (!seen.times.has(time) && time >= oldest) {
    addTime(seen.times, time, maxTimes)
    return false
  }
  seen.expectedRepeats ??= seen.countAtLastTime
  return true
}

function addTime(times: Set<string>, time: string, maxTimes: number): void {
  times.add(time)
  const tooMany = times.size - Math.min(maxTimes, MAX_TIMES_OF_ONE_TASK)
  let removed = 0
  for (const oldest of times) {
    if (removed >= tooMany) return
    times.delete(oldest)
    removed += 1
  }
}
