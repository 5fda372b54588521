import type { Clock } from '../../source/basics/clock.ts'

/** A clock that only `advance` moves. It then runs the calls that are due, in order. */
export class HeldClock implements Clock {
  #now: number
  #pausedMs = 0
  #calls: { at: number; call: () => void }[] = []

  constructor(now = 0) {
    this.#now = now
  }

  now = () => this.#now + this.#pausedMs

  pausedMs = () => this.#pausedMs

  monotonicNow = () => this.#now

  after = (delayMs: number, call: () => void) => {
    const entry = { at: this.#now + delayMs, call }
    this.#calls.push(entry)
    return {
      cancel: () => {
        this.#calls = this.#calls.filter(other => other !== entry)
      },
    }
  }

  /** Only the time of day moves. */
  pause(ms: number): void {
    this.#pausedMs += ms
  }

  advance(ms: number): void {
    const until = this.#now + ms
    for (;;) {
      const next = this.#calls.filter(({ at }) => at <= until).toSorted((one, other) => one.at - other.at)[0]
      if (next === undefined) break
      this.#calls = this.#calls.filter(other => other !== next)
      this.#now = Math.max(this.#now, next.at)
      next.call()
    }
    this.#now = until
  }
}
