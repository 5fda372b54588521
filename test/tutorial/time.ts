import assert from 'node:assert/strict'
import { openControl } from '../../source/engine/open-control.ts'
import { drawWithin, seedRandom } from '../../source/simulator/state/random.ts'
import type { ApiClockChange, ApiSimulation } from '../../source/swarm/api/simulation.ts'
import type { Terminal } from '../helpers/terminal.ts'

export type Reader = {
  /** Simulated time before the next thing that the reader does. */
  readonly nextPauseMs: () => number
  /** For the dashboard. */
  readonly flags: readonly string[]
}

/** How often the dashboard of a reader with pauses reads, so that it soon shows what is there after a pause. */
const INTERVAL_MS = 500

export const FAST_READER: Reader = { nextPauseMs: () => 0, flags: [] }

/** Pauses of one to ten minutes, the same for each seed. */
export function slowReader(seed: number): Reader {
  const random = seedRandom(seed)
  return {
    flags: ['--interval', String(INTERVAL_MS / 1000)],
    nextPauseMs: () => drawWithin(random, [60_000, 600_000]),
  }
}

export type Time = {
  /**
   * Lets the reader's next pause go by at once, unless the reader has paused time. With a dashboard, waits until it has read
   * the swarm after that.
   */
  readonly pause: (dashboard?: Terminal) => Promise<void>
  /** Time goes as in reality, and faster as soon as a reader would have to wait. */
  readonly whileWaiting: <T>(result: Promise<T>, what: keyof typeof HURRY) => Promise<T>
}

/**
 * After so long there is nothing to do but wait, and time goes at this speed. The docker CLI watches a new service for five
 * seconds of real time: during these, simulated time must not go much further than for a reader.
 */
const HURRY = { screen: { afterMs: 200, speed: 50 }, command: { afterMs: 1_000, speed: 5 } }
/** The longest step that a simulation takes. */
const STEP_MS = 60_000

export function openTime(controlSocket: string, reader: Reader): Time {
  const control = openControl(controlSocket)
  const unwrap = (answer: Awaited<ReturnType<typeof control.readState>>): ApiSimulation => {
    assert.ok(answer.ok, answer.ok ? '' : answer.text)
    return answer.value
  }
  const look = async () => unwrap(await control.readState(AbortSignal.timeout(20_000)))
  const change = async (clock: ApiClockChange) => unwrap(await control.changeClock(clock, AbortSignal.timeout(20_000)))

  return {
    pause: async dashboard => {
      let leftMs = reader.nextPauseMs()
      if (leftMs === 0 || (await look()).isPaused) return
      let now = ''
      for (; leftMs > 0; leftMs -= STEP_MS) now = (await change({ stepMs: Math.min(leftMs, STEP_MS) })).now
      if (dashboard !== undefined) await waitForTime(dashboard, Date.parse(now) + INTERVAL_MS + 100)
    },
    whileWaiting: async (result, what) => {
      const { afterMs, speed } = HURRY[what]
      let hurried: Promise<unknown> | null = null
      const timer = setTimeout(() => {
        hurried = change({ speed })
      }, afterMs)
      try {
        return await result
      } finally {
        clearTimeout(timer)
        if (hurried !== null) {
          await hurried
          await change({ speed: 1 })
        }
      }
    },
  }
}

/** The size of the reader's terminal. */
export const SIZE = { columns: 80, rows: 24 } as const

/** Only a wide header has room for the time, so the terminal is wider while this waits. */
async function waitForTime(dashboard: Terminal, moment: number): Promise<void> {
  dashboard.resize(200, SIZE.rows)
  await dashboard.waitForScreen(showsTime(moment))
  dashboard.resize(SIZE.columns, SIZE.rows)
  await dashboard.waitForScreen(new RegExp(`^(?=.{0,${SIZE.columns}}\\n).*SIMULATION`))
}

/** The header has the simulated time of day. A day later it begins again. */
function showsTime(moment: number): (screen: string) => boolean {
  const DAY_S = 24 * 60 * 60
  const isLater = (screen: string): boolean => {
    const [, hours, minutes, seconds] = /\b(\d\d):(\d\d):(\d\d)\b/.exec(screen.split('\n', 1)[0] ?? '') ?? []
    const shown = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)
    const aheadS = (((shown - Math.ceil(moment / 1000)) % DAY_S) + DAY_S) % DAY_S
    return aheadS < DAY_S / 2
  }
  isLater.toString = () => `the time ${new Date(moment).toISOString()} in the header`
  return isLater
}
