import type { Clock } from '../basics/clock.ts'
import type { EngineResult } from './engine.ts'

type HangingResult = { readonly paths: readonly string[]; readonly forMs: number }

/** The calls of one reading. */
type ObservedReading = {
  /** Makes a call. `call` receives a function that it has to call when a part of the answer arrives. */
  readonly observeCall: <T>(
    path: string,
    call: (onAnswer: () => void) => Promise<EngineResult<T>>,
  ) => Promise<EngineResult<T>>
  /** Reports that the swarm has a leader, so that a call without an answer is not waiting for an election. */
  readonly reportLeader: () => void
  /** Ends the reading. Returns the calls that hang, or `null`. */
  readonly end: () => HangingResult | null
}

/**
 * Finds calls that get no answer although the swarm has a leader. A late reading is aborted and repeated, so the time
 * is added up over consecutive readings.
 */
export class HangingCallDetector {
  readonly #clock: Clock
  readonly #isOneByOne: boolean
  /** The start of the time without an answer, by path. */
  readonly #unansweredSince = new Map<string, number>()
  #lastStartedAt = Number.NEGATIVE_INFINITY
  #hasLeader = false

  /**
   * `isOneByOne`: each call is sent after the answer to the previous one. Then only the first open call can hang, and
   * the time for the login and for earlier answers does not count.
   */
  constructor(clock: Clock, isOneByOne: boolean) {
    this.#clock = clock
    this.#isOneByOne = isOneByOne
  }

  /** `abortCalls` is called when calls hang. */
  startReading(abortCalls: () => void): ObservedReading {
    const startedAt = this.#clock.monotonicNow()
    // Without a leader, missing answers have another cause.
    if (!this.#hasLeader || startedAt - this.#lastStartedAt > MAX_READING_GAP_MS) this.#unansweredSince.clear()
    this.#lastStartedAt = startedAt
    this.#hasLeader = false
    const open = new Set<string>()
    const unansweredBefore = new Set(this.#unansweredSince.keys())
    let sentAt = startedAt
    let hanging: HangingResult | null = null
    let timer: { readonly cancel: () => void } | null = null
    const onAnswer = (path: string) => {
      open.delete(path)
      this.#unansweredSince.delete(path)
      if (!this.#isOneByOne) return
      sentAt = this.#clock.monotonicNow()
      for (const next of open) if (!unansweredBefore.has(next)) this.#unansweredSince.set(next, sentAt)
    }
    const check = () => {
      const isTooEarly = this.#clock.monotonicNow() - sentAt < MIN_CALL_AGE_MS
      hanging = isTooEarly ? null : this.#findHanging(open)
      if (hanging === null) timer = this.#clock.after(CHECK_INTERVAL_MS, check)
      else abortCalls()
    }
    return {
      observeCall: async (path, call) => {
        open.add(path)
        if (!this.#unansweredSince.has(path)) this.#unansweredSince.set(path, this.#clock.monotonicNow())
        const answer = await call(() => onAnswer(path))
        open.delete(path)
        if (answer.ok) onAnswer(path)
        return answer
      },
      reportLeader: () => {
        this.#hasLeader = true
        timer ??= this.#clock.after(Math.max(0, startedAt + MIN_CALL_AGE_MS - this.#clock.monotonicNow()), check)
      },
      end: () => {
        timer?.cancel()
        return hanging
      },
    }
  }

  #findHanging(open: ReadonlySet<string>): HangingResult | null {
    const now = this.#clock.monotonicNow()
    const unanswered = [...open].slice(0, this.#isOneByOne ? 1 : undefined)
    const times = unanswered.map(path => now - (this.#unansweredSince.get(path) ?? now))
    const paths = unanswered.filter((_, index) => (times[index] ?? 0) >= HANGS_AFTER_MS)
    return paths.length === 0 ? null : { paths, forMs: Math.max(...times) }
  }
}

/** A call that is open for longer hangs, because an engine aborts a call to the leader after 20 s. */
const HANGS_AFTER_MS = 25_000
/**
 * The latest call must be open for at least this time, because an engine may answer shortly before its limit of 20 s.
 * The rest of `HANGS_AFTER_MS` may come from earlier readings.
 */
const MIN_CALL_AGE_MS = 19_000
/** If two readings start further apart than this, the time without an answer begins again at 0. */
const MAX_READING_GAP_MS = 90_000

const CHECK_INTERVAL_MS = 1000
