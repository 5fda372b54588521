import vm from 'node:vm'
import { lazy } from './memoize.ts'

/** The source of time and timers. Tests and tapes replace it with a clock that they control. */
export type Clock = {
  /** Milliseconds since 1970. */
  readonly now: () => number
  /**
   * Fractional milliseconds of a monotonic clock, for measuring durations. Setting the system's time does not change
   * it. Like the timers, it stands still during a pause.
   */
  readonly monotonicNow: () => number
  /** The sum of all pauses so far: the process was stopped, or its machine suspended. */
  readonly pausedMs: () => number
  readonly after: (delayMs: number, call: () => void) => { readonly cancel: () => void }
}

const HEARTBEAT_MS = 1000
const MIN_PAUSE_MS = 3 * HEARTBEAT_MS

const NODE_CLOCK: Omit<Clock, 'pausedMs'> = {
  now: () => Date.now(),
  monotonicNow: () => performance.now(),
  after: (delayMs, call) => {
    const timer = setTimeout(call, delayMs)
    return { cancel: () => clearTimeout(timer) }
  },
}

export const SYSTEM_CLOCK: Clock = skipPauses(NODE_CLOCK, readCpuMs)
setInterval(SYSTEM_CLOCK.pausedMs, HEARTBEAT_MS).unref()

/**
 * Takes each long gap between two uses of the clock for a pause, so it needs a heartbeat. The source's monotonic time
 * continues after SIGSTOP, but may stand still in a suspended machine. A gap that the process spent computing is no pause.
 */
export function skipPauses(source: Omit<Clock, 'pausedMs'>, cpuMs: () => number): Clock {
  const read = () => ({ wall: source.now(), monotonic: source.monotonicNow(), cpu: cpuMs() })
  let last = read()
  let pausedMs = 0
  let skippedMs = 0

  function measurePauses(): number {
    const next = read()
    const gapMs = Math.max(next.wall - last.wall, next.monotonic - last.monotonic)
    if (gapMs - (next.cpu - last.cpu) >= MIN_PAUSE_MS) {
      pausedMs += Math.floor(gapMs)
      skippedMs += next.monotonic - last.monotonic
    }
    last = next
    return pausedMs
  }

  function monotonicNow(): number {
    measurePauses()
    return last.monotonic - skippedMs
  }

  const after: Clock['after'] = (delayMs, call) => {
    const dueAt = monotonicNow() + delayMs
    const pausedBeforeMs = pausedMs
    let timer = source.after(delayMs, () => {
      if (measurePauses() === pausedBeforeMs) call()
      else timer = after(Math.max(0, dueAt - monotonicNow()), call)
    })
    return { cancel: () => timer.cancel() }
  }

  return { now: source.now, monotonicNow, pausedMs: measurePauses, after }
}

function readCpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** Monotonic time that includes pauses, for the age of an answer. */
export const elapsedNow = (clock: Clock): number => clock.monotonicNow() + clock.pausedMs()

/** Resolves after this time, or when the signal aborts. */
export function sleep(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise(resolve => {
    const end = () => {
      timer.cancel()
      signal.removeEventListener('abort', end)
      resolve()
    }
    const timer = clock.after(ms, end)
    signal.addEventListener('abort', end)
    if (signal.aborted) end()
  })
}

/** Makes a call with a time limit. Its signal aborts after `limitMs`, with the same error as `AbortSignal.timeout`. */
export async function withTimeout<T>(
  clock: Clock,
  limitMs: number,
  call: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const limit = new AbortController()
  const timer = clock.after(limitMs, () =>
    limit.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
  )
  try {
    return await call(limit.signal)
  } finally {
    timer.cancel()
  }
}

/** Runs synchronous work and stops it at the time limit. Returns null if it was stopped. */
export function runWithTimeout<Result>(limitMs: number, work: () => Result): { readonly result: Result } | null {
  const { context, script } = createScript()
  const done: { result?: Result } = {}
  context.work = () => {
    done.result = work()
  }
  try {
    script.runInContext(context, { timeout: Math.max(1, Math.ceil(limitMs)) })
    return done as { readonly result: Result }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null
    throw error
  } finally {
    context.work = () => {}
  }
}

/** Node can stop synchronous code only if it runs as a script of `node:vm`. */
const createScript = lazy(() => ({ script: new vm.Script('work()'), context: vm.createContext({ work: () => {} }) }))
