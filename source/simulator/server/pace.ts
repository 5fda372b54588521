import { type Clock, SYSTEM_CLOCK } from '../../basics/clock.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import type { ApiClockChange } from '../../swarm/api/simulation.ts'
import { nextAdvanceAt, type Simulator } from '../simulator.ts'
import type { Delivery } from '../state/world.ts'

/** The longest time for which the simulation may block the event loop, in real milliseconds. */
const MAX_BLOCKING_MS = 20
/** Simulated milliseconds between two checks of the real clock. */
const STRIDE_MS = 1_000
const MAX_TIMER_MS = HOUR_MS

export type Pace = {
  /** Advances the world to the current time. Call it before and after every request to the simulator. */
  readonly catchUp: () => void
  readonly settings: () => Settings
  readonly change: (change: ApiClockChange) => void
  readonly stop: () => void
}

type Settings = { readonly speed: number; readonly isPaused: boolean }

/**
 * Advances a simulation with the real clock, `speed` times as fast. If the simulation is too large for this speed, it
 * runs as fast as it can and does not catch up on the lost time later.
 */
export function startPacing(
  simulator: Simulator,
  speed: number,
  deliver: (deliveries: readonly Delivery[]) => void,
  clock: Clock = SYSTEM_CLOCK,
): Pace {
  let settings: Settings = { speed, isPaused: false }
  let origin = takeOrigin()
  let timer = { cancel: () => {} }
  let isStopped = false
  catchUp()
  return {
    catchUp,
    settings: () => settings,
    change: ({ stepMs = 0, ...change }) => {
      catchUp()
      deliver(simulator.advance(simulator.world.now + stepMs))
      settings = { ...settings, ...change }
      origin = takeOrigin()
      catchUp()
    },
    stop: () => {
      isStopped = true
      timer.cancel()
    },
  }

  function catchUp(): void {
    const until = currentTime()
    deliver(advanceTowards(simulator, until, clock))
    if (simulator.world.now < until) origin = takeOrigin()
    scheduleCatchUp()
  }

  function scheduleCatchUp(): void {
    timer.cancel()
    const due = nextAdvanceAt(simulator.world)
    if (due === null || settings.isPaused || isStopped) return
    const delayMs = (due - currentTime()) / settings.speed
    timer = clock.after(Math.min(MAX_TIMER_MS, Math.max(1, delayMs)), catchUp)
  }

  function currentTime(): number {
    if (settings.isPaused) return simulator.world.now
    return Math.max(simulator.world.now, origin.now + Math.floor((clock.monotonicNow() - origin.at) * settings.speed))
  }

  /** The simulated time and the real time of the same moment. `currentTime` counts from here. */
  function takeOrigin(): { readonly now: number; readonly at: number } {
    return { now: simulator.world.now, at: clock.monotonicNow() }
  }
}

/** Advances to `until`, or as far as possible in `MAX_BLOCKING_MS`. */
function advanceTowards(simulator: Simulator, until: number, clock: Clock): readonly Delivery[] {
  const endAt = clock.monotonicNow() + MAX_BLOCKING_MS
  const deliveries: (readonly Delivery[])[] = []
  do {
    const { world } = simulator
    const stride = Math.max(world.now + STRIDE_MS, nextAdvanceAt(world) ?? until)
    deliveries.push(simulator.advance(Math.min(until, stride)))
  } while (simulator.world.now < until && clock.monotonicNow() < endAt)
  return deliveries.flat()
}
