import QuickLRU from 'quick-lru'
import { assertNever } from '../../../../basics/assert-never.ts'
import { parseExactJson } from '../../../../basics/exact-json.ts'
import type { RecordedLine } from '../../../../recording/line.ts'
import { moveLinkBack } from '../../../state/clock.ts'
import type { PastEvent, PastMoment, PastOutline, PastReading, SeekTarget } from '../../../state/observations.ts'
import type { TaskHistory } from '../../../state/task-history.ts'
import { Checkpoint, type IndexedEntry, type StoredLine } from './checkpoint.ts'
import { ClockHistory } from './clock-history.ts'
import { type DerivedState, initialDerivedState } from './derived-state.ts'
import { ReplayState } from './replay-state.ts'
import { clipPeriods, createVisibilityTracker } from './visibility.ts'

/** The history of a swarm, built from recorded lines. It can return the dashboard's state at any moment. */
export type Timeline = {
  /**
   * Adds the next line. Its time may be earlier, and its swarm another one. `text`: the line as JSON, if the caller has
   * it already.
   */
  readonly append: (line: RecordedLine, text?: string) => void
  /** Extends the timeline to this time: swarmtop was running, and there was nothing to record. */
  readonly extendTo: (at: number) => void
  /** Returns the state at this time, or at the nearest time within the timeline. */
  readonly momentAt: (at: number) => PastMoment
  /** Returns the moment, or a message for the user if it does not exist. */
  readonly seek: (target: SeekTarget) => PastMoment | string
  readonly outline: () => PastOutline
  /** Makes everything before this time unavailable. The memory is freed checkpoint by checkpoint. */
  readonly dropBefore: (before: number) => void
}

/**
 * The limits of a timeline: approximate memory use, and time span. The oldest checkpoints are dropped when one is
 * exceeded.
 */
export type TimelineLimits = { readonly bytes: number; readonly ms: number }

type TimelineOptions = {
  /**
   * Returns the live dashboard's derived state before the next line. With it, the timeline does not compute the state
   * again.
   */
  readonly derivedState?: () => DerivedState
  /** Makes the live dashboard's deleted tasks comparable with recorded ones. */
  readonly asRecorded?: (history: TaskHistory) => TaskHistory
  readonly limits?: TimelineLimits
  /**
   * The largest number of lines in a checkpoint. With more lines, seeking takes longer, and fewer start states are
   * stored.
   */
  readonly checkpointLines?: number
}

export const createTimeline = (options: TimelineOptions = {}): Timeline => new StoredTimeline(options)

/**
 * Uses monotonic time inside. Arguments and results are in the time of the recorder's clock after it was last set back.
 */
class StoredTimeline implements Timeline {
  readonly #options: TimelineOptions
  readonly #visibility = createVisibilityTracker()
  readonly #clockHistory = new ClockHistory()
  #checkpoints: Checkpoint[] = []
  readonly #rebuiltStarts = new QuickLRU<Checkpoint, ReplayState>({ maxSize: CHECKPOINTS_PER_START })
  /** The state after the last line. */
  #state: ReplayState | null = null
  #endAt = 0
  /** Everything before this time is unavailable, although the first checkpoint may start earlier. */
  #availableFrom = 0
  /** The time of the first reading, or of the other resources if they were read right after it. */
  #firstReadAt = 0
  #position: Position | null = null
  #lastReading: ReturnedReading | null = null
  #events: readonly PastEvent[] | null = null

  constructor(options: TimelineOptions) {
    this.#options = options
  }

  append(line: RecordedLine, text?: string): void {
    this.#state ??= new ReplayState(line.at, this.#options.derivedState)
    const stored = this.#state.asDifference(line)
    const at = this.#state.monotonicTimeOf(stored)
    const checkpoint = this.#checkpointFor(at, this.#state)
    checkpoint.add(stored, at, stored === line ? text : undefined)
    this.#visibility.add(stored, at)
    this.#clockHistory.add(stored, at)
    this.#state.apply(stored)
    this.#endAt = at
    if (this.#state.readingCount === 1 && (stored.kind === 'full' || stored.kind === 'difference'))
      this.#firstReadAt = at
    if (stored.kind === 'told') this.#events = null
  }

  extendTo(at: number): void {
    const monotonicAt = at + (this.#state?.setBackMs ?? 0)
    if (this.#state === null || monotonicAt <= this.#endAt) return
    this.#visibility.extendTo(monotonicAt)
    this.#endAt = monotonicAt
  }

  momentAt(at: number): PastMoment {
    return this.#momentAt(at + this.#setBackMs)
  }

  seek(target: SeekTarget): PastMoment | string {
    const found = this.#find(target)
    return typeof found === 'string' ? found : this.#momentAt(found)
  }

  outline(): PastOutline {
    this.#events ??= this.#checkpoints.flatMap(({ entries }) =>
      entries.flatMap(({ at, weight }) => (weight === null || at < this.#startAt ? [] : [{ at, weight }])),
    )
    const setBackMs = this.#setBackMs
    const { clock } = this.#clockHistory
    const periods = clipPeriods(this.#visibility.result().periods, { from: this.#startAt, to: this.#endAt })
    return {
      from: this.#startAt - setBackMs,
      to: this.#endAt - setBackMs,
      periods: periods.flatMap(({ visibility, isBelowDesired, from, to }) => {
        const kind = isBelowDesired ? 'below-desired' : visibility
        return kind === 'seen' ? [] : [{ kind, from: from - setBackMs, to: to - setBackMs }]
      }),
      events: setBackMs === 0 ? this.#events : this.#events.map(({ at, weight }) => ({ at: at - setBackMs, weight })),
      clock: setBackMs === 0 ? clock : clock.map(point => ({ ...point, at: point.at - setBackMs })),
    }
  }

  dropBefore(before: number): void {
    this.#availableFrom = Math.min(Math.max(this.#availableFrom, before + this.#setBackMs), this.#endAt)
    const first = this.#checkpoints.findLastIndex(({ from }) => from <= this.#availableFrom)
    this.#dropCheckpoints(Math.max(0, first))
  }

  get #startAt(): number {
    return Math.max(this.#availableFrom, this.#checkpoints[0]?.from ?? 0)
  }

  get #setBackMs(): number {
    return this.#state?.setBackMs ?? 0
  }

  /** Lines with the same time always stay in the same checkpoint. */
  #checkpointFor(at: number, before: ReplayState): Checkpoint {
    const current = this.#checkpoints.at(-1)
    if (current !== undefined && (!current.isFull || at === before.monotonicAt)) return current
    current?.close()
    const hasRecentStart = this.#checkpoints.slice(-CHECKPOINTS_PER_START, -1).some(({ start }) => start !== null)
    if (this.#options.limits !== undefined && hasRecentStart) current?.dropStart()
    const checkpoint = new Checkpoint(before.copy(), at, this.#options.checkpointLines)
    this.#checkpoints.push(checkpoint)
    this.#applyLimits(at)
    return checkpoint
  }

  #applyLimits(now: number): void {
    const { limits } = this.#options
    if (limits === undefined) return
    let bytes = this.#checkpoints.reduce((sum, checkpoint) => sum + checkpoint.bytes, 0)
    let count = 0
    for (const [index, checkpoint] of this.#checkpoints.entries()) {
      const next = this.#checkpoints[index + 1]
      if (next === undefined || (bytes <= limits.bytes && now - next.from <= limits.ms)) break
      bytes -= checkpoint.bytes
      count += 1
    }
    if (count > 0) this.#dropCheckpoints(count)
  }

  /** Keeps those from which the start of the next one is rebuilt, but makes them unavailable. */
  #dropCheckpoints(count: number): void {
    this.#availableFrom = Math.max(this.#availableFrom, this.#checkpoints[count]?.from ?? 0)
    const first = this.#checkpoints.findLastIndex(({ start }, index) => index <= count && start !== null)
    this.#checkpoints = this.#checkpoints.slice(first)
    this.#rebuiltStarts.clear()
    this.#visibility.dropBefore(this.#startAt)
    this.#clockHistory.dropBefore(this.#startAt)
    this.#events = null
  }

  #find(target: SeekTarget): number | string {
    if (this.#state === null) return 'No data yet'
    const setBackMs = this.#setBackMs
    switch (target.kind) {
      case 'first':
        return Math.max(this.#startAt, this.#firstReadAt)
      case 'last':
        return this.#endAt
      case 'time':
        return target.at + setBackMs
      case 'reading': {
        const at = this.#findNearest(({ stepTimes }) => stepTimes, target.from + setBackMs, target.direction)
        return at ?? `No ${target.direction === 1 ? 'later' : 'earlier'} data`
      }
      case 'event': {
        const isInOutline = ({ weight }: IndexedEntry) => weight !== null
        const at = this.#findNearest(
          ({ entries }) => timesOf(entries, isInOutline),
          target.from + setBackMs,
          target.direction,
        )
        return at ?? `No ${target.direction === 1 ? 'later' : 'earlier'} events`
      }
      case 'find': {
        const text = target.text.trim().toLowerCase()
        if (text === '') return 'Nothing to search for'
        const containsText = (entry: IndexedEntry) => entry.text.includes(text)
        const at = this.#findNearest(
          ({ entries }) => timesOf(entries, containsText),
          target.from + setBackMs,
          target.direction,
        )
        return at ?? `No ${target.direction === 1 ? 'later' : 'earlier'} event contains "${target.text.trim()}"`
      }
      default:
        return assertNever(target)
    }
  }

  /** Returns the nearest time after or before `from`. `timesIn` returns the sorted times of a checkpoint. */
  #findNearest(timesIn: (checkpoint: Checkpoint) => readonly number[], from: number, direction: 1 | -1): number | null {
    const checkpoints =
      direction === 1
        ? this.#checkpoints.filter(
            (_, index) => (this.#checkpoints[index + 1]?.from ?? Number.POSITIVE_INFINITY) > from,
          )
        : this.#checkpoints.filter(checkpoint => checkpoint.from < from).toReversed()
    for (const checkpoint of checkpoints) {
      const times = timesIn(checkpoint)
      const found =
        direction === 1
          ? times.find(at => at > from && at >= this.#startAt)
          : times.findLast(at => at < from && at >= this.#startAt)
      if (found !== undefined) return found
    }
    return null
  }

  #momentAt(monotonicAt: number): PastMoment {
    const at = Math.min(Math.max(monotonicAt, this.#startAt), this.#endAt)
    const checkpoint = this.#checkpoints.findLast(({ from }) => from <= at)
    const now = at - this.#setBackMs
    if (checkpoint === undefined)
      return { at: monotonicAt, reading: null, ...initialDerivedState(monotonicAt), resources: {} }
    const state = this.#advanceTo(checkpoint, at)
    const laterMs = this.#setBackMs - state.setBackMs
    const moment = shiftBack(state.toMoment(now), laterMs)
    const taskHistory = this.#options.asRecorded?.(moment.taskHistory) ?? moment.taskHistory
    return { ...moment, taskHistory, reading: this.#reuseReading(moment.reading, state.readingCount) }
  }

  /** Continues from the last position if that is in the same checkpoint and not later than `at`. */
  #advanceTo(checkpoint: Checkpoint, at: number): ReplayState {
    const canContinue = this.#position?.checkpoint === checkpoint && this.#position.state.monotonicAt <= at
    const position = canContinue && this.#position !== null ? this.#position : this.#open(checkpoint)
    this.#position = position
    for (;;) {
      const stored = position.lines[position.next]
      if (stored === undefined) break
      const line = parseLine(stored)
      if (position.state.monotonicTimeOf(line) > at) break
      position.state.apply(line)
      position.next += 1
    }
    return position.state
  }

  #open(checkpoint: Checkpoint): Position {
    const start = checkpoint.start ?? this.#rebuiltStarts.get(checkpoint) ?? this.#rebuildStart(checkpoint)
    return { checkpoint, state: start.copy(), lines: checkpoint.readLines(), next: 0 }
  }

  /** The first checkpoint always has its start. */
  #rebuildStart(checkpoint: Checkpoint): ReplayState {
    const { state, lines } = this.#open(this.#checkpoints[this.#checkpoints.indexOf(checkpoint) - 1] as Checkpoint)
    for (const stored of lines) state.apply(parseLine(stored))
    this.#rebuiltStarts.set(checkpoint, state)
    return state
  }

  /** Returns the same object as before if the reading is the same. Caches depend on it. */
  #reuseReading(reading: PastReading | null, number: number): PastReading | null {
    if (reading === null) return null
    const isSame = this.#lastReading?.number === number && this.#lastReading.reading.receivedAt === reading.receivedAt
    if (isSame && this.#lastReading !== null) return this.#lastReading.reading
    this.#lastReading = { number, reading }
    return reading
  }
}

/**
 * A timeline with limits keeps the start state of one checkpoint in so many. In a small swarm, a state with its trends
 * takes several times the memory of the compressed lines.
 */
const CHECKPOINTS_PER_START = 8

/** The position that was reached by applying the lines of a checkpoint. */
type Position = {
  readonly checkpoint: Checkpoint
  readonly state: ReplayState
  readonly lines: readonly StoredLine[]
  next: number
}

type ReturnedReading = { readonly number: number; readonly reading: PastReading }

const parseLine = (stored: StoredLine): RecordedLine =>
  typeof stored === 'string' ? (parseExactJson(stored) as RecordedLine) : stored

const timesOf = (entries: readonly IndexedEntry[], isMatch: (entry: IndexedEntry) => boolean): readonly number[] =>
  entries.filter(isMatch).map(({ at }) => at)

/** Shifts the times of a moment from before the clock was set back. */
function shiftBack(moment: PastMoment, byMs: number): PastMoment {
  if (byMs === 0) return moment
  const { reading, link, resources } = moment
  return {
    ...moment,
    reading: reading && { ...reading, receivedAt: reading.receivedAt - byMs },
    link: moveLinkBack(link, byMs),
    resources: Object.fromEntries(
      Object.entries(resources).map(([key, resource]) => [
        key,
        { ...resource, receivedAt: resource.receivedAt - byMs },
      ]),
    ),
  }
}
