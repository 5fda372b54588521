import type { Clock } from '../../basics/clock.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { FrameLimits } from '../options.ts'

export type FrameOutput = Pick<NodeJS.WriteStream, 'bytesWritten' | 'writableNeedDrain'>

export type FramePace = {
  /** Draws at once if `delayMs` is 0. Otherwise the frame also waits for the limits and the output. */
  readonly requestFrame: (delayMs: number) => void
  readonly stop: () => void
}

/**
 * Decides when to draw. There is no queue: `draw` always draws the latest state. Answers to the user are never delayed.
 * On a slow connection, all other frames wait until the byte budget allows them.
 */
export function paceFrames(options: {
  readonly clock: Clock
  readonly limits: FrameLimits
  readonly output: FrameOutput
  readonly draw: () => void
}): FramePace {
  const { clock, limits, output, draw } = options
  const budget = createByteBudget(limits.bytesPerSecond, output.bytesWritten, clock.monotonicNow())
  let drawnAt = Number.NEGATIVE_INFINITY
  let requestedAt = Number.POSITIVE_INFINITY
  let timer = { cancel: () => {} }

  const stop = () => {
    timer.cancel()
    requestedAt = Number.POSITIVE_INFINITY
  }
  const drawNow = () => {
    stop()
    drawnAt = clock.monotonicNow()
    draw()
  }
  const scheduleDraw = (at: number) => {
    timer.cancel()
    timer = clock.after(at - clock.monotonicNow(), drawIfPossible)
  }
  const drawIfPossible = () => {
    const now = clock.monotonicNow()
    const withinBudgetAt = now + budget.waitMs(output.bytesWritten, now)
    const writableAt = output.writableNeedDrain ? now + RETRY_MS : now
    const possibleAt = Math.max(drawnAt + limits.minGapMs, withinBudgetAt, writableAt)
    if (possibleAt > now) scheduleDraw(possibleAt)
    else drawNow()
  }
  return {
    requestFrame: delayMs => {
      const at = clock.monotonicNow() + delayMs
      if (delayMs === 0) drawNow()
      else if (at < requestedAt) {
        requestedAt = at
        scheduleDraw(at)
      }
    },
    stop,
  }
}

/** How soon to try again when the output accepts no data. */
const RETRY_MS = 100

/**
 * A token bucket with room for the bytes of one second. The size of a frame is not known before it is drawn, so a frame
 * may start while any bytes are left. The next frames wait until the bucket has made up for the rest.
 */
function createByteBudget(bytesPerSecond: number | null, written: number, at: number) {
  let last = { written, at, left: bytesPerSecond ?? 0 }
  return {
    /** How long until another frame may start. */
    waitMs: (written: number, now: number): number => {
      if (bytesPerSecond === null) return 0
      const available = last.left + ((now - last.at) * bytesPerSecond) / SECOND_MS
      const left = Math.min(bytesPerSecond, available) - (written - last.written)
      last = { written, at: now, left }
      return left > 0 ? 0 : ((1 - left) * SECOND_MS) / bytesPerSecond
    },
  }
}
