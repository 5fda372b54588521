import { formatMemory } from '../../../../basics/amounts.ts'
import { type ReadOptions, readRecording } from '../../../../recording/read-recording.ts'
import type { LineHandler } from '../../../../recording/segment-reader.ts'
import { createTimeline, type Timeline } from './timeline.ts'

/**
 * Reads a recording into a timeline for replay, without blocking other work. An invalid file gives `ok: false`.
 * - If the recording needs far more memory than there is, only its later part is read, starting at a header.
 * - If that part has no header and the recording is very large, the recording is refused.
 * - Whenever memory runs out, the older half of the timeline is dropped.
 */
export async function loadTimeline(file: string, options: LoadOptions = {}): Promise<LoadedTimeline> {
  const { memory = UNLIMITED, quickCharacters = 512 * MIB, onPart = () => {} } = options
  const isFarTooLarge = (bytes: number) => bytes > memory.maxBytes * TOLERANCE
  let wholeNeed: MemoryNeed = { bytes: 0, characters: 0 }
  const acceptWhole = (need: MemoryNeed) => {
    wholeNeed = need
    return !isFarTooLarge(need.bytes)
  }
  const whole = await readTimeline(file, options, 0, acceptWhole).catch(catchRejected)
  if (whole !== 'rejected') return whole

  const acceptPart = (need: MemoryNeed, from: number) => {
    // The first estimate is too high if the swarm was busy only at the beginning. Then the whole recording may fit.
    if (!isFarTooLarge((wholeNeed.bytes + need.bytes) / 2)) return false
    onPart(explainDropped(from))
    return true
  }
  for (const plannedShare of PLANNED_SHARES) {
    const skippedShare = 1 - (memory.maxBytes * plannedShare) / wholeNeed.bytes
    const part = await readTimeline(file, options, skippedShare, acceptPart).catch(catchRejected)
    if (part === 'rejected') return readTimeline(file, options)
    if (part.ok) return part
  }
  if (wholeNeed.characters <= quickCharacters) return readTimeline(file, options)
  return { ok: false, text: explainTooLarge(file, wholeNeed.bytes, memory.maxBytes) }
}

/** `notices`: missing parts, one sentence each. `text`: why the recording cannot be opened, in one sentence. */
type LoadedTimeline =
  | { readonly ok: true; readonly timeline: Timeline; readonly notices: readonly string[] }
  | { readonly ok: false; readonly text: string }

export type LoadOptions = Pick<ReadOptions, 'onProgress' | 'segments'> & {
  /** Default: unlimited memory. */
  readonly memory?: MemoryLimit
  /** The number of characters between two memory checks. */
  readonly checkEvery?: number
  /** If the later part can't be opened alone, a recording up to this length is read from its start, not refused. */
  readonly quickCharacters?: number
  /** Called with a notice if only the later part of the recording is opened, before that part is read. */
  readonly onPart?: (notice: string) => void
}

/** The memory that is available for a recording. */
type MemoryLimit = {
  readonly maxBytes: number
  /** Returns the memory in use, in bytes. Slow, because it collects garbage first. */
  readonly measureUse: () => number
  readonly isAlmostFull: () => boolean
}

const MIB = 1024 * 1024

const UNLIMITED: MemoryLimit = { maxBytes: Number.POSITIVE_INFINITY, measureUse: () => 0, isAlmostFull: () => false }

/** A margin, because the estimate is rough and a recording that fits must be opened completely. */
const TOLERANCE = 1.25
/**
 * The planned memory use of the later part, as a share of the available memory. The second value is tried if there is
 * no header after the first starting point. Then reading starts earlier, and the beginning is dropped again.
 */
const PLANNED_SHARES = [0.7, 1.2]

/**
 * Reads the recording once, after skipping `skippedShare` of it (0 to 1). Calls `accept` with the estimated memory need
 * of the whole recording and the start time of the timeline. Throws `EstimateRejected` if that returns false.
 */
async function readTimeline(
  file: string,
  { memory = UNLIMITED, checkEvery = 4 * MIB, onProgress = () => {}, segments }: LoadOptions,
  skippedShare = 0,
  accept: (need: MemoryNeed, from: number) => boolean = () => true,
): Promise<LoadedTimeline> {
  const timeline = createTimeline()
  const forecast = new MemoryForecast(memory, skippedShare > 0)
  let isWhole = skippedShare === 0
  let characters = 0
  let nextCheckAt = checkEvery
  let share = 0
  const addLine: LineHandler = (line, text) => {
    timeline.append(line, line.kind === 'difference' ? text : undefined)
    characters += text.length
    if (characters < nextCheckAt) return
    nextCheckAt = characters + checkEvery
    const need = forecast.add(share, characters)
    const { from, to } = timeline.outline()
    if (need !== null && !accept(need, from)) throw new EstimateRejected()
    if (!memory.isAlmostFull()) return
    timeline.dropBefore((from + to) / 2)
    isWhole = false
  }
  const onRead = (readShare: number, totalBytes: number) => {
    share = readShare
    onProgress(readShare, totalBytes)
  }
  const result = await readRecording(file, addLine, { onProgress: onRead, skippedShare, segments })
  if (!result.ok) return result
  const notices = isWhole ? result.notices : [explainDropped(timeline.outline().from), ...result.notices]
  return { ok: true, timeline, notices }
}

class EstimateRejected extends Error {}

function catchRejected(error: unknown): 'rejected' {
  if (error instanceof EstimateRejected) return 'rejected'
  throw error
}

const explainDropped = (from: number): string =>
  `Not enough memory for the whole recording: it starts at ${new Date(from).toISOString()} here; swarmtop report reads all of it`

const explainTooLarge = (file: string, needed: number, limit: number): string =>
  `${file} is too large to open: it needs about ${formatMemory(needed)} of memory, and the limit is ${formatMemory(limit)}; swarmtop report --from … --to … reads any part of it`

/** An estimate for a whole recording. `bytes`: its memory use. `characters`: the length of its text. */
type MemoryNeed = { readonly bytes: number; readonly characters: number }

/**
 * Estimates the memory use of a whole recording from two measurements early in the file. The first measurement comes
 * after the first full state, because that needs much memory only once. Does not measure recordings that are small
 * enough to fit in any case.
 */
class MemoryForecast {
  readonly #memory: MemoryLimit
  readonly #isPart: boolean
  #first: Measurement | null = null
  #calls = 0

  /** `isPart`: only the later part is being read, because the whole recording is too large. */
  constructor(memory: MemoryLimit, isPart: boolean) {
    this.#memory = memory
    this.#isPart = isPart
  }

  /**
   * Call it at regular distances in the file. `share`: the part of the recording that was read or skipped, 0 to 1.
   * Returns the estimate once, `null` at all other calls.
   */
  add(share: number, characters: number): MemoryNeed | null {
    this.#calls += 1
    if (this.#calls === 1) this.#first = this.#measureFirst(share, characters)
    if (this.#calls !== ESTIMATE_AT_CALL || this.#first === null || share <= this.#first.share) return null
    const perShare = 1 / (share - this.#first.share)
    return {
      bytes: (this.#memory.measureUse() - this.#first.bytes) * perShare,
      characters: (characters - this.#first.characters) * perShare,
    }
  }

  #measureFirst(share: number, characters: number): Measurement | null {
    const mayNotFit = share > 0 && (characters / share) * MAX_BYTES_PER_CHARACTER > this.#memory.maxBytes
    return this.#isPart || mayNotFit ? { share, characters, bytes: this.#memory.measureUse() } : null
  }
}

type Measurement = { readonly share: number; readonly characters: number; readonly bytes: number }

const ESTIMATE_AT_CALL = 3
/** The highest memory use per character of text. A swarm with several failing tasks per second needs half of it. */
const MAX_BYTES_PER_CHARACTER = 4
