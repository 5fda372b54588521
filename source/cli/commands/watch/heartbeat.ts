import { MINUTE_MS } from '../../../basics/time-units.ts'

/**
 * The returned function calls `beat` after each minute. It has no timer: the loop of `watch` calls it, so the beats stop
 * with the loop. `now`: milliseconds of a monotonic clock.
 */
export function paceHeartbeat(beat: () => Promise<void>, isBlocked: () => boolean): (now: number) => void {
  let lastAt: number | null = null
  let isBeating = false

  return now => {
    lastAt ??= now
    if (now - lastAt < MINUTE_MS || isBeating || isBlocked()) return
    lastAt = now
    isBeating = true
    void beat().finally(() => {
      isBeating = false
    })
  }
}
