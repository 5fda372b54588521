import type { Clock } from '../basics/clock.ts'

/** A clock that changes only when `runNextTimer` or `advanceTo` is called. */
export type VirtualClock = Clock & {
  /** The time of the next timer, milliseconds since 1970. Null if there is no timer. */
  readonly nextTimerAt: () => number | null
  /**
   * Advances to the next timer and calls it. Timers of the same time are called in the order in which they were set.
   */
  readonly runNextTimer: () => void
  /** Advances the time. No timer may be due before `now`. */
  readonly advanceTo: (now: number) => void
}

type Timer = { readonly at: number; readonly call: () => void }

export function createVirtualClock(startAt: number): VirtualClock {
  let now = startAt
  const timers = new Set<Timer>()
  const findNext = (): Timer | null => {
    let next: Timer | null = null
    for (const timer of timers) if (next === null || timer.at < next.at) next = timer
    return next
  }
  return {
    now: () => now,
    monotonicNow: () => now - startAt,
    pausedMs: () => 0,
    after: (delayMs, call) => {
      const timer = { at: now + Math.max(0, Math.ceil(delayMs)), call }
      timers.add(timer)
      return { cancel: () => void timers.delete(timer) }
    },
    nextTimerAt: () => findNext()?.at ?? null,
    runNextTimer: () => {
      const next = findNext()
      if (next === null) return
      timers.delete(next)
      now = Math.max(now, next.at)
      next.call()
    },
    advanceTo: at => {
      now = Math.max(now, at)
    },
  }
}
