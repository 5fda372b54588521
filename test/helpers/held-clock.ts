import type { VirtualClock } from '../../source/demo/virtual-clock.ts'

/** A clock that only `advance` moves. It then runs the calls that are due, in order. */
export class HeldClock implements VirtualClock {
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
    while ((this.#findNext()?.at ?? Number.POSITIVE_INFINITY) <= until) this.runNextTimer()
    this.#now = until
  }

  advanceTo = (at: number) => this.advance(Math.max(0, at - this.now()))

  nextTimerAt = () => {
    const next = this.#findNext()
    return next === undefined ? null : next.at + this.#pausedMs
  }

  runNextTimer = () => {
    const next = this.#findNext()
    if (next === undefined) return
    this.#calls = this.#calls.filter(other => other !== next)
    this.#now = Math.max(this.#now, next.at)
    next.call()
  }

  #findNext() {
    return this.#calls.toSorted((one, other) => one.at - other.at)[0]
  }
}
