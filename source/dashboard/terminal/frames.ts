import type { Clock } from '../../basics/clock.ts'
import { isSameList } from '../../basics/objects.ts'
import { drawDashboard, type Frame } from '../draw-dashboard.ts'
import { loadCharts, loadedCharts } from '../drawing/charts/load-charts.ts'
import type { TerminalLooks } from '../drawing/theme.ts'
import type { FrameLimits } from '../runtime/options.ts'
import type { Program } from '../runtime/program.ts'
import { findScreen } from '../screens/registry.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import type { TerminalSize } from '../state/terminal-size.ts'
import { rateChange, type Urgency } from './change-urgency.ts'
import { type FrameOutput, paceFrames } from './frame-pace.ts'

/** The frames of a running program. */
export type Frames = {
  /** The same object until a frame looks different, or the terminal is resized. */
  readonly latest: () => { readonly frame: Frame; readonly size: TerminalSize }
  /** Calls the listener when `latest` has changed. Returns a function that removes it. */
  readonly subscribe: (listener: () => void) => () => void
  readonly stop: () => void
}

/** Ages wait for the next reading, and news for the events that follow it. Answers to the user do not wait. */
const DELAY_MS = { answer: 0, news: 40, time: 250 } as const satisfies Partial<Record<Urgency, number>>

/**
 * Time alone changes ages, charts and the round trip. While the screen shows seconds, it changes within `TICKING_MS`,
 * and each second gets a frame. A screen that has been still for longer gets one only with every fifth tick.
 */
const TICKING_MS = 2_500
const STILL_MS = 4_500

/** Draws the program's state at once, and again when the frame may look different, within the limits. */
export function drawOnChange(options: {
  readonly program: Program
  readonly looks: TerminalLooks
  readonly clock: Clock
  readonly limits: FrameLimits
  readonly output: FrameOutput
  readonly onDrawn: (state: State) => void
}): Frames {
  const { program, looks, clock, limits, output, onDrawn } = options
  const listeners = new Set<() => void>()
  const pace = paceFrames({ clock, limits, output, draw })
  let drawn = program.state()
  let latest = { frame: drawWithCharts(drawn), size: drawn.ui.size }
  let drawnAt = clock.monotonicNow()
  let changedAt = drawnAt
  onDrawn(drawn)
  const unsubscribe = program.subscribe((state, event) => {
    const urgency = rateChange(drawn, state, event)
    if (urgency !== 'nothing' && !(urgency === 'time' && isStill())) pace.requestFrame(DELAY_MS[urgency])
  })

  function isStill(): boolean {
    const now = clock.monotonicNow()
    return now - changedAt > TICKING_MS && now - drawnAt < STILL_MS && [drawn, program.state()].every(isFresh)
  }

  function draw(): void {
    drawn = program.state()
    drawnAt = clock.monotonicNow()
    const frame = drawWithCharts(drawn)
    if (drawn.ui.size === latest.size && isSameList(frame, latest.frame)) return
    // A new round trip in the header is no sign that the screen shows seconds again.
    if (drawnAt - changedAt <= TICKING_MS || !isSameList(frame.slice(1), latest.frame.slice(1))) changedAt = drawnAt
    latest = { frame, size: drawn.ui.size }
    for (const listener of listeners) listener()
    onDrawn(drawn)
  }

  /** The first screen with charts loads them, and is drawn again when they are there. */
  function drawWithCharts(state: State): Frame {
    if (loadedCharts() === null && findScreen(currentView(state).screen).panels.some(({ hasCharts }) => hasCharts)) {
      void loadCharts().then(() => pace.requestFrame(DELAY_MS.answer))
    }
    return drawDashboard(state, looks)
  }

  return {
    latest: () => latest,
    subscribe: listener => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    stop: () => {
      unsubscribe()
      pace.stop()
    },
  }
}

/** From this age of a reading on, the header counts its seconds. */
const FRESH_MS = 1_500

const isFresh = ({ now, swarm: { reading } }: State): boolean => reading !== null && now - reading.receivedAt < FRESH_MS
